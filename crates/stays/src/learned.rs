//! What the model has learned of one network, and what it assumes until then.

use serde::{Deserialize, Serialize};

use crate::kind::{Kind, Way};
use crate::lengths::{ByLength, CLASSES, middle, width};
use crate::network::Antenna;
use crate::network::ranks::{RANK_CLASSES, ranks_in};
use crate::numbers::{float, floor, index, quantile};
use crate::parameters::{
    LENGTH_EDGES, PRIOR_HALF_HOURS, PRIOR_INERTIA, PRIOR_LENGTH_SPREAD, PRIOR_PACE, PRIOR_PASSES,
    PRIOR_PASSES_BY_WAY, PRIOR_SAME_ANTENNA, PRIOR_SLOWNESS, PRIOR_STAY_MINUTES,
    PRIOR_UNSEEN_SCALE, STOP_MINUTES,
};
use crate::unseen_scale::UnseenScale;

/// The edges of the classes of gaps, in minutes, by which inertia is measured.
const GAP_EDGES: [f32; 2] = [30.0, 90.0];
pub const GAP_CLASSES: usize = GAP_EDGES.len() + 1;

/// The mean half-hours of use a day that stand for the classes of phones; each is √2 times the last.
pub const USE_CLASSES: usize = 14;

#[inline]
pub fn gap_class(minutes: f32) -> usize {
    GAP_EDGES.iter().filter(|edge| minutes >= **edge).count()
}

/// The half-hours of use a day at a position among the classes of phones, from 0 to [`USE_CLASSES`].
pub fn half_hours_at(position: f32) -> f32 {
    48.0 * ((position - float(USE_CLASSES)) / 2.0).exp2()
}

pub fn use_class(half_hours: f32) -> usize {
    floor(float(USE_CLASSES) + 2.0 * (half_hours / 48.0).log2()).min(USE_CLASSES - 1)
}

/// What depends on the network. Every value is the prior, or follows from noisy sums alone.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Learned {
    /// The chance that a resting phone's antenna on another night has a rank of each class among this one's neighbours.
    pub(crate) overlap: [f32; RANK_CLASSES],
    /// The chance that it keeps its antenna by inertia, for each class of gaps.
    pub(crate) inertia: [f32; GAP_CLASSES],
    /// The share of phones in each class of use.
    pub(crate) phone_use: [f32; USE_CLASSES],
    /// How much phones are used in each hour, as a share of the busiest.
    pub(crate) use_by_hour: [f32; 24],
    /// The minutes of a trip over the root of its kilometres.
    pub(crate) slowness: f32,
    /// How many outings begin in each hour, as a share of the busiest.
    pub(crate) outings_by_hour: [f32; 24],
    /// The mean root of the spacing, in kilometres, at the places that people pass.
    pub(crate) root_of_spacing: f32,
    /// For each kind of run, the chance of each class of length.
    pub(crate) lengths: [ByLength; Kind::COUNT],
    /// A letter for each district that has a mast in the month, up to the last with a level: see [`Self::stopping_at`].
    pub(crate) stopping_by_district: String,
    /// The same for each mast.
    pub(crate) stopping_by_mast: String,
    /// How far the weights are right.
    pub unseen_scale: UnseenScale,
    /// The unseen trips of 2 km or more for each seen one, before they are scaled; none if noise hides it.
    pub(crate) unseen_trips: Option<f32>,
}

/// The letter of a place at which people stop as often as usual. Two letters earlier, they stop half as often.
pub const USUAL_STOPPING: u8 = b'm';

/// The mark of a place with too few people for a level of its own.
pub const AS_AROUND: u8 = b'.';

impl Default for Learned {
    /// The prior.
    fn default() -> Self {
        let of_class = |class| ranks_in(class).map(|rank| float(rank + 1).powi(-2)).sum();
        let mut overlap: [f32; RANK_CLASSES] = std::array::from_fn(of_class);
        overlap[0] = 0.0;
        overlap = normalised(overlap).map(|share| share * (1.0 - PRIOR_SAME_ANTENNA));
        overlap[0] = PRIOR_SAME_ANTENNA;
        let phones = |class: usize| log_normal(half_hours_at(float(class) + 0.5), PRIOR_HALF_HOURS);
        Self {
            overlap,
            inertia: PRIOR_INERTIA,
            phone_use: normalised(std::array::from_fn(phones)),
            slowness: PRIOR_SLOWNESS,
            outings_by_hour: PRIOR_PACE,
            use_by_hour: PRIOR_PACE.map(f32::sqrt),
            root_of_spacing: 1.0,
            lengths: prior_lengths(PRIOR_SLOWNESS),
            stopping_by_district: String::new(),
            stopping_by_mast: String::new(),
            unseen_scale: PRIOR_UNSEEN_SCALE,
            unseen_trips: None,
        }
    }
}

impl Learned {
    /// The values on which a person's places depend, with the prior for all others.
    #[must_use]
    pub fn of_placement(&self) -> Self {
        Self { overlap: self.overlap, inertia: self.inertia, ..Self::default() }
    }

