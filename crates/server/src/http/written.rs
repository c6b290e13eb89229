//! Serialises the rows of an answer in parts, as the client reads them.

use std::io::{self, Write};
use std::sync::{Arc, Mutex, PoisonError};

use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions, StringArray};
use arrow::csv;
use arrow::datatypes::{DataType, Field, FieldRef, Schema, SchemaRef};
use arrow::error::ArrowError;
use arrow::ipc::writer::StreamWriter;
use arrow_json::writer::{JsonArray, WriterBuilder};
use axum::body::Bytes;
use parquet::arrow::ArrowWriter;
use query::{for_sheets, sql_type};
use utoipa::ToSchema;

use crate::numeric::{Digits, is_numeric, rows_with_doubles, with_doubles};
use crate::postgres::answers::texts;
use crate::service::rows::{Answer, Rows};

/// The format of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Format {
    /// Objects keyed by column name.
    Json,
    /// RFC 4180, with a header row.
    Csv,
    /// An Arrow IPC stream.
    Arrow,
    /// One Parquet file.
    Parquet,
}

/// A column of an answer.
#[derive(serde::Serialize, ToSchema)]
pub struct Column {
    name: String,
    r#type: &'static str,
}

impl Column {
    /// The columns of rows.
    pub fn all(schema: &Schema) -> Vec<Self> {
        let kind =
            |it: &FieldRef| if is_numeric(it) { "numeric" } else { sql_type(it.data_type()) };
        let column = |it: &FieldRef| Self { name: it.name().clone(), r#type: kind(it) };
        schema.fields().iter().map(column).collect()
    }
}

/// The bytes of an answer, in parts.
pub struct Written {
    /// None when they ended early.
    rows: Option<Rows>,
    /// None when all was written.
    writer: Option<Writer>,
    out: Out,
    /// The bytes that follow the rows.
    tail: Vec<u8>,
}

enum Writer {
    Json { rows: Box<arrow_json::Writer<Out, JsonArray>>, any: bool },
    Csv(Box<csv::Writer<Out>>),
    Arrow(Box<StreamWriter<Out>>),
    Parquet(Box<ArrowWriter<Out>>),
}

impl Written {
    /// An answer in a format.
    ///
    /// # Errors
    /// An answer that cannot be written in this format.
    pub fn new(answer: Answer, format: Format) -> Result<Self, ArrowError> {
        let Answer { rows, notices } = answer;
        let schema = SchemaRef::clone(&rows.schema);
        let (mut out, mut tail) = (Out::default(), Vec::new());
        if format == Format::Json {
            // Rows keep their column order, because they are inserted as serialised.
            out.write_all(b"{\"columns\":")?;
            serde_json::to_writer(&mut out, &Column::all(&schema)).map_err(io::Error::from)?;
            out.write_all(b",\"rows\":")?;
            tail.write_all(b",\"notices\":")?;
            serde_json::to_writer(&mut tail, &notices).map_err(io::Error::from)?;
            tail.write_all(b"}")?;
        }
        let writer = Writer::new(format, &schema, &out)?;
        let is_empty = rows.is_empty();
        let mut written = Self { rows: Some(rows), writer: Some(writer), out, tail };
        if is_empty && format == Format::Csv {
            written.write(&RecordBatch::new_empty(schema))?;
        }
        Ok(written)
    }

    fn write(&mut self, part: &RecordBatch) -> Result<(), ArrowError> {
        self.writer.as_mut().map_or(Ok(()), |it| it.write(part))
    }

    /// Writes the next part, or the end; returns whether there was one.
    fn step(&mut self) -> Result<bool, ArrowError> {
        if let Some(part) = self.rows.as_mut().and_then(Iterator::next) {
            self.write(&part.map_err(|cause| ArrowError::ExternalError(Box::new(cause)))?)?;
            return Ok(true);
        }
        let Some(writer) = self.writer.take() else { return Ok(false) };
        writer.finish(&mut self.out)?;
        self.out.write_all(&self.tail)?;
        Ok(true)
    }
}

impl Iterator for Written {
    type Item = io::Result<Bytes>;

