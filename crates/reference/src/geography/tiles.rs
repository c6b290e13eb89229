//! Builds a network from the positions of cells.
//!
//! (1) A cell joins the first mast within 100 m, or begins a new one, so later cells never renumber a mast. (2) Two
//! masts are near if their Voronoi tiles touch and they are at most 10 km apart. (3) Each tile is divided among the
//! sectors in it: by area, times the density of postcodes or census areas where the geography has them, and that of
//! masts in hexagons. Source: products §10.

use std::collections::BTreeMap;
use std::f64::consts::{FRAC_PI_4, TAU};

use rstar::RTree;
use rstar::primitives::GeomWithData;
use spade::{DelaunayTriangulation, HasPosition, Point2, Triangulation};

use super::atlas::{Atlas, DEGREE_KM};
use super::levels::System;
use super::model::Geography;
use super::network::{MAST_M, Mast, Network, SectorShare};
use super::sphere::{RADIUS_KM, on_sphere};

/// 10 km: a phone that does not move rarely changes between masts that are farther apart.
const NEAR_KM: f64 = 10.0;

/// 1 km: how far the tile of a mast without neighbours reaches.
const LONE_KM: f64 = 1.0;

/// 300 m: masts that stand closer say no more about the people of a hexagon.
const DENSEST_KM: f64 = 0.3;

/// The weights of a mast's sectors add up to about this.
const WEIGHTS: u16 = 1_000;

/// 16 steps along each side of a tile's triangles give about 1,500 points.
const STEPS_MAX: u8 = 16;

/// Kilometres east and north of a mast.
pub(super) type Offset = [f64; 2];

/// The positions of masts, gathered from those of cells.
#[derive(Default)]
pub struct MastSites {
    /// Latitude and longitude by number, degrees.
    places: Vec<(f64, f64)>,
    index: RTree<GeomWithData<[f64; 3], u32>>,
}

/// A mast on a map that keeps angles.
struct Vertex(Point2<f64>, u32);

impl HasPosition for Vertex {
    type Scalar = f64;

    fn position(&self) -> Point2<f64> {
        self.0
    }
}

impl MastSites {
    /// Adds a cell at a position in degrees, and returns the number of its mast.
    pub fn add(&mut self, lat: f64, lon: f64) -> u32 {
        let (here, reach) = (on_sphere(lat, lon), MAST_M / 1_000.0 / RADIUS_KM);
        let known = self.index.locate_within_distance(here, reach * reach).map(|it| it.data).min();
        known.unwrap_or_else(|| {
            let number = u32::try_from(self.places.len()).unwrap_or(u32::MAX);
            self.places.push((lat, lon));
            self.index.insert(GeomWithData::new(here, number));
            number
        })
    }

    /// The network of these masts; `atlas` is that of `geography`.
    #[must_use]
    pub fn network(&self, geography: &Geography, atlas: &Atlas) -> Network {
        let (mut densities, system) = (BTreeMap::new(), geography.levels().system());
        let mut density = |number: usize| {
            *densities.entry(number).or_insert_with(|| match geography.sectors.get(number) {
                Some(hexagon) if system == System::H3 => self.density_at(hexagon.lat, hexagon.lon),
                _ => density(geography, atlas, number),
            })
        };
        let masts = self.places.iter().zip(self.neighbours()).map(|(&(lat, lon), mut near)| {
            let east_km = DEGREE_KM * lat.to_radians().cos().max(0.001);
            let offset = |number: &u32| {
                let other = usize::try_from(*number).ok().and_then(|it| self.places.get(it));
                other.map_or([0.0; 2], |it| [turn(it.1 - lon) * east_km, (it.0 - lat) * DEGREE_KM])
            };
            near.retain(|it| length(offset(it)) <= NEAR_KM);
            let corners = tile(&near.iter().map(offset).collect::<Vec<_>>());
            let mut spread = |points: &mut dyn Iterator<Item = (Offset, f64)>| {
                // The mast's own sector always has a share, whichever points are sampled.
                let mut people: BTreeMap<usize, f64> =
                    atlas.position(lat, lon).map(|it| (it, 0.0)).into_iter().collect();
                for ([east, north], area) in points {
                    if let Some(it) =
                        atlas.position(lat + north / DEGREE_KM, turn(lon + east / east_km))
                    {
                        *people.entry(it).or_default() += area * density(it);
                    }
                }
                people
            };
            let (mut people, mut steps) = (spread(&mut samples(&corners)), 2);
            // Small zones need more points.
            while system != System::Postcodes
                && steps < STEPS_MAX
                && people.len() > usize::from(steps).pow(2) / 4
            {
                steps *= 2;
                people = spread(&mut lattice(&corners, steps));
            }
            Mast { lat, lon, near, shares: shares(&people) }
        });
        Network::new(masts.collect())
    }

