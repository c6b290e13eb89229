//! A place in the form in which map programs take it.

use geo::orient::Direction;
use geo::{Coord, LineString, MultiPolygon, Orient, Polygon, unary_union};

use crate::Ring;

/// A place with its geometry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DrawnPlace {
    /// Its code, as in released tables.
    pub code: String,
    /// What people call it.
    pub name: String,
    /// Its point or outline as well-known binary, in WGS 84.
    pub wkb: Vec<u8>,
}

/// The land of some adjoining rings, without the borders between them.
#[must_use]
pub fn merged(rings: &[Ring]) -> Option<MultiPolygon> {
    let closed = |ring: &Ring| ring.iter().chain(ring.first()).copied().collect();
    let parts = polygons(&rings.iter().map(closed).collect::<Vec<Ring>>())?;
    Some(if rings.len() == 1 { parts } else { unary_union(&parts).orient(Direction::Default) })
}

/// Polygons of rings: each counter-clockwise ring is land, each clockwise one a hole in the
/// smallest land around it. `None` when there is no land.
#[must_use]
pub fn polygons(rings: &[Ring]) -> Option<MultiPolygon> {
    let (mut land, holes): (Vec<_>, Vec<_>) =
        rings.iter().map(|it| (it, Vec::new())).partition(|(it, _)| doubled_area(it) > 0.0);
    for (hole, _) in holes {
        let point = hole.first().copied()?;
        let around = land.iter_mut().filter(|(it, _)| contains(it, point));
        let smallest = around.min_by(|a, b| doubled_area(a.0).total_cmp(&doubled_area(b.0)));
        if let Some((_, holes)) = smallest {
            holes.push(line(hole));
        }
    }
    let polygons: Vec<Polygon> =
        land.into_iter().map(|(it, holes)| Polygon::new(line(it), holes)).collect();
    (!polygons.is_empty()).then_some(MultiPolygon(polygons))
}

fn line(ring: &Ring) -> LineString {
    ring.iter().map(|&(x, y)| Coord { x, y }).collect()
}

/// Twice the area; positive when counter-clockwise.
fn doubled_area(ring: &Ring) -> f64 {
    ring.windows(2)
        .map(|pair| match pair {
            [a, b] => a.0 * b.1 - b.0 * a.1,
            _ => 0.0,
        })
        .sum()
}

/// Whether a ray to the east of `point` crosses the ring an odd number of times.
fn contains(ring: &Ring, point: (f64, f64)) -> bool {
    let crosses = |pair: &&[(f64, f64)]| match pair {
        [a, b] if (a.1 > point.1) != (b.1 > point.1) => {
            point.0 < a.0 + (point.1 - a.1) / (b.1 - a.1) * (b.0 - a.0)
        }
        _ => false,
    };
    ring.windows(2).filter(crosses).count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_hole_goes_into_the_smallest_land_around_it() {
        let square = |x: f64, size: f64, clockwise: bool| -> Ring {
            let mut ring = vec![(x, x), (x + size, x), (x + size, x + size), (x, x + size), (x, x)];
            if clockwise {
                ring.reverse();
            }
            ring
        };
        // A lake with an island with a pond.
        let rings = [square(0.0, 10.0, false), square(1.0, 8.0, true), square(3.0, 4.0, false), {
            square(4.0, 1.0, true)
        }];
        let outline = polygons(&rings).unwrap();
        let holes = |at: usize| outline.0[at].interiors().len();
        assert_eq!((outline.0.len(), holes(0), holes(1)), (2, 1, 1));
        assert!(outline.0[1].interiors()[0].0[0].x > 3.0);
    }
}
