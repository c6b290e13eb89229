//! Draws the places of one day by forward filtering and backward sampling.
//!
//! A run at a place lasts t minutes or more with the chance τ/(τ + t), where τ is its usual run; less if the person is seldom
//! there at the new hour. Otherwise they go to a place in proportion to their habits, or to a new one nearby, as far as
//! the time allows. At a place, the phone keeps its last antenna by inertia, or else takes one as the place usually does.

use super::Observation;
use super::counts::{Band, Counts};
use crate::calendar::step_of;
use crate::model::{Context, Month};
use crate::network::squared_way;
use crate::numbers::{Decision, Dice, draw, greatest, index};
use crate::parameters::{
    AWAY_BY_NIGHT, LONG_TRIP_M, NEW_PLACE_SPREAD, REPEAT_MINUTES, SPEED_MAX, STAY_MINUTES_MIN,
    SWEEPS,
};

/// The likeliest places that are kept of each observation.
const BEAM: usize = 8;

/// A place is dropped if the likeliest one is so many times as likely.
const NEGLIGIBLE: f32 = 3e3;

/// The least chance of a place, so that some path always remains.
const CHANCE_MIN: f32 = 1e-30;

/// The mean minutes between two observations in one step.
const GAP_MIN: f32 = 1.0;

/// The share of the time away from home that any place is granted when two bands are compared.
const OCCUPANCY_MIN: f32 = 0.01;

/// The observations from `start` to the one before the next `night`.
#[derive(Clone, Copy)]
pub struct Day {
    pub start: usize,
    pub night: usize,
    pub sweep: u32,
}

/// The likeliest places of one observation, given those before it.
#[derive(Clone, Copy, Default)]
struct Frame {
    len: usize,
    places: [usize; BEAM],
    chances: [f32; BEAM],
    emissions: [f32; BEAM],
    /// For each place, the mean minutes for which the person has been there, if they are.
    elapsed: [f32; BEAM],
    /// For each place, the part of its chance that comes from each place of the frame before.
    sources: [[f32; BEAM]; BEAM],
}

/// A place that an observation may be at.
#[derive(Clone, Copy)]
struct Candidate {
    place: usize,
    chance: f32,
    emission: f32,
    sources: [f32; BEAM],
    /// The chance of having remained there, times the minutes since the arrival.
    weighted_elapsed: f32,
}

impl Frame {
    /// Adds a place, in place of the least likely one if it is full.
    #[inline]
    fn offer(&mut self, candidate: Option<Candidate>, best: &mut f32) {
        let Some(candidate) = candidate else { return };
        let chance = candidate.chance;
        let slot = if self.len < BEAM {
            self.len += 1;
            self.len - 1
        } else {
            let least = greatest(&self.chances.map(|chance| -chance));
            if self.chances[least] > chance {
                return;
            }
            least
        };
        self.places[slot] = candidate.place;
        self.chances[slot] = chance;
        self.emissions[slot] = candidate.emission;
        self.elapsed[slot] = candidate.weighted_elapsed / chance;
        self.sources[slot] = candidate.sources;
        *best = best.max(chance);
    }

    /// Makes it the same as the frame before, for an observation that only continues the last one.
    fn repeat(&mut self, before: &Self) {
        *self = Self { sources: [[0.0; BEAM]; BEAM], ..*before };
        for slot in 0..self.len {
            self.sources[slot][slot] = 1.0;
        }
    }

    /// Lets its sighting last so many minutes, and scales the chances so that the greatest is one.
    ///
    /// A sighting that lasts has many events. Each repeats the antenna, which is likelier at a place that mostly uses it.
    #[inline]
    fn prolong(&mut self, minutes: f32, context: &Context) {
        if minutes > 0.0 && self.len > 1 {
            let inertia = context.learned.inertia_after(REPEAT_MINUTES);
            let likeliest = self.emissions[greatest(&self.emissions[..self.len])];
            let repeats = |emission: f32| inertia + (1.0 - inertia) * emission;
            for slot in 0..self.len {
                let odds = repeats(self.emissions[slot]) / repeats(likeliest);
                self.chances[slot] =
                    (self.chances[slot] * odds.powf(minutes / REPEAT_MINUTES)).max(CHANCE_MIN);
            }
        }
        let best = self.chances[greatest(&self.chances[..self.len])];
        for slot in 0..self.len {
            self.chances[slot] /= best;
            self.elapsed[slot] += minutes;
        }
    }
}

/// What all steps from one observation to the next have in common.
struct Transition<'day> {
    counts: &'day Counts,
    before: &'day Frame,
    gap: f32,
    band: Band,
    /// The chance of going to a new place.
    novelty: f32,
    /// For each place of the frame before: the chance of being there and remaining, and that of being there and leaving.
    remains: [f32; BEAM],
    leaves: [f32; BEAM],
    all_leaving: f32,
    /// Where these places are, coordinate by coordinate, so that the processor takes several at once.
    coordinates: [[f32; BEAM]; 3],
    beyond_m: [f32; BEAM],
    /// The chance that inertia repeats the antenna, and the same if it was repeated and else zero.
    inertia: f32,
    repeat: f32,
}

