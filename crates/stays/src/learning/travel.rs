//! How fast people travel, at which hours they go out, and how many of their trips are not seen.

use super::histogram::{self, STATED_FROM_SIGMAS};
use super::smoothing;
use super::{NoisySum, Vector};
use crate::calendar::step_of;
use crate::kind::Kind;
use crate::learned::Learned;
use crate::model::runs::Run;
use crate::model::{Context, Month};
use crate::numbers::{float, floor, quantile};
use crate::parameters::PRIOR_SLOWNESS;

/// The classes of slowness; each is √2 times the last, and the prior lies in their middle.
const SLOWNESS_CLASSES: usize = 8;

/// The classes of slowness, the hours, the seen and the unseen trips, and the spacing at passes as a fraction.
pub const COORDINATES: usize = SLOWNESS_CLASSES + 24 + 2 + 2;

/// The norm of each of these four parts.
const PART: f32 = 0.5;

/// A trip is well timed if it joins runs of an hour, is 4 km long, and the phone was used within 20 minutes of both ends.
const TIMED_RUN_MINUTES: f32 = 60.0;
const TIMED_TRIP_M: f32 = 4_000.0;
const TIMED_SILENCE_MINUTES: f32 = 20.0;

/// The trips whose unseen share is stated, and how many of them a day fill their part of the vector.
const STATED_TRIP_M: f32 = 2_000.0;
const TRIPS_A_DAY: f32 = 3.0;

pub fn vector(month: &Month, context: &Context) -> Vector {
    let mut slowness = [0.0; SLOWNESS_CLASSES];
    let is_long = |run: &&Run| run.is_night || run.span() >= TIMED_RUN_MINUTES;
    let long = month.runs.iter().filter(is_long);
    for (from, to) in long.clone().zip(long.skip(1)) {
        let ends = month.places[from.place].mean.zip(month.places[to.place].mean);
        let metres = ends.map_or(0.0, |(from, to)| from.distance_m(to));
        let silences = [from.seen_after - from.last, to.first - to.seen_before];
        if metres >= TIMED_TRIP_M
            && silences.iter().all(|minutes| *minutes <= TIMED_SILENCE_MINUTES)
        {
            let measured = (to.first - from.last) / (metres / 1e3).sqrt();
            let position = float(SLOWNESS_CLASSES) / 2.0 + 2.0 * (measured / PRIOR_SLOWNESS).log2();
            slowness[floor(position).min(SLOWNESS_CLASSES - 1)] += 1.0;
        }
    }
    let mut hours = [0.0; 24];
    for run in month.runs.iter().filter(|run| run.place != Month::HOME && !run.is_night) {
        // An outing shows less often in an hour in which phones are used less.
        let hour = usize::from(context.calendar.hour(step_of(run.first)));
        hours[hour] += context.learned.use_by_hour[hour].recip();
    }
    let mut spacing = [0.0; 2];
    for run in month.runs.iter().filter(|run| run.kind == Kind::PASSING) {
        let metres = context.network.antenna(month.places[run.place].antenna).spacing_m;
        spacing = [spacing[0] + (metres / 1e3).sqrt(), spacing[1] + 1.0];
    }
    let mut trips = [0.0; 2];
    for trip in month.trips.iter().filter(|trip| trip.metres >= STATED_TRIP_M) {
        trips = [trips[0] + 1.0, trips[1] + trip.unseen];
    }
    let a_day = trips[0].hypot(trips[1]) / float(context.calendar.days());

    let mut vector = Vector::new();
    histogram::append(&mut vector, 0, &slowness, PART);
    histogram::append(&mut vector, SLOWNESS_CLASSES, &hours, PART);
    histogram::append(
        &mut vector,
        SLOWNESS_CLASSES + 24,
        &trips,
        PART * (a_day / TRIPS_A_DAY).min(1.0),
    );
    histogram::append(&mut vector, SLOWNESS_CLASSES + 24 + 2, &spacing, PART);
    vector
}

pub fn learn(learned: &mut Learned, sum: &NoisySum) {
    let (slowness, rest) = sum.values.split_at(SLOWNESS_CLASSES);
    let (hours, trips) = rest.split_at(24);
    // Its median is the prior slowness. No class is empty, since smoothing only multiplies the prior.
    let prior = [1.0, 2.0, 4.0, 8.0, 8.0, 4.0, 2.0, 1.0];
    let median = quantile(&smoothing::shares(slowness, sum.sigma, prior), 0.5);
    learned.slowness = PRIOR_SLOWNESS * ((median - float(SLOWNESS_CLASSES) / 2.0) / 2.0).exp2();
    learned.outings_by_hour = histogram::pace(hours, sum.sigma, learned.outings_by_hour);
    let [roots, passes] = smoothing::shares(&trips[2..], sum.sigma, [learned.root_of_spacing, 1.0]);
    learned.root_of_spacing = roots / passes;
    let (seen, unseen) = (trips[0], trips[1].max(0.0));
    learned.unseen_trips =
        (seen + unseen > STATED_FROM_SIGMAS * sum.sigma && seen > 0.0).then(|| unseen / seen);
}