    /// The masts around a point for each unit of area, up to a factor, by the distance of the third nearest.
    ///
    /// A grid says nothing about where people are, but operators build where they are. By area alone, a mast at the edge of
    /// a town would put most of its people into the fields beyond.
    fn density_at(&self, lat: f64, lon: f64) -> f64 {
        let third =
            self.index.nearest_neighbor_iter_with_distance_2(on_sphere(lat, lon)).take(3).last();
        third
            .map_or(1.0, |(_, squared)| 1.0 / (squared * RADIUS_KM.powi(2)).max(DENSEST_KM.powi(2)))
    }

    /// For each mast, the masts whose tiles touch its own, ascending: its edges in the Delaunay triangulation.
    fn neighbours(&self) -> Vec<Vec<u32>> {
        let meridian = self.places.first().map_or(0.0, |it| it.1);
        let vertices = self.places.iter().zip(0..).map(|(&(lat, lon), number)| {
            let north = (FRAC_PI_4 + lat.clamp(-89.0, 89.0).to_radians() / 2.0).tan().ln();
            let mercator = Point2::new(turn(lon - meridian).to_radians(), north);
            Vertex(spade::mitigate_underflow(mercator), number)
        });
        // It refuses only coordinates that are not finite, or are very large or very small: these are neither.
        let mesh =
            DelaunayTriangulation::<Vertex>::bulk_load(vertices.collect()).unwrap_or_default();
        let mut all = vec![Vec::new(); self.places.len()];
        for vertex in mesh.vertices() {
            if let Some(own) = usize::try_from(vertex.data().1).ok().and_then(|it| all.get_mut(it))
            {
                own.extend(vertex.out_edges().map(|it| it.to().data().1));
                own.sort_unstable();
            }
        }
        all
    }
}

/// The people of a sector for each unit of its area, up to a factor: by its postcodes, or as a census zone of usual size.
pub(super) fn density(geography: &Geography, atlas: &Atlas, sector: usize) -> f64 {
    match geography.sectors.get(sector) {
        Some(it) if geography.is_built_in() => {
            f64::from(it.postcodes.max(1)) / atlas.spacing_km(it).max(0.1).powi(2)
        }
        Some(it) if geography.levels().system() == System::Census => {
            1.0 / atlas.area_km2(sector, it).max(0.01)
        }
        _ => 1.0,
    }
}

/// Degrees of longitude from -180 to 180.
pub(super) fn turn(degrees: f64) -> f64 {
    degrees - 360.0 * (degrees / 360.0).round()
}

fn length(offset: Offset) -> f64 {
    offset[0].hypot(offset[1])
}

/// The corners of a mast's tile. At the edge of the network it ends at the median distance of the neighbours.
fn tile(neighbours: &[Offset]) -> Vec<Offset> {
    let mut distances: Vec<f64> = neighbours.iter().copied().map(length).collect();
    distances.sort_by(f64::total_cmp);
    let reach = distances.get(distances.len() / 2).copied().unwrap_or(LONE_KM);
    let octagon = (0..8).map(|it| (TAU * f64::from(it) / 8.0).sin_cos());
    let octagon = octagon.map(|(north, east)| [reach * east, reach * north]).collect();
    neighbours.iter().fold(octagon, |corners: Vec<Offset>, other| nearer(&corners, *other))
}

/// The part of a convex polygon that is nearer to the origin than to `other` (Sutherland & Hodgman 1974).
pub(super) fn nearer(corners: &[Offset], other: Offset) -> Vec<Offset> {
    let beyond =
        |it: Offset| (it[0] - other[0] / 2.0) * other[0] + (it[1] - other[1] / 2.0) * other[1];
    let mut kept = Vec::with_capacity(corners.len() + 1);
    for (from, to) in edges(corners) {
        let (start, end) = (beyond(from), beyond(to));
        if start <= 0.0 {
            kept.push(from);
        }
        if start * end < 0.0 {
            kept.push([0, 1].map(|it| from[it] + (to[it] - from[it]) * start / (start - end)));
        }
    }
    kept
}

