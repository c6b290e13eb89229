//! Which products a month releases: those of the calendar, and those that missed their month.
//!
//! A product outside the calendar never takes the budget of one within it. Reads policy and ledger alone.

use error::Code;
use ledger::{Charged, History, State};
use privacy::Budget;
use publication::Period;

use super::left_for_products;
use crate::error::{Error, Result};
use crate::policy::{Policy, ProductPolicy};

/// What the calendar says about a period.
#[derive(Clone, Debug)]
pub struct DueProducts {
    /// The products to release.
    pub due: Vec<&'static str>,
    /// A sentence for each product that is left out.
    pub left_out: Vec<String>,
}

/// The products to release for a period, and why the others are left out.
#[must_use]
pub fn due_products(history: &History, policy: &Policy, period: Period) -> DueProducts {
    let (mut due, mut left_out) = (Vec::new(), Vec::new());
    for own in &policy.products {
        let (name, every) = (own.product.name, own.schedule.every.name());
        let newest = published(history, own)
            .filter(|it| (own.schedule.since(period)..=period).contains(it))
            .max();
        match newest {
            Some(newest) if newest < period => {
                left_out.push(format!(
                    "{name} is measured once a {every}, and was published for {newest}"
                ));
            }
            None if check(history, policy, (own, period)).is_err() => {
                left_out.push(format!("{name} is measured once a {every}; it missed its month, and {period} cannot pay for it"));
            }
            _ => due.push(name),
        }
    }
    DueProducts { due, left_out }
}

/// Refuses a product outside the calendar that would take what the month's own products still need.
///
/// # Errors
/// `P15` in that case.
pub(super) fn check(
    history: &History,
    policy: &Policy,
    (own, period): (&ProductPolicy, Period),
) -> Result<()> {
    if own.schedule.is_due(period.month()) {
        return Ok(());
    }
    let cost = |it: &ProductPolicy| it.cost().unwrap_or(Budget::MAX);
    let waiting =
        policy.due(period.month()).filter(|of| published(history, of).all(|it| it != period));
    // Later releases that read this month, less those that have paid for it.
    let paid = history.charges().into_iter().map(|it| it.charge);
    let paid = paid
        .filter(|it| it.subject == ledger::Subject::LookBack && it.period == period.to_string());
    let looks_back = |it: &&ProductPolicy| it.product.view.earlier_months() > 0;
    let own_month = policy.due(period.month()).filter(looks_back).count();
    let waiting = waiting
        .chain(policy.paid_by(period.month()).filter(looks_back).skip(own_month + paid.count()));
    let free =
        waiting.map(cost).fold(left_for_products(history, period, policy), Budget::saturating_sub);
    let free = free.least(free_of_year(history, policy, period));
    if free.checked_sub(cost(own)).is_some() {
        return Ok(());
    }
    let what = format!(
        "{} is not on the calendar of {period}, and costs rho {} and delta {}",
        own.product.name,
        cost(own).rho,
        cost(own).delta
    );
    Err(Error::policy(Code::P15, what)
        .allowed(format!(
            "rho {} and delta {}, which is what the calendar leaves free",
            free.rho, free.delta
        ))
        .remedy("`quorate policy calendar` shows its months; nothing was charged"))
}

/// What the yearly caps leave after the calendar, and after other unscheduled releases within a year of `period`.
fn free_of_year(history: &History, policy: &Policy, period: Period) -> Budget {
    let Some(caps) = policy.caps_year else { return Budget::MAX };
    let number = |it: Period| 12 * i32::from(it.first_day().year()) + i32::from(it.month());
    let outside = history.charges().into_iter().filter_map(|Charged { charge, .. }| {
        let (own, month) =
            (policy.product(charge.subject.name()).ok()?, charge.period.parse::<Period>().ok()?);
        let is_near = number(month).abs_diff(number(period)) < 12;
        charge.cost().filter(|_| is_near && !own.schedule.is_due(month.month()))
    });
    outside.fold(caps.saturating_sub(policy.cost_of_year()), Budget::saturating_sub)
}

/// The periods of which a product is published.
fn published(history: &History, own: &ProductPolicy) -> impl Iterator<Item = Period> {
    let charges =
        history.charges().into_iter().filter(|it| matches!(it.state, State::Published(_)));
    charges
        .filter(|it| it.charge.subject == own.product.name)
        .filter_map(|it| it.charge.period.parse().ok())
}
