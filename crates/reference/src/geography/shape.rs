//! A circle or polygons that somebody drew, and the sectors that stand for them.
//!
//! A sector belongs to a shape if its point, the centre of its population, lies in it: the best fit of official
//! statistics, which never cuts a sector. Source: products §10.

use std::collections::BTreeMap;

use geo::indexed::IntervalTreeMultiPolygon;
use geo::line_intersection::{LineIntersection, line_intersection};
use geo::orient::{Direction, Orient};
use geo::{
    Area, BoundingRect, Contains, Coord, Destination, Haversine, InteriorPoint, Intersects,
    LineString, MultiPolygon, Polygon, Rect, RemoveRepeatedPoints,
};
use rstar::primitives::{GeomWithData, Line};
use rstar::{RTree, RTreeObject};

use super::atlas::Atlas;
use super::model::{Geography, Ring};
use super::point::Point;
use super::zones::ring;

/// 50 m to 500 km: a radius of 5 is in kilometres.
const RADII_M: std::ops::RangeInclusive<f64> = 50.0..=500_000.0;

/// The points along each side of the grid with which a polygon is sampled.
const GRID: u16 = 64;

/// Valid polygons in degrees of longitude and latitude.
#[derive(Clone, Debug)]
pub struct Shape(MultiPolygon);

/// Why a shape is not valid.
#[derive(Clone, Copy, Debug, PartialEq, thiserror::Error)]
pub enum ShapeError {
    /// It has no polygon, or one of fewer than three corners.
    #[error("it encloses no area")]
    Empty,
    /// A corner is not a longitude and a latitude.
    #[error("its corner ({0}, {1}) is not a longitude and a latitude in degrees")]
    NotDegrees(f64, f64),
    /// An edge would be read the long way round the globe.
    #[error("it crosses the meridian of 180°")]
    Antimeridian,
    /// Two edges meet, near this longitude and latitude.
    #[error("its outline crosses or touches itself at latitude {1:.5}, longitude {0:.5}")]
    Crossing(f64, f64),
    /// The radius of a circle, in metres, is out of range.
    #[error("its radius of {0} m is not between 50 m and 500 km")]
    Radius(f64),
}

/// The sectors of a shape; `N` numbers them, and is `usize` for a wide geography.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Fit<N = u16> {
    /// Their numbers, ascending; none if the shape is far from every sector.
    pub sectors: Vec<N>,
    /// Whether the shape holds no sector's point, so that it got the sector in which it lies.
    pub is_smaller: bool,
    /// Points of the shape.
    pub samples: Vec<Sample<N>>,
}

/// A point of a grid over a shape.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sample<N = u16> {
    /// Where it is.
    pub point: Point,
    /// The sector in which it lies.
    pub sector: Option<N>,
    /// The area that it represents, in square degrees at the equator.
    pub area: f64,
}

impl Shape {
    /// The circle around a latitude and a longitude in degrees, with a corner at each degree of bearing.
    ///
    /// # Errors
    /// [`ShapeError`] for a centre or a radius out of range.
    pub fn circle((lat, lon): (f64, f64), radius_m: f64) -> Result<Self, ShapeError> {
        let centre = in_degrees(Coord { x: lon, y: lat })?;
        if !RADII_M.contains(&radius_m) {
            return Err(ShapeError::Radius(radius_m));
        }
        let corner = |bearing: u16| Haversine.destination(centre.into(), bearing.into(), radius_m);
        Self::new(vec![Polygon::new((0..360).map(corner).collect(), Vec::new())])
    }

    /// The rectangle from a south-western to a north-eastern latitude and longitude in degrees.
    ///
    /// # Errors
    /// [`ShapeError`] for corners out of range, or out of order.
    pub fn rectangle(
        (south, west): (f64, f64),
        (north, east): (f64, f64),
    ) -> Result<Self, ShapeError> {
        let from = in_degrees(Coord { x: west, y: south })?;
        let to = in_degrees(Coord { x: east, y: north })?;
        if south >= north || west >= east {
            return Err(ShapeError::Empty);
        }
        Self::new(vec![Rect::new(from, to).to_polygon()])
    }

    /// The shape of some polygons, which may overlap.
    ///
    /// # Errors
    /// [`ShapeError`] for the first that is not valid.
    pub fn new(polygons: Vec<Polygon>) -> Result<Self, ShapeError> {
        let all = MultiPolygon(polygons).remove_repeated_points();
        all.iter().try_for_each(check)?;
        if all.0.is_empty() { Err(ShapeError::Empty) } else { Ok(Self(all)) }
    }

    /// Its rings, as the outline of a zone has them.
    #[must_use]
    pub fn outline(&self) -> Vec<Ring> {
        let turned =
            |(at, it): (usize, &LineString)| ring(it.coords().map(Coord::x_y).collect(), at == 0);
        self.0.iter().flat_map(|it| rings(it).enumerate().filter_map(turned)).collect()
    }

