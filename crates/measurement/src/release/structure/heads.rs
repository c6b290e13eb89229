//! How precisely all figures of a cell together count its people.
//!
//! A headcount, an average day, or the stays of people who came once, measure the cell's people a second time. With a
//! noise of 60 in `people` and of 80 in `rows`, their best mean has 1/√(1/60² + 1/80²) = 48. Every sum is taken for such a
//! measurement; one of which people have much, such as minutes, has so much noise that it adds next to nothing.
//! Proof: ../suppression/audit.md. Source: privacy model §6.

use planning::plan::Sum;
use privacy::RelativeWeight;
use privacy::residual::CellId;
use publication::Measure;

use super::cell_index::CellIndex;
use crate::release::Table;

/// For [`variance`]: the people are there on all loaded days.
pub(in crate::release) const EVERY_DAY: u32 = u32::MAX;

/// The units of a sum that are printed as one, in a cell of a kind of day: its loaded days for an average day.
pub(in crate::release) fn units_of_head(sum: &Sum, kind: usize) -> u32 {
    let days = sum.days.filter(|_| sum.measure == Measure::AverageDay);
    days.and_then(|days| days.get(kind).copied()).unwrap_or(1).max(1)
}

/// The variance of the best mean of a cell's people and sums, as a count of people who are there on so many `days`.
pub(in crate::release) fn variance(
    index: &CellIndex<'_>,
    tables: &[Table],
    id: CellId,
    days: u32,
) -> f64 {
    let (at, cell) = index.place(id);
    let ((family, marginal), table) = (index.tables[at], &tables[at]);
    let precisions = marginal.sums.iter().zip(&table.sums).map(|(sum, noise)| {
        let head = units_of_head(sum, index.plan.kind_of_day(family, marginal, cell));
        let (sigma, weights) = if sum.cap.is_some() {
            // The table's noise is that of the largest cap, and each kind of day has its own.
            let largest = units_of_head(sum, 0).max(units_of_head(sum, 1));
            (noise.sigma * f64::from(head) / f64::from(largest), marginal.weights.as_ref())
        } else {
            (noise.sigma, family.weights_of_sums(marginal))
        };
        let weight = weights.map_or(RelativeWeight::FULL, |weights| weights.relative(cell));
        let wider = f64::from(RelativeWeight::FULL.alpha()) / f64::from(weight.alpha());
        (f64::from(head.min(days)) / (wider * sigma)).powi(2)
    });
    let of_people = table.mechanism.gate(cell).variance.to_f64();
    of_people / (1.0 + of_people * precisions.sum::<f64>())
}

#[cfg(test)]
mod tests;
