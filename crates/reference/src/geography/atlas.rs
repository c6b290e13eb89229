//! Finds the sector of a place.
//!
//! The outline around a place decides, even if another centre is nearer. Among several outlines, the one with the
//! fewest sectors wins, and then the nearest. A place in no outline, or on the border of one, belongs to the nearest
//! outline or centre within 50 km. Ties, to a millimetre, are broken by level, the finest first, and then by code.
//! In a geography of hexagons, a place belongs to its hexagon or to none.

use std::collections::{BTreeMap, BTreeSet};

use geo::coordinate_position::{CoordPos, coord_pos_relative_to_ring};
use geo::{Area, Coord, Distance, Euclidean, Line, LineString, Polygon, Winding};
use rstar::primitives::{GeomWithData, Rectangle};
use rstar::{AABB, PointDistance, RTree};

use super::hexagons::Hexagons;
use super::level::Level;
use super::model::{Geography, Ring, Sector, narrow};
use super::sphere::{RADIUS_KM, on_sphere};

/// 50 km: a place that is farther from every zone has no sector.
const REACH_KM: f64 = 50.0;

/// Where to look for the nearest outline, in kilometres: around the corner first.
const REACHES_KM: [f64; 3] = [1.0, 7.0, REACH_KM];

/// Within the reach, distances on the sphere and on the plane differ by less than 5 %, up to 85 degrees of latitude.
const SLACK: f64 = 1.05;

/// Kilometres of a degree of latitude.
pub(super) const DEGREE_KM: f64 = 111.2;

/// A spatial index of a geography, for looking up many places.
#[derive(Default)]
pub struct Atlas {
    /// The grid and the index of each sector, ascending, in a geography of hexagons; the rest is then empty.
    hexagons: Option<(Hexagons, Vec<u64>)>,
    /// The sectors by number, then the outlines of coarser zones.
    zones: Vec<Shape>,
    /// Positions in `zones` of those with an outline, by the rectangle around each ring.
    frames: RTree<GeomWithData<Rectangle<[f64; 2]>, usize>>,
    /// Positions in `zones` of the others, by their centre on the sphere.
    centres: RTree<GeomWithData<[f64; 3], usize>>,
}

/// Where a zone is.
struct Shape {
    level: Level,
    number: usize,
    sectors: Vec<usize>,
    extent: Extent,
}

/// The way from a place to the nearest zone.
pub(super) struct Gap {
    /// Zero within an outline.
    pub km: f64,
    /// If that zone is only a centre, its mean distance to the three nearest others.
    pub spacing_km: Option<f64>,
}

enum Extent {
    Centre(Coord),
    Outline(Vec<LineString>),
}

impl Atlas {
    /// The atlas of a geography.
    #[must_use]
    pub fn new(geography: &Geography) -> Self {
        if let Some(grid) = Hexagons::of(geography.levels()) {
            let all =
                geography.codes(Level::Sector).filter_map(|it| u64::from_str_radix(it, 16).ok());
            return Self { hexagons: Some((grid, all.collect())), ..Self::default() };
        }
        let centre = |(number, it): (usize, &Sector)| Shape {
            level: Level::Sector,
            number,
            sectors: vec![number],
            extent: Extent::Centre(Coord { x: it.lon, y: it.lat }),
        };
        let mut zones: Vec<Shape> = geography.sectors.iter().enumerate().map(centre).collect();
        let mut members = BTreeMap::new();
        for (&(level, number), outline) in &geography.outlines {
            let extent = Extent::Outline(outline.iter().map(line).collect());
            if level == Level::Sector {
                zones[number].extent = extent;
            } else {
                let all = members.entry(level).or_insert_with(|| geography.members(level));
                zones.push(Shape {
                    level,
                    number,
                    sectors: std::mem::take(&mut all[number]),
                    extent,
                });
            }
        }
        let frames = zones.iter().enumerate().flat_map(|(at, zone)| zone.frames(at)).collect();
        let centres = zones.iter().enumerate().filter_map(|(at, it)| match it.extent {
            Extent::Centre(centre) => Some(GeomWithData::new(on_sphere(centre.y, centre.x), at)),
            Extent::Outline(_) => None,
        });
        let centres = RTree::bulk_load(centres.collect());
        Self { hexagons: None, zones, frames: RTree::bulk_load(frames), centres }
    }

    /// The number of the sector of a place, in degrees; `None` when it is of none.
    #[must_use]
    pub fn sector(&self, lat: f64, lon: f64) -> Option<u16> {
        narrow(self.position(lat, lon)?)
    }

