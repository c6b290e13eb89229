//! Chooses the single pairs and the pools of a table, from forecasts of its pairs.
//!
//! 1. A pair stays single if it is expected well above the threshold. So does each place with itself.
//! 2. Around each place, rings of the other partners are joined from the inside until they are large enough for a pool.
//! 3. A ring with room for two or four pools is cut into halves or quarters.
//!
//! Say that a pool needs 1,000 people, and a place expects 600 within 2 km, 1,700 from 2 to 3 km, and 1,100 beyond. The
//! first ring ends at 3 km with 2,300, and has two pools if they divide evenly; the rest is `others over 3 km`.
//! Reads published figures and public lists. Proof: ../plan/pools.md.

#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::sync::Arc;

use publication::Publication;
use publication::pools::{Bearing, PlacePools, Pool, Pools, ReleasePools};
use reference::{Geography, Level};
use support::float;

use super::ProductPolicy;
use crate::forecast::pairs::{EarlierTable, Pairs};
use crate::plan::PrivatePlan;

/// A single pair is expected so many standard deviations above the floor; its threshold has seven or eight.
const SINGLE_SIGMAS: f64 = 9.0;

/// A pool is expected to have so many standard deviations: ±8 %, with room for a forecast that is twice too high.
const POOL_SIGMAS: f64 = 25.0;

/// Where a ring may begin.
const RINGS_KM: [u16; 13] = [0, 1, 2, 3, 5, 7, 10, 15, 20, 30, 50, 100, 200];

/// What is public when pools and pairs are chosen.
#[derive(Default)]
#[non_exhaustive]
pub struct PoolBasis {
    /// The month of the basis, and the pools that were chosen from it before. These stay.
    pub standing: ReleasePools,
    /// The product's own release of that month, with its pools.
    pub earlier: Option<(Publication, ReleasePools)>,
    /// A release of `residents`.
    pub residents: Option<Publication>,
    /// A release of `footfall`, or one of `visitors`, which includes the residents.
    pub visitors: Option<Publication>,
    /// A release of `web_audience`, whose largest sites are paired.
    pub audiences: Option<Publication>,
}

/// The people from which a pair stays single, and those that a pool should have.
#[derive(Clone, Copy)]
struct LeastPeople {
    single: f64,
    pool: f64,
}

impl ProductPolicy {
    /// The names of its tables that have pools.
    #[doc(hidden)]
    pub fn pooled_tables(&self) -> impl Iterator<Item = &str> {
        let pooled = self
            .families
            .iter()
            .filter(|family| self.claim.as_ref().is_some_and(|it| it.pooling(family).is_some()));
        pooled.flat_map(|family| &family.marginals).map(|table| table.name.as_str())
    }
}

/// The plan with the pools of each table that asks for them.
pub(super) fn pooled(
    plan: PrivatePlan,
    own: &ProductPolicy,
    land: &Geography,
    basis: Option<&PoolBasis>,
) -> PrivatePlan {
    let Some(claim) = &own.claim else { return plan };
    let mut all = ReleasePools {
        basis: basis.and_then(|it| it.standing.basis.clone()),
        ..ReleasePools::default()
    };
    for (family, table) in plan.marginals() {
        let dimensions = PrivatePlan::dimensions(family, table);
        let (Some(pooling), &[near, far, ..]) = (claim.pooling(family), &dimensions[..]) else {
            continue;
        };
        let listed: BTreeSet<&String> = plan.codes.list(near).labels().iter().collect();
        let places = plan.codes.list(far).labels().iter().enumerate().map(|(at, code)| {
            let district =
                land.position(Level::District, code).and_then(|at| land.districts.get(at));
            let (lat, lon) = district.map_or_default(|it| (it.lat, it.lon));
            let mut place = PlacePools::at(code, lat, lon);
            if listed.contains(code) {
                (place.singles, place.pools) = (vec![at], vec![Pool::default()]);
            }
            place
        });
        let mut pools = Arc::new(Pools::new(near, far, pooling.both_ways, places.collect()));
        let standing = basis.and_then(|it| it.standing.tables.get(&table.name));
        if let Some(standing) = standing.filter(|it| have_same_places(it, &pools)) {
            pools = Arc::clone(standing);
        } else if let Some(basis) = basis {
            let limit = claim.expected_limit(&table.name).unwrap_or(family.limit);
            let sigma = (1e9 * f64::from(limit.cells()) / (2.0 * float(table.rho.nano()))).sqrt();
            // A forecast is of a pair's busiest cell, such as its weekdays, and a pool should serve the quieter ones too.
            let cells = float(plan.cells_of_slot(family));
            let floor = f64::from(plan.floor.people());
            let least = LeastPeople {
                // A hidden single pair is lost, but a pooled one counts. So it needs room if it has more cells than kinds of day.
                single: floor + SINGLE_SIGMAS * sigma * (cells / 2.0).max(1.0).sqrt().sqrt(),
                pool: floor + POOL_SIGMAS * sigma * cells.sqrt(),
            };
            let earlier = basis.earlier.as_ref().and_then(|(release, its_pools)| {
                let same =
                    its_pools.tables.get(&table.name).filter(|old| have_same_places(old, &pools));
                EarlierTable::read(release, &table.name, same?)
            });
            let pairs = Pairs::new(
                plan.view,
                &pools,
                basis.residents.as_ref(),
                basis.visitors.as_ref(),
                earlier,
                cells,
            );
            pools = Arc::new(choose(&pools, |place| pairs.partners_of(place), least));
        }
        all.tables.insert(table.name.clone(), pools);
    }
    PrivatePlan { codes: plan.codes.with_pools(all), ..plan }
}

