//! A count that is wanted more accurately than it was measured pays only the difference.
//!
//! It applies to one table of people who are not clipped, without sums or quantiles. Reads published answers alone.
//! Source: privacy model §15 (topping up).

use std::sync::Arc;

use error::Code;
use privacy::consistency::{Gate, Measured};
use privacy::{Budget, CellLimit, Delta, Floor, Variance};
use publication::{Manifest, Publication};

use crate::publish;
use crate::run::published::{Folder, PublishedIndex};
use error::{Error, Result, io_error};
use planning::plan::{DRAWS, Draws, PrivatePlan, TopUp};

/// A quarter of the price at least is measured again: less would have a threshold so high that it adds little.
const LEAST_PART: u64 = 4;

/// The plan that tops up the most accurate of `answers`, which have the groups of `plan`; `None` where none can be.
///
/// # Errors
/// A fault when an answer differs from what was published.
pub(crate) fn plan<'all>(
    plan: &PrivatePlan,
    answers: impl Iterator<Item = &'all (Arc<Manifest>, Folder)>,
    index: &PublishedIndex<'_>,
) -> Result<Option<PrivatePlan>> {
    let mut tables = plan.marginals();
    let (Some((family, table)), None) = (tables.next(), tables.next()) else { return Ok(None) };
    if table.weights.is_some() || table.has_amounts() {
        return Ok(None);
    }
    let (limit, wanted) = (table.contribution_bound(family), table.rho.nano());
    let usable = answers.filter(|it| it.0.extends.is_none()).filter_map(|(manifest, folder)| {
        let record = manifest.marginals.first().filter(|it| it.l0 == limit.cells())?;
        let paid = Budget { rho: record.rho.parse().ok()?, delta: record.delta.parse().ok()? };
        let rho = table.rho.checked_sub(paid.rho).filter(|it| LEAST_PART * it.nano() >= wanted)?;
        Some((paid, record.threshold, rho, folder))
    });
    let Some((paid, threshold, rho, (path, digest))) = usable.max_by_key(|it| it.0.rho) else {
        return Ok(None);
    };
    let answer = publish::read(index.disk, path, digest)?;
    let draws = draws(&answer, (plan.floor, limit), (paid, threshold), index)?;
    // δ falls with ρ, as in every price.
    let atto = u128::from(table.delta.atto()) * u128::from(rho.nano()) / u128::from(wanted.max(1));
    let delta = u64::try_from(atto).ok().and_then(|it| Delta::from_atto(it.max(1)).ok());
    let mut own = plan.clone();
    for it in own.families.iter_mut().flat_map(|it| &mut it.marginals) {
        (it.rho, it.delta) = (rho, delta.unwrap_or(table.delta));
    }
    own.tops_up = Some(Arc::new(TopUp { answer: answer.manifest.id, paid, threshold, draws }));
    Ok(Some(own))
}

/// The draws of an answer: its printed numbers, unless these are pooled already.
fn draws(
    answer: &Publication,
    (floor, limit): (Floor, CellLimit),
    (paid, threshold): (Budget, u64),
    index: &PublishedIndex<'_>,
) -> Result<Draws> {
    if answer.manifest.tops_up.is_some() {
        let path = answer.path.join(DRAWS);
        let bytes = index.disk.read(&path).map_err(|cause| io_error("read", &path, &cause))?;
        return Draws::from_csv(&bytes, floor);
    }
    let variance = Variance::of_people(limit, paid.rho);
    let variance = variance.map_err(|cause| Error::fault_from(Code::F03, cause))?;
    let gate = Gate { variance, threshold, floor };
    let shown = (0..).zip(&answer.sheet.rows).filter_map(|(cell, row)| {
        let noisy = u64::try_from(row.people?.value).ok()?;
        Some((cell, vec![Measured { noisy, gate }]))
    });
    Ok(Draws(shown.collect()))
}
