//! Holds a day against usual ones: by unknown cells, clock, hours, places, people and activity. Only a lack is a doubt.
//!
//! Working days usually have 6,000 people, each in 9 hours. On Thursday 3,600 come, still in 9 hours each: a part of the files is
//! missing. On a quiet day 5,100 come, in 7 hours each: phones that are used less are also seen less, so that is no doubt.
//!
//! Guarantee: a doubt needs a quorum of people who are lacking. Proof: usual_days.md. Source: inputs §9.

mod places;
mod profile;
#[cfg(test)]
mod tests;

use std::collections::BTreeMap;
use std::ops::Range;

use error::Result;
use jiff::civil::Date;
use privacy::QUORUM;
use publication::Period;
use reference::{Calendar, DayKind};
use vault::day_checks::{Basis, DayCheck, Decision, Doubt};

pub use self::profile::{Feed, Seen};
use self::profile::{Profile, SPANS, falls_short};

/// The nearest five days of the last five weeks are usual.
const USUAL_DAYS: usize = 5;
const DAYS_APART_MAX: i32 = 35;

/// Two per cent more of the rows than usual are in unknown cells.
const UNPLACED_PERMILLE: u64 = 20;

/// The hours whose activity hardly depends on when people get up, or go to bed.
const STEADY_HOURS: Range<usize> = 10..21;

/// An extract of fewer hours says nothing about another kind of day, and only a feed around the clock shows a wrong one.
const HOURS_OF_A_COURSE: usize = 10;
const HOURS_OF_A_CLOCK: usize = 18;

/// Before this hour nearly everybody is at home, so a single lost hour changes no stay.
const MORNING: u32 = 5;

/// No network is silent from this hour on, after a night in which it was not.
const EVENING: usize = 18;

/// The shares of the usual that a whole day keeps.
#[derive(Clone, Copy)]
struct Limits {
    people: f64,
    activity: f64,
    steady_hour: f64,
    other_hour: f64,
    /// So many hours must fall short.
    hours: u32,
    is_like: bool,
}

/// Beside several days of its kind, beside several of another, and beside a single day.
const LIKE: Limits = Limits {
    people: 0.88,
    activity: 0.7,
    steady_hour: 0.65,
    other_hour: 0.3,
    hours: 1,
    is_like: true,
};
const UNLIKE: Limits = Limits {
    people: 0.7,
    activity: 0.4,
    steady_hour: 0.25,
    other_hour: 0.05,
    hours: 1,
    is_like: false,
};
const SINGLE: Limits = Limits { hours: 3, steady_hour: 0.1, ..UNLIKE };

/// Judges the days of one class.
pub struct Judge<'feed> {
    feed: &'feed dyn Feed,
    calendar: &'feed Calendar,
    /// Every sealed day that can be read, with the decisions of the settings too.
    pub days: BTreeMap<Date, DayCheck>,
    profiles: BTreeMap<Date, Profile>,
}

impl<'feed> Judge<'feed> {
    pub fn new(
        feed: &'feed dyn Feed,
        calendar: &'feed Calendar,
        days: BTreeMap<Date, DayCheck>,
    ) -> Self {
        Self { feed, calendar, days, profiles: BTreeMap::new() }
    }

