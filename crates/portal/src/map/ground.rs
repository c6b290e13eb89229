//! The ground that a zone's sectors cover, so that its picture and its square kilometres come from the same outlines.
//!
//! A sector without an outline is the part of its district that is nearer to its point than to any other sector's, which
//! is also how a load places masts. Source: Sutherland & Hodgman 1974, clipping by a half-plane.

use std::cell::LazyCell;
use std::collections::{BTreeMap, BTreeSet};

use reference::{Geography, Level, OwnZone, Ring, Sector};

use crate::gazetteer::Point;

/// Kilometres of a degree of latitude.
const DEGREE_KM: f64 = 111.2;

/// Where nothing has an outline, the land ends this many degrees beyond the outermost points: about 1.5 km.
const RIM: f64 = 0.0135;

/// The rings of a zone's sectors, or of whole districts in it.
pub fn of_zone(geography: &Geography, zone: &OwnZone) -> Vec<Ring> {
    let members: BTreeSet<usize> = zone.members().collect();
    let (mut rings, mut without_outline) = (Vec::new(), BTreeMap::<usize, Vec<&Sector>>::new());
    for (at, sector) in members.iter().filter_map(|at| Some((*at, geography.sectors.get(*at)?))) {
        match &*geography.outline(Level::Sector, at) {
            [] => without_outline.entry(sector.district.into()).or_default().push(sector),
            outline => rings.extend_from_slice(outline),
        }
    }
    let districts = LazyCell::new(|| geography.members(Level::District));
    let everywhere = LazyCell::new(|| {
        let points = from_the_south(geography.sectors.iter());
        ([frame(&points)], points)
    });
    for (district, sectors) in without_outline {
        let (outline, all) = (geography.outline(Level::District, district), &districts[district]);
        if !outline.is_empty() && all.len() == sectors.len() {
            rings.extend_from_slice(&outline);
            continue;
        }
        let rivals = from_the_south(all.iter().map(|at| &geography.sectors[*at]));
        for sector in sectors {
            let mut part = nearest_part(&outline, (sector.lon, sector.lat), &rivals);
            if part.is_empty() {
                let (land, rivals) = &*everywhere;
                part = nearest_part(land, (sector.lon, sector.lat), rivals);
            }
            rings.extend(part);
        }
    }
    rings
}

/// Holes wind against the land around them, and so are subtracted.
pub fn area_km2(rings: &[Ring]) -> f64 {
    let strip = |((lon, lat), (next_lon, next_lat)): (Point, Point)| {
        (lon - next_lon) * f64::midpoint(lat, next_lat).to_radians().sin().to_degrees()
    };
    (rings.iter().flat_map(|it| edges(it)).map(strip).sum::<f64>() * DEGREE_KM.powi(2)).abs()
}

/// The greatest width, of those in 18 directions.
pub fn length_km(rings: &[Ring]) -> f64 {
    let squeeze = rings.iter().flatten().next().map_or(1.0, |(_, lat)| lat.to_radians().cos());
    let width = |step: u8| {
        let (north, east) = f64::from(10 * step).to_radians().sin_cos();
        let (least, most) =
            ends(rings.iter().flatten().map(|(lon, lat)| lon * squeeze * east + lat * north));
        most - least
    };
    (0..18).map(width).fold(0.0, f64::max) * DEGREE_KM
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
    let ((lon, lat), squared_distance) = (point, super::distance(point));
    let (south, north) = rivals.split_at(rivals.partition_point(|(_, own)| *own < lat));
    let (mut south, mut north) = (south.iter().rev(), north.iter());
    let (mut part, squeeze) = (land.to_vec(), lat.to_radians().cos().powi(2));
    loop {
        // A rival cuts nothing off if it is over twice as far as the farthest corner.
        let reach =
            2.0 * part.iter().flatten().copied().map(&squared_distance).fold(0.0, f64::max).sqrt();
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
    use reference::{Atlas, Shape};

    use super::*;

    #[test]
    fn a_circle_has_its_area_and_its_diameter() {
        for centre in [(52.0, -0.1), (-33.9, 151.2)] {
            let circle = Shape::circle(centre, 400.0).unwrap().outline();
            assert!(
                (area_km2(&circle) - 0.5027).abs() < 0.001
                    && (length_km(&circle) - 0.8).abs() < 0.002
            );
        }
    }

    #[test]
    fn a_sector_is_as_large_as_the_ground_that_a_load_gives_it() {
        let land = Geography::built_in();
        let (atlas, all) = (Atlas::new(land), from_the_south(land.sectors.iter()));
        for code in ["SG8 9", "SG1 1", "LU1 2", "LS1 4", "M1 1", "W1D 3"] {
            let at = land.position(Level::Sector, code).unwrap();
            let (ground, sector) =
                (of_zone(land, &OwnZone::of(String::new(), None, [at])), &land.sectors[at]);
            let radius_km = length_km(&ground);
            let circle = Shape::circle((sector.lat, sector.lon), 1_000.0 * radius_km).unwrap();
            let sampled = circle.fit_as(land, &atlas).covered_by(&[at])
                * std::f64::consts::PI
                * radius_km.powi(2);
            let without_outlines = nearest_part(&[frame(&all)], (sector.lon, sector.lat), &all);
            for area in [area_km2(&ground), area_km2(&without_outlines)] {
                assert!((area / sampled - 1.0).abs() < 0.1, "{code}: {area} against {sampled}");
            }
        }
    }
}
