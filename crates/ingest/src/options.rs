//! The options that a caller passes to a load, and the progress that the load reports back.

use std::str::FromStr;

use error::Code;
use jiff::civil::Date;
use publication::Period;

use error::{Error, Result};

/// What a caller decides about an ingest.
#[derive(Clone, Copy, Debug, Default)]
pub struct IngestOptions {
    /// The period; without it the month of the days, or of the dates in the names of files.
    pub period: Option<Period>,
    /// The days that events and web records cover; without it the dates in the names of their files, else the whole
    /// period.
    pub days: Option<DayRange>,
    /// Days that are loaded and whose files were wrong: only their rows are read, and replace the stored ones.
    pub replace: Option<DayRange>,
    /// Whether anything is to be stored.
    pub purpose: Purpose,
}

/// What an ingest is for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Purpose {
    /// To load: all of it or nothing.
    #[default]
    Load,
    /// To report what a load would do; nothing is stored, not even a key.
    Plan,
}

/// How far an ingest is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Progress<'stage> {
    /// What is being done.
    pub stage: &'stage str,
    /// Rows read in this stage.
    pub rows: u64,
    /// Bytes of source files read in this stage, about.
    pub bytes_done: u64,
    /// Bytes to read in this stage.
    pub bytes_total: u64,
}

/// An inclusive range of days, written `2026-10-01..2026-10-07` or `2026-10-01`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DayRange {
    /// The first.
    pub first: Date,
    /// The last.
    pub last: Date,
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
