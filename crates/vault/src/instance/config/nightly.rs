//! The table `[run]` of `quorate.toml`: where files arrive and when, and what `quorate run` may release.

use std::path::{Path, PathBuf};

use jiff::civil::Date;
use publication::Period;
use serde::{Deserialize, Serialize};
use utoipa::ToSchema;

use super::wrong;
use crate::clock::DayRange;
use error::Result;

/// 31: the most days that a setting may wait.
const DAYS_MAX: u16 = 31;

/// What `quorate run` does.
#[derive(Clone, Debug)]
pub struct Nightly {
    /// Where deliveries arrive: absolute folders, or addresses of an object store.
    pub sources: Vec<PathBuf>,
    /// The first month that may be released; without it, no budget is spent.
    pub release_from: Option<Period>,
    /// Whole days between the end of a month and its release.
    pub release_after_days: u16,
    /// Days for which no files will come.
    pub skip_days: Vec<DayRange>,
    /// Days that are released as they are loaded, although they are partial or have further files.
    pub accept_days: Vec<DayRange>,
    /// How many days after a day its files arrive.
    pub delivery_days: u16,
    /// On which days files arrive.
    pub delivers: Delivers,
    /// The PostgreSQL database that holds a copy of the published tables.
    pub mirror: Option<String>,
}

/// On which days files arrive: `weekdays` (Monday to Friday, except public holidays) or `daily`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, ToSchema)]
#[serde(rename_all = "snake_case")]
pub enum Delivers {
    /// Monday to Friday, except public holidays.
    Weekdays,
    /// Every day.
    Daily,
}

impl Nightly {
    /// Whether the operator has said that no files will come for `day`.
    #[must_use]
    pub fn skips(&self, day: Date) -> bool {
        self.skip_days.iter().any(|it| it.contains(day))
    }

    /// Whether the operator has said that `day` is right as it is loaded.
    #[must_use]
    pub fn accepts(&self, day: Date) -> bool {
        self.accept_days.iter().any(|it| it.contains(day))
    }

    /// Whether `quorate run` is responsible for the releases of `period`.
    #[must_use]
    pub fn releases(&self, period: Period) -> bool {
        self.release_from.is_some_and(|it| it <= period)
    }

    /// The first day on which `period` may be released.
    ///
    /// # Errors
    /// A fault when it lies beyond the calendar.
    pub fn release_day(&self, period: Period) -> Result<Date> {
        period.days_after(self.release_after_days + 1)
    }
}

/// What `quorate run` does.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields, default)]
#[schema(as = Run)]
pub(super) struct WrittenRun {
    /// Where deliveries arrive: folders, or s3://bucket/prefix.
    sources: Vec<String>,
    /// The first month that may be released, such as 2026-10; without it, no budget is spent.
    #[schema(pattern = "^[0-9]{4}-(0[1-9]|1[0-2])$")]
    release_from: Option<String>,
    /// Whole days between the end of a month and its release.
    #[schema(maximum = 31)]
    release_after_days: u16,
    /// Days for which no files will come, such as 2026-10-05 or 2026-10-05..2026-10-07.
    skip_days: Vec<String>,
    /// Days that are released as they are loaded, although they are partial or have further files.
    accept_days: Vec<String>,
    /// How many days after a day its files arrive.
    #[schema(maximum = 31)]
    delivery_days: u16,
    delivers: Delivers,
    /// The PostgreSQL database that holds a copy of the published tables, without a password.
    mirror: Option<String>,
}

impl Default for WrittenRun {
    fn default() -> Self {
        Self {
            sources: Vec::new(),
            release_from: None,
            release_after_days: 3,
            skip_days: Vec::new(),
            accept_days: Vec::new(),
            delivery_days: 1,
            delivers: Delivers::Weekdays,
            mirror: None,
        }
    }
}

impl WrittenRun {
    /// The checked settings; relative sources begin at `root`.
    ///
    /// # Errors
    /// `I10` naming the key and what would be accepted.
    pub(super) fn check(self, root: &Path) -> Result<Nightly> {
        let Self { release_after_days, delivery_days, delivers, mirror, .. } = self;
        for (key, days) in
            [("release_after_days", release_after_days), ("delivery_days", delivery_days)]
        {
            if days > DAYS_MAX {
                let what = format!("[run] {key} = {days} is out of range");
                return Err(wrong(what).allowed(format!("0 to {DAYS_MAX}")));
            }
        }
        if mirror.as_deref().is_some_and(has_password) {
            return Err(wrong("[run] mirror contains a password")
                .allowed("an address such as postgres://quorate@host/database")
                .remedy("set the password in PGPASSWORD, so that backups do not contain it"));
        }
        let month = |text: String| {
            text.parse().map_err(|_| {
                wrong(format!("[run] release_from = \"{text}\" is not a month"))
                    .allowed("a month such as 2026-10")
            })
        };
        let days = |key: &str, text: &String| {
            text.parse().map_err(|_| {
                wrong(format!("[run] {key} has \"{text}\", which is not a range of days"))
                    .allowed("a day such as 2026-10-05, or days such as 2026-10-05..2026-10-07")
            })
        };
        let source = |it: &String| {
            if it.starts_with("s3://") { it.into() } else { super::without_parents(&root.join(it)) }
        };
        Ok(Nightly {
            sources: self.sources.iter().map(source).collect(),
            release_from: self.release_from.map(month).transpose()?,
            release_after_days,
            skip_days: self
                .skip_days
                .iter()
                .map(|it| days("skip_days", it))
                .collect::<Result<_>>()?,
            accept_days: self
                .accept_days
                .iter()
                .map(|it| days("accept_days", it))
                .collect::<Result<_>>()?,
            delivery_days,
            delivers,
            mirror,
        })
    }
}

/// Whether the address of a database has a password, as a URL or as a keyword.
fn has_password(address: &str) -> bool {
    let login = address.split_once("://").and_then(|it| it.1.split_once('@'));
    login.is_some_and(|it| it.0.contains(':')) || address.replace(' ', "").contains("password=")
}
