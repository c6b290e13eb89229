//! Positions on the earth, with distances that need no trigonometry.

use crate::numbers::single;

/// The mean radius of the earth. Source: IUGG 1980, R1.
const RADIUS_M: f64 = 6_371_008.8;

/// Metres from the centre of the earth; the last coordinate is along its axis. The precision is half a metre.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Position(pub(crate) [f32; 3]);

impl Position {
    /// The position at a latitude and a longitude, in degrees.
    #[must_use]
    pub fn new(lat: f64, lon: f64) -> Self {
        let (lat, lon) = (lat.to_radians(), lon.to_radians());
        let unit = [lat.cos() * lon.cos(), lat.cos() * lon.sin(), lat.sin()];
        Self(unit.map(|coordinate| single(coordinate * RADIUS_M)))
    }

    /// Its latitude and longitude, in degrees.
    #[must_use]
    pub fn degrees(self) -> (f64, f64) {
        let [x, y, z] = self.0.map(f64::from);
        (z.atan2(x.hypot(y)).to_degrees(), y.atan2(x).to_degrees())
    }

    /// The square of the straight distance. Up to 1,000 km, that is within a thousandth of the distance on the ground.
    #[inline]
    pub(crate) fn squared_distance(self, other: Self) -> f32 {
        self.0.iter().zip(other.0).map(|(from, to)| (from - to) * (from - to)).sum()
    }

    /// The straight distance, in metres.
    #[must_use]
    #[inline]
    pub fn distance_m(self, other: Self) -> f32 {
        self.squared_distance(other).sqrt()
    }

    /// The position so many metres to the east and to the north.
    pub(crate) fn moved(self, east_m: f32, north_m: f32) -> Self {
        let [x, y, z] = self.0;
        let from_axis = (x * x + y * y).sqrt().max(1.0);
        let radius = single(RADIUS_M);
        let east = [-y / from_axis, x / from_axis, 0.0];
        let north = [-z / radius * east[1], z / radius * east[0], from_axis / radius];
        Self([0, 1, 2].map(|axis| self.0[axis] + east_m * east[axis] + north_m * north[axis]))
    }
}

/// The weighted mean of some positions.
#[derive(Clone, Copy, Default)]
pub struct Centroid {
    sums: [f64; 3],
    weight: f64,
}

impl Centroid {
    pub fn add(&mut self, position: Position, weight: f32) {
        for (sum, coordinate) in self.sums.iter_mut().zip(position.0) {
            *sum += f64::from(weight) * f64::from(coordinate);
        }
        self.weight += f64::from(weight);
    }

    /// None if nothing was added.
    pub fn position(&self) -> Option<Position> {
        (self.weight > 0.0).then(|| Position(self.sums.map(|sum| single(sum / self.weight))))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_kilometre_north_and_east_changes_the_degrees_as_on_a_map() {
        let (lat, lon) = Position::new(60.0, 10.0).moved(1_000.0, 1_000.0).degrees();
        // A degree of latitude has 111,195 m, and at 60° one of longitude half as many.
        assert!(((lat - 60.0) * 111_195.0 - 1_000.0).abs() < 2.0, "{lat}");
        assert!(((lon - 10.0) * 55_597.0 - 1_000.0).abs() < 2.0, "{lon}");
    }
}
