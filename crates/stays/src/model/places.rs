//! Assigns each sighting of a person to a place, with a sticky hidden Markov model whose states are places.
//!
//! A resting phone is served by several antennas, and one antenna serves several places, so no distance can tell them
//! apart. The order of the sightings can. Antennas that alternate at any hour, A B A A B A, are explained best by one place
//! that uses both. A B that fills 09:00 to 17:00 on working days, with A before and after, is a second place.
//!
//! 1. Each night gets an observation without an antenna, at 03:00, so that a silent phone can go home.
//! 2. Each antenna of the person leads one possible place, which may use the antennas around it (`counts`).
//! 3. Each day's places are drawn given the counts of all other days (`filter`, `transition`): blocked Gibbs sampling.
//! 4. Places with the same commonest antenna become one. It lies at the mean of its antennas.
//!
//! Source: Fox, Sudderth, Jordan and Willsky 2011, "A sticky HDP-HMM", for the kind of model.

mod candidates;
mod counts;
mod filter;
mod frame;

mod transition;

use crate::calendar::{Calendar, minute_of};
use crate::geometry::{Centroid, Position};
use crate::learned::Learned;
use crate::model::placement::{Placement, SampledPlace, Span};
use crate::model::{Context, Month, Phone, Sighting};
use crate::network::Network;
use crate::network::ranks::RANK_CLASSES;
use crate::numbers::{Dice, float, index, number};
use crate::parameters::{STEP_MINUTES, SWEEPS};
use counts::Counts;
use filter::Filter;

/// A place of one person.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Place {
    /// The antenna that serves it most.
    pub antenna: u32,
    /// The mean of its antennas, from which distances are measured; none outside the geography and abroad.
    pub mean: Option<Position>,
    /// A point that is drawn around the mean, by which the place gets its zone.
    pub position: Option<Position>,
}

impl Place {
    /// A sampled place, with a point that is drawn around its mean.
    pub(crate) fn new(sampled: &SampledPlace, network: &Network, dice: Dice) -> Self {
        let SampledPlace { antenna, antennas, mean } = *sampled;
        let mean = network.middle(antenna).map(|middle| mean.unwrap_or(middle));
        let position = mean.map(|mean| network.scattered(mean, (antenna, antennas), dice));
        Self { antenna, mean, position }
    }

    /// The metres to another place.
    #[inline]
    pub(crate) fn distance_m(&self, other: &Self, network: &Network) -> f32 {
        match (self.mean, other.mean) {
            (Some(from), Some(to)) => from.distance_m(to),
            _ => network
                .antenna(self.antenna)
                .squared_distance(network.antenna(other.antenna))
                .sqrt(),
        }
    }
}

/// A sighting within one band of three hours, or the middle of a night.
#[derive(Clone, Copy)]
pub struct Observation {
    pub first: f32,
    pub last: f32,
    /// The position of its antenna among the person's; none for the middle of a night.
    pub antenna: Option<usize>,
    /// Its place: while sampling, the position of the antenna that leads it.
    pub place: usize,
    /// The position of the link from its place to its antenna, among those of the counts.
    link: u32,
    band: usize,
    /// Its share of its band.
    share: f32,
    /// Whether it only continues the observation before it, beyond the end of a band.
    is_continuation: bool,
    /// The events that it counts as for the antennas of its place, without the repeats that inertia explains.
    evidence: f32,
}

/// Each sighting, cut where a band of three hours ends.
fn cut_at_bands<'all>(
    sightings: &'all [Sighting],
    calendar: &'all Calendar,
) -> impl Iterator<Item = Sighting> + 'all {
    sightings.iter().flat_map(move |whole| {
        let next =
            move |first: &usize| Some(calendar.band_end(*first)).filter(|end| *end <= whole.last);
        std::iter::successors(Some(whole.first), next).map(move |first| Sighting {
            first,
            last: whole.last.min(calendar.band_end(first) - 1),
            antenna: whole.antenna,
        })
    })
}

/// Room for one person after another.
pub struct PlaceSampler {
    /// See [`Learned::overlap_of_antenna`].
    overlap: [f32; RANK_CLASSES],
    /// The antennas of the person, the home's first.
    antennas: Vec<u32>,
    /// For each antenna of the network, one more than its position among those; zero for all others.
    positions: Vec<u32>,
    observations: Vec<Observation>,
    /// The positions of the nights among the observations.
    nights: Vec<usize>,
    counts: Counts,
    filter: Filter,
}

impl PlaceSampler {
    pub fn new(network: &Network, learned: &Learned) -> Self {
        Self {
            overlap: learned.overlap_of_antenna(),
            antennas: Vec::new(),
            positions: vec![0; network.len()],
            observations: Vec::new(),
            nights: Vec::new(),
            counts: Counts::default(),
            filter: Filter::default(),
        }
    }

