//! Nested Parquet columns, named by their path: `subscriber.msisdn`.

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions, make_array};
use arrow::buffer::NullBuffer;
use arrow::datatypes::{DataType, Field, FieldRef, Fields, Schema, SchemaRef};
use arrow::error::ArrowError;
use parquet::arrow::ProjectionMask;
use parquet::schema::types::SchemaDescriptor;

/// The names that lead to a column.
pub type Way = Vec<String>;

/// The columns of a file that hold values themselves, with their types, and the path of each.
#[must_use]
pub fn flat(schema: &Schema) -> (Schema, Vec<Way>) {
    let (mut fields, mut ways) = (Vec::new(), Vec::new());
    walk(schema.fields(), &[], &mut |way, field| {
        fields.push(Field::new(way.join("."), field.data_type().clone(), true));
        ways.push(way);
    });
    (Schema::new(fields), ways)
}

fn walk(fields: &Fields, before: &[String], take: &mut dyn FnMut(Way, &FieldRef)) {
    for field in fields {
        let way = [before, std::slice::from_ref(field.name())].concat();
        match field.data_type() {
            DataType::Struct(within) => walk(within, &way, take),
            _ => take(way, field),
        }
    }
}

/// The same fields in the types that `kind` says, by the path of each.
pub fn with_types(
    fields: &Fields,
    before: &[String],
    kind: &dyn Fn(&[String], &DataType) -> DataType,
) -> Fields {
    let typed = |field: &FieldRef| {
        let way = [before, std::slice::from_ref(field.name())].concat();
        let own = match field.data_type() {
            DataType::Struct(within) => DataType::Struct(with_types(within, &way, kind)),
            other => kind(&way, other),
        };
        Arc::new(field.as_ref().clone().with_data_type(own))
    };
    fields.iter().map(typed).collect()
}

/// What of a file has to be read for some columns.
#[must_use]
pub fn mask(schema: &SchemaDescriptor, ways: &[Way]) -> ProjectionMask {
    let leads = |leaf: &usize| {
        let column = schema.column(*leaf);
        ways.iter().any(|way| column.path().parts().starts_with(way))
    };
    ProjectionMask::leaves(schema, (0..schema.num_columns()).filter(leads))
}

/// The columns of a batch that `ways` lead to, in their order.
///
/// # Errors
/// When a file changed since its columns were read.
pub fn pick(
    batch: &RecordBatch,
    ways: &[Way],
    schema: &SchemaRef,
) -> Result<RecordBatch, ArrowError> {
    let columns = ways.iter().map(|way| {
        let (first, within) = way.split_first()?;
        let column = batch.column_by_name(first)?;
        within.iter().try_fold(ArrayRef::clone(column), |outer, name| {
            let outer = outer.as_struct_opt()?;
            let inner = outer.column_by_name(name)?;
            // If the outer value is null, so are its contents.
            let nulls = NullBuffer::union(outer.nulls(), inner.nulls());
            Some(make_array(inner.to_data().into_builder().nulls(nulls).build().ok()?))
        })
    });
    let columns: Option<Vec<ArrayRef>> = columns.collect();
    let columns =
        columns.ok_or_else(|| ArrowError::ParquetError("a column is missing".to_owned()))?;
    let rows = RecordBatchOptions::new().with_row_count(Some(batch.num_rows()));
    RecordBatch::try_new_with_options(SchemaRef::clone(schema), columns, &rows)
}
