//! Tables whose rows never change: released tables, public lists and the catalog's descriptions of them.
//!
//! A digest of the rows identifies each table, so the server sends it to a worker process only once.

use std::io::Cursor;
use std::sync::{Arc, OnceLock};

use arrow::array::RecordBatch;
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

/// A table of fixed rows.
#[derive(Clone, Debug)]
pub struct Fixed(Arc<Rows>);

#[derive(Debug)]
struct Rows {
    batch: RecordBatch,
    digest: OnceLock<String>,
}

impl Fixed {
    /// A table of these rows.
    #[must_use]
    pub fn new(batch: RecordBatch) -> Self {
        Self(Arc::new(Rows { batch, digest: OnceLock::new() }))
    }

    /// A table as [`Self::written`] wrote it.
    ///
    /// # Errors
    /// An Arrow error for any other input.
    pub fn read(bytes: &[u8]) -> std::result::Result<Self, ArrowError> {
        let mut batches = StreamReader::try_new(Cursor::new(bytes), None)?;
        let none = RecordBatch::new_empty(batches.schema());
        Ok(Self::new(batches.next().transpose()?.unwrap_or(none)))
    }

    /// Its rows.
    #[must_use]
    pub fn rows(&self) -> &RecordBatch {
        &self.0.batch
    }

    /// Its rows as an Arrow stream.
    ///
    /// # Errors
    /// An Arrow error for a type that cannot be serialised, which none of our columns has.
    pub fn written(&self) -> std::result::Result<Vec<u8>, ArrowError> {
        let mut stream = StreamWriter::try_new(Vec::new(), &self.0.batch.schema())?;
        stream.write(&self.0.batch)?;
        stream.into_inner()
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
        self.0.batch.schema()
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
        in_memory(&self.0.batch, projection)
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
