//! The values of code lists for which no data was loaded: days, and kinds of day, without a sealed day.
//!
//! Such a cell is missing, `[x]`, and not hidden, `[c]`: nothing was measured, whoever was there. Which days are sealed
//! is declared and public, and does not depend on any row.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::dimension::Dimension;
use crate::language::period::Period;
use crate::language::word::Word;

/// The marker in every measure of a missing cell.
pub const MISSING: &str = "[x]";

/// Labels of dimensions that nothing was loaded of.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Missing(pub BTreeMap<Dimension, BTreeSet<String>>);

impl Missing {
    /// Notes that the cell with these labels is missing, as a file says.
    pub(crate) fn note(&mut self, keys: &[Dimension], labels: &[Word]) {
        for (key, label) in keys.iter().zip(labels) {
            if [Dimension::Day, Dimension::DayType].contains(key) {
                self.0.entry(*key).or_default().insert(label.to_string());
            }
        }
    }

    /// Whether the cell with these labels is one of them.
    #[must_use]
    pub fn holds(&self, keys: &[Dimension], labels: &[Word]) -> bool {
        let of = |(key, missing): (&Dimension, &BTreeSet<String>)| {
            let label = keys.iter().zip(labels).find(|it| it.0 == key);
            label.is_some_and(|it| missing.contains(it.1.as_str()))
        };
        self.0.iter().any(of)
    }
}

/// The separator between the days that a release covers and the number of its measurement.
const AGAIN: &str = ", measurement ";

/// The snapshot of the `number`th measurement of the same, from 1.
#[must_use]
pub fn measured(snapshot: &str, number: u32) -> String {
    let about = about(snapshot);
    match number {
        0 | 1 => about.to_owned(),
        more => format!("{about}{AGAIN}{more}"),
    }
}

/// What a snapshot is about, however often it was measured.
#[must_use]
pub fn about(snapshot: &str) -> &str {
    snapshot.split(AGAIN).next().unwrap_or_default()
}

/// The days of a month that a release is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Days {
    /// How many were loaded.
    pub loaded: usize,
    /// How many the month has.
    pub of: usize,
    /// Which, e.g. `1-7, 9`.
    pub which: String,
}

impl Days {
    /// What a snapshot says; `None` of people, who are of no day.
    #[must_use]
    pub fn of(snapshot: &str, period: &str) -> Option<Self> {
        let (_, days) = about(snapshot).split_once(' ')?;
        let loaded =
            days.split(' ').map(|span| Some(positions_of(span)?.len())).sum::<Option<usize>>()?;
        let of = period.parse::<Period>().ok()?.days().count();
        Some(Self { loaded, of, which: days.replace(' ', ", ") })
    }

    /// The positions of the loaded days in the period, from 0 and ascending.
    pub fn positions(&self) -> impl Iterator<Item = usize> {
        self.which.split(", ").filter_map(positions_of).flatten()
    }
}

/// The positions, from 0, of the days `9` or `1-7`. Days are short numbers, so no text makes a span endless.
fn positions_of(span: &str) -> Option<Range<usize>> {
    let (first, last) = span.split_once('-').unwrap_or((span, span));
    let day = |text: &str| text.parse::<u16>().ok().map(usize::from);
    Some(day(first)?.checked_sub(1)?..day(last)?).filter(|positions| !positions.is_empty())
}

impl std::fmt::Display for Days {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let Self { loaded, of, which } = self;
        if loaded == of {
            write!(out, "all {of} days")
        } else {
            write!(out, "{loaded} of {of} days ({which})")
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_printed_with_those_of_the_month() {
        let printed = |snapshot: &str| Days::of(snapshot, "2026-10").map(|it| it.to_string());
        assert_eq!(printed("presence 1-7 9").unwrap(), "8 of 31 days (1-7, 9)");
        assert_eq!(printed("web 5, measurement 2").unwrap(), "1 of 31 days (5)");
        assert_eq!(printed("web 1-31").unwrap(), "all 31 days");
        assert_eq!(printed("people"), None);
        for no_days in ["web 0-18446744073709551615", "web 1-18446744073709551615", "web 9-2"] {
            assert_eq!(printed(no_days), None);
        }
    }
}
