//! The chances of going from the likely places of one observation to the candidates of the next.
//!
//! A run at a place lasts t minutes or more with the chance τ/(τ + t), where τ is its usual run; less if the person is seldom
//! there at the new hour. Otherwise they go to a place in proportion to their habits, or to a new one nearby, as far as
//! the time allows. At a place, the phone keeps its last antenna by inertia, or else takes one as the place usually does.

use std::hint::select_unpredictable;

use wide::f32x4;

use super::Observation;
use super::candidates::Group;
use super::counts::{Band, Counts};
use super::frame::{BEAM, CHANCE_MIN, Frame};
use crate::geometry::Position;
use crate::learned::Learned;
use crate::model::Month;
use crate::numbers::float;
use crate::parameters::{LONG_TRIP_M, NEW_PLACE_SPREAD, SPEED_MAX, STAY_MINUTES_MIN};

/// The mean minutes between two observations in one step.
const GAP_MIN: f32 = 1.0;

/// The share of the time away from home that any place is granted when two bands are compared.
const OCCUPANCY_MIN: f32 = 0.01;

/// A bound is raised by this factor, so that rounding cannot put it below the chance that it bounds.
const ROUNDING: f32 = 1.001;

/// A trip is less likely by the factor 1 + its squared length times this.
const PER_LONG_TRIP: f32 = 1.0 / (LONG_TRIP_M * LONG_TRIP_M);

/// A likely place of the last observation.
#[derive(Clone, Copy, Default)]
struct Origin {
    place: f32,
    /// The chance of being there and remaining, and that of being there and leaving.
    remains: f32,
    leaves: f32,
    /// The minutes since the arrival, for somebody who remains.
    elapsed: f32,
    middle: Position,
    beyond_m: f32,
}

/// What is known of four candidates, given all observations up to theirs.
#[derive(Clone, Copy, Default)]
pub struct Arrival {
    pub chance: f32x4,
    /// The chance of having remained there, times the minutes since the arrival.
    pub weighted_elapsed: f32x4,
}

/// What all steps from one observation to the next have in common.
#[derive(Default)]
pub struct Transition {
    origins: [Origin; BEAM],
    len: usize,
    /// The chance of leaving any origin.
    all_leaving: f32,
    gap: f32,
    /// The chance of going to a new place.
    novelty: f32,
    /// The chance that inertia repeats the antenna, and the same if it was repeated and else zero.
    inertia: f32,
    repeat: f32,
}

impl Transition {
    /// Makes it that between two observations in these `bands`, of which the first has the frame `before`.
    #[inline]
    pub fn set(
        &mut self,
        [last, next]: [&Observation; 2],
        [earlier, band]: [&Band; 2],
        before: &Frame,
        (counts, learned): (&Counts, &Learned),
    ) {
        let gap = (next.first - last.last).max(GAP_MIN);
        self.all_leaving = 0.0;
        for (origin, slot) in self.origins.iter_mut().zip(before.slots()) {
            // The longer a run has lasted, the longer it will go on. So its chance does not depend on its number of sightings.
            let antenna = counts.leading_antenna(slot.place);
            let usual = counts.usual_minutes(slot.place) + slot.elapsed;
            let mut share = usual / (usual + gap);
            if earlier.number != band.number {
                let occupancy =
                    |band| counts.occupancy(slot.place, band) + OCCUPANCY_MIN * band.away;
                // A habit calls somebody away only as far as the home is near: a guest far away stays for the night.
                let to_home = antenna.squared_distance(counts.leading_antenna(Month::HOME));
                let too_far = 1.0 + to_home * PER_LONG_TRIP;
                share *= 1.0 - (1.0 - occupancy(band) / occupancy(earlier)).max(0.0) / too_far;
            }
            *origin = Origin {
                place: float(slot.place),
                remains: share * slot.chance,
                leaves: (1.0 - share) * slot.chance,
                elapsed: slot.elapsed + gap,
                middle: antenna.middle,
                beyond_m: antenna.beyond_m,
            };
            self.all_leaving += origin.leaves;
        }
        let has_antennas = last.antenna.is_some() && next.antenna.is_some();
        // Whoever has just left is on the way, and so at a new place.
        let on_the_way = 1.0 / (1.0 + (gap / STAY_MINUTES_MIN).powi(2));
        (self.len, self.gap) = (before.slots().len(), gap);
        self.novelty = band.at_new_place.max(on_the_way);
        self.inertia = if has_antennas { learned.inertia_after(gap) } else { 0.0 };
        self.repeat = select_unpredictable(last.antenna == next.antenna, self.inertia, 0.0);
    }

