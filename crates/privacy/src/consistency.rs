//! Consistency: released numbers of one family that add up exactly, with their intervals.
//!
//! (1) [`reconcile`] takes what passed its gate, the figures of each gate, and the public relations.
//! (2) It picks a forest of relations, and solves weighted least squares over those whose parts are all
//! known. (3) It keeps every whole at or above its published parts and every cell at its floor, and
//! rounds from wholes to parts, so that relations of the forest hold in whole people. (4) It gives each
//! cell the variance before step 3, a 95 % interval, and a flag near its threshold.
//! A function of released numbers and public figures: costs nothing, and cannot see anything else. The
//! guard of derived counts reads the numbers as released, not these. Proof: consistency.md.
//! Source: privacy model §6 (consistency); Hay, Rastogi, Miklau & Suciu 2010, section 4.

mod apportion;
mod bounds;
mod figure;
mod forest;
mod interval;
mod lean;
mod least_squares;
mod ln_tail;
mod measured;
mod pool;

pub use figure::Figure;
pub use interval::Interval;
pub use measured::{Gate, Measured, Reliability};
pub use pool::pool;

use std::cmp::Ordering;

use crate::residual::{CellId, Lattice};

use apportion::apportion;
use bounds::{Bounds, least_people};
use forest::Forest;
use interval::Seen;
use lean::leans;
use least_squares::{Estimate, two_pass};
use measured::{people, whole_people};

/// The interval of a sum with noise of σ = `sigma` that is published from `least` on, and of which clipping removed up to
/// `lost`; all in units of the measure.
#[must_use]
pub fn of_sum(noisy: u64, sigma: f64, least: u64, lost: f64) -> Interval {
    let seen = Seen::of_sum(noisy, sigma, least);
    let noise = seen.interval(0);
    Interval {
        low: seen.low_with(noise, lost),
        high: whole_people((people(noise.high.max(noisy)) + lost).ceil()),
    }
}

/// The rescaling factor: corrects a number for what clipping removed, on average over the cells of its stratum.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stretch {
    /// F, 1 or more.
    pub factor: f64,
    /// How far a cell may be from it, as a standard error.
    pub error: f64,
    /// The possible further loss from people who are too few to be detected.
    pub unseen: Unseen,
}

/// What a number may lack since a few people count less whom no measurement saw.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Unseen {
    /// At most this share of the number.
    pub share: f64,
    /// At most so many people, however large the number is.
    pub people: f64,
}

impl Unseen {
    /// Everybody was seen.
    pub const NOBODY: Self = Self { share: 0.0, people: 0.0 };
}

impl Stretch {
    /// Each person counts as one.
    pub const NONE: Self = Self { factor: 1.0, error: 0.0, unseen: Unseen::NOBODY };

    /// The estimate and the interval of a sum before clipping; each person adds up to `cap`, and the rest is as in [`of_sum`].
    #[must_use]
    pub fn sum(self, noisy: u64, sigma: f64, least: u64, cap: u64) -> (u64, Interval) {
        let seen = Seen::of_sum(noisy, sigma, least);
        let unseen = Unseen { people: self.unseen.people * people(cap), ..self.unseen };
        let interval = Self { unseen, ..self }.interval(&seen, seen.interval(0));
        (whole_people(self.factor * seen.value), interval)
    }

    /// The part, 0 to 1, of the width of `printed` that `noise` does not need.
    fn bias(self, printed: Interval, noise: Interval) -> f64 {
        let width = |it: Interval| people(it.high.saturating_sub(it.low));
        let whole = width(printed);
        if whole > 0.0 { (1.0 - self.factor * width(noise) / whole).clamp(0.0, 1.0) } else { 0.0 }
    }

    /// The interval of the people before clipping, from the interval `noise` of what was measured.
    ///
    /// Its ends lie √((F·d)² + (1.96·x·se)²) from F·x, d from the estimate x before; the upper one has what may be lost
    /// unseen as a third part, and the lower one rises by [`Seen::low_with`].
    fn interval(self, seen: &Seen, noise: Interval) -> Interval {
        if self == Self::NONE {
            return noise;
        }
        let middle = self.factor * seen.value;
        let common = 1.959_964 * seen.value * self.error;
        let end = |distance: f64| (self.factor * distance.max(0.0)).hypot(common);
        let unseen = (self.unseen.share * seen.value).min(self.unseen.people);
        let up = end(people(noise.high) - seen.value);
        let raised = up.hypot(unseen);
        let down = end(seen.value - people(seen.low_with(noise, raised - up)));
        Interval {
            low: whole_people((middle - down).round()),
            high: whole_people((middle + raised).round()),
        }
    }
}

/// How the printed people of a relation fit together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fit {
    /// The whole, or every part, is hidden.
    Nothing,
    /// Every part is known and they make the whole, to the person.
    AddsUp,
    /// Some parts are hidden, and the others are at most the whole.
    Within,
    /// Outside the forest, and the numbers disagree by their noise.
    Apart,
}

/// A family's numbers after reconciling.
#[derive(Clone, Debug, PartialEq)]
pub struct Reconciled {
    /// One a cell: nothing for hidden ones.
    pub cells: Vec<Option<Figure>>,
    /// One a relation, in the lattice's order.
    pub fits: Vec<Fit>,
}

