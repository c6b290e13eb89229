//! The life cycle of pseudonym keys: one per period, kept for as long as the period's people are.
//!
//! Without its key a period's pseudonyms cannot be linked to anybody, even by the operator, so an objection no
//! longer reaches its rows. A destroyed key leaves a
//! tombstone, so that no second key is ever made for its period: one person would count as two. The tombstone is
//! durable before the key is gone; a crash between the two leaves a key that is refused, and the next `destroy` removes
//! it. The period's backup key goes with it, which ends the period in every backup made so far, and so does
//! the key of its stays. Source: interfaces §1.

use std::fs::{self, File, OpenOptions};
use std::io::Write;
use std::path::{Path, PathBuf};

use error::Code;
use jiff::ToSpan;
use jiff::civil::Date;
use publication::Period;
use serde::Serialize;

use super::tables::wipe;
use super::{PseudonymKey, RetentionClass};
use crate::instance::Instance;
use crate::keys::Today;
use error::{Error, Result, io_error};

/// Whether rows of a period can still be pseudonymised.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum KeyState {
    /// The key is there.
    Live,
    /// It is gone for good.
    Destroyed,
}

/// The pseudonym key of one period, without its bytes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct KeyRecord {
    /// The period.
    pub period: String,
    /// Whether it is there.
    pub state: KeyState,
    /// The last day on which late rows are taken.
    pub open_until: String,
    /// The last day on which its people are kept, and with them the key.
    pub kept_until: String,
    /// The day of its destruction.
    pub destroyed_on: Option<String>,
}

/// What [`rotate`] did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Rotation {
    /// The period whose key was made.
    pub made: Option<String>,
    /// The periods whose keys were destroyed.
    pub destroyed: Vec<String>,
}

/// The keys of all periods, oldest first.
///
/// # Errors
/// A fault when the folder of keys cannot be read.
pub fn list(instance: &Instance) -> Result<Vec<KeyRecord>> {
    let folder = instance.keys_dir()?;
    let listed = fs::read_dir(&folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let listed = listed.map_err(|cause| io_error("list", &folder, &cause))?;
    let mut periods: Vec<Period> =
        listed.iter().filter_map(|it| period_of(&it.file_name().to_string_lossy())).collect();
    periods.sort();
    periods.dedup();
    periods.into_iter().map(|period| record(instance, &folder, period)).collect()
}

fn record(instance: &Instance, folder: &Path, period: Period) -> Result<KeyRecord> {
    let destroyed_on = destroyed_on(folder, period)?;
    Ok(KeyRecord {
        period: period.to_string(),
        state: if destroyed_on.is_some() { KeyState::Destroyed } else { KeyState::Live },
        open_until: open_until(instance, period)?.to_string(),
        kept_until: kept_until(instance, period)?.to_string(),
        destroyed_on,
    })
}

/// Destroys the key of `period`, whose late-data window must be over unless `early` says otherwise.
///
/// # Errors
/// `I48` when there is no key, `P07` when late rows may still come; a fault of the machine.
pub fn destroy(instance: &Instance, period: Period, today: Today, early: Early) -> Result<()> {
    let today = today.day();
    let folder = instance.keys_dir()?;
    let key = folder.join(format!("pseudonym-{period}.key"));
    if !key.exists() && destroyed_on(&folder, period)?.is_none() {
        let periods: Vec<String> = list(instance)?.into_iter().map(|it| it.period).collect();
        return Err(Error::input(Code::I48, format!("there is no key for {period}"))
            .at(folder.display())
            .allowed(if periods.is_empty() {
                "no key has been created yet".into()
            } else {
                periods.join(", ")
            }));
    }
    let until = open_until(instance, period)?;
    if today <= until && early == Early::Refused {
        return Err(Error::policy(
            Code::P07,
            format!("late rows of {period} are accepted until {until}"),
        )
        .remedy("wait until then, or use --early; later rows are then lost"));
    }
    bury(&folder, period, today)
}

/// Removes the backup key, the pseudonym key and the key of the stays of `period` from the key `folder`, and leaves a tombstone dated `today`.
///
/// # Errors
/// A fault of the machine.
pub fn bury(folder: &Path, period: Period, today: Date) -> Result<()> {
    end_backups(folder, period)?;
    let (key, tombstone) =
        (folder.join(format!("pseudonym-{period}.key")), tombstone(folder, period));
    let bury = || {
        if !tombstone.exists() {
            let mut file = OpenOptions::new().write(true).create_new(true).open(&tombstone)?;
            writeln!(file, "{today}")?;
            file.sync_all()?;
            File::open(folder)?.sync_all()?;
        }
        if key.exists() {
            wipe(&key)?;
        }
        File::open(folder)?.sync_all()
    };
    bury().map_err(|cause| io_error("destroy", &key, &cause))?;
    RetentionClass::Stays.destroy(folder, period)
}

/// The key under which backups hold the rows and people of `period`.
#[must_use]
pub fn backup_key(folder: &Path, period: Period) -> PathBuf {
    folder.join(format!("backup-{period}.key"))
}

/// Destroys the backup key of `period`: no backup made so far yields its rows. The next backup makes a new key.
///
/// # Errors
/// A fault of the machine.
pub fn end_backups(folder: &Path, period: Period) -> Result<()> {
    let key = backup_key(folder, period);
    let wiped = wipe(&key).and_then(|()| File::open(folder)?.sync_all());
    wiped.or_else(super::absent_is_fine).map_err(|cause| io_error("destroy", &key, &cause))
}

/// Whether a key may be destroyed while late rows may come.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Early {
    /// It may.
    Allowed,
    /// It may not.
    Refused,
}

