//! Tables whose rows never change: released tables, public lists and the catalog's descriptions of them.
//!
//! A digest of the rows identifies each table, so the server sends it to a worker process only once.

pub mod packed;

use std::io::Cursor;
use std::sync::{Arc, OnceLock};

use arrow::array::RecordBatch;
use arrow::compute::concat_batches;
use arrow::datatypes::SchemaRef;
use arrow::error::ArrowError;
use arrow::ipc::reader::StreamReader;
use arrow::ipc::writer::StreamWriter;
use async_trait::async_trait;
use datafusion::catalog::Session;
use datafusion::common::Result;
use datafusion::datasource::memory::MemorySourceConfig;
use datafusion::datasource::{TableProvider, TableType};
use datafusion::logical_expr::Expr;
use datafusion::physical_plan::ExecutionPlan;

use self::packed::Packed;

/// A packed table of up to so many rows is unpacked once, and not for each scan.
const SMALL: i64 = 20_000;

/// A table of fixed rows.
#[derive(Clone, Debug)]
pub struct Fixed(Arc<Rows>);

#[derive(Debug)]
struct Rows {
    schema: SchemaRef,
    packed: Option<Packed>,
    batch: OnceLock<RecordBatch>,
    digest: OnceLock<String>,
}

impl Fixed {
    /// A table of these rows.
    #[must_use]
    pub fn new(batch: RecordBatch) -> Self {
        Self(Arc::new(Rows {
            schema: batch.schema(),
            packed: None,
            batch: batch.into(),
            digest: OnceLock::new(),
        }))
    }

    /// A table of the segments that [`packed::writer`] wrote, and a digest that identifies them.
    pub(crate) fn packed(schema: SchemaRef, segments: Vec<bytes::Bytes>, digest: String) -> Self {
        Self::of_packed(Packed { schema, segments }, digest.into())
    }

    fn of_packed(packed: Packed, digest: OnceLock<String>) -> Self {
        Self(Arc::new(Rows {
            schema: Arc::clone(&packed.schema),
            packed: Some(packed),
            batch: OnceLock::new(),
            digest,
        }))
    }

    /// A table as [`Self::written`] wrote it.
    ///
    /// # Errors
    /// An Arrow error for any other input.
    pub fn read(bytes: &[u8]) -> std::result::Result<Self, ArrowError> {
        if let Some(segments) = bytes.strip_prefix(packed::MAGIC) {
            return Ok(Self::of_packed(Packed::read(segments)?, OnceLock::new()));
        }
        let mut batches = StreamReader::try_new(Cursor::new(bytes), None)?;
        let none = RecordBatch::new_empty(batches.schema());
        Ok(Self::new(batches.next().transpose()?.unwrap_or(none)))
    }

    /// Its rows, all in memory from now on.
    #[must_use]
    pub fn rows(&self) -> &RecordBatch {
        // Only this crate packs rows, so unpacking fails for nothing but damaged bytes given to `read`.
        self.unpacked()
            .unwrap_or_else(|_| self.0.batch.get_or_init(|| RecordBatch::new_empty(self.schema())))
    }

    fn unpacked(&self) -> std::result::Result<&RecordBatch, ArrowError> {
        if let Some(rows) = self.0.batch.get() {
            return Ok(rows);
        }
        let batches = self.0.packed.clone().into_iter().flat_map(Packed::batches);
        let rows =
            concat_batches(&self.0.schema, &batches.collect::<std::result::Result<Vec<_>, _>>()?)?;
        Ok(self.0.batch.get_or_init(|| rows))
    }

    /// Its rows as an Arrow stream.
    ///
    /// # Errors
    /// An Arrow error for a type that cannot be serialised, which none of our columns has.
    pub fn written(&self) -> std::result::Result<Vec<u8>, ArrowError> {
        let mut stream = StreamWriter::try_new(Vec::new(), &self.0.schema)?;
        stream.write(self.unpacked()?)?;
        stream.into_inner()
    }

    /// Its rows for [`Self::read`] in another process; packed ones stay packed.
    ///
    /// # Errors
    /// As [`Self::written`].
    #[doc(hidden)]
    pub fn for_worker(&self) -> std::result::Result<Vec<u8>, ArrowError> {
        self.0.packed.as_ref().map_or_else(|| self.written(), |it| Ok(it.written()))
    }

    /// A digest of its rows, with their columns.
    ///
    /// # Errors
    /// As [`Self::written`].
    pub fn digest(&self) -> std::result::Result<&str, ArrowError> {
        if let Some(known) = self.0.digest.get() {
            return Ok(known);
        }
        let digest = blake3::hash(&self.written()?).to_hex().to_string();
        Ok(self.0.digest.get_or_init(|| digest))
    }
}

#[async_trait]
impl TableProvider for Fixed {
    fn schema(&self) -> SchemaRef {
        Arc::clone(&self.0.schema)
    }

    fn table_type(&self) -> TableType {
        TableType::Base
    }

    async fn scan(
        &self,
        _state: &dyn Session,
        projection: Option<&Vec<usize>>,
        _filters: &[Expr],
        _limit: Option<usize>,
    ) -> Result<Arc<dyn ExecutionPlan>> {
        match &self.0.packed {
            Some(packed) if self.0.batch.get().is_none() && packed.count()? > SMALL => {
                packed.scan(projection)
            }
            _ => in_memory(self.unpacked()?, projection),
        }
    }
}

/// A plan that scans the rows of a batch.
///
/// # Errors
/// None known.
pub fn in_memory(
    batch: &RecordBatch,
    projection: Option<&Vec<usize>>,
) -> Result<Arc<dyn ExecutionPlan>> {
    let parts = [vec![batch.clone()]];
    let exec = MemorySourceConfig::try_new_exec(&parts, batch.schema(), projection.cloned())?;
    Ok(exec)
}

#[cfg(test)]
mod tests {
    use arrow::array::{ArrayRef, Int64Array, StringArray};

    use super::*;

    #[test]
    fn a_table_is_read_as_it_was_written_and_known_by_its_rows() {
        let table = |people: i64| {
            let district: ArrayRef = Arc::new(StringArray::from(vec![Some("AB10"), None]));
            let people: ArrayRef = Arc::new(Int64Array::from(vec![people, 50]));
            let columns = [("district", district), ("people", people)];
            Fixed::new(RecordBatch::try_from_iter(columns).unwrap())
        };
        let (own, other) = (table(60), table(61));
        let again = Fixed::read(&own.written().unwrap()).unwrap();
        assert_eq!(again.rows(), own.rows());
        assert_eq!(again.digest().unwrap(), own.digest().unwrap());
        assert_ne!(other.digest().unwrap(), own.digest().unwrap());
    }
}
