//! Journeys: a person's overnight trips and same-day visits outside their usual environment, at home or across a border.
//!
//! 1. Consecutive sightings beyond the vicinity of the home are an *absence*.
//! 2. Its start and its end are drawn within the silences around it (`extent`).
//! 3. Its destination is the zone that has most of its time.
//! 4. It is a journey unless it is too short, or its destination is a place of the person's routine.
//! 5. It gets a weight, for the like journeys that left no trace (`weight`).
//!
//! Example: somebody is seen at home on Friday at 09:00, at the coast on Friday at 21:00 and on Saturday at 15:00, and at
//! home on Sunday at 20:00. Friday's night is certain. The return is drawn among the waking hours between the last two
//! sightings, and most draws give a second night. Moved to 24 of the month's 30 days, the journey would still show a night
//! in this phone's sightings, so it stands for 30 / 24 journeys. Somebody who makes it every weekend makes no journey.
//!
//! Source: Regulation (EU) 692/2011, Article 2; Eurostat's Methodological manual for tourism statistics.

mod extent;
mod weight;

use std::ops::Range;

use crate::calendar::minute_of;
use crate::geometry::Position;
use crate::model::times::travel_minutes;
use crate::model::{Context, Model, Sighting};
use crate::numbers::{Decision, Dice, float, floor};
use crate::parameters::{
    BUSY_HALF_HOURS, BUSY_SILENCE_MINUTES_MAX, HOLIDAY_NIGHTS_MAX, JOURNEY_MINUTES_MIN,
    JOURNEY_SILENCE_MINUTES_MAX, ROUTINE_VISITS_A_WEEK, STEP_MINUTES, VICINITY_M,
};
use extent::Extent;
use weight::PhoneUse;

/// All that journeys are found from.
#[derive(Clone, Copy)]
pub struct Traveller<'month> {
    /// In order of time.
    pub sightings: &'month [Sighting],
    /// The zone of the sighting at a position, such as its local authority or its country; none in the zone of the home.
    pub zone_of: &'month dyn Fn(usize) -> Option<u32>,
    /// Where the person lives, if that is known.
    pub home: Option<Position>,
    /// Whether the network sees the phone at home. If it does not, a silence may be a time at home.
    pub is_home_in_sight: bool,
    /// The person's secret random number.
    pub token: u32,
}

impl<'month> Traveller<'month> {
    /// None if the network sees the phone only on its journeys.
    fn phone_use(self, context: &'month Context) -> Option<PhoneUse<'month>> {
        self.is_home_in_sight.then_some(PhoneUse { sightings: self.sightings, context })
    }
}

/// An overnight trip or a same-day visit.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Journey {
    /// The position of a sighting at its main destination.
    pub destination: usize,
    /// Its nights, each by the position of the day on which it ends.
    pub nights: Range<usize>,
    /// Its weight, rounded at random: itself, and like journeys that left no trace.
    pub count: usize,
}

/// A sighting beyond the vicinity of the home.
#[derive(Clone, Copy)]
struct Away {
    /// Its position among the person's sightings.
    number: usize,
    sighting: Sighting,
    zone: u32,
    /// None outside the geography and abroad.
    position: Option<Position>,
}

impl Away {
    fn is_near(&self, other: &Self) -> bool {
        match self.position.zip(other.position) {
            Some((one, other)) => one.distance_m(other) <= VICINITY_M,
            None => self.zone == other.zone,
        }
    }
}

/// A time away from home, which may be one of routine.
struct Absence<'month> {
    sightings: &'month [Away],
    extent: Extent,
    destination: Away,
    /// Those spent near the destination.
    minutes_there: f32,
    /// Itself, and the like absences that no sighting shows.
    visits: f32,
}

impl Model {
    /// The journeys of a person, in order of time.
    #[must_use]
    pub fn journeys(&self, traveller: Traveller<'_>) -> Vec<Journey> {
        find(traveller, &self.context)
    }
}