fn edges(corners: &[Offset]) -> impl Iterator<Item = (Offset, Offset)> {
    corners.iter().copied().zip(corners.iter().copied().cycle().skip(1))
}

/// Points of a tile, each with the square kilometres that it represents: three in each triangle of mast and edge.
fn samples(corners: &[Offset]) -> impl Iterator<Item = (Offset, f64)> {
    edges(corners).flat_map(|(from, to)| {
        let area = (from[0] * to[1] - from[1] * to[0]).abs() / 2.0;
        [(1.0, 1.0), (4.0, 1.0), (1.0, 4.0)].map(|(one, other)| {
            ([0, 1].map(|it| (one * from[it] + other * to[it]) / 6.0), area / 3.0)
        })
    })
}

/// The same with `steps`² points in each triangle: the centres of its equal parts.
fn lattice(corners: &[Offset], steps: u8) -> impl Iterator<Item = (Offset, f64)> {
    edges(corners).flat_map(move |(from, to)| {
        let whole = f64::from(steps);
        let area = (from[0] * to[1] - from[1] * to[0]).abs() / 2.0 / whole.powi(2);
        let square = (0..steps).flat_map(move |one| (0..steps).map(move |other| [one, other]));
        square.map(move |at| {
            // The half of the square beyond the edge is folded onto the parts that point the other way.
            let own = at.map(|it| (f64::from(it) + 1.0 / 3.0) / whole);
            let [one, other] = if at[0] + at[1] < steps { own } else { own.map(|it| 1.0 - it) };
            ([0, 1].map(|it| one * from[it] + other * to[it]), area)
        })
    })
}

/// The square kilometres of the tile of a mast.
pub(super) fn area_km2(mast: &Mast, network: &Network) -> f64 {
    let east_km = DEGREE_KM * mast.lat.to_radians().cos();
    let offset = |it: &Mast| [turn(it.lon - mast.lon) * east_km, (it.lat - mast.lat) * DEGREE_KM];
    let near: Vec<Offset> =
        mast.near.iter().filter_map(|it| network.mast(*it)).map(offset).collect();
    samples(&tile(&near)).map(|it| it.1).sum()
}

/// People by sector as whole weights, each at least one.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "from 0 to WEIGHTS"
)]
pub(super) fn shares(people: &BTreeMap<usize, f64>) -> Vec<SectorShare> {
    let all: f64 = people.values().sum();
    let weight = |own: f64| ((f64::from(WEIGHTS) * own / all).round() as u16).max(1);
    SectorShare::list(people.iter().map(|(&sector, &own)| (sector, weight(own))))
}

