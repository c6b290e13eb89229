//! What independent counts have shown of the method's error. Every estimate of stays and trips reads it.

use publication::uncertainty::Family;
use serde::{Deserialize, Serialize};

/// The factor on the method's error for each kind of figure.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Calibration {
    pub(super) visitors: f64,
    pub(super) present: f64,
    pub(super) trips: f64,
}

impl Default for Calibration {
    fn default() -> Self {
        Self::uniform(1.0)
    }
}

impl Calibration {
    pub(super) const fn uniform(factor: f64) -> Self {
        Self { visitors: factor, present: factor, trips: factor }
    }

    pub(crate) const fn factor(self, family: Family) -> f64 {
        match family {
            Family::Stays => self.visitors,
            Family::Present => self.present,
            Family::Trips => self.trips,
            _ => 1.0,
        }
    }
}