fn find(traveller: Traveller<'_>, context: &Context) -> Vec<Journey> {
    let away = sightings_away(traveller, context);
    let leaves_sight = !traveller.is_home_in_sight && is_busy(&away, context);
    let goes_on = |last: &Away, next: &Away| {
        let silence = context.calendar.steps_between(last.sighting.last, next.sighting.first);
        next.number == last.number + 1
            && minutes(silence.saturating_sub(1)) <= JOURNEY_SILENCE_MINUTES_MAX
            && !(leaves_sight && sleeps_long([last.sighting.last, next.sighting.first], context))
    };
    let absences: Vec<Absence<'_>> = away
        .chunk_by(goes_on)
        .map(|sightings| Absence::of(sightings, traveller, context))
        .collect();
    let journeys = absences.iter().filter(|absence| {
        absence.is_long_enough() && !absence.is_routine(&absences, traveller, context)
    });
    journeys
        .map(|absence| absence.journey(traveller, context))
        .filter(|journey| journey.count > 0)
        .collect()
}

fn sightings_away(traveller: Traveller<'_>, context: &Context) -> Vec<Away> {
    let mut away = Vec::new();
    for (number, &sighting) in traveller.sightings.iter().enumerate() {
        let position = context.network.middle(sighting.antenna);
        let distance_m = traveller.home.zip(position).map(|(home, there)| home.distance_m(there));
        if distance_m.is_none_or(|metres| metres > VICINITY_M) {
            let zone = (traveller.zone_of)(number);
            away.extend(zone.map(|zone| Away { number, sighting, zone, position }));
        }
    }
    away
}

fn minutes(steps: usize) -> f32 {
    float(steps) * f32::from(STEP_MINUTES)
}

/// Whether a phone is busy on the days on which it is seen.
fn is_busy(away: &[Away], context: &Context) -> bool {
    let half_hour = |step: usize| floor(minutes(step) / 30.0);
    let mut used: Vec<usize> = away
        .iter()
        .flat_map(|away| half_hour(away.sighting.first)..=half_hour(away.sighting.last))
        .collect();
    used.dedup();
    let day = |away: &Away| context.calendar.day(away.sighting.first);
    used.len() >= BUSY_HALF_HOURS * away.chunk_by(|one, next| day(one) == day(next)).count()
}

/// Whether a night and much daytime lie between two steps.
fn sleeps_long([last, next]: [usize; 2], context: &Context) -> bool {
    let by_day = (last + 1..next).filter(|step| (6..22).contains(&context.calendar.hour(*step)));
    !extent::nights_within([last, next].map(minute_of), context).is_empty()
        && minutes(by_day.count()) > BUSY_SILENCE_MINUTES_MAX
}

/// The metres between the antennas of two sightings.
fn way_m(sightings: [&Sighting; 2], context: &Context) -> f32 {
    let [from, to] = sightings.map(|sighting| context.network.antenna(sighting.antenna));
    from.squared_distance(to).sqrt()
}

/// The usual minutes of that way.
fn way_minutes(sightings: [&Sighting; 2], context: &Context) -> f32 {
    travel_minutes(way_m(sightings, context), context)
}

impl<'month> Absence<'month> {
    fn of(sightings: &'month [Away], traveller: Traveller<'_>, context: &Context) -> Self {
        let numbers = [sightings[0].number, sightings[sightings.len() - 1].number];
        let extent = Extent::of(numbers, traveller, context);
        let times = minutes_of_each(sightings, extent.times, traveller.home, context);
        let timed = || sightings.iter().zip(times.iter().copied());
        let mut zones: Vec<(u32, f32)> = Vec::new();
        for (away, minutes) in timed() {
            match zones.iter_mut().find(|(zone, _)| *zone == away.zone) {
                Some((_, sum)) => *sum += minutes,
                None => zones.push((away.zone, minutes)),
            }
        }
        let main_zone = zones.into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
        let in_zone = timed().filter(|(away, _)| main_zone.is_some_and(|main| main.0 == away.zone));
        let longest = in_zone.max_by(|one, other| one.1.total_cmp(&other.1));
        let destination = longest.map_or(sightings[0], |(away, _)| *away);
        let near = timed().filter(|(away, _)| away.is_near(&destination));
        let minutes_there = near.map(|(_, time)| time).sum();
        let visits = traveller.phone_use(context).map_or(1.0, |phone| phone.visits(extent.times));
        Self { sightings, extent, destination, minutes_there, visits }
    }

