//! The arguments with which programs asked for a count under version 4 of the method. Such programs still work: they
//! count with the prior of today's model, which has no such constants.

use planning::plan::PrivatePlan;
use publication::Calibration;
use serde::{Deserialize, Serialize};

use super::weighting::whole;
use crate::count::Stage;

/// The constants of trips by daypart and length, and of stays by length, in hundredths. No count reads them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Constants([u16; 16]);

impl Constants {
    /// Those that a calibration of version 4 started from.
    pub const PRIOR: Self = Self([
        2_200, 440, 1_050, 760, 160, 2_900, 130, 610, 360, 60, 3_100, 2_350, 1_250, 440, 350, 350,
    ]);

    /// Those of a published calibration.
    #[must_use]
    pub fn of(calibration: &Calibration) -> Self {
        let mut all = calibration.trips.iter().chain(&calibration.stays).copied();
        Self(Self::PRIOR.0.map(|prior| all.next().map_or(prior, hundredths)))
    }

    /// The constant of a group.
    #[must_use]
    pub fn get(&self, group: usize) -> f64 {
        f64::from(self.0[group]) / 100.0
    }

    /// The nearest constant that there can be.
    #[must_use]
    pub fn nearest(constant: f64) -> f64 {
        f64::from(hundredths(constant)) / 100.0
    }
}

fn hundredths(constant: f64) -> u16 {
    u16::try_from(whole(constant.clamp(0.0, 50.0) * 100.0)).unwrap_or_default()
}

/// What is counted of the people of a plan.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Counting {
    /// Its cells.
    Cells(Constants),
    /// What its calibration needs first.
    Thinning,
}

impl Counting {
    /// Whether the cells of `plan` depend on a calibration.
    #[must_use]
    pub fn needs_constants(plan: &PrivatePlan) -> bool {
        Stage::matters_to(plan)
    }
}

impl From<Counting> for Stage {
    fn from(counting: Counting) -> Self {
        match counting {
            Counting::Cells(_) => Self::default(),
            Counting::Thinning => Self::first_round(),
        }
    }
}
