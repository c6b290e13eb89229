//! Conditions on amounts in a question's [`Selection`](crate::Selection): the length of a row, and a total of a person.
//!
//! Both are ranges of whole numbers, written as labels. `minutes >= 60` is an axis of the joint filter with the group
//! `["60-"]`, and `HAVING COUNT(*) BETWEEN 2 AND 4` is a cohort's filter with the bins `["rows", "2-4"]`.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::language::selection::{Cohort, JointFilter, Partition};
use crate::language::view::Filter;
use crate::model::Dimension;

/// In a question, the minutes of a row. Only products have the named lists that it otherwise belongs to.
pub const LENGTH: Dimension = Dimension::Span;

/// Likewise, a total of a person.
pub const TOTAL: Dimension = Dimension::VisitsAtLeast;

/// 2,047: the most minutes that a row holds.
pub const LENGTH_MAX: u32 = 2_047;

/// Totals from this on are not told apart.
pub const TOTAL_MAX: u32 = 10_000;

/// Some whole numbers, as the first and the last of each run, ascending.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ranges(Vec<(u32, u32)>);

impl Ranges {
    /// The runs of some written numbers, of which `last` stands for all larger ones too.
    pub fn of<'all>(numbers: impl IntoIterator<Item = &'all String>, last: u32) -> Self {
        let numbers: BTreeSet<u32> = numbers.into_iter().filter_map(|it| it.parse().ok()).collect();
        let mut runs: Vec<(u32, u32)> = Vec::new();
        for number in numbers {
            let end = if number < last { number } else { u32::MAX };
            match runs.last_mut() {
                Some((_, before)) if before.saturating_add(1) >= number => *before = end,
                _ => runs.push((number, end)),
            }
        }
        Self(runs)
    }

    /// Reads what [`Self::labels`] wrote.
    pub fn read<'all>(labels: impl IntoIterator<Item = &'all String>) -> Self {
        let run = |label: &String| {
            let (first, last) = label.split_once('-')?;
            Some((first.parse().ok()?, last.parse().unwrap_or(u32::MAX)))
        };
        Self(labels.into_iter().filter_map(run).collect())
    }

    /// A label for each run, such as `2-4` and `60-`.
    #[must_use]
    pub fn labels(&self) -> Vec<String> {
        let label = |(first, last)| match last {
            u32::MAX => format!("{first}-"),
            _ => format!("{first}-{last}"),
        };
        self.runs().map(label).collect()
    }

    /// The first and the last number of each run.
    pub fn runs(&self) -> impl Iterator<Item = (u32, u32)> {
        self.0.iter().copied()
    }

    /// Whether a number is among them.
    #[must_use]
    pub fn contains(&self, number: u32) -> bool {
        let next = self.0.partition_point(|(_, last)| *last < number);
        self.0.get(next).is_some_and(|(first, _)| *first <= number)
    }
}

/// What is totalled over the rows of one person.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum PersonTotal {
    /// Their number.
    Rows,
    /// Their minutes.
    Minutes,
    /// The number of their different days, sites, categories or districts.
    Distinct(Dimension),
    /// The day of the month of their first row, from 1.
    FirstDay,
    /// That of their last row.
    LastDay,
}

impl PersonTotal {
    /// Its name in a filter.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Rows => "rows",
            Self::Minutes => "minutes",
            Self::Distinct(dimension) => dimension.name(),
            Self::FirstDay => "first_day",
            Self::LastDay => "last_day",
        }
    }

    /// Whether its value is a day.
    #[must_use]
    pub const fn is_day(self) -> bool {
        matches!(self, Self::FirstDay | Self::LastDay)
    }

    /// The filter of a cohort whose people have this total within `ranges`.
    #[must_use]
    pub fn within(self, ranges: &Ranges) -> Filter {
        Filter { dimension: TOTAL, bins: [vec![self.name().to_owned()], ranges.labels()].concat() }
    }
}

/// The total that the people of a cohort must have, if one row is not enough.
#[must_use]
pub fn total_of(cohort: &Cohort) -> Option<(PersonTotal, Ranges)> {
    let filter = cohort.filters.iter().find(|it| it.dimension == TOTAL)?;
    let (name, ranges) = filter.bins.split_first()?;
    let all =
        [PersonTotal::Rows, PersonTotal::Minutes, PersonTotal::FirstDay, PersonTotal::LastDay];
    let named = all.into_iter().find(|it| it.name() == name);
    Some((
        named.or_else(|| Dimension::named(name).map(PersonTotal::Distinct))?,
        Ranges::read(ranges),
    ))
}

/// The other filters of a cohort, which each of its rows must pass.
pub fn filters_of_rows(cohort: &Cohort) -> impl Iterator<Item = &Filter> {
    cohort.filters.iter().filter(|it| it.dimension != TOTAL)
}

/// A joint filter that also requires one of these lengths, unless it has an axis of lengths already.
#[must_use]
pub fn with_lengths(joint: Option<JointFilter>, lengths: Vec<String>) -> JointFilter {
    let mut joint = joint.unwrap_or(JointFilter { axes: Vec::new(), edges: vec![0] });
    if joint.dimensions().all(|it| it != LENGTH) {
        // An axis of one group changes the number of no combination.
        joint.axes.push(Partition { dimension: LENGTH, groups: vec![lengths] });
    }
    joint
}
