//! The ground that some sectors cover, for maps of places that have no outline of their own.
//!
//! A sector without an outline is the part of its district that is nearer to its point than to any other sector's, which
//! is also how a load places masts. Source: Sutherland & Hodgman 1974, clipping by a half-plane.

use std::cell::OnceCell;
use std::collections::{BTreeMap, BTreeSet};

use super::{Geography, Level, Ring, Sector};

/// A longitude and a latitude.
type Point = (f64, f64);

/// Where nothing has an outline, the land ends this many degrees beyond the outermost points: about 1.5 km.
const RIM: f64 = 0.0135;

/// The rings of the sectors at some positions, or of whole districts among them.
#[doc(hidden)]
pub fn ground_of(geography: &Geography, sectors: impl IntoIterator<Item = usize>) -> Vec<Ring> {
    Ground::new(geography).of(sectors)
}

/// Finds the ground of many places, with the work that they share done once.
#[doc(hidden)]
pub struct Ground<'land> {
    geography: &'land Geography,
    /// The sectors of each district.
    districts: OnceCell<Vec<Vec<usize>>>,
    /// The points of all sectors, from the south.
    points: OnceCell<Vec<Point>>,
}

impl<'land> Ground<'land> {
    /// Nothing is computed yet.
    #[must_use]
    pub const fn new(geography: &'land Geography) -> Self {
        Self { geography, districts: OnceCell::new(), points: OnceCell::new() }
    }

    /// As [`ground_of`].
    pub fn of(&self, sectors: impl IntoIterator<Item = usize>) -> Vec<Ring> {
        let (geography, members) = (self.geography, BTreeSet::from_iter(sectors));
        let (mut rings, mut without_outline) = (Vec::new(), BTreeMap::<usize, Vec<&Sector>>::new());
        for (at, sector) in members.iter().filter_map(|at| Some((*at, geography.sectors.get(*at)?)))
        {
            match &*geography.outline(Level::Sector, at) {
                [] => without_outline.entry(sector.district.into()).or_default().push(sector),
                outline => rings.extend_from_slice(outline),
            }
        }
        for (district, sectors) in without_outline {
            rings.extend(self.in_district(district, &sectors));
        }
        rings
    }

    fn in_district(&self, district: usize, sectors: &[&Sector]) -> Vec<Ring> {
        let geography = self.geography;
        let all = &self.districts.get_or_init(|| geography.members(Level::District))[district];
        let outline = geography.outline(Level::District, district);
        if !outline.is_empty() && all.len() == sectors.len() {
            return outline.into_owned();
        }
        let (mut rings, rivals) =
            (Vec::new(), from_the_south(all.iter().map(|at| &geography.sectors[*at])));
        for sector in sectors {
            let mut part = nearest_part(&outline, (sector.lon, sector.lat), &rivals);
            if part.is_empty() {
                let points = self.points.get_or_init(|| from_the_south(geography.sectors.iter()));
                part = nearest_part(&[frame(points)], (sector.lon, sector.lat), points);
            }
            rings.extend(part);
        }
        rings
    }
}

fn ends(values: impl Iterator<Item = f64>) -> (f64, f64) {
    values
        .fold((f64::INFINITY, f64::NEG_INFINITY), |(least, most), it| (least.min(it), most.max(it)))
}

fn edges(ring: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    ring.iter().copied().zip(ring.iter().copied().cycle().skip(1))
}

fn from_the_south<'all>(sectors: impl Iterator<Item = &'all Sector>) -> Vec<Point> {
    let mut points: Vec<Point> = sectors.map(|it| (it.lon, it.lat)).collect();
    points.sort_by(|(_, one), (_, other)| one.total_cmp(other));
    points
}

fn frame(points: &[Point]) -> Ring {
    let (west, east) = ends(points.iter().map(|(lon, _)| *lon));
    let (south, north) = ends(points.iter().map(|(_, lat)| *lat));
    let (west, south, east, north) = (west - RIM, south - RIM, east + RIM, north + RIM);
    vec![(west, south), (east, south), (east, north), (west, north)]
}

