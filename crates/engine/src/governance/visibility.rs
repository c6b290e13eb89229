//! What a reader may see of what was published: the one place that decides it, for SQL, pages, files and the mirror.
//!
//! Claim: a figure is shown only if its places, months and releases are the reader's, apart from what the agreement's text
//! discloses. The gate admits a reader to a product. Then (1) [`visible_releases`] chooses the releases. (2) `sources.rs`
//! declares what each column, metric and file is made of. (3) A [`Sight`] compares that with the agreement, row by row, and
//! shows a partner nothing that is undeclared. Tables and pages compute only with what has passed these steps, and so need
//! no rules of their own. Source: governance §2.

mod authority;
mod sight;
mod sources;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use access::Agreement;
use jiff::civil::Date;
use ledger::{BOTH, Charge, Charged, History, Record, State};
use planning::measured_zones::{OWN_PRODUCT, is_own};
use planning::partner::{Months, Partner, Places};
use planning::party::{Party, Who};
use planning::product;
use publication::Period;
use publication::baselines::first_day_searched;
use publication::dimension::Dimension;
use reference::Geography;

pub use self::authority::AuthorityLimit;
pub use self::sight::Sight;
use error::Result;

/// A published release that a reader may see, if the gate admits it to the product.
#[non_exhaustive]
pub struct VisibleRelease<'history> {
    /// What was measured.
    pub charge: &'history Charge,
    /// Its id and digest.
    pub release: &'history ledger::Publication,
    /// Its product; the ledger has the release of a partner's own zones as a question.
    pub product: &'static str,
    /// The earlier days of its series that the reader may not see: they are of other months, or were withdrawn.
    pub barred_days: BTreeSet<Date>,
}

/// The public releases and the partner's own that lie in its months, the oldest first. A public authority sees only
/// public ones that two officers approved.
#[must_use]
pub fn visible_releases<'history>(
    history: &'history History,
    reader: &Partner,
) -> Vec<VisibleRelease<'history>> {
    let mut barred_by_product = BTreeMap::<&str, BTreeSet<Date>>::new();
    let mut all = Vec::new();
    for charged in history.charged() {
        let Ok(month) = charged.charge.period.parse::<Period>() else { continue };
        let mut visible = visible_release(history, reader, charged, month);
        if let Some(instalment) = &charged.charge.instalment {
            // A release was computed from the newest drawing of each day, which is the last before it in the ledger.
            let barred = barred_by_product.entry(charged.charge.subject.name()).or_default();
            let is_drawn = |day: &Date| instalment.days.contains(&day.day().unsigned_abs());
            if let Some(visible) = &mut visible {
                barred.retain(|day| !(month.contains(*day) && is_drawn(day)));
                let searched = barred.range(first_day_searched(month)..).copied();
                visible.barred_days = searched.filter(|day| Period::of(*day) <= month).collect();
            } else {
                barred.extend(month.days().filter(is_drawn));
            }
        }
        all.extend(visible);
    }
    all
}

fn visible_release<'history>(
    history: &History,
    reader: &Partner,
    Charged { charge, state, .. }: &'history Charged,
    month: Period,
) -> Option<VisibleRelease<'history>> {
    let State::Published(release) = state else { return None };
    let is_authority = reader.authority.is_some();
    let (name, is_offered) = if is_own(charge, &release.release) {
        let Who::Party(Party { partner: Some(name), .. }) = &reader.who else { return None };
        (OWN_PRODUCT, name.as_str() == charge.partner && !is_authority)
    } else if let ledger::Subject::Product(name) = &charge.subject {
        (name.as_str(), !is_authority || history.decisions().approvals(&charge.plan_hash) >= BOTH)
    } else {
        return None;
    };
    let product = product::named(name).ok()?.name;
    (is_offered && has_months_of(reader, product, month)).then(|| VisibleRelease {
        charge,
        release,
        product,
        barred_days: BTreeSet::new(),
    })
}

/// Whether a reader has every month that a product's release counts: its own, and for `migration` the eleven before.
#[must_use]
pub fn has_months_of(reader: &Partner, product: &str, month: Period) -> bool {
    let Some(months) = reader.months else { return true };
    let first = product::named(product).and_then(|product| {
        (0..product.view.earlier_months()).try_fold(month, |later, _| later.before())
    });
    months.contains(month) && first.is_ok_and(|first| months.contains(first))
}

/// The ids of the releases of an agreement's products and months. It needs no policy, so that a freeze always works.
///
/// # Errors
/// None for an agreement that was read from its file.
pub fn releases_under(history: &History, agreement: &Agreement) -> Result<Vec<String>> {
    let periods = &agreement.periods;
    let months =
        Months { from: periods.from().parse()?, to: periods.to().map(str::parse).transpose()? };
    let reader = Partner {
        months: Some(months),
        authority: agreement.authority.then(|| agreement.digest()),
        who: Who::Party(Party::buyer(agreement.partner.clone())),
        ..Partner::nobody()
    };
    let mut visible = visible_releases(history, &reader);
    visible.retain(|release| agreement.products.iter().any(|name| name == release.product));
    Ok(visible.iter().map(|visible| visible.release.release.clone()).collect())
}

/// Whether an agreement and those of its sellers have all of some `areas`; no areas stand for all places.
/// The geography is asked for only where the codes differ.
pub fn has_areas(
    agreement: &Agreement,
    areas: &[String],
    geography: impl Fn() -> Option<Arc<Geography>>,
) -> bool {
    let lies_in = |code: &String, agreed: &[String]| {
        let geography = geography()?;
        let (places, (level, number)) =
            (Places::new(&geography, agreed).ok()?, geography.find(code)?);
        let mut sectors = geography.within(level, number);
        Some(sectors.all(|(_, sector)| places.hold(Dimension::Sector, &sector.code)))
    };
    agreement.with_chain().map(|terms| &terms.areas).all(|agreed| {
        let is_agreed = |code| agreed.contains(code) || lies_in(code, agreed) == Some(true);
        agreed.is_empty() || !areas.is_empty() && areas.iter().all(is_agreed)
    })
}

/// Whether anything that a reader may hold was withdrawn after the ledger's first `entries`; the operator's staff have no agreement.
#[must_use]
pub fn is_withdrawn_since(
    history: &History,
    entries: usize,
    agreement: Option<&Agreement>,
) -> bool {
    history.entries().iter().skip(entries).any(|entry| {
        let Record::Withdrawal(withdrawal) = &entry.record else { return false };
        let charged = history.charged().iter().find(|any| any.charge.id == withdrawal.charge);
        let Some((agreement, Charged { charge, .. })) = agreement.zip(charged) else { return true };
        let is_of_reader = if is_own(charge, &withdrawal.release) {
            charge.partner == agreement.partner.as_str()
        } else if charge.subject.is_question() {
            // Partners share stored answers.
            agreement.questions
        } else {
            agreement.products.iter().any(|product| product == charge.subject.name())
        };
        is_of_reader && agreement.periods.contains(&charge.period)
    })
}

#[cfg(test)]
mod tests;
