//! Where in a sector people are, and which masts serve them there.
//!
//! A sector has 16 spots, spread over the land around its point. A spot has five usual masts, each the nearest to a point
//! that misses the spot at random: the first by little, the last by much. They may be the same, or stand in another sector.
//! Of each mast, mostly the antenna that faces the spot serves it.

use std::f64::consts::{PI, TAU};

use fastrand::Rng;
use reference::Atlas;

use super::antennas::Facing;
use super::{Land, distance_m};
use crate::chance::{Purpose, normal, stream};
use crate::settings::World;

/// The spots of a sector.
pub(crate) const SPOTS: usize = 16;

/// A position at which people live, work and visit.
#[derive(Clone, Copy, Debug)]
pub(super) struct Spot {
    /// Latitude and longitude.
    pub position: (f64, f64),
    usual_masts: [(u32, Facing); USUAL.len()],
}

/// The spots of a sector.
pub(super) type Spots = [Spot; SPOTS];

/// For each usual mast: the thousandths of sessions that it and the earlier ones serve, and by how much its point misses,
/// in distances between masts.
const USUAL: [(u32, f64); 5] = [(750, 0.15), (890, 0.5), (960, 0.5), (995, 0.5), (1_000, 1.5)];

/// In a varied world no point misses by fewer distances between masts. The nearest mast then serves under a third of the
/// sessions, as in a real city, where buildings and load decide more than distance.
const UNTIDY_SPACINGS: f64 = 1.2;

/// 200 m: by how much every point misses in addition.
const MISS_M: f64 = 200.0;

/// The least and the greatest distance between masts.
const SPACING_M: (f64, f64) = (400.0, 4_000.0);

/// 2 km: the masts of a sector's spots are its own or this near to its point, so no way between two looks like a jump.
pub(super) const REACH_M: f64 = 2_000.0;

/// Metres of a degree of latitude.
const DEGREE_M: f64 = 111_195.0;

/// 619/1,000 is near the golden ratio, so it spreads every run of draws evenly over all 1,000.
const STRIDE: u32 = 619;

/// Which of the usual masts and of their antennas serves, wherever the phone is.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Serving(u32);

impl Serving {
    pub fn draw(rng: &mut Rng) -> Self {
        Self(rng.u32(0..1_000))
    }

    /// Its mast and antenna at a spot. The farthest mast is not always the same: it is that of one of several spots.
    pub(super) fn mast_and_antenna(self, spots: &Spots, spot: u8) -> (u32, u32) {
        let rank = USUAL.iter().take_while(|it| it.0 <= self.0).count();
        let further = if rank + 1 == USUAL.len() { self.0.to_le_bytes()[0] } else { 0 };
        let (mast, facing) =
            spots[usize::from(spot.wrapping_add(further)) % SPOTS].usual_masts[rank];
        (mast, facing.antenna(self.0 * STRIDE % 1_000))
    }
}

/// The spots of each home.
pub(super) fn of(land: &Land, world: &World, atlas: &Atlas) -> Vec<Spots> {
    let least_miss = if world.is_varied { UNTIDY_SPACINGS } else { 0.0 };
    let position = |mast: u32| {
        let mast = usize::try_from(mast).ok().and_then(|at| land.masts.get(at));
        mast.map_or((0.0, 0.0), |it| (it.lat, it.lon))
    };
    let masts_of = |home: u32| {
        usize::try_from(home)
            .ok()
            .and_then(|at| land.masts_of_home.get(at))
            .cloned()
            .unwrap_or(0..0)
    };
    let homes = (0_u32..).zip(land.homes.iter().zip(&land.points));
    let spots = homes.map(|(home, (&(sector, _), &centre))| {
        let mut rng = stream(world.seed, Purpose::Spot, sector.into(), u64::MAX);
        let others = land.near_to(home).iter().take(8).flat_map(|it| masts_of(*it));
        let others = others.filter(|it| distance_m(centre, position(*it)) <= REACH_M);
        let masts: Vec<_> = masts_of(home).chain(others).map(|it| (it, position(it))).collect();
        let third_m = land.distance_m(home, land.neighbour(home, 2));
        // The circle through the third neighbour holds about three and a half sectors.
        let own = f64::from(masts_of(home).end - masts_of(home).start);
        let spacing_m = (third_m * (PI / 3.5 / own).sqrt()).clamp(SPACING_M.0, SPACING_M.1);
        let radius = third_m.min(REACH_M) / DEGREE_M;
        let of_longitude = centre.0.to_radians().cos();
        std::array::from_fn(|_| {
            let draw = |_| {
                let (out, (north, east)) = (radius * rng.f64().sqrt(), (TAU * rng.f64()).sin_cos());
                (centre.0 + out * north, centre.1 + out * east / of_longitude)
            };
            let spot = (0..20).map(draw).find(|it| atlas.sector(it.0, it.1) == Some(sector));
            let spot = spot.unwrap_or(centre);
            let usual_masts = USUAL.map(|(_, spacings)| {
                let miss = MISS_M.hypot(spacings.max(least_miss) * spacing_m) / DEGREE_M;
                let (north, east) = (miss * normal(&mut rng), miss * normal(&mut rng));
                let away = |&(mast, (lat, lon)): &(u32, (f64, f64))| {
                    let across = (lon - spot.1) * of_longitude - east;
                    ((lat - spot.0 - north).powi(2) + across.powi(2), mast)
                };
                let nearest = masts.iter().map(away).min_by(|one, other| one.0.total_cmp(&other.0));
                let number = nearest.map_or(0, |it| it.1);
                let mast = &land.masts[land.mast_of(number)];
                (
                    number,
                    mast.antennas.facing(spot.0 - mast.lat, (spot.1 - mast.lon) * of_longitude),
                )
            });
            Spot { position: spot, usual_masts }
        })
    });
    spots.collect()
}

#[cfg(test)]
mod tests {
    use reference::Geography;

    use super::*;

    #[test]
    fn in_a_varied_world_the_nearest_mast_seldom_serves() {
        let world = World { subscribers: 20_000, is_varied: true, ..World::default() };
        let land = Land::new(&world, Geography::built_in()).unwrap();
        let spots = land.spots.as_flattened();
        let by_nearest = spots.iter().filter(|spot| {
            let away = |mast: &crate::land::Mast| distance_m(spot.position, (mast.lat, mast.lon));
            let usual = away(&land.masts[usize::try_from(spot.usual_masts[0].0).unwrap()]);
            land.masts.iter().all(|mast| mast.retired || away(mast) >= usual)
        });
        let percent = 100 * by_nearest.count() / spots.len();
        assert!((15..28).contains(&percent), "{percent}");
    }
}
