//! The date on which something is permanently destroyed: the clock alone is not trusted.
//!
//! Keys and rows are deleted when they expire, and cannot be restored if the clock was wrong. The operator must
//! therefore confirm a date that is far past the newest loaded month.

use error::Code;
use jiff::Span;
use jiff::civil::Date;
use publication::Period;

use super::life;
use crate::clock::Clock;
use crate::error::{Error, Result};
use crate::instance::Instance;
use crate::vault::Vault;

/// 62 days after the end of the newest month: loads are monthly at least, and may come late.
const FAR: i64 = 62;

/// A day that something may be destroyed on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Today(Date);

impl Today {
    /// The clock's day, where the newest month that was loaded is near it.
    ///
    /// # Errors
    /// `I82` when it is more than 62 days past the end of that month; a fault of the machine.
    pub fn of(instance: &Instance, clock: &dyn Clock) -> Result<Self> {
        let day = instance.zone().to_datetime(clock.now()).date();
        let keys = life::list(instance)?.into_iter().map(|it| it.period.parse::<Period>());
        let mut known: Vec<Period> = keys.collect::<Result<_>>()?;
        known.extend(Vault::open(instance)?.periods()?);
        let Some(newest) = known.into_iter().max() else { return Ok(Self(day)) };
        let last = newest.first_day().last_of_month();
        if last.checked_add(Span::new().days(FAR)).is_ok_and(|until| day <= until) {
            return Ok(Self(day));
        }
        let what = format!("the clock says {day}, but the newest loaded month is {newest}");
        Err(Error::input(Code::I82, what)
            .allowed(format!(
                "at most {FAR} days after that month, because deleted data cannot be restored"
            ))
            .remedy("correct the clock; if it is right, use --clock-is-right"))
    }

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
