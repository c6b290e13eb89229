//! What the days that are assigned so far say about one person's places: which antennas each uses, when the person is
//! there, and for how long. Each chance is the person's own count, smoothed by a prior.

use std::hint::select_unpredictable;
use std::ops::Range;

use wide::f32x4;

use super::Observation;
use crate::calendar::DAY_BANDS;
use crate::model::Month;
use crate::network::ranks::RANK_CLASSES;
use crate::network::{Antenna, Network};
use crate::numbers::index;
use crate::parameters::{
    AWAY_BY_DAY, AWAY_BY_NIGHT, HABIT_BANDS, NOVELTY_BANDS, OCCUPANCY_BY_ANTENNA,
    OVERLAP_PRIOR_SIGHTINGS, STRAY_SHARE, USUAL_HOME_MINUTES, USUAL_RUN_MINUTES,
};

/// The bands of a working day and of a free day.
const BANDS: usize = 2 * DAY_BANDS;

/// A count that is as good as none, such as what rounding leaves after all that was added has been taken out again.
const NOTHING: f32 = 1e-3;

/// One place's use of one antenna.
#[derive(Clone, Copy, Default)]
pub struct Link {
    pub place: usize,
    prior: f32,
    sightings: f32,
}

/// A place, and an antenna that it may use.
#[derive(Clone, Copy)]
struct Pair {
    antenna: u32,
    place: u32,
    prior: f32,
}

/// The counts of one place.
#[derive(Clone, Copy)]
struct PlaceCounts {
    /// The antenna that leads it.
    antenna: Antenna,
    sightings: f32,
    bands: f32,
    by_band: [f32; BANDS],
    /// The share of each band in which its leading antenna is seen on other days, whatever place that is at.
    antenna_by_band: [f32; BANDS],
    /// The bands in which that antenna is seen.
    antenna_bands: f32,
    minutes: f32,
    departures: f32,
}

/// The counts of one person. Place and antenna have the same number where the antenna leads the place.
#[derive(Default)]
pub struct Counts {
    places: Vec<PlaceCounts>,
    /// By antenna, and within these the place that it leads first.
    links: Vec<Link>,
    /// For each antenna, where its links are.
    links_of: Vec<Range<usize>>,
    /// Room for the links before they are sorted.
    pairs: Vec<Pair>,
    /// Room for the antennas around one place, with their squared distances.
    nearby: Vec<(u32, f32)>,
    seen: [f32; BANDS],
    away: [f32; BANDS],
    all_away: f32,
}

/// What the counts say about one band.
#[derive(Clone, Copy)]
pub struct Band {
    pub number: usize,
    /// The chance of being away from home.
    pub away: f32,
    /// The chance of being at a new place.
    pub at_new_place: f32,
    /// The chance of being at a known place, for each band that it has been counted with.
    for_each_count: f32,
    /// The counts that a place gets in this band for each band that it has at any time.
    smoothing: f32,
}

impl Counts {
    /// Sets all counts to zero, for a person with these antennas and observations.
    pub fn start(
        &mut self,
        antennas: &[u32],
        observations: &[Observation],
        overlap: &[f32; RANK_CLASSES],
        network: &Network,
    ) {
        self.places.clear();
        self.places.extend(antennas.iter().map(|antenna| PlaceCounts {
            antenna: *network.antenna(*antenna),
            sightings: 0.0,
            bands: 0.0,
            by_band: [0.0; BANDS],
            antenna_by_band: [0.0; BANDS],
            antenna_bands: 0.0,
            minutes: 0.0,
            departures: 0.0,
        }));
        (self.seen, self.away, self.all_away) = ([0.0; BANDS], [0.0; BANDS], 0.0);

        self.note_antennas(observations);
        self.find_pairs(antennas, overlap, network);
        // A counting sort by antenna, which leaves the first link of each to its own place.
        self.links_of.clear();
        self.links_of.resize(antennas.len(), 0..0);
        for pair in &self.pairs {
            self.links_of[index(pair.antenna)].end += 1;
        }
        let mut start = 0;
        for links in &mut self.links_of {
            start += std::mem::replace(links, start..start + 1).end;
        }
        self.links.resize(self.pairs.len(), Link::default());
        for &Pair { antenna, place, prior } in &self.pairs {
            let links = &mut self.links_of[index(antenna)];
            let position = if place == antenna { links.start } else { links.end };
            links.end += usize::from(place != antenna);
            self.links[position] = Link { place: index(place), prior, sightings: 0.0 };
        }
    }

    /// Lists each place with each of the person's antennas that it may use.
    fn find_pairs(&mut self, antennas: &[u32], overlap: &[f32; RANK_CLASSES], network: &Network) {
        self.pairs.clear();
        self.nearby.resize(antennas.len(), (0, 0.0));
        for (place, (counts, leading)) in (0..).zip(self.places.iter().zip(antennas)) {
            // A place that is seldom seen is not expected at any far antenna, so those need not be weighed.
            let is_home = index(place) == Month::HOME;
            let is_expected = |chance: &f32| is_home || chance * counts.antenna_bands >= NOTHING;
            let last_class = overlap.iter().rposition(is_expected).unwrap_or_default();
            let ranks = network.ranks(*leading);
            let squared_reach_m = ranks.squared_reach_m(last_class);
            let mut len = 0;
            for (antenna, other) in (0..).zip(&self.places) {
                // Each is written, and only the near ones are kept, because a branch would be mispredicted.
                let squared_m = counts.antenna.squared_distance(&other.antenna);
                self.nearby[len] = (antenna, squared_m);
                len += usize::from(squared_m <= squared_reach_m);
            }
            for &(antenna, squared_m) in &self.nearby[..len] {
                let other = &self.places[index(antenna)].antenna;
                let class = ranks.class_of(antennas[index(antenna)], other, squared_m);
                if let Some(class) = class.filter(|class| *class <= last_class) {
                    self.pairs.push(Pair { antenna, place, prior: overlap[class] });
                }
            }
        }
    }

