//! Runs: the consecutive observations at one place, with the silences around them and their kind.

use crate::calendar::minute_of;
use crate::kind::{History, Kind, Way};
use crate::model::placement::Span;
use crate::model::places::Place;
use crate::model::{Context, Month};
use crate::parameters::{
    DETOUR, LEAST_TRAVEL, NIGHT_ROOM_MINUTES, STAY_MINUTES_MIN, STEP_MINUTES, WORK_MINUTES_MIN,
};

/// Consecutive observations at one place. Times are minutes.
#[derive(Clone, Copy, Debug)]
pub struct Run {
    pub place: usize,
    pub first: f32,
    pub last: f32,
    /// When the phone was last seen before it, and first seen after it.
    pub seen_before: f32,
    pub seen_after: f32,
    /// How much earlier it can have begun, and how much later it can have ended, given the travel.
    pub slack_before: f32,
    pub slack_after: f32,
    /// Whether the person spent a night there.
    pub is_night: bool,
    pub kind: Kind,
}

impl Run {
    pub fn span(&self) -> f32 {
        self.last - self.first
    }

    /// Whether its sightings alone show a stay.
    fn is_certain(&self) -> bool {
        self.is_night || self.span() >= STAY_MINUTES_MIN
    }
}

/// A run that is too short for a stay.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Pass {
    /// Its position among the month's places.
    pub place: usize,
    /// Its first step.
    pub start: usize,
    /// The step after its last.
    pub end: usize,
}

/// Replaces `runs` by those of a person's spans.
pub fn find(spans: &[Span], places: &[Place], context: &Context, runs: &mut Vec<Run>) {
    runs.clear();
    let month_end = minute_of(context.calendar.len());
    // The runs from `waiting` on have had no sighting after them yet.
    let (mut seen_before, mut waiting) = (0.0, 0);
    for span in spans {
        if let Some([first_sighted, _]) = span.sighted {
            runs[waiting..].iter_mut().for_each(|run| run.seen_after = first_sighted);
            waiting = runs.len();
        }
        runs.push(Run {
            place: span.place,
            first: span.first,
            last: span.last,
            seen_before,
            seen_after: month_end,
            slack_before: span.first,
            slack_after: NIGHT_ROOM_MINUTES,
            is_night: span.has_night,
            kind: Kind { history: History::None, way: Way::None },
        });
        seen_before = span.sighted.map_or(seen_before, |[_, last_sighted]| last_sighted);
    }
    find_slack(runs, places, context);
    find_histories(runs, places.len());
    find_ways(runs, places, context);
}

/// The slack between two runs is their gap less the least time that the way between them takes.
fn find_slack(runs: &mut [Run], places: &[Place], context: &Context) {
    // A stored time is known only to half a step.
    let slack_min = f32::from(STEP_MINUTES) / 2.0;
    for next in 1..runs.len() {
        let (from, to) = (&places[runs[next - 1].place], &places[runs[next].place]);
        let spacing_m = context.network.antenna(to.antenna).spacing_m;
        let kilometres = (from.distance_m(to, &context.network) - spacing_m).max(0.0) / 1e3;
        let travel = kilometres * LEAST_TRAVEL * context.learned.slowness;
        let slack = (runs[next].first - runs[next - 1].last - travel).max(slack_min);
        (runs[next - 1].slack_after, runs[next].slack_before) = (slack, slack);
    }
    // Whoever is seen on the move at 03:00 did not spend the night at that place.
    for run in runs {
        run.is_night &= run.slack_before + run.span() + run.slack_after >= NIGHT_ROOM_MINUTES;
    }
}

fn find_histories(runs: &mut [Run], places: usize) {
    let marks = |run: &Run| [run.is_certain(), run.span() >= WORK_MINUTES_MIN].map(usize::from);
    let mut counts = vec![[0; 2]; places];
    for run in &*runs {
        let ([certain, long], counts) = (marks(run), &mut counts[run.place]);
        *counts = [counts[0] + certain, counts[1] + long];
    }
    for run in runs {
        let ([certain, long], [all_certain, all_long]) = (marks(run), counts[run.place]);
        run.kind.history = match run.place {
            Month::HOME => History::Home,
            _ if all_long > long => History::LongStays,
            _ if all_certain > certain => History::ShortStays,
            _ => History::None,
        };
    }
}

fn find_ways(runs: &mut [Run], places: &[Place], context: &Context) {
    let mut stayed_at: Vec<usize> =
        runs.iter().filter(|run| run.is_certain()).map(|run| run.place).collect();
    stayed_at.sort_unstable();
    stayed_at.dedup();
    let is_between = |place: usize, ends: [usize; 2]| {
        is_on_the_way(&places[place], ends.map(|end| &places[end]), context)
    };
    // Found when a place first needs it.
    let mut is_on_usual_way = vec![None; places.len()];
    let usual_way = |place| stayed_at.iter().any(|end| is_between(place, [Month::HOME, *end]));
    let (mut origin, mut next_certain) = (None, 0);
    for position in 0..runs.len() {
        while next_certain <= position
            || runs.get(next_certain).is_some_and(|run| !run.is_certain())
        {
            next_certain += 1;
        }
        let ends = origin.zip(runs.get(next_certain).map(|run| run.place));
        let run = &mut runs[position];
        if ends.is_some_and(|(origin, destination)| is_between(run.place, [origin, destination])) {
            run.kind.way = Way::Current;
        } else if *is_on_usual_way[run.place].get_or_insert_with(|| usual_way(run.place)) {
            run.kind.way = Way::Usual;
        }
        if run.is_certain() {
            origin = Some(run.place);
        }
    }
}

/// Whether a place lies between two others, as far as its antennas can tell.
fn is_on_the_way(place: &Place, [origin, destination]: [&Place; 2], context: &Context) -> bool {
    let network = &context.network;
    let direct = origin.distance_m(destination, network);
    let (there, onwards) =
        (origin.distance_m(place, network), place.distance_m(destination, network));
    let tolerance = network.antenna(place.antenna).spacing_m / 2.0;
    there + onwards - direct < DETOUR * direct + tolerance
        && there.max(onwards) < direct - tolerance
}
