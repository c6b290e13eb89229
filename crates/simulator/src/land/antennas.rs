//! The three antennas of a mast, and which of them serves a phone.
//!
//! A radio cell is one antenna. Cells are numbered through the first antennas of all masts, then the second, then the third.

use crate::chance::{Purpose, stream, whole};

/// The antennas of a mast, which point a third of a turn apart.
pub(crate) const ANTENNAS: u32 = 3;

/// Degrees between two antennas of a mast.
const APART: u32 = 360 / ANTENNAS;

/// The degrees within which an antenna loses under 3 dB, and the most that it loses in any direction
/// (3GPP TR 38.901, table 7.3-1).
pub(crate) const BEAM_WIDTH: u32 = 65;
const MOST_LOSS_DB: f64 = 30.0;

/// An antenna that is weaker by so much serves 1/e times as often. Walls and reflections make the choice uncertain.
const FADING_DB: f64 = 4.0;

/// In which directions the antennas of a mast point.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Antennas {
    first_azimuth: u32,
}

/// The two antennas of a mast between whose directions a spot lies.
#[derive(Clone, Copy, Debug)]
pub(super) struct Facing {
    /// The one that points to the left of the spot, as seen from the mast.
    left: u32,
    /// The thousandths of sessions that it serves; the next one serves the rest.
    left_serves: u32,
}

impl Antennas {
    /// Those of the mast with that number.
    pub fn of(seed: u64, mast: usize) -> Self {
        let mast = u64::try_from(mast).unwrap_or_default();
        Self { first_azimuth: stream(seed, Purpose::Antenna, mast, 0).u32(0..APART) }
    }

    /// The direction of one of them, in degrees clockwise from north.
    pub const fn azimuth(self, antenna: u32) -> u32 {
        self.first_azimuth + APART * antenna
    }

    /// Which of them serve a spot that lies so far north and east of the mast, in any one unit.
    pub(super) fn facing(self, north: f64, east: f64) -> Facing {
        let apart = f64::from(APART);
        let turn =
            (east.atan2(north).to_degrees() - f64::from(self.first_azimuth)).rem_euclid(360.0);
        let off_left = turn % apart;
        let lead_db = loss_db(apart - off_left) - loss_db(off_left);
        let share = 1.0 / (1.0 + (-lead_db / FADING_DB).exp());
        Facing {
            left: whole(turn / apart) % ANTENNAS,
            left_serves: whole((1_000.0 * share).round()),
        }
    }
}

impl Facing {
    /// The antenna that serves, for a draw below 1,000.
    pub const fn antenna(self, draw: u32) -> u32 {
        if draw < self.left_serves { self.left } else { (self.left + 1) % ANTENNAS }
    }
}

/// How much weaker an antenna is so many degrees off its direction.
fn loss_db(degrees: f64) -> f64 {
    (12.0 * (degrees / f64::from(BEAM_WIDTH)).powi(2)).min(MOST_LOSS_DB)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_antenna_serves_what_it_faces_and_shares_its_edges() {
        let antennas = Antennas { first_azimuth: 90 };
        let served = |bearing: f64| {
            let (east, north) = bearing.to_radians().sin_cos();
            let facing = antennas.facing(north, east);
            [0, 1, 2].map(|own| (0..1_000).filter(|draw| facing.antenna(*draw) == own).count())
        };
        assert_eq!([0, 1, 2].map(|it| antennas.azimuth(it)), [90, 210, 330]);
        assert_eq!(served(91.0), [999, 1, 0]);
        assert_eq!(served(209.0), [1, 999, 0]);
        assert_eq!(served(270.0), [0, 500, 500]);
        assert_eq!(served(30.0), [500, 0, 500]);
    }
}
