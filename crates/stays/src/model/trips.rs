//! Trips: the ways from one stay to the next, each with a weight for the like trips that were not seen.
//!
//! A trip joins two stays with none between them. That is a product of indicators, and each is replaced by its weight u.
//! Work, a shop with u = 3, and home give 3 trips to the shop and 3 from it, and 1 − 3 = −2 trips straight home: on the
//! two days on which the shop was missed, a trip straight home was counted that nobody made.
//!
//! No row can be negative, so such a correction is taken from what all the person's trips add, in proportion.
//! Every trip that is counted was seen, and weighs one or more.

use crate::model::Month;
use crate::parameters::{STEP_MINUTES, STOPS_BETWEEN_MAX, TRIP_MIN_M, WEIGHT_MAX};

/// The way from one stay to the next, which is 500 m or more away.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Trip {
    /// The position of the stay that it leaves; the next one is its destination.
    pub origin: usize,
    /// The straight distance.
    pub metres: f32,
    /// How long it took.
    pub minutes: f32,
    /// How many like trips fell into silences, before [`crate::UnseenScale`] is applied.
    pub unseen: f32,
    /// The trips that it stands for, itself among them.
    pub weight: f32,
}

/// Replaces the trips of a month. `scale` is the share of the unseen ones that is counted.
pub fn find(month: &mut Month, context: &crate::model::Context) {
    let Month { places, stays, trips, runs, .. } = month;
    let metres = |from: usize, to: usize| {
        let ends = places[stays[from].place].mean.zip(places[stays[to].place].mean);
        ends.map(|(from, to)| from.distance_m(to)).filter(|metres| *metres >= TRIP_MIN_M)
    };
    trips.clear();
    let mut correction = 0.0;
    for origin in 0..stays.len().saturating_sub(1) {
        // The weight of the origin, times that of each stay between being absent.
        let mut weight = 1.0 + stays[origin].unseen;
        for destination in (origin + 1..stays.len()).take(STOPS_BETWEEN_MAX + 1) {
            let pair = (weight * (1.0 + stays[destination].unseen)).clamp(-WEIGHT_MAX, WEIGHT_MAX);
            match metres(origin, destination) {
                Some(metres) if destination == origin + 1 => {
                    let (from, to) = (&stays[origin], &stays[destination]);
                    // Between two stays there may be time for others that were not seen.
                    let gap = crate::numbers::float(to.start - from.end) * f32::from(STEP_MINUTES);
                    let seen = (runs[to.runs[0] - 1].last - runs[from.runs[1] + 1].first).max(0.0);
                    let minutes =
                        gap.min(seen + crate::model::times::travel_minutes(metres, context));
                    trips.push(Trip { origin, metres, minutes, unseen: pair - 1.0, weight: 1.0 });
                }
                Some(_) => correction += pair,
                None => {}
            }
            weight *= -stays[destination].unseen;
            if weight.abs() < f32::EPSILON {
                break;
            }
        }
    }
    let unseen: f32 = trips.iter().map(|trip| trip.unseen).sum();
    let kept = if unseen > 0.0 { (1.0 + correction / unseen).max(0.0) } else { 1.0 };
    for trip in trips {
        trip.unseen = (trip.unseen * kept).min(WEIGHT_MAX - 1.0);
        trip.weight = 1.0 + context.learned.unseen_scale.trips * trip.unseen;
    }
}
