//! When an absence began and ended, and its nights.
//!
//! An absence has a night only if its sightings show one: they lie on both sides of 04:00, or one lies close to it. Most
//! outings end on their day, so a silent night alone is no evidence. The weight makes up for the trips that this loses.

use std::ops::Range;

use super::{Traveller, minutes, way_minutes};
use crate::model::{Context, Sighting};
use crate::numbers::{Decision, Dice, GOLDEN_RATIO, draw, float};
use crate::parameters::{JOURNEY_MINUTES_MIN, NIGHT_REACH_MINUTES};

pub const DAY_MINUTES: f32 = 1_440.0;

/// The proposals among which the start and the end are drawn.
const PROPOSALS: usize = 8;

pub struct Extent {
    /// The minutes of its start and its end.
    pub times: [f32; 2],
    pub shows_night: bool,
    /// Each by the position of the day on which it ends.
    pub nights: Range<usize>,
}

/// The minute of 04:00, the midnight of tourism statistics, on the day at a position.
fn night(position: usize, context: &Context) -> f32 {
    minutes(context.calendar.nights()[position]) + 60.0
}

/// The nights that end before a minute.
fn nights_before(minute: f32, context: &Context) -> usize {
    context.calendar.nights().partition_point(|step| minutes(*step) + 60.0 < minute)
}

/// The nights from the first minute to before the second.
pub fn nights_within([from, to]: [f32; 2], context: &Context) -> Range<usize> {
    nights_before(from, context)..nights_before(to, context)
}

/// The nights that sightings from the first minute to the second show, if the person was away for at most `room`.
pub fn nights_shown([first, last]: [f32; 2], room: [f32; 2], context: &Context) -> Range<usize> {
    let reach =
        [(first - NIGHT_REACH_MINUTES).max(room[0]), (last + NIGHT_REACH_MINUTES).min(room[1])];
    nights_within(reach, context)
}

impl Extent {
    /// That of the sightings from the first position to the second.
    pub fn of([first, last]: [usize; 2], traveller: Traveller<'_>, context: &Context) -> Self {
        let all = traveller.sightings;
        let seen = [minutes(all[first].first), minutes(all[last].last + 1)];
        if !traveller.is_home_in_sight {
            return Self::as_seen(&all[first..=last], seen, traveller.token, context);
        }
        // The person had to come from the sighting before, and to get to the one after. Beyond the month there is none.
        let earliest = first.checked_sub(1).map_or(seen[0] - DAY_MINUTES, |before| {
            minutes(all[before].last + 1) + way_minutes([&all[before], &all[first]], context)
        });
        let latest = all.get(last + 1).map_or(seen[1] + DAY_MINUTES, |after| {
            minutes(after.first) - way_minutes([&all[last], after], context)
        });
        let room = [earliest.min(seen[0]), latest.max(seen[1])];
        let shown = nights_shown(seen, room, context);
        let (certain, room) = if shown.is_empty() {
            (seen, within_day(room, shown.start, context))
        } else {
            let [from, to] = [night(shown.start, context), night(shown.end - 1, context) + 1.0];
            ([seen[0].min(from), seen[1].max(to)], room)
        };
        let uniforms =
            Dice { token: traveller.token }.uniforms(Decision::JourneyTimes, all[first].first);
        let times = drawn_times(certain, room, uniforms, context);
        // The night before the first day belongs to the month before, which has drawn it as its last.
        let nights = nights_within(times, context);
        let nights = if shown.is_empty() { 0..0 } else { nights.start.max(1)..nights.end };
        Self { times, shows_night: !shown.is_empty(), nights }
    }

    /// For a phone that the network does not see at home. Nothing tells when it came and left.
    ///
    /// Its first and last days are silent as often as those between: with one of four silent, each end hides a quarter of a night.
    fn as_seen(sightings: &[Sighting], times: [f32; 2], token: u32, context: &Context) -> Self {
        let calendar = &context.calendar;
        let days = sightings.iter().fold(0_u64, |days, seen| days | 1 << calendar.day(seen.first));
        let span = days.bit_width() - days.trailing_zeros();
        let [between, silent] = [span.saturating_sub(2).max(1), span - days.count_ones()]
            .map(|days| float(crate::numbers::index(days)));
        let [before, after, _] =
            Dice { token }.uniforms(Decision::JourneyNights, sightings[0].first);
        let [before, after] =
            [before, after].map(|uniform| usize::from(uniform < silent / between));
        let seen = nights_within(times, context);
        let start = if before < seen.start { seen.start - before } else { seen.start };
        let nights = start..(seen.end + after).min(calendar.days());
        Self { times, shows_night: !seen.is_empty(), nights }
    }
}

/// The part of some `room` between the night at a position and the one before it.
fn within_day(room: [f32; 2], next_night: usize, context: &Context) -> [f32; 2] {
    let end = night(next_night, context);
    [room[0].max(end - DAY_MINUTES), room[1].min(end)]
}

/// A start and an end between what is `certain` and what there is `room` for, by importance sampling.
///
/// Proposals follow the pace of outings, so that few begin or end at night. Nothing is known of the lengths of journeys but
/// that short ones are commoner, so each counts by one over its length, which is the prior that has no scale.
fn drawn_times(
    certain: [f32; 2],
    room: [f32; 2],
    [for_starts, for_ends, for_choice]: [f32; 3],
    context: &Context,
) -> [f32; 2] {
    let proposals: [[f32; 2]; PROPOSALS] = std::array::from_fn(|proposal| {
        let early = (float(proposal) + for_starts) / float(PROPOSALS);
        let late = (for_ends + GOLDEN_RATIO * float(proposal)).fract();
        [
            context.outings.between(room[0].min(certain[0]), certain[0], early),
            context.outings.between(certain[1], room[1].max(certain[1]), late),
        ]
    });
    let chances = proposals.map(|[start, end]| (end - start).max(JOURNEY_MINUTES_MIN).recip());
    proposals[draw(&chances, for_choice)]
}
