//! Cuts a simulated day into files as a network's probes write them: one for each probe and interval.

use std::collections::BTreeMap;
use std::fs::File;
use std::path::{Path, PathBuf};

use arrow::array::{AsArray, UInt64Array};
use arrow::compute::take_record_batch;
use arrow::datatypes::Int64Type;
use jiff::Timestamp;
use jiff::civil::{Date, DateTime, Time};
use jiff::tz::TimeZone;
use parquet::arrow::ArrowWriter;
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;

use crate::Result;

/// How files are named after their probe: the time format, and the minutes of one file.
const STYLES: [(&str, i8); 3] = [("%Y%m%d_%H%M", 60), ("%Y-%m-%dT%H", 60), ("%Y%m%d%H%M%S", 15)];

/// The rows that are cut at a time.
const BATCH_ROWS: usize = 1 << 18;

/// The probes of one operator.
pub(crate) struct Probes {
    count: u64,
    format: &'static str,
    minutes: i8,
    zone: TimeZone,
}

impl Probes {
    /// The seed chooses their number, their names and their interval. Names have the clock of `zone`.
    pub fn new(seed: u64, zone: TimeZone) -> Self {
        let (format, minutes) = STYLES[usize::try_from(seed.saturating_sub(1) % 3).unwrap_or(0)];
        Self { count: 3 - seed % 2, format, minutes, zone }
    }

    /// Writes the rows of a `day`'s file into `folder`, and returns the names of the new files.
    pub fn cut(&self, file: &Path, day: Date, folder: &Path) -> Result<Vec<PathBuf>> {
        let reader = ParquetRecordBatchReaderBuilder::try_new(File::open(file)?)?;
        let mut writers = BTreeMap::new();
        for batch in reader.with_batch_size(BATCH_ROWS).build()? {
            let batch = batch?;
            let times = batch.column_by_name("event_time").or_else(|| batch.column_by_name("time"));
            let times = times.and_then(|times| times.as_primitive_opt::<Int64Type>());
            let mut rows_of = BTreeMap::<(u64, Time), Vec<u64>>::new();
            for (row, time) in (0..).zip(times.ok_or("a simulated file has no times")?) {
                rows_of
                    .entry((row % self.count, self.interval_of(time, day)))
                    .or_default()
                    .push(row);
            }
            for ((probe, begins), rows) in rows_of {
                let stamp = day.to_datetime(begins).strftime(self.format);
                let name = PathBuf::from(format!("probe{probe}_{stamp}.parquet"));
                if !writers.contains_key(&name) {
                    let file = File::create(folder.join(&name))?;
                    writers.insert(name.clone(), ArrowWriter::try_new(file, batch.schema(), None)?);
                }
                if let Some(writer) = writers.get_mut(&name) {
                    writer.write(&take_record_batch(&batch, &UInt64Array::from(rows))?)?;
                }
            }
        }
        let names = writers.keys().cloned().collect();
        for writer in writers.into_values() {
            writer.close()?;
        }
        Ok(names)
    }

    /// A row without a time, or of another day, is written in the day's first interval.
    fn interval_of(&self, milliseconds: Option<i64>, day: Date) -> Time {
        let instant = milliseconds.and_then(|time| Timestamp::from_millisecond(time).ok());
        let local = instant.map(|instant| self.zone.to_datetime(instant));
        let time = local.filter(|local| local.date() == day).map_or(Time::MIN, DateTime::time);
        jiff::civil::time(time.hour(), time.minute() / self.minutes * self.minutes, 0, 0)
    }
}
