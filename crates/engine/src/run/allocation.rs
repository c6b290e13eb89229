//! The prices of a month: what the ledger and earlier releases tell the allocation, and which products it leaves out.
//!
//! Reads the ledger, published releases, and which days and columns are loaded; never a row.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, PoisonError};

use error::{Code, Error, Kind, Result};
use ledger::disk::Machine;
use ledger::{History, State};
use planning::policy::{Approval, Facts, Known, Policy, ProductPolicy};
use publication::{Period, View};
use vault::Vault;
use vault::instance::Instance;

use super::published::RESIDENTS;
use super::{Earlier, Series, grounded, left_for_products};
use crate::publish;

/// A table that gave way is judged by its last release for a year, so that it does not come and go.
const REMEMBERED: usize = 12;

/// The summaries of releases, by the digest of their manifest: each product's plan needs those of all products.
static SUMMARIES: Mutex<BTreeMap<String, Arc<Known>>> = Mutex::new(BTreeMap::new());

/// The policy with the tables and prices of `period`; `again` is a product that is measured once more.
///
/// # Errors
/// A fault when the vault cannot be read, or a release differs from what was published.
pub fn priced<'own>(
    (instance, policy, history): (&Instance, &'own Policy, &History),
    period: Period,
    again: Option<&str>,
) -> Result<Cow<'own, Policy>> {
    if !policy.allocates() {
        return Ok(Cow::Borrowed(policy));
    }
    Ok(Cow::Owned(policy.allocated(period, &facts((instance, policy, history), period, again)?)))
}

/// What the prices of a month follow from.
pub(super) fn facts(
    (instance, policy, history): (&Instance, &Policy, &History),
    period: Period,
    again: Option<&str>,
) -> Result<Facts> {
    let (vault, charges) = (Vault::open(instance)?, history.charges());
    let (month, before) = (period.to_string(), period.before()?);
    let month_before = before.to_string();
    let charged_before: Vec<&str> = charges
        .iter()
        .filter(|it| {
            it.charge.period == month_before
                && matches!(it.charge.subject, ledger::Subject::Product(_))
        })
        .map(|it| it.charge.subject.name())
        .collect();
    let mut facts =
        Facts { left: Some(left_for_products(history, period, policy)), ..Facts::default() };
    for own in &policy.products {
        let name = own.product.name;
        let mut of_month =
            charges.iter().filter(|it| it.charge.subject == name && it.charge.period == month);
        let series = Series::of(history, name, period);
        if series.is_some() || of_month.any(|it| it.state != State::Abandoned) {
            facts.paid.insert(name);
        }
        if !own.is_allocated() {
            continue;
        }
        if let Some(series) = series {
            let manifest = series.newest().map(|it| manifest(instance, it)).transpose()?.flatten();
            let tables = manifest.map(|it| it.marginals.into_iter().map(|it| it.name).collect());
            facts.series = series.charge.cost().map(|it| (it, tables));
        }
        let is_new = !charged_before.is_empty() && !charged_before.contains(&name);
        if is_new
            && !facts.paid.contains(name)
            && lacks((instance, policy, &vault), own, period)?.is_some()
        {
            facts.idle.insert(name);
        }
        facts.again = facts.again.or(Some(name).filter(|it| Some(*it) == again));
        facts
            .earlier
            .insert(name, summaries(instance, &Earlier::of(instance, history, name), before)?);
    }
    // A proposal that officers approved must not change when the residents of its month are published.
    let residents = Earlier::of(instance, history, RESIDENTS);
    let own_month = residents.up_to(period).filter(|_| policy.approval == Approval::None);
    if let Some(release) = residents.up_to(before).or(own_month) {
        facts.size = summary(instance, release)?.and_then(|it| it.size.clone());
    }
    Ok(facts)
}

