//! Draws the places of one day by forward filtering and backward sampling.
//!
//! Forwards, each observation gets a frame with its likeliest places, and the filter notes which part of each one's chance
//! came from each place of the frame before: its *sources*. Backwards, each place is drawn among the sources of the next.

use std::hint::select_unpredictable;

use wide::f32x4;

use super::Observation;
use super::candidates::{CandidateLists, Candidates, LANES};
use super::counts::{Band, Counts};
use super::frame::{BEAM, Frame, Slot};
use super::transition::{Arrival, Transition};
use crate::calendar::step_of;
use crate::learned::Learned;
use crate::model::Month;
use crate::numbers::{Decision, Dice, draw, greatest, index, number};
use crate::parameters::{AWAY_BY_NIGHT, REPEAT_MINUTES, SWEEPS};

/// A place is dropped if a candidate before it is so many times as likely.
const NEGLIGIBLE: f32 = 3e3;

/// The observations from `start` to the one before the next `night`.
#[derive(Clone, Copy)]
pub struct Day {
    pub start: usize,
    pub night: usize,
    pub sweep: u32,
}

/// Room for one day after another.
#[derive(Default)]
pub struct Filter {
    /// That of the observation before the day, and then one for each of the day's and for the next night.
    frames: Vec<Frame>,
    candidates: CandidateLists,
    step: Step,
}

/// Room for the step from one frame to the next.
#[derive(Default)]
struct Step {
    transition: Transition,
    /// Those of the whole day: for each group of candidates, one entry for each place of the frame before.
    sources: Vec<f32x4>,
    /// How many of these the day has filled.
    sources_used: usize,
    /// One for each group of candidates.
    arrivals: Vec<Arrival>,
    /// The positions of the candidates that are not negligible.
    contenders: Vec<u32>,
}

impl Filter {
    /// Forgets everything, for a person with so many antennas.
    pub fn start(&mut self, antennas: usize) {
        self.candidates.start(antennas);
    }

    /// Gives the observations of a day their places. The counts must not have that day.
    pub fn draw(
        &mut self,
        observations: &mut [Observation],
        day: Day,
        (counts, learned): (&Counts, &Learned),
        dice: Dice,
    ) {
        let Day { start, night, .. } = day;
        if self.frames.len() < night - start + 2 {
            self.frames.resize(night - start + 2, Frame::default());
        }
        self.candidates.begin_day(&observations[start..night]);
        self.step.sources_used = 0;
        let first = self.begin(observations, start);
        let (mut last, mut band) = (&first, counts.band(first.band));
        for (position, next) in observations[start..=night].iter().enumerate() {
            let earlier = band;
            if next.band != band.number {
                band = counts.band(next.band);
            }
            self.forward(position, [last, next], [&earlier, &band], (counts, learned));
            last = next;
        }
        self.backward(observations, day, learned, dice);
    }

    /// Sets the first frame, and returns the observation that it is of.
    fn begin(&mut self, observations: &[Observation], start: usize) -> Observation {
        let frame = &mut self.frames[0];
        let slot = |place, chance| Slot { place, chance, ..Slot::default() };
        frame.clear();
        if let Some(last) = start.checked_sub(1) {
            frame.offer(slot(observations[last].place, 1.0));
            return observations[last];
        }
        // The month begins at home, or now and then where the person is first seen.
        frame.offer(slot(Month::HOME, 1.0));
        let first_seen = observations.iter().find_map(|seen| seen.antenna);
        if let Some(place) = first_seen.filter(|place| *place != Month::HOME) {
            frame.offer(slot(place, AWAY_BY_NIGHT));
        }
        Observation { first: 0.0, last: 0.0, antenna: None, ..observations[0] }
    }

    /// Fills the frame after the one at `position`.
    #[inline]
    fn forward(
        &mut self,
        position: usize,
        [last, next]: [&Observation; 2],
        bands @ [_, band]: [&Band; 2],
        (counts, learned): (&Counts, &Learned),
    ) {
        let [before, frame] = &mut self.frames[position..position + 2] else { return };
        if next.is_continuation {
            *frame = *before;
            return frame.prolong(next.last - last.last, 1.0, learned);
        }
        self.step.transition.set([last, next], bands, before, (counts, learned));
        let candidates = if let Some(antenna) = next.antenna {
            self.candidates.of_antenna(antenna, band, counts)
        } else {
            // A silent night is spent at home, or where the person may have been last.
            let others =
                before.slots().iter().map(|slot| slot.place).filter(|place| *place != Month::HOME);
            self.candidates.of_night(std::iter::once(Month::HOME).chain(others), band, counts)
        };
        // A sighting that lasts may yet make an unlikely place the likeliest.
        let minutes = next.last - next.first;
        let best =
            self.step.fill(frame, candidates, before.slots().len(), minutes >= REPEAT_MINUTES);
        frame.prolong(minutes, best, learned);
    }

