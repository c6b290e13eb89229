//! Forecasts from public and published figures how many people a cell has, before anything is charged.
//!
//! One formula (`cell.rs`) over one set of habits (`habits.rs`) serves all who ask:
//! - prices, dry runs and refusals ask for each group of a question (`table.rs`), which releases correct (`correction.rs`);
//! - the allocation asks for the typical cell of a table that has no release yet (`typical.rs`);
//! - pools ask for the pairs of a place (`pairs.rs`).
//!
//! A cell is published if its noisy count reaches the threshold, at the bound that so many cells a person would get.
//! This module reads no rows of people. Source: privacy model §15.

mod cell;
pub(crate) mod census;
mod correction;
mod figures;
mod habits;
mod homes;
mod model;
pub(crate) mod pairs;
mod published;
mod sample;
mod table;
pub(crate) mod typical;

use std::collections::BTreeSet;

use crate::plan::{Family, Marginal, PrivatePlan};
use privacy::{AmountClass, CellLimit, NormClass, Rho};

use self::census::chance;
pub use self::figures::{PublicFigures, Sources};
pub use self::published::{PublishedTable, ReadableRelease};
use self::table::{BinsRead, ExpectedTable};
use error::Result;
use support::float;

const Z95: f64 = 1.96;

/// A measured bound on a person's cells, or on a person's amounts, is about so many times their mean.
pub(crate) const BOUND_OVER_MEAN: f64 = 2.0;

/// The expected people of the groups of a question.
pub struct Forecast {
    tables: Vec<ExpectedTable>,
    /// A description of its sources.
    pub source: String,
    /// Whether there may be any number of people more than it says: nothing public tells of them.
    pub is_lower_bound: bool,
}

impl Forecast {
    /// `read` gives the bins that the question reads from a table, by its name.
    pub fn of<'bins>(
        plan: &PrivatePlan,
        read: impl Fn(&str) -> Option<&'bins BinsRead>,
        figures: &PublicFigures<'_>,
    ) -> Self {
        let mut sources = BTreeSet::from([figures.source.clone()]);
        let tables = plan
            .marginals()
            .map(|(family, table)| {
                ExpectedTable::of(plan, family, table, read(&table.name), figures, &mut sources)
            })
            .collect();
        let is_blind =
            plan.filters.iter().any(|filter| figures.model.is_blind_to(plan.view, filter));
        Self {
            tables,
            source: Vec::from_iter(sources).join(", ") + " and the population",
            is_lower_bound: figures.is_lower_bound || is_blind,
        }
    }

    /// By what factor its groups may well be larger. Habits alone know no town centre and no popular site.
    #[must_use]
    pub fn doubt(&self) -> f64 {
        if self.tables.iter().any(|table| table.rests_on_habits) { 5.0 } else { 1.0 }
    }

    /// A plan of the question with the bound on a person's cells that its measurement is expected to find.
    #[must_use]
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

    /// The expected people of the largest group, over those that a figure of a [`Self::bounded`] plan needs. That figure is a
    /// sum if `needs_sum`, which takes a larger group than its people do.
    ///
    /// # Errors
    /// As [`Self::shown`].
    pub fn headroom(&self, plan: &PrivatePlan, needs_sum: bool) -> Result<f64> {
        let mut most = 0.0_f64;
        for ((family, marginal), table) in plan.marginals().zip(&self.tables) {
            let threshold = float(plan.mechanism(family, marginal)?.ordinary().threshold);
            // A sum is published from so many times the bound on a person's amounts.
            let bounds = marginal.sums.iter().filter(|_| needs_sum).filter_map(|sum| {
                plan.clipped_sum(marginal, sum).ok()?.least(AmountClass::holding(1)).ok()
            });
            let for_sum =
                bounds.min().map_or(0.0, float) * BOUND_OVER_MEAN * table.groups_a_person.sqrt();
            most = most.max(table.largest / threshold.max(for_sum));
        }
        Ok(most)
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
        for ((family, marginal), table) in plan.marginals().zip(&self.tables) {
            let group = table.smallest_holding(share).max(1.0);
            widest = widest.max(of_people(plan, family, marginal)? / group);
            // Half of a sum's price measures its bound.
            let bound = BOUND_OVER_MEAN * table.groups_a_person.sqrt();
            let of_sum = |rho: Rho| Z95 * sigma(rho) * 2.0_f64.sqrt() * bound / group;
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
