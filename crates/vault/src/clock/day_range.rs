//! Ranges of days, as commands and the configuration write them.

use std::str::FromStr;

use error::Code;
use jiff::civil::Date;

use error::{Error, Result};

/// An inclusive range of days, written `2026-10-01..2026-10-07` or `2026-10-01`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DayRange {
    /// The first.
    pub first: Date,
    /// The last.
    pub last: Date,
}

impl DayRange {
    /// Whether `day` is one of them.
    #[must_use]
    pub fn contains(self, day: Date) -> bool {
        (self.first..=self.last).contains(&day)
    }
}

impl FromStr for DayRange {
    type Err = Error;

    fn from_str(text: &str) -> Result<Self> {
        let (first, last) = text.split_once("..").unwrap_or((text, text));
        match (first.trim().parse(), last.trim().parse()) {
            (Ok(first), Ok(last)) if first <= last => Ok(Self { first, last }),
            _ => Err(Error::input(Code::I52, format!("`{text}` is not a valid range of days"))
                .allowed("a day such as 2026-10-01, or days such as 2026-10-01..2026-10-07")),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn days_are_read_as_they_are_written() {
        let days: DayRange = "2026-10-01..2026-10-07".parse().unwrap();
        assert_eq!((days.first.day(), days.last.day()), (1, 7));
        assert_eq!("2026-10-03".parse::<DayRange>().unwrap().last.day(), 3);
        for text in ["2026-10-07..2026-10-01", "october", "..", "2026-10-01.."] {
            assert_eq!(text.parse::<DayRange>().unwrap_err().code(), "I52", "{text}");
        }
    }
}