/// Makes the key of the present period and destroys those of periods whose people are past their retention.
///
/// # Errors
/// A fault of the machine.
pub fn rotate(instance: &Instance, today: Today) -> Result<Rotation> {
    let mut rotation = Rotation::default();
    let present = Period::of(today.day());
    let before = list(instance)?;
    if !before.iter().any(|it| it.period == present.to_string()) {
        PseudonymKey::of(instance, present)?;
        rotation.made = Some(present.to_string());
    }
    for key in before.into_iter().filter(|it| it.state == KeyState::Live) {
        let period: Period = key.period.parse()?;
        if kept_until(instance, period)? < today.day() {
            destroy(instance, period, today, Early::Refused)?;
            rotation.destroyed.push(key.period);
        }
    }
    Ok(rotation)
}

/// Refuses a period whose key is gone.
pub(super) fn check_not_destroyed(folder: &Path, period: Period) -> Result<()> {
    match destroyed_on(folder, period)? {
        None => Ok(()),
        Some(day) => {
            Err(Error::input(Code::I48, format!("the key of {period} was destroyed on {day}"))
                .remedy("rows of that month can no longer be loaded; its releases are unaffected"))
        }
    }
}

/// Removes the bounding secrets and the keys of backups and tables of expired months that have no data in the vault: they can no longer be counted.
///
/// # Errors
/// A fault when one cannot be removed.
pub fn forget_bounding(
    instance: &Instance,
    is_over: impl Fn(Period) -> Result<bool>,
) -> Result<Vec<String>> {
    let folder = instance.keys_dir()?;
    let listed = fs::read_dir(&folder).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let mut gone = Vec::new();
    for entry in listed.map_err(|cause| io_error("list", &folder, &cause))? {
        let name = entry.file_name().to_string_lossy().into_owned();
        let mut kinds =
            ["bounding", "backup"].into_iter().chain(RetentionClass::ALL.map(RetentionClass::word));
        let period = kinds.find_map(|it| name.strip_prefix(it)?.strip_prefix('-'));
        let period = period.and_then(|it| it.strip_suffix(".key"));
        let Some(period) = period.and_then(|it| it.parse::<Period>().ok()) else { continue };
        if is_over(period)? {
            let path = entry.path();
            wipe(&path).map_err(|cause| io_error("destroy", &path, &cause))?;
            gone.push(period.to_string());
        }
    }
    gone.sort();
    gone.dedup();
    Ok(gone)
}

/// The day on which the key of `period` was destroyed, if it was.
///
/// # Errors
/// A fault when the key folder cannot be read.
pub fn destroyed_on(folder: &Path, period: Period) -> Result<Option<String>> {
    let path = tombstone(folder, period);
    match fs::read_to_string(&path) {
        Ok(text) => Ok(Some(text.trim().to_owned())),
        Err(cause) if cause.kind() == std::io::ErrorKind::NotFound => Ok(None),
        Err(cause) => Err(io_error("read", &path, &cause)),
    }
}

fn tombstone(folder: &Path, period: Period) -> PathBuf {
    folder.join(format!("pseudonym-{period}.destroyed"))
}

fn period_of(name: &str) -> Option<Period> {
    let rest = name.strip_prefix("pseudonym-")?;
    rest.strip_suffix(".key").or_else(|| rest.strip_suffix(".destroyed"))?.parse().ok()
}

/// The last day on which the people of a period may be counted; never before the end of the late-data window.
fn kept_until(instance: &Instance, period: Period) -> Result<Date> {
    period.days_after(instance.config.retention.people)
}

/// The last day of the late-data window.
fn open_until(instance: &Instance, period: Period) -> Result<Date> {
    let days = i64::from(instance.config.late_days);
    let last = period.first_day().last_of_month().checked_add(days.days());
    last.map_err(|cause| {
        Error::fault(Code::F02, format!("period {period}: {cause}")).caused_by(cause)
    })
}
