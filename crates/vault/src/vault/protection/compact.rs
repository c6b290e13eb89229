//! Compaction: deletes the rows of excluded people, and everything else that the vault knew about them.
//!
//! A table without their rows keeps its file; any other is rewritten to a new file, which the next manifest names
//! instead. Ordinals stay dense: an erased person is a blank row. What a scan reads is the same before and after, since
//! every scan drops excluded people anyway; so a snapshot keeps its name.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{ArrayRef, BooleanArray, RecordBatch, UInt8Array, UInt32Array, UInt64Array};
use arrow::compute::filter_record_batch;
use arrow::datatypes::DataType;
use error::Code;
use jiff::civil::Date;

use super::uncounted::ByConsent;
use crate::keys::TableKeys;
use crate::vault::Vault;
use crate::vault::batch::Batch;
use crate::vault::cipher::SUFFIX;
use crate::vault::list_history::FIRST_DAY;
use crate::vault::manifest::{PeriodRecord, Stored, TableRecord};
use crate::vault::table;
use crate::vault::table::{Source, Table, TableWriter, column};
use error::{Error, Result};

/// Removes excluded people from the tables of one period.
pub struct Compaction<'vault> {
    vault: &'vault Vault,
    batch: &'vault Batch,
    /// Ascending.
    gone: Vec<u32>,
    /// The days whose rows go where they need consent, by the person who has withdrawn it.
    withdrawn: BTreeMap<u32, u64>,
    /// The rows that need consent.
    by_consent: ByConsent,
    /// The name that distinguishes new files.
    name: String,
    /// Rows taken out.
    pub rows: u64,
}

impl<'vault> Compaction<'vault> {
    /// A compaction that removes the people `gone`, ascending; `name` distinguishes new files from old ones. The vault finds
    /// the keys itself.
    #[must_use]
    pub const fn new(
        vault: &'vault Vault,
        batch: &'vault Batch,
        gone: Vec<u32>,
        name: String,
        unused_keys: Option<TableKeys>,
    ) -> Self {
        // A constant function cannot drop them.
        std::mem::forget(unused_keys);
        let by_consent = ByConsent { events: false, web: false };
        Self { vault, batch, gone, withdrawn: BTreeMap::new(), by_consent, name, rows: 0 }
    }

    /// The same compaction, which also removes the rows that need consent on the days that are `withdrawn`, by person.
    #[doc(hidden)]
    #[must_use]
    pub fn with_withdrawals(self, withdrawn: BTreeMap<u32, u64>, by_consent: ByConsent) -> Self {
        Self { withdrawn, by_consent, ..self }
    }

    /// Compacts every table of a period; `person_of_key` reads the person of a held-back row.
    ///
    /// # Errors
    /// `F10` when a table is damaged; a fault when the disk is full.
    pub fn run(&mut self, record: &mut PeriodRecord, person_of_key: fn(u64) -> u32) -> Result<()> {
        for people in &mut record.people {
            self.blank(people)?;
        }
        self.table(&mut record.visit, self.by_consent.web, person_of_key)?;
        for table in [&mut record.presence, &mut record.stay, &mut record.earlier_homes] {
            self.table(table, self.by_consent.events, person_of_key)?;
        }
        for guests in &mut record.guests {
            self.without(guests, 0, persons)?;
        }
        // Marks are details of a person, like the attributes, and so not among the rows that are reported.
        let rows = self.rows;
        record.holders.iter_mut().try_for_each(|it| self.without(it, 0, persons))?;
        self.rows = rows;
        record.compacted.clone_from(&record.excluded);
        Ok(())
    }

    fn table(
        &mut self,
        table: &mut TableRecord,
        needs_consent: bool,
        person_of_key: fn(u64) -> u32,
    ) -> Result<()> {
        // Rows that belong to no single day of the month go with any withdrawal.
        let any_day = if needs_consent { u64::MAX } else { 0 };
        for (day, stored) in &mut table.days {
            let bit = |day: Date| 1 << (FIRST_DAY + day.day().unsigned_abs() - 1);
            self.without(stored, any_day & day.parse().map_or(u64::MAX, bit), persons)?;
        }
        for late in &mut table.late {
            self.without(&mut late.table, any_day, persons)?;
        }
        if let Some(held) = &mut table.held {
            self.without(held, any_day, |batch, path| {
                let keys: &UInt64Array = column(batch, 0, path)?;
                Ok(keys.values().iter().map(|it| person_of_key(*it)).collect())
            })?;
        }
        Ok(())
    }