    /// The same for another month, whose masts have other numbers.
    #[must_use]
    pub fn without_masts(self) -> Self {
        Self { stopping_by_district: String::new(), stopping_by_mast: String::new(), ..self }
    }

    /// The share of the trips of 2 km or more that left no trace; none if noise hides it.
    #[must_use]
    pub fn share_of_trips_unseen(&self) -> Option<f32> {
        let unseen = self.unseen_scale.trips * self.unseen_trips?;
        Some(unseen / (1.0 + unseen))
    }

    /// How far a resting phone's antennas are spread, where one is a phone that always keeps the same.
    ///
    /// The first n antennas around a place cover n times the area of one, so this is the mean of √n.
    #[must_use]
    pub fn blur(&self) -> f32 {
        let of_class = |class| ranks_in(class).map(|rank| float(rank + 1).sqrt()).sum::<f32>();
        let chances = self.overlap_of_antenna().into_iter().enumerate();
        chances.map(|(class, chance)| chance * of_class(class)).sum()
    }

    /// The mean half-hours from 06:00 to 22:00 in which a phone is used.
    #[must_use]
    pub fn half_hours_by_day(&self) -> f32 {
        let by_day =
            self.use_by_hour[6..22].iter().sum::<f32>() / self.use_by_hour.iter().sum::<f32>();
        let classes = self.phone_use.iter().enumerate();
        by_day
            * classes.map(|(class, share)| share * half_hours_at(float(class) + 0.5)).sum::<f32>()
    }

    /// The minutes that crossing the area of a place's antennas takes, over the root of their spacing in kilometres.
    ///
    /// Nearly all brief runs on the way at a place without other stays are such crossings, so it is their median length.
    /// Longer runs are left out, or a network that seldom sees a phone in motion would take whole visits for crossings.
    pub(crate) fn crossing(&self) -> f32 {
        let lengths = &self.lengths[Kind::PASSING.position()];
        let brief = &lengths[..LENGTH_EDGES.partition_point(|edge| *edge < STOP_MINUTES)];
        let position = quantile(brief, brief.iter().sum::<f32>() / 2.0);
        let class = floor(position).min(CLASSES - 1);
        (LENGTH_EDGES[class] + (position - float(class)) * width(class)) / self.root_of_spacing
    }

    /// For each class of ranks, the chance that a place uses one particular antenna of it.
    pub(crate) fn overlap_of_antenna(&self) -> [f32; RANK_CLASSES] {
        std::array::from_fn(|class| self.overlap[class] / float(ranks_in(class).len()))
    }

    #[inline]
    pub(crate) fn inertia_after(&self, minutes: f32) -> f32 {
        self.inertia[gap_class(minutes)]
    }

    /// The chance of a stop at an antenna, over the usual one: the level of its mast, or else that of its district.
    #[inline]
    pub(crate) fn stopping_at(&self, antenna: &Antenna) -> f32 {
        let Some(mast) = antenna.mast else { return 1.0 };
        let letters = [
            self.stopping_by_mast.as_bytes().get(index(mast)),
            self.stopping_by_district.as_bytes().get(index(antenna.district)),
        ];
        let letter = letters.into_iter().flatten().find(|letter| **letter != AS_AROUND);
        letter.map_or(1.0, |letter| {
            std::f32::consts::SQRT_2.powi(i32::from(*letter) - i32::from(USUAL_STOPPING))
        })
    }
}

/// The shares of some weights.
pub fn normalised<const N: usize>(weights: [f32; N]) -> [f32; N] {
    let sum: f32 = weights.iter().sum();
    weights.map(|weight| weight / sum)
}

/// The density of the logarithm of a value with this median, up to a factor.
fn log_normal(value: f32, median: f32) -> f32 {
    (-0.5 * ((value / median).ln() / PRIOR_LENGTH_SPREAD).powi(2)).exp()
}

/// For each kind of run, a mixture of stays and of passes that take about `pass_minutes`.
pub fn prior_lengths(pass_minutes: f32) -> [ByLength; Kind::COUNT] {
    let around = |median: f32| -> ByLength {
        let chance = |class| log_normal(middle(class), median) * width(class) / middle(class);
        normalised(std::array::from_fn(chance))
    };
    std::array::from_fn(|kind| {
        let (history, way) = (kind / Way::COUNT, kind % Way::COUNT);
        let (passes, stays) = (around(pass_minutes), around(PRIOR_STAY_MINUTES[history]));
        let odds = PRIOR_PASSES[history] * PRIOR_PASSES_BY_WAY[way];
        normalised(std::array::from_fn(|class| odds * passes[class] + stays[class]))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn visits_on_the_way_do_not_lengthen_a_crossing() {
        for visits in [0.0, 0.4, 0.9] {
            let (mut learned, mut lengths) = (Learned::default(), [0.0; CLASSES]);
            // Passes take 4 to 8 minutes, and visits about an hour.
            (lengths[2], lengths[7]) = (1.0 - visits, visits);
            learned.lengths[Kind::PASSING.position()] = lengths;
            assert!((learned.crossing() - 6.0).abs() < 0.01, "{visits}: {}", learned.crossing());
        }
    }
}
