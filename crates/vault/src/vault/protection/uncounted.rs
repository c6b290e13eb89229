//! What a count leaves out of a month: the persons whom it drops, and those whose rows lack consent.
//!
//! Both are in the month's table `suppressed`, which `ingest` writes. Formats up to 8 had only the dropped persons.

use arrow::array::{UInt8Array, UInt32Array, UInt64Array};
use error::Result;
use publication::Period;

use crate::vault::list_history::{DaySources, ListHistory};
use crate::vault::manifest::PeriodRecord;
use crate::vault::{Vault, table};

/// The position of the column of flags.
pub const FLAGS_COLUMN: usize = 4;
/// That of the days whose rows a withdrawal of consent has made void.
pub const VOID_DAYS_COLUMN: usize = 5;
/// That of the void days whose rows are still stored.
pub const DAYS_TO_DELETE_COLUMN: usize = 6;

/// A flag: the person is in the table only because of a withdrawal, and is counted.
pub const IS_COUNTED: u8 = 1;
/// A flag: the person's objection is part of a mass change that waits for an officer.
pub const OBJECTION_PENDING: u8 = 2;
/// A flag: the same of the person's withdrawal.
pub const WITHDRAWAL_PENDING: u8 = 4;

/// The classes of a month's records whose lawful basis is consent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct ByConsent {
    /// Events, and so presence and stays.
    pub events: bool,
    /// Web records.
    pub web: bool,
}

impl ByConsent {
    /// Those of a month. One mapping with that basis decides for its whole class, since stored rows do not name theirs.
    #[must_use]
    pub fn of(record: &PeriodRecord, history: Option<&ListHistory>) -> Self {
        let needs_consent = |sources: Option<&DaySources>, has_rows: bool| {
            let files = sources.map_or(&[][..], |sources| &sources.files);
            let mut loaded = record.loaded.iter().filter(|file| file.basis.is_consent());
            if files.is_empty() {
                // Formats up to 7 did not record the class of a file.
                return has_rows && loaded.next().is_some();
            }
            loaded.any(|loaded| files.iter().any(|file| file.origin.mapping == loaded.mapping))
        };
        Self {
            // Without such a record, consent is taken to be the basis of web records, as it is by default.
            events: needs_consent(history.map(|lists| &lists.events), false),
            web: needs_consent(history.map(|lists| &lists.web), !record.visit.is_empty()),
        }
    }

    /// Whether any class needs consent.
    #[must_use]
    pub const fn any(self) -> bool {
        self.events || self.web
    }
}

/// The persons of a month whom counts treat specially; each list ascends.
#[derive(Default)]
pub(crate) struct Uncounted {
    /// No count includes them.
    pub dropped: Vec<u32>,
    /// No count reads their visits, which a purge has yet to delete.
    pub without_visits: Vec<u32>,
    /// They have withdrawn their consent for the whole month.
    pub without_consent: Vec<u32>,
}

impl Vault {
    /// Which of a month's records need consent.
    #[doc(hidden)]
    #[must_use]
    pub fn by_consent(&self, period: Period) -> ByConsent {
        let month = period.to_string();
        let record = self.manifest.periods.get(&month);
        record.map_or_default(|record| ByConsent::of(record, self.manifest.lists.get(&month)))
    }

    pub(crate) fn uncounted(&self, period: Period, record: &PeriodRecord) -> Result<Uncounted> {
        let mut all = Uncounted::default();
        let Some(stored) = &record.excluded else { return Ok(all) };
        let (path, by_consent) = (self.whole_table(stored)?, self.by_consent(period));
        table::read(&path, |batch| {
            let persons: &UInt32Array = table::column(batch, 0, &path)?;
            if batch.num_columns() <= FLAGS_COLUMN {
                all.dropped.extend(persons.values());
                return Ok(());
            }
            let flags: &UInt8Array = table::column(batch, FLAGS_COLUMN, &path)?;
            let void: &UInt64Array = table::column(batch, VOID_DAYS_COLUMN, &path)?;
            let to_delete: &UInt64Array = table::column(batch, DAYS_TO_DELETE_COLUMN, &path)?;
            for (row, &person) in persons.values().iter().enumerate() {
                let is_pending = flags.value(row) & WITHDRAWAL_PENDING != 0;
                let has_void_rows = is_pending || to_delete.value(row) != 0;
                // Homes and stays are derived from all of a person's events, so no part of these can be skipped.
                if flags.value(row) & IS_COUNTED == 0 || has_void_rows && by_consent.events {
                    all.dropped.push(person);
                } else if has_void_rows && by_consent.web {
                    all.without_visits.push(person);
                }
                if is_pending || void.value(row) == u64::MAX {
                    all.without_consent.push(person);
                }
            }
            Ok(())
        })?;
        Ok(all)
    }
}
