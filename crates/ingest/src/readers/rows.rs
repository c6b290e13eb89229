//! Opens a source file and yields its rows in canonical columns, a chunk at a time.
//!
//! All formats are unified here: the output has the columns of the class, in their order and kinds. A
//! row with a value that cannot be read is refused, and the value counted by its column.
//! Guarantee: never more than one chunk of one file in memory, each of a limited size; only sheets are held whole.

use std::collections::BTreeMap;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::path::Path;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};

use arrow::array::{
    Array, ArrayRef, AsArray, RecordBatch, StringArray, StringBuilder, UInt32Array, new_null_array,
};
use arrow::compute::{cast, take};
use arrow::datatypes::DataType;
use arrow::error::ArrowError;
use error::Code;

use crate::mapping::{Format, Mapping, Piece, Spelling};
use crate::readers::unreadable_values::shape;
use crate::record::characters::is_same_word;
use crate::record::coordinate_pair;
use crate::record::rejection::Reason;
use crate::record::schema::{Class, Column, Kind};
use crate::sources::discovery::SourceFile;
use crate::sources::file_format::format_by_name;
use crate::store::name_dates::dates;
use batch::Batch;
use chunk::reason_of;
use column::canonical_type;
use error::{Error, Result};
use reading::Reading;

mod batch;
mod binary;
mod chunk;
mod column;
mod comments;
pub mod delimited;
pub mod depth;
mod format;
mod inspect;
mod json;
pub mod layout;
pub mod listing;
mod nested;
mod projected;
mod reading;
pub mod spaced;
pub mod table;
mod text;
mod texts;
pub mod workbook;

pub use chunk::{Chunk, flag_of, text_of, value_of};
pub use format::{begins_with_columns, parts};
pub use inspect::inspect;
pub use texts::each_as_texts;

/// 16,384 rows are read at a time: their columns stay in the cache from one step to the next.
const CHUNK_ROWS: usize = 1 << 14;

/// How far a reader is.
enum ReadProgress {
    /// Bytes of the file that were read.
    Bytes(Arc<AtomicU64>),
    /// All rows of the file.
    RowsOf(u64),
}

type Batches = Box<dyn Iterator<Item = Result<Batch, ArrowError>> + Send>;

/// The rows of an open file.
pub struct SourceRows<'file> {
    file: &'file SourceFile,
    /// How its values are written.
    spelling: Spelling,
    places: Vec<Place>,
    /// Positions of columns that are off the contract.
    off: Vec<usize>,
    batches: Batches,
    progress: ReadProgress,
    first_row: u64,
    next_row: u64,
}

/// Where a canonical column comes from.
enum Place {
    /// A column of each batch, by number.
    Stored(usize),
    /// One of the two coordinates in a stored column.
    OfPair { stored: usize, position: usize },
    /// Several that are read as one.
    Joined(Vec<Part>),
    /// One value for all rows.
    Constant(ArrayRef),
    /// Nowhere: null for all rows.
    Absent,
}

/// A part of a canonical column.
enum Part {
    Stored(usize),
    Value(String),
    Absent,
}

impl<'file> SourceRows<'file> {
    /// Opens a file.
    ///
    /// # Errors
    /// `I24` when the file is damaged, `I32` when a column is not there, `I33` when it is of
    /// another kind, `I35` when a constant cannot be read.
    pub fn open(file: &'file SourceFile) -> Result<Self> {
        Self::open_with(file, CHUNK_ROWS)
    }

