//! The share of people's cells that clipping removes, as estimated from noisy counts.
//!
//! Reads released numbers only, so it has no privacy cost. Proof: cells_per_person.md.

use crate::consistency::{Stretch, Unseen};

/// The share of people's cells that clipping takes, 0 to 1, with its 95 % interval.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Clipping {
    /// The share.
    pub value: f64,
    /// Its lower end.
    pub low: f64,
    /// Its upper end.
    pub high: f64,
    /// The most people that clipping may remove from one cell undetected, from classes too small to be distinguished from noise.
    pub people: f64,
}

/// The cells of heavy contributors cluster where many other people are: one cell loses up to four times the overall share.
const GATHERED: f64 = 4.0;

impl Clipping {
    /// One factor for all cells, with how far a cell may be from it: for cells whose loss is not measured.
    ///
    /// Clipping takes between nothing and twice its mean from most cells: half of the mean is put back, and the interval
    /// holds the rest, and what may be lost unseen (measured by `cargo xtask bench --workload honesty`).
    #[must_use]
    pub fn stretch(&self) -> Stretch {
        let unseen = Unseen { share: GATHERED * (self.high - self.value), people: self.people };
        Stretch { factor: 1.0 + self.value / 2.0, error: 0.3 * self.value, unseen }
    }
}

/// Noisy people as a floating-point number: far below 2^53.
#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "people")]
pub(super) const fn display(people: i64) -> f64 {
    people as f64
}
