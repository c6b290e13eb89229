//! PostgreSQL's arbitrary-precision `numeric`. An answer keeps all the digits that it received; a format without such a
//! type gets the nearest `double precision`.

use std::collections::HashMap;
use std::sync::Arc;

use arrow::array::{Array, ArrayRef, AsArray, RecordBatch, RecordBatchOptions, StringArray};
use arrow::compute::{CastOptions, cast_with_options};
use arrow::datatypes::{DataType, Field, FieldRef, Schema, SchemaRef};
use arrow::error::ArrowError;
use arrow_json::writer::{Encoder, EncoderFactory, EncoderOptions, NullableEncoder};

/// Marks a column of such numbers, which are stored as text here.
const NUMERIC: &str = "numeric";

/// A column of such numbers.
pub fn marked(column: Field) -> Field {
    column.with_metadata(HashMap::from([(NUMERIC.to_owned(), String::new())]))
}

/// Whether a column is one.
pub fn is_numeric(column: &Field) -> bool {
    column.metadata().contains_key(NUMERIC)
}

/// Columns with `double precision` for `numeric`.
pub fn with_doubles(columns: &SchemaRef) -> SchemaRef {
    let column = |it: &FieldRef| {
        if is_numeric(it) {
            Arc::new(Field::new(it.name(), DataType::Float64, true))
        } else {
            Arc::clone(it)
        }
    };
    Arc::new(Schema::new(columns.fields().iter().map(column).collect::<Vec<_>>()))
}

/// Rows with `double precision` for `numeric`.
///
/// # Errors
/// A text that is not a number.
pub fn rows_with_doubles(rows: &RecordBatch) -> Result<RecordBatch, ArrowError> {
    let schema = with_doubles(&rows.schema());
    let columns = rows.columns().iter().zip(schema.fields());
    let columns = columns.map(|(column, field)| exactly(column, field.data_type()));
    let columns = columns.collect::<Result<_, _>>()?;
    let count = RecordBatchOptions::new().with_row_count(Some(rows.num_rows()));
    RecordBatch::try_new_with_options(schema, columns, &count)
}

/// Casts values to another type; every value must convert.
///
/// # Errors
/// A value that does not convert.
pub fn exactly(values: &ArrayRef, of: &DataType) -> Result<ArrayRef, ArrowError> {
    if values.data_type() == of {
        return Ok(Arc::clone(values));
    }
    cast_with_options(values, of, &CastOptions { safe: false, ..CastOptions::default() })
}

/// Writes them into JSON with all of their digits, and infinity and NaN of any type as texts.
#[derive(Debug)]
pub struct Digits;

impl EncoderFactory for Digits {
    fn make_default_encoder<'a>(
        &self,
        column: &'a FieldRef,
        values: &'a dyn Array,
        _: &'a EncoderOptions,
    ) -> Result<Option<NullableEncoder<'a>>, ArrowError> {
        let texts = match column.data_type() {
            DataType::Float32 | DataType::Float64 => {
                cast_with_options(values, &DataType::Utf8, &CastOptions::default())?
                    .as_string()
                    .clone()
            }
            _ if is_numeric(column) => values.as_string().clone(),
            _ => return Ok(None),
        };
        Ok(Some(NullableEncoder::new(Box::new(Texts(texts)), values.nulls().cloned())))
    }
}

struct Texts(StringArray);

impl Encoder for Texts {
    fn encode(&mut self, at: usize, out: &mut Vec<u8>) {
        let text = match self.0.value(at) {
            "inf" => "Infinity",
            "-inf" => "-Infinity",
            text => text,
        };
        // JSON has no NaN or infinity.
        let is_number = text.ends_with(|it: char| it.is_ascii_digit());
        let quote: &[u8] = if is_number { b"" } else { b"\"" };
        out.extend([quote, text.as_bytes(), quote].concat());
    }
}

#[cfg(test)]
mod tests {
    use arrow_json::writer::{JsonArray, WriterBuilder};

    use super::*;

    fn json(rows: &RecordBatch) -> String {
        let json = WriterBuilder::new().with_explicit_nulls(true);
        let mut json =
            json.with_encoder_factory(Arc::new(Digits)).build::<_, JsonArray>(Vec::new());
        json.write(rows).unwrap();
        json.finish().unwrap();
        String::from_utf8(json.into_inner()).unwrap()
    }

    #[test]
    fn infinity_is_not_null() {
        let values = [Some(0.5), Some(f64::NEG_INFINITY), Some(f64::NAN), None];
        let values: ArrayRef = Arc::new(arrow::array::Float64Array::from(values.to_vec()));
        let written = json(&RecordBatch::try_from_iter([("n", values)]).unwrap());
        assert_eq!(written, r#"[{"n":0.5},{"n":"-Infinity"},{"n":"NaN"},{"n":null}]"#);
    }

    #[test]
    fn digits_are_kept_where_a_format_has_them() {
        let texts = StringArray::from(vec![Some("0.41176470588235294118"), None, Some("NaN")]);
        let schema = Arc::new(Schema::new(vec![marked(Field::new("n", DataType::Utf8, true))]));
        let rows = RecordBatch::try_new(schema, vec![Arc::new(texts)]).unwrap();
        let written = json(&rows);
        assert_eq!(written, r#"[{"n":0.41176470588235294118},{"n":null},{"n":"NaN"}]"#);
        let doubles = rows_with_doubles(&rows).unwrap();
        let doubles = doubles.column(0).as_primitive::<arrow::datatypes::Float64Type>();
        assert!((doubles.value(0) - 7.0 / 17.0).abs() < 1e-16 && doubles.is_null(1));
    }
}
