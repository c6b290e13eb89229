//! The right to measure amounts of a cell: its count has passed a gate, in this release or in an earlier one.
//!
//! Proof: clipped_sum.md. Source: privacy model §3 (sums), §8 (extended answers).

use super::quorum::Shown;
use super::weighted_quorum::ShownClipped;
use crate::unit::Floor;

/// A cell that passed its gate, whether its people count whole or clipped: the right to say something about it.
pub trait OpenGate: sealed::Sealed {}

impl OpenGate for Shown {}
impl OpenGate for ShownClipped {}
impl OpenGate for ShownBefore {}

mod sealed {
    pub trait Sealed {}
    impl Sealed for super::Shown {}
    impl Sealed for super::ShownClipped {}
    impl Sealed for super::ShownBefore {}
}

/// A cell that an earlier release has published.
///
/// People may have been excluded since, so every amount that is released with it must pass a guard of its own.
#[derive(Debug)]
pub struct ShownBefore {
    people: u64,
}

impl ShownBefore {
    /// The cell that was published with this number; `None` for a number that no gate shows.
    #[must_use]
    pub fn new(people: u64, floor: Floor) -> Option<Self> {
        (people >= floor.people().into()).then_some(Self { people })
    }

    /// The number that was published.
    #[must_use]
    pub const fn people(&self) -> u64 {
        self.people
    }
}