    /// Whether any of four candidates could reach a chance. Most could not even at no distance, and need not be weighed.
    #[inline]
    pub fn may_reach(&self, to: &Group, chance: f32) -> bool {
        let spacing_squared = to.spacing_m * to.spacing_m;
        let attraction =
            to.occupancy * spacing_squared + to.area * (self.novelty * NEW_PLACE_SPREAD.recip());
        let mut may_reach = (to.emission * attraction * (self.all_leaving * ROUNDING))
            .simd_ge(chance * spacing_squared);
        // Whoever remains at a place is not bounded by the chance of going there.
        for from in &self.origins[..self.len] {
            may_reach |= to.numbers.simd_eq(f32x4::splat(from.place));
        }
        may_reach.any()
    }

    /// The chances of four candidates. `sources` gets, for each origin, the part of these that comes from there.
    #[inline]
    pub fn arrive(&self, to: &Group, sources: &mut [f32x4]) -> Arrival {
        let occupancy = to.emission * to.occupancy;
        let as_new_place = to.emission * self.novelty * to.area * NEW_PLACE_SPREAD.recip();
        let same_place = self.repeat + (1.0 - self.inertia) * to.emission;
        let spacing_squared = to.spacing_m * to.spacing_m;
        let reach = to.spacing_m + SPEED_MAX * self.gap;
        let per_reach = 1.0 / (reach * reach);
        // Four partial sums take turns. Their order is fixed, so that every processor rounds them alike.
        let mut moved = [f32x4::ZERO; 4];
        let (mut remained, mut weighted_elapsed) = (f32x4::ZERO, f32x4::ZERO);
        for (from, source) in self.origins[..self.len].iter().zip(sources) {
            let squared = squared_ways(from, to);
            let around = squared + spacing_squared;
            let haste = squared * per_reach;
            let (too_fast, too_far) = (1.0 + haste * haste, 1.0 + squared * PER_LONG_TRIP);
            let moves =
                from.leaves * ((occupancy * around + as_new_place) / (around * too_fast * too_far));
            let remains =
                to.numbers.simd_eq(f32x4::splat(from.place)) & (from.remains * same_place);
            *source = moves + remains;
            moved = [moved[1], moved[2], moved[3], moved[0] + moves];
            remained += remains;
            weighted_elapsed += remains * from.elapsed;
        }
        let chance = (moved[0] + moved[2]) + (moved[1] + moved[3]) + remained;
        // This also replaces a NaN, so the first candidate is always kept and no frame is left as another person had it.
        let least = f32x4::splat(CHANCE_MIN);
        Arrival { chance: chance.simd_gt(least).select(chance, least), weighted_elapsed }
    }
}

/// [`crate::network::Antenna::squared_distance`] to four candidates.
#[inline]
fn squared_ways(from: &Origin, to: &Group) -> f32x4 {
    let [x, y, z] = [0, 1, 2].map(|axis| from.middle.0[axis] - to.middle[axis]);
    let beyond = from.beyond_m - to.beyond_m;
    (from.beyond_m + to.beyond_m)
        .simd_gt(f32x4::ZERO)
        .select(beyond * beyond, x * x + y * y + z * z)
}
