//! Scores figures and their ranges with a proper score, so that widening cannot win.
//!
//! The 95 % interval score of logarithms is ln(high / low), plus 40 times the logarithm by which the truth lies outside.
//! Lower is better: a range of ± 10 % that always holds scores 0.20. Source: Gneiting & Raftery 2007.
//!
//! Each column of a table weighs as the root of its cells. Lower bounds have no score, and nor have cells that are truly
//! under 50, of which a few would outweigh all others. Hiding a hard cell would improve the score, so read it beside the cells.

use std::collections::BTreeMap;

use estimator::{Basis, Model};
use serde::{Deserialize, Serialize};
use support::float;

use crate::world::Judged;
use crate::{Result, World};

/// Every number is taken as the floor at least.
pub(crate) const FLOOR: f64 = 50.0;

/// What a miss costs at 95 %: 2 / 0.05.
pub(crate) const PRICE_OF_MISS: f64 = 40.0;

/// The products of place whose truth follows from travel diaries; the headline score is theirs.
const OF_PLACE: [&str; 8] = [
    "footfall",
    "visitors",
    "trips",
    "commuting",
    "cross_visit",
    "catchment",
    "present_population",
    "daily_presence",
];

/// How near some cells are to their truth.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Score {
    /// How many were scored.
    pub cells: usize,
    /// Their interval score.
    pub score: f64,
    /// The share of ranges that hold the truth.
    pub hold: f64,
    /// The median of (high − low) / value.
    pub width: f64,
    /// The geometric mean of value over truth.
    pub found_over_true: f64,
}

/// The same cells as their release states them, and as the estimator does.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Scores {
    /// With the values and ranges of the release's files.
    pub released: Score,
    /// With those of the estimator.
    pub estimated: Score,
}

/// A published cell with its truth and both of its figures.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ScoredCell {
    /// Its world.
    pub world: String,
    /// Its product.
    pub product: String,
    /// Its table and column, such as `flow.kilometres`.
    pub figure: String,
    /// Its kind of error, or `as released`.
    pub kind: String,
    /// Whom it counts.
    pub basis: Basis,
    labels: String,
    truth: f64,
    weight: f64,
    released: Stated,
    estimated: Stated,
}

impl ScoredCell {
    /// Whether it counts customers in a product of place, as those of the headline score do.
    #[must_use]
    pub fn is_of_headline(&self) -> bool {
        self.basis == Basis::Customers && OF_PLACE.contains(&self.product.as_str())
    }
}

#[derive(Clone, Copy, Debug)]
struct Stated {
    value: f64,
    low: f64,
    high: f64,
}

/// Whether a cell has a score. The average day of trips only repeats their sum.
pub(crate) fn is_scored(judged: &Judged<'_>) -> bool {
    let repeats = judged.origin.release.properties().rows == publication::product::Rows::Trips
        && judged.figure.column == "average_day";
    judged.truth >= FLOOR
        && !repeats
        && judged.cell.measured.is_some_and(|measured| measured.range_high.is_some())
}

