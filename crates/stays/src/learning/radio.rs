//! What the sightings alone show: how antennas overlap, and how often phones are used.
//!
//! From 00:00 to 06:00 nearly every phone rests, and at the same place as on other nights. So the antennas of two nights
//! show how often one place is served by different ones, and those within a night how long a phone keeps its antenna.

use super::{NoisySum, Vector, histogram, smoothing};
use crate::calendar::Calendar;
use crate::learned::{GAP_CLASSES, Learned, USE_CLASSES, gap_class, use_class};
use crate::model::Sighting;
use crate::network::Network;
use crate::network::ranks::RANK_CLASSES;
use crate::numbers::float;
use crate::parameters::STEP_MINUTES;

/// The ranks, and for each class of gaps the pairs of sightings with the same antenna and with another.
pub const OVERLAP_COORDINATES: usize = RANK_CLASSES + 2 * GAP_CLASSES;

/// The classes of use, and the hours in which the phone is used.
pub const USE_COORDINATES: usize = USE_CLASSES + 24;

/// The steps of half an hour.
pub const HALF_HOUR_STEPS: usize = 6;

/// The norms of the two parts of the vector of use.
const USE_PARTS: [f32; 2] = [0.6, 0.8];

pub fn overlap(sightings: &[Sighting], network: &Network, calendar: &Calendar) -> Vector {
    let (mut ranks, mut repeats) = ([0.0; RANK_CLASSES], [0.0; 2 * GAP_CLASSES]);
    let is_at_night = |sighting: &&Sighting| {
        calendar.hour(sighting.first) < 6 && network.middle(sighting.antenna).is_some()
    };
    let at_night: Vec<&Sighting> = sightings.iter().filter(is_at_night).collect();
    let mut last_night: Option<u32> = None;
    for night in at_night.chunk_by(|one, next| calendar.day(one.first) == calendar.day(next.first))
    {
        for pair in night.windows(2) {
            let gap = float(pair[1].first.saturating_sub(pair[0].last)) * f32::from(STEP_MINUTES);
            // Closer sightings always differ, or they would have been stored as one.
            if gap > 10.0 {
                repeats[2 * gap_class(gap) + usize::from(pair[0].antenna != pair[1].antenna)] +=
                    1.0;
            }
        }
        let middle = calendar.nights()[calendar.day(night[0].first)];
        let distance =
            |sighting: &&&Sighting| middle.clamp(sighting.first, sighting.last).abs_diff(middle);
        let antenna = night.iter().min_by_key(distance).map(|sighting| sighting.antenna);
        if let Some((last, next)) = last_night.zip(antenna)
            && let Some(class) = network.rank_class(last, next)
        {
            ranks[class] += 1.0;
        }
        last_night = antenna;
    }
    // Shares, and not a unit norm: that would give more weight to the phones with many antennas.
    let mut vector = Vector::new();
    for (first, counts, weight) in [(0, &ranks[..], 0.9), (RANK_CLASSES, &repeats[..], 0.43)] {
        let sum: f32 = counts.iter().sum();
        let filled = (first..).zip(counts).filter(|(_, count)| **count > 0.0);
        vector.extend(filled.map(|(coordinate, count)| (coordinate, weight * count / sum)));
    }
    vector
}

pub fn learn_overlap(learned: &mut Learned, sum: &NoisySum) {
    let (ranks, repeats) = sum.values.split_at(RANK_CLASSES);
    learned.overlap = smoothing::shares(ranks, sum.sigma, learned.overlap);
    // Without inertia, a phone would change its antenna as often within a night as between two.
    let changes_anyway = 1.0 - learned.overlap[0];
    for (inertia, pairs) in learned.inertia.iter_mut().zip(repeats.chunks(2)) {
        let (repeats, changes) = (pairs[0].max(0.0), pairs[1].max(0.0));
        // Where antennas hardly overlap, few changes are expected, and the prior remains.
        let prior = histogram::prior_strength(2, sum.sigma);
        let kept =
            (changes + prior * (1.0 - *inertia)) / ((repeats + changes) * changes_anyway + prior);
        *inertia = (1.0 - kept).max(0.0);
    }
}

/// Each half-hour of the calendar in which a phone was used, once.
fn half_hours(sightings: &[Sighting]) -> impl Iterator<Item = usize> {
    let mut next = 0;
    sightings.iter().flat_map(move |sighting| {
        let first = next.max(sighting.first / HALF_HOUR_STEPS);
        next = first.max(sighting.last / HALF_HOUR_STEPS + 1);
        first..next
    })
}

/// The half-hours of an average day in which a phone was used.
pub fn half_hours_a_day(sightings: &[Sighting], calendar: &Calendar) -> f32 {
    float(half_hours(sightings).count()) / float(calendar.days())
}

pub fn phone_use(sightings: &[Sighting], calendar: &Calendar) -> Vector {
    if sightings.is_empty() {
        return Vector::new();
    }
    let mut hours = [0.0; 24];
    for half_hour in half_hours(sightings) {
        hours[usize::from(calendar.hour(half_hour * HALF_HOUR_STEPS))] += 1.0;
    }
    let mut vector = vec![(use_class(half_hours_a_day(sightings, calendar)), USE_PARTS[0])];
    histogram::append(&mut vector, USE_CLASSES, &hours, USE_PARTS[1]);
    vector
}

pub fn learn_phone_use(learned: &mut Learned, sum: &NoisySum) {
    let (classes, hours) = sum.values.split_at(USE_CLASSES);
    learned.phone_use = smoothing::shares(classes, sum.sigma, learned.phone_use);
    learned.use_by_hour = histogram::pace(hours, sum.sigma, learned.use_by_hour);
}