    /// Rewrites a table without the rows of the removed people, and of those who have withdrawn any of these `days`.
    fn without(
        &mut self,
        stored: &mut Stored,
        days: u64,
        persons: impl Fn(&RecordBatch, &Path) -> Result<Vec<u32>>,
    ) -> Result<()> {
        if self.gone.is_empty() && (days == 0 || self.withdrawn.is_empty()) {
            return Ok(());
        }
        let path = self.vault.table(stored)?;
        let goes = |person: &u32| {
            self.is_gone(*person) || self.withdrawn.get(person).is_some_and(|void| void & days != 0)
        };
        let mut concerned = false;
        table::read(&path, |batch| {
            concerned |= persons(batch, &path)?.iter().any(goes);
            Ok(())
        })?;
        if !concerned {
            return Ok(());
        }
        let mut rows = 0;
        *stored = rewrite_table(self.batch, stored, &path, &self.name, |batch| {
            let stays: BooleanArray =
                persons(batch, &path)?.iter().map(|it| Some(!goes(it))).collect();
            let kept = filter_record_batch(batch, &stays)
                .map_err(|cause| Error::fault_from(Code::F11, cause))?;
            rows += u64::try_from(batch.num_rows() - kept.num_rows()).unwrap_or_default();
            Ok(kept.columns().to_vec())
        })?;
        self.rows += rows;
        Ok(())
    }

    /// Rewrites the people table, with blank rows for the removed people.
    fn blank(&self, stored: &mut Stored) -> Result<()> {
        let path = self.vault.table(stored)?;
        *stored = rewrite_table(self.batch, stored, &path, &self.name, |batch| {
            let persons: &UInt32Array = column(batch, 0, &path)?;
            let gone: Vec<bool> = persons.values().iter().map(|it| self.is_gone(*it)).collect();
            let bytes = |at: usize| -> Result<ArrayRef> {
                let values: &UInt8Array = column(batch, at, &path)?;
                let blanked = values.values().iter().zip(&gone);
                let blanked = blanked.map(|(it, gone)| if *gone { u8::MAX } else { *it });
                Ok(Arc::new(UInt8Array::from_iter_values(blanked)))
            };
            let tokens: &UInt32Array = column(batch, 1, &path)?;
            let tokens = tokens.values().iter().zip(&gone);
            let tokens = tokens.map(|(it, gone)| if *gone { 0 } else { *it });
            let sectors = crate::vault::sectors::read(batch, &path)?.into_iter().zip(&gone);
            let sectors =
                sectors.map(|(it, gone)| if *gone { crate::vault::sectors::NONE } else { it });
            let mut columns: Vec<ArrayRef> = vec![
                Arc::new(persons.clone()),
                Arc::new(UInt32Array::from_iter_values(tokens)),
                bytes(2)?,
                bytes(3)?,
                crate::vault::sectors::column(batch.column(4).data_type(), sectors),
            ];
            // Every blank row is marked, so that the mark tells nothing of its person.
            if let Some((marks, _)) =
                batch.schema_ref().column_with_name(crate::vault::movers::COLUMN)
            {
                columns.push(bytes(marks)?);
            }
            Ok(columns)
        })?;
        Ok(())
    }

    fn is_gone(&self, person: u32) -> bool {
        self.gone.binary_search(&person).is_ok()
    }
}

/// The first column of a batch of the table at `path`.
fn persons(batch: &RecordBatch, path: &Path) -> Result<Vec<u32>> {
    Ok(column::<UInt32Array>(batch, 0, path)?.values().to_vec())
}

/// Rewrites the table `stored` with other columns, to a file distinguished by `name`.
///
/// # Errors
/// `F10` when it is damaged; a fault when the disk is full.
pub fn rewrite_table(
    batch: &Batch,
    stored: &Stored,
    table: &Table,
    name: &str,
    columns: impl FnMut(&RecordBatch) -> Result<Vec<ArrayRef>>,
) -> Result<Stored> {
    rewrite_as(batch, table.into(), &renamed(&stored.file, name), columns)
}

/// The same of the plain table at `path`.
///
/// # Errors
/// `F10` when it is damaged; a fault when the disk is full.
pub fn rewrite(
    batch: &Batch,
    stored: &Stored,
    path: &Path,
    name: &str,
    columns: impl FnMut(&RecordBatch) -> Result<Vec<ArrayRef>>,
) -> Result<Stored> {
    rewrite_as(batch, path.into(), &renamed(&stored.file, name), columns)
}

/// Rewrites a table with other columns to `file`, under the same key if that is encrypted.
fn rewrite_as(
    batch: &Batch,
    table: Source<'_>,
    file: &str,
    mut columns: impl FnMut(&RecordBatch) -> Result<Vec<ArrayRef>>,
) -> Result<Stored> {
    let schema = table::schema(table)?;
    let kinds: Vec<(&str, DataType)> =
        schema.fields().iter().map(|it| (it.name().as_str(), it.data_type().clone())).collect();
    let mut writer = TableWriter::with_key(file, batch.path(file)?, &kinds, table.key)?;
    table::read(table, |batch| writer.write(columns(batch)?))?;
    writer.finish()
}

/// `visit/2026-10-01.parquet.enc`, or that of an earlier compaction, under the name of this one.
#[must_use]
pub fn renamed(file: &str, name: &str) -> String {
    let stem = file.split_once('.').map_or(file, |it| it.0);
    let suffix = if file.ends_with(SUFFIX) { SUFFIX } else { "" };
    format!("{stem}.{name}.parquet{suffix}")
}
