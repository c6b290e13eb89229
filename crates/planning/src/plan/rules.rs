//! The rules of a policy that apply to what a plan has drawn.

use serde::{Deserialize, Serialize};

use super::{Family, Marginal, PrivatePlan};

/// How a release is suppressed and laid out; the default is what a policy means that names neither.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Rules {
    /// What subtraction may leave. It changes what is published, and so is part of a plan's digest.
    pub subtraction: Subtraction,
    /// Which cells of tables of pairs have a row. The figures are the same either way.
    pub list_pairs: ListPairs,
}

/// What protects a hidden cell from subtraction (privacy model §6).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Subtraction {
    /// A range as wide as the floor, even for a reader who knows the true number of every published cell.
    #[default]
    Range,
    /// That, or a standard error of the floor or more.
    RangeOrNoise,
}

/// Which cells of a table by two places have a row.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum ListPairs {
    /// Every cell of the code lists.
    #[default]
    All,
    /// Those that are published.
    Published,
}

impl PrivatePlan {
    /// Whether only the published cells of a table have a row.
    #[must_use]
    pub fn lists_only_published(&self, family: &Family, marginal: &Marginal) -> bool {
        let dimensions = Self::dimensions(family, marginal);
        let places = dimensions.iter().filter(|it| it.level().is_some() || it.is_zone());
        // Each release of a series repeats the rows of the one before.
        self.rules.list_pairs == ListPairs::Published && places.count() > 1 && !self.is_series()
            || self.pools_of(marginal).is_some()
    }
}
