//! The likeliest places of one observation, given those before it.

use crate::learned::Learned;
use crate::parameters::REPEAT_MINUTES;

/// The likeliest places that are kept of each observation.
pub const BEAM: usize = 8;

/// The least chance of a place, so that some path always remains.
pub const CHANCE_MIN: f32 = 1e-30;

/// One likely place.
#[derive(Clone, Copy, Default)]
pub struct Slot {
    pub place: usize,
    /// The position of its link to the observed antenna.
    pub link: u32,
    /// Its position among the candidates of the observation.
    pub candidate: u32,
    pub chance: f32,
    pub emission: f32,
    /// The mean minutes for which the person has been there, if they are.
    pub elapsed: f32,
}

#[derive(Clone, Copy, Default)]
pub struct Frame {
    slots: [Slot; BEAM],
    len: usize,
    /// Where the filter keeps the sources of its candidates.
    pub first_source: usize,
}

impl Frame {
    #[inline]
    pub fn slots(&self) -> &[Slot] {
        &self.slots[..self.len]
    }

    #[inline]
    pub const fn clear(&mut self) {
        self.len = 0;
    }

    /// Adds a place, in place of the least likely one if it is full.
    #[inline]
    pub fn offer(&mut self, slot: Slot) {
        if self.len < BEAM {
            self.slots[self.len] = slot;
            self.len += 1;
        } else {
            let least = self.first_with_greatest(|slot| -slot.chance);
            if self.slots[least].chance <= slot.chance {
                self.slots[least] = slot;
            }
        }
    }

    /// The position of the likeliest place.
    pub fn likeliest(&self) -> usize {
        self.first_with_greatest(|slot| slot.chance)
    }

    #[inline]
    fn first_with_greatest(&self, value: impl Fn(&Slot) -> f32) -> usize {
        let mut greatest = (0, f32::NEG_INFINITY);
        for candidate in self.slots().iter().map(value).enumerate() {
            greatest =
                std::hint::select_unpredictable(candidate.1 > greatest.1, candidate, greatest);
        }
        greatest.0
    }

    /// Lets its sighting last so many minutes, and scales the chances so that the greatest is one; that was `best`.
    #[inline]
    pub fn prolong(&mut self, minutes: f32, mut best: f32, learned: &Learned) {
        if minutes > 0.0 && self.len > 1 {
            self.repeat_antenna(minutes, learned);
            best = self.slots[self.likeliest()].chance;
        }
        for slot in &mut self.slots[..self.len] {
            slot.chance /= best;
            slot.elapsed += minutes;
        }
    }

    /// A sighting that lasts has many events. Each repeats the antenna, which is likelier at a place that mostly uses it.
    fn repeat_antenna(&mut self, minutes: f32, learned: &Learned) {
        let inertia = learned.inertia_after(REPEAT_MINUTES);
        let repeats = |slot: &Slot| inertia + (1.0 - inertia) * slot.emission;
        let likeliest = repeats(&self.slots[self.first_with_greatest(|slot| slot.emission)]);
        for slot in &mut self.slots[..self.len] {
            let odds = repeats(slot) / likeliest;
            slot.chance = (slot.chance * odds.powf(minutes / REPEAT_MINUTES)).max(CHANCE_MIN);
        }
    }
}