    /// Gives one of its days its doubt and basis. A doubtful day is no measure for those that are judged after it.
    pub fn judge(&mut self, day: Date) -> Result<()> {
        let kind = self.calendar.kind(day);
        let like = self.usual_days(day, |other| other == kind && kind != DayKind::Holiday);
        // Names tell the cause better than rows do, and show a probe whose people the others see too.
        if let Some(absent) = self.feed.absent_parts(day, &self.usual_days(day, |_| true), &like) {
            let check = self.days.entry(day).or_default();
            (check.doubt, check.basis) = (Some(absent), Basis::Provisional);
            return Ok(());
        }
        let free = self.usual_days(day, |other| other != DayKind::Working);
        let (usual, limits) = if like.len() > 1 {
            (like, LIKE)
        } else if kind != DayKind::Working && free.len() > 1 {
            (free.clone(), UNLIKE)
        } else {
            let any = self.usual_days(day, |_| true);
            let limits = if any.len() > 1 { UNLIKE } else { SINGLE };
            (any, limits)
        };
        let mut doubt = self.compare(day, &usual, limits)?;
        let mut basis = if limits.is_like && self.witnesses(day).is_some() {
            Basis::Settled
        } else {
            Basis::Provisional
        };
        // A holiday that no list has runs like a weekend.
        if doubt.is_some() && kind == DayKind::Working && !free.is_empty() {
            let [found, of_free, of_usual] =
                [self.profile(&[day])?, self.profile(&free)?, self.profile(&usual)?];
            let limits = Limits { people: LIKE.people, ..UNLIKE };
            if 2.0 * found.distance_to(&of_free) < found.distance_to(&of_usual)
                && self.compare(day, &free, limits)?.is_none()
            {
                doubt = None;
            }
        }
        // And on many a public holiday, most people work.
        if doubt.is_some() && kind == DayKind::Holiday {
            let working = self.usual_days(day, |other| other == DayKind::Working);
            if working.len() > 1 && self.compare(day, &working, LIKE)?.is_none() {
                doubt = None;
            }
        }
        // A lasting change, such as a probe that was taken out, needs one decision.
        if let Some(accepted) = doubt.as_ref().and_then(|_| self.accepted_before(day))
            && self
                .compare(
                    day,
                    &[accepted],
                    if self.calendar.kind(accepted) == kind { LIKE } else { UNLIKE },
                )?
                .is_none()
            && !self.has_fewer_than_accepted(day, &usual)?
        {
            (doubt, basis) = (None, Basis::AcceptedDay);
        }
        let check = self.days.entry(day).or_default();
        (check.doubt, check.basis) = (doubt, basis);
        Ok(())
    }

    /// The other whole days of some kinds: the earlier ones first, and the nearest of each first.
    fn whole_days(
        &self,
        day: Date,
        is_wanted: impl Fn(DayKind) -> bool,
    ) -> impl Iterator<Item = Date> {
        let is_whole = |check: &DayCheck| {
            check.decision.map_or(check.doubt.is_none(), |decision| decision == Decision::Accept)
        };
        let others = self.days.range(..day).rev().chain(self.days.range(day..).skip(1));
        others
            .filter(move |(other, check)| {
                (day - **other).get_days().abs() <= DAYS_APART_MAX
                    && is_whole(check)
                    && is_wanted(self.calendar.kind(**other))
            })
            .map(|(other, _)| *other)
    }

    /// Later days count only where earlier ones lack, since a fault may last. One alone may just have had a crowd.
    fn usual_days(&self, day: Date, is_wanted: impl Fn(DayKind) -> bool) -> Vec<Date> {
        let mut days: Vec<Date> = self.whole_days(day, is_wanted).take(USUAL_DAYS).collect();
        if days.get(1).is_none_or(|second| *second < day) {
            days.retain(|other| *other < day);
        }
        days
    }

    /// Two whole days of the same month, of the day's kind if there are any.
    fn witnesses(&self, day: Date) -> Option<[Date; 2]> {
        let two = |is_wanted: &dyn Fn(DayKind) -> bool| {
            let mut days =
                self.whole_days(day, is_wanted).filter(|other| Period::of(day).contains(*other));
            Some([days.next()?, days.next()?])
        };
        two(&|other| other == self.calendar.kind(day)).or_else(|| two(&|_| true))
    }

    /// The last day of the same kind, or else the day before, if it was doubtful and counts.
    fn accepted_before(&self, day: Date) -> Option<Date> {
        let earlier = || self.days.range(..day).rev();
        let mut last = earlier()
            .find(|(other, _)| self.calendar.kind(**other) == self.calendar.kind(day))
            .into_iter()
            .chain(earlier().next());
        let (accepted, _) = last.find(|(_, check)| {
            check.basis == Basis::AcceptedDay
                || check.doubt.is_some() && check.decision == Some(Decision::Accept)
        })?;
        Some(*accepted)
    }

