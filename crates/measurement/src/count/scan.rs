//! Reads vault tables clustered by person, cut into ranges of people.
//!
//! Partition p of a scan yields the row groups that can hold people of range p, in order; the reader must skip rows of
//! neighbouring ranges at the edges. A private table reports no statistics, so that no plan can answer from them
//! (privacy model §12).

use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use bytes::Bytes;
use datafusion::arrow::datatypes::SchemaRef;
use datafusion::datasource::listing::PartitionedFile;
use datafusion::datasource::object_store::ObjectStoreUrl;
use datafusion::datasource::physical_plan::parquet::{
    ParquetAccessPlan, ParquetFileReaderFactory, RowGroupAccess,
};
use datafusion::datasource::physical_plan::{FileGroup, FileScanConfigBuilder, ParquetSource};
use datafusion::datasource::source::DataSourceExec;
use datafusion::error::DataFusionError;
use datafusion::parquet::arrow::arrow_reader::{ArrowReaderMetadata, ArrowReaderOptions};
use datafusion::parquet::arrow::async_reader::AsyncFileReader;
use datafusion::parquet::errors::Result as Parquet;
use datafusion::parquet::file::metadata::ParquetMetaData;
use datafusion::parquet::file::reader::{ChunkReader, Length};
use datafusion::parquet::file::statistics::Statistics;
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::metrics::ExecutionPlanMetricsSet;
use error::Code;
use futures::future::BoxFuture;

use error::{Error, Result};
use vault::cipher::Plain;
use vault::table::Source;

/// A scan of `files` (each sorted by person, together too) for the people ranges in `ranges`.
///
/// # Errors
/// A fault naming the file when it cannot be read, lacks a column or is not valid Parquet.
pub fn scan(
    files: &[Source<'_>],
    columns: &[&str],
    ranges: &[Range<u32>],
) -> Result<Arc<dyn ExecutionPlan>> {
    let readable =
        files.iter().map(|it| VaultFile::of(it.path, it.open()?)).collect::<Result<Vec<_>>>()?;
    plan(&readable, columns, ranges)
}

/// The same of one table that is in memory.
///
/// # Errors
/// As [`scan`].
pub fn of_bytes(
    table: Plain,
    columns: &[&str],
    ranges: &[Range<u32>],
) -> Result<Arc<dyn ExecutionPlan>> {
    plan(&[VaultFile::of(Path::new("/range"), table)?], columns, ranges)
}

fn plan(
    readable: &[VaultFile<'_>],
    columns: &[&str],
    ranges: &[Range<u32>],
) -> Result<Arc<dyn ExecutionPlan>> {
    let Some(first) = readable.first() else {
        return Err(Error::fault(Code::F05, "a scan needs at least one file"));
    };
    let schema = Arc::clone(&first.schema);
    let projection = columns
        .iter()
        .map(|name| {
            schema.index_of(name).map_err(|_| broken(first.path, &format!("no column `{name}`")))
        })
        .collect::<Result<Vec<_>>>()?;
    let groups = ranges
        .iter()
        .map(|range| {
            let files = readable.iter().enumerate().filter_map(|(at, file)| file.part(at, range));
            FileGroup::new(files.collect())
        })
        .collect();
    let files = Files(readable.iter().map(|it| it.opened.clone()).collect());
    let source =
        Arc::new(ParquetSource::new(schema).with_parquet_file_reader_factory(Arc::new(files)));
    let config = FileScanConfigBuilder::new(ObjectStoreUrl::local_filesystem(), source)
        .with_file_groups(groups)
        .with_preserve_order(true)
        .with_projection_indices(Some(projection))
        .map_err(|cause| broken(first.path, &cause.to_string()))?
        .build();
    Ok(DataSourceExec::from_data_source(config))
}

/// A Parquet file with the range of people in each of its row groups.
struct VaultFile<'path> {
    path: &'path Path,
    opened: Opened,
    schema: SchemaRef,
    people: Vec<(i64, i64)>,
}

impl<'path> VaultFile<'path> {
    fn of(path: &'path Path, file: Plain) -> Result<Self> {
        let metadata = ArrowReaderMetadata::load(&file, ArrowReaderOptions::new())
            .map_err(|cause| broken(path, &cause.to_string()))?;
        let schema = Arc::clone(metadata.schema());
        let column = schema.index_of("person").map_err(|_| broken(path, "no column `person`"))?;
        let groups = metadata.metadata().row_groups();
        let people = groups.iter().map(|group| match group.column(column).statistics() {
            Some(Statistics::Int32(range)) => {
                // Parquet keeps an unsigned person in the same 32 bits.
                let edge = |value: Option<&i32>| value.map(|it| i64::from(it.cast_unsigned()));
                (edge(range.min_opt()).unwrap_or(0), edge(range.max_opt()).unwrap_or(i64::MAX))
            }
            _ => (0, i64::MAX),
        });
        let opened = Opened { file, metadata: Arc::clone(metadata.metadata()) };
        Ok(Self { path, opened, people: people.collect(), schema })
    }

    /// The part of this file, the scan's `number`th, that can hold people of `range`; `None` when there is none.
    fn part(&self, number: usize, range: &Range<u32>) -> Option<PartitionedFile> {
        let (from, to) = (i64::from(range.start), i64::from(range.end));
        let wanted = |&(first, last): &(i64, i64)| first < to && last >= from;
        if !self.people.iter().any(wanted) {
            return None;
        }
        let access = self
            .people
            .iter()
            .map(|group| if wanted(group) { RowGroupAccess::Scan } else { RowGroupAccess::Skip });
        let file = PartitionedFile::new(number.to_string(), self.opened.file.len());
        Some(file.with_extension(ParquetAccessPlan::new(access.collect())))
    }
}

/// An open file with its footer; it gives the scan the decrypted bytes of the columns that it asks for.
#[derive(Clone, Debug)]
struct Opened {
    file: Plain,
    metadata: Arc<ParquetMetaData>,
}

/// The files of a scan, each named by its position.
#[derive(Debug)]
struct Files(Vec<Opened>);

impl ParquetFileReaderFactory for Files {
    fn create_reader(
        &self,
        _partition: usize,
        file: PartitionedFile,
        _size_hint: Option<usize>,
        _metrics: &ExecutionPlanMetricsSet,
    ) -> datafusion::error::Result<Box<dyn AsyncFileReader + Send>> {
        let number = file.object_meta.location.as_ref().parse::<usize>().ok();
        let unknown =
            || DataFusionError::Internal("a scan names a file that it has not".to_owned());
        Ok(Box::new(number.and_then(|it| self.0.get(it)).ok_or_else(unknown)?.clone()))
    }
}

impl AsyncFileReader for Opened {
    fn get_bytes(&mut self, range: Range<u64>) -> BoxFuture<'_, Parquet<Bytes>> {
        let length = range.end.saturating_sub(range.start);
        Box::pin(async move { self.file.get_bytes(range.start, length.try_into()?) })
    }

    fn get_metadata<'read>(
        &'read mut self,
        _options: Option<&'read ArrowReaderOptions>,
    ) -> BoxFuture<'read, Parquet<Arc<ParquetMetaData>>> {
        Box::pin(async move { Ok(Arc::clone(&self.metadata)) })
    }
}

fn broken(path: &Path, why: &str) -> Error {
    Error::fault(Code::F04, format!("the vault file cannot be read: {why}"))
        .at(path.display())
        .remedy("restore the vault from a backup, or ingest the period again")
}