    /// Replaces `placement` by that of a person.
    pub fn assign(&mut self, phone: Phone<'_>, context: &Context, placement: &mut Placement) {
        placement.clear();
        if phone.sightings.is_empty() {
            return;
        }
        self.observe(phone, &context.calendar);
        self.counts.start(&self.antennas, &self.observations, &self.overlap, &context.network);
        self.filter.start(self.antennas.len());
        let dice = Dice { token: phone.token };
        for sweep in 0..SWEEPS {
            // A day runs from one night to the next. The first begins with the first observation.
            let mut start = 0;
            for &night in &self.nights {
                if sweep > 0 {
                    self.counts.add(&self.observations[start..night], -1.0);
                }
                let day = filter::Day { start, night, sweep };
                self.filter.draw(
                    &mut self.observations,
                    day,
                    (&self.counts, &context.learned),
                    dice,
                );
                self.counts.add(&self.observations[start..night], 1.0);
                start = night;
            }
        }
        self.merge(&context.network, &mut placement.places);
        let at_one_place = self.observations.chunk_by(|one, next| one.place == next.place);
        placement.spans.extend(at_one_place.map(span_of));
    }

    /// The position of an antenna among the person's, to which it is added if it is new.
    fn position(&mut self, antenna: u32) -> usize {
        let position = &mut self.positions[index(antenna)];
        if *position == 0 {
            self.antennas.push(antenna);
            *position = number(self.antennas.len());
        }
        index(*position - 1)
    }

    /// Replaces the antennas and the observations by those of a person.
    fn observe(&mut self, phone: Phone<'_>, calendar: &Calendar) {
        for antenna in self.antennas.drain(..) {
            self.positions[index(antenna)] = 0;
        }
        self.position(phone.home.antenna);
        self.observations.clear();
        self.nights.clear();
        let mut nights = calendar.nights().iter().copied().peekable();
        let (mut band_start, mut band_end) = (0, 0);
        for whole in phone.sightings {
            let antenna = Some(self.position(whole.antenna));
            for part in cut_at_bands(std::slice::from_ref(whole), calendar) {
                if part.first >= band_end {
                    self.share_band(band_start);
                    while let Some(night) = nights.next_if(|night| *night <= part.first) {
                        self.add_night(night, calendar);
                    }
                    (band_start, band_end) =
                        (self.observations.len(), calendar.band_end(part.first));
                }
                let follows_its_start =
                    self.observations.last().is_some_and(|last| last.antenna == antenna);
                self.observations.push(Observation {
                    first: minute_of(part.first),
                    last: minute_of(part.last),
                    antenna,
                    place: Month::HOME,
                    link: 0,
                    band: calendar.band(part.first),
                    share: 1.0,
                    is_continuation: part.first > whole.first && follows_its_start,
                    evidence: 1.0,
                });
            }
        }
        self.share_band(band_start);
        nights.for_each(|night| self.add_night(night, calendar));
    }

    /// Divides one band among the observations from `start` on.
    fn share_band(&mut self, start: usize) {
        let band = &mut self.observations[start..];
        let share = 1.0 / float(band.len());
        for observation in band {
            observation.share = share;
        }
    }

    fn add_night(&mut self, step: usize, calendar: &Calendar) {
        let minute = float(step) * f32::from(STEP_MINUTES);
        self.nights.push(self.observations.len());
        self.observations.push(Observation {
            first: minute,
            last: minute,
            antenna: None,
            place: Month::HOME,
            link: 0,
            band: calendar.band(step),
            share: 0.0,
            is_continuation: false,
            evidence: 0.0,
        });
    }

    /// Joins the places that have the same commonest antenna, and gives the observations the numbers of the joined ones.
    fn merge(&mut self, network: &Network, places: &mut Vec<SampledPlace>) {
        let commonest = self.counts.commonest_antennas();
        let mut numbers = vec![None; self.antennas.len()];
        let mut leaders = vec![commonest[Month::HOME]];
        numbers[commonest[Month::HOME]] = Some(Month::HOME);
        for observation in &mut self.observations {
            let leader = commonest[observation.place];
            observation.place = *numbers[leader].get_or_insert_with(|| {
                leaders.push(leader);
                leaders.len() - 1
            });
        }
        // An antenna with a small area says more about where its people are.
        let mut centroids = vec![(Centroid::default(), 0); leaders.len()];
        for (place, antenna, sightings) in self.counts.uses() {
            if let Some(place) = numbers[commonest[place]] {
                let antenna = network.antenna(self.antennas[antenna]);
                centroids[place].0.add(antenna.middle, sightings / antenna.area);
                centroids[place].1 += 1;
            }
        }
        places.extend(leaders.iter().zip(centroids).map(|(leader, (centroid, antennas))| {
            SampledPlace { antenna: self.antennas[*leader], antennas, mean: centroid.position() }
        }));
    }
}

/// The span of consecutive observations at one place; there is at least one.
fn span_of(observations: &[Observation]) -> Span {
    let mut sighted = observations.iter().filter(|observation| observation.antenna.is_some());
    let first_sighted = sighted.clone().next();
    Span {
        place: observations[0].place,
        first: observations[0].first,
        last: observations[observations.len() - 1].last,
        sighted: first_sighted
            .zip(sighted.next_back())
            .map(|(first, last)| [first.first, last.last]),
        has_night: observations.iter().any(|observation| observation.antenna.is_none()),
    }
}
