//! The error of inferring stays and trips: one model for the ranges in a release's files and for those of the estimator.
//!
//! The logarithm of a figure's error is a sum of independent [`Term`]s. The standard deviation of each is a fitted number
//! times a size that was measured for the figure: the share u of trips that left no trace, the blur of the network's antennas,
//! the masts of its place, or its customers. A release records the numbers, so its ranges never change.
//!
//! Example: a district of 25 masts has 10,000 visitors a day, 2,500 customers were seen there, u is 0.5 and the blur 1.5.
//! With the numbers 0.10 for the method, 0.2 for the border and 0.6 for chance, the terms are 0.10, 0.2 × 1.5 / √25 = 0.06 and
//! 0.6 × 0.5 × √(100 / 2,500) = 0.06. Together they are 0.13, so without noise the 95 % range is 7,700 to 12,900.
//! Manual: docs/method.md.

mod traits;

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

pub use self::traits::{Family, ReleaseErrors, Traits, is_band};
use crate::language::estimate::Ratio;

/// The standard deviations on each side of a range that holds 95 times in 100.
pub const Z95: f64 = 1.96;

/// An interval's nearer side is 1.8 standard deviations of the noise on average, since cells are reconciled.
pub const DEVIATIONS_OF_INTERVAL: f64 = 1.8;

/// Near the threshold an interval reaches down to the floor, but a cell that small is seldom published. These are the
/// largest standard deviations of the noise, below and above, as shares of the figure.
pub const NOISE_MAX: [f64; 2] = [0.22, 0.16];

/// One cause of error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Term {
    /// People present are all somewhere, but some are in the wrong place. Its size is 1.
    Present,
    /// More of them are placed across the border of a small place: blur / √masts.
    PresentBorder,
    /// By day, the silent ones among them may be anywhere: u.
    PresentByDay,
    /// On one date, a silent worker or visitor is counted as a resident: u.
    ResidentsOfDate,
    /// What the model gets wrong of stays and trips however often phones are seen: 1.
    Method,
    /// A count of different people has no weights for those who were never seen: u.
    PeopleSeen,
    /// A workplace rests on a few long stays, whose lengths are imputed: u.
    Workplace,
    /// Masts serve across a place's border: blur / √masts.
    Border,
    /// A zone is drawn around a busy place, which loses more across its border than it gains: blur / √masts.
    Zone,
    /// Silences move people between bands of length, frequency, distance or purpose: u.
    Band,
    /// They move them between times of the day: u.
    Hour,
    /// A quiet hour gains more from the busy ones than it loses to them: u times how quiet it is.
    QuietHour,
    /// A pair of places needs both of its ends to be seen: u.
    Pair,
    /// Which of a cell's customers happened to be seen: u √(100 / customers).
    Chance,
}

/// Which other figures share an error. What two figures share cancels in their quotient.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::exhaustive_enums, reason = "a reader must handle each")]
pub enum Part {
    /// All figures of the [`Family`].
    Method,
    /// Those of one place, on all days.
    Place,
    /// Those of one band or time, in all places.
    Band,
    /// Those of one place and band, on all days of a kind.
    Cell,
    /// No other figure: it passes with the date or the month.
    Date,
}

impl Part {
    /// In the order of [`ErrorModel::deviations`].
    pub const ALL: [Self; 5] = [Self::Method, Self::Place, Self::Band, Self::Cell, Self::Date];
}

impl Term {
    /// In the order of [`ErrorModel`]'s numbers.
    pub const ALL: [Self; 14] = [
        Self::Present,
        Self::PresentBorder,
        Self::PresentByDay,
        Self::ResidentsOfDate,
        Self::Method,
        Self::PeopleSeen,
        Self::Workplace,
        Self::Border,
        Self::Zone,
        Self::Band,
        Self::Hour,
        Self::QuietHour,
        Self::Pair,
        Self::Chance,
    ];

