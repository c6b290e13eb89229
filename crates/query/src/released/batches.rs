//! Collects rows of texts into typed batches.

use std::str::FromStr;
use std::sync::Arc;

use arrow::array::{
    ArrayRef, BooleanBuilder, Date32Builder, Float64Builder, Int64Builder, RecordBatch,
    StringBuilder,
};
use arrow::datatypes::{DataType, FieldRef, SchemaRef};
use error::Code;
use jiff::civil::Date;

use crate::error::{Error, Result};
use crate::schema::dates::EPOCH;

pub(super) struct BatchBuilder {
    schema: SchemaRef,
    columns: Vec<ColumnBuilder>,
    pub rows: usize,
}

struct ColumnBuilder {
    values: Values,
    /// NULLs that are not appended yet: hidden cells come in long runs.
    nulls: usize,
}

enum Values {
    Text(StringBuilder),
    Whole(Int64Builder),
    Share(Float64Builder),
    Flag(BooleanBuilder),
    Day(Date32Builder),
}

impl BatchBuilder {
    pub fn new(schema: &SchemaRef) -> Self {
        let column = |field: &FieldRef| {
            let values = match field.data_type() {
                DataType::Int64 => Values::Whole(Int64Builder::new()),
                DataType::Float64 => Values::Share(Float64Builder::new()),
                DataType::Boolean => Values::Flag(BooleanBuilder::new()),
                DataType::Date32 => Values::Day(Date32Builder::new()),
                _ => Values::Text(StringBuilder::new()),
            };
            ColumnBuilder { values, nulls: 0 }
        };
        Self {
            schema: Arc::clone(schema),
            columns: schema.fields().iter().map(column).collect(),
            rows: 0,
        }
    }

    pub fn push(&mut self, row: &[Option<&str>]) -> Result<()> {
        for (column, value) in self.columns.iter_mut().zip(row) {
            let Some(text) = value else {
                column.nulls += 1;
                continue;
            };
            match column.caught_up() {
                Values::Text(values) => values.append_value(text),
                Values::Whole(values) => values.append_value(parsed(text)?),
                Values::Share(values) => values.append_value(parsed(text)?),
                Values::Flag(values) => values.append_value(parsed(text)?),
                Values::Day(values) => {
                    values.append_value((parsed::<Date>(text)? - EPOCH).get_days());
                }
            }
        }
        self.rows += 1;
        Ok(())
    }

    /// The rows since the last batch.
    pub fn finish(&mut self) -> Result<RecordBatch> {
        let columns = self.columns.iter_mut().map(|column| -> ArrayRef {
            match column.caught_up() {
                Values::Text(values) => Arc::new(values.finish()),
                Values::Whole(values) => Arc::new(values.finish()),
                Values::Share(values) => Arc::new(values.finish()),
                Values::Flag(values) => Arc::new(values.finish()),
                Values::Day(values) => Arc::new(values.finish()),
            }
        });
        self.rows = 0;
        RecordBatch::try_new(Arc::clone(&self.schema), columns.collect())
            .map_err(|cause| Error::fault_from(Code::F03, cause))
    }
}

impl ColumnBuilder {
    fn caught_up(&mut self) -> &mut Values {
        match (std::mem::take(&mut self.nulls), &mut self.values) {
            (0, _) => {}
            (nulls, Values::Text(values)) => values.append_nulls(nulls),
            (nulls, Values::Whole(values)) => values.append_nulls(nulls),
            (nulls, Values::Share(values)) => values.append_nulls(nulls),
            (nulls, Values::Flag(values)) => values.append_nulls(nulls),
            (nulls, Values::Day(values)) => values.append_nulls(nulls),
        }
        &mut self.values
    }
}

fn parsed<T: FromStr>(text: &str) -> Result<T> {
    text.parse().map_err(|_| Error::fault(Code::F08, "a release has a text in a column of numbers"))
}
