//! Reads some columns of a vault table for a range of people.
//!
//! A scan yields the row groups that can hold people of its range, in order; the reader must skip rows of neighbouring
//! ranges at the edges. It holds one row group, of which each byte is decrypted once.

use std::ops::Range;
use std::path::{Path, PathBuf};

use arrow::array::RecordBatch;
use bytes::buf::Reader;
use bytes::{Buf, Bytes};
use error::{Code, Error, Result};
use parquet::arrow::ProjectionMask;
use parquet::arrow::arrow_reader::{
    ArrowReaderMetadata, ArrowReaderOptions, ParquetRecordBatchReader,
    ParquetRecordBatchReaderBuilder,
};
use parquet::errors::{ParquetError, Result as Parquet};
use parquet::file::reader::{ChunkReader, Length};
use parquet::file::statistics::Statistics;
use vault::cipher::Plain;
use vault::table::Source;

/// The batches of a scan.
pub type Batches<'file> = Box<dyn Iterator<Item = Result<RecordBatch>> + 'file>;

/// An open table with its footer, sorted by person.
pub struct VaultFile {
    path: PathBuf,
    file: Plain,
    footer: ArrowReaderMetadata,
}

impl VaultFile {
    /// Opens a table of the vault.
    ///
    /// # Errors
    /// A fault naming the file when it cannot be read, or is not valid Parquet.
    pub fn open(source: Source<'_>) -> Result<Self> {
        Self::of(source.path, source.open()?)
    }

    /// The same of open bytes.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn of(path: &Path, file: Plain) -> Result<Self> {
        let footer = ArrowReaderMetadata::load(&file, ArrowReaderOptions::new());
        Ok(Self { footer: footer.map_err(|it| broken(path, &it))?, path: path.to_owned(), file })
    }

    /// The columns of people that it has: an attribute may have been declared after it was written.
    pub fn columns_of_people(&self) -> Vec<&'static str> {
        let all =
            vault::people::columns().into_iter().map(|it| it.0).chain([vault::movers::COLUMN]);
        all.filter(|it| self.footer.schema().column_with_name(it).is_some()).collect()
    }

    /// The columns of sightings that it has: a day of an earlier format has no antennas.
    pub fn columns_of_sightings(&self) -> Vec<&'static str> {
        vault::sighting::columns_to_scan(self.footer.schema())
    }

    /// The `columns` of the row groups that can hold people of `range`, in batches of so many `rows`.
    ///
    /// # Errors
    /// A fault naming the file when it lacks a column.
    pub fn scan(&self, columns: &[&str], range: &Range<u32>, rows: usize) -> Result<Batches<'_>> {
        let number = |name: &str| {
            let found = self.footer.schema().index_of(name);
            found.map_err(|_| broken(&self.path, &format!("no column `{name}`")))
        };
        let (person, range) = (number("person")?, range.clone());
        let columns = columns.iter().map(|it| number(it)).collect::<Result<Vec<_>>>()?;
        let groups = self.footer.metadata().row_groups().iter().enumerate();
        let groups = groups.filter(move |it| match it.1.column(person).statistics() {
            // Parquet keeps an unsigned person in the same 32 bits.
            Some(Statistics::Int32(own)) => {
                own.min_opt().is_none_or(|it| it.cast_unsigned() < range.end)
                    && own.max_opt().is_none_or(|it| it.cast_unsigned() >= range.start)
            }
            _ => true,
        });
        Ok(Box::new(groups.flat_map(move |(group, _)| {
            let (batches, failed) = match self.group(group, &columns, rows) {
                Ok(batches) => (Some(batches), None),
                Err(cause) => (None, Some(Err(broken(&self.path, &cause)))),
            };
            let batches = batches.into_iter().flatten();
            batches.map(|it| it.map_err(|cause| broken(&self.path, &cause))).chain(failed)
        })))
    }

    fn group(
        &self,
        at: usize,
        columns: &[usize],
        rows: usize,
    ) -> Parquet<ParquetRecordBatchReader> {
        let chunk = |column: &usize| {
            let (start, length) = self.footer.metadata().row_group(at).column(*column).byte_range();
            Ok((start, self.file.get_bytes(start, length.try_into()?)?))
        };
        let chunks = Chunks(columns.iter().map(chunk).collect::<Parquet<_>>()?);
        let mask = ProjectionMask::roots(self.footer.parquet_schema(), columns.iter().copied());
        ParquetRecordBatchReaderBuilder::new_with_metadata(chunks, self.footer.clone())
            .with_row_groups(vec![at])
            .with_projection(mask)
            .with_batch_size(rows)
            .build()
    }
}

/// The decrypted columns of one row group, each with its offset in the file.
struct Chunks(Vec<(u64, Bytes)>);

impl Chunks {
    /// The rest of the column in which `start` lies, if it has `least` bytes.
    fn rest(&self, start: u64, least: usize) -> Parquet<Bytes> {
        let within = |(offset, bytes): &(u64, Bytes)| {
            let at = usize::try_from(start.checked_sub(*offset)?).ok()?;
            (bytes.len().checked_sub(at)? >= least.max(1)).then(|| bytes.slice(at..))
        };
        let outside = || ParquetError::EOF("a page lies outside its column".to_owned());
        self.0.iter().find_map(within).ok_or_else(outside)
    }
}

impl Length for Chunks {
    fn len(&self) -> u64 {
        u64::MAX
    }
}

impl ChunkReader for Chunks {
    type T = Reader<Bytes>;

    fn get_read(&self, start: u64) -> Parquet<Self::T> {
        Ok(self.rest(start, 1)?.reader())
    }

    fn get_bytes(&self, start: u64, length: usize) -> Parquet<Bytes> {
        Ok(self.rest(start, length)?.slice(..length))
    }
}

fn broken(path: &Path, why: &dyn std::fmt::Display) -> Error {
    Error::fault(Code::F04, format!("the vault file cannot be read: {why}"))
        .at(path.display())
        .remedy("restore the vault from a backup, or ingest the period again")
}
