//! How far the people who are counted in a district are from those who are there: a phone is counted at its mast.
//!
//! (1) People are spread evenly around the point of each sector, as many as it has postcodes. (2) The stronger a mast
//! is received, the more often it has the phone: path loss of 37.6 dB a decade of distance, and shadowing of 8 dB, half
//! of whose variance all masts share (3GPP TR 36.814, table A.2.1.1-1). Between two masts, the difference of two such
//! shadowings is nearly logistic, so that shares of masts follow distance to the power of -3.7 (multinomial logit).
//! (3) The people at the masts of a district are compared with those who are there. It follows from masts and public
//! places alone, and not from anybody's rows.

use std::collections::{BTreeMap, BTreeSet};
use std::f64::consts::PI;

use rstar::primitives::GeomWithData;
use rstar::{PointDistance, RTree};

use super::sphere::{RADIUS_KM, on_sphere};
use super::{Atlas, Geography};

/// Points around that of a sector.
const POINTS: u32 = 12;

/// A phone has one of the nearest masts.
const MASTS: usize = 12;

/// Nobody is nearer to a mast than 35 m (3GPP TR 36.814, table A.2.1.1-1); on a sphere of radius 1.
const NEAREST: f64 = 0.035 / RADIUS_KM;

/// 37.6 dB a decade, over 4.41 dB: the scale of a logistic distribution of 8 dB.
const SLOPE: f64 = 3.7;

/// The golden angle: points in its steps lie evenly in a circle.
const GOLDEN: f64 = 2.399_963;

/// A mast on the sphere, with the number of its district.
type Mast = GeomWithData<[f64; 3], u16>;

/// The place error of each district that has a mast: |counted - there| / counted.
///
/// `masts` are latitude and longitude in degrees, and the number of the district; each mast once.
#[must_use]
pub fn place_errors(
    geography: &Geography,
    atlas: &Atlas,
    masts: impl IntoIterator<Item = (f64, f64, u16)>,
) -> BTreeMap<u16, f64> {
    let masts =
        masts.into_iter().map(|(lat, lon, district)| Mast::new(on_sphere(lat, lon), district));
    let masts = RTree::bulk_load(masts.collect());
    // People who are there, and who are counted there.
    let mut districts: BTreeMap<u16, (f64, f64)> =
        masts.iter().map(|it| (it.data, (0.0, 0.0))).collect();
    for Spread { points, people } in spreads(geography, &districts.keys().copied().collect()) {
        let candidates = candidates(&masts, &points);
        for (lat, lon) in points {
            let there = atlas.position(lat, lon);
            let there =
                there.and_then(|it| districts.get_mut(&geography.sectors.get(it)?.district));
            let Some(there) = there else { continue };
            there.0 += people;
            let near = received(&candidates, on_sphere(lat, lon));
            let all: f64 = near.iter().map(|it| it.0).sum();
            for (own, district) in near {
                if let Some(counted) = districts.get_mut(&district) {
                    counted.1 += people * own / all;
                }
            }
        }
    }
    let counted = districts.into_iter().filter(|it| it.1.1 > 0.0);
    counted.map(|(district, (there, own))| (district, (own - there).abs() / own)).collect()
}

/// Masts among which each of some neighbouring points has its nearest ones: the tree is searched once for all of them.
///
/// A point at d from the first has enough masts within r + d, if the first has them within r; these are within r + 2 d of the first.
fn candidates(masts: &RTree<Mast>, points: &[(f64, f64)]) -> Vec<Mast> {
    let mut points = points.iter().map(|it| on_sphere(it.0, it.1));
    let Some(first) = points.next() else { return Vec::new() };
    let apart = points.map(|it| it.distance_2(&first)).fold(0.0, f64::max).sqrt();
    let enough = masts.nearest_neighbor_iter_with_distance_2(first).take(MASTS).last();
    let reach = enough.map_or(0.0, |it| it.1.sqrt()) + 2.0 * apart + NEAREST;
    masts.locate_within_distance(first, reach * reach).copied().collect()
}

/// How strongly the nearest masts are received at a place, each with its district.
fn received(masts: &[Mast], place: [f64; 3]) -> Vec<(f64, u16)> {
    let mut near: Vec<_> = masts.iter().map(|it| (it.distance_2(&place), it.data)).collect();
    if near.len() > MASTS {
        near.select_nth_unstable_by(MASTS, |one, other| one.0.total_cmp(&other.0));
        near.truncate(MASTS);
    }
    near.into_iter().map(|it| (it.0.sqrt().max(NEAREST).powf(-SLOPE), it.1)).collect()
}

/// The people of a sector.
struct Spread {
    /// Latitudes and longitudes around the sector's point.
    points: Vec<(f64, f64)>,
    /// How many people each point represents.
    people: f64,
}

