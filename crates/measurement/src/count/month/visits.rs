//! What one person did between sightings: a visit for each time at a place, from arrival to departure.
//!
//! (1) A silent night is spent at home, and so is the night after the last day.
//! (2) Consecutive sightings at one place are one visit, whatever lies between.
//! (3) A brief sighting is no visit if travel leaves no time for one, if it lies on the way, or if it interrupts a day at
//! work and its mast may serve there. (4) The person's coin
//! draws each departure within the silence before the next visit; at night only where a sighting suggests it (`nights`),
//! and that of a commute mostly at an hour that suits the person's other days (`usual_hours`).
//! Guarantee: a visit is at a place where the person was seen. Proof: ../tally.md. Source: products §10.

mod nights;
mod usual_hours;

use std::ops::Range;

use reference::coin;

use self::nights::NightEvidence;
use super::anchors::{Anchors, Hours};
use super::clock::{Clock, Errand};
use super::places::Places;
use super::ways::{Way, Ways};
use super::{Ground, Sighting};
use crate::count::silence::Trace;
use vault::stay::{HOUR_STEPS, STAY_STEPS_MIN, STEP_MINUTES, SegmentKind};

/// A silence over these local hours is a night.
const NIGHT: Range<u8> = 1..5;

/// 14 hours: whoever is seen at one place before and after a night that is no longer slept there, unless they work there.
const SLEEP_HOURS_MAX: usize = 14;

/// 100 km: whoever is so far from home before and after a night did not go home for it.
const AWAY_M: f64 = 100_000.0;

/// 25 minutes: sightings at one place that span so long are a visit for sure.
const SURE_STEPS: usize = 5;

/// A place is on the way if it makes the way at most this many times as long.
const DETOUR: f64 = 1.3;

/// A time at one place, in steps of the clock.
#[derive(Clone, Copy)]
pub struct Visit {
    pub start: usize,
    pub end: usize,
    /// None abroad.
    pub place: Option<usize>,
    is_sure: bool,
    /// The mast of its first sighting; none for a night that is assumed.
    mast: Option<u32>,
    pub trace: Trace,
    /// That of the way to it.
    pub trace_of_way: Trace,
}

/// What the visits of a person are inferred with.
pub struct Inference<'month> {
    pub ground: &'month Ground,
    pub clock: &'month Clock,
    pub places: &'month Places,
    pub anchors: &'month Anchors,
    pub hours: &'month [Hours],
    pub ways: &'month Ways,
    pub token: u32,
}

