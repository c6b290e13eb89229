//! Cuts a simulated day into files as a network's probes write them: one for each probe and interval, named in UTC.

use std::collections::BTreeMap;
use std::fmt::Write;
use std::fs::{self, File};
use std::path::{Path, PathBuf};

use arrow::array::{AsArray, UInt64Array};
use arrow::compute::take_record_batch;
use arrow::datatypes::Int64Type;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use parquet::arrow::ArrowWriter;
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use sha2::{Digest, Sha256};

use crate::Result;

/// How files are named after their probe: the time format, and the minutes of one file.
const STYLES: [(&str, i64); 3] = [("%Y%m%d_%H%M", 60), ("%Y-%m-%dT%H", 60), ("%Y%m%d%H%M%S", 5)];

/// The rows that are cut at a time.
const BATCH_ROWS: usize = 1 << 18;

/// The probes of one operator. One more stands by, and writes files without rows.
pub(crate) struct Probes {
    count: u64,
    format: &'static str,
    interval_ms: i64,
    zone: TimeZone,
}

impl Probes {
    /// The seed chooses their number, their names and their interval. Days begin at midnight of `zone`.
    pub fn new(seed: u64, zone: TimeZone) -> Self {
        let (format, minutes) = STYLES[usize::try_from(seed.saturating_sub(1) % 3).unwrap_or(0)];
        Self { count: 3 - seed % 2, format, interval_ms: 60_000 * minutes, zone }
    }

    /// Writes the rows of a `day`'s file into `folder`, each file with its checksum; returns the names of the new data files.
    pub fn cut(&self, file: &Path, day: Date, folder: &Path) -> Result<Vec<PathBuf>> {
        let reader = ParquetRecordBatchReaderBuilder::try_new(File::open(file)?)?;
        let midnight =
            |day: Date| self.zone.to_timestamp(day.into()).map(Timestamp::as_millisecond);
        let whole_day = midnight(day)?..midnight(day.tomorrow()?)?;
        let mut writers = BTreeMap::new();
        for begins in whole_day.clone().step_by(usize::try_from(self.interval_ms)?) {
            for probe in 0..=self.count {
                writers.insert(
                    (probe, begins),
                    ArrowWriter::try_new(Vec::new(), reader.schema().clone(), None)?,
                );
            }
        }
        for batch in reader.with_batch_size(BATCH_ROWS).build()? {
            let batch = batch?;
            let times = batch.column_by_name("event_time").or_else(|| batch.column_by_name("time"));
            let times = times.and_then(|times| times.as_primitive_opt::<Int64Type>());
            let mut rows_of = BTreeMap::<(u64, i64), Vec<u64>>::new();
            for (row, time) in (0..).zip(times.ok_or("a simulated file has no times")?) {
                // A row without a time, or of another day, is written in the day's first interval.
                let time = time.filter(|time| whole_day.contains(time)).unwrap_or(whole_day.start);
                rows_of
                    .entry((row % self.count, time - time % self.interval_ms))
                    .or_default()
                    .push(row);
            }
            for (part, rows) in rows_of {
                let writer =
                    writers.get_mut(&part).ok_or("a day does not begin with an interval")?;
                writer.write(&take_record_batch(&batch, &UInt64Array::from(rows))?)?;
            }
        }
        let mut names = Vec::new();
        for ((probe, begins), writer) in writers {
            let stamp = Timestamp::from_millisecond(begins)?.strftime(self.format);
            let name = PathBuf::from(format!("probe{probe}_{stamp}.parquet"));
            write_with_checksum(&folder.join(&name), &writer.into_inner()?)?;
            names.push(name);
        }
        Ok(names)
    }
}

/// The name of the checksum of a data file.
pub(crate) fn checksum_of(file: &Path) -> PathBuf {
    file.with_extension("parquet.sha256")
}

fn write_with_checksum(path: &Path, bytes: &[u8]) -> Result<()> {
    let mut digest = String::new();
    for byte in Sha256::digest(bytes) {
        write!(digest, "{byte:02x}")?;
    }
    fs::write(path, bytes)?;
    Ok(fs::write(checksum_of(path), digest)?)
}
