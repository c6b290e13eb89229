//! One table per day: written as its rows arrive, and rewritten when a sealed day gets more rows.

use std::collections::BTreeMap;
use std::iter::Peekable;
use std::path::{Path, PathBuf};
use std::vec::IntoIter;

use arrow::array::{ArrayRef, RecordBatch};
use arrow::datatypes::DataType;
use error::{Code, Error, Result};
use publication::Period;

use crate::record::calendar::{Calendar, DaySet};
use vault::batch::Batch;
use vault::cipher::SUFFIX;
use vault::compact::renamed;
use vault::keys::TableKeys;
use vault::manifest::{Days, Stored};
use vault::table::{self, Source, TableWriter};

/// 65,536 rows wait for the writer.
const ROWS_WAITING: usize = 1 << 16;

/// A table that is sealed by day.
pub trait DayTable {
    /// Its folder in the vault.
    const NAME: &'static str;
    /// Whether it is encrypted.
    const IS_ENCRYPTED: bool = true;
    /// Its columns.
    const COLUMNS: &'static [(&'static str, DataType)];
    /// How many of them, at the end, only a day with activity has.
    const OF_ACTIVITY: usize = 0;
    /// A row.
    type Row: Copy;
    /// Rows as columns.
    fn columns(rows: &[Self::Row]) -> impl Iterator<Item = ArrayRef>;
    /// The rows of a batch of the table at `path`.
    ///
    /// # Errors
    /// `F10` when it is damaged.
    fn rows(batch: &RecordBatch, path: &Path) -> Result<Vec<Self::Row>>;
    /// What rows of a day are sorted by.
    fn order(row: &Self::Row) -> (u32, u32, u8);
    /// Merges an existing row with a new row that has the same sort key.
    fn join(_known: &mut Self::Row, _other: &Self::Row) {}
    /// Whether a new row is merged so, and not added.
    fn is_joined(_row: &Self::Row) -> bool {
        true
    }
}

/// What a batch adds to one table.
#[derive(Default)]
pub struct SealedDays {
    /// Days of the period.
    pub days: Days,
    /// Rows of each day of the period.
    pub rows: Vec<(String, u64)>,
    /// Rows that were read again and merged with an existing row.
    pub known: u64,
}

/// Writes the days of one table as their rows come.
///
/// Guarantee: every day of `declared` is sealed, also one without rows; whether a day is sealed does
/// not depend on anybody's rows. Rows of a day that is sealed already, which were read again, go into a new table of
/// the day with those that were there.
pub struct DayWriter<'batch, T: DayTable> {
    batch: &'batch Batch,
    period: Period,
    calendar: &'batch Calendar,
    declared: DaySet,
    /// The days that have activity.
    active: DaySet,
    /// The days that were sealed before, with where their tables are; no location for those whose rows are replaced.
    before: BTreeMap<String, (Stored, Option<PathBuf>)>,
    number: usize,
    keys: TableKeys,
    open: Option<(u8, TableWriter)>,
    /// What the table of the open day held before.
    earlier: Option<Earlier<T>>,
    /// The sort key of the last row that it held before.
    was: Option<(u32, u32, u8)>,
    rows: Vec<T::Row>,
    written: u64,
    sealed: SealedDays,
}

