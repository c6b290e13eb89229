//! The public bands of people, stays, trips and routines: their labels, and where each begins. Source: products §10.

use reference::Point;

/// Labelled bands of a quantity, ascending, each with its lowest value.
#[derive(Clone, Copy, Debug)]
pub struct Bands(pub(crate) &'static [(&'static str, u32)]);

impl Bands {
    /// The position of the band that has a value; `None` below the first.
    #[must_use]
    #[inline]
    pub fn of(self, value: f64) -> Option<u8> {
        let reached = self.0.iter().filter(|it| f64::from(it.1) <= value).count();
        u8::try_from(reached.checked_sub(1)?).ok()
    }

    /// The label of the band that has a value; `None` below the first.
    #[must_use]
    pub fn label(self, value: f64) -> Option<&'static str> {
        self.0.get(usize::from(self.of(value)?)).map(|it| it.0)
    }

    /// The label and the lowest value of each band.
    #[must_use]
    pub const fn edges(self) -> &'static [(&'static str, u32)] {
        self.0
    }

    pub(super) fn labels(self) -> Vec<String> {
        self.0.iter().map(|it| it.0.to_owned()).collect()
    }
}

/// The values of `gender_plus`, in code-list order.
pub const GENDERS_PLUS: [&str; 2] = ["F+", "M+"];

/// The two kinds of day, in code-list order; a public holiday is of the weekend.
pub const DAY_TYPES: [&str; 2] = ["weekday", "weekend"];

/// The days of the week, as ISO 8601 numbers them from Monday.
pub(super) const DAYS_OF_WEEK: [&str; 7] = ["1", "2", "3", "4", "5", "6", "7"];

/// Parts of the day, by local hour.
pub const DAYPARTS: Bands =
    Bands(&[("00-06", 0), ("06-10", 6), ("10-16", 10), ("16-20", 16), ("20-24", 20)]);

/// The hour in the middle of each part of the day, at which its present population is counted.
pub const DAYPART_HOURS: [u8; 5] = [3, 8, 13, 18, 22];

/// Days with a stay in a district: a person with one is new there, and the others have returned.
pub const VISIT_FREQUENCIES: Bands = Bands(&[("new", 1), ("2-4 days", 2), ("5 days or more", 5)]);

/// Rings around a district, by metres.
pub const RINGS: Bands = Bands(&[
    ("under 2 km", 0),
    ("2-5 km", 2_000),
    ("5-10 km", 5_000),
    ("10-25 km", 10_000),
    ("25-50 km", 25_000),
    ("50 km or more", 50_000),
]);

/// The position of the ring in which a home lies, around the middle of a district.
#[must_use]
pub fn ring(home: Point, middle: Point) -> Option<u8> {
    RINGS.of(home.distance_m(middle))
}

/// Lengths of stays, by minutes.
pub const DWELL: Bands = Bands(&[
    ("under 30 min", 0),
    ("30-60 min", 30),
    ("1-2 h", 60),
    ("2-4 h", 120),
    ("4-8 h", 240),
    ("8 h or more", 480),
]);

/// Distances of trips, by metres.
pub const DISTANCES: Bands = Bands(&[
    ("0.5-2 km", 500),
    ("2-10 km", 2_000),
    ("10-50 km", 10_000),
    ("50 km or more", 50_000),
]);

/// Days with a stay away from home.
pub const DAYS_AWAY: Bands = Bands(&[
    ("none", 0),
    ("1-4 days", 1),
    ("5-9 days", 5),
    ("10-19 days", 10),
    ("20 days or more", 20),
]);

/// Trips a day, rounded.
pub const TRIPS_A_DAY: Bands = Bands(&[("none", 0), ("one", 1), ("two", 2), ("three or more", 3)]);

/// Radii of gyration, by metres.
pub const RADII: Bands = Bands(&[
    ("under 1 km", 0),
    ("1-2 km", 1_000),
    ("2-5 km", 2_000),
    ("5-10 km", 5_000),
    ("10-50 km", 10_000),
    ("50 km or more", 50_000),
]);

/// The segments of people who stay, in code-list order.
pub const STAYERS: [&str; 3] = ["resident", WORKER, "visitor"];

/// The segment of people who work or study in a district.
pub const WORKER: &str = "worker";

/// The segment after them: people who move through a district and never stay in it.
pub const PASSER: &str = "passer";

/// The purposes of trips, in code-list order; each covers both directions.
pub const PURPOSES: [&str; 3] = ["home_work", "home_other", "other"];

/// What people do at an end of a trip, in code-list order; `work` includes study.
pub const ACTIVITIES: [&str; 3] = ["home", "work", "other"];

/// The kinds of journeys, in code-list order.
pub const JOURNEYS: [&str; 2] = ["excursion", "overnight"];

/// Lengths of overnight journeys, by nights: the classes of Regulation (EU) 692/2011, with single nights apart.
pub const LENGTHS_OF_STAY: Bands = Bands(&[
    ("1 night", 1),
    ("2-3 nights", 2),
    ("4-7 nights", 4),
    ("8-14 nights", 8),
    ("15 nights or more", 15),
]);

/// How far a night home agrees with the home of the customer record, in code-list order; the first that is true counts.
pub const AGREEMENTS: [&str; 6] =
    ["no night home", "no address", "same sector", "same district", "same authority", "elsewhere"];

/// `night` and `visit_frequency` as one number.
#[deprecated(note = "each of these lists is indexed by its own position")]
#[must_use]
pub fn night_and_frequency(is_night: bool, frequency: u8) -> u8 {
    u8::from(is_night) + 2 * frequency
}

/// The activities at both ends of a trip as one number.
#[deprecated(note = "each of these lists is indexed by its own position")]
#[must_use]
pub const fn ends([origin, destination]: [u8; 2]) -> u8 {
    3 * origin + destination
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_band_has_its_lower_edge_and_not_its_upper() {
        let found = [499.9, 500.0, 1_999.9, 2_000.0, 1e7, f64::NAN].map(|it| DISTANCES.of(it));
        assert_eq!(found, [None, Some(0), Some(0), Some(1), Some(3), None]);
    }
}