    /// The same as a position in the list of sectors.
    #[must_use]
    pub fn position(&self, lat: f64, lon: f64) -> Option<usize> {
        if !(-90.0..=90.0).contains(&lat) || !(-180.0..=180.0).contains(&lon) {
            return None;
        }
        if let Some((grid, sectors)) = &self.hexagons {
            return sectors.binary_search(&grid.sector(lat, lon)?).ok();
        }
        let place = Coord { x: lon, y: lat };
        let zone = self.around(place).next().or_else(|| self.near(place))?;
        if let [only] = zone.sectors[..] {
            return Some(only);
        }
        let sectors = zone.sectors.iter().filter_map(|it| self.zones.get(*it));
        nearest(place, sectors).map(|it| it.1.number)
    }

    /// How far a place is from the nearest zone within reach.
    pub(super) fn gap(&self, place: Coord) -> Option<Gap> {
        if self.around(place).next().is_some() {
            return Some(Gap { km: 0.0, spacing_km: None });
        }
        let zone = self.near(place)?;
        let spacing_km = match zone.extent {
            Extent::Outline(_) => None,
            Extent::Centre(centre) => {
                let others = self
                    .centres
                    .nearest_neighbor_iter_with_distance_2(on_sphere(centre.y, centre.x));
                let (mut km, mut count) = (0.0, 0.0_f64);
                for (_, square) in others.skip(1).take(3) {
                    km += RADIUS_KM * square.sqrt();
                    count += 1.0;
                }
                Some(km / count.max(1.0))
            }
        };
        Some(Gap { km: zone.distance_km(place), spacing_km })
    }

    /// The mean distance in kilometres from a sector's point to the three nearest other ones.
    pub(super) fn spacing_km(&self, sector: &Sector) -> f64 {
        let here = on_sphere(sector.lat, sector.lon);
        let others = self.centres.nearest_neighbor_iter_with_distance_2(here).skip(1).take(3);
        others.map(|it| RADIUS_KM * it.1.sqrt()).sum::<f64>() / 3.0
    }

    /// The square kilometres of a sector: by its outline, or else by the distance to its neighbours.
    pub(super) fn area_km2(&self, number: usize, sector: &Sector) -> f64 {
        let Some(Extent::Outline(rings)) = self.zones.get(number).map(|it| &it.extent) else {
            return self.spacing_km(sector).powi(2);
        };
        let degrees: f64 =
            rings.iter().map(|it| Polygon::new(it.clone(), Vec::new()).signed_area()).sum();
        degrees * DEGREE_KM.powi(2) * sector.lat.to_radians().cos()
    }

    /// The latitudes and longitudes of a square lattice within a sector, around its centre, which comes first. The sector is
    /// about `steps` wide, unless points would then be closer than `least_km`. A hexagon has only its centre.
    #[doc(hidden)]
    #[must_use]
    pub fn lattice(
        &self,
        number: usize,
        sector: &Sector,
        steps: i8,
        least_km: f64,
    ) -> Vec<(f64, f64)> {
        let width_km = self.area_km2(number, sector).abs().sqrt();
        let step_km = (width_km / f64::from(steps)).max(least_km);
        let offsets = || {
            (-steps..=steps)
                .map(|it| f64::from(it) * step_km)
                .filter(|it| it.abs() <= SLACK * width_km)
        };
        let east_km = DEGREE_KM * sector.lat.to_radians().cos();
        let around = offsets()
            .flat_map(|north| offsets().map(move |east| (north, east)))
            .filter(|it| *it != (0.0, 0.0));
        let around = around
            .map(|(north, east)| (sector.lat + north / DEGREE_KM, sector.lon + east / east_km));
        let within = around.filter(|(lat, lon)| self.position(*lat, *lon) == Some(number));
        std::iter::once((sector.lat, sector.lon)).chain(within).collect()
    }

    /// Each two zones of `level` that both hold the centre of a sector, the sector's own first.
    pub(super) fn overlaps(
        &self,
        level: Level,
        geography: &Geography,
    ) -> impl Iterator<Item = [usize; 2]> {
        geography.sectors.iter().enumerate().filter_map(move |(number, sector)| {
            let own = geography.number(number, level)?;
            let around = self.around(Coord { x: sector.lon, y: sector.lat });
            let (is_own, others): (Vec<usize>, Vec<usize>) = around
                .filter(|it| it.level == level)
                .map(|it| it.number)
                .partition(|it| *it == own);
            Some([*is_own.first()?, *others.first()?])
        })
    }

    /// The zones whose outlines hold a place, the one with the fewest sectors first.
    fn around(&self, place: Coord) -> impl Iterator<Item = &Shape> {
        let framed = self.frames.locate_all_at_point([place.x, place.y]);
        let mut zones: Vec<&Shape> = framed.filter_map(|it| self.zones.get(it.data)).collect();
        zones.sort_by_key(|it| (it.sectors.len(), it.level, it.number));
        zones.dedup_by_key(|zone| (zone.level, zone.number));
        zones.into_iter().filter(move |it| it.holds(place))
    }