impl<'batch, T: DayTable> DayWriter<'batch, T> {
    /// No day yet; tables of days that other batches have too are distinguished by `number`.
    #[must_use]
    pub fn new(
        batch: &'batch Batch,
        (period, calendar): (Period, &'batch Calendar),
        declared: DaySet,
        before: BTreeMap<String, (Stored, Option<PathBuf>)>,
        (number, keys): (usize, TableKeys),
    ) -> Self {
        Self {
            batch,
            period,
            calendar,
            declared,
            active: 0,
            before,
            number,
            keys,
            open: None,
            earlier: None,
            was: None,
            rows: Vec::new(),
            written: 0,
            sealed: SealedDays::default(),
        }
    }

    /// The same, with the columns of activity on these days.
    #[must_use]
    pub fn with_activity(self, active: DaySet) -> Self {
        Self { active, ..self }
    }

    /// The columns of a day.
    fn columns(&self, day: u8) -> &'static [(&'static str, DataType)] {
        &T::COLUMNS
            [..T::COLUMNS.len() - if self.active >> day & 1 == 1 { 0 } else { T::OF_ACTIVITY }]
    }

    /// Appends a row of `day`; days come in order.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn push(&mut self, day: u8, row: T::Row) -> Result<()> {
        if self.open.as_ref().is_none_or(|it| it.0 != day) {
            self.close()?;
            self.open = Some((day, self.writer(day)?));
            let earlier = self.before_of(day).and_then(|it| it.1.as_ref());
            let earlier = earlier.map(|path| Source { path, key: Some(&self.keys) });
            self.earlier = earlier.map(Earlier::open).transpose()?;
            self.was = None;
        }
        let place = T::order(&row);
        while let Some(before) = self.next_earlier(Some(place))? {
            self.was = Some(T::order(&before));
            self.write(before)?;
        }
        // A file that was delivered again repeats loaded rows: a person present in that hour counts once.
        if self.was != Some(place) || !T::is_joined(&row) {
            return self.write(row);
        }
        self.sealed.known += 1;
        // The last row waits still.
        self.rows.last_mut().into_iter().for_each(|it| T::join(it, &row));
        Ok(())
    }

    fn write(&mut self, row: T::Row) -> Result<()> {
        if self.rows.len() >= ROWS_WAITING {
            self.flush()?;
        }
        self.rows.push(row);
        Ok(())
    }

    /// The next row that the day held before, up to a sort key.
    fn next_earlier(&mut self, until: Option<(u32, u32, u8)>) -> Result<Option<T::Row>> {
        self.earlier.as_mut().map_or(Ok(None), |it| it.next(until))
    }

    /// The table that a day of the period had before.
    fn before_of(&self, day: u8) -> Option<&(Stored, Option<PathBuf>)> {
        let date = self.calendar.date(day)?;
        self.before.get(&date.to_string())
    }

    /// Ends the last day, seals those without rows, and returns all.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn finish(mut self) -> Result<SealedDays> {
        self.close()?;
        for (day, date) in self.calendar.days() {
            let empty = !self.sealed.days.contains_key(&date.to_string());
            if empty && self.declared >> day & 1 == 1 {
                let stored = self.writer(day)?.finish()?;
                self.sealed.days.insert(date.to_string(), stored);
                self.sealed.rows.push((date.to_string(), 0));
            }
        }
        Ok(self.sealed)
    }

    fn writer(&self, day: u8) -> Result<TableWriter> {
        let date = self.calendar.date(day);
        let date = date.ok_or_else(|| Error::fault(Code::F12, "a row without a day was sorted"))?;
        let suffix = if T::IS_ENCRYPTED { SUFFIX } else { "" };
        let file = match self.before_of(day) {
            Some((stored, _)) => renamed(&stored.file, &self.number.to_string()),
            None => format!("{}/{}/{date}.parquet{suffix}", self.period, T::NAME),
        };
        TableWriter::with_key(&file, self.batch.path(&file)?, self.columns(day), Some(&self.keys))
    }

    fn close(&mut self) -> Result<()> {
        while let Some(before) = self.next_earlier(None)? {
            self.write(before)?;
        }
        self.flush()?;
        if let Some((day, writer)) = self.open.take()
            && let Some(date) = self.calendar.date(day)
        {
            let (day_name, stored) = (date.to_string(), writer.finish()?);
            self.sealed.rows.push((day_name.clone(), self.written));
            self.sealed.days.insert(day_name, stored);
            self.written = 0;
        }
        Ok(())
    }

    fn flush(&mut self) -> Result<()> {
        let width = self.open.as_ref().map_or(0, |it| self.columns(it.0).len());
        if let (Some((_, writer)), false) = (&mut self.open, self.rows.is_empty()) {
            writer.write(T::columns(&self.rows).take(width).collect())?;
            self.written += u64::try_from(self.rows.len()).unwrap_or_default();
            self.rows.clear();
        }
        Ok(())
    }
}

/// The rows of a table, one after another.
struct Earlier<T: DayTable> {
    path: PathBuf,
    batches: Box<dyn Iterator<Item = Result<RecordBatch>>>,
    rows: Peekable<IntoIter<T::Row>>,
}

impl<T: DayTable> Earlier<T> {
    fn open(table: Source<'_>) -> Result<Self> {
        let batches = Box::new(table::batches(table)?);
        Ok(Self { path: table.path.to_owned(), batches, rows: Vec::new().into_iter().peekable() })
    }

    /// The next row, when it is not after `until` in the order.
    fn next(&mut self, until: Option<(u32, u32, u8)>) -> Result<Option<T::Row>> {
        while self.rows.peek().is_none() {
            let Some(batch) = self.batches.next() else { return Ok(None) };
            self.rows = T::rows(&batch?, &self.path)?.into_iter().peekable();
        }
        Ok(self.rows.next_if(|it| until.is_none_or(|until| T::order(it) <= until)))
    }
}
