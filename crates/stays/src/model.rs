//! The steps of the model in their order, and what goes in and comes out.

pub mod home;
pub mod placement;
pub mod places;
pub mod runs;
pub mod stays;
pub mod times;
pub mod trips;
pub mod workplace;

use std::sync::Arc;

use self::home::Home;
use self::placement::Placement;
use self::places::{Place, PlaceSampler};
use self::runs::{Pass, Run};
use self::stays::Stay;
use self::trips::Trip;
use self::workplace::Workplace;
use crate::calendar::{Calendar, Clock};
use crate::learned::Learned;
use crate::lengths;
use crate::network::Network;
use crate::numbers::Dice;

/// Events at one antenna, each under ten minutes after the last.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sighting {
    /// The step of the first event, on the [`Calendar`].
    pub first: usize,
    /// The step of the last event.
    pub last: usize,
    /// The number of the antenna in the [`Network`].
    pub antenna: u32,
}

/// All that the model knows of one person.
#[derive(Clone, Copy)]
pub struct Phone<'month> {
    /// In order of time; two of them share one step at most.
    pub sightings: &'month [Sighting],
    /// The usual home that these sightings show.
    pub home: Home,
    /// The person's secret random number.
    pub token: u32,
    /// What [`Model::pack_placement`] gave for the same sightings, home and token; empty if that is not known.
    pub placement: &'month [u64],
}

/// What was inferred of one person.
#[derive(Default)]
pub struct Month {
    /// The home first.
    pub places: Vec<Place>,
    /// In order of time; they do not overlap.
    pub stays: Vec<Stay>,
    /// In order of time.
    pub passes: Vec<Pass>,
    /// In order of time.
    pub trips: Vec<Trip>,
    /// The place of work or study.
    pub workplace: Option<Workplace>,
    pub(crate) runs: Vec<Run>,
}

impl Month {
    /// The position of the home among the places.
    pub const HOME: usize = 0;
}

/// The public facts and released values that stays are inferred with.
pub struct Context {
    pub network: Arc<Network>,
    pub calendar: Arc<Calendar>,
    pub learned: Learned,
    /// It runs as outings begin.
    pub outings: Clock,
    /// It runs as phones are used.
    pub phone_use: Clock,
    pub densities: lengths::Densities,
    /// See [`Learned::crossing`].
    pub crossing: f32,
}

/// Infers one person after another. Its lists are only room to work in, and are emptied for each.
pub struct Model {
    pub(crate) context: Context,
    sampler: PlaceSampler,
    placement: Placement,
    month: Month,
}

impl Model {
    /// The model of a network over some days, with what was learned of it.
    #[must_use]
    pub fn new(network: Arc<Network>, calendar: Arc<Calendar>, learned: &Learned) -> Self {
        let sampler = PlaceSampler::new(&network, learned);
        let outings = Clock::new(&calendar, &learned.outings_by_hour);
        let phone_use = Clock::new(&calendar, &learned.use_by_hour);
        let densities = lengths::Densities::new(&learned.lengths);
        let crossing = learned.crossing();
        let context = Context {
            crossing,
            network,
            calendar,
            learned: learned.clone(),
            outings,
            phone_use,
            densities,
        };
        Self { context, sampler, placement: Placement::default(), month: Month::default() }
    }

    /// The month of the person who was inferred last.
    #[must_use]
    pub const fn month(&self) -> &Month {
        &self.month
    }

    /// Appends the places and spans of the person who was inferred last. With these, another model of the same days and
    /// the same [`Learned::of_placement`] infers the person several times as fast, and finds what it would without them.
    pub fn pack_placement(&self, words: &mut Vec<u64>) {
        self.placement.pack(words);
    }

    /// Infers the month of a person. Somebody who was never seen has no stay.
    pub fn infer(&mut self, phone: Phone<'_>) -> &Month {
        let (context, month, dice) = (&self.context, &mut self.month, Dice { token: phone.token });
        let placement = &mut self.placement;
        if placement.unpack(phone.placement).is_none() {
            self.sampler.assign(phone, context, placement);
        }
        month.places.clear();
        let sampled = placement.places.iter();
        month.places.extend(sampled.map(|place| Place::new(place, &context.network, dice)));
        runs::find(&placement.spans, &month.places, context, &mut month.runs);
        stays::draw(month, context, dice);
        times::settle(month, context, dice);
        trips::find(month, context);
        month.workplace = Workplace::of(month, context);
        month
    }
}
