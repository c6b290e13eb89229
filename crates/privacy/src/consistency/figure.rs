//! The output of consistency: the published figure of one cell.
//!
//! Proof: ../consistency.md.

use super::interval::Interval;
use super::measured::Reliability;

/// What is printed of a released cell.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Figure {
    /// Whole people, at least the floor.
    pub people: u64,
    /// The least-squares estimate of what was measured, before stretch, bounds and rounding, in people.
    pub estimate: f64,
    /// The variance of `estimate`, in people squared: never above the gate's.
    pub variance: f64,
    /// Holds the cell's people in 95 % of all releases that show it (consistency.md says how nearly),
    /// and always holds `people`.
    pub interval: Interval,
    /// Whether it was measured near its threshold.
    pub reliability: Reliability,
    /// The part of the interval's width, 0 to 1, that is for what clipping took and not for noise.
    pub bias: f64,
}