    /// Whether a day has a smaller share of its usual people than the last day that the operator accepted had of its own.
    /// Otherwise each day could fall a little below the one before.
    fn has_fewer_than_accepted(&mut self, day: Date, usual_days: &[Date]) -> Result<bool> {
        let is_accepted = |(_, check): &(&Date, &DayCheck)| {
            check.doubt.is_some() && check.decision == Some(Decision::Accept)
        };
        let Some((&accepted, _)) = self.days.range(..day).rev().find(is_accepted) else {
            return Ok(false);
        };
        let kind = self.calendar.kind(accepted);
        let mut before = self.usual_days(accepted, |other| other == kind);
        if before.is_empty() {
            before = self.usual_days(accepted, |_| true);
        }
        let share = self.profile(&[accepted])?.people / self.profile(&before)?.people.max(1.0);
        let (found, usual) = (self.profile(&[day])?, self.profile(usual_days)?);
        Ok(falls_short(found.people, share.min(1.0) * usual.people, LIKE.people))
    }

    fn profile(&mut self, days: &[Date]) -> Result<Profile> {
        for day in days {
            if !self.profiles.contains_key(day) {
                self.profiles.insert(*day, Profile::read(self.feed, *day)?);
            }
        }
        Ok(Profile::usual(&days.iter().map(|day| &self.profiles[day]).collect::<Vec<_>>()))
    }

    /// The doubt that names the cause best, if there is any.
    fn compare(&mut self, day: Date, usual_days: &[Date], limits: Limits) -> Result<Option<Doubt>> {
        let (found, usual) = (self.profile(&[day])?, self.profile(usual_days)?);
        let Some(usually_unplaced) =
            usual_days.iter().map(|other| self.days[other].unplaced_permille).max()
        else {
            return Ok(ends_early(&found));
        };
        let permille = self.days[&day].unplaced_permille;
        if permille >= usually_unplaced + UNPLACED_PERMILLE {
            return Ok(Some(Doubt::UnknownCells { permille }));
        }
        if !limits.is_like && usual.hours_in_use() < HOURS_OF_A_COURSE {
            return Ok(None);
        }
        let other = self.profile(&[*usual_days.get(1).unwrap_or(&day)])?;
        if self.profile(&usual_days[..1])?.is_erratic_beside(&other) {
            return Ok(gross_fault(&found, &usual));
        }
        if let Some(hours) = found
            .shift_from(&usual)
            .filter(|_| limits.is_like && usual.hours_in_use() >= HOURS_OF_A_CLOCK)
        {
            return Ok(Some(Doubt::Shifted { hours }));
        }
        let (level, clock_hours) = (level(&found, &usual), self.feed.hours(day));
        let mut shortfalls = places::shortfalls(&found, &usual, level);
        // What a listed outage took is marked in the figures already, and so is expected of no total.
        let listed =
            shortfalls.extract_if(.., |district, _| self.feed.explains_silence(day, *district));
        let listed: Vec<u16> = listed.map(|(district, _)| district).collect();
        let in_service = share_in_service(&usual, &listed);
        let lost = lost_hours(&found, &usual, level * in_service, limits);
        if lost.is_none() {
            // Places are compared span by span, which says nothing about rows of other times.
            shortfalls.clear();
        }
        let hours = lost.unwrap_or(0) & clock_hours;
        let activity = found.activity() / usual.activity().max(1.0);
        let people = found.people / usual.people.max(1.0);
        let hours_of_each = if people > 0.0 { (activity / people).min(1.0) } else { 1.0 };
        let lacks_people =
            falls_short(found.people, in_service * usual.people, limits.people * hours_of_each);
        let lacks_activity = activity < limits.activity * in_service
            && usual.activity() - found.activity() >= 24.0 * f64::from(QUORUM);
        let of_whole_day = if lacks_people {
            Some(Doubt::FewPeople { percent: percent(people) })
        } else if hours.count_ones() >= limits.hours {
            Some(Doubt::Hours(hours))
        } else {
            lacks_activity.then(|| Doubt::LittleActivity { percent: percent(activity) })
        };
        let silent =
            places::silent(self.feed, day, &shortfalls, self.witnesses(day), limits.is_like)?;
        let silent_districts: Vec<u16> = shortfalls
            .into_keys()
            .filter(|district| silent.contains_key(&self.feed.code_of(*district)))
            .collect();
        // Marking places mends a day only if the other places are whole.
        let is_local = !silent.is_empty()
            && (of_whole_day.is_none() || is_whole_elsewhere(&found, &usual, &silent_districts));
        Ok(if is_local { Some(Doubt::Places(silent)) } else { of_whole_day })
    }
}

