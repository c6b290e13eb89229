//! The date on which something is permanently destroyed: the clock alone is not trusted.
//!
//! Keys and rows are deleted when they expire, and cannot be restored if the clock was wrong. The operator must
//! therefore confirm a date that is far past the newest loaded month.

use jiff::civil::Date;

/// A day that something may be destroyed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Today(Date);

impl Today {
    /// A day that the operator vouches for.
    #[must_use]
    pub const fn said(day: Date) -> Self {
        Self(day)
    }

    /// The day.
    #[must_use]
    pub const fn day(self) -> Date {
        self.0
    }
}