    /// The same, for chunks of at most `chunk_rows` rows.
    pub fn open_with(file: &'file SourceFile, chunk_rows: usize) -> Result<Self> {
        let stored = guarded(&file.path, || format::columns(file))?;
        let mapping = &file.mapping;
        let mut wanted: Vec<usize> = Vec::new();
        let mut places = Vec::new();
        // A table may have gained the column after the file was written; not the ids, nor one that differs in case only.
        let is_null = |name: &str| {
            let ids = mapping.columns.get("subscriber_id").into_iter().flatten();
            let mut there = stored.names().chain(ids.filter_map(Piece::column));
            mapping.origin.columns.contains(name) && !there.any(|it| is_same_word(it, name))
        };
        for column in mapping.class.columns() {
            let mut find = |name: &str, is_part: bool| {
                let at = stored.find(name, column, is_part, file)?;
                wanted.push(at);
                Ok::<_, Error>(at)
            };
            places.push(match mapping.columns.get(column.name).map(Vec::as_slice) {
                Some([Piece::Column(name)]) if is_null(name) => Place::Absent,
                Some([Piece::Column(name)]) => {
                    let stored = find(name, false)?;
                    let position = mapping.pair.and_then(|it| it.position(column.name));
                    position.map_or(Place::Stored(stored), |position| Place::OfPair {
                        stored,
                        position,
                    })
                }
                Some(pieces) => {
                    let part = |piece: &Piece| match piece {
                        Piece::Column(name) if is_null(name) => Ok(Part::Absent),
                        Piece::Column(name) => find(name, true).map(Part::Stored),
                        Piece::Value(value) => Ok(Part::Value(value.clone())),
                    };
                    Place::Joined(pieces.iter().map(part).collect::<Result<_>>()?)
                }
                None => match mapping.constants.get(column.name) {
                    Some(value) => Place::Constant(constant(value, column, mapping)?),
                    None => Place::Absent,
                },
            });
        }
        let mut off: Vec<usize> =
            file.off_contract.iter().filter_map(|it| stored.position(it)).collect();
        wanted.extend(&off);
        wanted.sort_unstable();
        wanted.dedup();
        let settle = |at: &mut usize| *at = wanted.binary_search(at).unwrap_or_default();
        for place in &mut places {
            match place {
                Place::Stored(at) | Place::OfPair { stored: at, .. } => settle(at),
                Place::Joined(parts) => parts.iter_mut().for_each(|it| {
                    if let Part::Stored(at) = it {
                        settle(at);
                    }
                }),
                Place::Constant(_) | Place::Absent => {}
            }
        }
        off.iter_mut().for_each(settle);
        let (batches, progress) =
            guarded(&file.path, || format::batches(file, stored, wanted, chunk_rows))?;
        let first_row = file.part.as_ref().map_or(1, |it| it.first_row);
        let mut spelling = mapping.spelling.clone();
        if format_by_name(mapping, &file.label) == Some(Format::Xlsx) {
            spelling.accept_iso();
        }
        Ok(Self { file, spelling, places, off, batches, progress, first_row, next_row: first_row })
    }

    /// The next chunk; `None` at the end.
    ///
    /// # Errors
    /// `I24` when the file turns out to be damaged.
    pub fn next_chunk(&mut self) -> Result<Option<Chunk>> {
        let batch = loop {
            let next = guarded(&self.file.path, || Ok(self.batches.next()))?;
            let Some(batch) = next else { return Ok(None) };
            let batch = batch.map_err(|cause| self.broken(&cause.to_string()))?;
            match batch.passed {
                Some(key) => self.check_passed(&batch, key)?,
                None => break batch,
            }
        };
        let mut refused = BTreeMap::new();
        let (mut columns, mut unreadable) = (Vec::new(), Vec::new());
        let (mut without_zone, mut without_unit, mut hours) = (0, 0, 0);
        for (place, column) in self.places.iter().zip(self.file.mapping.class.columns()) {
            let read = place.read(&batch.rows, column, &self.spelling);
            let mut read = read.map_err(|cause| damaged(&self.file.path, &cause.to_string()))?;
            if self.file.mapping.class == Class::Outages && column.name == "end" {
                read.unreadable.retain(|it| !is_open_end(&it.value));
            }
            for value in &read.unreadable {
                refused.entry(value.row).or_insert(reason_of(column));
            }
            if !read.unreadable.is_empty() {
                unreadable.push((column, read.unreadable));
            }
            hours |= read.hours;
            match column.kind {
                Kind::Duration => without_unit += read.unsaid,
                _ => without_zone += read.unsaid,
            }
            columns.push(read.values);
        }
        let nowhere = projected::to_degrees(&self.file.mapping, &mut columns);
        refused.extend(nowhere.into_iter().map(|it| (it, Reason::BadPlace)));
        refused.extend(batch.malformed.iter().map(|it| (*it, Reason::MalformedRow)));
        refused.extend(batch.empty.iter().map(|it| (*it, Reason::EmptyRow)));
        let rows = batch.rows.num_rows();
        let first_row = self.next_row;
        self.next_row += u64::try_from(rows).unwrap_or(u64::MAX);
        let (only, deleted) = (self.file.only.clone(), self.file.deleted.clone());
        let off = self.off.iter().map(|at| Arc::clone(batch.rows.column(*at))).collect();
        Ok(Some(Chunk {
            columns,
            off,
            refused,
            unreadable,
            without_zone,
            without_unit,
            hours,
            rows,
            first_row,
            only,
            deleted,
        }))
    }