    /// Notes in which bands each antenna is seen, over the whole month.
    fn note_antennas(&mut self, observations: &[Observation]) {
        let mut seen = [0.0; BANDS];
        for observation in observations {
            if let Some(antenna) = observation.antenna {
                self.places[antenna].antenna_by_band[observation.band] += observation.share;
                seen[observation.band] += observation.share;
            }
        }
        for place in &mut self.places {
            place.antenna_bands = place.antenna_by_band.iter().sum();
            for (bands, seen) in place.antenna_by_band.iter_mut().zip(seen) {
                // One band is left out, or each sighting would vouch for itself.
                *bands = (*bands - 1.0).max(0.0) / (seen + HABIT_BANDS);
            }
        }
    }

    /// Adds the observations of a day to the counts, or with a `sign` of −1 takes them out.
    pub fn add(&mut self, day: &[Observation], sign: f32) {
        let Some(first) = day.first() else { return };
        let (mut last_place, mut last_minute) = (first.place, first.first);
        for observation in day {
            // Numbers decide here instead of branches, which would be mispredicted at each move.
            let (place, has_moved) =
                (&mut self.places[observation.place], observation.place != last_place);
            place.minutes += sign
                * (observation.last
                    - select_unpredictable(has_moved, observation.first, last_minute));
            place.departures += sign * f32::from(has_moved);
            (last_place, last_minute) = (observation.place, observation.last);
            if observation.antenna.is_none() {
                continue;
            }
            let (evidence, share) = (sign * observation.evidence, sign * observation.share);
            self.links[index(observation.link)].sightings += evidence;
            place.sightings += evidence;
            place.bands += share;
            place.by_band[observation.band] += share;
            self.seen[observation.band] += share;
            let share_away = share * f32::from(observation.place != Month::HOME);
            self.away[observation.band] += share_away;
            self.all_away += share_away;
        }
    }

    /// The number of places that the person may have.
    pub fn len(&self) -> usize {
        self.places.len()
    }

    /// The positions of the links of the places that may use an antenna.
    #[inline]
    pub fn links_of(&self, antenna: usize) -> Range<usize> {
        self.links_of[antenna].clone()
    }

    #[inline]
    pub fn link(&self, position: usize) -> &Link {
        &self.links[position]
    }

    #[inline]
    pub fn leading_antenna(&self, place: usize) -> &Antenna {
        &self.places[place].antenna
    }

    /// Whether a place is the home, or has an observation of another day.
    #[inline]
    pub fn is_known(&self, place: usize) -> bool {
        self.places[place].bands > NOTHING || place == Month::HOME
    }

    /// For four links, the chance that a sighting at the link's place has the link's antenna.
    #[inline]
    pub fn emissions(&self, links: [&Link; 4]) -> f32x4 {
        let sightings = f32x4::from_array(links.map(|link| self.places[link.place].sightings));
        let of_antenna = f32x4::from_array(links.map(|link| link.sightings)).fast_max(f32x4::ZERO);
        let prior_sightings = OVERLAP_PRIOR_SIGHTINGS + STRAY_SHARE * sightings;
        (of_antenna + prior_sightings * f32x4::from_array(links.map(|link| link.prior)))
            / (sightings + prior_sightings)
    }

    #[inline]
    pub fn band(&self, number: usize) -> Band {
        let prior = if number % DAY_BANDS < 2 { AWAY_BY_NIGHT } else { AWAY_BY_DAY };
        let away = (self.away[number] + HABIT_BANDS * prior) / (self.seen[number] + HABIT_BANDS);
        let at_new_place = away * NOVELTY_BANDS / (self.all_away + NOVELTY_BANDS);
        Band {
            number,
            away,
            at_new_place,
            for_each_count: (away - at_new_place) / (self.away[number] + HABIT_BANDS),
            smoothing: HABIT_BANDS / (self.all_away + NOTHING),
        }
    }

    /// The chance of being at a known place in a band.
    #[inline]
    pub fn occupancy(&self, place: usize, band: &Band) -> f32 {
        let counts = &self.places[place];
        let counted =
            band.for_each_count * (counts.by_band[band.number] + band.smoothing * counts.bands);
        let away = counted.max(OCCUPANCY_BY_ANTENNA * counts.antenna_by_band[band.number]);
        select_unpredictable(place == Month::HOME, 1.0 - band.away, away)
    }

    /// The mean length of a run at a place.
    #[inline]
    pub fn usual_minutes(&self, place: usize) -> f32 {
        let prior = if place == Month::HOME { USUAL_HOME_MINUTES } else { USUAL_RUN_MINUTES };
        let counts = &self.places[place];
        (counts.minutes + prior) / (counts.departures + 1.0)
    }

    /// Each place with each antenna that it has used, and the sightings.
    pub fn uses(&self) -> impl Iterator<Item = (usize, usize, f32)> {
        (0..self.len()).flat_map(|antenna| {
            let used =
                self.links[self.links_of(antenna)].iter().filter(|link| link.sightings > NOTHING);
            used.map(move |link| (link.place, antenna, link.sightings))
        })
    }

    /// The antenna that each place has used most; its leading one if it has used none.
    pub fn commonest_antennas(&self) -> Vec<usize> {
        let mut commonest: Vec<usize> = (0..self.len()).collect();
        let mut most = vec![0.0; self.len()];
        for (place, antenna, sightings) in self.uses() {
            if sightings > most[place] {
                (commonest[place], most[place]) = (antenna, sightings);
            }
        }
        commonest
    }
}
