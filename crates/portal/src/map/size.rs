//! The area and the length of an outline.

use reference::Ring;

use crate::gazetteer::Point;

/// Kilometres of a degree of latitude.
const DEGREE_KM: f64 = 111.2;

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
        let along = rings.iter().flatten().map(|(lon, lat)| lon * squeeze * east + lat * north);
        along.clone().fold(f64::NEG_INFINITY, f64::max) - along.fold(f64::INFINITY, f64::min)
    };
    (0..18).map(width).fold(0.0, f64::max) * DEGREE_KM
}

fn edges(ring: &[Point]) -> impl Iterator<Item = (Point, Point)> {
    ring.iter().copied().zip(ring.iter().copied().cycle().skip(1))
}

#[cfg(test)]
mod tests {
    use reference::Shape;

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
}
