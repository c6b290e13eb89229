//! COPY … TO STDOUT: rows in text, CSV or binary. Source: PostgreSQL 16, COPY.

use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch};
use arrow::datatypes::DataType;
use arrow_pg::encoder::encode_value;
use bytes::BytesMut;
use futures::{StreamExt, stream};
use pgwire::api::results::{CopyCsvOptions, CopyEncoder, CopyResponse, CopyTextOptions, FieldInfo};
use pgwire::error::PgWireResult;
use pgwire::messages::copy::CopyData;

/// How rows are written.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Layout {
    /// The format.
    pub kind: Kind,
    /// Whether the first row has the names of columns; text and CSV.
    pub header: bool,
    /// The delimiter between values, if not the default.
    pub delimiter: Option<char>,
    /// The text for NULL, if not the default.
    pub null: Option<String>,
    /// The CSV quote character, if not the default.
    pub quote: Option<char>,
    /// The CSV escape character, if not the default.
    pub escape: Option<char>,
}

/// The format of the rows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Kind {
    /// Text.
    #[default]
    Text,
    /// Comma-separated values.
    Csv,
    /// Binary.
    Binary,
}

/// The response with these rows in this layout; each row is encoded when the client reads it.
///
/// # Errors
/// Names of columns that cannot be written as PostgreSQL would.
pub fn response(
    fields: Arc<Vec<FieldInfo>>,
    (parts, is_empty): (impl Iterator<Item = PgWireResult<RecordBatch>> + Send + 'static, bool),
    layout: &Layout,
) -> PgWireResult<CopyResponse> {
    let mut encoder = encoder(&fields, layout);
    let mut first = None;
    if layout.header && layout.kind != Kind::Binary {
        for field in fields.iter() {
            encoder.encode_field(&field.name())?;
        }
        first = Some(Ok(encoder.take_copy()));
    }
    let is_binary = layout.kind == Kind::Binary;
    if is_binary && is_empty {
        first = Some(Ok(encoder.take_copy()));
    }
    let width = fields.len();
    let rows = parts.flat_map(|part| -> Places {
        match part {
            Ok(batch) => {
                let batch = Arc::new(batch);
                Box::new((0..batch.num_rows()).map(move |row| Ok((Arc::clone(&batch), row))))
            }
            Err(cause) => Box::new(std::iter::once(Err(cause))),
        }
    });
    let own = layout.clone();
    let rows = rows.map(move |place| {
        let (batch, row) = place?;
        let mut quoting = None;
        if own.kind == Kind::Csv {
            // A text that equals the NULL marker is quoted, to distinguish the two.
            let nothing = own.null.as_deref().unwrap_or_default();
            let columns = batch.columns().iter().enumerate();
            let alike = columns.filter(|it| text_at(it.1, row) == Some(nothing));
            let alike: Vec<usize> = alike.map(|it| it.0).collect();
            quoting = (!alike.is_empty()).then(|| encoder_with(&fields, &own, alike));
        }
        let encoder = quoting.as_mut().unwrap_or(&mut encoder);
        let columns = batch.columns().iter().zip(batch.schema_ref().fields());
        for ((column, of), field) in columns.zip(fields.iter()) {
            encode_value(encoder, column, row, of, field)?;
        }
        Ok(encoder.take_copy())
    });
    // The header goes with the first row: messages are counted as rows, and the header is not one.
    let mut first = first;
    let mut rows = rows.peekable();
    if rows.peek().is_none() {
        return Ok(CopyResponse::new(i8::from(is_binary), width, stream::iter(first).boxed()));
    }
    let rows = rows.map(move |row: PgWireResult<CopyData>| match (first.take(), row) {
        (Some(names), Ok(row)) => {
            let mut both = BytesMut::from(&names?.data[..]);
            both.extend_from_slice(&row.data);
            Ok(CopyData::new(both.freeze()))
        }
        (_, row) => row,
    });
    let data = stream::iter(rows).boxed();
    Ok(CopyResponse::new(i8::from(is_binary), width, data))
}

/// Rows by batch and number.
type Places = Box<dyn Iterator<Item = PgWireResult<(Arc<RecordBatch>, usize)>> + Send>;

/// The text in a row of a column, where it has one.
fn text_at(column: &ArrayRef, row: usize) -> Option<&str> {
    if column.is_null(row) {
        return None;
    }
    match column.data_type() {
        DataType::Utf8 => Some(column.as_string::<i32>().value(row)),
        DataType::LargeUtf8 => Some(column.as_string::<i64>().value(row)),
        DataType::Utf8View => Some(column.as_string_view().value(row)),
        _ => None,
    }
}

fn encoder(fields: &Arc<Vec<FieldInfo>>, layout: &Layout) -> CopyEncoder {
    encoder_with(fields, layout, Vec::new())
}

/// An encoder that always quotes these CSV columns.
fn encoder_with(
    fields: &Arc<Vec<FieldInfo>>,
    layout: &Layout,
    force_quote: Vec<usize>,
) -> CopyEncoder {
    let fields = Arc::clone(fields);
    let text = |it: char| it.to_string().as_str().into();
    match layout.kind {
        Kind::Binary => CopyEncoder::new_binary(fields),
        Kind::Text => {
            let mut options = CopyTextOptions::default();
            if let Some(it) = layout.delimiter {
                options.delimiter = text(it);
            }
            if let Some(it) = &layout.null {
                options.null_string = it.as_str().into();
            }
            CopyEncoder::new_text(fields, options)
        }
        Kind::Csv => {
            let mut options = CopyCsvOptions { force_quote, ..CopyCsvOptions::default() };
            if let Some(it) = layout.delimiter {
                options.delimiter = text(it);
            }
            if let Some(it) = layout.quote {
                options.quote = text(it);
                options.escape = text(it);
            }
            if let Some(it) = layout.escape {
                options.escape = text(it);
            }
            if let Some(it) = &layout.null {
                options.null_string = it.as_str().into();
            }
            CopyEncoder::new_csv(fields, options)
        }
    }
}