/// A bit for each hour that falls short of the usual one at a `level`. None for an extract of other times.
fn lost_hours(found: &Profile, usual: &Profile, level: f64, limits: Limits) -> Option<u32> {
    let (mut hours, mut lacking, mut at_other_times) = (0_u32, 0.0, 0.0);
    for (hour, (found, usual)) in found.by_hour.into_iter().zip(usual.by_hour).enumerate() {
        let share =
            if STEADY_HOURS.contains(&hour) { limits.steady_hour } else { limits.other_hour };
        if falls_short(found, level * usual, share) {
            hours |= 1 << hour;
            lacking += level * usual - found;
        }
        at_other_times += if found > 10.0 * usual { found } else { 0.0 };
    }
    // Lost rows turn up in no other hour. In an extract, they may just be of other times.
    let has_moved = 2.0 * at_other_times > lacking && usual.hours_in_use() < HOURS_OF_A_CLOCK;
    let is_one_night_hour = hours.is_power_of_two() && hours.ilog2() < MORNING;
    (hours == 0 || !has_moved).then_some(if is_one_night_hour { 0 } else { hours })
}

/// How busy a day is where it is whole: the upper quartile of its hours over the usual ones, from a half to one.
fn level(found: &Profile, usual: &Profile) -> f64 {
    let busy = found
        .by_hour
        .iter()
        .zip(usual.by_hour)
        .filter(|(_, people)| 48.0 * people > usual.activity());
    let mut ratios: Vec<f64> = busy.map(|(found, usual)| found / usual).collect();
    ratios.sort_by(f64::total_cmp);
    ratios.get(3 * ratios.len() / 4).map_or(1.0, |ratio| ratio.clamp(0.5, 1.0))
}

/// The people of each span in all districts but some.
fn elsewhere(profile: &Profile, districts: &[u16]) -> [f64; SPANS] {
    let others = || {
        (0..=u16::MAX)
            .zip(&profile.by_place)
            .filter(|(district, _)| districts.binary_search(district).is_err())
    };
    std::array::from_fn(|span| others().map(|(_, people)| people[span]).sum())
}

/// The share of the usual people who are outside some districts, in the span in which it is least.
fn share_in_service(usual: &Profile, districts: &[u16]) -> f64 {
    let spans = elsewhere(usual, districts).into_iter().zip(elsewhere(usual, &[]));
    spans.filter(|(_, all)| *all > 0.0).map(|(others, all)| others / all).fold(1.0, f64::min)
}

fn is_whole_elsewhere(found: &Profile, usual: &Profile, districts: &[u16]) -> bool {
    let mut spans = elsewhere(found, districts).into_iter().zip(elsewhere(usual, districts));
    share_in_service(usual, districts) > 0.25
        && !spans.any(|(found, usual)| falls_short(found, usual, LIKE.people))
}

/// What shows even in a feed whose whole days differ widely: a third of its people, or four silent hours by day.
fn gross_fault(found: &Profile, usual: &Profile) -> Option<Doubt> {
    if falls_short(found.people, usual.people, 1.0 / 3.0) {
        return Some(Doubt::FewPeople { percent: percent(found.people / usual.people) });
    }
    let silent =
        STEADY_HOURS.filter(|hour| falls_short(found.by_hour[*hour], usual.by_hour[*hour], 0.01));
    let hours: u32 = silent.map(|hour| 1 << hour).sum();
    (hours.count_ones() >= 4).then_some(Doubt::Hours(hours))
}

/// What shows without another day: rows from midnight on that stop for good before the evening.
fn ends_early(day: &Profile) -> Option<Doubt> {
    let end = day
        .by_hour
        .iter()
        .position(|people| *people <= 0.0)
        .filter(|end| (2..=EVENING).contains(end))?;
    let is_cut =
        day.by_hour[end..].iter().all(|people| *people <= 0.0) && day.people >= f64::from(QUORUM);
    is_cut.then(|| Doubt::Hours((1 << 24) - (1 << end)))
}

/// In steps of five, so that it tells no count.
fn percent(share: f64) -> u8 {
    (0..=100).step_by(5).find(|step: &u8| f64::from(*step) + 2.5 > 100.0 * share).unwrap_or(100)
}