impl<'day> Transition<'day> {
    #[inline]
    fn new(
        [last, next]: [&Observation; 2],
        before: &'day Frame,
        (counts, context): (&'day Counts, &Context),
    ) -> Self {
        let gap = (next.first - last.last).max(GAP_MIN);
        let band = counts.band(next.band);
        let earlier = (next.band != last.band).then(|| counts.band(last.band));
        let [mut remains, mut leaves, mut beyond_m] = [[0.0; BEAM]; 3];
        let mut coordinates = [[0.0; BEAM]; 3];
        for slot in 0..before.len.min(BEAM) {
            // The longer a run has lasted, the longer it will go on. So its chance does not depend on its number of sightings.
            let place = before.places[slot];
            let usual = counts.usual_minutes(place) + before.elapsed[slot];
            let mut share = usual / (usual + gap);
            if let Some(earlier) = &earlier {
                let occupancy = |band| counts.occupancy(place, band) + OCCUPANCY_MIN * band.away;
                // A habit calls somebody away only as far as the home is near: a guest far away stays for the night.
                let to_home = counts
                    .leading_antenna(place)
                    .squared_distance(counts.leading_antenna(Month::HOME));
                share *=
                    1.0 - (1.0 - occupancy(&band) / occupancy(earlier)).max(0.0) / too_far(to_home);
            }
            remains[slot] = share * before.chances[slot];
            leaves[slot] = (1.0 - share) * before.chances[slot];
            let antenna = counts.leading_antenna(place);
            beyond_m[slot] = antenna.beyond_m;
            for (along, coordinate) in coordinates.iter_mut().zip(antenna.middle.0) {
                along[slot] = coordinate;
            }
        }
        let has_antennas = last.antenna.is_some() && next.antenna.is_some();
        let inertia = if has_antennas { context.learned.inertia_after(gap) } else { 0.0 };
        // Whoever has just left is on the way, and so at a new place.
        let on_the_way = 1.0 / (1.0 + (gap / STAY_MINUTES_MIN).powi(2));
        Self {
            counts,
            before,
            gap,
            band,
            novelty: band.at_new_place.max(on_the_way),
            remains,
            leaves,
            all_leaving: sum(&leaves),
            coordinates,
            beyond_m,
            inertia,
            repeat: if last.antenna == next.antenna { inertia } else { 0.0 },
        }
    }

    /// The chance of each place of the frame before together with `place` and the observed antenna; none if all are
    /// negligible beside the `best` place so far.
    #[inline]
    fn candidate(&self, place: usize, emission: f32, best: f32) -> Option<Candidate> {
        let to = self.counts.leading_antenna(place);
        let occupancy = emission * self.counts.occupancy(place, &self.band);
        let as_new_place = emission * self.novelty * to.area * NEW_PLACE_SPREAD.recip();
        let spacing_squared = to.spacing_m * to.spacing_m;
        let was_at = self.before.places[..self.before.len].iter().position(|from| *from == place);
        // Most places could not matter even at no distance.
        let at_most = (occupancy * spacing_squared + as_new_place) * self.all_leaving;
        if was_at.is_none() && at_most * NEGLIGIBLE < best * spacing_squared {
            return None;
        }
        let per_reach = (to.spacing_m + SPEED_MAX * self.gap).powi(-2);
        let mut sources = [0.0; BEAM];
        for (slot, source) in sources.iter_mut().enumerate() {
            let apart = |axis: usize| (self.coordinates[axis][slot] - to.middle.0[axis]).powi(2);
            let squared =
                squared_way(apart(0) + apart(1) + apart(2), [self.beyond_m[slot], to.beyond_m]);
            let around = squared + spacing_squared;
            let too_fast = 1.0 + (squared * per_reach).powi(2);
            let attraction =
                (occupancy * around + as_new_place) / (around * too_fast * too_far(squared));
            *source = self.leaves[slot] * attraction;
        }
        let (mut chance, mut weighted_elapsed) = (sum(&sources), 0.0);
        if let Some(slot) = was_at {
            let remained = self.remains[slot] * (self.repeat + (1.0 - self.inertia) * emission);
            sources[slot] += remained;
            chance += remained;
            weighted_elapsed = remained * (self.before.elapsed[slot] + self.gap);
        }
        // `max` also replaces a NaN, so the first candidate is always kept and no frame is left as another person had it.
        let chance = chance.max(CHANCE_MIN);
        (chance * NEGLIGIBLE >= best).then_some(Candidate {
            place,
            chance,
            emission,
            sources,
            weighted_elapsed,
        })
    }
}

/// How many times less likely a trip is for its length, which is given as its square.
#[inline]
fn too_far(squared: f32) -> f32 {
    1.0 + squared * LONG_TRIP_M.powi(-2)
}

/// The sum, in pairs, which the processor adds at once.
#[inline]
fn sum(values: &[f32; BEAM]) -> f32 {
    let pair = |slot: usize| values[slot] + values[slot + BEAM / 2];
    (pair(0) + pair(2)) + (pair(1) + pair(3))
}

/// Room for one day after another.
#[derive(Default)]
pub struct Filter {
    /// That of the observation before the day, and then one for each of the day's and for the next night.
    frames: Vec<Frame>,
    /// For each place, whether its leading antenna was seen on this day.
    is_seen_today: Vec<bool>,
}

impl Filter {
    /// Gives the observations of a day their places. The counts must not have that day.
    pub fn draw(
        &mut self,
        observations: &mut [Observation],
        day: Day,
        (counts, context): (&Counts, &Context),
        dice: Dice,
    ) {
        let Day { start, night, .. } = day;
        if self.frames.len() < night - start + 2 {
            self.frames.resize(night - start + 2, Frame::default());
        }
        self.is_seen_today.clear();
        self.is_seen_today.resize(counts.len(), false);
        for antenna in observations[start..night].iter().filter_map(|seen| seen.antenna) {
            self.is_seen_today[antenna] = true;
        }
        let mut last = self.begin(observations, start);
        for (position, next) in observations[start..=night].iter().enumerate() {
            self.forward(position, [&last, next], (counts, context));
            last = *next;
        }
        self.backward(observations, day, context, dice);
    }

