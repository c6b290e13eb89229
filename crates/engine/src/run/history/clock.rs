//! Checks the clock before an entry is dated by it: no entry is earlier than the one before, so one wrong date would
//! stay on all later ones.
//!
//! A clock is distrusted only if both the ledger and the loaded data contradict it, and only where `quorate run` writes
//! an entry every night. Elsewhere the ledger may rest for months, and the data may be years old.

use error::Code;
use jiff::{SignedDuration, Timestamp};
use ledger::{History, Record};

use error::{Error, Result};
use vault::Vault;
use vault::clock::Clock;
use vault::instance::Instance;
use vault::keys::Today;

use vault::books::read_ledger;

/// A clock within a day of the newest entry needs no other witness.
const NEAR: SignedDuration = SignedDuration::from_hours(24);

/// Refuses a clock that may be wrong.
///
/// # Errors
/// `I82` in that case; a fault when the vault or the keys cannot be read.
pub(crate) fn check(instance: &Instance, history: &History, clock: &dyn Clock) -> Result<()> {
    let Some(newest) = newest_entry(instance, history) else { return Ok(()) };
    if clock.now().duration_since(newest) > NEAR {
        return Today::of(instance, clock).map(drop).map_err(Today::for_unattended);
    }
    behind(instance, newest, clock)
}

/// Refuses a clock that is earlier than both the newest entry and the newest loaded day. A ledger that cannot be read
/// contradicts no clock.
///
/// # Errors
/// `I82` in that case; a fault when the vault cannot be read.
pub fn check_not_behind(instance: &Instance, clock: &dyn Clock) -> Result<()> {
    let newest = read_ledger(instance).ok().and_then(|it| newest_entry(instance, &it));
    newest.map_or(Ok(()), |it| behind(instance, it, clock))
}

/// The time of the newest entry, where the nightly run writes them.
fn newest_entry(instance: &Instance, history: &History) -> Option<Timestamp> {
    let (settings, entries) = (&instance.config.run, history.entries());
    let is_nightly = (!settings.sources.is_empty() || settings.release_from.is_some())
        && entries.iter().any(|it| matches!(it.record, Record::Receipts(_)));
    entries.last().filter(|_| is_nightly)?.at.parse().ok()
}

fn behind(instance: &Instance, newest: Timestamp, clock: &dyn Clock) -> Result<()> {
    let now = clock.now();
    if newest.duration_since(now) <= NEAR {
        return Ok(());
    }
    let (vault, today) = (Vault::open(instance)?, instance.zone().to_datetime(now).date());
    let tables = vault.manifest().periods.values().flat_map(|it| [&it.presence, &it.visit]);
    let loaded = tables.flat_map(|it| it.days.keys()).max();
    let Some(loaded) = loaded.filter(|it| **it > today.to_string()) else { return Ok(()) };
    let what = format!(
        "the clock says {today}, but {loaded} is loaded, and the ledger has an entry of {newest}"
    );
    Err(Error::input(Code::I82, what).remedy("correct the clock; nothing was recorded"))
}