    /// The longitude and latitude of a point in the middle of its largest polygon.
    #[must_use]
    pub fn middle(&self) -> Option<(f64, f64)> {
        let largest = self
            .0
            .iter()
            .max_by(|one, other| one.unsigned_area().total_cmp(&other.unsigned_area()));
        largest?.interior_point().map(geo::Point::x_y)
    }

    /// Whether a latitude and a longitude in degrees lie in it.
    #[must_use]
    pub fn holds(&self, (lat, lon): (f64, f64)) -> bool {
        self.0.iter().any(|it| it.intersects(&Coord { x: lon, y: lat }))
    }

    /// Tells for many longitudes and latitudes whether they lie in it.
    pub(super) fn index(&self) -> impl Fn((f64, f64)) -> bool + use<> {
        let all: Vec<_> = self.indices().collect();
        move |(x, y)| all.iter().any(|it| (it.1)(&Coord { x, y }))
    }

    /// The frame of each polygon, and whether a point lies in it. One index of all would take their overlap for a hole.
    fn indices(&self) -> impl Iterator<Item = (Rect, impl Fn(&Coord) -> bool + use<>)> {
        self.0.iter().filter_map(|polygon| {
            let frame = polygon.bounding_rect()?;
            // The index counts windings, so a hole must run against its outline.
            let oriented = MultiPolygon(vec![polygon.orient(Direction::Default)]);
            let index = IntervalTreeMultiPolygon::new(&oriented);
            Some((frame, move |it: &Coord| frame.intersects(it) && index.contains(it)))
        })
    }

    /// Its sectors; `atlas` is that of `geography`.
    #[must_use]
    pub fn fit(&self, geography: &Geography, atlas: &Atlas) -> Fit {
        self.fit_as(geography, atlas)
    }

    /// The same with any numbers.
    #[must_use]
    pub fn fit_as<N: Copy + Default + Ord + TryFrom<usize>>(
        &self,
        geography: &Geography,
        atlas: &Atlas,
    ) -> Fit<N> {
        let mut fit = Fit::<N>::default();
        let sector = |lat, lon| N::try_from(atlas.position(lat, lon)?).ok();
        for (frame, holds) in self.indices() {
            let points = geography.sectors.iter().map(|it| Coord { x: it.lon, y: it.lat });
            fit.sectors.extend(
                points
                    .enumerate()
                    .filter(|it| holds(&it.1))
                    .filter_map(|it| N::try_from(it.0).ok()),
            );
            let cell = frame.width() * frame.height() / f64::from(GRID * GRID);
            fit.samples.extend(grid(frame).filter(&holds).map(|it| Sample {
                point: Point::new(it.y, it.x),
                sector: sector(it.y, it.x),
                area: cell * it.y.to_radians().cos(),
            }));
        }
        fit.sectors.sort_unstable();
        fit.sectors.dedup();
        if fit.sectors.is_empty() {
            let inside = || self.middle().and_then(|(lon, lat)| sector(lat, lon));
            let most = fit.areas().into_iter().max_by(|one, other| one.1.total_cmp(&other.1));
            fit.sectors.extend(most.map(|it| it.0).or_else(inside));
            fit.is_smaller = true;
        }
        fit
    }
}

impl<N: Copy + Ord> Fit<N> {
    /// The area of the shape in each sector that it touches.
    #[must_use]
    pub fn areas(&self) -> BTreeMap<N, f64> {
        let mut areas = BTreeMap::new();
        for (sector, area) in self.samples.iter().filter_map(|it| Some((it.sector?, it.area))) {
            *areas.entry(sector).or_default() += area;
        }
        areas
    }

    /// The share of the shape's area that lies in some sectors, which ascend.
    #[must_use]
    pub fn covered_by(&self, sectors: &[N]) -> f64 {
        let own = self.areas().into_iter().filter(|it| sectors.binary_search(&it.0).is_ok());
        let all: f64 = self.samples.iter().map(|it| it.area).sum();
        if all > 0.0 { own.map(|it| it.1).sum::<f64>() / all } else { 1.0 }
    }
}

fn grid(frame: Rect) -> impl Iterator<Item = Coord> {
    let part = |step: u16| (f64::from(step) + 0.5) / f64::from(GRID);
    (0..GRID * GRID).map(move |it| Coord {
        x: frame.min().x + frame.width() * part(it % GRID),
        y: frame.min().y + frame.height() * part(it / GRID),
    })
}

fn rings(polygon: &Polygon) -> impl Iterator<Item = &LineString> {
    std::iter::once(polygon.exterior()).chain(polygon.interiors())
}

fn in_degrees(corner: Coord) -> Result<Coord, ShapeError> {
    let is_valid = corner.x.abs() <= 180.0 && corner.y.abs() <= 90.0;
    is_valid.then_some(corner).ok_or(ShapeError::NotDegrees(corner.x, corner.y))
}

