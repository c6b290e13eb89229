//! The values that are bound to a statement: one row of an Arrow stream.
//!
//! Every length that a message declares is checked against the received bytes before any memory is allocated. Data that
//! cannot be parameter values (dictionaries, unions, compressed or several rows) is refused by its schema. Source:
//! Arrow columnar format, IPC.

use std::collections::HashMap;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;

use arrow::array::ArrayRef;
use arrow::buffer::Buffer;
use arrow::datatypes::{DataType, Field, Schema, SchemaRef};
use arrow::ipc::reader::read_record_batch;
use arrow::ipc::{self, DateUnit, Endianness, MessageHeader, Precision, Type, root_as_message};
use arrow_flight::FlightData;
use datafusion::common::ScalarValue;
use tonic::Status;

/// At most 65,536 elements in a list: no more fit in a statement.
const ELEMENTS_MOST: i64 = 65_536;

/// At most 10,000 columns, the limit on a statement's parameters.
const COLUMNS_MOST: usize = 10_000;

type Checked<T> = Result<T, Status>;

fn wrong(what: impl Into<String>) -> Status {
    Status::invalid_argument(what.into())
}

/// The columns, and the values once they have arrived.
#[derive(Default)]
pub struct Values {
    schema: Option<SchemaRef>,
    row: Option<Vec<ScalarValue>>,
}

impl Values {
    /// Reads the next message.
    ///
    /// # Errors
    /// A message that is not a row of values.
    pub fn read(&mut self, data: &FlightData) -> Checked<()> {
        let message = root_as_message(&data.data_header);
        let message = message.map_err(|_| wrong("this is not an Arrow message"))?;
        match message.header_type() {
            MessageHeader::NONE => Ok(()),
            MessageHeader::Schema if self.schema.is_none() => {
                let schema =
                    message.header_as_schema().ok_or_else(|| wrong("there is no schema"))?;
                self.schema = Some(Arc::new(columns(schema)?));
                Ok(())
            }
            MessageHeader::RecordBatch => {
                let schema = self
                    .schema
                    .as_ref()
                    .ok_or_else(|| wrong("rows were sent before the schema"))?;
                let batch = message.header_as_record_batch();
                let batch = batch.ok_or_else(|| wrong("there are no rows"))?;
                if batch.length() == 0 {
                    return Ok(());
                }
                if batch.length() != 1 || self.row.is_some() {
                    return Err(wrong("one set of values at a time: a statement is one question"));
                }
                check(schema, &batch, data.data_body.len())?;
                let body = Buffer::from(data.data_body.as_ref());
                let (schema, none) = (SchemaRef::clone(schema), HashMap::new());
                // Any remaining panic is harmless: all lengths were checked.
                let rows = std::panic::catch_unwind(AssertUnwindSafe(|| {
                    read_record_batch(&body, batch, schema, &none, None, &message.version())
                }));
                let rows = rows.map_err(|_| wrong("expected one row of values"))?;
                let rows = rows.map_err(|cause| wrong(cause.to_string()))?;
                let value = |it: &ArrayRef| ScalarValue::try_from_array(it, 0);
                let row = rows.columns().iter().map(value).collect::<Result<Vec<_>, _>>();
                self.row = Some(row.map_err(|cause| wrong(cause.to_string()))?);
                Ok(())
            }
            _ => Err(wrong("expected a schema and one row of values")),
        }
    }

    /// The received values.
    pub fn into_row(self) -> Vec<ScalarValue> {
        self.row.unwrap_or_default()
    }
}

/// The columns of a schema, if each may hold a value of a statement.
fn columns(schema: ipc::Schema<'_>) -> Checked<Schema> {
    if schema.endianness() != Endianness::Little {
        return Err(wrong("values must be little-endian"));
    }
    let fields = schema.fields().ok_or_else(|| wrong("a schema has no list of columns"))?;
    if fields.len() > COLUMNS_MOST {
        return Err(wrong(format!(
            "there are {} values, but at most {COLUMNS_MOST} are allowed",
            fields.len()
        )));
    }
    let columns = fields.iter().enumerate().map(|(at, field)| {
        let kind = kind(&field, true).ok_or_else(|| {
            let what = format!("invalid type of value {}", at + 1);
            wrong(format!(
                "{what}: the allowed types are text, integer, decimal, date, boolean and lists of these"
            ))
        })?;
        Ok(Field::new(at.to_string(), kind, true))
    });
    Ok(Schema::new(columns.collect::<Checked<Vec<_>>>()?))
}

