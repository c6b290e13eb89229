//! How each visit of one person was seen, and how many days at regular places the silences hid.
//!
//! Somebody is seen at work on 6 of 10 working days, usually around 13:00. On one other day the phone was at home then,
//! and on three it was silent. So the person goes on about 4 days of 5, and the silences hid 2.4: each day that was seen
//! stands for 1.4. Had all ten been seen, each would stand for itself, however seldom the phone is used.
//! Proof: ../tally.md. Source: products §10.

use super::Sighting;
use super::visits::{Inference, Visit};
use crate::count::silence::Trace;

/// 40 minutes: one spell, and the steps that pad a segment.
const GLIMPSE_STEPS: usize = 8;

/// A sighting within so many hours of the usual time says whether the person went that day.
const USUAL_HOURS: u8 = 2;

/// A place other than the workplace is regular from so many days of one kind, if they are two thirds of all.
const REGULAR_DAYS_MIN: u32 = 4;

/// The sightings at one place on one kind of day.
#[derive(Clone, Copy, Default)]
struct Attendance {
    /// A bit for each loaded day.
    days: u32,
    sightings: u32,
    /// The sum of their middle hours.
    hours: u32,
    is_regular: bool,
}

/// For each place of one person, the attendance on working days and on free days.
#[derive(Default)]
pub struct Regulars(Vec<[Attendance; 2]>);

impl Regulars {
    /// Replaces them by those of a person with a bit for each `filled` day; returns the missed days for each seen one.
    pub(super) fn find(&mut self, sightings: &[Sighting], filled: u32, of: &Inference<'_>) -> f64 {
        self.0.clear();
        self.0.resize(of.places.len(), Default::default());
        for sighting in sightings {
            if let Some(place) = sighting.place.filter(|place| Some(*place) != of.home()) {
                let attendance =
                    &mut self.0[place][usize::from(of.ground.days[sighting.day].is_free)];
                attendance.days |= 1 << sighting.day;
                attendance.sightings += 1;
                attendance.hours += u32::from(of.clock.hour(sighting.start.midpoint(sighting.end)));
            }
        }
        let free =
            of.ground.days.iter().rfold(0_u32, |later, day| later << 1 | u32::from(day.is_free));
        let (mut seen, mut missed) = (0.0, 0.0);
        for (place, by_kind) in self.0.iter_mut().enumerate() {
            for (attendance, is_free) in by_kind.iter_mut().zip([false, true]) {
                let (there, days) =
                    (attendance.days.count_ones(), filled & if is_free { free } else { !free });
                attendance.is_regular = if Some(place) == of.work() && !is_free {
                    there >= 2
                } else {
                    there >= REGULAR_DAYS_MIN && 3 * there >= 2 * days.count_ones()
                };
                if attendance.is_regular {
                    seen += f64::from(there);
                    missed += attendance.missed(days, sightings, of);
                }
            }
        }
        missed / f64::max(seen, 1.0)
    }

    /// Gives each visit its trace, while it is still as long as the sightings show it.
    pub(super) fn trace(&self, visits: &mut [Visit], of: &Inference<'_>) {
        for visit in visits {
            let position = of.clock.days(&(visit.start..visit.end)).start;
            let Some((place, day)) = visit.place.zip(of.ground.days.get(position)) else {
                continue;
            };
            // The night at home is assumed, and so never missed.
            let is_night_at_home = visit.place == of.home()
                && (of.clock.is_night(visit.start) || of.clock.is_night(visit.end));
            let is_anchor = [of.home(), of.work()].contains(&visit.place);
            // An echo hides a visit only inside a stay at its place. On a day off, a sighting that is taken for the
            // workplace is still a visit there, so nothing is lost.
            let is_at_work = !day.is_free
                || of.work().is_some_and(|work| self.0[work][1].days >> position & 1 == 1);
            let may_be_echo = || {
                let mast = of.places.mast(place);
                of.anchors.reaches_home(mast, of.ground)
                    || is_at_work && of.anchors.reaches_work(mast, of.ground)
            };
            visit.trace = if self.0[place][usize::from(day.is_free)].is_regular {
                Trace::Regular
            } else if !is_anchor && may_be_echo() {
                Trace::Nearby
            } else if visit.end - visit.start <= GLIMPSE_STEPS && !is_night_at_home {
                Trace::Glimpse
            } else {
                Trace::Clear
            };
        }
    }
}

impl Attendance {
    /// On how many of these `days` the person was probably there unseen.
    fn missed(&self, days: u32, sightings: &[Sighting], of: &Inference<'_>) -> f64 {
        let usual = u8::try_from(self.hours / self.sightings).unwrap_or_default();
        let is_at_usual_time = |sighting: &&Sighting| {
            sighting.place.is_none()
                || of.clock.hour(sighting.start) <= usual + USUAL_HOURS
                    && usual <= of.clock.hour(sighting.end - 1) + USUAL_HOURS
        };
        let telling = sightings
            .iter()
            .filter(is_at_usual_time)
            .fold(0, |all, sighting| all | 1 << sighting.day)
            & days;
        let [there, elsewhere, silent] =
            [telling & self.days, telling & !self.days, days & !telling & !self.days]
                .map(|days| f64::from(days.count_ones()));
        // A place is regular because it was often seen, so half a day elsewhere is added against that luck.
        silent * there / (there + elsewhere + 0.5)
    }
}
