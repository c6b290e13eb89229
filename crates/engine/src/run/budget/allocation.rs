//! The prices of a month: what the ledger and earlier releases tell the allocation, and which products it leaves out.
//!
//! Reads the ledger, published releases, and which days and columns are loaded; never a row.

use std::borrow::Cow;
use std::cell::{LazyCell, OnceCell};

use error::{Code, Error, Kind, Result};
use ledger::{History, State};
use planning::policy::{Approval, Facts, Policy, ProductPolicy};
use privacy::Budget;
use publication::product::{Properties, RESIDENTS};
use publication::{Period, View};
use vault::instance::Instance;
use vault::{Snapshot, Vault};

use crate::run::history::allocation_basis::{AllocationBasis, manifest, size};
use crate::run::preparation::grounded;
use crate::run::{Earlier, Series, left_for_products};

/// The prices of a month, while its products are paid one after another. Nothing is charged.
#[doc(hidden)]
pub struct MonthPrices<'own> {
    policy: &'own Policy,
    period: Period,
    facts: Facts,
    /// Whether the month's own residents will give the operator's size.
    awaits_size: bool,
}

impl<'own> MonthPrices<'own> {
    /// The prices as the ledger stands.
    ///
    /// # Errors
    /// As [`priced`].
    pub fn of(
        instance: &Instance,
        policy: &'own Policy,
        history: &History,
        period: Period,
    ) -> Result<Self> {
        if !policy.allocates() {
            return Ok(Self { policy, period, facts: Facts::default(), awaits_size: false });
        }
        let facts = facts((instance, policy, history), period, None)?;
        let awaits_size = policy.approval == Approval::None
            && AllocationBasis::of(instance, history, period)?.summaries(RESIDENTS)?.is_empty();
        Ok(Self { policy, period, facts, awaits_size })
    }

    /// The policy with the prices that the next product gets.
    #[must_use]
    pub fn policy(&self) -> Cow<'own, Policy> {
        if self.policy.allocates() {
            Cow::Owned(self.policy.allocated(self.period, &self.facts))
        } else {
            Cow::Borrowed(self.policy)
        }
    }

    /// Goes on as if a product had been charged.
    pub fn pay(&mut self, product: &'static str, cost: Budget) {
        self.facts.paid.insert(product);
        self.facts.left = self.facts.left.map(|left| left.saturating_sub(cost));
    }

    /// Whether the figures that this product publishes will change the prices of those after it.
    #[must_use]
    pub fn depend_on(&self, product: &str) -> bool {
        self.awaits_size && Properties::of(product).is_base_of_weights
    }

    /// Why the month keeps no budget for a product, if it keeps none.
    #[must_use]
    pub fn why_no_share(&self, own: &ProductPolicy) -> Option<&'static str> {
        if own.schedule.is_due(self.period.month()) {
            self.facts.idle.contains(own.product.name).then_some("no data")
        } else {
            Some("not due")
        }
    }
}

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
pub(crate) fn facts(
    (instance, policy, history): (&Instance, &Policy, &History),
    period: Period,
    again: Option<&str>,
) -> Result<Facts> {
    let (vault, charges) = (Vault::open(instance)?, history.charged());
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
    let basis = AllocationBasis::of(instance, history, period)?;
    // A month that has not begun is expected to bring the data of the last one.
    let loaded = vault.periods()?.into_iter().filter(|it| *it <= period).max().unwrap_or(period);
    let snapshot = LazyCell::new(|| vault.snapshot(loaded));
    for own in &policy.products {
        let name = own.product.name;
        let mut of_month =
            charges.iter().filter(|it| it.charge.subject == name && it.charge.period == month);
        let series = Series::of(history, name, period);
        // A series that a restore ended pays again for further days, so it shares what is left with the others.
        let begins_again = own.is_allocated()
            && series.as_ref().is_some_and(|it| !it.is_open && has_days_left(it, &vault, period));
        if !begins_again && (series.is_some() || of_month.any(|it| it.state != State::Abandoned)) {
            facts.paid.insert(name);
        }
        if !own.is_allocated() {
            continue;
        }
        if let Some(series) = series {
            let manifest = series.newest().map(|it| manifest(instance, it)).transpose()?.flatten();
            let tables = manifest.map(|it| it.marginals.into_iter().map(|it| it.name).collect());
            facts.series = series.charge.cost().map(|it| (it, tables));
        } else if own.product.is_series() && basis.planned_last_series(name)? {
            // Its days are compared with those of the month before, so it keeps that plan while the policy stays.
            let first = charges
                .iter()
                .find(|it| it.charge.subject == name && it.charge.period == month_before);
            if let Some(first) = first
                && let State::Published(release) = &first.state
                && let Some(manifest) = manifest(instance, release)?
                && manifest.policy_hash == policy.hash
            {
                let tables = manifest.marginals.into_iter().map(|it| it.name).collect();
                facts.series = first.charge.cost().map(|cost| (cost, Some(tables)));
            }
        }
        // In a first month, the events that are loaded tell which columns the later ones will have; zones come before releases.
        let needs_columns = own.product.view.is_of_journeys() || own.product.view == View::Activity;
        let is_judged = !charged_before.is_empty()
            || (needs_columns || own.product.view == View::ZonePresence)
                && !vault.record(loaded).stay.days.is_empty();
        let is_new = is_judged && !charged_before.contains(&name);
        if is_new
            && !facts.paid.contains(name)
            && lacks((instance, policy, &vault), own, &snapshot)?.is_some()
        {
            facts.idle.insert(name);
        }
        facts.again = facts.again.or(Some(name).filter(|it| Some(*it) == again));
        let mut summaries = basis.summaries(name)?;
        let established = basis.established_tables(name, &policy.hash)?;
        for summary in &mut summaries {
            *summary = summary.with_established(&established).into();
        }
        facts.earlier.insert(name, summaries);
    }
    facts.size = basis.summaries(RESIDENTS)?.first().and_then(|it| it.size.clone());
    // A proposal that officers approved must not change when the residents of its month are published.
    if facts.size.is_none()
        && policy.approval == Approval::None
        && let Some(release) = Earlier::of(instance, history, RESIDENTS).up_to(period)
    {
        facts.size = size(instance, release)?;
    }
    Ok(facts)
}

