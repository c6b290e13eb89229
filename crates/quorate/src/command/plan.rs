//! `quorate release plan`: what a period would measure and cost, and how much of it would show.

use std::fmt::Write;
use std::sync::Arc;

use clap::Args;
use engine::run::{
    DueProducts, Earlier, MonthPrices, absence, check_grounded, check_series, due_products,
    left_for_products, read_ledger, stands,
};
use error::{Kind, Result};
use ledger::History;
use pages::terminal::Table;
use planning::plan::PrivatePlan;
use planning::policy::{self, Expected, Forecast, ForecastBasis, Line, Policy};
use privacy::Budget;
use publication::{Period, Publication};
use serde_json::{Value, json};
use vault::Vault;
use vault::instance::Instance;

use crate::command::calendar::Loss;
use crate::command::current_period;
use crate::command::decide::with_run;
use crate::command::local_day;
use crate::output::Output;

/// Which plan.
#[derive(Args)]
pub struct PlanArguments {
    /// The product; by default, all products of the policy.
    pub product: Option<String>,
    /// The period, e.g. 2026-10; by default, the current month.
    #[arg(long)]
    pub period: Option<String>,
}

/// What one product would measure.
struct Part {
    product: &'static str,
    cost: Budget,
    /// Whether its tables and price will follow from figures that the same run publishes before it.
    is_estimate: bool,
    /// The price of each of its mechanisms.
    mechanisms: Vec<Budget>,
    lines: Vec<Line>,
    /// Why a release would be refused.
    recut: Option<String>,
    /// The published release of the same days, which costs nothing.
    published_id: Option<String>,
}

impl Part {
    /// Its price, and a line for each of its tables.
    fn tables(&self, policy: &Policy, period: Period) -> String {
        let Self { product, cost, is_estimate, lines, published_id, .. } = self;
        let mut text = String::new();
        if let Some(id) = published_id {
            let _ = writeln!(
                text,
                "{id} is published for the same days: releasing it again charges nothing, unless with --correct"
            );
        }
        let about = if *is_estimate { "about " } else { "" };
        let _ = writeln!(
            text,
            "{product} {period}: cost for each person {about}rho {}, delta {}\n{}",
            cost.rho,
            cost.delta,
            policy::figures(lines)
        );
        let tables: Vec<&str> = lines.iter().map(|line| line.name.as_str()).collect();
        let unplanned = policy.product(product).ok().and_then(|planned| planned.unplanned(&tables));
        for remark in unplanned.into_iter().chain(self.warnings(policy)) {
            let _ = writeln!(text, "{remark}\n");
        }
        text
    }

    /// Why it would publish nothing, or be refused.
    fn warnings(&self, policy: &Policy) -> impl Iterator<Item = String> {
        let refusal =
            self.recut.as_ref().map(|why| format!("the release would be refused:\n{why}"));
        empty(&self.lines, policy).into_iter().chain(refusal)
    }

    /// Adds its row to the overview.
    fn add_to(&self, overview: &mut Table) {
        let tables = || self.lines.iter().filter(|line| line.threshold().is_some());
        let noise = span(tables().filter_map(Line::half_width).map(f64::round));
        let thresholds = tables().filter_map(|line| u32::try_from(line.threshold()?).ok());
        let shares = tables().filter_map(|line| Some(line.forecast.as_ref()?.shown));
        let cost = match (&self.published_id, self.is_estimate) {
            (Some(_), _) => "published".to_owned(),
            (None, true) => format!("about {}", self.cost.rho),
            (None, false) => self.cost.rho.to_string(),
        };
        overview.row([
            self.product,
            &cost,
            &tables().count().to_string(),
            &noise,
            &span(thresholds.map(f64::from)),
            &span(shares.map(|share| (100.0 * share).round())),
        ]);
    }
}