/// The part of some land that is nearer to a point than to any of its rivals, which ascend by latitude.
fn nearest_part(land: &[Ring], point: Point, rivals: &[Point]) -> Vec<Ring> {
    let (lon, lat) = point;
    let (south, north) = rivals.split_at(rivals.partition_point(|(_, own)| *own < lat));
    let (mut south, mut north) = (south.iter().rev(), north.iter());
    let (mut part, squeeze) = (land.to_vec(), lat.to_radians().cos().powi(2));
    let squared_distance = |(x, y): Point| (x - lon).powi(2) * squeeze + (y - lat).powi(2);
    loop {
        // A rival cuts nothing off if it is over twice as far as the farthest corner.
        let reach =
            2.0 * part.iter().flatten().copied().map(squared_distance).fold(0.0, f64::max).sqrt();
        let next =
            [south.next(), north.next()].map(|it| it.filter(|(_, own)| (own - lat).abs() < reach));
        if next.iter().all(Option::is_none) {
            return part;
        }
        for &(rival_lon, rival_lat) in next.into_iter().flatten() {
            let beyond = |(x, y): Point| {
                (x - lon.midpoint(rival_lon)) * (rival_lon - lon) * squeeze
                    + (y - lat.midpoint(rival_lat)) * (rival_lat - lat)
            };
            part = part.iter().map(|it| clipped(it, beyond)).filter(|it| it.len() > 2).collect();
        }
    }
}

/// What is left of a ring where a linear function is not positive.
fn clipped(ring: &[Point], beyond: impl Fn(Point) -> f64) -> Ring {
    let mut kept = Vec::new();
    for (from @ (lon, lat), to @ (next_lon, next_lat)) in edges(ring) {
        let (start, end) = (beyond(from), beyond(to));
        if start <= 0.0 {
            kept.push(from);
        }
        if (start <= 0.0) != (end <= 0.0) {
            let share = start / (start - end);
            kept.push((lon + share * (next_lon - lon), lat + share * (next_lat - lat)));
        }
    }
    kept
}

#[cfg(test)]
mod tests {
    use geo::{GeodesicArea, Polygon};

    use super::*;
    use crate::{Atlas, Shape};

    fn square_km(rings: Vec<Ring>) -> f64 {
        let area = |ring: Ring| Polygon::new(ring.into(), Vec::new()).geodesic_area_signed();
        rings.into_iter().map(area).sum::<f64>() / 1e6
    }

    #[test]
    fn a_sector_is_as_large_as_the_ground_that_a_load_gives_it() {
        let land = Geography::built_in();
        let (atlas, all) = (Atlas::new(land), from_the_south(land.sectors.iter()));
        for code in ["SG8 9", "SG1 1", "LU1 2", "LS1 4", "M1 1", "W1D 3"] {
            let at = land.position(Level::Sector, code).unwrap();
            let (ground, sector) = (ground_of(land, [at]), &land.sectors[at]);
            let (south, north) = ends(ground.iter().flatten().map(|(_, lat)| *lat));
            let (west, east) = ends(ground.iter().flatten().map(|(lon, _)| *lon));
            let radius_km = 111.2 * (north - south).max(0.62 * (east - west));
            let circle = Shape::circle((sector.lat, sector.lon), 1_000.0 * radius_km).unwrap();
            let sampled = circle.fit_as(land, &atlas).covered_by(&[at])
                * std::f64::consts::PI
                * radius_km.powi(2);
            let without_outlines = nearest_part(&[frame(&all)], (sector.lon, sector.lat), &all);
            for area in [square_km(ground), square_km(without_outlines)] {
                assert!((area / sampled - 1.0).abs() < 0.1, "{code}: {area} against {sampled}");
            }
        }
    }
}
