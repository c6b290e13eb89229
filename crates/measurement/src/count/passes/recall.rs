//! The stays, trips, routines and night homes of a month, kept for the next count, which then reads its days and infers nothing.
//!
//! Each range of people has a table for each loaded day, or one for the whole month. Guarantee: a table that opens holds all rows that the month gives
//! for its derivation, day and range; any other is derived again. Proof: ../bounding/tally.md.

use std::ops::Range;
use std::sync::Arc;

use arrow::array::{ArrayRef, UInt32Array, UInt64Array};
use arrow::datatypes::{DataType, UInt32Type, UInt64Type};
use error::Result;
use vault::shelf::Shelf;
use vault::table::{Table, TableWriter};

use super::settings::Settings;
use crate::count::reading::blocks::{BATCH, Block, Rows};
use crate::count::reading::scan::VaultFile;
use crate::count::reading::sorted_rows::{RowCursor, column};
use crate::count::rows::derived_row::time;
use crate::count::rows::terms::Term;

pub const COLUMNS: [(&str, DataType); 2] =
    [("person", DataType::UInt32), ("row", DataType::UInt64)];

/// 64 bytes for a person and day: several times what a table takes.
pub const BYTES_MAX: u64 = 64;

/// What a pass does with the shelf.
#[derive(Clone, Copy)]
pub enum Use<'own> {
    /// It reads the days that these filters admit.
    Read(&'own Shelf, &'own [Term]),
    Write(&'own Shelf),
}

/// The table of each day that has one, for a derived list and a range, with the day's position in the period.
fn tables(
    shelf: &Shelf,
    settings: &Settings,
    list: usize,
    range: &Range<u32>,
) -> Result<Vec<(usize, Table)>> {
    // Homes and weights follow from all days that are counted, so leaving one out changes the rows of the others.
    let days: Vec<_> = settings.ground.iter().flat_map(|ground| ground.days()).collect();
    let derivation = &settings.derived[list].0;
    let filed = match derivation {
        _ if !derivation.is_kept() => &[],
        _ if derivation.is_of_whole_month() => &days[..days.len().min(1)],
        _ => &days[..],
    };
    filed.iter().map(|day| Ok((day.0, shelf.table(&(derivation, day, &days, range))?))).collect()
}

/// Whether every table of a range is finished.
pub fn is_complete(shelf: &Shelf, settings: &Settings, range: &Range<u32>) -> bool {
    (0..settings.derived.len()).all(|list| {
        tables(shelf, settings, list, range)
            .is_ok_and(|days| days.iter().all(|(_, table)| VaultFile::open(table.into()).is_ok()))
    })
}

impl Use<'_> {
    /// The files that a range reads, for each derived list.
    ///
    /// # Errors
    /// A fault when one is missing, or was not finished.
    pub fn open(self, settings: &Settings, range: &Range<u32>) -> Result<Vec<Vec<VaultFile>>> {
        let Self::Read(shelf, asked) = self else { return Ok(Vec::new()) };
        let mut files = Vec::new();
        for (list, (derivation, _)) in settings.derived.iter().enumerate() {
            let mut days = tables(shelf, settings, list, range)?;
            if !derivation.is_of_whole_month() {
                days.retain(|(day, _)| Term::cell(asked, |_| *day).is_some());
            }
            let opened = days.iter().map(|(_, table)| VaultFile::open(table.into()));
            files.push(opened.collect::<Result<_>>()?);
        }
        Ok(files)
    }

    /// Begins to read these files or to write, for a range.
    ///
    /// # Errors
    /// A fault when a file lacks a column.
    pub fn begin<'file>(
        self,
        (settings, range): (&Settings, &Range<u32>),
        files: &'file [Vec<VaultFile>],
    ) -> Result<Recall<'file>> {
        let Self::Write(shelf) = self else {
            let readers = files.iter().map(|files| Reader::of(files, range));
            return readers.collect::<Result<_>>().map(Recall::Reading);
        };
        let begin = |(day, table): (usize, Table)| Some((day, shelf.write(&table, &COLUMNS).ok()?));
        let writer = |list| {
            let tables = tables(shelf, settings, list, range)?;
            let is_of_whole_month = settings.derived[list].0.is_of_whole_month();
            let only_day = tables.first().map(|(day, _)| *day).filter(|_| is_of_whole_month);
            Ok(Writer { tables: tables.into_iter().filter_map(begin).collect(), only_day })
        };
        (0..settings.derived.len()).map(writer).collect::<Result<_>>().map(Recall::Writing)
    }
}

/// The tables of one range, for each derived list.
pub enum Recall<'file> {
    Reading(Vec<Reader<'file>>),
    Writing(Vec<Writer>),
}

pub struct Reader<'file> {
    days: Vec<RowCursor<'file>>,
    /// Room for the rows of a block, each with the position of its person.
    rows: Vec<(usize, u64)>,
}

impl<'file> Reader<'file> {
    /// Begins to read the rows of a range from some tables.
    ///
    /// # Errors
    /// A fault when a file lacks a column.
    pub fn of(files: &'file [VaultFile], range: &Range<u32>) -> Result<Self> {
        let scans = files.iter().map(|file| file.scan(&COLUMNS.map(|it| it.0), range, BATCH));
        let days = scans.map(|scan| scan.map(RowCursor::new)).collect::<Result<_>>()?;
        Ok(Self { days, rows: Vec::new() })
    }

    /// Replaces `list` by the rows of a block.
    ///
    /// # Errors
    /// `F04` when a table is damaged.
    pub fn read(&mut self, block: &Block, list: &mut Rows) -> Result<()> {
        let (people, all) = (block.people.len(), &mut self.rows);
        let end = block.first.saturating_add(people.try_into().unwrap_or(u32::MAX));
        all.clear();
        for day in &mut self.days {
            day.take(&(block.first..end), |batch, own| {
                let persons = column::<UInt32Type>(batch, "person")?;
                let rows = column::<UInt64Type>(batch, "row")?;
                for row in own {
                    let at = usize::try_from(persons[row] - block.first).unwrap_or_default();
                    all.push((at, rows[row]));
                }
                Ok(())
            })?;
        }
        list.group(all.iter().copied(), people, self.days.len() < 2);
        Ok(())
    }
}

/// Writes a derived list. A table that cannot be written is left unfinished, and the count goes on.
pub struct Writer {
    /// The table of each day.
    tables: Vec<(usize, TableWriter)>,
    /// The day under which all rows are filed, if they are of the whole month.
    only_day: Option<usize>,
}

impl Writer {
    /// Appends the rows of a block.
    pub fn write(&mut self, block: &Block, list: &Rows) {
        if self.tables.is_empty() {
            return;
        }
        let mut days: [(Vec<u32>, Vec<u64>); 32] = Default::default();
        for (person, at) in (block.first..).zip(0..block.people.len()) {
            for &row in list.of(at) {
                let day = &mut days[self.only_day.unwrap_or_else(|| time(row).0)];
                day.0.push(person);
                day.1.push(row);
            }
        }
        self.tables.retain_mut(|(day, table)| {
            let (persons, rows) = std::mem::take(&mut days[*day]);
            let columns: Vec<ArrayRef> =
                vec![Arc::new(UInt32Array::from(persons)), Arc::new(UInt64Array::from(rows))];
            table.write(columns).is_ok()
        });
    }

    /// Completes the tables, after the last block of the range.
    pub fn finish(self) {
        self.tables.into_iter().for_each(|(_, table)| drop(table.finish()));
    }
}