/// One table of all products, after the warnings of any.
fn overview(parts: &[Part], policy: &Policy) -> String {
    let mut text = String::new();
    for part in parts {
        for warning in part.warnings(policy) {
            let _ = writeln!(text, "{}: {warning}\n", part.product);
        }
    }
    let mut table =
        Table::new(["product", "rho", "tables", "95% +-", "shown from", "will show, %"], 1..6);
    for part in parts {
        part.add_to(&mut table);
    }
    text += &table.to_string();
    text + "\nNoise and thresholds are in people, from a product's best table to its worst. \
            `quorate release plan PRODUCT` lists each table.\n"
}

/// The least and the greatest of some whole numbers, as `12-80`.
fn span(numbers: impl Iterator<Item = f64>) -> String {
    let mut numbers: Vec<f64> = numbers.collect();
    numbers.sort_by(f64::total_cmp);
    match numbers[..] {
        [] => "-".to_owned(),
        [least, .., greatest] if least < greatest => format!("{least}-{greatest}"),
        [only, ..] => only.to_string(),
    }
}

/// What plans are made of.
pub struct Scope<'land> {
    pub period: Period,
    pub products: Vec<&'static str>,
    pub vault: Vault,
    /// How many people are likely to be in a cell, where the policy says how many there are.
    pub expected: Option<Expected<'land>>,
    pub history: Arc<History>,
}

impl Scope<'_> {
    /// Plans each product as a run would: with what those before it leave.
    fn parts(&self, instance: &Instance, policy: &Policy) -> Result<Vec<Part>> {
        let Self { period, products, vault, expected, history } = self;
        let mut prices = MonthPrices::of(instance, policy, history, *period)?;
        let (mut parts, mut prices_may_change) = (Vec::new(), false);
        for &product in products {
            let policy = prices.policy();
            let (plan, earlier, recut) =
                match outline(instance, &policy, (vault, history), (product, *period)) {
                    Err(cause) if products.len() > 1 && cause.kind() != Kind::Fault => {
                        Output::note(&format!(
                            "{product} would be refused, and costs nothing: {cause}"
                        ));
                        continue;
                    }
                    outlined => outlined?,
                };
            let lines = policy::lines(&plan, earlier.as_ref(), expected.as_ref())?;
            let (cost, published_id) = (plan.cost()?, stands(instance, history, &plan)?);
            let own = policy.product(product)?;
            let is_estimate = prices_may_change && own.is_allocated() && published_id.is_none();
            if published_id.is_none() && recut.is_none() {
                prices.pay(product, cost);
                prices_may_change |= prices.depend_on(product);
            }
            let mechanisms = own.parts().collect();
            parts.push(Part { product, cost, is_estimate, mechanisms, lines, recut, published_id });
        }
        Ok(parts)
    }
}

/// The most that `release run --all` takes from the reserve for the zones of partners.
fn cost_of_partners(instance: &Instance, policy: &Policy, period: Period) -> Result<Budget> {
    if policy.zones.iter().all(|it| it.partner.is_none()) {
        return Ok(Budget::ZERO);
    }
    with_run(instance, policy, |run| {
        let shares =
            run.partners_with_zones(period).iter().try_fold(Budget::ZERO, |sum, partner| {
                run.own_budget(partner, period).map(|share| sum.saturating_add(share))
            })?;
        let spent = run.history()?.spent_on_questions(&period.to_string());
        Ok(shares.least(policy.reserve.saturating_sub(spent)))
    })
}