/// Why a month goes without a product whose prices are allocated; `None` if it has it, or can have it.
///
/// # Errors
/// As [`priced`]; `P03` for a product that the policy lacks.
pub fn absence(
    (instance, policy, history): (&Instance, &Policy, &History),
    product: &str,
    period: Period,
) -> Result<Option<String>> {
    let (own, month) = (policy.product(product)?, period.to_string());
    let charges = history.charges();
    let mut of_month = charges.iter().filter(|it| it.charge.period == month);
    let vault = Vault::open(instance)?;
    if !own.is_allocated()
        || !vault.periods()?.contains(&period)
        || of_month.any(|it| it.charge.subject == product)
    {
        return Ok(None);
    }
    if let Some(cause) = lacks((instance, policy, &vault), own, period)? {
        return Ok(Some(cause.what().to_owned()));
    }
    let left = left_for_products(history, period, policy);
    let fits = |it: &ProductPolicy| it.cost().and_then(|it| left.checked_sub(it)).is_some();
    let is_spent = !fits(priced((instance, policy, history), period, None)?.product(product)?);
    Ok(is_spent
        .then(|| format!("the budget of {period} is spent, so it starts with the next month")))
}

/// What a release would be refused for because days, columns, zones or sites are missing.
fn lacks(
    (instance, policy, vault): (&Instance, &Policy, &Vault),
    own: &ProductPolicy,
    period: Period,
) -> Result<Option<Error>> {
    let checked = vault.snapshot(period).and_then(|snapshot| {
        let plan = policy.plan(own.product.name, &snapshot, None)?;
        grounded::check(instance, &ProductPolicy { days: None, ..own.clone() }, (&plan, &snapshot))
    });
    // Loads of earlier versions name neither of these columns.
    let has_countries =
        || vault.attributes(period).is_none_or(|it| it.contains("mcc") || !it.contains("cell_id"));
    match checked {
        Err(cause) if cause.kind() == Kind::Fault => Err(cause),
        Err(cause) => Ok(Some(cause)),
        Ok(()) if own.product.view == View::Outbound && !has_countries() => {
            let what = format!(
                "{} needs the column `mcc` of events, and no load of {period} had it",
                own.product.name
            );
            Ok(Some(Error::input(Code::I53, what)))
        }
        Ok(()) => Ok(None),
    }
}

/// The summaries of a product's newest release up to `period`, and of older ones that have further tables.
fn summaries(
    instance: &Instance,
    earlier: &Earlier<'_>,
    period: Period,
) -> Result<Vec<Arc<Known>>> {
    let mut all: Vec<Arc<Known>> = Vec::new();
    for release in earlier.newest_first(period).take(REMEMBERED) {
        let Some(manifest) = manifest(instance, release)? else { continue };
        let is_known = |name: &String| all.iter().any(|it| it.tables.contains_key(name));
        if !manifest.marginals.iter().all(|it| is_known(&it.name)) {
            all.extend(summary(instance, release)?);
        }
    }
    Ok(all)
}

fn summary(instance: &Instance, release: &ledger::Publication) -> Result<Option<Arc<Known>>> {
    let held = || SUMMARIES.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(known) = held().get(&release.manifest_hash) {
        return Ok(Some(Arc::clone(known)));
    }
    let path = instance.releases_dir().join(&release.release);
    let read = unless_lost(publish::read(&Machine, &path, &release.manifest_hash))?;
    let known = read.map(|it| Arc::new(Known::of(&it)));
    held().extend(known.clone().map(|it| (release.manifest_hash.clone(), it)));
    Ok(known)
}

fn manifest(
    instance: &Instance,
    release: &ledger::Publication,
) -> Result<Option<publication::Manifest>> {
    let path = instance.releases_dir().join(&release.release);
    unless_lost(publish::read_manifest(&Machine, &path, &release.manifest_hash))
}

/// A lost release holds up no other product.
fn unless_lost<T>(read: Result<T>) -> Result<Option<T>> {
    match read {
        Err(cause) if cause.code() == Code::F21 => Ok(None),
        read => read.map(Some),
    }
}
