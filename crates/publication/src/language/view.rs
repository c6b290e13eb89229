//! What a table measures: a view, the bins that it is confined to, and what is summed in addition to people.

use std::collections::BTreeSet;

use serde::{Deserialize, Serialize};

use crate::model::{Dimension, Holds, Reads};
pub use crate::model::{Measure, View};

impl View {
    /// Whether its rows have a dimension or a measure.
    #[must_use]
    pub const fn has(self, wanted: Holds) -> bool {
        let (columns, more, mut at) = (self.facts().columns, self.facts().more, 0);
        while at < columns.len() + more.len() {
            match (wanted, if at < more.len() { more[at] } else { columns[at - more.len()].1 }) {
                (Holds::Bin(one), Holds::Bin(it)) if one.number() == it.number() => return true,
                (Holds::Amount(one), Holds::Amount(it)) if one.number() == it.number() => {
                    return true;
                }
                _ => at += 1,
            }
        }
        false
    }

    /// The dimensions of its rows.
    pub fn dimensions(self) -> impl Iterator<Item = Dimension> {
        Dimension::ALL.into_iter().filter(move |it| self.has(Holds::Bin(*it)))
    }

    /// The most of a measure that a sum allows a person for each loaded day.
    #[must_use]
    pub const fn most_a_day(self, measure: Measure) -> u64 {
        match measure.facts().a_day {
            Some(most) if self.has(Holds::Amount(measure)) => most,
            Some(_) => 0,
            None => self.facts().rows_a_day,
        }
    }

    /// Whether its rows are derived from a person's stays of the whole month.
    #[must_use]
    pub const fn is_of_stays(self) -> bool {
        matches!(self.facts().reads, Reads::Stays | Reads::StaysAndWeb)
    }

    /// Whether it reads web visits.
    #[must_use]
    pub const fn is_of_web(self) -> bool {
        matches!(self.facts().reads, Reads::Web | Reads::StaysAndWeb)
    }

    /// Whether it reads hourly presence.
    #[must_use]
    pub const fn is_of_presence(self) -> bool {
        matches!(self.facts().reads, Reads::Presence | Reads::Activity)
    }

    /// Whether its rows pair a person's stays with the same person's web visits.
    #[must_use]
    pub const fn is_crossed(self) -> bool {
        self.is_of_stays() && self.is_of_web()
    }

    /// Whether its rows are stays or trips, whose numbers are weighted.
    #[must_use]
    pub const fn is_weighted(self) -> bool {
        self.has(Holds::Amount(Measure::Observed))
    }

    /// Whether its rows are overnight trips and same-day visits.
    #[must_use]
    pub const fn is_of_journeys(self) -> bool {
        self.has(Holds::Bin(Dimension::Journey))
    }

    /// Whether a person has at most one row at each of some instants of a day, so that a series can draw its days apart.
    #[must_use]
    pub const fn is_of_instants(self) -> bool {
        matches!(self, Self::Present) || self.is_of_nights_away()
    }

    /// How many months before its own it reads; each of them pays too.
    #[must_use]
    pub const fn earlier_months(self) -> u8 {
        self.facts().earlier_months
    }
}

impl Measure {
    /// Those of the view of activity, each of which has its own rows.
    pub const SERVICES: [Self; 3] = [Self::Calls, Self::Texts, Self::Megabytes];
}

/// Bins of a dimension: whoever, or whichever row, is in no other.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Filter {
    /// The dimension.
    pub dimension: Dimension,
    /// Labels of its code list, ascending.
    pub bins: Vec<String>,
}

impl Filter {
    /// Whether it leaves everything that `other` does.
    #[must_use]
    pub fn contains(&self, other: &Self) -> bool {
        let own: BTreeSet<&String> = self.bins.iter().collect();
        self.dimension == other.dimension && other.bins.iter().all(|it| own.contains(it))
    }
}
