//! The places of one person: a phone that rests is served by several masts, and these count as one.
//!
//! 1. A mast scores the time of its segments, and 30 minutes for each. In descending order, a free mast takes the free
//!    ones within 750 m, and its neighbours.
//! 2. A place where under a quarter of the segments are stays is an echo. It joins the greatest place before it that is
//!    within 3 km, or two masts away. So does a place that the phone often reaches from there without time to travel.
//!
//! Beyond 750 m, masts that serve the person at different hours stay apart. Say that mast A has 40 segments, 4 of them in
//! working hours. B, 2 km away, has 6 brief ones at any hour: it is an echo of A. C, as near, has 6 brief ones that are
//! all in working hours: it is a place of its own. Proof: ../tally.md. Source: products §10.

use std::cmp::Reverse;
use std::collections::BTreeSet;

use reference::Network;

use super::{Ground, Sighting};
use vault::stay::{HOUR_STEPS, OUTSIDE, SegmentKind};

pub(super) const RADIUS_M: f64 = 750.0;

/// 3 km: in a city, a resting phone is now and then served from so far, over many nearer masts.
pub(super) const ECHO_M: f64 = 3_000.0;

/// At the edge of a town, tiles touch those of the next town. So a neighbour counts only within so many times the
/// spacing of masts at both ends, and a neighbour's neighbour within one more.
const NEIGHBOUR_SPACINGS: f64 = 3.0;

/// 1.5 km: whoever is seen so far away with no silence between has not walked there. The phone has changed its mast.
const JUMP_M: f64 = 1_500.0;

/// A place is an echo of another if they have one such jump for so many of its segments. A true trip seldom has events
/// just before and just after it.
const SEGMENTS_FOR_A_JUMP: usize = 4;

/// Two masts serve at different hours if their shares of segments in working hours differ by so much, and by two
/// standard errors.
const WORKING_SHARES_APART: f64 = 0.4;

/// A mast at which the person was seen.
#[derive(Clone, Copy, Default)]
struct Site {
    mast: u32,
    score: usize,
    segments: u32,
    stays: u32,
    in_working_hours: u32,
    /// The position of the site that leads its place.
    leader: Option<usize>,
    /// Its position by descending score.
    rank: usize,
}

impl Site {
    /// An echo comes whenever the phone is at its place, so it keeps the hours of that place.
    fn keeps_other_hours(&self, greater: &Self) -> bool {
        let [own, others] = [self, greater].map(|site| f64::from(site.segments));
        let [own_working, others_working] =
            [self, greater].map(|site| f64::from(site.in_working_hours));
        let difference = (own_working / own - others_working / others).abs();
        let pooled = (own_working + others_working) / (own + others);
        let variance = pooled * (1.0 - pooled) * (1.0 / own + 1.0 / others);
        self.segments >= 2
            && difference >= WORKING_SHARES_APART
            && difference > 2.0 * variance.sqrt()
    }
}

/// The distance from each mast to its third nearest neighbour, or to the farthest of fewer.
fn spacings_m(network: &Network) -> Vec<f64> {
    let spacings = (0..).zip(network.masts()).map(|(number, mast)| {
        let mut distances: Vec<f64> =
            mast.near.iter().map(|other| network.distance_m(number, *other)).collect();
        distances.sort_by(f64::total_cmp);
        distances.get(2).or(distances.last()).copied().unwrap_or_default()
    });
    spacings.collect()
}

#[inline]
pub(super) fn are_within(one: u32, other: u32, metres: f64, network: &Network) -> bool {
    let points = network.point(one).zip(network.point(other));
    points.is_some_and(|(one, other)| one.is_within(other, metres))
}

fn index(number: u32) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

/// Finds places; a place is known by the position of its leading mast among the person's masts.
pub struct Places {
    /// By ascending mast.
    sites: Vec<Site>,
    /// Their positions by descending score.
    order: Vec<usize>,
    /// By the number of a mast, one more than its position among the sites; zero for all other masts.
    positions: Vec<u32>,
    /// The leading sites at the two ends of each jump, ascending.
    jumps: Vec<[usize; 2]>,
    /// By the number of a mast.
    spacings_m: Vec<f64>,
    /// The districts that any mast serves. A sensitive place may have shut the others.
    pub open_districts: BTreeSet<u16>,
}

impl Places {
    pub fn new(ground: &Ground) -> Self {
        let network = &ground.network;
        let served = network.masts().iter().flat_map(reference::Mast::sectors);
        let positions = vec![0; network.masts().len()];
        Self {
            sites: Vec::new(),
            order: Vec::new(),
            positions,
            jumps: Vec::new(),
            spacings_m: spacings_m(network),
            open_districts: served
                .filter_map(|(sector, _)| ground.district(ground.spot(sector)))
                .collect(),
        }
    }

    /// Gives each sighting that is not abroad its place.
    pub(super) fn find(&mut self, sightings: &mut [Sighting], network: &Network) {
        self.gather(sightings);
        self.absorb(network);
        self.find_jumps(sightings, network);
        self.join_echoes(network);
        self.sites.push(Site { mast: OUTSIDE, leader: Some(self.sites.len()), ..Site::default() });
        for sighting in sightings {
            sighting.place = self.position(sighting.mast).and_then(|it| self.leader(it));
        }
    }

    /// All places are below this number.
    pub const fn len(&self) -> usize {
        self.sites.len()
    }

    /// The last place: all that lies beyond the masts of the network.
    pub const fn outside(&self) -> usize {
        self.sites.len() - 1
    }

