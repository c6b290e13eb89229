//! The scores of one figure, and of several together.
//!
//! Three cells truly have 1,000, 500 and 500 people. The first is published as 1,050 (950 to 1,150), the second as 300
//! (200 to 400), and the third is hidden. Found over true is 1,350 / 1,500 = 0.9. Half of all people are in a cell that
//! is published within ±10 %, and one range of two holds.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use super::release::{Figure, Table};

/// A cell is accurate within this share of its truth.
const TOLERANCE: f64 = 0.1;

/// How near one measure of one table is to the truth.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct FigureScore {
    /// The table.
    pub table: String,
    /// `people`, or a sum.
    pub measure: String,
    /// Whether it is weighted, and so compared with all adults.
    pub is_population: bool,
    /// The fewest people that the table would publish.
    pub threshold: u32,
    /// Its published cells.
    pub cells: u32,
    /// Those whose range contains the truth; a cell without a range is judged by its interval.
    pub ranges_held: u32,
    /// The sum of the published cells over their true sum.
    pub found_over_true: Option<f64>,
    /// The share of the true total, hidden cells included, that is in cells published within ±10 %.
    pub within_tenth: f64,
    /// The median of |published − true| / true.
    pub median_error: Option<f64>,
    /// The median width of the ranges that have two ends, as a share of the published value.
    pub median_width: Option<f64>,
    /// The least true value of a published cell, rounded down.
    pub smallest_truth: Option<u32>,
}

impl FigureScore {
    pub(super) fn of(table: &Table, figure: &Figure, truth: &BTreeMap<&str, f64>) -> Self {
        let (mut cells, mut ranges_held) = (0, 0);
        let (mut found, mut accurate) = (0.0, 0.0);
        let (mut truths, mut errors, mut widths) = (Vec::new(), Vec::new(), Vec::new());
        for (key, cell) in &figure.cells {
            let exact = truth.get(key.as_str()).copied().unwrap_or(0.0);
            let error = (cell.value - exact).abs() / exact.max(1.0);
            cells += 1;
            ranges_held += u32::from((cell.low..=cell.high).contains(&exact.round()));
            found += cell.value;
            accurate += if error <= TOLERANCE { exact } else { 0.0 };
            truths.push(exact);
            errors.push(error);
            widths.extend(quotient(cell.high - cell.low, cell.value));
        }
        Self {
            table: table.name.clone(),
            measure: figure.measure.clone(),
            is_population: figure.is_population,
            threshold: table.threshold,
            cells,
            ranges_held,
            found_over_true: quotient(found, truths.iter().sum()),
            within_tenth: quotient(accurate, truth.values().sum()).unwrap_or(0.0),
            median_error: median(errors),
            median_width: median(widths),
            smallest_truth: truths.into_iter().reduce(f64::min).map(crate::chance::whole),
        }
    }
}

/// Several figures together. Their units differ, so each figure counts once, whatever its size.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Overall {
    /// The published cells of all figures.
    pub cells: u32,
    /// The median over the figures that publish something.
    pub found_over_true: Option<f64>,
    /// That of the figure which is furthest from 1.
    pub worst_found_over_true: Option<f64>,
    /// The mean over all figures; one that publishes nothing counts as 0.
    pub within_tenth: Option<f64>,
    /// The share of all published cells whose range holds.
    pub ranges_hold: Option<f64>,
    /// The median of the figures' median widths.
    pub median_width: Option<f64>,
}

impl Overall {
    /// Of these figures.
    #[must_use]
    pub fn of(figures: &[&FigureScore]) -> Self {
        let sum = |part: fn(&FigureScore) -> f64| figures.iter().copied().map(part).sum::<f64>();
        let ratios = || figures.iter().filter_map(|figure| figure.found_over_true);
        let cells: u32 = figures.iter().map(|figure| figure.cells).sum();
        Self {
            cells,
            found_over_true: median(ratios().collect()),
            worst_found_over_true: ratios().max_by(|a, b| a.ln().abs().total_cmp(&b.ln().abs())),
            within_tenth: quotient(sum(|figure| figure.within_tenth), sum(|_| 1.0)),
            ranges_hold: quotient(sum(|figure| figure.ranges_held.into()), cells.into()),
            median_width: median(figures.iter().filter_map(|figure| figure.median_width).collect()),
        }
    }
}

fn quotient(part: f64, whole: f64) -> Option<f64> {
    Some(part / whole).filter(|share| share.is_finite())
}

fn median(mut values: Vec<f64>) -> Option<f64> {
    values.sort_by(f64::total_cmp);
    let lower = values.len().checked_sub(1)? / 2;
    Some(values[lower].midpoint(values[values.len() / 2]))
}
