//! Puts the hidden cells of a grid between the rows that a file lists.

use std::sync::Arc;

use arrow::array::{ArrayRef, AsArray, Float64Array, RecordBatch, StringArray, UInt64Array};
use arrow::compute::kernels::zip::zip;
use arrow::compute::{cast, is_not_null, take};
use arrow::datatypes::{DataType, FieldRef, SchemaRef};
use arrow::error::ArrowError;
use publication::dimension::Dimension;
use publication::grid::GridCells;
use publication::{ALL, OUTAGE};

/// A row for each of `cells`. `listed` has some of them in the same order, with `keys` and the columns of `schema`.
pub(super) fn filled(
    table: &str,
    listed: &RecordBatch,
    mut cells: GridCells<'_>,
    keys: &[Dimension],
    schema: &SchemaRef,
) -> Result<RecordBatch, ArrowError> {
    let column = |name: &str| listed.schema_ref().index_of(name).map(|at| listed.column(at));
    let texts = keys.iter().map(|it| cast(column(it.name())?, &DataType::Utf8));
    let texts = texts.collect::<Result<Vec<_>, _>>()?;
    let mut texts: Vec<_> = texts.iter().map(|it| it.as_string::<i32>().iter()).collect();
    let rows = (0_u64..).take(listed.num_rows()).map(|row| {
        (row, texts.iter_mut().map(|it| it.next().flatten().unwrap_or(ALL)).collect::<Vec<_>>())
    });
    let mut rows = rows.peekable();
    let (mut positions, mut labels, mut statuses, mut outages) =
        (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    while cells.advance() {
        positions.push(rows.next_if(|(_, own)| own == cells.labels()).map(|(row, _)| row));
        labels.extend_from_slice(cells.labels());
        statuses.push(cells.status());
        outages.push(cells.outage());
    }
    if rows.next().is_some() {
        return Err(ArrowError::InvalidArgumentError("a row is not on the code lists".to_owned()));
    }
    let positions = UInt64Array::from(positions);
    let (statuses, outages) = (StringArray::from(statuses), Float64Array::from(outages));
    let filled = |field: &FieldRef| -> Result<ArrayRef, ArrowError> {
        let name = field.name().as_str();
        if let Some(at) = keys.iter().position(|it| it.name() == name) {
            let own = StringArray::from_iter_values(labels.chunks(keys.len()).map(|cell| cell[at]));
            return cast(&own, field.data_type());
        }
        let values = take(column(name)?, &positions, None)?;
        match name {
            super::LEVEL => Ok(Arc::new(StringArray::from(vec![table; positions.len()]))),
            "status" => zip(&is_not_null(&positions)?, &values, &statuses),
            OUTAGE => Ok(Arc::new(outages.clone())),
            _ => Ok(values),
        }
    };
    RecordBatch::try_new(
        Arc::clone(schema),
        schema.fields().iter().map(filled).collect::<Result<_, _>>()?,
    )
}
