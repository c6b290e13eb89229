//! Rows of JSON lines: one object per line, of which the wanted keys are read.
//!
//! Numbers and flags become their literal text. A value in a nested object is named by its path, `subscriber.msisdn`,
//! and a list is kept as text, so that it is reported as unreadable. A line that holds no object, or in which a wanted
//! key is ambiguous, is malformed, and is counted.

use std::borrow::Cow;
use std::collections::BTreeMap;
use std::io::{BufRead, Read};
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringBuilder};
use arrow::datatypes::{Field, SchemaRef};
use arrow::error::ArrowError;
use serde::de::{MapAccess, Visitor};
use serde::{Deserialize, Deserializer};
use serde_json::value::RawValue;

use super::Batch;

/// 8 MB: a batch ends earlier when its values are long.
const BATCH_MOST: usize = 8_000_000;

/// 32 levels of objects: each is parsed again for the next.
const DEPTH_MOST: usize = 32;

/// As many keys as a row of CSV may have fields.
const KEYS_MOST: usize = 1 << 14;

/// The rows of a file.
pub struct JsonLines<R> {
    input: R,
    /// The wanted keys alone.
    schema: SchemaRef,
    rows_most: usize,
    row_most: usize,
    /// The number of the line.
    line: u64,
    done: bool,
}

impl<R: BufRead> JsonLines<R> {
    /// Reads the keys of `schema` in batches of `rows_most` rows at most, each line of `row_most` bytes at most.
    pub const fn new(input: R, schema: SchemaRef, rows_most: usize, row_most: usize) -> Self {
        Self { input, schema, rows_most, row_most, line: 0, done: false }
    }

    /// The next line that is not empty.
    fn next_line(&mut self, line: &mut Vec<u8>) -> Result<bool, ArrowError> {
        loop {
            line.clear();
            self.line += 1;
            let most = u64::try_from(self.row_most).unwrap_or(u64::MAX);
            self.input.by_ref().take(most).read_until(b'\n', line)?;
            if line.len() >= self.row_most {
                let what =
                    format!("there are too many bytes without a line end at line {}", self.line);
                return Err(ArrowError::JsonError(what));
            }
            if line.is_empty() {
                return Ok(false);
            }
            if !line.trim_ascii().is_empty() {
                return Ok(true);
            }
        }
    }

    fn batch(&mut self) -> Result<Option<Batch>, ArrowError> {
        let schema = Arc::clone(&self.schema);
        let mut columns: Vec<StringBuilder> =
            schema.fields().iter().map(|_| StringBuilder::new()).collect();
        let (mut rows, mut bytes, mut malformed, mut line) = (0, 0, Vec::new(), Vec::new());
        while rows < self.rows_most && bytes < BATCH_MOST {
            if !self.next_line(&mut line)? {
                self.done = true;
                break;
            }
            let object = serde_json::from_slice::<Object<'_>>(&line).ok();
            let find = |it: &Arc<Field>| find(object.as_ref()?, it.name()).ok();
            let values: Option<Vec<_>> = schema.fields().iter().map(find).collect();
            if object.is_none() || values.is_none() {
                malformed.push(rows);
            }
            let values = values.unwrap_or_else(|| vec![None; columns.len()]);
            for (column, value) in columns.iter_mut().zip(values) {
                let text = value.and_then(text);
                bytes += text.as_ref().map_or(0, |it| it.len());
                column.append_option(text);
            }
            rows += 1;
        }
        if rows == 0 {
            return Ok(None);
        }
        let columns = columns.iter_mut().map(|it| -> ArrayRef { Arc::new(it.finish()) });
        let rows = RecordBatch::try_new(schema, columns.collect())?;
        Ok(Some(Batch { rows, malformed, empty: Vec::new(), passed: None }))
    }
}

impl<R: BufRead> Iterator for JsonLines<R> {
    type Item = Result<Batch, ArrowError>;

    fn next(&mut self) -> Option<Self::Item> {
        if self.done {
            return None;
        }
        let batch = self.batch();
        self.done |= batch.is_err();
        batch.transpose()
    }
}

