//! How many like absences left no trace, by Horvitz–Thompson weights.
//!
//! The time of an absence is laid over the times at which the same phone was used on each other day. That needs no model of
//! how phones are used, and so allows for bursts, silent days and quiet people alike.

use super::extent::{DAY_MINUTES, Extent, nights_shown};
use super::{minutes, way_m};
use crate::calendar::{DAY_STEPS, step_of};
use crate::model::{Context, Sighting};
use crate::numbers::float;
use crate::parameters::{JOURNEY_MINUTES_MIN, VICINITY_M, WEIGHT_MAX};

/// From one minute to another.
type Window = [f32; 2];

/// When one phone was used.
#[derive(Clone, Copy)]
pub struct PhoneUse<'month> {
    pub sightings: &'month [Sighting],
    pub context: &'month Context,
}

impl PhoneUse<'_> {
    /// The absences that one with these times stands for, if any sighting shows it.
    pub fn visits(self, times: Window) -> f32 {
        self.chance(times, |window| !self.within(window).is_empty()).recip()
    }

    /// The journeys that an absence with these sightings stands for.
    pub fn weight(self, extent: &Extent, seen: &[Sighting]) -> f32 {
        let shows_night = |window| {
            span_of(self.within(window))
                .is_some_and(|span| !nights_shown(span, window, self.context).is_empty())
        };
        let found = if extent.shows_night {
            self.chance(extent.times, shows_night).recip()
        } else {
            self.visits(extent.times)
        };
        (found * self.weight_by_other_weeks(seen)).min(WEIGHT_MAX)
    }

    /// Zero if an absence may be weekly, and else one over the chance that the other weeks show that it is not.
    ///
    /// A quiet phone may show only one of four weekly stays with a partner. But it then shows nothing at that time of the
    /// other weeks, whereas a tourist is seen at home in some of them.
    fn weight_by_other_weeks(self, seen: &[Sighting]) -> f32 {
        let Some([first, last]) = span_of(seen) else { return 1.0 };
        let margin = (JOURNEY_MINUTES_MIN - (last - first)).max(0.0) / 2.0;
        let window = [first - margin, last + margin];
        let is_there = |other: &Sighting| {
            seen.iter().any(|sighting| way_m([sighting, other], self.context) <= VICINITY_M)
        };
        let (mut weeks, mut may_be_weekly) = (0, true);
        for other in self.moved(window, 7).filter(|[start, end]| *end < first || *start > last) {
            let sightings = self.within(other);
            weeks += 1;
            may_be_weekly &= sightings.is_empty() || sightings.iter().any(is_there);
        }
        match weeks {
            0 => 1.0,
            _ if may_be_weekly => 0.0,
            _ => (1.0 - (1.0 - self.visits(window).recip()).powi(weeks)).recip(),
        }
    }

    /// The share of days on which a window `shows` something, as it does on its own day.
    fn chance(self, window: Window, shows: impl Fn(Window) -> bool) -> f32 {
        let (mut tried, mut shown) = (1, 1);
        for other in self.moved(window, 1) {
            tried += 1;
            shown += usize::from(shows(other));
        }
        float(shown) / float(tried)
    }

    /// A window moved by each multiple of so many days that keeps it within the loaded ones.
    fn moved(self, window: Window, days: usize) -> impl Iterator<Item = Window> {
        let steps = self.context.calendar.len();
        let shifts = (days..=steps / DAY_STEPS).step_by(days).map(|days| DAY_MINUTES * float(days));
        let windows = shifts
            .flat_map(move |shift| [-shift, shift].map(|shift| window.map(|end| end + shift)));
        windows.filter(move |[start, end]| *start >= 0.0 && *end <= minutes(steps))
    }

    fn within(&self, [start, end]: Window) -> &[Sighting] {
        let from = self.sightings.partition_point(|seen| seen.last < step_of(start));
        let to = self.sightings.partition_point(|seen| minutes(seen.first) < end);
        &self.sightings[from..to.max(from)]
    }
}

fn span_of(sightings: &[Sighting]) -> Option<Window> {
    Some([minutes(sightings.first()?.first), minutes(sightings.last()?.last + 1)])
}