/// The people of each sector of some districts.
fn spreads(geography: &Geography, districts: &BTreeSet<u16>) -> impl Iterator<Item = Spread> {
    let points = geography.sectors.iter().map(|it| on_sphere(it.lat, it.lon));
    let points = RTree::bulk_load(points.collect());
    let own = geography.sectors.iter().filter(|it| districts.contains(&it.district));
    own.map(move |sector| {
        let around =
            points.nearest_neighbor_iter_with_distance_2(on_sphere(sector.lat, sector.lon));
        let spacing = around.map(|it| it.1.sqrt()).find(|it| *it > NEAREST);
        // A circle of the area that the sector would have in a grid.
        let radius = (spacing.unwrap_or(NEAREST) / PI.sqrt()).to_degrees();
        let of_longitude = sector.lat.to_radians().cos().max(0.001);
        let points = (0..POINTS).map(|point| {
            let out = radius * ((f64::from(point) + 0.5) / f64::from(POINTS)).sqrt();
            let (north, east) = (f64::from(point) * GOLDEN).sin_cos();
            (sector.lat + out * north, sector.lon + out * east / of_longitude)
        });
        Spread { points: points.collect(), people: f64::from(sector.postcodes.max(1)) }
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Masts in a grid of `step` degrees of latitude over the sectors of some areas.
    fn grid(land: &Geography, atlas: &Atlas, areas: &[&str], step: f64) -> Vec<(f64, f64, u16)> {
        let own = |it: &u16| areas.contains(&land.areas[usize::from(*it)].code.as_str());
        let own = land.sectors.iter().filter(|it| own(&it.area));
        let cell = |it: f64, step: f64| (it / step).floor();
        let mut all: Vec<(f64, f64)> =
            own.map(|it| (cell(it.lat, step), cell(it.lon, 1.7 * step))).collect();
        all.sort_by(|a, b| a.partial_cmp(b).unwrap());
        all.dedup();
        let placed = all.into_iter().map(|it| ((it.0 + 0.5) * step, (it.1 + 0.5) * 1.7 * step));
        let district = |(lat, lon): (f64, f64)| {
            let sector = &land.sectors[usize::from(atlas.sector(lat, lon)?)];
            Some((lat, lon, sector.district))
        };
        placed.filter_map(district).collect()
    }

    #[test]
    fn the_more_masts_the_less_is_counted_in_a_wrong_district() {
        let land = Geography::built_in();
        let atlas = Atlas::new(land);
        let middle = |step: f64| {
            let errors = place_errors(land, &atlas, grid(land, &atlas, &["LS", "BD"], step));
            let mut errors: Vec<f64> = errors.into_values().collect();
            errors.sort_by(f64::total_cmp);
            errors[errors.len() / 2]
        };
        let (dense, thin) = (middle(0.004), middle(0.03));
        assert!(dense < 0.05 && thin > 2.0 * dense, "{dense} {thin}");
    }

    #[test]
    fn nobody_is_counted_elsewhere_where_there_is_one_district() {
        let land = Geography::built_in();
        let atlas = Atlas::new(land);
        let leeds = land.zone_in(crate::Level::District, "LS1").unwrap();
        let one = place_errors(land, &atlas, [(53.797, -1.548, leeds)]);
        assert!(one.len() == 1 && one[&leeds] < 1e-9, "{one:?}");
        assert!(place_errors(land, &atlas, []).is_empty());
    }

    /// The same people one by one: each mast has its own normal shadowing, and the strongest has the phone.
    #[test]
    fn it_is_what_people_who_choose_the_strongest_mast_one_by_one_come_to() {
        let land = Geography::built_in();
        let atlas = Atlas::new(land);
        let masts = grid(land, &atlas, &["LS"], 0.012);
        let mut state = 88_172_645_463_325_252_u64;
        let mut uniform = || {
            state ^= state << 13;
            state ^= state >> 7;
            state ^= state << 17;
            f64::from(u32::try_from(state >> 32).unwrap()) / 4_294_967_296.0
        };
        let mut people = BTreeMap::<u16, (f64, f64)>::new();
        for sector in land.sectors.iter().filter(|it| land.areas[usize::from(it.area)].code == "LS")
        {
            let spacing = land.sectors.iter().map(|it| {
                let east = (it.lon - sector.lon) * sector.lat.to_radians().cos();
                (it.lat - sector.lat).hypot(east)
            });
            let spacing = spacing.filter(|it| *it > 0.0005).fold(f64::INFINITY, f64::min);
            for _ in 0..400 {
                let out = spacing / PI.sqrt() * uniform().sqrt();
                let (north, east) = (uniform() * 2.0 * PI).sin_cos();
                let (lat, lon) = (
                    sector.lat + out * north,
                    sector.lon + out * east / sector.lat.to_radians().cos(),
                );
                let there = land.sectors[usize::from(atlas.sector(lat, lon).unwrap())].district;
                if !masts.iter().any(|it| it.2 == there) {
                    continue;
                }
                let strength = masts.iter().map(|it| {
                    let east = (it.1 - lon) * lat.to_radians().cos();
                    let kilometres = (111.2 * (it.0 - lat).hypot(east)).max(0.035);
                    let normal =
                        (-2.0 * uniform().max(1e-12).ln()).sqrt() * (2.0 * PI * uniform()).cos();
                    (-37.6 * kilometres.log10() + 8.0 * 0.5_f64.sqrt() * normal, it.2)
                });
                let best = strength.max_by(|a, b| a.0.total_cmp(&b.0)).unwrap();
                let weight = f64::from(sector.postcodes);
                people.entry(there).or_default().0 += weight;
                people.entry(best.1).or_default().1 += weight;
            }
        }
        let errors = place_errors(land, &atlas, masts);
        let off = people.iter().filter_map(|(district, (there, counted))| {
            Some((errors.get(district)? - (counted - there).abs() / counted).abs())
        });
        let mut off: Vec<f64> = off.collect();
        off.sort_by(f64::total_cmp);
        assert!(
            off.len() > 20 && off[off.len() / 2] < 0.03 && off[off.len() * 9 / 10] < 0.12,
            "{off:?}"
        );
    }
}