fn have_same_places(one: &Pools, other: &Pools) -> bool {
    let places = |pools: &Pools| -> Vec<_> {
        pools.places().iter().map(|it| (it.code.clone(), it.pools.is_empty())).collect()
    };
    (one.near, one.both_ways) == (other.near, other.both_ways) && places(one) == places(other)
}

/// Divides the one pool that each place has in `plain`; `forecast` gives the people of each of a place's partners.
fn choose(
    plain: &Pools,
    forecast: impl Fn(usize) -> Vec<(usize, f64)>,
    least: LeastPeople,
) -> Pools {
    let mut places = plain.places().to_vec();
    let listed: Vec<usize> = (0..places.len()).filter(|at| !places[*at].pools.is_empty()).collect();
    for &near in &listed {
        for (far, _) in forecast(near).into_iter().filter(|(_, people)| *people >= least.single) {
            places[near].singles.push(far);
            places[far].singles.extend(plain.both_ways.then_some(near));
        }
    }
    for near in listed {
        let place = &mut places[near];
        place.singles.sort_unstable();
        place.singles.dedup();
        let small =
            forecast(near).into_iter().filter(|(far, _)| place.singles.binary_search(far).is_err());
        let small: Vec<_> =
            small.map(|(far, people)| (place.bearing_of(&plain.places()[far]), people)).collect();
        place.pools = pools_around(&small, least.pool);
    }
    Pools::new(plain.near, plain.far, plain.both_ways, places)
}

/// Pools that cover the whole map, each with `least` people if there are so many.
fn pools_around(partners: &[(Bearing, f64)], least: f64) -> Vec<Pool> {
    // The people of each narrow ring and quarter, so that a try does not read all partners again.
    let mut parts = [None::<(Bearing, f64)>; 4 * RINGS_KM.len()];
    for &(bearing, people) in partners {
        let ring = RINGS_KM.partition_point(|km| f64::from(*km) <= bearing.km).saturating_sub(1);
        let quarter = 2 * usize::from(bearing.is_north) + usize::from(bearing.is_east);
        let (_, sum) = parts[4 * ring + quarter].get_or_insert((bearing, 0.0));
        *sum += people;
    }
    let is_enough = |pool: &Pool| {
        let inside = parts.iter().flatten().filter(|(bearing, _)| pool.holds(*bearing));
        inside.map(|(_, people)| people).sum::<f64>() >= least
    };
    let (mut rings, mut outer) = (Vec::new(), Pool::default());
    for km in RINGS_KM {
        let [ring, rest] = [Pool { to_km: Some(km), ..outer }, Pool { from_km: km, ..outer }];
        if is_enough(&ring) && is_enough(&rest) {
            rings.push(ring);
            outer = rest;
        }
    }
    let if_enough = |whole: Pool, halves: [Pool; 2]| {
        if halves.iter().all(is_enough) { halves.to_vec() } else { vec![whole] }
    };
    let sides = [Some(true), Some(false)];
    rings
        .into_iter()
        .chain([outer])
        .flat_map(|ring| if_enough(ring, sides.map(|is_north| Pool { is_north, ..ring })))
        .flat_map(|part| if_enough(part, sides.map(|is_east| Pool { is_east, ..part })))
        .collect()
}
