//! The places of one person: a phone that rests is served by several masts, and these count as one.
//!
//! (1) A mast scores the time of its segments, and 30 minutes for each. In descending order, a free mast takes the free
//! ones that are near it or within 750 m. (2) A place where under a fifth of the segments are stays is an echo: it joins
//! the greatest place before it that is two masts away. Proof: ../tally.md. Source: products §10.

use std::cmp::Reverse;

use reference::Network;

use super::Sighting;
use vault::stay::{HOUR_STEPS, SegmentKind};

const RADIUS_M: f64 = 750.0;

/// A mast at which the person was seen.
#[derive(Clone, Copy, Default)]
struct Site {
    mast: u32,
    score: usize,
    segments: usize,
    stays: usize,
    /// The position of the site that leads its place.
    leader: Option<usize>,
    /// Its position by descending score.
    rank: usize,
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
    /// The masts that are two away from each mast, and where those of each begin.
    around: (Vec<u32>, Vec<usize>),
}

impl Places {
    pub fn new(network: &Network) -> Self {
        let near = |mast: &u32| network.mast(*mast).into_iter().flat_map(|it| &it.near);
        let (mut around, mut own) = ((Vec::new(), vec![0]), Vec::<u32>::new());
        for mast in network.masts() {
            own.extend(mast.near.iter().flat_map(near));
            own.sort_unstable();
            own.dedup();
            around.0.append(&mut own);
            around.1.push(around.0.len());
        }
        let positions = vec![0; network.masts().len()];
        Self { sites: Vec::new(), order: Vec::new(), positions, around }
    }

    /// Gives each sighting that is not abroad its place.
    pub(super) fn find(&mut self, sightings: &mut [Sighting], network: &Network) {
        self.gather(sightings);
        self.absorb(network);
        self.join_echoes();
        for sighting in sightings {
            sighting.place = self.position(sighting.mast).and_then(|it| self.leader(it));
        }
    }

    /// All places are below this number.
    pub const fn len(&self) -> usize {
        self.sites.len()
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
        usize::try_from(self.positions.get(index(mast))?.checked_sub(1)?).ok()
    }

    fn gather(&mut self, sightings: &[Sighting]) {
        let Self { sites, positions, .. } = self;
        sites.drain(..).for_each(|it| positions[index(it.mast)] = 0);
        for it in sightings.iter().filter(|it| it.kind != SegmentKind::Abroad) {
            let Some(position) = positions.get_mut(index(it.mast)) else { continue };
            if *position == 0 {
                sites.push(Site { mast: it.mast, ..Site::default() });
                *position = u32::try_from(sites.len()).unwrap_or(u32::MAX);
            }
            let site = &mut sites[index(*position - 1)];
            site.score += it.end - it.start + usize::from(HOUR_STEPS / 2);
            site.segments += 1;
            site.stays += usize::from(it.kind == SegmentKind::Stay);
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
            let (mast, centre) = (self.sites[own].mast, network.point(self.sites[own].mast));
            for &at in &self.order[rank + 1..] {
                let other = self.sites[at];
                let is_close = || {
                    let points = centre.zip(network.point(other.mast));
                    points.is_some_and(|it| it.0.distance_over(it.1, RADIUS_M).is_none())
                };
                if other.leader.is_none() && (network.are_near(mast, other.mast) || is_close()) {
                    self.sites[at].leader = Some(own);
                    self.sites[own].segments += other.segments;
                    self.sites[own].stays += other.stays;
                }
            }
        }
    }

    fn join_echoes(&mut self) {
        let (around, firsts) = &self.around;
        for &at in self.order.iter().skip(1) {
            let own = self.sites[at];
            if own.leader != Some(at) || 5 * own.stays >= own.segments {
                continue;
            }
            let around = &around[firsts[index(own.mast)]..firsts[index(own.mast) + 1]];
            let greater = self.order[..own.rank].iter().copied().find(|it| {
                self.sites[*it].leader == Some(*it) && around.contains(&self.sites[*it].mast)
            });
            self.sites[at].leader = greater.or(own.leader);
        }
    }
}
