//! Forecasts from public and published figures what a question would publish, before anything is charged.
//!
//! (1) A model gives the people of each cell (`model.rs`), and readable releases correct it (`correction.rs`). (2) A cell
//! is published if its noisy count reaches the threshold, at the bound that so many cells a person would get.
//! This module reads no rows of people. Source: privacy model §15.

mod correction;
mod figures;
mod habits;
mod homes;
mod model;
mod sample;
mod table;

use std::collections::BTreeSet;

use planning::plan::{Family, Marginal, PrivatePlan};
use planning::policy::chance;
use privacy::{CellLimit, NormClass, Rho};
use publication::View;

pub use self::figures::{PublicFigures, Sources};
use self::sample::float;
use self::table::{CELLS_MAX, ExpectedTable};
use crate::error::Result;
use crate::price::Priced;

const Z95: f64 = 1.96;

/// A measured bound on a person's cells, or on a person's amounts, is about so many times their mean.
const BOUND_OVER_MEAN: f64 = 2.0;

/// A few people browse far more than most, so sums of visits err so many times as much as those of stays and trips.
const TAIL_OF_VISITS: f64 = 3.0;

/// The expected people of the groups of a question.
pub struct Forecast {
    tables: Vec<ExpectedTable>,
    /// A description of its sources.
    pub source: String,
}

impl Forecast {
    pub fn of(priced: &Priced, figures: &PublicFigures<'_>) -> Self {
        let mut sources = BTreeSet::from([figures.source.clone()]);
        let table =
            |(family, marginal)| ExpectedTable::of(priced, family, marginal, figures, &mut sources);
        let tables = priced.plan.marginals().map(table).collect();
        Self { tables, source: Vec::from_iter(sources).join(", ") + " and the population" }
    }

    /// A plan of the question with the bound on a person's cells that its measurement is expected to find.
    pub fn bounded(&self, plan: &PrivatePlan) -> PrivatePlan {
        let cells =
            BOUND_OVER_MEAN * self.tables.iter().map(|it| it.groups_a_person).fold(1.0, f64::max);
        let limit = |family: &Family| {
            let found = NormClass::all(family.limit)
                .map(NormClass::edge)
                .find(|it| f64::from(it.cells()) >= cells);
            family.quality.as_ref().map(|_| found.unwrap_or(family.limit))
        };
        plan.clone().clipped_at(&plan.families.iter().map(limit).collect::<Vec<_>>())
    }

    /// The expected share of published groups, 0 to 1, with the noise of a [`Self::bounded`] plan.
    ///
    /// # Errors
    /// `P05` when a table has no mechanism.
    pub fn shown(&self, plan: &PrivatePlan) -> Result<f64> {
        let (mut shown, mut groups) = (0.0, 0.0_f64);
        for ((family, marginal), table) in plan.marginals().zip(&self.tables) {
            let gate = plan.mechanism(family, marginal)?.ordinary();
            shown += table.groups.iter().map(|it| chance(&gate, *it)).sum::<f64>();
            groups += table.asked;
        }
        Ok(shown / groups.max(1.0))
    }

    /// The expected people of the largest group; of all groups together if only a sample was looked at.
    pub fn largest(&self) -> f64 {
        let of_table = |it: &ExpectedTable| {
            if it.groups.len() < CELLS_MAX / 2 {
                it.groups.first().copied()
            } else {
                Some(it.people)
            }
        };
        self.tables.iter().filter_map(of_table).fold(0.0, f64::max)
    }

    /// Half of the widest interval of a [`Self::bounded`] plan over its number, in the largest groups that together have
    /// this share of the people. `of_people` is [`half_width`] or [`noise`].
    ///
    /// # Errors
    /// As [`Self::shown`].
    pub fn relative_error(
        &self,
        plan: &PrivatePlan,
        share: f64,
        of_people: fn(&PrivatePlan, &Family, &Marginal) -> Result<f64>,
    ) -> Result<f64> {
        let mut widest = 0.0_f64;
        let tail = if matches!(plan.view, View::Visit | View::LocatedVisit) {
            TAIL_OF_VISITS
        } else {
            1.0
        };
        for ((family, marginal), table) in plan.marginals().zip(&self.tables) {
            let group = table.smallest_holding(share).max(1.0);
            widest = widest.max(of_people(plan, family, marginal)? / group);
            // Half of a sum's price measures its bound, and what clipping takes is known to some thirty times that noise.
            let of_sum = |rho: Rho| {
                tail * Z95
                    * sigma(rho)
                    * 2.0_f64.sqrt()
                    * (BOUND_OVER_MEAN * table.groups_a_person.sqrt() / group
                        + 30.0 / table.people.max(1.0))
            };
            // Quantiles add up the noise of their bins.
            let of_quantiles = marginal.quantiles.iter().map(|it| 2.0 * of_sum(it.rho));
            widest = marginal
                .sums
                .iter()
                .map(|it| of_sum(it.rho))
                .chain(of_quantiles)
                .fold(widest, f64::max);
        }
        Ok(widest)
    }
}

/// Half of the interval of a table's people. Where the bound on a person's cells is measured, the upper end also allows
/// for heavy people who are too few to be seen: about 3.3 deviations of that measurement in each heavier class.
///
/// # Errors
/// `P05` when the table has no mechanism.
pub fn half_width(plan: &PrivatePlan, family: &Family, marginal: &Marginal) -> Result<f64> {
    let noise = noise(plan, family, marginal)?;
    let Some(rho) = family.quality.as_ref().and_then(|it| it.cells_rho) else { return Ok(noise) };
    let cells = |limit: CellLimit| f64::from(limit.cells());
    let lost = |class: NormClass| {
        (1.0 - (cells(marginal.cells_of_norm(family)) / cells(class.edge())).sqrt()).max(0.0)
    };
    let unseen = 3.3
        * sigma(rho)
        * NormClass::all(family.limit).map(|it| lost(it).powi(2)).sum::<f64>().sqrt();
    Ok(noise.max(f64::midpoint(noise, noise.hypot(unseen))))
}

/// What noise alone makes of [`half_width`].
///
/// # Errors
/// `P05` when the table has no mechanism.
pub fn noise(plan: &PrivatePlan, family: &Family, marginal: &Marginal) -> Result<f64> {
    Ok(Z95 * plan.mechanism(family, marginal)?.ordinary().variance.to_f64().sqrt())
}

/// The noise of a count in which each person is once.
fn sigma(rho: Rho) -> f64 {
    (0.5e9 / float(rho.nano())).sqrt()
}
