//! Weights: a row that was seen also stands for those that fell into silences.
//!
//! The row of a stay or of a commuter carries the number of unseen ones that the model gives it. It weighs one more than
//! that number times the scale that was measured for its kind of figure. A trip has copies of its row instead.
//! Weights change amounts before they are bounded, and never who is in a cell. Proof: ../bounding/tally.md. Source: products §10.

use publication::{Measure, View};
use reference::coin;
use serde::{Deserialize, Serialize};
use stays::UnseenScale;

use super::layout::{COPY_OF_TRIP, UNSEEN_OF_ROUTINE, UNSEEN_OF_STAY, take};
use super::person::Person;

/// The units of a row's unseen ones in one.
pub const UNSEEN_UNITS: u16 = 12;

/// The units of a scale in one.
const SCALE_UNITS: u16 = 1_000;

/// The units of a weight in one: those of the unseen times those of a scale.
pub const WEIGHT_UNITS: u64 = 12_000;

/// The nearest integer.
#[expect(clippy::as_conversions, clippy::cast_possible_truncation, reason = "it saturates")]
pub(crate) fn whole(value: f64) -> i32 {
    value.round() as i32
}

/// How the rows of a view are weighted. Each scale is in its units.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Weighting {
    view: View,
    pub visits: u64,
    pub hours: u64,
    pub visitors: u64,
    pub commuters: u64,
}

impl Weighting {
    /// None for a view without weights.
    #[must_use]
    pub fn of(view: View, scale: UnseenScale) -> Option<Self> {
        let units = |scale: f32| {
            u64::try_from(whole(f64::from(scale) * f64::from(SCALE_UNITS))).unwrap_or_default()
        };
        (view.is_weighted() || view == View::Routine).then(|| Self {
            view,
            visits: units(scale.visits),
            hours: units(scale.hours),
            visitors: units(scale.visitors),
            commuters: units(scale.commuters),
        })
    }

    /// The unseen ones that a packed row stands for, in their units.
    #[inline]
    pub fn unseen(&self, row: u64) -> u64 {
        let units = match self.view {
            View::Trip => 0,
            View::Routine => take(row, &UNSEEN_OF_ROUTINE),
            _ => take(row, &UNSEEN_OF_STAY),
        };
        u64::try_from(units).unwrap_or_default()
    }

    /// The weight of a packed row as a stay, in its units.
    #[inline]
    pub fn weight(&self, row: u64) -> u64 {
        WEIGHT_UNITS + self.visits * self.unseen(row)
    }

    /// Whether a packed row was seen, and is no copy of a trip.
    #[inline]
    pub fn is_seen(&self, row: u64) -> bool {
        self.view != View::Trip || take(row, &COPY_OF_TRIP) == 0
    }

    /// Whether [`Self::weight`] raises a measure: the number of stays. Those that were seen fill the day already.
    pub fn raises(&self, measure: Measure) -> bool {
        measure == Measure::Rows && ![View::Trip, View::Routine].contains(&self.view)
    }

    /// The person's coin that rounds a weighted total in a cell: less than one, in the units of a weight.
    #[inline]
    pub fn coin(person: Person, cell: u64) -> u64 {
        // The bit keeps these coins apart from the person's others.
        let of = u32::try_from(cell % (1 << 29)).unwrap_or_default() | 1 << 29;
        coin(person.token, of) % WEIGHT_UNITS
    }
}
