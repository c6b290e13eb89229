//! Which of the operator's days an interval belongs to, if its name has another clock.
//!
//! In a British summer, the file of 23:00 UTC on Monday is the first hour of Tuesday. The day on which the clocks go
//! forward has no such file, and its absence is no fault.

use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{SignedDuration, ToSpan};

/// The clock of the files' names, and the operator's.
pub struct Clocks {
    pub of_names: TimeZone,
    pub home: TimeZone,
}

impl Clocks {
    /// The day of an interval that begins at a minute of a named date; none if the clock of names skips that time.
    pub fn day_of(&self, named: Date, minute: u16) -> Option<Date> {
        let time =
            named.at(0, 0, 0, 0).checked_add(SignedDuration::from_mins(minute.into())).ok()?;
        let instant = self.of_names.to_timestamp(time).ok()?;
        (self.of_names.to_datetime(instant) == time).then(|| self.home.to_datetime(instant).date())
    }

    /// Whether a day has an interval that is named for this minute.
    pub fn has_minute(&self, day: Date, minute: u16) -> bool {
        let named = (-1..=1).map(|days: i8| day.saturating_add(days.days()));
        named.filter_map(|named| self.day_of(named, minute)).any(|other| other == day)
    }
}

#[cfg(test)]
mod tests {
    use jiff::civil::date;

    use super::*;

    #[test]
    fn the_last_hour_of_utc_begins_a_summer_day_and_a_short_day_lacks_one() {
        let home = TimeZone::get("Europe/London").unwrap();
        let in_utc = Clocks { of_names: TimeZone::UTC, home: home.clone() };
        assert_eq!(in_utc.day_of(date(2026, 10, 23), 23 * 60), Some(date(2026, 10, 24)));
        assert_eq!(in_utc.day_of(date(2026, 11, 23), 23 * 60), Some(date(2026, 11, 23)));
        let lacking = |clocks: &Clocks| -> Vec<u16> {
            (0..24).filter(|hour| !clocks.has_minute(date(2026, 3, 29), 60 * hour)).collect()
        };
        assert_eq!(lacking(&in_utc), [23]);
        assert_eq!(lacking(&Clocks { of_names: home.clone(), home }), [1]);
    }
}