    /// Sets the first frame, and returns the observation that it is of.
    fn begin(&mut self, observations: &[Observation], start: usize) -> Observation {
        let frame = &mut self.frames[0];
        (frame.len, frame.chances[0], frame.elapsed) = (1, 1.0, [0.0; BEAM]);
        if let Some(last) = start.checked_sub(1) {
            frame.places[0] = observations[last].place;
            return observations[last];
        }
        // The month begins at home, or now and then where the person is first seen.
        frame.places[0] = Month::HOME;
        let first_seen = observations.iter().find_map(|seen| seen.antenna);
        if let Some(place) = first_seen.filter(|place| *place != Month::HOME) {
            (frame.len, frame.places[1], frame.chances[1]) = (2, place, AWAY_BY_NIGHT);
        }
        Observation { first: 0.0, last: 0.0, antenna: None, ..observations[0] }
    }

    /// Fills the frame after the one at `position`.
    #[inline]
    fn forward(
        &mut self,
        position: usize,
        [last, next]: [&Observation; 2],
        (counts, context): (&Counts, &Context),
    ) {
        let [before, frame] = &mut self.frames[position..position + 2] else { return };
        if next.is_continuation {
            frame.repeat(before);
            return frame.prolong(next.last - last.last, context);
        }
        let transition = Transition::new([last, next], before, (counts, context));
        let mut best = 0.0;
        frame.len = 0;
        if let Some(antenna) = next.antenna {
            for link in counts.links(antenna) {
                if self.is_seen_today[link.place] || counts.is_known(link.place) {
                    // A sighting that lasts may yet make an unlikely place the likeliest.
                    let rival = if next.last - next.first < REPEAT_MINUTES { best } else { 0.0 };
                    frame.offer(
                        transition.candidate(link.place, counts.emission(link), rival),
                        &mut best,
                    );
                }
            }
        } else {
            // A silent night is spent at home, or where the person may have been last.
            let others = before.places[..before.len].iter().filter(|place| **place != Month::HOME);
            for &place in std::iter::once(&Month::HOME).chain(others) {
                frame.offer(transition.candidate(place, 1.0, best), &mut best);
            }
        }
        frame.prolong(next.last - next.first, context);
    }

    /// Draws the places from the night back to the start. A night has no evidence of its own, so it gets its likeliest place.
    fn backward(&self, observations: &mut [Observation], day: Day, context: &Context, dice: Dice) {
        let Day { start, night, sweep } = day;
        let frame_of = |position: usize| &self.frames[position - start + 1];
        let mut slot = greatest(&frame_of(night).chances[..frame_of(night).len]);
        observations[night].place = if night + 1 == observations.len() {
            frame_of(night).places[slot]
        } else {
            // The next day draws it, and first takes its old place out of the counts.
            observations[night].place
        };
        for position in (start..night).rev() {
            let (frame, later) = (frame_of(position), frame_of(position + 1));
            let (sources, emission) = (&later.sources[slot][..frame.len], later.emissions[slot]);
            let seen = observations[position];
            slot = if frame.len == 1 || seen.antenna.is_none() {
                greatest(sources)
            } else {
                let about =
                    (step_of(seen.first) * BEAM + position % BEAM) * index(SWEEPS) + index(sweep);
                draw(sources, dice.uniforms(Decision::Place, about)[0])
            };
            let place = frame.places[slot];
            observations[position].place = place;
            let next = &mut observations[position + 1];
            if next.antenna.is_some() {
                let is_repeat = next.antenna == seen.antenna && next.place == place;
                let inertia = context.learned.inertia_after(next.first - seen.last);
                let anew = (1.0 - inertia) * emission;
                let of_first_event = if is_repeat { anew / (inertia + anew) } else { 1.0 };
                next.evidence =
                    of_first_event + (next.last - next.first) / REPEAT_MINUTES * (1.0 - inertia);
            }
        }
    }
}