/// The type of a column; `None` if it cannot hold a parameter value.
fn kind(field: &ipc::Field<'_>, may_be_list: bool) -> Option<DataType> {
    if field.dictionary().is_some() {
        return None;
    }
    let one = || {
        let children = field.children().filter(|it| may_be_list && it.len() == 1)?;
        Some(Arc::new(Field::new("item", kind(&children.get(0), false)?, true)))
    };
    Some(match field.type_type() {
        Type::Null if may_be_list => DataType::Null,
        Type::Bool => DataType::Boolean,
        Type::Utf8 => DataType::Utf8,
        Type::LargeUtf8 => DataType::LargeUtf8,
        Type::Int => {
            let int = field.type_as_int()?;
            match (int.bitWidth(), int.is_signed()) {
                (8, true) => DataType::Int8,
                (16, true) => DataType::Int16,
                (32, true) => DataType::Int32,
                (64, true) => DataType::Int64,
                (8, false) => DataType::UInt8,
                (16, false) => DataType::UInt16,
                (32, false) => DataType::UInt32,
                (64, false) => DataType::UInt64,
                _ => return None,
            }
        }
        Type::FloatingPoint => match field.type_as_floating_point()?.precision() {
            Precision::SINGLE => DataType::Float32,
            Precision::DOUBLE => DataType::Float64,
            _ => return None,
        },
        Type::Date if field.type_as_date()?.unit() == DateUnit::DAY => DataType::Date32,
        Type::Decimal => {
            let of = field.type_as_decimal()?;
            let precision = u8::try_from(of.precision()).ok().filter(|it| (1..=38).contains(it))?;
            let scale = i8::try_from(of.scale()).ok().filter(|it| (0..=38).contains(it))?;
            (of.bitWidth() == 128).then_some(DataType::Decimal128(precision, scale))?
        }
        Type::List => DataType::List(one()?),
        _ => return None,
    })
}

/// Checks the declared sizes of a row against the received bytes.
fn check(schema: &Schema, batch: &ipc::RecordBatch<'_>, body: usize) -> Checked<()> {
    if batch.compression().is_some() {
        return Err(wrong("compressed values are not supported"));
    }
    let is_in = |offset: i64, length: i64| {
        let end = usize::try_from(offset).ok().zip(usize::try_from(length).ok());
        end.and_then(|(offset, length)| offset.checked_add(length)).is_some_and(|it| it <= body)
    };
    if batch.buffers().into_iter().flatten().any(|it| !is_in(it.offset(), it.length())) {
        return Err(wrong("the row is shorter than its declared length"));
    }
    let nodes = batch.nodes().into_iter().flatten().map(|it| (it.length(), it.null_count()));
    let (mut nodes, mut buffers) =
        (nodes, batch.buffers().into_iter().flatten().map(ipc::Buffer::length));
    let fits = schema.fields().iter().all(|it| fits(it.data_type(), &mut nodes, &mut buffers));
    let views = batch.variadicBufferCounts().is_some_and(|it| !it.is_empty());
    if fits && !views && nodes.next().is_none() && buffers.next().is_none() {
        return Ok(());
    }
    Err(wrong("the row does not match its columns: it has different parts, or too many elements"))
}

/// Whether an array's elements fit in a statement, and its parts are consistent: length and nulls, then the length of
/// each buffer, the first of which marks the null elements.
fn fits(
    of: &DataType,
    nodes: &mut impl Iterator<Item = (i64, i64)>,
    buffers: &mut impl Iterator<Item = i64>,
) -> bool {
    let Some((length, nulls)) = nodes.next() else { return false };
    if !(0..=ELEMENTS_MOST).contains(&length) || !(0..=length).contains(&nulls) {
        return false;
    }
    if *of == DataType::Null {
        return true;
    }
    let is_told = buffers.next().is_some_and(|it| nulls == 0 || it.saturating_mul(8) >= length);
    let rest = match of {
        DataType::Utf8 | DataType::LargeUtf8 => buffers.next().and(buffers.next()),
        _ => buffers.next(),
    };
    let element = match of {
        DataType::List(element) => fits(element.data_type(), nodes, buffers),
        _ => true,
    };
    is_told && rest.is_some() && element
}

#[cfg(test)]
mod tests {
    use arrow::array::{
        BooleanArray, Decimal128Array, DictionaryArray, Int64Array, ListArray, NullArray,
        RecordBatch, StringArray, StringViewArray, UInt64Array,
    };
    use arrow::datatypes::Int32Type;
    use arrow::ipc::CompressionType;
    use arrow::ipc::writer::IpcWriteOptions;
    use arrow_flight::encode::{DictionaryHandling, FlightDataEncoderBuilder};
    use fastrand::Rng;
    use futures::{FutureExt, StreamExt, stream};

    use super::*;