impl PlanArguments {
    /// The products and the period that are named, with what their plans are made of.
    pub fn scope<'land>(&self, instance: &Instance, policy: &'land Policy) -> Result<Scope<'land>> {
        let period: Period = match &self.period {
            Some(text) => text.parse()?,
            None => current_period(instance),
        };
        let products: Vec<&'static str> = match &self.product {
            Some(product) => vec![policy.product(product)?.product.name],
            None => policy.products.iter().map(|it| it.product.name).collect(),
        };
        let vault = Vault::open(instance)?;
        let census = vault.population()?;
        let expected = policy.people.map(|people| {
            Expected::new(people, &policy.geography, census.as_ref(), &policy.coverage)
        });
        let history = read_ledger(instance)?;
        Ok(Scope { period, products, vault, expected, history })
    }

    pub fn run(self, instance: &Instance, policy: &Policy, output: &Output) -> Result<()> {
        let mut scope = self.scope(instance, policy)?;
        let (period, history) = (scope.period, Arc::clone(&scope.history));
        let mut of_partners = Budget::ZERO;
        if self.product.is_none() {
            let due = on_calendar(&history, policy, period);
            scope.products = present((instance, policy, &history), &due, period)?;
            of_partners = cost_of_partners(instance, policy, period)?;
        }
        let parts = scope.parts(instance, policy)?;
        let left = left_for_products(&history, period, policy);
        let mut due = parts.iter().filter(|it| it.published_id.is_none());
        let sum = due.try_fold(Budget::ZERO, |sum, it| sum.checked_add(it.cost));
        let fits = sum.is_some_and(|sum| left.checked_sub(sum).is_some());
        let planned = sum.unwrap_or(Budget::MAX);
        let has_estimates = parts.iter().any(|it| it.is_estimate);
        // Whatever is published first, the ledger lets the products take no more than is left.
        let sum = if has_estimates { planned.greatest(left) } else { planned };
        let mechanisms = parts.iter().flat_map(|it| it.mechanisms.iter().copied());
        let margin = Some(sum.saturating_sub(planned)).filter(|it| *it != Budget::ZERO);
        let loss = Loss::of(&mechanisms.chain(margin).collect::<Vec<_>>(), Budget::ZERO);
        let value = json!({
            "period": period.to_string(),
            "cost": amount(sum),
            "cost_of_partners": amount(of_partners),
            "left": amount(left),
            "caps": amount(policy.caps),
            "reserve": amount(policy.reserve),
            "fits": fits,
            "loss": loss.value(),
            "products": parts.iter().map(product).collect::<Vec<_>>(),
        });
        output.result(&value, || {
            let mut text = match &parts[..] {
                [part] => part.tables(policy, period),
                all => overview(all, policy),
            };
            if has_estimates {
                text.push_str("The first release of residents sets the other prices; release it alone to see them exactly.\n");
            }
            let at_most = if has_estimates { "at most " } else { "" };
            let verdict =
                if fits { "it fits" } else { "it exceeds the budget, and would be refused" };
            let _ = writeln!(
                text,
                "Total {at_most}rho {}, delta {}; left of {period} for releases rho {}, delta {}, excluding the reserve of rho {} for \
                 questions: {verdict}",
                sum.rho, sum.delta, left.rho, left.delta, policy.reserve.rho
            );
            let _ = writeln!(text, "These products together: {}.", loss.of_products());
            if of_partners != Budget::ZERO {
                let _ = writeln!(text, "The zones of partners take at most rho {} of the reserve.", of_partners.rho);
            }
            text.push_str(&forecast_basis(&parts));
            text
        })
    }
}

/// The products that a period releases; says which are left out.
pub fn on_calendar(history: &History, policy: &Policy, period: Period) -> Vec<&'static str> {
    let DueProducts { due, left_out } = due_products(history, policy, period);
    for why in &left_out {
        Output::note(why);
    }
    due
}

/// Those of `products` that a period has the data and the budget for; says in one line why each other is left out.
pub fn present<'name>(
    books: (&Instance, &Policy, &History),
    products: &[&'name str],
    period: Period,
) -> Result<Vec<&'name str>> {
    let mut present = Vec::new();
    for product in products {
        match absence(books, product, period)? {
            Some(why) => Output::note(&format!("{product} is left out and costs nothing: {why}")),
            None => present.push(*product),
        }
    }
    Ok(present)
}