    /// Refuses to skip a person's row: the title or footer that the mapping declares is missing from this file.
    fn check_passed(&self, batch: &Batch, key: &str) -> Result<()> {
        let SourceFile { mapping, path, .. } = self.file;
        let columns = mapping.class.columns();
        if columns.first().is_none_or(|it| it.name != "subscriber_id") {
            return Ok(());
        }
        let rows = 0..batch.rows.num_rows();
        let mut whole: Vec<usize> = rows.filter(|it| !batch.malformed.contains(it)).collect();
        for (place, column) in self.places.iter().zip(columns).filter(|it| it.1.mandatory) {
            let read = place.read(&batch.rows, column, &self.spelling);
            let values = read.map_err(|cause| damaged(path, &cause.to_string()))?.values;
            let ids = values.as_string_opt::<i32>().filter(|_| column.name == "subscriber_id");
            whole.retain(|it| values.is_valid(*it) && ids.is_none_or(|all| is_id(all.value(*it))));
        }
        if whole.is_empty() {
            return Ok(());
        }
        let lines = if key == "skip" { "first" } else { "last" };
        let what = format!("[csv] {key} skips the {lines} lines, but one of them is a row");
        Err(Error::input(Code::I33, what)
            .at(format!("{}, file {}", mapping.path.display(), path.display()))
            .allowed(format!("{key} only for lines that are not rows, such as a title or a total"))
            .remedy(format!(
                "if this file has no such line, add one, or remove {key} from the mapping; otherwise the person of \
                 this row would be missing. Nothing of this batch was loaded"
            )))
    }

    /// A damaged file; a reader of a part counts its lines from there.
    fn broken(&self, why: &str) -> Error {
        let error = damaged(&self.file.path, why);
        let place =
            format!("{}, rows counted from row {}", self.file.path.display(), self.first_row);
        if self.first_row > 1 { error.at(place) } else { error }
    }

    /// How many bytes of the file have been read, approximately.
    pub fn bytes_done(&self) -> u64 {
        let bytes = self.file.bytes;
        match &self.progress {
            ReadProgress::Bytes(done) => done.load(Ordering::Relaxed).min(bytes),
            ReadProgress::RowsOf(all) => {
                bytes.saturating_mul(self.next_row - self.first_row) / (*all).max(1)
            }
        }
    }
}

impl Place {
    fn read(
        &self,
        batch: &RecordBatch,
        column: &'static Column,
        spelling: &Spelling,
    ) -> Result<column::Column, ArrowError> {
        let reading = || Reading::new(column, spelling);
        match self {
            Self::Stored(at) => column::read(batch.column(*at), &reading()),
            Self::OfPair { stored, position } => {
                let (reading, decimal) = (reading(), spelling.decimal);
                let coordinate = |text| match coordinate_pair::split(text, decimal) {
                    Some(pair) => pair[*position],
                    None if reading.real(text.trim()).is_some() => "a single coordinate",
                    None => text,
                };
                let pairs = column::as_texts(batch.column(*stored), decimal)?;
                let texts: ArrayRef =
                    Arc::new(pairs.iter().map(|it| it.map(coordinate)).collect::<StringArray>());
                column::read(&texts, &reading)
            }
            Self::Joined(parts) => {
                let joined: ArrayRef = Arc::new(joined(parts, batch, column.kind)?);
                column::read(&joined, &reading())
            }
            Self::Constant(value) => {
                take(value, &UInt32Array::from(vec![0; batch.num_rows()]), None).map(Into::into)
            }
            Self::Absent => {
                Ok(new_null_array(&canonical_type(column.kind), batch.num_rows()).into())
            }
        }
    }
}

/// Several columns as one text; where a part is missing, all of it is.
///
/// Date and time have a space between them. The parts of an id have a hyphen, and are the same however they are
/// written: 07 is 7, lte is LTE. So do those of a code, where one that is missing is significant too: `yes-`.
fn joined(parts: &[Part], batch: &RecordBatch, kind: Kind) -> Result<StringArray, ArrowError> {
    let mut texts: Vec<Result<StringArray, &str>> = Vec::new();
    for own in parts {
        texts.push(match own {
            Part::Stored(at) => Ok(as_part(batch.column(*at))?),
            Part::Value(value) => Err(value),
            Part::Absent => Ok(StringArray::new_null(batch.num_rows())),
        });
    }
    let (mut all, mut text) = (StringBuilder::new(), String::new());
    for row in 0..batch.num_rows() {
        text.clear();
        let (mut is_whole, mut is_code) = (true, false);
        for (at, part) in texts.iter().enumerate() {
            let part = match part {
                Ok(column) => text_of(column, row).map(str::trim).filter(|it| !it.is_empty()),
                Err(value) => Some(*value),
            };
            if matches!(kind, Kind::Code(_) | Kind::Flag) {
                text.extend((at > 0).then_some('-'));
                text.push_str(part.unwrap_or_default());
                is_code |= part.is_some();
                is_whole = is_code;
                continue;
            }
            let Some(part) = part else {
                is_whole = false;
                break;
            };
            if kind == Kind::Time {
                text.extend((!text.is_empty()).then_some(' '));
                text.push_str(part);
            } else {
                text.extend((!text.is_empty()).then_some('-'));
                let part = without_nought(part);
                let is_number = part.bytes().all(|it| it.is_ascii_digit());
                let bare = if is_number { part.trim_start_matches('0') } else { part };
                text.extend(bare.chars().map(|it| it.to_ascii_uppercase()));
                text.extend(bare.is_empty().then_some('0'));
            }
        }
        all.append_option(is_whole.then_some(text.as_str()));
    }
    Ok(all.finish())
}

