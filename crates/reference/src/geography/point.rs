//! Distances between places, fast enough for every row: unit vectors, no trigonometry a row.

use serde::{Deserialize, Serialize};

/// The mean radius of the earth, metres. Source: IUGG 1980, R1.
const RADIUS_M: f64 = 6_371_008.8;

/// A place as a unit vector.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
pub struct Point([f64; 3]);

impl Point {
    /// The place at a latitude and longitude, degrees.
    #[must_use]
    pub fn new(lat: f64, lon: f64) -> Self {
        let (lat, lon) = (lat.to_radians(), lon.to_radians());
        Self([lat.cos() * lon.cos(), lat.cos() * lon.sin(), lat.sin()])
    }

    /// Its coordinates from the centre of the earth, metres; the last is along the axis.
    #[must_use]
    pub fn metres(self) -> [f64; 3] {
        self.0.map(|it| it * RADIUS_M)
    }

    /// The great-circle distance, metres.
    #[must_use]
    pub fn distance_m(self, other: Self) -> f64 {
        2.0 * RADIUS_M * (self.chord_squared(other).sqrt() / 2.0).min(1.0).asin()
    }

    /// The distance where it is over `least` metres, up to 500 km; near places cost no trigonometry.
    #[must_use]
    #[inline]
    pub fn distance_over(self, other: Self, least: f64) -> Option<f64> {
        let may_be = self.chord_squared(other) > 0.99 * (least / RADIUS_M).powi(2);
        may_be.then(|| self.distance_m(other)).filter(|it| *it > least)
    }

    /// Whether the distance is at most so many metres, up to 500 km; only a close call costs trigonometry.
    #[must_use]
    #[inline]
    pub fn is_within(self, other: Self, metres: f64) -> bool {
        // No arc is shorter than its chord.
        self.chord_squared(other) <= 1.01 * (metres / RADIUS_M).powi(2)
            && self.distance_over(other, metres).is_none()
    }

    /// The radius of gyration of weighted places, metres: the root of their mean squared distance from their centre.
    #[must_use]
    pub fn gyration_m(places: impl Iterator<Item = (Self, f64)>) -> f64 {
        let (mut sum, mut weights) = ([0.0; 3], 0.0);
        for (place, weight) in places {
            sum.iter_mut().zip(place.0).for_each(|(sum, own)| *sum += weight * own);
            weights += weight;
        }
        // Unit vectors: their variance is one less the squared length of their mean.
        let mean_squared: f64 = sum.iter().map(|it| (it / weights).powi(2)).sum();
        RADIUS_M * (1.0 - mean_squared).max(0.0).sqrt()
    }

    #[inline]
    fn chord_squared(self, other: Self) -> f64 {
        self.0.iter().zip(other.0).map(|(own, other)| (own - other).powi(2)).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn distances_are_those_of_the_sphere() {
        let check = |from: (f64, f64), to: (f64, f64), expected: f64| {
            let found = Point::new(from.0, from.1).distance_m(Point::new(to.0, to.1));
            assert!((found - expected).abs() < 1.0, "{from:?} {to:?}: {found}");
        };
        check((53.5, -2.2), (53.5, -2.2), 0.0);
        check((0.0, 0.0), (0.0, 1.0), 111_195.1);
        check((0.0, 0.0), (0.0, 180.0), 20_015_114.4);
        check((89.0, 0.0), (89.0, 180.0), 222_390.2);
    }

    #[test]
    fn the_radius_of_gyration_is_that_of_a_hand_computed_case() {
        // Three parts at 0 km and one at 8 km: the centre is at 2 km, and (3 × 2² + 6²) / 4 = 12.
        let places = [(0.0, 3.0), (8.0, 1.0)].map(|(km, it)| (Point::new(0.0, km / 111.195), it));
        let found = Point::gyration_m(places.into_iter());
        assert!((found - 1_000.0 * 12_f64.sqrt()).abs() < 1.0, "{found}");
        assert!(Point::gyration_m(places.into_iter().take(1)) < 1.0);
        assert!(Point::gyration_m(std::iter::empty()) < 1.0);
    }
}
