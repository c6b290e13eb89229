//! Where the people come from who go to a place, by a production-constrained gravity model (Wilson 1971).
//!
//! Whoever leaves home picks a sector in proportion to its adults, and to a power of its distance. Only the mix of
//! homes is taken from the model, never a number of people.

use std::collections::BTreeMap;

use super::homes::{Homes, Mass, Place};

/// 3 km: nearer sectors draw nearly alike.
const NEAR_M: f64 = 3_000.0;

/// 40 km along the earth's axis: sectors further north or south draw too few to matter, unless a cell names them.
const REACH_M: f64 = 40_000.0;

/// Which homes are meant.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Start {
    Anywhere,
    /// Those outside the place that people go to.
    Outside,
    /// Those of the place with this number.
    In(usize),
}

#[derive(Clone, Copy)]
struct Spot {
    sector: usize,
    middle: [f64; 3],
    adults: f64,
    /// Its residents, divided by the sum of what draws them.
    residents: Mass,
}

pub(super) struct Ways {
    /// From south to north.
    spots: Vec<Spot>,
    /// The position of each sector among them.
    positions: Vec<usize>,
    known: BTreeMap<(Start, usize), Mass>,
}

impl Ways {
    pub fn of(homes: &Homes) -> Self {
        let spots = homes.all.iter().enumerate().filter_map(|(sector, home)| {
            let (middle, residents) = home.as_ref().map(|it| (it.middle, it.mass()))?;
            Some(Spot { sector, middle, adults: residents.adults, residents })
        });
        let mut spots: Vec<Spot> = spots.collect();
        spots.sort_by(|one, other| one.middle[2].total_cmp(&other.middle[2]));
        let mut positions = vec![0; homes.all.len()];
        for at in 0..spots.len() {
            let own = spots[at];
            let drawn: f64 = within_reach(&spots, &own).iter().map(|to| draw(&own, to)).sum();
            spots[at].residents = own.residents * drawn.recip();
            positions[own.sector] = at;
        }
        Self { spots, positions, known: BTreeMap::new() }
    }

    /// Those who go to the place with the number `to` when everybody leaves home once.
    pub fn going(&mut self, places: &[Place], start: Start, to: usize) -> Mass {
        let Self { spots, positions, known } = self;
        *known.entry((start, to)).or_insert_with(|| {
            let of = |place: usize| places[place].sectors.iter().map(|it| &spots[positions[*it]]);
            let mut all = Mass::default();
            for end in of(to) {
                let add = |home: &Spot| all += home.residents * draw(home, end);
                let is_meant = |it: &&Spot| {
                    start == Start::Anywhere
                        || places[to].sectors.binary_search(&it.sector).is_err()
                };
                match start {
                    Start::In(from) => of(from).for_each(add),
                    _ => within_reach(spots, end).iter().filter(is_meant).for_each(add),
                }
            }
            all
        })
    }
}

fn within_reach<'all>(spots: &'all [Spot], of: &Spot) -> &'all [Spot] {
    let first = |north: f64| spots.partition_point(|it| it.middle[2] < of.middle[2] + north);
    &spots[first(-REACH_M)..first(REACH_M)]
}

/// How strongly a sector draws the residents of another. Of the powers 2, 2.5 and 3 of the distance, 2.5 gave
/// the best weights on the commuting of the census of 2011 in Great Britain.
fn draw(from: &Spot, to: &Spot) -> f64 {
    let along = |axis: usize| (from.middle[axis] - to.middle[axis]).powi(2);
    let squared = along(0) + along(1) + along(2) + NEAR_M * NEAR_M;
    to.adults / (squared * squared.sqrt().sqrt())
}