    /// The parts that share its variance equally.
    const fn parts(self) -> &'static [Part] {
        match self {
            Self::Present
            | Self::ResidentsOfDate
            | Self::Method
            | Self::PeopleSeen
            | Self::Workplace => &[Part::Method, Part::Place],
            Self::PresentBorder | Self::Border | Self::Zone => &[Part::Place],
            Self::Band | Self::Hour | Self::QuietHour => &[Part::Band, Part::Cell],
            Self::PresentByDay | Self::Pair => &[Part::Cell],
            Self::Chance => &[Part::Cell, Part::Date],
        }
    }
}

/// The number of each [`Term`]: its standard deviation at size 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(from = "BTreeMap<Term, f64>", into = "BTreeMap<Term, f64>")]
#[expect(clippy::exhaustive_structs, reason = "the fit builds it")]
pub struct ErrorModel(pub [f64; Term::ALL.len()]);

impl From<BTreeMap<Term, f64>> for ErrorModel {
    fn from(numbers: BTreeMap<Term, f64>) -> Self {
        Self(Term::ALL.map(|term| numbers.get(&term).copied().unwrap_or_default()))
    }
}

impl From<ErrorModel> for BTreeMap<Term, f64> {
    fn from(model: ErrorModel) -> Self {
        Term::ALL.into_iter().zip(model.0).collect()
    }
}

impl ErrorModel {
    /// That of new releases, as `cargo xtask estimates fit` prints it.
    pub const BUILT_IN: Self =
        Self([0.03, 0.07, 0.06, 0.35, 0.06, 0.15, 0.31, 0.2, 0.26, 0.53, 0.24, 0.58, 0.4, 0.92]);

    /// The same with so many times the errors that independent counts can measure. They say nothing of bands and hours.
    #[must_use]
    pub fn calibrated(mut self, factor: f64) -> Self {
        for (term, number) in Term::ALL.into_iter().zip(&mut self.0) {
            if !term.parts().contains(&Part::Band) {
                *number *= factor;
            }
        }
        self
    }

    /// The standard deviation of each [`Part`] of a figure's error, in logarithms.
    #[must_use]
    pub fn deviations(&self, traits: &Traits) -> [f64; Part::ALL.len()] {
        Part::ALL.map(|part| {
            let mut variance = if part == Part::Place { traits.web_deviation.powi(2) } else { 0.0 };
            for (term, number) in Term::ALL.into_iter().zip(self.0) {
                if term.parts().contains(&part) {
                    let parts = if term.parts().len() > 1 { 2.0 } else { 1.0 };
                    variance += (number * traits.size(term)).powi(2) / parts;
                }
            }
            variance.sqrt()
        })
    }

    /// The 95 % range of a figure with this `interval`. `further` is the standard deviation of any other error.
    #[must_use]
    pub fn range(&self, traits: &Traits, interval: Ratio, further: f64) -> [f64; 2] {
        let method = self.deviations(traits).into_iter().fold(further, f64::hypot);
        let [below, above] = noise_deviations(interval).map(|noise| Z95 * noise.hypot(method));
        let value = interval.value * traits.unseen_people;
        [value / below.exp(), value * above.hypot(traits.unmeasured).exp()]
    }
}

/// The standard deviations of a figure's noise, below and above it, as shares of it. An upper side that is the longer
/// one allows for clipping, which the fitted error has already.
#[must_use]
pub fn noise_deviations(Ratio { value, lo, hi }: Ratio) -> [f64; 2] {
    let share = |side: f64| side / value.max(1.0) / DEVIATIONS_OF_INTERVAL;
    [share(value - lo).min(NOISE_MAX[0]), share((value - lo).min(hi - value)).min(NOISE_MAX[1])]
}

/// The standard deviation, in logarithms, of counting adults by a sample of so many `customers`, each with a `weight`.
#[must_use]
pub fn sampling_deviation(customers: f64, weight: f64) -> f64 {
    ((1.0 - 1.0 / weight).max(0.0) / customers).sqrt()
}