    /// The mast that leads a place.
    pub fn mast(&self, place: usize) -> u32 {
        self.sites[place].mast
    }

    /// The masts of a place.
    pub fn masts(&self, place: usize) -> impl Iterator<Item = u32> {
        let own = (0..self.len()).filter(move |it| self.leader(*it) == Some(place));
        own.map(|it| self.mast(it))
    }

    fn leader(&self, site: usize) -> Option<usize> {
        // The leader of an echo has joined another.
        self.sites[self.sites[site].leader?].leader
    }

    /// The position of a mast among the person's.
    pub fn position(&self, mast: u32) -> Option<usize> {
        if mast == OUTSIDE {
            return Some(self.outside());
        }
        usize::try_from(self.positions.get(index(mast))?.checked_sub(1)?).ok()
    }

    fn gather(&mut self, sightings: &[Sighting]) {
        let Self { sites, positions, .. } = self;
        sites
            .drain(..)
            .filter(|site| site.mast != OUTSIDE)
            .for_each(|it| positions[index(it.mast)] = 0);
        for it in sightings.iter().filter(|it| it.kind != SegmentKind::Abroad) {
            let Some(position) = positions.get_mut(index(it.mast)) else { continue };
            if *position == 0 {
                sites.push(Site { mast: it.mast, ..Site::default() });
                *position = u32::try_from(sites.len()).unwrap_or(u32::MAX);
            }
            let site = &mut sites[index(*position - 1)];
            site.score += it.end - it.start + usize::from(HOUR_STEPS / 2);
            site.segments += 1;
            site.stays += u32::from(it.kind == SegmentKind::Stay);
            site.in_working_hours += u32::from(it.is_in_working_hours);
        }
        sites.sort_unstable_by_key(|it| it.mast);
        (1..).zip(&*sites).for_each(|(position, it)| positions[index(it.mast)] = position);
        self.order.clear();
        self.order.extend(0..self.sites.len());
        self.order.sort_unstable_by_key(|it| (Reverse(self.sites[*it].score), *it));
    }

    fn absorb(&mut self, network: &Network) {
        for (rank, &own) in self.order.iter().enumerate() {
            self.sites[own].rank = rank;
            if self.sites[own].leader.is_some() {
                continue;
            }
            self.sites[own].leader = Some(own);
            let mast = self.sites[own].mast;
            for &at in &self.order[rank + 1..] {
                let other = self.sites[at];
                let is_neighbour = || {
                    let reach_m = NEIGHBOUR_SPACINGS * self.spacing_m(mast, other.mast);
                    are_within(mast, other.mast, reach_m, network)
                        && network.are_near(mast, other.mast)
                        && !other.keeps_other_hours(&self.sites[own])
                };
                if other.leader.is_none()
                    && (are_within(mast, other.mast, RADIUS_M, network) || is_neighbour())
                {
                    self.sites[at].leader = Some(own);
                    self.sites[own].segments += other.segments;
                    self.sites[own].stays += other.stays;
                    self.sites[own].in_working_hours += other.in_working_hours;
                }
            }
        }
    }

    fn find_jumps(&mut self, sightings: &[Sighting], network: &Network) {
        self.jumps.clear();
        for [last, next] in sightings.array_windows().filter(|[last, next]| last.end == next.start)
        {
            let leader = |sighting: &Sighting| {
                let mast = Some(sighting.mast).filter(|mast| *mast != OUTSIDE)?;
                self.sites[self.position(mast)?].leader
            };
            let Some((from, to)) = leader(last).zip(leader(next)) else { continue };
            if from != to && !are_within(last.mast, next.mast, JUMP_M, network) {
                self.jumps.push([from.min(to), from.max(to)]);
            }
        }
    }

    /// Whether the jumps between a place and a greater one are too many for trips.
    fn often_jumps(&self, place: usize, greater: usize) -> bool {
        let ends = [place.min(greater), place.max(greater)];
        let jumps = self.jumps.iter().filter(|jump| **jump == ends).count();
        SEGMENTS_FOR_A_JUMP * jumps >= index(self.sites[place].segments)
    }

    fn join_echoes(&mut self, network: &Network) {
        let neighbours = |mast: u32| network.mast(mast).map_or(&[][..], |it| &it.near);
        for &at in self.order.iter().skip(1) {
            let own = self.sites[at];
            let is_brief = 4 * own.stays < own.segments;
            if own.leader != Some(at) || !is_brief && self.jumps.is_empty() {
                continue;
            }
            let reaches = |mast: u32| {
                let reach_m = (NEIGHBOUR_SPACINGS + 1.0) * self.spacing_m(own.mast, mast);
                are_within(own.mast, mast, ECHO_M, network)
                    || are_within(own.mast, mast, reach_m, network)
                        && neighbours(own.mast)
                            .iter()
                            .any(|between| neighbours(*between).contains(&mast))
            };
            let greater = self.order[..own.rank].iter().copied().find(|&place| {
                let greater = &self.sites[place];
                greater.leader == Some(place)
                    && (is_brief || self.often_jumps(at, place))
                    && reaches(greater.mast)
                    && !own.keeps_other_hours(greater)
            });
            self.sites[at].leader = greater.or(own.leader);
        }
    }

    /// The spacing at the denser of two masts.
    fn spacing_m(&self, one: u32, other: u32) -> f64 {
        self.spacings_m[index(one)].min(self.spacings_m[index(other)])
    }
}
