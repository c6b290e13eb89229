//! Reads when a sample of persons was seen, in about the same time for an operator of any size.
//!
//! Each batch numbers its new persons by their pseudonyms, so the first of them are a random sample. Days are sorted by
//! person, so a few row groups of each hold it.

use std::ops::Range;

use arrow::array::{RecordBatch, UInt8Array, UInt16Array, UInt32Array};
use error::Result;
use parquet::arrow::ProjectionMask;
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use parquet::file::metadata::RowGroupMetaData;
use parquet::file::statistics::Statistics;
use roaring::RoaringBitmap;
use vault::manifest::damaged;
use vault::sighting::has_antennas;
use vault::stay::HOUR_STEPS;
use vault::table::{Source, Table, column};

use super::trace::{DAY, Trace};

/// About 16,384 persons are followed, in 2.5 MB.
const PERSONS: usize = 1 << 14;

/// What the two columns after the person are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Layout {
    /// District and hour.
    Presence,
    /// Site and hour.
    Visits,
    /// Start and length, in steps.
    Stays,
}

/// Some persons, and when they were seen.
pub struct Sample {
    /// Ascending.
    persons: Vec<u32>,
    /// One for each.
    pub traces: Vec<Trace>,
}

impl Sample {
    /// The same share of the persons of each of some ascending `batches`, without the `excluded`.
    pub fn of(batches: &[Range<u32>], excluded: &RoaringBitmap) -> Self {
        let all: usize = batches.iter().map(ExactSizeIterator::len).sum();
        let first_of =
            |batch: &Range<u32>| batch.clone().take((batch.len() * PERSONS).div_ceil(all.max(1)));
        let persons = batches.iter().flat_map(first_of);
        let persons: Vec<u32> = persons.filter(|person| !excluded.contains(*person)).collect();
        Self { traces: vec![Trace::default(); persons.len()], persons }
    }

    /// Adds the table of a day of the month.
    ///
    /// # Errors
    /// `F10` when it is damaged.
    pub fn read(&mut self, day: usize, table: &Table, layout: Layout) -> Result<()> {
        let unreadable = |cause: &dyn ToString| damaged(table, &cause.to_string());
        let reader = ParquetRecordBatchReaderBuilder::try_new(Source::from(table).open()?)
            .map_err(|cause| unreadable(&cause))?;
        // A segment of formats up to 8 may be padded by a step on each side, which would carry its id over a seam.
        let padding = u16::from(!has_antennas(reader.schema()));
        let groups = reader.metadata().row_groups();
        let wanted = (0..groups.len()).filter(|at| self.may_be_in(&groups[*at])).collect();
        let columns = ProjectionMask::roots(reader.parquet_schema(), 0..3);
        let reader = reader.with_row_groups(wanted).with_projection(columns).with_batch_size(8_192);
        for rows in reader.build().map_err(|cause| unreadable(&cause))? {
            let rows = rows.map_err(|cause| unreadable(&cause))?;
            match layout {
                Layout::Stays => self.add_steps(day, &rows, table, padding)?,
                _ => self.add_hours(day, &rows, table, layout)?,
            }
        }
        Ok(())
    }

    fn may_be_in(&self, group: &RowGroupMetaData) -> bool {
        let Some(Statistics::Int32(persons)) = group.column(0).statistics() else { return true };
        // Parquet keeps an unsigned person in the same 32 bits.
        let least = persons.min_opt().map_or(0, |person| person.cast_unsigned());
        let greatest = persons.max_opt().map_or(u32::MAX, |person| person.cast_unsigned());
        let next = self.persons.get(self.persons.partition_point(|person| *person < least));
        next.is_some_and(|person| *person <= greatest)
    }

    fn add_steps(
        &mut self,
        day: usize,
        rows: &RecordBatch,
        table: &Table,
        padding: u16,
    ) -> Result<()> {
        let short = |number| column::<UInt16Array>(rows, number, table);
        let (starts, lengths) = (short(1)?, short(2)?);
        self.for_each_row(column(rows, 0, table)?, |trace, row| {
            let first = starts.value(row) + padding;
            let last = first + lengths.value(row).saturating_sub(1 + 2 * padding);
            for hour in first / HOUR_STEPS..=last / HOUR_STEPS {
                trace.see(day * DAY + usize::from(hour).min(DAY - 1), None);
            }
        });
        Ok(())
    }

    fn add_hours(
        &mut self,
        day: usize,
        rows: &RecordBatch,
        table: &Table,
        layout: Layout,
    ) -> Result<()> {
        let persons: &UInt32Array = column(rows, 0, table)?;
        let short = |number| column::<UInt16Array>(rows, number, table);
        let hours: &UInt8Array = column(rows, 2, table)?;
        let districts = (layout == Layout::Presence).then(|| short(1)).transpose()?;
        self.for_each_row(persons, |trace, row| {
            // Counts of web records that are no visits have no hour.
            let hour = usize::from(hours.value(row));
            if hour < DAY {
                trace.see(day * DAY + hour, districts.map(|all| all.value(row)));
            }
        });
        Ok(())
    }

    fn for_each_row(&mut self, persons: &UInt32Array, mut take: impl FnMut(&mut Trace, usize)) {
        let mut start = 0;
        for run in persons.values().chunk_by(|one, next| one == next) {
            if let Ok(at) = self.persons.binary_search(&run[0]) {
                (start..start + run.len()).for_each(|row| take(&mut self.traces[at], row));
            }
            start += run.len();
        }
    }
}
