//! Rows that stay compressed until a statement scans them. As Parquet, a million hidden cells take about 100 kB.

use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use arrow::error::ArrowError;
use bytes::{Buf, Bytes};
use datafusion::execution::{SendableRecordBatchStream, TaskContext};
use datafusion::physical_plan::ExecutionPlan;
use datafusion::physical_plan::stream::RecordBatchStreamAdapter;
use datafusion::physical_plan::streaming::{PartitionStream, StreamingTableExec};
use parquet::arrow::arrow_reader::ParquetRecordBatchReaderBuilder;
use parquet::arrow::{ArrowWriter, ProjectionMask};
use parquet::basic::{Compression, ZstdLevel};
use parquet::file::properties::{EnabledStatistics, WriterProperties};

/// The rows that are packed or unpacked at a time.
pub const BATCH_ROWS: usize = 8_192;

/// How packed rows begin; an Arrow stream begins with four bytes of 255.
pub const MAGIC: &[u8] = b"PACK";

/// The writer of one segment.
pub fn writer(columns: &SchemaRef) -> parquet::errors::Result<ArrowWriter<Vec<u8>>> {
    let properties = WriterProperties::builder()
        .set_compression(Compression::ZSTD(ZstdLevel::default()))
        .set_statistics_enabled(EnabledStatistics::None);
    ArrowWriter::try_new(Vec::new(), Arc::clone(columns), Some(properties.build()))
}

/// Parquet files with the same columns, of which those in `schema` are read.
#[derive(Clone, Debug)]
pub struct Packed {
    pub schema: SchemaRef,
    pub segments: Vec<Bytes>,
}

type Batches = Box<dyn Iterator<Item = Result<RecordBatch, ArrowError>> + Send>;

impl Packed {
    /// [`MAGIC`], and each segment after its length.
    pub fn written(&self) -> Vec<u8> {
        let mut out = MAGIC.to_vec();
        for segment in &self.segments {
            out.extend(u64::try_from(segment.len()).unwrap_or(u64::MAX).to_be_bytes());
            out.extend_from_slice(segment);
        }
        out
    }

    /// What [`Self::written`] wrote after [`MAGIC`].
    pub fn read(bytes: &[u8]) -> Result<Self, ArrowError> {
        let cut = || ArrowError::ParseError("packed rows are cut short".to_owned());
        let (mut rest, mut segments) = (Bytes::copy_from_slice(bytes), Vec::new());
        while let Ok(length) = rest.try_get_u64() {
            let length = usize::try_from(length).ok().filter(|it| *it <= rest.len());
            segments.push(rest.split_to(length.ok_or_else(cut)?));
        }
        let first =
            ParquetRecordBatchReaderBuilder::try_new(segments.first().ok_or_else(cut)?.clone())?;
        Ok(Self { schema: Arc::clone(first.schema()), segments })
    }

    pub fn count(&self) -> Result<i64, ArrowError> {
        let rows = |segment: &Bytes| {
            Ok(ParquetRecordBatchReaderBuilder::try_new(segment.clone())?
                .metadata()
                .file_metadata()
                .num_rows())
        };
        self.segments.iter().map(rows).sum()
    }

    pub fn batches(self) -> impl Iterator<Item = Result<RecordBatch, ArrowError>> + Send {
        let Self { schema, segments } = self;
        let unpack = move |segment: Bytes| -> Result<Batches, ArrowError> {
            let builder = ParquetRecordBatchReaderBuilder::try_new(segment)?;
            let positions = |of: &SchemaRef| -> Result<Vec<usize>, ArrowError> {
                schema.fields().iter().map(|it| of.index_of(it.name())).collect()
            };
            let mask =
                ProjectionMask::roots(builder.parquet_schema(), positions(builder.schema())?);
            let reader = builder.with_projection(mask).with_batch_size(BATCH_ROWS).build()?;
            // The reader keeps the order of the file.
            let order = positions(&arrow::array::RecordBatchReader::schema(&reader))?;
            Ok(Box::new(reader.map(move |batch| batch?.project(&order))))
        };
        segments.into_iter().flat_map(move |it| {
            unpack(it).unwrap_or_else(|cause| Box::new(std::iter::once(Err(cause))))
        })
    }

    /// A plan that unpacks some columns, a batch at a time.
    pub fn scan(
        &self,
        projection: Option<&Vec<usize>>,
    ) -> datafusion::common::Result<Arc<dyn ExecutionPlan>> {
        let schema = datafusion::common::project_schema(&self.schema, projection)?;
        let rows = Self { schema: Arc::clone(&schema), segments: self.segments.clone() };
        Ok(Arc::new(StreamingTableExec::try_new(
            schema,
            vec![Arc::new(rows)],
            None,
            [],
            false,
            None,
        )?))
    }
}

impl PartitionStream for Packed {
    fn schema(&self) -> &SchemaRef {
        &self.schema
    }

    fn execute(&self, _context: Arc<TaskContext>) -> SendableRecordBatchStream {
        let batches = futures::stream::iter(self.clone().batches().map(|it| Ok(it?)));
        Box::pin(RecordBatchStreamAdapter::new(Arc::clone(&self.schema), batches))
    }
}
