//! Periods: calendar months of the operator's local days (interfaces: time).
//!
//! Inputs are instants; days and hours are local: the repeated hour of a clock change is one
//! cell, the missing one is absent.

use std::fmt;
use std::str::FromStr;

use error::Code;
use error::Error;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Timestamp, ToSpan};
use serde::{Deserialize, Serialize};

/// A calendar month, written `2026-10`: the unit of snapshots, keys and budgets.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub struct Period {
    first: Date,
}

impl Period {
    /// The month that holds `day`.
    #[must_use]
    pub fn of(day: Date) -> Self {
        Self { first: day.first_of_month() }
    }

    /// The first day.
    #[must_use]
    pub const fn first_day(self) -> Date {
        self.first
    }

    /// Its month of the year, 1 to 12.
    #[must_use]
    pub fn month(self) -> u8 {
        self.first.month().unsigned_abs()
    }

    /// Its days, ascending.
    pub fn days(self) -> impl Iterator<Item = Date> {
        self.first.series(1.day()).take_while(move |day| self.contains(*day))
    }

    /// The month before.
    ///
    /// # Errors
    /// A fault when it lies beyond the calendar.
    pub fn before(self) -> Result<Self, Error> {
        let day = self.first.yesterday();
        day.map(Self::of).map_err(|cause| {
            Error::fault(Code::F02, format!("period {self}: {cause}")).caused_by(cause)
        })
    }

    /// The day that is so many days after its last.
    ///
    /// # Errors
    /// A fault when it lies beyond the calendar.
    pub fn days_after(self, days: u16) -> Result<Date, Error> {
        let day = self.first.last_of_month().checked_add(i64::from(days).days());
        day.map_err(|cause| {
            Error::fault(Code::F02, format!("period {self}: {cause}")).caused_by(cause)
        })
    }

    /// Whether `day` lies in this month.
    #[must_use]
    pub fn contains(self, day: Date) -> bool {
        day.first_of_month() == self.first
    }

    /// The instants from the first midnight to the last, half open, in epoch milliseconds.
    ///
    /// # Errors
    /// A fault when the zone cannot place the month, which needs a year beyond the calendar.
    pub fn bounds_ms(self, zone: &TimeZone) -> Result<(i64, i64), Error> {
        let edge = |date: Date| {
            zone.to_timestamp(date.at(0, 0, 0, 0)).map(Timestamp::as_millisecond).map_err(|cause| {
                Error::fault(Code::F02, format!("period {self}: {cause}")).caused_by(cause)
            })
        };
        let next = self.first.checked_add(1.month()).map_err(|cause| {
            Error::fault(Code::F02, format!("period {self}: {cause}")).caused_by(cause)
        })?;
        Ok((edge(self.first)?, edge(next)?))
    }
}

impl FromStr for Period {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self, Error> {
        let wrong = || {
            Error::input(Code::I01, format!("`{text}` is not a month"))
                .allowed("a calendar month such as 2026-10")
        };
        if text.len() != 7 {
            return Err(wrong());
        }
        format!("{text}-01").parse::<Date>().map(Self::of).map_err(|_| wrong())
    }
}

impl fmt::Display for Period {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:04}-{:02}", self.first.year(), self.first.month())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_period_is_a_calendar_month_and_nothing_else() {
        assert_eq!("2026-10".parse::<Period>().unwrap().to_string(), "2026-10");
        for text in ["2026-13", "2026-1", "202610", "2026-10-01", "October", ""] {
            assert_eq!(text.parse::<Period>().unwrap_err().code(), "I01", "{text}");
        }
    }

    #[test]
    fn the_month_of_a_clock_change_is_an_hour_longer() {
        let zone = TimeZone::get("Europe/London").unwrap();
        let (start, end) = "2026-10".parse::<Period>().unwrap().bounds_ms(&zone).unwrap();
        assert_eq!(end - start, (31 * 24 + 1) * 3_600_000);
    }
}