/// Refuses a polygon whose inside is not clear. A hole may touch another ring in a point; a ring may not touch itself.
fn check(polygon: &Polygon) -> Result<(), ShapeError> {
    rings(polygon).flatten().try_for_each(|it| in_degrees(*it).map(drop))?;
    if rings(polygon).any(|it| it.0.len() < 4) {
        return Err(ShapeError::Empty);
    }
    if rings(polygon).flat_map(LineString::lines).any(|it| it.dx().abs() > 180.0) {
        return Err(ShapeError::Antimeridian);
    }
    let edges = rings(polygon).enumerate().flat_map(|(ring, own)| {
        own.lines().enumerate().map(move |(at, it)| {
            let line = Line::new([it.start.x, it.start.y], [it.end.x, it.end.y]);
            GeomWithData::new(line, (ring, at, own.0.len() - 1, it))
        })
    });
    let edges = RTree::bulk_load(edges.collect());
    for one in &edges {
        let (ring, at, count, line) = one.data;
        let near = edges.locate_in_envelope_intersecting(one.envelope()).map(|it| it.data);
        for (other_ring, other, _, other_line) in near.filter(|it| (it.0, it.1) > (ring, at)) {
            let may_touch = ring != other_ring || [1, count - 1].contains(&(other - at));
            let crossing = match line_intersection(line, other_line) {
                Some(LineIntersection::SinglePoint { intersection, is_proper }) => {
                    (is_proper || !may_touch).then_some(intersection)
                }
                Some(LineIntersection::Collinear { intersection }) => Some(intersection.start),
                None => None,
            };
            crossing.map_or(Ok(()), |it| Err(ShapeError::Crossing(it.x, it.y)))?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    fn polygon(rings: &[&[(f64, f64)]]) -> Polygon {
        let mut rings = rings.iter().map(|it| LineString::from(it.to_vec()));
        Polygon::new(rings.next().unwrap(), rings.collect())
    }

    #[test]
    fn a_polygon_whose_inside_is_not_clear_is_refused() {
        let check = |rings: &[&[(f64, f64)]], expected: Option<ShapeError>| {
            assert_eq!(Shape::new(vec![polygon(rings)]).err(), expected, "{rings:?}");
        };
        let square = [(0.0, 0.0), (4.0, 0.0), (4.0, 0.0), (4.0, 4.0), (0.0, 4.0)];
        let crossing = |x, y| Some(ShapeError::Crossing(x, y));
        check(&[&square], None);
        check(&[&square, &[(0.0, 2.0), (1.0, 1.0), (1.0, 3.0)]], None);
        check(&[&[(0.0, 0.0), (4.0, 4.0), (4.0, 0.0), (0.0, 4.0)]], crossing(2.0, 2.0));
        let through_a_corner = [(0.0, 0.0), (2.0, 2.0), (4.0, 4.0), (4.0, 0.0), (0.0, 4.0)];
        check(&[&through_a_corner], crossing(2.0, 2.0));
        check(&[&square, &[(4.0, 1.0), (3.0, 2.0), (5.0, 2.0)]], crossing(4.0, 2.0));
        check(&[&[(0.0, 0.0), (1.0, 1.0)]], Some(ShapeError::Empty));
        check(&[&[(179.0, 0.0), (-179.0, 0.0), (179.0, 1.0)]], Some(ShapeError::Antimeridian));
        check(&[&[(4e5, 3e5), (0.0, 1.0), (1.0, 1.0)]], Some(ShapeError::NotDegrees(4e5, 3e5)));
        assert!(Shape::new(vec![polygon(&[&[(0.0, 0.0), (1.0, 1.0), (2.0, 2.0)]])]).is_err());
        assert!(Shape::circle((f64::NAN, 0.0), 500.0).is_err());
        assert_eq!(Shape::circle((53.0, -2.0), 5.0).err(), Some(ShapeError::Radius(5.0)));
    }

    #[test]
    fn a_circle_has_the_sectors_whose_points_are_within_its_radius() {
        let (land, centre) = (Geography::built_in(), (53.4794, -2.2453));
        let atlas = Atlas::new(land);
        let fit = |centre, radius_m| Shape::circle(centre, radius_m).unwrap().fit(land, &atlas);
        let is_within = |it: &(u16, &crate::Sector)| {
            Point::new(centre.0, centre.1).distance_m(Point::new(it.1.lat, it.1.lon)) <= 5_000.0
        };
        let within: Vec<u16> = (0..).zip(&land.sectors).filter(is_within).map(|it| it.0).collect();
        let large = fit(centre, 5_000.0);
        assert_eq!((&large.sectors, large.is_smaller), (&within, false));
        assert!((0.85..1.0).contains(&large.covered_by(&within)));
        let small = fit((53.4680, -2.3490), 100.0);
        assert_eq!(
            (small.sectors, small.is_smaller),
            (vec![land.sector_index("M17 8").unwrap()], true)
        );
        assert!(fit((-2.2453, 53.4794), 5_000.0).sectors.is_empty());
    }
}
