//! Marks the people who have changed stratum since their month's strata were drawn. Proof: ../../../../privacy/src/strata.md.
//!
//! The mark is a last column of a table of people. A table in which nobody is marked does not have it.

use std::path::Path;
use std::sync::Arc;

use arrow::array::{RecordBatch, UInt8Array, UInt32Array};
use arrow::datatypes::DataType;
use error::Result;

use crate::vault::batch::Batch;
use crate::vault::manifest::Stored;
use crate::vault::table;
use crate::vault::table::{Source, Table, TableWriter, column};

/// 0 unless the person is a mover.
pub const COLUMN: &str = "moved";

/// The marks of a batch of people, if it has any.
///
/// # Errors
/// `F10` for a column of another type.
pub fn marks<'batch>(people: &'batch RecordBatch, path: &Path) -> Result<Option<&'batch [u8]>> {
    let Some((position, _)) = people.schema_ref().column_with_name(COLUMN) else { return Ok(None) };
    Ok(Some(column::<UInt8Array>(people, position, path)?.values()))
}

/// Writes a table of people again as `file`, with exactly these `movers` marked; they are ascending.
///
/// # Errors
/// `F10` when it is damaged; a fault when the disk is full.
pub fn rewrite(batch: &Batch, people: &Table, file: &str, movers: &[u32]) -> Result<Stored> {
    let source = Source::from(people);
    let schema = table::schema(source)?;
    let others = schema.fields().iter().filter(|field| field.name() != COLUMN);
    let mut kinds: Vec<_> =
        others.map(|field| (field.name().as_str(), field.data_type().clone())).collect();
    let unchanged = kinds.len();
    kinds.extend((!movers.is_empty()).then_some((COLUMN, DataType::UInt8)));
    let mut writer = TableWriter::with_key(file, batch.path(file)?, &kinds, source.key)?;
    table::read(source, |rows| {
        let mut columns = rows.columns()[..unchanged].to_vec();
        if !movers.is_empty() {
            let persons = column::<UInt32Array>(rows, 0, people)?.values().iter();
            let marks = persons.map(|person| u8::from(movers.binary_search(person).is_ok()));
            columns.push(Arc::new(UInt8Array::from_iter_values(marks)));
        }
        writer.write(columns)
    })?;
    writer.finish()
}