/// The same for a coverage map, whose many faint sectors would outweigh its centre with one each.
///
/// The running sum is rounded, so neighbours in the list keep their share together: 998.4, 0.8, 0.8 become 998, 1, 1,
/// and 999.2, 0.4, 0.4 become 999, 1, 0.
#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "from 0 to WEIGHTS"
)]
pub(super) fn shares_of_map(people: &BTreeMap<usize, f64>) -> Vec<SectorShare> {
    let all: f64 = people.values().sum();
    let (mut passed, mut given) = (0.0, 0);
    SectorShare::list(people.iter().filter_map(|(&sector, own)| {
        passed += own;
        let weight = ((f64::from(WEIGHTS) * passed / all).round() as u16).saturating_sub(given);
        given += weight;
        (weight > 0).then_some((sector, weight))
    }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cell_joins_the_first_mast_within_a_hundred_metres() {
        let mut sites = MastSites::default();
        let numbers =
            [0.0, 99.0, 150.0, 80.0, 240.0].map(|m| sites.add(53.0 + m / 111_195.0, -2.0));
        assert_eq!(numbers, [0, 0, 1, 0, 1]);
    }

    #[test]
    fn the_tile_of_a_square_grid_is_a_square() {
        let corners = tile(&[[2.0, 0.0], [0.0, 2.0], [-2.0, 0.0], [0.0, -2.0]]);
        let area: f64 = samples(&corners).map(|it| it.1).sum();
        assert!((area - 4.0).abs() < 1e-9, "{area}");
        let quarter = lattice(&corners, 16).filter(|it| it.0[0] > 0.5).map(|it| it.1).sum::<f64>();
        assert!((quarter - 1.0).abs() < 0.02, "{quarter}");
        assert!(samples(&corners).all(|it| it.0[0].abs() < 1.0 && it.0[1].abs() < 1.0));
    }

    #[test]
    fn masts_are_near_when_their_tiles_touch_within_ten_kilometres() {
        let land = Geography::built_in();
        let mut sites = MastSites::default();
        for km in [0.0, 1.0, 3.0, 14.0] {
            sites.add(53.5 + km / DEGREE_KM, -2.3);
        }
        let network = sites.network(land, &Atlas::new(land));
        let near: Vec<&[u32]> = network.masts().iter().map(|it| &it.near[..]).collect();
        assert_eq!(near, [&[1][..], &[0, 2], &[1], &[]]);
    }

    /// The same division by brute force: a fine grid of points, each given to its nearest mast.
    #[test]
    fn shares_are_those_of_a_fine_grid() {
        let land = Geography::built_in();
        let atlas = Atlas::new(land);
        let place = |east: f64, north: f64| (53.55 + north / DEGREE_KM, -2.45 + east / 66.06);
        let skewed = |it: i32| [f64::from(it % 6) + f64::from(it / 6 % 2) / 2.0, f64::from(it / 6)];
        let grid: Vec<Offset> = (0..36).map(skewed).collect();
        let mut sites = MastSites::default();
        for (lat, lon) in grid.iter().map(|it| place(it[0], it[1])) {
            sites.add(lat, lon);
        }
        let network = sites.network(land, &atlas);
        let mut wrong = 0.0;
        for mast in [8, 14, 15, 20, 21, 27] {
            let mut people = BTreeMap::<usize, f64>::new();
            for step in 0..900 {
                let off = [step % 30, step / 30].map(|it| (f64::from(it) - 14.5) / 22.0);
                let here = [0, 1].map(|it| grid[mast][it] + off[it]);
                let from = |it: &Offset| length([it[0] - here[0], it[1] - here[1]]);
                if grid.iter().all(|it| from(it) >= length(off) - 1e-9) {
                    let (lat, lon) = place(here[0], here[1]);
                    let number = atlas.position(lat, lon).unwrap();
                    let sector = &land.sectors[number];
                    *people.entry(number).or_default() +=
                        f64::from(sector.postcodes) / atlas.spacing_km(sector).powi(2);
                }
            }
            let found = &network.masts()[mast].shares;
            for exact in shares(&people) {
                let own = found.iter().find(|it| it.sector == exact.sector);
                wrong += f64::from(exact.weight.saturating_sub(own.map_or(0, |it| it.weight)));
            }
        }
        assert!(wrong / 6.0 < 80.0, "{} thousandths of a tile are in another sector", wrong / 6.0);
    }

    #[test]
    fn in_hexagons_the_people_at_the_edge_of_a_village_stay_near_it() {
        let grid = crate::Hexagons::new(&[9]).unwrap();
        let zones =
            grid.cover(&crate::Shape::circle((0.0, 0.0), 6_000.0).unwrap(), "Land").unwrap();
        let (land, mut sites) =
            (Geography::of_system(grid.levels(), &zones).unwrap(), MastSites::default());
        // Three masts in a village, and a ring of others 8 km away.
        for (count, km) in [(3, 0.3), (12, 8.0)] {
            for (north, east) in
                (0..count).map(|at| (TAU * f64::from(at) / f64::from(count)).sin_cos())
            {
                sites.add(km * north / DEGREE_KM, km * east / DEGREE_KM);
            }
        }
        let network = sites.network(&land, &Atlas::new(&land));
        let is_near = |sector: usize| {
            DEGREE_KM * land.sectors[sector].lat.hypot(land.sectors[sector].lon) < 2.0
        };
        let near: f64 = network.masts()[0]
            .sectors()
            .filter(|(sector, _)| is_near(*sector))
            .map(|(_, weight)| f64::from(weight))
            .sum();
        // That is a quarter of the tile's area.
        assert!(near > f64::from(WEIGHTS) / 2.0, "{near}");
    }
}
