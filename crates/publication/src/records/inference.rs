//! The method by which a release inferred stays and trips, and what it measured of its own quality. Source: products §10.

use std::num::NonZeroU32;

use serde::{Deserialize, Serialize};

use crate::language::view::View;

/// How stays and trips were inferred.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Inference {
    /// What was counted.
    pub view: View,
    /// The measured weights; without them, the prior ones were used.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub calibration: Option<Calibration>,
    /// Whether this release measured them, for a tenth of the price of its sums.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub paid_for_calibration: bool,
}

/// What the operator's own events showed about the weights.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Calibration {
    /// The month whose events were thinned.
    pub period: String,
    /// How many of its days were loaded.
    pub days: usize,
    /// What it cost, exactly.
    pub rho: String,
    /// Whether no condition on people applied.
    pub of_everybody: bool,
    /// The scale of the weights of trips. Up to version 4 of the method, their constants by daypart: under 10 km, and then from there on.
    pub trips: Vec<f64>,
    /// The scale of the weights of stays. Up to version 4, their constants by length.
    pub stays: Vec<f64>,
    /// How well phones were seen; none if noise hides it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub density: Option<Density>,
}

/// How well the phones of a network are seen.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Density {
    /// In how many half-hours from 06:00 to 22:00 a phone is seen on an average day.
    pub spells: f64,
    /// The share of trips of 2 km or more that left no trace, and that weights add.
    pub unseen: f64,
}

impl Inference {
    /// The version of this program's method. Version 1 counted only what was seen without a gap of over two hours.
    /// Version 2 took the far masts of a resting phone for trips, and midnight for an arrival.
    /// Version 3 took absence for silence, and weighted a trip whether or not a silence could hide its like.
    /// Version 4 joined neighbouring masts by geometric rules, and weighted with constants from one survey.
    pub const METHOD: NonZeroU32 = NonZeroU32::MIN.saturating_add(4);

    /// That of a new release of a view, with the calibration that it measured; none if the view has no stays.
    #[must_use]
    pub fn of(view: View, calibration: Option<Calibration>) -> Option<Self> {
        let paid_for_calibration = calibration.is_some();
        view.is_of_stays().then_some(Self { view, calibration, paid_for_calibration })
    }

    /// How well phones were seen, if that was measured.
    #[must_use]
    pub fn density(&self) -> Option<Density> {
        self.calibration.as_ref()?.density
    }

    /// Its quality, in a line.
    #[must_use]
    pub fn quality(&self) -> String {
        let measured = self.calibration.as_ref().zip(self.density());
        measured.map_or_else(
            || {
                "How well phones are seen is not measured yet, so ranges allow for the method's error with sparse call records."
                    .to_owned()
            },
            |(calibration, Density { spells, unseen })| {
                format!(
                    "In {}, phones were seen in {spells:.0} half-hours a day, and an estimated {:.0} % of trips left no trace; \
                     ranges allow for the method's error at that density.",
                    calibration.period,
                    100.0 * unseen
                )
            },
        )
    }
}
