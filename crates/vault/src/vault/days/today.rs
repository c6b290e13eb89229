//! Checks the clock against the newest loaded month, before anything is destroyed on its word.

use error::Code;
use jiff::Span;
use publication::Period;

use crate::clock::Clock;
use crate::instance::Instance;
use crate::keys::{Today, life};
use crate::vault::Vault;
use error::{Error, Result};

/// 62 days after the end of the newest month: loads are monthly at least, and may come late.
const FAR: i64 = 62;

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
        let Some(newest) = known.into_iter().max() else { return Ok(Self::said(day)) };
        let last = newest.first_day().last_of_month();
        if last.checked_add(Span::new().days(FAR)).is_ok_and(|until| day <= until) {
            return Ok(Self::said(day));
        }
        let what = format!("the clock says {day}, but the newest loaded month is {newest}");
        Err(Error::input(Code::I82, what)
            .allowed(format!(
                "at most {FAR} days after that month, because deleted data cannot be restored"
            ))
            .remedy("correct the clock; if it is right, use --clock-is-right"))
    }

    /// An error of [`Self::of`], for a command that has no flag to confirm the clock.
    #[must_use]
    pub fn for_unattended(cause: Error) -> Error {
        if cause.code() != Code::I82 {
            return cause;
        }
        cause.remedy(
            "correct the clock; if it is right, run `quorate keys rotate --clock-is-right` once, which destroys the \
             keys of expired months; nothing was recorded or deleted",
        )
    }
}
