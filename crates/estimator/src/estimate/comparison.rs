//! The result of comparing an estimate with that of another period or place.

use publication::Manifest;
use serde::Serialize;

use super::Figure;
use crate::published::Basis;
use crate::quantity::Quantity;

/// The result of a comparison.
#[derive(Clone, Debug, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Comparison {
    /// The two sides were measured alike.
    Change(Change),
    /// They were not.
    Break(Break),
}

/// Why two periods cannot be compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Break {
    /// Stays and trips were inferred by another method.
    OtherMethod,
    /// The list of sites, or the rule for visits, changed.
    OtherSites,
    /// Only one of them is weighted to the population.
    OneWeighted,
    /// They are weighted to different censuses.
    OtherCensus,
    /// The operator covers other areas.
    OtherCoverage,
    /// They have other numbers or kinds of days, and no published table puts them on one calendar.
    OtherDays,
    /// One side is not published, or not whole.
    OneHidden,
    /// The range would allow both a fall and a rise to many times the figure.
    TooUncertain,
}

/// How much more an estimate is than the other side.
#[derive(Clone, Debug, Serialize)]
#[non_exhaustive]
pub struct Change {
    /// In per cent of the other side.
    pub percent: Figure,
    /// In the unit of the measure.
    pub difference: Figure,
    /// How many dates were compared, wherever it is not the plain ratio of the two periods' figures.
    pub days: Option<usize>,
    /// This side over the other.
    #[serde(skip)]
    pub(crate) ratio: Quantity,
}

impl Break {
    /// Its name in JSON and SQL.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::OtherMethod => "other_method",
            Self::OtherSites => "other_sites",
            Self::OneWeighted => "one_weighted",
            Self::OtherCensus => "other_census",
            Self::OtherCoverage => "other_coverage",
            Self::OtherDays => "other_days",
            Self::OneHidden => "one_hidden",
            Self::TooUncertain => "too_uncertain",
        }
    }

    /// What keeps any figure of two releases from being compared, whichever days they have.
    #[must_use]
    pub fn between(now: &Manifest, before: &Manifest, basis: Basis) -> Option<Self> {
        let census = |release: &Manifest| {
            release.weights.as_ref().map(|weights| weights.population_hash.clone())
        };
        // Each product misses people in its own way, so nothing cancels between two of them.
        let is_other_method = now.product != before.product || now.method_change(before).is_some();
        let obstacles = [
            (Self::OtherMethod, is_other_method),
            (Self::OtherSites, now.counts_other_visits(before)),
            (Self::OneWeighted, basis.of(now) != basis.of(before)),
            (Self::OtherCensus, basis.of(now) == Basis::Adults && census(now) != census(before)),
            (Self::OtherCoverage, now.coverage != before.coverage),
        ];
        obstacles.into_iter().find(|(_, stands)| *stands).map(|(obstacle, _)| obstacle)
    }
}

impl Comparison {
    /// Its change, unless it is a break.
    #[must_use]
    pub const fn change(&self) -> Option<&Change> {
        match self {
            Self::Change(change) => Some(change),
            Self::Break(_) => None,
        }
    }
}

impl Change {
    /// Whether its range leaves out "no change".
    #[must_use]
    pub fn is_clear(&self) -> bool {
        self.percent.low > 0.0 || self.percent.high.is_some_and(|high| high < 0.0)
    }
}
