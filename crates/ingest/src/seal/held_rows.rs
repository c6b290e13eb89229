//! Holds back the rows of days that no batch has declared yet.
//!
//! A file that was cut at midnight of another time zone contains the first hour of the next day. These rows wait in
//! `vault/<period>/held-<table>-<n>.parquet.enc`, packed and without identifiers, until a batch declares their day.
//! Only the declared and the sealed days determine which rows wait.

use std::sync::Arc;

use arrow::array::{UInt32Array, UInt64Array};
use arrow::datatypes::DataType;
use reference::SiteList;
use serde::Serialize;

use crate::places::cells::{COARSE, Cells};
use crate::record::calendar::Calendar;
use crate::record::schema::Class;
use crate::record::sort_key::{FIRST_DAY, Key, Row};
use error::Result;
use vault::Vault;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::{PeriodRecord, Stored, TableRecord};
use vault::table::{self, Table, TableWriter};

/// The columns of rows that wait; earlier versions wrote only the first two.
const COLUMNS: [(&str, DataType); 3] =
    [("key", DataType::UInt64), ("beside", DataType::UInt32), ("activity", DataType::UInt32)];

/// Calls `each` with the rows of a table that were held back, some at a time.
///
/// # Errors
/// `F10` when the table is damaged; any error of `each`.
pub fn read(path: &Table, mut each: impl FnMut(&[Row]) -> Result<()>) -> Result<()> {
    table::read(path, |batch| {
        let (keys, beside): (&UInt64Array, &UInt32Array) =
            (table::column(batch, 0, path)?, table::column(batch, 1, path)?);
        let activity: Option<&UInt32Array> =
            (batch.num_columns() > 2).then(|| table::column(batch, 2, path)).transpose()?;
        let row = |at| Row {
            key: keys.value(at),
            beside: beside.value(at),
            activity: activity.map_or(0, |it| it.value(at)),
        };
        each(&(0..keys.len()).map(row).collect::<Vec<_>>())
    })
}

/// A row that waits for its day.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct WaitingRow {
    /// ISO date.
    pub(crate) day: String,
    /// Seconds since the local day began.
    second: u32,
    /// The district or the site; none for a web record that is no visit.
    what: Option<String>,
    /// The operator's name of the cell of an event.
    #[serde(skip_serializing_if = "Option::is_none")]
    cell: Option<String>,
    /// Calls, texts and kilobytes.
    #[serde(skip_serializing_if = "Option::is_none")]
    activity: Option<[u32; 3]>,
}

/// The rows of some persons that wait in a period.
///
/// # Errors
/// `F10` when the vault is damaged.
pub fn rows_of(
    vault: &Vault,
    calendar: &Calendar,
    record: &PeriodRecord,
    ordinals: &[u32],
) -> Result<Vec<WaitingRow>> {
    let cells = Cells::stored(vault, record)?;
    let month = calendar.date(FIRST_DAY).map(publication::Period::of);
    let sites = month.map_or_else(|| vault.sites(), |month| vault.sites_of(month))?;
    let land = vault.geography()?;
    let district = |_: Key, deployment: u32| {
        let deployment =
            usize::try_from(deployment & !COARSE).ok().and_then(|it| cells.deployments().get(it));
        let district = deployment.and_then(|it| land.districts.get(usize::from(it.district)));
        district.map(|it| it.code.clone())
    };
    let site = |key: Key, beside: u32| {
        sites.site(Key::unpack_hit(key.pack(), beside).0.what).map(|it| it.domain.clone())
    };
    let mut waiting = Vec::new();
    let mut add =
        |table: &TableRecord, what: &dyn Fn(Key, u32) -> Option<String>, cells: &[&str]| {
            let Some(stored) = &table.held else { return Ok(()) };
            read(&vault.table(stored)?, |rows| {
                let own = rows
                    .iter()
                    .map(|it| (Key::unpack(it.key), it))
                    .filter(|it| ordinals.contains(&it.0.person));
                waiting.extend(own.map(|(key, row)| {
                    WaitingRow {
                        day: calendar.date(key.day).map_or_else(String::new, |it| it.to_string()),
                        second: key.second,
                        what: what(key, row.beside),
                        cell: usize::try_from(row.beside & !COARSE)
                            .ok()
                            .and_then(|number| Some((*cells.get(number)?).to_owned())),
                        activity: (row.activity != 0).then(|| row.used()),
                    }
                }));
                Ok(())
            })
        };
    add(&record.presence, &district, &cells.names())?;
    add(&record.visit, &site, &[])?;
    Ok(waiting)
}

/// How many rows of a class wait in a table of rows held back; markers of web records that are no visits are left
/// out, as in every count.
///
/// # Errors
/// `F10` when the table is damaged.
pub fn count(path: &Table, class: Class, sites: &SiteList) -> Result<u64> {
    let is_mark = |it: &Row| {
        class == Class::Web && sites.site(Key::unpack_hit(it.key, it.beside).0.what).is_none()
    };
    let mut count = 0;
    read(path, |rows| {
        count += u64::try_from(rows.iter().filter(|it| !is_mark(it)).count()).unwrap_or_default();
        Ok(())
    })?;
    Ok(count)
}

/// Writes the rows that are held back.
pub struct Held<'batch> {
    batch: &'batch Batch,
    stem: String,
    keys: TableKeys,
    writer: Option<TableWriter>,
    /// Rows held back.
    pub rows: u64,
}

impl<'batch> Held<'batch> {
    /// Holds rows back in the table `stem` of the vault.
    #[must_use]
    pub const fn new(batch: &'batch Batch, stem: String, keys: TableKeys) -> Self {
        Self { batch, stem, keys, writer: None, rows: 0 }
    }

    /// Appends sorted rows.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn hold(&mut self, rows: &[Row]) -> Result<()> {
        let writer = match &mut self.writer {
            _ if rows.is_empty() => return Ok(()),
            Some(writer) => writer,
            none => none.insert(TableWriter::stage(self.batch, &self.stem, &COLUMNS, &self.keys)?),
        };
        self.rows += u64::try_from(rows.len()).unwrap_or_default();
        writer.write(vec![
            Arc::new(UInt64Array::from_iter_values(rows.iter().map(|it| it.key))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.beside))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.activity))),
        ])
    }

    /// The table of rows held back, if any.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn finish(self) -> Result<Option<Stored>> {
        self.writer.map(TableWriter::finish).transpose()
    }
}