/// Whether a text may be the id of somebody, rather than a row count or date of a title or footer.
fn is_id(text: &str) -> bool {
    let digits = text.chars().filter(char::is_ascii_digit).count();
    digits >= 7 && !text.starts_with("000") && dates(text).is_empty()
}

/// A part as text; midnight is not part of a date.
fn as_part(values: &ArrayRef) -> Result<StringArray, ArrowError> {
    match values.data_type() {
        DataType::Timestamp(_, None) => column::as_texts(&cast(values, &DataType::Date32)?, '.'),
        _ => column::as_texts(values, '.'),
    }
}

/// A whole number without the fraction that a program gave it where one was missing: 77.0 is 77.
#[must_use]
pub fn without_nought(text: &str) -> &str {
    let whole = text.strip_suffix(".0");
    whole.filter(|it| it.bytes().all(|it| it.is_ascii_digit())).unwrap_or(text)
}

fn constant(value: &str, column: &Column, mapping: &Mapping) -> Result<ArrayRef> {
    let stored: ArrayRef = Arc::new(StringArray::from(vec![value]));
    let wrong = || {
        Error::input(Code::I35, format!("[constants] {} = \"{value}\" cannot be read", column.name))
            .at(mapping.path.display())
            .allowed(column.kind.accepts())
    };
    // An instant may be written as RFC 3339 has it, whatever the file does.
    if let (Kind::Time, Ok(at)) = (column.kind, value.parse::<jiff::Timestamp>()) {
        return Ok(Arc::new(arrow::array::Int64Array::from(vec![at.as_millisecond()])));
    }
    let read = column::read(&stored, &Reading::new(column, &mapping.spelling));
    let read = read.map_err(|_| wrong())?.values;
    if read.null_count() == 0 { Ok(read) } else { Err(wrong()) }
}

/// The columns of a file by name, with the texts of its first rows.
///
/// # Errors
/// `I24` when the file is damaged.
pub fn sample(file: &SourceFile, rows: usize) -> Result<Vec<(String, StringArray)>> {
    let stored = guarded(&file.path, || format::columns(file))?;
    let names: Vec<String> = stored.names().map(str::to_owned).collect();
    let all = (0..names.len()).collect();
    let (mut batches, _) = guarded(&file.path, || format::batches(file, stored, all, rows))?;
    let wrong = |cause: ArrowError| damaged(&file.path, &cause.to_string());
    let is_read =
        |batch: &Result<Batch, _>| !batch.as_ref().is_ok_and(|batch| batch.passed.is_some());
    let first = guarded(&file.path, || Ok(batches.find(is_read)))?;
    let Some(batch) = first.transpose().map_err(wrong)? else { return Ok(Vec::new()) };
    let column = |(name, values): (String, &ArrayRef)| {
        // Lists and maps hold nothing that is read.
        let texts = if values.data_type().is_nested() {
            StringArray::new_null(values.len())
        } else {
            column::as_texts(values, '.').map_err(wrong)?
        };
        Ok((name, texts))
    };
    names.into_iter().zip(batch.rows.columns()).map(column).collect()
}

/// The names of a file's columns.
///
/// Guarantee: none is a person's value. Files whose columns are known by name were found to have those of their
/// mapping, so their first row is one of names; long numbers in a name are masked all the same.
///
/// # Errors
/// `I24` when the file is damaged.
pub fn column_names(file: &SourceFile) -> Result<Vec<String>> {
    let stored = guarded(&file.path, || format::columns(file))?;
    let mut names: Vec<String> = Vec::new();
    for (number, name) in (1..).zip(stored.names()) {
        let name = match name.trim() {
            "" => format!("(column {number}, without a name)"),
            name => column_name(name),
        };
        let again = names.iter().filter(|it| **it == name).count();
        names.push(if again > 0 { format!("{name} ({})", again + 1) } else { name });
    }
    Ok(names)
}

