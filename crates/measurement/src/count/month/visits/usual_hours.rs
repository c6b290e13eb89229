//! When one person usually leaves for work, and for home. A single day's silence says little about that, and a profile of
//! hours alone would give every town the working day of the survey that it came from. The other days say more.
//!
//! Somebody is first seen at work at 14:00 on Monday, and so left home at any time before. On Tuesday and Wednesday they were
//! there by 09:30. Each of these days speaks against the hours from 10:00, which keep a sixteenth of their weight on Monday.
//! Proof: ../../tally.md. Source: products §10.

use super::{Inference, Visit};
use crate::count::month::clock::{Errand, by_hour};

/// People keep their hours on about three days of four. So each day that rules an hour out leaves it a quarter of its
/// weight, and some weight stays for an unusual day.
const WEIGHT_AFTER_DAYS_AGAINST: [u32; 4] = [64, 16, 4, 1];

/// For each local hour, the commutes of one direction that cannot have begun in it.
#[derive(Clone, Copy, Default)]
struct DaysAgainst([u8; 24]);

/// Those of both directions.
#[derive(Default)]
pub(super) struct UsualHours {
    to_work: DaysAgainst,
    to_home: DaysAgainst,
}

impl Inference<'_> {
    /// Those of some visits, while they are still as long as the sightings show them.
    pub(super) fn usual_hours(&self, visits: &[Visit]) -> UsualHours {
        let mut usual = UsualHours::default();
        for [from, to] in visits.array_windows() {
            let DaysAgainst(days_against) = match self.commute(from, to) {
                Some(Errand::ToWork) => &mut usual.to_work,
                Some(_) => &mut usual.to_home,
                None => continue,
            };
            let possible = self.clock.hours_of(self.silence(from, to));
            for (hour, days) in days_against.iter_mut().enumerate() {
                *days = days.saturating_add(u8::from(possible >> hour & 1 == 0));
            }
        }
        usual
    }

    /// Draws a commute's departure again, within the day of the step `left`. Any other trip keeps that step.
    pub(super) fn at_usual_hour(
        &self,
        [from, to]: [&Visit; 2],
        left: usize,
        usual: &UsualHours,
        coin: u64,
    ) -> usize {
        let Some(errand) = self.commute(from, to) else { return left };
        let DaysAgainst(days_against) =
            if matches!(errand, Errand::ToWork) { usual.to_work } else { usual.to_home };
        let steps = self.clock.daytime_around(left, self.silence(from, to));
        let days = |step: usize| days_against[usize::from(self.clock.hour(step))];
        let hours = || by_hour(steps);
        let fewest = hours().map(|[first, _]| days(first)).min().unwrap_or_default();
        let weight = |steps @ [first, _]: [usize; 2]| {
            let against =
                usize::from(days(first) - fewest).min(WEIGHT_AFTER_DAYS_AGAINST.len() - 1);
            u64::from(WEIGHT_AFTER_DAYS_AGAINST[against] * self.clock.weight(errand, steps))
        };
        let (drawn, mut passed) = (coin % hours().map(weight).sum::<u64>().max(1), 0);
        let hour = hours().find(|hour| {
            passed += weight(*hour);
            passed > drawn
        });
        hour.map_or(left, |hour| self.clock.departure(errand, hour, coin >> 32))
    }

    /// The errand of a trip straight from home to work, or back.
    fn commute(&self, from: &Visit, to: &Visit) -> Option<Errand> {
        let (ends, home, work) = ([from.place?, to.place?], self.home()?, self.work()?);
        if ends == [home, work] {
            Some(Errand::ToWork)
        } else {
            (ends == [work, home]).then_some(Errand::FromWork)
        }
    }
}