/// Why the answers are not a valid release of this family.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ConsistencyError {
    /// Not one answer a cell.
    #[error("{answers} answers for {cells} cells")]
    Answers {
        /// What was given.
        answers: usize,
        /// What the lattice has.
        cells: usize,
    },
    /// A number that no gate shows.
    #[error("cell {} has a number under its gate's threshold or floor: it cannot have been shown", .0.0)]
    UnderThreshold(CellId),
    /// A number that cannot be people.
    #[error("cell {} has a number above 2^40, more than there are people", .0.0)]
    TooMany(CellId),
}

/// More than there are people, and exact as a floating-point number, sums included.
const PEOPLE_MAX: u64 = 1 << 40;

/// Makes the numbers of one release of the lattice's cells add up (`None`: hidden by its gate, or suppressed).
///
/// All cells are of one clip family, unclipped, with independent noise; a measured OTHER is a cell, and represents the
/// parts that it joins. A whole that is summed up in two ways keeps the first in the lattice whose parts are all known,
/// and of wholes that share a part the finer keeps it, or the one whose relation comes first; what is left is marked
/// [`Fit::Apart`]. Deterministic, and always finds numbers: a whole whose parts need more people than it has is given
/// more.
///
/// # Errors
/// [`ConsistencyError`] when an answer is missing or cannot have been shown.
pub fn reconcile(
    lattice: &Lattice,
    cells: &[Option<Measured>],
) -> Result<Reconciled, ConsistencyError> {
    reconcile_stretched(lattice, cells, |_| Stretch::NONE)
}

/// The same for clipped people: solved as it was measured, then stretched, bounded and rounded.
///
/// Cells of one relation may have different factors: the stretched numbers are reconciled once more.
///
/// # Errors
/// As [`reconcile`].
pub fn reconcile_stretched(
    lattice: &Lattice,
    cells: &[Option<Measured>],
    stretch: impl Fn(usize) -> Stretch,
) -> Result<Reconciled, ConsistencyError> {
    check(lattice, cells)?;
    let shown: Vec<bool> = cells.iter().map(Option::is_some).collect();
    let forest = Forest::new(lattice, &shown);
    let least = least_people(&forest, cells);
    let measured: Vec<Estimate> =
        cells.iter().map(|it| it.as_ref().map_or_default(Estimate::of)).collect();
    let solution = two_pass(&forest, &measured, |whole| forest.complete(whole));
    let leans = leans(&forest, cells, &measured, &solution);
    let stretched: Vec<Estimate> =
        measured.iter().enumerate().map(|(cell, it)| it.times(stretch(cell).factor)).collect();
    let bounds = Bounds::new(&forest, &stretched);
    let people = apportion(&forest, &bounds, &least);
    let figure = |cell: usize| {
        let (measured, estimate) = (cells[cell]?, solution.estimates[cell]);
        let seen = Seen::new(&measured, estimate, leans[cell]);
        let own = stretch(cell);
        // A whole holds the least of its parts in people, not in what clipping left of them.
        let known = if own == Stretch::NONE { least[cell] } else { 0 };
        let noise = seen.interval(known);
        let interval = own.interval(&seen, noise);
        let bias = own.bias(interval, noise);
        let interval = Interval { low: interval.low.max(least[cell]), ..interval };
        Some(Figure {
            people: people[cell],
            estimate: estimate.value,
            variance: estimate.variance,
            interval: interval.with(people[cell]),
            reliability: measured.reliability(),
            bias,
        })
    };
    let figures = (0..lattice.cells()).map(figure).collect();
    let fits = (0..lattice.relations()).map(|it| fit(lattice, &forest, &people, it)).collect();
    Ok(Reconciled { cells: figures, fits })
}

/// Refuses answers that are not a valid release of the lattice's cells.
fn check(lattice: &Lattice, cells: &[Option<Measured>]) -> Result<(), ConsistencyError> {
    if cells.len() != lattice.cells() {
        let (answers, cells) = (cells.len(), lattice.cells());
        return Err(ConsistencyError::Answers { answers, cells });
    }
    for (cell, measured) in cells.iter().enumerate() {
        let Some(Measured { noisy, gate }) = measured else { continue };
        if *noisy < gate.threshold.max(gate.floor.people().into()) {
            return Err(ConsistencyError::UnderThreshold(CellId(cell)));
        }
        if *noisy > PEOPLE_MAX {
            return Err(ConsistencyError::TooMany(CellId(cell)));
        }
    }
    Ok(())
}

/// How the people of a relation fit together, whether or not it is in the forest.
fn fit(lattice: &Lattice, forest: &Forest, people: &[u64], relation: usize) -> Fit {
    let whole = lattice.parent(relation);
    let known = forest.known(lattice.children(relation));
    if !forest.shows(whole) || known.parts.is_empty() {
        return Fit::Nothing;
    }
    let sum: u64 = known.parts.iter().map(|&it| people[it]).fold(0, u64::saturating_add);
    match sum.cmp(&people[whole]) {
        Ordering::Equal if known.complete => Fit::AddsUp,
        Ordering::Less | Ordering::Equal if !known.complete => Fit::Within,
        _ => Fit::Apart,
    }
}
