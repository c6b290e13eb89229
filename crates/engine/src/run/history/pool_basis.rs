//! The releases from which a product's pools are chosen. Pools stay as long as the basis of the allocation does.

use error::Result;
use ledger::History;
use planning::plan::{Family, PrivatePlan};
use planning::policy::{Approval, Policy, PoolBasis};
use publication::Period;
use publication::pools::ReleasePools;
use publication::product::RESIDENTS;
use vault::instance::Instance;

use super::allocation_basis::{AllocationBasis, unless_lost};
use crate::run::Earlier;

/// What the pools or the paired sites of a month follow from; none if the product has neither in that month's `policy`.
///
/// # Errors
/// A fault when a release cannot be read. One that is lost or damaged is left out.
pub fn pool_basis(
    instance: &Instance,
    policy: &Policy,
    history: &History,
    product: &str,
    period: Period,
) -> Result<Option<PoolBasis>> {
    let mut basis = PoolBasis::default();
    if policy.product(product)?.families.iter().any(Family::pairs_sites) {
        // Officers approve the plan before the month's own audiences are published.
        let month = if policy.approval == Approval::None { period } else { period.before()? };
        let audiences = Earlier::of(instance, history, "web_audience").newest(month);
        basis.audiences = unless_lost(audiences)?.flatten();
        return Ok(Some(basis));
    }
    if policy.product(product)?.pooled_tables().next().is_none() {
        return Ok(None);
    }
    let own = Earlier::of(instance, history, product);
    let pools_of = |release: &ledger::Publication| {
        let folder = instance.releases_dir().join(&release.release);
        unless_lost(
            own.manifest(release).and_then(|manifest| ReleasePools::read(&folder, &manifest)),
        )
    };
    let until = AllocationBasis::of(instance, history, period)?.month(&own)?;
    if let Some((month, release)) = own.by_month(until).pop_last() {
        basis.standing.basis = Some(month.to_string());
        basis.earlier = unless_lost(own.read(release))?.zip(pools_of(release)?);
    }
    let newest = own.up_to(period).map(pools_of).transpose()?.flatten();
    if let Some(standing) = newest.filter(|it| it.basis == basis.standing.basis) {
        basis.standing = standing;
    }
    // A first month takes its own figures, unless officers approve the plan before these are published.
    let may_be_own = basis.earlier.is_none() && policy.approval == Approval::None;
    let month = if may_be_own { period } else { period.before()? };
    let newest = |product| unless_lost(Earlier::of(instance, history, product).newest(month));
    basis.residents = newest(RESIDENTS)?.flatten();
    // Footfall is published before any weighted sum is counted, so its pools need no pass of their own.
    basis.visitors = match newest("footfall")?.flatten() {
        None => newest("visitors")?.flatten(),
        footfall => footfall,
    };
    Ok(Some(basis))
}

/// The product whose release of the same month would change the pools or the paired sites of a `plan` that is made now.
pub fn awaited_by(policy: &Policy, plan: &PrivatePlan) -> Option<&'static str> {
    if policy.approval != Approval::None {
        return None;
    }
    if plan.families.iter().any(Family::pairs_sites) {
        return Some("web_audience");
    }
    let has_pools = plan.marginals().any(|(_, table)| plan.pools_of(table).is_some());
    (has_pools && plan.codes.pools().basis.is_none()).then_some("footfall")
}