    /// The nearest zone within reach.
    fn near(&self, place: Coord) -> Option<&Shape> {
        let here = on_sphere(place.y, place.x);
        let within = self.centres.nearest_neighbor(here).map_or(0.0, |it| {
            let chord = it.distance_2(&here).sqrt().min(REACH_KM / RADIUS_KM);
            // A millimetre more, so that ties are ranked.
            SLACK * chord + 1e-6 / RADIUS_KM
        });
        let centres = self.centres.locate_within_distance(here, within * within);
        let centres = centres.filter_map(|it| self.zones.get(it.data));
        let (distance, zone) = nearest(place, centres.chain(self.near_outline(place)))?;
        (distance < REACH_KM).then_some(zone)
    }

    /// The zone with the nearest outline within reach.
    fn near_outline(&self, place: Coord) -> Option<&Shape> {
        if self.frames.size() == 0 {
            return None;
        }
        REACHES_KM.into_iter().find_map(|reach| {
            let north = reach / DEGREE_KM;
            // Near a pole every longitude is near.
            let east = north / place.y.to_radians().cos().max(0.001);
            // Behind the meridian of 180° the next place has the longitude of -180°.
            let around = [0.0, 360.0, -360.0].map(|it| place.x + it);
            let framed = around.into_iter().filter(|it| it.abs() <= 180.0 + east).flat_map(|x| {
                let (west_south, east_north) =
                    ([x - east, place.y - north], [x + east, place.y + north]);
                let frame = AABB::from_corners(west_south, east_north);
                self.frames.locate_in_envelope_intersecting(frame).collect::<Vec<_>>()
            });
            let framed: BTreeSet<usize> = framed.map(|frame| frame.data).collect();
            let found = nearest(place, framed.into_iter().filter_map(|at| self.zones.get(at)))?;
            (found.0 < reach).then_some(found.1)
        })
    }
}

/// The nearest of some zones, with its distance in kilometres, whole millimetres.
fn nearest<'zone>(
    place: Coord,
    zones: impl Iterator<Item = &'zone Shape>,
) -> Option<(f64, &'zone Shape)> {
    let ranked = zones.map(|it| ((it.distance_km(place) * 1e6).round() / 1e6, it));
    ranked.min_by(|(near, one), (far, other)| {
        near.total_cmp(far).then((one.level, one.number).cmp(&(other.level, other.number)))
    })
}

impl Shape {
    /// The rectangle around each ring. One around all of Alaska's would span the globe, since they lie on both sides of 180°.
    fn frames(&self, at: usize) -> impl Iterator<Item = GeomWithData<Rectangle<[f64; 2]>, usize>> {
        let rings = if let Extent::Outline(rings) = &self.extent { &rings[..] } else { &[] };
        rings.iter().filter(|ring| !ring.0.is_empty()).map(move |ring| {
            let corners: Vec<[f64; 2]> = ring.coords().map(|corner| [corner.x, corner.y]).collect();
            GeomWithData::new(Rectangle::from_aabb(AABB::from_points(&corners)), at)
        })
    }

    /// Whether a place lies inside: in more land than holes, and on no border.
    fn holds(&self, place: Coord) -> bool {
        let Extent::Outline(rings) = &self.extent else { return false };
        let (mut land, mut holes) = (0, 0);
        for ring in rings {
            match coord_pos_relative_to_ring(place, ring) {
                CoordPos::OnBoundary => return false,
                CoordPos::Inside if ring.is_cw() => holes += 1,
                CoordPos::Inside => land += 1,
                CoordPos::Outside => {}
            }
        }
        land > holes
    }

    /// How far its centre or border is, on the plane that touches the globe at the place.
    fn distance_km(&self, place: Coord) -> f64 {
        let east_km = DEGREE_KM * place.y.to_radians().cos();
        let flat = |it: Coord| {
            let east = it.x - place.x;
            // The shorter way round.
            let east = east - 360.0 * (east / 360.0).round();
            Coord { x: east * east_km, y: (it.y - place.y) * DEGREE_KM }
        };
        let here = Coord { x: 0.0, y: 0.0 };
        match &self.extent {
            Extent::Centre(it) => Euclidean.distance(here, flat(*it)),
            Extent::Outline(rings) => {
                let edges = rings.iter().flat_map(LineString::lines);
                let edges = edges.map(|it| Line::new(flat(it.start), flat(it.end)));
                edges.map(|it| Euclidean.distance(here, &it)).fold(f64::INFINITY, f64::min)
            }
        }
    }
}

fn line(ring: &Ring) -> LineString {
    ring.iter().map(|&(x, y)| Coord { x, y }).collect()
}

#[cfg(test)]
mod tests;
