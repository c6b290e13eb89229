//! Why a world cannot be simulated or written.

use std::fmt;
use std::path::{Path, PathBuf};

use crate::rates::RATES;

/// A world that cannot be made.
#[derive(Debug)]
pub enum SimulateError {
    /// More customers than fit.
    TooMany {
        /// Asked for.
        asked: u32,
        /// The most that fit.
        most: u32,
    },
    /// Fewer than make a crowd.
    TooFew(u32),
    /// No day, or more days than the month has.
    WrongDays(u16),
    /// A postcode area that does not exist.
    UnknownArea {
        /// Asked for.
        asked: String,
        /// All there are.
        known: String,
    },
    /// An unknown rate, or an invalid factor.
    UnknownRate {
        /// Asked for.
        asked: String,
    },
    /// The folder holds something already.
    NotEmpty(PathBuf),
    /// A date that the calendar does not have.
    Calendar(String),
    /// A file that cannot be written.
    Write {
        /// Which.
        path: PathBuf,
        /// Why.
        cause: String,
    },
}

/// The smallest world.
pub(crate) const SUBSCRIBERS_MIN: u32 = 1_000;

impl SimulateError {
    pub(crate) fn write(path: &Path, cause: &dyn fmt::Display) -> Self {
        Self::Write { path: path.to_owned(), cause: cause.to_string() }
    }

    /// Rows that cannot be encoded, whatever the file.
    pub(crate) fn encode(cause: &parquet::errors::ParquetError) -> Self {
        Self::Write { path: PathBuf::from("raw"), cause: cause.to_string() }
    }
}

impl fmt::Display for SimulateError {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::TooMany { asked, most } => write!(
                out,
                "{asked} customers do not fit into Great Britain at an operator's density; the maximum is {most}"
            ),
            Self::TooFew(asked) => {
                write!(out, "{asked} customers are too few; the minimum is {SUBSCRIBERS_MIN}")
            }
            Self::WrongDays(asked) => write!(
                out,
                "{asked} days do not fit into the month of the first day; choose at least 1 day, ending within that month"
            ),
            Self::UnknownArea { asked, known } => {
                write!(out, "`{asked}` is not a postcode area; one of: {known}")
            }
            Self::UnknownRate { asked } => {
                let names: Vec<&str> = RATES.iter().map(|it| it.name).collect();
                write!(
                    out,
                    "`{asked}` is not a rate with a factor of 0 or more; the rates: {}",
                    names.join(" ")
                )
            }
            Self::NotEmpty(path) => write!(
                out,
                "{} already contains a simulation; choose another folder or remove it",
                path.display()
            ),
            Self::Calendar(cause) => write!(out, "the calendar does not have that day: {cause}"),
            Self::Write { path, cause } => write!(out, "cannot write {}: {cause}", path.display()),
        }
    }
}

impl std::error::Error for SimulateError {}