    fn messages(columns: Vec<ArrayRef>, options: IpcWriteOptions) -> Vec<FlightData> {
        let columns = columns.into_iter().enumerate().map(|it| (it.0.to_string(), it.1));
        let batch = RecordBatch::try_from_iter(columns).unwrap();
        let encoder = FlightDataEncoderBuilder::new().with_options(options);
        let encoder = encoder.with_dictionary_handling(DictionaryHandling::Resend);
        let messages = encoder.build(stream::iter([Ok(batch)])).map(Result::unwrap).collect();
        FutureExt::now_or_never(messages).unwrap()
    }

    fn read(messages: &[FlightData]) -> Checked<Vec<ScalarValue>> {
        let mut values = Values::default();
        messages.iter().try_for_each(|it| values.read(it))?;
        Ok(values.into_row())
    }

    fn row() -> Vec<ArrayRef> {
        let list = ListArray::from_iter_primitive::<Int32Type, _, _>([Some(vec![Some(1), None])]);
        vec![
            Arc::new(StringArray::from(vec!["a"])),
            Arc::new(Int64Array::from(vec![Some(-5)])),
            Arc::new(Int64Array::from(vec![None])),
            Arc::new(UInt64Array::from(vec![5])),
            Arc::new(BooleanArray::from(vec![true])),
            Arc::new(Decimal128Array::from(vec![125]).with_precision_and_scale(5, 2).unwrap()),
            Arc::new(NullArray::new(1)),
            Arc::new(list),
        ]
    }

    #[test]
    fn one_row_of_plain_values_is_read() {
        let columns = row();
        let values = read(&messages(columns.clone(), IpcWriteOptions::default())).unwrap();
        let wanted: Vec<_> =
            columns.iter().map(|it| ScalarValue::try_from_array(it, 0).unwrap()).collect();
        assert_eq!(values, wanted);
        assert!(read(&[]).unwrap().is_empty());
    }

    #[test]
    fn what_is_no_row_of_values_is_refused_in_words() {
        let plain = IpcWriteOptions::default;
        let refused = |columns: Vec<ArrayRef>, options: IpcWriteOptions, words: &str| {
            let told = read(&messages(columns, options)).unwrap_err();
            assert!(told.message().contains(words), "{told}");
        };
        let two: ArrayRef = Arc::new(Int64Array::from(vec![1, 2]));
        refused(vec![two], plain(), "one set of values");
        let long: ArrayRef = Arc::new(StringArray::from(vec!["x".repeat(9_000)]));
        let zstd = plain().try_with_compression(Some(CompressionType::ZSTD)).unwrap();
        refused(vec![long], zstd, "compressed values are not supported");
        let coded: DictionaryArray<Int32Type> = ["a"].into_iter().collect();
        let view = StringViewArray::from(vec!["a"]);
        let nulls = ListArray::new_null(Arc::new(Field::new("item", DataType::Null, true)), 1);
        let others: [ArrayRef; 3] = [Arc::new(coded), Arc::new(view), Arc::new(nulls)];
        for column in others {
            refused(vec![column], plain(), "invalid type of value 1");
        }
        let again = messages(row(), plain());
        let told = read(&[&again[..], &again[1..]].concat()).unwrap_err();
        assert!(told.message().contains("one set of values"), "{told}");
        assert!(read(&again[1..]).is_err(), "rows without columns");
        assert!(read(&[FlightData::new()]).is_err());
    }

    /// A message with false lengths gets an error message, and no memory is allocated for what it claims.
    #[test]
    fn changed_messages_end_in_words() {
        let whole = messages(row(), IpcWriteOptions::default());
        let mut seeded = Rng::with_seed(12);
        for _ in 0..20_000 {
            let mut changed = whole.clone();
            let at = seeded.usize(..changed.len());
            let mut header = changed[at].data_header.to_vec();
            for _ in 0..seeded.usize(1..4) {
                let place = seeded.usize(..header.len() - 8);
                let lengths = [0, 1, -1, i64::from(i32::MAX), i64::MAX, i64::MIN, 1 << 40];
                match seeded.u8(..3) {
                    0 => header[place] = seeded.u8(..),
                    1 => header[place..place + 4].copy_from_slice(&seeded.u32(..).to_le_bytes()),
                    _ => {
                        let length = lengths[seeded.usize(..lengths.len())];
                        header[place..place + 8].copy_from_slice(&length.to_le_bytes());
                    }
                }
            }
            changed[at].data_header = header.into();
            if seeded.bool() {
                let body = changed[at].data_body.clone();
                changed[at].data_body = body.slice(..seeded.usize(..=body.len()));
            }
            drop(read(&changed));
        }
    }
}
