//! Learns what depends on the network, from noisy sums over people.
//!
//! There are three rounds, and each uses what those before it have learned. In each, a person adds one vector to each
//! [`Aggregate`] of the round. The caller clips these to a norm of one, adds them up and adds noise; this module never sees
//! an exact sum. Where noise outweighs a sum, the prior remains.
//!
//! Guarantee: a person's vectors depend on that person's sightings, on public facts and on [`Learned`] alone.

mod histogram;
mod lengths;
mod radio;
mod smoothing;
mod stopping;
mod thinning;
mod travel;

use serde::{Deserialize, Serialize};

use crate::calendar::Calendar;
use crate::learned::Learned;
use crate::model::places::Place;
use crate::model::{Model, Phone};
use crate::network::Network;

/// One pass over the people.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Round {
    /// Reads the sightings alone.
    Sightings,
    /// Reads the runs that the measured overlap gives.
    Runs,
    /// Tests the weights that all other values give.
    Thinning,
}

impl Round {
    /// In their order.
    pub const ALL: [Self; 3] = [Self::Sightings, Self::Runs, Self::Thinning];

    /// What it measures.
    #[must_use]
    pub const fn aggregates(self) -> &'static [Aggregate] {
        match self {
            Self::Sightings => &[Aggregate::Overlap, Aggregate::PhoneUse],
            Self::Runs => &[Aggregate::Travel, Aggregate::Lengths, Aggregate::Stopping],
            Self::Thinning => &[Aggregate::Thinning],
        }
    }
}

/// A sum of one vector for each person.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Aggregate {
    /// Which antennas serve a resting phone.
    Overlap,
    /// How often phones are used.
    PhoneUse,
    /// How fast people travel, and at which hours they go out.
    Travel,
    /// The spans of runs and the silences around them.
    Lengths,
    /// Who stops in each district and at each mast, and who only passes.
    Stopping,
    /// What busy phones lose with part of their events, and what the weights put back.
    Thinning,
}

impl Aggregate {
    /// Its percentage of the budget for learning. Those of all rounds add up to 100.
    #[must_use]
    pub const fn percent(self) -> u64 {
        match self {
            Self::Overlap | Self::PhoneUse | Self::Travel => 10,
            Self::Stopping | Self::Lengths => 25,
            Self::Thinning => 20,
        }
    }

    /// The coordinates of its vectors, in a network of so many masts.
    #[must_use]
    pub const fn coordinates(self, masts: usize) -> usize {
        match self {
            Self::Overlap => radio::OVERLAP_COORDINATES,
            Self::PhoneUse => radio::USE_COORDINATES,
            Self::Travel => travel::COORDINATES,
            Self::Lengths => lengths::COORDINATES,
            Self::Stopping => stopping::coordinates(masts),
            Self::Thinning => thinning::COORDINATES,
        }
    }

    /// Whether a sum of so many coordinates is one of this aggregate, in some network.
    #[must_use]
    pub const fn may_have(self, coordinates: usize) -> bool {
        coordinates == self.coordinates(coordinates / stopping::coordinates(1))
    }
}

/// One person's vector, as its coordinates that are not zero: each position once, with its value.
pub type Vector = Vec<(usize, f32)>;

/// A sum of people's vectors with its noise.
#[derive(Clone, Debug)]
pub struct NoisySum {
    /// One for each coordinate.
    pub values: Vec<f32>,
    /// The standard deviation of the noise on each.
    pub sigma: f32,
}

/// The vectors of a person in [`Round::Sightings`], which needs no model.
#[must_use]
pub fn vectors_of_sightings(
    sightings: &[crate::Sighting],
    network: &Network,
    calendar: &Calendar,
) -> Vec<Vector> {
    vec![radio::overlap(sightings, network, calendar), radio::phone_use(sightings, calendar)]
}

/// The vectors of a person, one for each aggregate of a round. `district_of` is none for a place at which the person
/// is no visitor.
pub fn vectors(
    round: Round,
    model: &mut Model,
    phone: Phone<'_>,
    district_of: &dyn Fn(&Place) -> Option<u16>,
) -> Vec<Vector> {
    match round {
        Round::Sightings => {
            vectors_of_sightings(phone.sightings, &model.context.network, &model.context.calendar)
        }
        Round::Runs => {
            model.infer(phone);
            let (month, context) = (model.month(), &model.context);
            vec![
                travel::vector(month, context),
                lengths::vector(month),
                stopping::vector(month, context),
            ]
        }
        Round::Thinning => vec![thinning::vector(model, phone, district_of)],
    }
}

impl Learned {
    /// Takes in the noisy sum of an aggregate. A place gets a value of its own only if it clearly has `floor` people.
    pub fn update(&mut self, aggregate: Aggregate, sum: &NoisySum, floor: u32) {
        match aggregate {
            Aggregate::Overlap => radio::learn_overlap(self, sum),
            Aggregate::PhoneUse => radio::learn_phone_use(self, sum),
            Aggregate::Travel => travel::learn(self, sum),
            Aggregate::Lengths => lengths::learn(self, sum),
            Aggregate::Stopping => stopping::learn(self, sum, floor),
            Aggregate::Thinning => thinning::learn(self, sum),
        }
    }
}
