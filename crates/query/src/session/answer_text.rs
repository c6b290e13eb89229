//! An answer as text: a table for people, CSV and JSON for programs.

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions, StringArray};
use arrow::compute::cast;
use arrow::csv::WriterBuilder;
use arrow::datatypes::{DataType, Field, Schema};
use arrow::error::ArrowError;
use arrow::util::display::FormatOptions;
use arrow::util::pretty::pretty_format_batches_with_options;
use arrow_json::WriterBuilder as JsonBuilder;
use arrow_json::writer::JsonArray;
use error::Code;

use crate::error::{Error, Result};
use crate::session::Answer;

impl Answer {
    /// How many rows it has.
    #[must_use]
    pub fn len(&self) -> usize {
        self.rows.iter().map(RecordBatch::num_rows).sum()
    }

    /// Whether it has no row.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// A table with borders; a missing value is printed as `NULL`.
    ///
    /// # Errors
    /// A fault when a column cannot be printed.
    pub fn to_table(&self) -> Result<String> {
        let options = FormatOptions::default().with_null("NULL").with_display_error(false);
        let empty = RecordBatch::new_empty(Arc::clone(&self.schema));
        let rows = if self.rows.is_empty() { std::slice::from_ref(&empty) } else { &self.rows[..] };
        let shown = pretty_format_batches_with_options(rows, &options);
        shown.map(|it| it.to_string()).map_err(|cause| unprintable(&cause))
    }

    /// The text of its first column, one line per row.
    #[must_use]
    pub fn lines(&self) -> String {
        let columns = self.rows.iter().filter_map(|it| it.columns().first());
        let texts = columns.filter_map(|it| it.as_any().downcast_ref::<StringArray>());
        let lines: Vec<&str> = texts.flat_map(|it| it.iter().flatten()).collect();
        lines.join("\n")
    }

    /// CSV with a header; an unknown value is an empty field.
    ///
    /// # Errors
    /// A fault when a column cannot be written.
    pub fn to_csv(&self) -> Result<String> {
        let mut out = Vec::new();
        let mut writer = WriterBuilder::new().with_header(true).build(&mut out);
        let empty = RecordBatch::new_empty(Arc::clone(&self.schema));
        let rows = if self.rows.is_empty() { std::slice::from_ref(&empty) } else { &self.rows[..] };
        rows.iter()
            .try_for_each(|it| writer.write(&for_sheets(it)?))
            .map_err(|cause| unprintable(&cause))?;
        drop(writer);
        String::from_utf8(out).map_err(|cause| Error::fault_from(Code::F20, cause))
    }

    /// A JSON array with one object per row, unknown values included.
    ///
    /// # Errors
    /// A fault when a column cannot be written.
    pub fn to_json(&self) -> Result<serde_json::Value> {
        let mut writer =
            JsonBuilder::new().with_explicit_nulls(true).build::<_, JsonArray>(Vec::new());
        let rows: Vec<&RecordBatch> = self.rows.iter().collect();
        let written = writer.write_batches(&rows).and_then(|()| writer.finish());
        written.map_err(|cause| unprintable(&cause))?;
        let bytes = writer.into_inner();
        let bytes = if bytes.is_empty() { b"[]".to_vec() } else { bytes };
        serde_json::from_slice(&bytes).map_err(|cause| Error::fault_from(Code::F20, cause))
    }
}

/// Escapes texts and column names so that no spreadsheet takes them for formulas when it opens the CSV.
///
/// # Errors
/// None known: a text is replaced by a text.
pub fn for_sheets(rows: &RecordBatch) -> Result<RecordBatch, ArrowError> {
    let schema = rows.schema();
    let columns = schema.fields().iter().zip(rows.columns()).map(|(field, column)| {
        let is_text =
            matches!(field.data_type(), DataType::Utf8 | DataType::LargeUtf8 | DataType::Utf8View);
        let column = if is_text {
            let texts = cast(column, &DataType::Utf8)?;
            let texts = texts.as_string::<i32>().iter();
            Arc::new(texts.map(|it| it.map(reference::for_sheet)).collect::<StringArray>())
        } else {
            Arc::clone(column)
        };
        let name = reference::for_sheet(field.name()).into_owned();
        Ok((Field::new(name, column.data_type().clone(), true), column))
    });
    let (fields, columns): (Vec<Field>, Vec<ArrayRef>) =
        columns.collect::<Result<Vec<_>, ArrowError>>()?.into_iter().unzip();
    let count = RecordBatchOptions::new().with_row_count(Some(rows.num_rows()));
    RecordBatch::try_new_with_options(Arc::new(Schema::new(fields)), columns, &count)
}

fn unprintable(cause: &ArrowError) -> Error {
    Error::fault(Code::F20, format!("the answer cannot be shown: {cause}"))
}