/// The keys of the first objects, in the order in which they appear.
///
/// # Errors
/// A first line that holds no object; objects that are too deep, or have too many keys.
pub fn keys(input: impl BufRead, lines: usize, row_most: usize) -> Result<Vec<String>, ArrowError> {
    let mut rows =
        JsonLines::new(input, Arc::new(arrow::datatypes::Schema::empty()), lines, row_most);
    let (mut names, mut line) = (BTreeMap::new(), Vec::new());
    for at in 0..lines {
        if !rows.next_line(&mut line)? {
            break;
        }
        match serde_json::from_slice::<Object<'_>>(&line) {
            Ok(object) => add_names(&object, ("", 1), &mut names)
                .map_err(|what| ArrowError::JsonError(format!("{what} at line {}", rows.line)))?,
            Err(cause) if at == 0 => return Err(ArrowError::JsonError(cause.to_string())),
            Err(_) => {}
        }
    }
    let mut names: Vec<(String, usize)> = names.into_iter().collect();
    names.sort_by_key(|it| it.1);
    Ok(names.into_iter().map(|it| it.0).collect())
}

/// The value is ambiguous: a key occurs twice or in another case, or its path leads through something that is not an
/// object.
struct Unclear;

/// The value of a key, or of one in a nested object, if there is any.
fn find<'line>(object: &Object<'line>, name: &str) -> Result<Option<&'line RawValue>, Unclear> {
    let (mut found, mut is_other) = (None, false);
    for (key, value) in &object.0 {
        let Some((head, rest)) = name.split_at_checked(key.len()) else { continue };
        let is_null = value.get() == "null";
        if !head.eq_ignore_ascii_case(key) || !(rest.is_empty() || rest.starts_with('.')) {
            continue;
        }
        let value = match rest.strip_prefix('.') {
            _ if head != key => {
                is_other |= !is_null;
                None
            }
            None => Some(*value),
            Some(_) if is_null => None,
            Some(rest) => match serde_json::from_str::<Object<'line>>(value.get()) {
                Ok(within) => find(&within, rest)?,
                // Programs write an empty object in these ways too.
                Err(_) if ["[]", "\"\""].contains(&value.get()) => None,
                Err(_) => {
                    is_other = true;
                    None
                }
            },
        };
        if value.is_some() && found.is_some() {
            return Err(Unclear);
        }
        found = found.or(value);
    }
    if found.is_none() && is_other { Err(Unclear) } else { Ok(found) }
}

/// Numbers the new keys that hold values, of an object with this path and depth.
fn add_names(
    object: &Object<'_>,
    (before, depth): (&str, usize),
    names: &mut BTreeMap<String, usize>,
) -> Result<(), String> {
    if depth > DEPTH_MOST {
        return Err(format!("objects are nested more than {DEPTH_MOST} deep"));
    }
    for (key, value) in &object.0 {
        let (name, count) = (format!("{before}{key}"), names.len());
        match serde_json::from_str::<Object<'_>>(value.get()) {
            Ok(within) => add_names(&within, (&format!("{name}."), depth + 1), names)?,
            Err(_) => _ = names.entry(name).or_insert(count),
        }
        if names.len() > KEYS_MOST {
            return Err("there are too many different keys".to_owned());
        }
    }
    Ok(())
}

/// An object: keys with their values as they are written.
struct Object<'line>(Vec<(Cow<'line, str>, &'line RawValue)>);

impl<'de> Deserialize<'de> for Object<'de> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        struct Pairs;
        impl<'de> Visitor<'de> for Pairs {
            type Value = Object<'de>;

            fn expecting(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                out.write_str("an object")
            }

            fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
                let mut pairs = Vec::with_capacity(map.size_hint().unwrap_or(16));
                while let Some(Key(key)) = map.next_key()? {
                    pairs.push((key, map.next_value()?));
                }
                Ok(Object(pairs))
            }
        }
        from.deserialize_map(Pairs)
    }
}

/// A key without a copy, where it has no escapes.
#[derive(Deserialize)]
struct Key<'line>(#[serde(borrow)] Cow<'line, str>);

/// A value as text; none for null.
fn text(value: &RawValue) -> Option<Cow<'_, str>> {
    let written = value.get();
    match written.as_bytes() {
        [b'n', ..] => None,
        [b'"', ..] => serde_json::from_str::<Key<'_>>(written).ok().map(|it| it.0),
        _ => Some(Cow::Borrowed(written)),
    }
}