    /// Draws the places from the night back to the start. A night has no evidence of its own, so it gets its likeliest place.
    fn backward(&self, observations: &mut [Observation], day: Day, learned: &Learned, dice: Dice) {
        let Day { start, night, sweep } = day;
        let frame_of = |position: usize| &self.frames[position - start + 1];
        let mut slot = frame_of(night).likeliest();
        // Any other night is drawn with the next day, which first takes its old place out of the counts.
        if night + 1 == observations.len() {
            observations[night].place = frame_of(night).slots()[slot].place;
        }
        for position in (start..night).rev() {
            let (frame, later) = (frame_of(position), frame_of(position + 1));
            let [seen, next] = &mut observations[position..position + 2] else { return };
            let (origins, reached) = (frame.slots().len(), later.slots()[slot]);
            if origins == 1 {
                slot = 0;
            } else if !next.is_continuation {
                let sources = &self.step.sources_of(later, &reached, origins)[..origins];
                let about =
                    (step_of(seen.first) * BEAM + position % BEAM) * index(SWEEPS) + index(sweep);
                slot = match seen.antenna {
                    None => greatest(sources),
                    Some(_) => draw(sources, dice.uniforms(Decision::Place, about)[0]),
                };
            }
            Slot { place: seen.place, link: seen.link, .. } = frame.slots()[slot];
            if next.antenna.is_some() {
                let is_repeat = next.antenna == seen.antenna && next.place == seen.place;
                let inertia = learned.inertia_after(next.first - seen.last);
                let anew = (1.0 - inertia) * reached.emission;
                let of_first_event = select_unpredictable(is_repeat, anew / (inertia + anew), 1.0);
                next.evidence =
                    of_first_event + (next.last - next.first) / REPEAT_MINUTES * (1.0 - inertia);
            }
        }
    }
}

impl Step {
    /// Replaces the places of a frame by the likeliest candidates, given so many `origins`. Returns the greatest chance.
    #[inline]
    fn fill(
        &mut self,
        frame: &mut Frame,
        candidates: Candidates<'_>,
        origins: usize,
        keeps_unlikely: bool,
    ) -> f32 {
        let Candidates { groups, len } = candidates;
        frame.first_source = self.sources_used;
        self.sources_used += groups.len() * origins;
        if self.sources.len() < self.sources_used {
            self.sources.resize(self.sources_used, f32x4::ZERO);
        }
        if self.arrivals.len() < groups.len() {
            self.arrivals.resize(groups.len(), Arrival::default());
            self.contenders.resize(groups.len() * LANES, 0);
        }
        let (mut best, mut contenders) = (0.0_f32, 0);
        let margin = if keeps_unlikely { f32::INFINITY } else { NEGLIGIBLE };
        for (position, (group, arrival)) in groups.iter().zip(&mut self.arrivals).enumerate() {
            if position > 0 && !self.transition.may_reach(group, best / margin) {
                continue;
            }
            let sources = &mut self.sources[frame.first_source + position * origins..][..origins];
            *arrival = self.transition.arrive(group, sources);
            for (candidate, chance) in (position * LANES..).zip(arrival.chance.to_array()) {
                // No branch, since which candidates are kept cannot be predicted.
                self.contenders[contenders] = number(candidate);
                contenders += usize::from(chance * margin >= best && candidate < len);
                best = select_unpredictable(chance > best, chance, best);
            }
        }
        frame.clear();
        for &candidate in &self.contenders[..contenders] {
            let (position, lane) = (index(candidate) / LANES, index(candidate) % LANES);
            let (group, arrival) = (&groups[position], &self.arrivals[position]);
            let chance = arrival.chance.as_array()[lane];
            frame.offer(Slot {
                place: index(group.places[lane]),
                link: group.links[lane],
                candidate,
                chance,
                emission: group.emission.as_array()[lane],
                elapsed: arrival.weighted_elapsed.as_array()[lane] / chance,
            });
        }
        best
    }

    /// The part of the chance of a frame's `slot` that came from each of so many `origins`.
    #[inline]
    fn sources_of(&self, frame: &Frame, slot: &Slot, origins: usize) -> [f32; BEAM] {
        let (group, lane) = (index(slot.candidate) / LANES, index(slot.candidate) % LANES);
        let of_group = &self.sources[frame.first_source + group * origins..][..origins];
        let mut sources = [0.0; BEAM];
        for (source, of_lanes) in sources.iter_mut().zip(of_group) {
            *source = of_lanes.as_array()[lane];
        }
        sources
    }
}
