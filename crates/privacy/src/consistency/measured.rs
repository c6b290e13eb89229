//! The input of consistency: a noisy number with the public parameters of its gate.
//!
//! Proof: ../consistency.md.

use crate::clip::LATTICE_BITS;
use crate::mechanism::{Quorum, WeightedGate};
use crate::noise::Variance;
use crate::unit::Floor;

/// The public figures of a gate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gate {
    /// σ² of its noise, in people squared.
    pub variance: Variance,
    /// T: the smallest number that it shows.
    pub threshold: u64,
    /// The smallest group that it shows.
    pub floor: Floor,
}

impl From<&Quorum> for Gate {
    fn from(quorum: &Quorum) -> Self {
        Self { variance: quorum.variance(), threshold: quorum.threshold(), floor: quorum.floor() }
    }
}

impl From<&WeightedGate> for Gate {
    /// In whole people, to which what is shown is cut down.
    fn from(gate: &WeightedGate) -> Self {
        let threshold = gate.threshold() >> LATTICE_BITS;
        Self { variance: gate.variance_in_people(), threshold, floor: gate.floor() }
    }
}

/// A number that passed its gate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measured {
    /// The noisy people, at least the gate's threshold.
    pub noisy: u64,
    /// The gate that it passed.
    pub gate: Gate,
}

impl Measured {
    /// Whether being shown at all says that the noise was high: under T + 2σ (privacy model §6).
    pub(super) fn reliability(&self) -> Reliability {
        let distance = people(self.noisy - self.gate.threshold);
        let far = distance * distance >= 4.0 * self.gate.variance.to_f64();
        if far { Reliability::Reliable } else { Reliability::NearThreshold }
    }
}

/// Whether a number can be taken at face value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reliability {
    /// Measured at T + 2σ or above.
    Reliable,
    /// Measured below T + 2σ: on average too high, and to be read with its interval.
    NearThreshold,
}

/// Whole people as a floating-point number: exact up to 2^53.
#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "at most 2^40 by `check`")]
pub(super) const fn people(whole: u64) -> f64 {
    whole as f64
}

/// A floating-point number as whole people, cut down; 0 for what is below or no number.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "saturates, as it should"
)]
pub(super) const fn whole_people(number: f64) -> u64 {
    number as u64
}