    fn next(&mut self) -> Option<io::Result<Bytes>> {
        loop {
            match self.step() {
                // Some formats write nothing until they have more.
                Ok(true) => {
                    let bytes = self.out.take();
                    if !bytes.is_empty() {
                        return Some(Ok(bytes.into()));
                    }
                }
                Ok(false) => return None,
                Err(cause) => {
                    // The client has an incomplete answer, so the connection ends.
                    self.writer = None;
                    self.rows = None;
                    return Some(Err(io::Error::other(cause)));
                }
            }
        }
    }
}

impl Writer {
    fn new(format: Format, schema: &SchemaRef, out: &Out) -> Result<Self, ArrowError> {
        let out = out.clone();
        Ok(match format {
            Format::Json => {
                let rows = WriterBuilder::new().with_explicit_nulls(true);
                let rows = rows.with_encoder_factory(Arc::new(Digits)).build(out);
                Self::Json { rows: Box::new(rows), any: false }
            }
            Format::Csv => Self::Csv(Box::new(csv::Writer::new(out))),
            Format::Arrow => {
                Self::Arrow(Box::new(StreamWriter::try_new(out, &with_doubles(schema))?))
            }
            Format::Parquet => {
                let writer = ArrowWriter::try_new(out, with_doubles(schema), None)?;
                Self::Parquet(Box::new(writer))
            }
        })
    }

    fn write(&mut self, part: &RecordBatch) -> Result<(), ArrowError> {
        match self {
            Self::Json { rows, any } => {
                *any |= part.num_rows() > 0;
                rows.write(part)
            }
            Self::Csv(it) => it.write(&for_sheets(&with_lists_as_texts(part)?)?),
            Self::Arrow(it) => it.write(&rows_with_doubles(part)?),
            Self::Parquet(it) => Ok(it.write(&rows_with_doubles(part)?)?),
        }
    }

    fn finish(self, out: &mut Out) -> Result<(), ArrowError> {
        match self {
            Self::Json { rows: _, any: false } => Ok(out.write_all(b"[]")?),
            Self::Json { mut rows, any: true } => rows.finish(),
            Self::Csv(_) => Ok(()),
            Self::Arrow(mut it) => it.finish(),
            Self::Parquet(it) => Ok(it.close().map(drop)?),
        }
    }
}

/// Converts lists to PostgreSQL's text form, because text formats have no lists.
fn with_lists_as_texts(rows: &RecordBatch) -> Result<RecordBatch, ArrowError> {
    let columns = rows.schema_ref().fields().iter().zip(rows.columns()).map(|(field, column)| {
        if !matches!(field.data_type(), DataType::List(_)) {
            return Ok((Arc::clone(field), Arc::clone(column)));
        }
        let texts = texts(column).map_err(|cause| ArrowError::ExternalError(Box::new(cause)))?;
        let texts: ArrayRef = Arc::new(StringArray::from(texts));
        Ok((Arc::new(Field::new(field.name(), DataType::Utf8, true)), texts))
    });
    let (fields, columns): (Vec<FieldRef>, Vec<ArrayRef>) =
        columns.collect::<Result<Vec<_>, ArrowError>>()?.into_iter().unzip();
    let count = RecordBatchOptions::new().with_row_count(Some(rows.num_rows()));
    RecordBatch::try_new_with_options(Arc::new(Schema::new(fields)), columns, &count)
}

/// A buffer between the writer and the sender.
#[derive(Clone, Default)]
struct Out(Arc<Mutex<Vec<u8>>>);

impl Out {
    fn take(&self) -> Vec<u8> {
        std::mem::take(&mut *self.0.lock().unwrap_or_else(PoisonError::into_inner))
    }
}

impl Write for Out {
    fn write(&mut self, bytes: &[u8]) -> io::Result<usize> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).extend_from_slice(bytes);
        Ok(bytes.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}
