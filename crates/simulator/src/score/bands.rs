//! The bands of the default products. They are written out a second time on purpose: a wrong edge in the program must
//! not move the truth with it.

/// Labels, each with the least value of its band, ascending.
pub(super) struct Bands(&'static [(&'static str, u32)]);

impl Bands {
    pub fn label(&self, value: impl Into<f64>) -> &'static str {
        let value = value.into();
        self.0.iter().rfind(|(_, least)| f64::from(*least) <= value).map_or("", |(label, _)| label)
    }
}

pub(super) const DAYPART_BY_HOUR: Bands =
    Bands(&[("00-06", 0), ("06-10", 6), ("10-16", 10), ("16-20", 16), ("20-24", 20)]);

pub(super) const FREQUENCY_BY_DAYS: Bands =
    Bands(&[("new", 1), ("2-4 days", 2), ("5 days or more", 5)]);

pub(super) const DWELL_BY_MINUTES: Bands = Bands(&[
    ("under 30 min", 0),
    ("30-60 min", 30),
    ("1-2 h", 60),
    ("2-4 h", 120),
    ("4-8 h", 240),
    ("8 h or more", 480),
]);

pub(super) const RING_BY_KM: Bands = Bands(&[
    ("under 2 km", 0),
    ("2-5 km", 2),
    ("5-10 km", 5),
    ("10-25 km", 10),
    ("25-50 km", 25),
    ("50 km or more", 50),
]);

pub(super) const TRIP_BY_KM: Bands =
    Bands(&[("0.5-2 km", 0), ("2-10 km", 2), ("10-50 km", 10), ("50 km or more", 50)]);

pub(super) const RADIUS_BY_KM: Bands = Bands(&[
    ("under 1 km", 0),
    ("1-2 km", 1),
    ("2-5 km", 2),
    ("5-10 km", 5),
    ("10-50 km", 10),
    ("50 km or more", 50),
]);

pub(super) const TRIPS_A_DAY: Bands =
    Bands(&[("none", 0), ("one", 1), ("two", 2), ("three or more", 3)]);

pub(super) const STAY_BY_NIGHTS: Bands = Bands(&[
    ("1 night", 1),
    ("2-3 nights", 2),
    ("4-7 nights", 4),
    ("8-14 nights", 8),
    ("15 nights or more", 15),
]);
