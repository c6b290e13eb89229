//! What one life found. Its JSON is what two rehearsals are compared by.

use std::collections::BTreeMap;

use jiff::civil::Date;
use serde::{Deserialize, Serialize};
use simulator::score::ProductScore;

use crate::geography::Geography;
use crate::meter::{Finished, Timing};
use crate::script::Settings;

/// The scoreboard of one geography.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Scoreboard {
    /// The program, as it was named.
    pub program: String,
    /// The geography.
    pub geography: Geography,
    /// The world.
    pub settings: Settings,
    /// The months, of which the last has only begun.
    pub months: Vec<Month>,
    /// What a person had to do beyond the script.
    pub interventions: Vec<Intervention>,
    /// The matters that waited for a person, for each night that left any.
    pub alerts: BTreeMap<Date, Vec<String>>,
    /// The matters that still waited at the end.
    pub unsettled: Vec<String>,
    /// The commands, statements and pages that failed.
    pub failures: Vec<String>,
    /// Whether `quorate ledger verify` passed at the end.
    pub ledger_verifies: bool,
    /// The largest sizes on disk and in memory, in megabytes.
    pub sizes_mb: BTreeMap<String, u64>,
    /// Each time that a step was taken.
    pub timings: BTreeMap<String, Vec<Timing>>,
}

/// The releases and the budget of a month.
#[derive(Debug, Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Month {
    /// Such as `2026-10`.
    pub period: String,
    /// Its days with data.
    pub days: u16,
    /// The newest release of each product.
    pub products: Vec<ProductScore>,
    /// The interval scores of each product's figures of customers, as released and as estimated.
    #[serde(default)]
    #[doc(hidden)]
    pub ranges: BTreeMap<String, accuracy::score::Scores>,
    /// The products that were due and have no release, each with the program's reason.
    pub unpublished: BTreeMap<String, String>,
    /// The sum of the regions' residents, as the partner read it with psql.
    pub residents_in_sql: Option<f64>,
    /// What `release plan` showed for the monthly products, just before their night.
    pub rho_planned: Option<f64>,
    /// What their releases cost.
    pub rho_charged: f64,
    /// What the month cost, with its series, questions and lost charges.
    pub rho_spent: f64,
    /// What it may cost.
    pub rho_cap: f64,
}

/// An edit or a command that the program needed of a person.
#[derive(Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Intervention {
    /// When.
    pub day: Date,
    /// Why, in the program's words if it asked.
    pub cause: String,
    /// What the person did.
    pub action: String,
}

impl Scoreboard {
    pub(crate) fn new(program: String, geography: Geography, settings: Settings) -> Self {
        Self {
            program,
            geography,
            settings,
            months: Vec::new(),
            interventions: Vec::new(),
            alerts: BTreeMap::new(),
            unsettled: Vec::new(),
            failures: Vec::new(),
            ledger_verifies: false,
            sizes_mb: BTreeMap::new(),
            timings: BTreeMap::new(),
        }
    }

    /// What must never happen, whatever the noise and the machine. Everything else is a score.
    #[must_use]
    pub fn broken_promises(&self) -> Vec<String> {
        let mut broken = Vec::new();
        if !self.ledger_verifies {
            broken.push("the ledger does not verify".to_owned());
        }
        broken.extend(self.unsettled.iter().map(|matter| format!("no remedy settled: {matter}")));
        for Month { period, products, rho_spent, rho_cap, .. } in &self.months {
            if rho_spent > rho_cap {
                broken.push(format!("{period} cost rho {rho_spent}, above its cap of {rho_cap}"));
            }
            if products.is_empty() {
                broken.push(format!("{period} has no release"));
            }
        }
        broken.iter().map(|what| format!("{}: {what}", self.geography.name())).collect()
    }

    /// The entry of a month, which is added if it is new.
    pub(crate) fn month(&mut self, period: &str) -> &mut Month {
        let at = self.months.iter().position(|month| month.period == period).unwrap_or_else(|| {
            self.months.push(Month { period: period.to_owned(), ..Month::default() });
            self.months.len() - 1
        });
        &mut self.months[at]
    }

    /// Notes what a step took, and its failure if any; returns whether it succeeded.
    pub(crate) fn record(&mut self, step: &str, finished: &Finished) -> bool {
        self.time(step, finished.timing);
        if !finished.succeeded {
            self.failures.push(format!("{step}: {}", finished.complaint()));
        }
        finished.succeeded
    }

    pub(crate) fn time(&mut self, step: &str, timing: Timing) {
        self.timings.entry(step.to_owned()).or_default().push(timing);
    }

    pub(crate) fn size(&mut self, what: &str, megabytes: u64) {
        let largest = self.sizes_mb.entry(what.to_owned()).or_default();
        *largest = megabytes.max(*largest);
    }
}
