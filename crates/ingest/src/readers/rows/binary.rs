//! Ids that Parquet holds as bytes, written as other files write them.
//!
//! Guarantee: the text of a value depends only on that value and the type of its column.

use std::borrow::Cow;
use std::sync::Arc;

use arrow::array::{ArrayRef, AsArray, RecordBatch, StringArray};
use arrow::datatypes::DataType;
use arrow::error::ArrowError;

/// 16 bytes: the shortest hash. Shorter values are too often text by chance.
const HASH_LEAST: usize = 16;

/// What the bytes of a column are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Bytes {
    /// Text, or no bytes at all.
    Text,
    /// Text, as Hive and Impala write it, or else a hash: hexadecimal.
    Id,
    /// Declared as UUIDs: hexadecimal in five groups.
    Uuid,
}

/// The batch with texts in place of bytes; `kinds` has an entry for each column.
///
/// # Errors
/// Arrow's error for columns that do not fit together.
pub fn as_texts(batch: RecordBatch, kinds: &[Bytes]) -> Result<RecordBatch, ArrowError> {
    let texts = |values: &ArrayRef, kind: Bytes| -> Option<StringArray> {
        Some(match values.data_type() {
            DataType::FixedSizeBinary(_) => {
                values.as_fixed_size_binary().iter().map(|it| Some(text(it?, kind))).collect()
            }
            DataType::BinaryView if kind != Bytes::Text => {
                values.as_binary_view().iter().map(|it| Some(text(it?, kind))).collect()
            }
            _ => return None,
        })
    };
    let texts: Vec<_> = batch.columns().iter().zip(kinds).map(|it| texts(it.0, *it.1)).collect();
    if texts.iter().all(Option::is_none) {
        return Ok(batch);
    }
    let columns = batch.schema_ref().fields().iter().zip(batch.columns()).zip(texts);
    RecordBatch::try_from_iter(columns.map(|((field, own), texts)| {
        (field.name(), texts.map_or_else(|| Arc::clone(own), |it| -> ArrayRef { Arc::new(it) }))
    }))
}

fn text(bytes: &[u8], kind: Bytes) -> Cow<'_, str> {
    // Columns of a fixed length are padded.
    let word = str::from_utf8(bytes).map(|it| it.trim_end_matches(['\0', ' ', '\r', '\n']));
    let word = word.ok().filter(|it| it.len() >= 7 && !it.contains(char::is_control));
    if let Some(word) = word.filter(|_| kind != Bytes::Uuid) {
        return Cow::Borrowed(word);
    }
    if kind == Bytes::Text || bytes.len() < HASH_LEAST {
        return String::from_utf8_lossy(bytes);
    }
    let mut text = String::with_capacity(2 * bytes.len() + 4);
    for (at, byte) in bytes.iter().enumerate() {
        text.extend((kind == Bytes::Uuid && [4, 6, 8, 10].contains(&at)).then_some('-'));
        text.extend(
            [byte >> 4, byte & 15].into_iter().filter_map(|it| char::from_digit(it.into(), 16)),
        );
    }
    Cow::Owned(text)
}
