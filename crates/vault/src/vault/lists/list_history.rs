//! Which lists of customers and cells a month got, and which files its days were read from.
//!
//! The vault keeps no raw row, so a corrected list reaches a loaded day only by reading that day's files again. Every
//! set of days here has one bit for each day; the month's first is [`FIRST_DAY`]. Nothing here names a person.

use std::collections::BTreeMap;

use jiff::Timestamp;
use jiff::civil::Date;
use publication::Period;
use serde::{Deserialize, Serialize};

use crate::vault::day_checks::DayCheck;

/// The number of the period's first day: below it are the days of the period before.
pub const FIRST_DAY: u8 = 32;

/// The lists of one month, in the order in which they were loaded. Formats up to 7 recorded none.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct ListHistory {
    pub customers: Vec<ListVersion>,
    pub cells: Vec<ListVersion>,
    /// What the newest whole customer list lacked, in percent of its SIMs, by kind of gap.
    pub gaps_percent: BTreeMap<String, u64>,
    pub events: DaySources,
    pub web: DaySources,
    pub accepted: Vec<AcceptedChange>,
    /// The earlier versions of the homes that have the strata of the present one.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub homes_of_same_strata: Vec<String>,
}

impl ListHistory {
    /// Those of `web`, or else of `events`.
    #[must_use]
    pub fn of_class(&self, class: &str) -> &DaySources {
        if class == "web" { &self.web } else { &self.events }
    }

    /// The same, to be changed.
    pub fn of_class_mut(&mut self, class: &str) -> &mut DaySources {
        if class == "web" { &mut self.web } else { &mut self.events }
    }
}

/// The files of one class that came together.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ListVersion {
    pub files: Vec<FileOrigin>,
    /// The days that it is the list of.
    pub days: u64,
    pub dating: Dating,
    pub written: Timestamp,
    pub effect: Effect,
}

/// What gave a list its days.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Dating {
    /// The records that came with it, or its name.
    Delivered,
    /// The operator, with `--days` or `--replace`.
    Stated,
    /// Nothing: it holds from the day after the last loaded one.
    Onward,
    /// Nothing, and it also corrects loaded days.
    Correction,
}

/// How far a list was applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Effect {
    /// In full.
    Whole,
    /// In full, but it named only some of the month's customers.
    Part,
    /// A newer list was loaded before, so it only added what that one lacked.
    Overtaken,
    /// It was refused, and other lists serve its days; only its objections count.
    SetAside,
}

/// Where a source file was read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct FileOrigin {
    pub mapping: String,
    /// BLAKE3 of its bytes, in hexadecimal.
    pub hash: String,
    /// Its name below its source.
    pub label: String,
    /// Its absolute path or address.
    pub path: String,
}

/// Where the days of events, or of web records, came from.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields, default)]
pub struct DaySources {
    pub files: Vec<DayFile>,
    /// The days of which `files` has every file.
    pub traced: u64,
    /// The days that lost rows because no list had their subscriber.
    pub with_unknown_numbers: u64,
    /// The days that lost rows because no list placed their cell.
    pub with_unknown_cells: u64,
    /// The days that were read under a list which has since been corrected, or before many of their rows came.
    pub outdated: u64,
    /// Those of them whose figures would be wrong, so that releases wait.
    pub held_back: u64,
    /// The days on which the operator has accepted the turnover of ids.
    pub ids_accepted: u64,
    /// How each day compares with usual ones.
    pub checks: BTreeMap<Date, DayCheck>,
}

impl DaySources {
    /// Records a file, with the days for which it is recorded already.
    pub fn add_file(&mut self, mut file: DayFile) {
        let same = self.files.extract_if(.., |known| {
            known.origin.hash == file.origin.hash && known.mapping_digest == file.mapping_digest
        });
        file.days = same.fold(file.days, |days, known| days | known.days);
        self.files.push(file);
    }
}

/// A file of events or web records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct DayFile {
    pub origin: FileOrigin,
    /// The digest of its mapping's text: under another mapping the same bytes may be other rows.
    pub mapping_digest: String,
    pub bytes: u64,
    /// The days for which it had rows in time, and those that it completed.
    pub days: u64,
}

/// A change that would have waited, and that the operator accepted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct AcceptedChange {
    /// The batch, whose report describes the change.
    pub batch: String,
    pub reason: String,
}

/// The dates of a month that are in a set of days.
pub fn dates_in(period: Period, days: u64) -> impl Iterator<Item = Date> {
    let numbered = period.days().zip(FIRST_DAY..);
    numbered.filter(move |(_, number)| days >> number & 1 == 1).map(|(date, _)| date)
}
