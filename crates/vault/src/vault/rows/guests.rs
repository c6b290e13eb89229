//! Guests: the persons who are visitors from abroad, each with the country of the SIM (ITU-T E.212).

use std::path::Path;
use std::sync::Arc;

use arrow::array::{UInt16Array, UInt32Array};
use arrow::datatypes::DataType;

use crate::keys::TableKeys;
use crate::vault::batch::Batch;
use crate::vault::manifest::Stored;
use crate::vault::table;
use crate::vault::table::{Source, Table, TableWriter, column};
use error::Result;

const COLUMNS: [(&str, DataType); 2] =
    [("person", DataType::UInt32), ("country", DataType::UInt16)];

/// Stages the encrypted table `stem` of persons, ascending, and their countries.
///
/// # Errors
/// A fault when the disk is full.
pub fn stage(batch: &Batch, stem: &str, guests: &[(u32, u16)], keys: &TableKeys) -> Result<Stored> {
    fill(TableWriter::stage(batch, stem, &COLUMNS, keys)?, guests)
}

/// The same as the plain table `file` of format 5.
///
/// # Errors
/// A fault when the disk is full.
pub fn write(batch: &Batch, file: &str, guests: &[(u32, u16)]) -> Result<Stored> {
    fill(TableWriter::create(file, batch.path(file)?, &COLUMNS)?, guests)
}

fn fill(mut writer: TableWriter, guests: &[(u32, u16)]) -> Result<Stored> {
    writer.write(vec![
        Arc::new(UInt32Array::from_iter_values(guests.iter().map(|it| it.0))),
        Arc::new(UInt16Array::from_iter_values(guests.iter().map(|it| it.1))),
    ])?;
    writer.finish()
}

/// The persons and countries of a table.
///
/// # Errors
/// `F10` when it is damaged.
pub fn of(table: &Table) -> Result<Vec<(u32, u16)>> {
    rows(table.into())
}

/// The same of the plain table of format 5 at `path`.
///
/// # Errors
/// `F10` when it is damaged.
pub fn read(path: &Path) -> Result<Vec<(u32, u16)>> {
    rows(path.into())
}

fn rows(table: Source<'_>) -> Result<Vec<(u32, u16)>> {
    let mut guests = Vec::new();
    table::read(table, |batch| {
        let (persons, countries): (&UInt32Array, &UInt16Array) =
            (column(batch, 0, table.path)?, column(batch, 1, table.path)?);
        guests.extend(persons.values().iter().copied().zip(countries.values().iter().copied()));
        Ok(())
    })?;
    Ok(guests)
}