/// What a product would measure in a period, the earlier release that predicts how much will be published, and why it
/// would be refused.
pub fn outline(
    instance: &Instance,
    policy: &Policy,
    (vault, history): (&Vault, &History),
    (product, period): (&'static str, Period),
) -> Result<(PrivatePlan, Option<Publication>, Option<String>)> {
    // The code lists are those of the vault when it holds the period, else as they would be.
    let earlier = Earlier::of(instance, history, product);
    let (plan, recut) = if let Ok(snapshot) = vault.snapshot(period) {
        let about = snapshot.about(policy.product(product)?.product.view, None);
        let weighing = earlier.weighing(period, &about, policy.weights_every)?;
        let pools = engine::run::pool_basis(instance, policy, history, product, period)?;
        let plan = policy.plan_with_pools(product, &snapshot, weighing.as_ref(), pools.as_ref())?;
        let recut = refused(check_series(instance, history, &plan))?;
        let empty =
            refused(check_grounded(instance, policy, &plan, &snapshot, local_day(instance)))?;
        (plan, recut.or(empty))
    } else {
        let weighing = earlier.weighing(period, "", policy.weights_every)?;
        (policy.outline(product, period, weighing.as_ref())?, None)
    };
    Ok((plan, earlier.newest(period)?, recut))
}

/// Why nothing will be published, or hardly anything can be: there are fewer people than any group that is.
fn empty(lines: &[Line], policy: &Policy) -> Option<String> {
    let (people, floor) = (policy.people?, policy.floor.people());
    if people < floor {
        return Some(format!(
            "a release would be empty: no group of fewer than {floor} people is published, and you serve {people} (`people` in policy.toml)"
        ));
    }
    let least = lines.iter().filter_map(Line::threshold).min()?;
    (u64::from(people) < least).then(|| {
        format!(
            "a release is likely to be empty: groups are shown only if they have about {least} people or more, and you serve {people} (`people` \
             in policy.toml)"
        )
    })
}

/// A refusal as a text; anything else that went wrong stays an error.
fn refused(checked: Result<()>) -> Result<Option<String>> {
    match checked {
        Ok(()) => Ok(None),
        Err(cause) if matches!(cause.kind(), Kind::Policy | Kind::Input) => {
            Ok(Some(cause.to_string()))
        }
        Err(cause) => Err(cause),
    }
}

/// The basis of the forecasts, in words.
fn forecast_basis(parts: &[Part]) -> String {
    let lines = || parts.iter().flat_map(|it| &it.lines);
    let mut releases: Vec<&str> = lines()
        .filter_map(|it| match &it.forecast.as_ref()?.basis {
            ForecastBasis::Release(id) => Some(id.as_str()),
            ForecastBasis::Population => None,
        })
        .collect();
    releases.dedup();
    let mut text = String::new();
    if !releases.is_empty() {
        let _ = writeln!(
            text,
            "Expected to be published: estimated from earlier releases ({}).",
            releases.join(", ")
        );
    }
    if lines()
        .any(|it| it.forecast.as_ref().is_some_and(|it| it.basis == ForecastBasis::Population))
    {
        text.push_str(
            "Expected to be published: estimated from `people` in the policy and the census.\n",
        );
    }
    if lines().all(|it| it.forecast.is_none()) {
        text.push_str(
            "How much will be published can be estimated after the first release; `people` in policy.toml does it sooner only for tables of residents. A \
             table with few large groups is charged, even if nothing is published.\n",
        );
    }
    text
}

fn amount(budget: Budget) -> Value {
    json!({ "rho": budget.rho.to_string(), "delta": budget.delta.to_string() })
}

fn product(part: &Part) -> Value {
    let basis = |it: &Forecast| match &it.basis {
        ForecastBasis::Release(id) => id.clone(),
        ForecastBasis::Population => "population".to_owned(),
    };
    let line = |it: &Line| {
        json!({
            "table": it.name,
            "cells": it.cells,
            "l0": it.limit(),
            "cost": amount(it.cost),
            "sigma": it.sigma(),
            "half_width": it.half_width(),
            "threshold": it.threshold(),
            "will_show": it.forecast.as_ref().map(|it| it.shown),
            "by": it.forecast.as_ref().map(basis),
        })
    };
    json!({
        "product": part.product,
        "cost": amount(part.cost),
        "is_estimate": part.is_estimate,
        "refused": part.recut,
        "published": part.published_id,
        "tables": part.lines.iter().map(line).collect::<Vec<_>>(),
    })
}