/// The names of a file's columns as they are written; they may be a person's values, and are never shown.
///
/// # Errors
/// `I24` when the file is damaged.
pub fn raw_column_names(file: &SourceFile) -> Result<Vec<String>> {
    Ok(guarded(&file.path, || format::columns(file))?.names().map(str::to_owned).collect())
}

/// Whether a text that is no instant says that an outage has not ended.
fn is_open_end(text: &str) -> bool {
    const WORDS: [&str; 10] =
        ["-", "n/a", "na", "nat", "none", "open", "ongoing", "active", "infinity", "0"];
    let mut numbers = text.split(|it: char| !it.is_ascii_digit()).take(3);
    WORDS.iter().any(|it| it.eq_ignore_ascii_case(text.trim()))
        || numbers.any(|it| {
            it.starts_with("9999") || ["0000", "0001", "1900", "2099", "2999"].contains(&it)
        })
}

/// The name of a column, masked if it has a long number.
pub fn column_name(name: &str) -> String {
    let digits = name.chars().filter(char::is_ascii_digit).count();
    if digits > 6 { shape(name) } else { name.to_owned() }
}

/// A file whose bytes are not what its name says; `why` is the library's message.
fn damaged(path: &Path, why: &str) -> Error {
    let told = without_values(why);
    Error::input(Code::I24, format!("the file cannot be read to its end: {told}"))
        .at(path.display())
        .allowed("complete CSV or JSON lines (plain, gzip or Zstandard), or complete Parquet")
        .remedy(remedy_for(why))
}

/// What to do about a damaged file. The readers' failures arrive as Arrow errors, which hold only text.
fn remedy_for(why: &str) -> &'static str {
    if why.contains("invalid type: sequence") {
        "write one object per line, without brackets around them: `jq -c '.[]'`"
    } else if why.contains("EOF while parsing an object") {
        "check that each object is on one line (`jq -c .` writes them that way), and that the file is complete"
    } else if why.contains("nested more than") || why.contains("different keys") {
        "export only the fields that the mapping names"
    } else if why.contains("too much memory") {
        "unpack it first (`zstd -d --long=31`), or raise --memory"
    } else if why.contains(delimited::OPEN_QUOTE) {
        "double any quote that is part of a text (\"\"), or set csv = { quote = \"\" } in the mapping if this \
         file does not quote its fields; nothing of this batch was loaded"
    } else {
        "deliver the file again; nothing of this batch was loaded"
    }
}

/// Lets a library read bytes that may be damaged; a panic counts as damage.
fn guarded<T>(path: &Path, read: impl FnOnce() -> Result<T>) -> Result<T> {
    catch_unwind(AssertUnwindSafe(read)).unwrap_or_else(|_| Err(damaged(path, "it is damaged")))
}

/// A library's message without what may be a value of the file, such as an id: everything quoted or
/// bracketed, and every number that is not a line, row or column.
fn without_values(message: &str) -> String {
    let mut words: Vec<&str> = Vec::new();
    for word in message.split_whitespace() {
        if word.contains(['"', '\'', '`', '{', '[', '<', '\u{2018}', '\u{201c}']) {
            words.push("…");
            break;
        }
        let digits = word.chars().filter(char::is_ascii_digit).count();
        let place = words.last().is_some_and(|it| ["line", "row", "column"].contains(it));
        words.push(if digits > 2 && !place { "…" } else { word });
    }
    words.join(" ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_remedy_follows_what_the_libraries_say() {
        let check = |why: &str, part: &str| assert!(remedy_for(why).contains(part), "{why}");
        let json = |text: &str| serde_json::from_str::<BTreeMap<String, u8>>(text).unwrap_err();
        check(&json("[{}]").to_string(), "without brackets");
        check(&json("{").to_string(), "on one line");
        check("Frame requires too much memory for decoding", "unpack it first");
        check(delimited::OPEN_QUOTE, "double any quote");
        check("it is damaged", "deliver the file again");
    }

    #[test]
    fn a_message_keeps_its_places_and_loses_its_values() {
        let check = |message: &str, kept: &str| assert_eq!(without_values(message), kept);
        check("invalid type: string \"447700900123\", at line 10", "invalid type: string …");
        check("expected a map at line 1045 column 124", "expected a map at line 1045 column 124");
        check("cannot read 447700900123 as a number", "cannot read … as a number");
        check("got 'x' in row 3", "got …");
    }
}
