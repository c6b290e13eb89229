//! How a cell radiates, as the list of cells states it. Source: Eurostat multimno, network topology data.

use serde::{Deserialize, Serialize};

use super::tiles::turn;

/// 15 degrees: the panels of one sector's bands differ by less, and the sectors of a mast by 30 or more.
const SAME_DIRECTION_DEGREES: f64 = 15.0;

/// 300 degrees: a beam that is so wide has no side that it neglects.
const ALL_AROUND_DEGREES: f64 = 300.0;

/// The direction and size of a cell. The default is a large cell that serves all around.
#[derive(Clone, Copy, Debug, Default, PartialEq, PartialOrd, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Beam {
    /// Degrees clockwise from north, below 360; none if it serves all around.
    pub azimuth: Option<f64>,
    /// Degrees; none if it is unknown, or there is no azimuth.
    pub width: Option<f64>,
    /// Whether it is a micro, pico or femto cell.
    pub is_small: bool,
}

impl Beam {
    /// The beam that a list states; `None` if an angle lies outside 0 to 360 degrees. A width of 0 is unknown.
    #[must_use]
    pub fn new(azimuth: Option<f64>, width: Option<f64>, is_small: bool) -> Option<Self> {
        if !azimuth.iter().chain(&width).all(|degrees| (0.0..=360.0).contains(degrees)) {
            return None;
        }
        let azimuth = azimuth.filter(|_| width.is_none_or(|width| width < ALL_AROUND_DEGREES));
        let width = width.filter(|width| *width > 0.0 && azimuth.is_some());
        Some(Self { azimuth: azimuth.map(|degrees| degrees % 360.0), width, is_small })
    }

    /// Whether both have the same size, and nearly the same direction or none.
    #[must_use]
    pub fn is_like(self, other: Self) -> bool {
        let has_same_direction = match (self.azimuth, other.azimuth) {
            (Some(one), Some(other)) => turn(one - other).abs() <= SAME_DIRECTION_DEGREES,
            (one, other) => one.is_none() && other.is_none(),
        };
        has_same_direction && self.is_small == other.is_small
    }

    /// The beam of a cell that radiates in both ways at once.
    #[must_use]
    pub fn joined(self, other: Self) -> Self {
        if self.is_like(other) {
            return self;
        }
        Self { azimuth: None, width: None, is_small: self.is_small && other.is_small }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_wide_beam_has_no_direction_and_north_has_two_names() {
        let stated = |azimuth, width| Beam::new(Some(azimuth), Some(width), false);
        assert_eq!(stated(120.0, 360.0), Some(Beam::default()));
        assert_eq!(stated(360.0, 0.0), Beam::new(Some(0.0), None, false));
        assert_eq!([stated(-1.0, 65.0), stated(361.0, 65.0), stated(0.0, 650.0)], [None; 3]);
        let towards = |azimuth| stated(azimuth, 65.0).unwrap();
        assert!(towards(355.0).is_like(towards(5.0)) && !towards(355.0).is_like(towards(25.0)));
        assert!(!towards(0.0).is_like(Beam::default()));
    }
}
