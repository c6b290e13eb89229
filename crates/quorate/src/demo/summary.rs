//! The summary that the demo prints at its end.

use std::fmt::Write;
use std::path::Path;

use pages::report::{Headline, TruthRow, bound};
use planning::policy::{self, Policy};
use privacy::{Accountant, Budget, conversion};
use publication::{Manifest, Publication};
use serde::Serialize;
use serde_json::Value;
use simulator::World;
use simulator::score::ProductScore;
use support::thousands;

use super::distance;

/// Everything that happened, for people and machines.
#[derive(Serialize)]
pub struct Summary {
    /// What was simulated.
    simulated: simulator::Summary,
    days: u16,
    /// The months that were loaded and released; the other keys are about the last.
    months: Vec<String>,
    seed: u64,
    /// What the door did.
    loaded: Value,
    /// What was published.
    releases: Vec<Manifest>,
    /// What the period has cost.
    spent: Cost,
    left: Cost,
    /// How far the people of residents, presence and web audience are from the truth.
    distance: Vec<TruthRow>,
    /// The scores of all products, as the rehearsal has them.
    scores: Vec<ProductScore>,
    /// Some of what the releases tell, in sentences.
    findings: Vec<String>,
    seconds: u64,
}

#[derive(Serialize)]
struct Cost {
    rho: String,
    delta: String,
    epsilon: Option<f64>,
    epsilon_delta: f64,
}

/// What a summary is made of.
pub struct Parts<'demo> {
    pub world: &'demo World,
    pub months: Vec<String>,
    pub simulated: &'demo simulator::Summary,
    pub loaded: &'demo Value,
    pub publications: &'demo [Publication],
    pub scores: &'demo [ProductScore],
    pub policy: &'demo Policy,
    pub spent: Budget,
    pub findings: Vec<String>,
    pub seconds: u64,
}

impl Cost {
    fn of(budget: Budget) -> Self {
        let epsilon_delta = policy::at(budget);
        Self {
            rho: budget.rho.to_string(),
            delta: budget.delta.to_string(),
            epsilon: conversion::epsilon(budget, epsilon_delta).ok(),
            epsilon_delta,
        }
    }
}

impl Summary {
    pub fn new(parts: &Parts<'_>) -> Self {
        let left = Accountant::new(parts.policy.caps, parts.spent).left();
        Self {
            simulated: parts.simulated.clone(),
            days: parts.world.days,
            months: parts.months.clone(),
            seed: parts.world.seed,
            loaded: parts.loaded.clone(),
            releases: parts.publications.iter().map(|it| it.manifest.clone()).collect(),
            spent: Cost::of(parts.spent),
            left: Cost::of(left),
            distance: distance::of_shown_tables(parts.scores),
            scores: parts.scores.to_vec(),
            findings: parts.findings.clone(),
            seconds: parts.seconds,
        }
    }

    /// Gives a page the cost of the whole month, so that it states the same ε as the terminal.
    pub fn state_cost_in(&self, headline: &mut Headline) {
        let Cost { rho, delta, epsilon, epsilon_delta } = &self.spent;
        (headline.rho, headline.delta) = (rho.clone(), delta.clone());
        (headline.epsilon, headline.epsilon_delta) =
            (epsilon.unwrap_or(f64::INFINITY), *epsilon_delta);
    }

    /// The summary for people. It ends with the findings.
    pub fn to_text(&self, page: &Path) -> String {
        let operator = &self.simulated;
        let figures: u64 = self.releases.iter().map(|release| release.cells_released).sum();
        let people = |key: &str| self.loaded["people"][key].as_u64().unwrap_or(0);
        let mut text = format!(
            "\nSimulated  {} SIMs in {}, {} days of {} (seed {}), in {} s\n\
             Loaded     {} people in October; data/reports says which rows were left out, and why\n\
             Published  {} products with {} groups, each of 50 people or more\n\
             Cost       epsilon {} at delta {:.1e}, for each person and all these products together\n\
             Truth      {} holds each table against what the simulated people did\n",
            thousands(operator.customers),
            operator.areas.join(" "),
            self.days,
            self.months.join(" and "),
            self.seed,
            self.seconds,
            thousands(people("total").saturating_sub(people("suppressed"))),
            self.releases.len(),
            thousands(figures),
            bound(self.spent.epsilon.unwrap_or(f64::NAN)),
            self.spent.epsilon_delta,
            page.display(),
        );
        if !self.findings.is_empty() {
            text.push_str("\nIn October, with 95 % ranges:\n");
        }
        for finding in &self.findings {
            let _ = writeln!(text, "  {finding}");
        }
        text
    }
}