    /// Whoever spends no night and under three hours at any one place is in transit.
    fn is_long_enough(&self) -> bool {
        let [start, end] = self.extent.times;
        if self.extent.shows_night {
            !self.extent.nights.is_empty() && end - start >= JOURNEY_MINUTES_MIN
        } else {
            self.minutes_there >= JOURNEY_MINUTES_MIN
        }
    }

    /// Whether the person is near its destination about once a week, with the visits that left no trace, or lives there.
    fn is_routine(&self, all: &[Self], traveller: Traveller<'_>, context: &Context) -> bool {
        let is_visit =
            |other: &&Self| other.sightings.iter().any(|away| away.is_near(&self.destination));
        let visits = all.iter().filter(is_visit);
        let weeks = float(context.calendar.days()) / 7.0;
        let is_weekly = visits.clone().count() > 1
            && visits.map(|visit| visit.visits).sum::<f32>() >= ROUTINE_VISITS_A_WEEK * weeks;
        let there = all.iter().filter(|other| other.destination.is_near(&self.destination));
        let nights: usize = there.map(|other| other.extent.nights.len()).sum();
        let is_domestic = traveller.home.and(self.destination.position).is_some();
        is_weekly || is_domestic && nights > HOLIDAY_NIGHTS_MAX
    }

    fn journey(&self, traveller: Traveller<'_>, context: &Context) -> Journey {
        let seen = &traveller.sightings[self.sightings[0].number..][..self.sightings.len()];
        let weight =
            traveller.phone_use(context).map_or(1.0, |phone| phone.weight(&self.extent, seen));
        let [.., rounding] =
            Dice { token: traveller.token }.uniforms(Decision::JourneyNights, seen[0].first);
        Journey {
            destination: self.destination.number,
            nights: self.extent.nights.clone(),
            count: floor(weight + rounding),
        }
    }
}

/// The minutes of an absence that are spent at the place of each of its sightings.
///
/// A silence, less the way, belongs to the end that is farther from home, since the other is more likely on the way there.
fn minutes_of_each(
    sightings: &[Away],
    [start, end]: [f32; 2],
    home: Option<Position>,
    context: &Context,
) -> Vec<f32> {
    let remoteness = |away: &Away| match (home, away.position) {
        (_, None) => context.network.antenna(away.sighting.antenna).beyond_m,
        (Some(home), Some(there)) => home.distance_m(there),
        (None, Some(_)) => 0.0,
    };
    let mut times: Vec<f32> = sightings
        .iter()
        .map(|away| minutes(away.sighting.last + 1 - away.sighting.first))
        .collect();
    for (position, [last, next]) in sightings.array_windows().enumerate() {
        let silence = minutes(next.sighting.first.saturating_sub(last.sighting.last + 1));
        let rest = (silence - way_minutes([&last.sighting, &next.sighting], context)).max(0.0);
        let share_of_last = match remoteness(last).total_cmp(&remoteness(next)) {
            std::cmp::Ordering::Greater => 1.0,
            std::cmp::Ordering::Equal => 0.5,
            std::cmp::Ordering::Less => 0.0,
        };
        times[position] += share_of_last * rest;
        times[position + 1] += (1.0 - share_of_last) * rest;
    }
    let last = sightings.len() - 1;
    times[0] += (minutes(sightings[0].sighting.first) - start).max(0.0);
    times[last] += (end - minutes(sightings[last].sighting.last + 1)).max(0.0);
    times
}
