//! Who travels at night. Nearly every silence covers a night, so a profile of hours alone would give every town the
//! night trips of the survey that it came from.
//!
//! A departure stays between 00:00 and 06:00 only if a sighting suggests it. Few phones are used then, so such a trip
//! stands for many. Somebody seen at work at 06:10 on one day may have left at 05:30 on all; somebody never seen there
//! before 08:00 leaves after 06:00. Proof: ../../tally.md. Source: products §10.

use vault::stay::HOUR_STEPS;

use super::{Inference, Visit};
use crate::count::month::Sighting;
use crate::count::silence::Trace;

/// What says that a trip was made at night.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum NightEvidence {
    None,
    /// One sighting, which others who travel then lack.
    Once,
    /// Sightings on several days: such people are all found.
    Habit,
}

impl NightEvidence {
    /// The trace of a night trip, whose ends gave it another.
    pub fn trace(self, of_ends: Trace) -> Trace {
        match (self, of_ends) {
            (Self::Once, _) => Trace::Glimpse,
            (_, Trace::Regular) => Trace::Regular,
            _ => Trace::Clear,
        }
    }
}

/// The two earliest times of day by which a person must have left home for work, in steps.
pub(super) type EarlyStarts = [usize; 2];

impl Inference<'_> {
    /// Those of some visits, while they are still as long as the sightings show them.
    pub(super) fn early_starts(&self, visits: &[Visit]) -> EarlyStarts {
        let commutes = visits
            .array_windows()
            .filter(|[from, to]| from.place == self.home() && to.place == self.work());
        let times =
            commutes.map(|[from, to]| self.clock.time_of_day(self.latest_departure(from, to)));
        times.fold([usize::MAX; 2], |[first, second], time| {
            [first.min(time), second.min(first.max(time))]
        })
    }

    fn latest_departure(&self, from: &Visit, to: &Visit) -> usize {
        to.start.saturating_sub(self.way(from.place, to.place).steps)
    }

    /// What suggests a departure at the step `left`: a sighting at the far end within an hour of it.
    pub(super) fn night_evidence(
        &self,
        [from, to]: [&Visit; 2],
        left: usize,
        early_starts: EarlyStarts,
    ) -> NightEvidence {
        // A night shift ends when an early one begins, and a mast nearby may serve a phone on the bedside table.
        if [from, to]
            .iter()
            .any(|visit| visit.trace == Trace::Nearby || self.is_kept_overnight(visit.place))
        {
            return NightEvidence::None;
        }
        let hour = usize::from(HOUR_STEPS);
        let early_days = early_starts
            .iter()
            .filter(|time| to.place == self.work() && **time <= self.clock.time_of_day(left) + hour)
            .count();
        let was_out_late = from.place != self.home()
            && self.clock.is_night(from.end - 1)
            && left <= from.end + hour;
        let is_out_early = to.place != self.home()
            && to.place.is_some_and(|place| self.hours[place].is_kept_by_day())
            && left + hour >= self.latest_departure(from, to);
        match early_days {
            2 => NightEvidence::Habit,
            days if days == 1 || was_out_late || is_out_early => NightEvidence::Once,
            _ => NightEvidence::None,
        }
    }

    /// Whether the one night between two sightings was spent where the person was seen late before it, or early after it.
    pub(super) fn stayed_overnight(
        &self,
        last: Option<&Sighting>,
        next: Option<&Sighting>,
    ) -> bool {
        let is_there = |sighting: &Sighting, step| {
            self.is_kept_overnight(sighting.place) && self.clock.is_late_or_early(step)
        };
        last.zip(next).is_some_and(|(last, next)| {
            next.day <= last.day + 1 && (is_there(last, last.end - 1) || is_there(next, next.start))
        })
    }

    fn is_kept_overnight(&self, place: Option<usize>) -> bool {
        place != self.home() && place.is_some_and(|place| self.hours[place].is_kept_overnight())
    }
}
