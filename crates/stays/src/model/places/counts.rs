//! What the days that are assigned so far say about one person's places: which antennas each uses, when the person is
//! there, and for how long. Each chance is the person's own count, smoothed by a prior.

use std::ops::Range;

use super::Observation;
use crate::calendar::DAY_BANDS;
use crate::model::Month;
use crate::network::{Antenna, Network};
use crate::numbers::index;
use crate::parameters::{
    AWAY_BY_DAY, AWAY_BY_NIGHT, HABIT_BANDS, NEIGHBOURS, NOVELTY_BANDS, OCCUPANCY_BY_ANTENNA,
    OVERLAP_PRIOR_SIGHTINGS, STRAY_SHARE, USUAL_HOME_MINUTES, USUAL_RUN_MINUTES,
};

/// The bands of a working day and of a free day.
const BANDS: usize = 2 * DAY_BANDS;

/// What is left of a count, by rounding, after all that was added has been taken out again.
const NOTHING: f32 = 1e-3;

/// One place's use of one antenna.
#[derive(Clone, Copy, Default)]
pub struct Link {
    pub place: usize,
    prior: f32,
    sightings: f32,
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
    /// Sets all counts to zero, for a person with these antennas. `positions` is one more than their inverse.
    pub fn start(
        &mut self,
        antennas: &[u32],
        positions: &[u32],
        overlap: &[f32; NEIGHBOURS],
        network: &Network,
    ) {
        self.places.clear();
        self.places.extend(antennas.iter().map(|antenna| PlaceCounts {
            antenna: *network.antenna(*antenna),
            sightings: 0.0,
            bands: 0.0,
            by_band: [0.0; BANDS],
            antenna_by_band: [0.0; BANDS],
            minutes: 0.0,
            departures: 0.0,
        }));
        (self.seen, self.away, self.all_away) = ([0.0; BANDS], [0.0; BANDS], 0.0);

        let mut pairs: Vec<(usize, Link)> = Vec::new();
        let mut sizes = vec![0; antennas.len()];
        for (place, leading) in antennas.iter().enumerate() {
            for neighbour in network.neighbours(*leading) {
                if let Some(antenna) = index(positions[index(neighbour.antenna)]).checked_sub(1) {
                    let prior = overlap[index(neighbour.rank)];
                    pairs.push((antenna, Link { place, prior, sightings: 0.0 }));
                    sizes[antenna] += 1;
                }
            }
        }
        // A counting sort by antenna, which leaves the first link of each to its own place.
        self.links_of.clear();
        let mut start = 0;
        for size in sizes {
            self.links_of.push(start..start + 1);
            start += size;
        }
        self.links.resize(pairs.len(), Link::default());
        for (antenna, link) in pairs {
            let range = &mut self.links_of[antenna];
            if link.place == antenna {
                self.links[range.start] = link;
            } else {
                self.links[range.end] = link;
                range.end += 1;
            }
        }
    }

    /// Notes in which bands each antenna is seen, over the whole month.
    pub fn note_antennas(&mut self, observations: &[Observation]) {
        let mut seen = [0.0; BANDS];
        for observation in observations {
            if let Some(antenna) = observation.antenna {
                self.places[antenna].antenna_by_band[observation.band] += observation.share;
                seen[observation.band] += observation.share;
            }
        }
        for place in &mut self.places {
            for (bands, seen) in place.antenna_by_band.iter_mut().zip(seen) {
                // One band is left out, or each sighting would vouch for itself.
                *bands = (*bands - 1.0).max(0.0) / (seen + HABIT_BANDS);
            }
        }
    }

    /// Adds the observations of a day to the counts, or with a `sign` of −1 takes them out.
    pub fn add(&mut self, day: &[Observation], sign: f32) {
        let mut before: Option<&Observation> = None;
        for observation in day {
            let place = &mut self.places[observation.place];
            let goes_on = before.filter(|before| before.place == observation.place);
            place.minutes +=
                sign * (observation.last - goes_on.map_or(observation.first, |before| before.last));
            if before.is_some() && goes_on.is_none() {
                place.departures += sign;
            }
            before = Some(observation);
            let Some(antenna) = observation.antenna else { continue };
            let (evidence, share) = (sign * observation.evidence, sign * observation.share);
            let mut links = self.links[self.links_of[antenna].clone()].iter_mut();
            if let Some(link) = links.find(|link| link.place == observation.place) {
                link.sightings += evidence;
            }
            place.sightings += evidence;
            place.bands += share;
            place.by_band[observation.band] += share;
            self.seen[observation.band] += share;
            if observation.place != Month::HOME {
                self.away[observation.band] += share;
                self.all_away += share;
            }
        }
    }

    /// The number of places that the person may have.
    pub fn len(&self) -> usize {
        self.places.len()
    }

    /// The places that may use an antenna.
    #[inline]
    pub fn links(&self, antenna: usize) -> &[Link] {
        &self.links[self.links_of[antenna].clone()]
    }

    #[inline]
    pub fn leading_antenna(&self, place: usize) -> &Antenna {
        &self.places[place].antenna
    }

    /// Whether a place is the home, or has an observation of another day.
    #[inline]
    pub fn is_known(&self, place: usize) -> bool {
        place == Month::HOME || self.places[place].bands > NOTHING
    }

    /// The chance that a sighting at a link's place has the link's antenna.
    #[inline]
    pub fn emission(&self, link: &Link) -> f32 {
        let sightings = self.places[link.place].sightings;
        let prior_sightings = OVERLAP_PRIOR_SIGHTINGS + STRAY_SHARE * sightings;
        (link.sightings.max(0.0) + prior_sightings * link.prior) / (sightings + prior_sightings)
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
        if place == Month::HOME {
            return 1.0 - band.away;
        }
        let counts = &self.places[place];
        let counted =
            band.for_each_count * (counts.by_band[band.number] + band.smoothing * counts.bands);
        counted.max(OCCUPANCY_BY_ANTENNA * counts.antenna_by_band[band.number])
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
            let used = self.links(antenna).iter().filter(|link| link.sightings > NOTHING);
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