/// Whether a series lacks a loaded day, or the last of its month.
fn has_days_left(series: &Series, vault: &Vault, period: Period) -> bool {
    let record = vault.record(period);
    let undrawn = series.undrawn(period.days());
    undrawn
        .iter()
        .any(|day| *day == day.last_of_month() || record.stay.days.contains_key(&day.to_string()))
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
    absence_in(
        (instance, policy, history),
        &Vault::open(instance)?,
        &OnceCell::new(),
        product,
        period,
    )
}

/// The same in an open vault. `snapshot` keeps that of the month for the next product.
pub(crate) fn absence_in(
    (instance, policy, history): (&Instance, &Policy, &History),
    vault: &Vault,
    snapshot: &OnceCell<Result<Snapshot>>,
    product: &str,
    period: Period,
) -> Result<Option<String>> {
    let (own, month) = (policy.product(product)?, period.to_string());
    let charges = history.charged();
    let mut of_month = charges.iter().filter(|it| it.charge.period == month);
    if !own.is_allocated()
        || !vault.periods()?.contains(&period)
        || of_month.any(|it| it.charge.subject == product)
    {
        return Ok(None);
    }
    if let Some(cause) =
        lacks((instance, policy, vault), own, snapshot.get_or_init(|| vault.snapshot(period)))?
    {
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
    snapshot: &Result<Snapshot>,
) -> Result<Option<Error>> {
    let checked = snapshot.as_ref().map_err(Error::clone).and_then(|snapshot| {
        let plan = policy.plan(own.product.name, snapshot, None)?;
        grounded::check(instance, &ProductPolicy { days: None, ..own.clone() }, (&plan, snapshot))?;
        Ok(snapshot.period)
    });
    // Loads of earlier versions name neither of these columns.
    let has_countries = |period: Period| {
        vault.attributes(period).is_none_or(|it| {
            it.contains("mcc") || !(it.contains("cell_id") || it.contains("latitude"))
        })
    };
    match checked {
        Err(cause) if cause.kind() == Kind::Fault => Err(cause),
        Err(cause) => Ok(Some(cause)),
        Ok(period) if own.product.view == View::Outbound && !has_countries(period) => {
            let what = format!(
                "{} needs the column `mcc` of events, and no load of {period} had it",
                own.product.name
            );
            Ok(Some(Error::input(Code::I53, what)))
        }
        Ok(_) => Ok(None),
    }
}
