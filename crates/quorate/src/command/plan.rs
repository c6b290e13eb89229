//! `quorate release plan`: what a period would measure and cost, and how much of it would show.

use std::fmt::Write;
use std::sync::Arc;

use clap::Args;
use engine::plan::PrivatePlan;
use engine::policy::{self, Expected, Forecast, ForecastBasis, Line, Policy, ProductPolicy};
use engine::run::{
    DueProducts, Earlier, absence, check_grounded, check_series, due_products, left_for_products,
    priced, read_ledger, stands,
};
use engine::vault::Vault;
use engine::{Instance, Kind, Result};
use ledger::History;
use privacy::Budget;
use publication::{Period, Publication};
use serde_json::{Value, json};

use crate::command::calendar::Loss;
use crate::command::current_period;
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
    lines: Vec<Line>,
    /// Why a release would be refused.
    recut: Option<String>,
    /// The published release of the same days, which costs nothing.
    published_id: Option<String>,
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
        let Scope { period, mut products, vault, expected, history } =
            self.scope(instance, policy)?;
        if self.product.is_none() {
            products = present(
                (instance, policy, &history),
                &on_calendar(&history, policy, period),
                period,
            )?;
        }
        let policy = &*priced((instance, policy, &history), period, None)?;
        let parts = products.into_iter().map(|product| {
            let (plan, earlier, recut) =
                outline(instance, policy, (&vault, &history), (product, period))?;
            let lines = policy::lines(&plan, earlier.as_ref(), expected.as_ref())?;
            let published_id = stands(instance, &history, &plan)?;
            Ok(Part { product, cost: plan.cost()?, lines, recut, published_id })
        });
        let parts = parts.collect::<Result<Vec<Part>>>()?;
        let left = left_for_products(&history, period, policy);
        let mut due = parts.iter().filter(|it| it.published_id.is_none());
        let sum = due.try_fold(Budget::ZERO, |sum, it| sum.checked_add(it.cost));
        let fits = sum.is_some_and(|sum| left.checked_sub(sum).is_some());
        let sum = sum.unwrap_or(Budget::MAX);
        let own = policy
            .products
            .iter()
            .filter(|of| parts.iter().any(|it| it.product == of.product.name));
        let loss = Loss::of(&own.flat_map(ProductPolicy::parts).collect::<Vec<_>>(), Budget::ZERO);
        let value = json!({
            "period": period.to_string(),
            "cost": amount(sum),
            "left": amount(left),
            "caps": amount(policy.caps),
            "reserve": amount(policy.reserve),
            "fits": fits,
            "loss": loss.value(),
            "products": parts.iter().map(product).collect::<Vec<_>>(),
        });
        output.result(&value, || {
            let mut text = String::new();
            for Part { product, cost, lines, recut, published_id } in &parts {
                if let Some(id) = published_id {
                    let _ = writeln!(
                        text,
                        "{id} is published for the same days: releasing it again charges nothing, unless with --correct"
                    );
                }
                let _ = writeln!(
                    text,
                    "{product} {period}: cost for each person rho {}, delta {}\n{}",
                    cost.rho,
                    cost.delta,
                    policy::figures(lines)
                );
                let tables: Vec<&str> = lines.iter().map(|it| it.name.as_str()).collect();
                let unplanned = policy.product(product).ok().and_then(|it| it.unplanned(&tables));
                for why in unplanned.into_iter().chain(empty(lines, policy)) {
                    let _ = writeln!(text, "{why}\n");
                }
                if let Some(recut) = recut {
                    let _ = writeln!(text, "the release would be refused:\n{recut}\n");
                }
            }
            let verdict =
                if fits { "it fits" } else { "it exceeds the budget, and would be refused" };
            let _ = writeln!(
                text,
                "Total rho {}, delta {}; left of {period} for releases rho {}, delta {}, excluding the reserve of rho {} for \
                 questions: {verdict}",
                sum.rho, sum.delta, left.rho, left.delta, policy.reserve.rho
            );
            let _ = writeln!(text, "These products together: {}.", loss.of_products());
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
        let plan = policy.plan(product, &snapshot, weighing.as_ref())?;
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
        "refused": part.recut,
        "published": part.published_id,
        "tables": part.lines.iter().map(line).collect::<Vec<_>>(),
    })
}
