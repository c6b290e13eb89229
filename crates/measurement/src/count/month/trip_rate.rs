//! How many trips one person makes a day. A phone that shows none may lie at home, or be too quiet to show any.
//!
//! Weights cannot tell these apart, since they multiply what was found. So what the silences hid is taken partly from the
//! person's own weights, and partly from the usual person, as for a Poisson rate with a gamma prior.
//!
//! Example: a phone would show 4 of 10 trips, and shows none in 5 days. These count as 2 days in full view, against 1.5 of
//! the prior, so the person made 1.5/3.5 × 0.6 × 2 = 0.5 trips a day. After 30 such days it is 0.1, and for a phone that is always seen 0.
//! Proof: ../tally.md. Source: products §10.

use publication::dimension::Dimension;

use crate::count::layout::part;
use crate::count::silence::{Silence, Trace};
use crate::count::weighting::{WEIGHT_UNITS, in_rows, prior_weight_of_trip};

/// There and back: the most common day of travel diaries.
const USUAL_TRIPS: f64 = 2.0;

/// The usual person counts as much as so many days in full view.
const PRIOR_DAYS: f64 = 1.5;

/// Most people's weighted trips lie below their mean, since a few glimpses weigh much. On real diaries, this factor and the
/// days above put most people into their true band.
const MEAN_OVER_MEDIAN: f64 = 1.15;

/// The c of a trip at any hour, in hundredths.
const USUAL_CONSTANT: u64 = 700;

/// Masts show under half of the trips within 2 km, however often a phone is seen (docs/place-accuracy.md).
const TRIPS_FOR_A_SHORT_ONE: f64 = 2.0;

/// Those of somebody with these packed trips in so many days.
pub(super) fn trips_a_day(trips: &[u64], days: f64, silence: Silence) -> f64 {
    let (mut found, mut weighted) = (0.0, 0.0);
    for &trip in trips {
        let is_short = part(trip, Dimension::DistanceBand) == 0;
        let stands_for = if is_short { TRIPS_FOR_A_SHORT_ONE } else { 1.0 };
        found += stands_for / days;
        weighted += stands_for * prior_weight_of_trip(trip, silence) / days;
    }
    let share_shown = 1.0 / in_rows(WEIGHT_UNITS + silence.added(Trace::Glimpse, USUAL_CONSTANT));
    let trust = share_shown * days / (share_shown * days + PRIOR_DAYS);
    // Trips that were found are no reason to expect the usual ones on top of them.
    let as_usual = found.max(share_shown * found + (1.0 - share_shown) * USUAL_TRIPS);
    trust * MEAN_OVER_MEDIAN * weighted + (1.0 - trust) * as_usual
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_phone_that_would_show_trips_proves_that_there_were_none() {
        let without_trips =
            |spells, days| format!("{:.1}", trips_a_day(&[], days, Silence::of(spells, 1.0, 0.0)));
        assert_eq!(
            [without_trips(4.0, 5.0), without_trips(4.0, 30.0), without_trips(30.0, 1.0)],
            ["0.5", "0.1", "0.0"]
        );
    }
}