impl Inference<'_> {
    /// Replaces `visits` by those of some consecutive days, as long as the sightings show them.
    pub(super) fn seen(
        &self,
        days: &Range<usize>,
        sightings: &[Sighting],
        visits: &mut Vec<Visit>,
    ) {
        visits.clear();
        let mut last: Option<&Sighting> = None;
        for next in sightings.iter().map(Some).chain([None]) {
            let from = last.map_or(self.clock.first(days.start), |it| it.end);
            let silence = from..next.map_or(self.clock.first(days.end), |it| it.start);
            for night in self.nights(&silence).filter(|_| self.went_home(last, next)) {
                append(visits, night);
            }
            if let Some(&Sighting { start, end, place, kind, mast, .. }) = next {
                let is_sure = matches!(kind, SegmentKind::Stay | SegmentKind::Abroad);
                append(
                    visits,
                    Visit { mast: Some(mast), ..Visit::new(start..end, place, is_sure) },
                );
            }
            last = next.or(last);
        }
        // Else the newest evening would find everybody where they were last seen.
        if let Some(home) = self.home().filter(|_| self.went_home(last, None)) {
            let start = self.clock.first(days.end) + usize::from(5 * HOUR_STEPS / 2);
            append(visits, Visit::new(start..start + 1, Some(home), true));
        }
        sift(visits, false, |[before, own, next]| {
            let travel = self.travel(before.place, own.place) + self.travel(own.place, next.place);
            minutes(next.start - before.end) - travel >= minutes(STAY_STEPS_MIN.into())
                && !self.is_echo_at_work([before, own, next])
        });
        sift(visits, true, |[before, own, next]| {
            let way = self.metres(before.place, own.place) + self.metres(own.place, next.place);
            own.place == self.home()
                || own.place == self.work()
                || way > DETOUR * self.metres(before.place, next.place)
        });
    }

    /// Whether a glimpse between two visits to the workplace came through a mast that reaches there. A mast belongs to one
    /// place all month, but one between home and work serves the phone at both.
    fn is_echo_at_work(&self, [before, glimpse, next]: [&Visit; 3]) -> bool {
        [before.place, next.place] == [self.work(); 2]
            && glimpse.mast.is_some_and(|mast| self.anchors.reaches_work(mast, self.ground))
    }

    /// Extends the visits of some consecutive days over all time that travel leaves.
    pub fn fill(&self, days: &Range<usize>, visits: &mut [Visit]) {
        let (early_starts, usual_hours) = (self.early_starts(visits), self.usual_hours(visits));
        for at in 1..visits.len() {
            let (from, to) = (visits[at - 1], visits[at]);
            let silence @ [_, latest] = self.silence(&from, &to);
            let way = to.start - latest;
            let errand = match (from.place, to.place) {
                (_, to @ Some(_)) if to == self.work() => Errand::ToWork,
                (from @ Some(_), _) if from == self.work() => Errand::FromWork,
                (from, _) if from == self.home() => Errand::FromHome,
                _ => Errand::Other,
            };
            // Masts are numbered from 0, so these coins are others than those of sectors.
            let coin = coin(self.token, !u32::try_from(from.end).unwrap_or_default());
            let mut left = self.clock.departure(errand, silence, coin);
            visits[at].trace_of_way = from.trace.max(to.trace);
            if self.clock.is_night(left) {
                let evidence = self.night_evidence([&from, &to], left, early_starts);
                if evidence == NightEvidence::None {
                    left = self.clock.departure_by_day(errand, silence, coin >> 20).unwrap_or(left);
                }
                if self.clock.is_night(left) {
                    visits[at].trace_of_way = evidence.trace(visits[at].trace_of_way);
                }
            }
            if !self.clock.is_night(left) {
                left = self.at_usual_hour([&from, &to], left, &usual_hours, coin.swap_bytes());
            }
            (visits[at - 1].end, visits[at].start) = (left, left + way);
        }
        visits.first_mut().into_iter().for_each(|it| it.start = self.clock.first(days.start));
        visits
            .last_mut()
            .into_iter()
            .for_each(|it| it.end = it.end.max(self.clock.first(days.end)));
    }

    /// The first and the last step at which somebody can leave one visit and be in time for the next.
    fn silence(&self, from: &Visit, to: &Visit) -> [usize; 2] {
        [from.end, to.start.saturating_sub(self.way(from.place, to.place).steps).max(from.end)]
    }

    /// The middle hour of each night within a silence, as a visit at home.
    fn nights(&self, silence: &Range<usize>) -> impl Iterator<Item = Visit> {
        self.clock.days(silence).filter_map(move |day| {
            let night = self.ground.days[day].local.span(NIGHT);
            let [from, to] =
                [night.start, night.end].map(|it| self.clock.first(day) + usize::from(it));
            let start = from.midpoint(to) - usize::from(HOUR_STEPS / 2);
            let end = start + usize::from(HOUR_STEPS);
            let visit = Visit::new(start..end, Some(self.home()?), true);
            (silence.start <= from && to <= silence.end).then_some(visit)
        })
    }

    /// Whether the nights between two sightings were spent at home.
    fn went_home(&self, last: Option<&Sighting>, next: Option<&Sighting>) -> bool {
        let sides = || last.into_iter().chain(next);
        let slept_there = last.zip(next).is_some_and(|(last, next)| {
            last.place == next.place
                && last.place != self.work()
                && next.start - last.end <= SLEEP_HOURS_MAX * usize::from(HOUR_STEPS)
        });
        let is_away = sides().all(|it| self.metres(it.place, self.home()) > AWAY_M);
        !slept_there
            && !self.stayed_overnight(last, next)
            && !is_away
            && sides().all(|it| it.place.is_some())
    }

    pub(super) fn home(&self) -> Option<usize> {
        self.anchors.home.map(|it| it.place)
    }

    pub(super) fn work(&self) -> Option<usize> {
        self.anchors.work.map(|it| it.place)
    }

    pub(super) fn way(&self, from: Option<usize>, to: Option<usize>) -> Way {
        let masts = from.zip(to).map(|it| (self.places.mast(it.0), self.places.mast(it.1)));
        masts.map_or_else(|| Way::of(0.0), |it| self.ways.between(it.0, it.1, &self.ground.network))
    }

    fn metres(&self, from: Option<usize>, to: Option<usize>) -> f64 {
        self.way(from, to).metres
    }

    fn travel(&self, from: Option<usize>, to: Option<usize>) -> f64 {
        self.way(from, to).minutes
    }
}

fn minutes(steps: usize) -> f64 {
    f64::from(u32::try_from(steps).unwrap_or(u32::MAX)) * f64::from(STEP_MINUTES)
}

impl Visit {
    const fn new(steps: Range<usize>, place: Option<usize>, is_sure: bool) -> Self {
        Self {
            start: steps.start,
            end: steps.end,
            place,
            is_sure,
            mast: None,
            trace: Trace::Clear,
            trace_of_way: Trace::Clear,
        }
    }

    /// Extends it over a later visit, if that is at the same place.
    fn bridge(&mut self, next: &Self) -> bool {
        let is_same = self.place == next.place;
        if is_same {
            self.end = next.end;
            self.is_sure |= next.is_sure || self.end - self.start >= SURE_STEPS;
        }
        is_same
    }
}

fn append(visits: &mut Vec<Visit>, next: Visit) {
    if !visits.last_mut().is_some_and(|it| it.bridge(&next)) {
        visits.push(next);
    }
}

/// Drops the visits that are not sure and fail a test with those on both sides, and bridges the rest. The one before is
/// the last that was kept, if the test is `after_kept`.
fn sift(visits: &mut Vec<Visit>, after_kept: bool, stands: impl Fn([&Visit; 3]) -> bool) {
    let Some(mut before) = visits.first().copied() else { return };
    let mut kept = 1;
    for at in 1..visits.len() {
        let own = visits[at];
        let is_kept =
            own.is_sure || visits.get(at + 1).is_none_or(|it| stands([&before, &own, it]));
        if is_kept || !after_kept {
            before = own;
        }
        if is_kept && !visits[kept - 1].bridge(&own) {
            visits[kept] = own;
            kept += 1;
        }
    }
    visits.truncate(kept);
}
