//! Which products a month releases: those of the calendar, and those that missed their month.
//!
//! A product outside the calendar never takes the budget of one within it. Nor does a second measurement, where `quorate
//! run` owes the month; elsewhere the operator is told. Reads settings, policy and ledger alone.

use std::collections::BTreeSet;

use error::Code;
use ledger::{Charged, History, State};
use privacy::Budget;
use publication::Period;

use crate::run::{Run, left_for_products};
use error::{Error, Result};
use planning::policy::{Policy, ProductPolicy};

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

impl Run<'_> {
    /// What a new measurement of `product` would do to the calendar, as the end of a sentence; `None` if it fits.
    ///
    /// # Errors
    /// `P03` for a product that the policy lacks; as [`vault::books::ledger_error`].
    pub fn shortfall(&self, product: &str, period: Period) -> Result<Option<String>> {
        let (history, policy, own) = (self.history()?, self.policy, self.policy.product(product)?);
        let left = left_for_products(&history, period, policy);
        let Some(rest) = left.checked_sub(cost(own)) else {
            return Ok(Some(format!(
                "costs more than the rho {} that {period} has left",
                left.rho
            )));
        };
        let owed = self.outstanding(&history, period)?;
        if owed.iter().any(|it| it.product.name == product) {
            return Ok(None);
        }
        let needs: Vec<_> =
            owed.into_iter().chain(looking_back(&history, policy, period)).collect();
        let mut short = crowded_out(&needs, left, rest);
        if free_of_year(&history, policy, period).checked_sub(cost(own)).is_none() {
            short.push("the later months under `caps_year`");
        }
        Ok((!short.is_empty())
            .then(|| format!("leaves too little budget for {}", short.join(" and "))))
    }

    /// Refuses a measurement that the calendar does not owe, if it would take what the month's own products need.
    ///
    /// # Errors
    /// `P15` in that case.
    pub(crate) fn check_calendar(
        &self,
        history: &History,
        own: &ProductPolicy,
        period: Period,
    ) -> Result<()> {
        check(history, self.policy, (own, period))?;
        if !self.instance.config.run.releases(period) {
            return Ok(());
        }
        let (owed, product) = (self.outstanding(history, period)?, own.product.name);
        let left = left_for_products(history, period, self.policy);
        let short =
            left.checked_sub(cost(own)).map_or_default(|rest| crowded_out(&owed, left, rest));
        let Some(first) =
            short.first().filter(|_| owed.iter().all(|it| it.product.name != product))
        else {
            return Ok(());
        };
        let what = format!(
            "a new measurement of {product} leaves too little of {period} for {}",
            short.join(" and ")
        );
        Err(Error::policy(Code::P15, what).remedy(format!(
            "to give up the scheduled product instead, first run `quorate release acknowledge {first} --period {period} \
             --reason TEXT`; nothing was charged"
        )))
    }
}

fn cost(own: &ProductPolicy) -> Budget {
    own.fixed_cost()
}

/// The products that `left` pays for in their order, and `rest` does not.
fn crowded_out(needs: &[&ProductPolicy], mut left: Budget, mut rest: Budget) -> Vec<&'static str> {
    let pay = |purse: &mut Budget, cost| purse.checked_sub(cost).map(|it| *purse = it).is_some();
    let short = needs.iter().filter(|it| pay(&mut left, cost(it)) && !pay(&mut rest, cost(it)));
    short.map(|it| it.product.name).collect()
}

/// Later releases that read this month, less those that have paid for it.
fn looking_back<'policy>(
    history: &History,
    policy: &'policy Policy,
    period: Period,
) -> Vec<&'policy ProductPolicy> {
    let paid = history.charged().iter().map(|charged| &charged.charge);
    let paid = paid
        .filter(|it| it.subject == ledger::Subject::LookBack && it.period == period.to_string());
    let looks_back = |it: &&ProductPolicy| it.product.view.earlier_months() > 0;
    let own_month = policy.due(period.month()).filter(looks_back).count();
    policy.paid_by(period.month()).filter(looks_back).skip(own_month + paid.count()).collect()
}

/// Refuses a product outside the calendar that would take what the month's own products still need.
///
/// # Errors
/// `P15` in that case.
fn check(
    history: &History,
    policy: &Policy,
    (own, period): (&ProductPolicy, Period),
) -> Result<()> {
    if own.schedule.is_due(period.month()) {
        return Ok(());
    }
    let waiting =
        policy.due(period.month()).filter(|of| published(history, of).all(|it| it != period));
    let waiting = waiting.chain(looking_back(history, policy, period));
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

/// What the yearly caps leave after the calendar, and after other unscheduled or repeated releases within a year of `period`.
fn free_of_year(history: &History, policy: &Policy, period: Period) -> Budget {
    let Some(caps) = policy.caps_year else { return Budget::MAX };
    let number = |it: Period| 12 * i32::from(it.first_day().year()) + i32::from(it.month());
    let mut seen = BTreeSet::new();
    let outside = history.charged().iter().filter_map(|Charged { charge, .. }| {
        let (own, month) =
            (policy.product(charge.subject.name()).ok()?, charge.period.parse::<Period>().ok()?);
        let is_near = number(month).abs_diff(number(period)) < 12;
        let is_repeated = !seen.insert((own.product.name, month));
        charge.cost().filter(|_| is_near && (is_repeated || !own.schedule.is_due(month.month())))
    });
    outside.fold(caps.saturating_sub(policy.cost_of_year()), Budget::saturating_sub)
}

/// The periods of which a product is published.
fn published(history: &History, own: &ProductPolicy) -> impl Iterator<Item = Period> {
    let charges = history.charged().iter().filter(|it| matches!(it.state, State::Published(_)));
    charges
        .filter(|it| it.charge.subject == own.product.name)
        .filter_map(|it| it.charge.period.parse().ok())
}