/// The weight of each cell: one over the root of its figure's cells.
pub(crate) fn weights(cells: &[Judged<'_>]) -> Vec<f64> {
    let mut sizes = BTreeMap::new();
    for judged in cells {
        *sizes.entry(judged.figure).or_insert(0_usize) += 1;
    }
    cells.iter().map(|judged| float(sizes[judged.figure]).sqrt().recip()).collect()
}

/// The cells of a world that have a score.
///
/// # Errors
/// A release that cannot be read.
pub fn scored_cells(world: &World) -> Result<Vec<ScoredCell>> {
    let (model, mut cells) = (Model::built_in()?, world.cells()?);
    cells.retain(is_scored);
    let score = |(judged, weight): (&Judged<'_>, f64)| {
        let Judged { figure, origin, cell, truth } = judged;
        let (measured, quantity) = (cell.measured?, model.estimate(origin, cell)?);
        let [low, high] = quantity.range();
        Some(ScoredCell {
            world: world.name.clone(),
            product: figure.product.clone(),
            figure: format!("{}.{}", figure.table, figure.column),
            kind: origin.traits(cell).map_or("as released".to_owned(), |traits| {
                format!("{:?}", traits.family).to_lowercase()
            }),
            basis: figure.basis,
            labels: cell.labels.join("|"),
            truth: *truth,
            weight,
            released: Stated {
                value: measured.interval.value,
                low: measured.range_low,
                high: measured.range_high?,
            },
            estimated: Stated { value: quantity.value(), low, high },
        })
    };
    Ok(cells.iter().zip(weights(&cells)).filter_map(score).collect())
}

/// Writes a row of CSV for each cell, to find what the misses have in common.
///
/// # Errors
/// Those of the writer.
pub fn write_cells(cells: &[ScoredCell], to: impl std::io::Write) -> Result<()> {
    let mut csv = csv::Writer::from_writer(to);
    csv.write_record(
        "world product figure kind basis labels truth released value low high".split(' '),
    )?;
    for cell in cells {
        let ScoredCell { world, product, figure, kind, basis, labels, truth, .. } = cell;
        let Stated { value, low, high } = cell.estimated;
        let numbers = [*truth, cell.released.value, value, low, high].map(f64::round);
        csv.serialize((world, product, figure, kind, basis, labels, numbers))?;
    }
    Ok(csv.flush()?)
}

/// The name under which [`by_product`] has all products together.
pub const ALL_PRODUCTS: &str = "all figures";

/// The scores of each product's figures of customers, and those of all together.
///
/// # Errors
/// A release that cannot be read.
pub fn by_product(world: &World) -> Result<BTreeMap<String, Scores>> {
    let cells = scored_cells(world)?;
    let mut products = BTreeMap::<&str, Vec<&ScoredCell>>::new();
    for cell in cells.iter().filter(|cell| cell.basis == Basis::Customers) {
        for name in [&cell.product, ALL_PRODUCTS] {
            products.entry(name).or_default().push(cell);
        }
    }
    Ok(products
        .into_iter()
        .filter_map(|(name, cells)| Some((name.to_owned(), Scores::of(cells)?)))
        .collect())
}

impl Scores {
    /// Of some cells; none if there are none.
    #[must_use]
    pub fn of<'all>(cells: impl IntoIterator<Item = &'all ScoredCell>) -> Option<Self> {
        let cells: Vec<&ScoredCell> = cells.into_iter().collect();
        (!cells.is_empty()).then(|| Self {
            released: Score::of(&cells, |cell| cell.released),
            estimated: Score::of(&cells, |cell| cell.estimated),
        })
    }
}

impl Score {
    fn of(cells: &[&ScoredCell], stated: fn(&ScoredCell) -> Stated) -> Self {
        let total: f64 = cells.iter().map(|cell| cell.weight).sum();
        let mean = |term: &dyn Fn([f64; 3], f64) -> f64| {
            let weighted = cells.iter().map(|cell| {
                let Stated { value, low, high } = stated(cell);
                cell.weight
                    * term([value, low, high].map(|number| number.max(FLOOR).ln()), cell.truth.ln())
            });
            weighted.sum::<f64>() / total
        };
        let widths = cells
            .iter()
            .map(|cell| (stated(cell), cell.weight))
            .map(|(figure, weight)| ((figure.high - figure.low) / figure.value, weight));
        Self {
            cells: cells.len(),
            score: mean(&|[_, low, high], truth| interval_score(low, high, truth)),
            hold: mean(&|[_, low, high], truth| f64::from((low..=high).contains(&truth))),
            width: weighted_median(widths).unwrap_or_default(),
            found_over_true: mean(&|[value, ..], truth| value - truth).exp(),
        }
    }
}

/// The median of some numbers, each with its weight.
pub(crate) fn weighted_median(numbers: impl Iterator<Item = (f64, f64)>) -> Option<f64> {
    let mut numbers: Vec<(f64, f64)> = numbers.collect();
    numbers.sort_by(|(first, _), (second, _)| first.total_cmp(second));
    let (total, mut passed) = (numbers.iter().map(|(_, weight)| weight).sum::<f64>(), 0.0);
    numbers.into_iter().find_map(|(number, weight)| {
        passed += weight;
        (passed >= total / 2.0).then_some(number)
    })
}

pub(crate) fn interval_score(low: f64, high: f64, truth: f64) -> f64 {
    high - low + PRICE_OF_MISS * ((low - truth).max(0.0) + (truth - high).max(0.0))
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The truths are the hundred percentiles of a normal error of 0.1, so ± 0.196 is their 95 % range.
    #[test]
    fn neither_a_wider_nor_a_narrower_range_than_the_honest_one_scores_better() {
        let deviate = |share: f64| 4.91 * (share.powf(0.14) - (1.0 - share).powf(0.14));
        let score = |half: f64| -> f64 {
            (0..1_000)
                .map(|step| {
                    interval_score(-half, half, 0.1 * deviate((f64::from(step) + 0.5) / 1e3))
                })
                .sum()
        };
        assert!(score(0.196) < score(0.25) && score(0.196) < score(0.15));
    }
}
