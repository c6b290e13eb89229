//! Rows of CSV: `csv-core` splits them, and this module detects the errors that it would silently accept.
//!
//! A row with the wrong number of fields is malformed, and is counted. A quote that never closes or that swallows the
//! following rows fails the file with its location, as does a second header with different columns.
//! Guarantee: memory holds one row and one batch, each of a limited length.

use std::io::BufRead;
use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, RecordBatchOptions, StringArray};
use arrow::buffer::{Buffer, NullBuffer, OffsetBuffer, ScalarBuffer};
use arrow::datatypes::SchemaRef;
use arrow::error::ArrowError;
use csv_core::{ReadRecordResult, Reader, ReaderBuilder};

use super::{Batch, comments};
use crate::mapping::CsvOptions;

/// 1 MB: the longest row; 64 MB for files with outlines of places.
pub const ROW_MOST: usize = 1_000_000;

/// How the message about a stray quote begins.
pub const OPEN_QUOTE: &str = "a quote opens";

/// 8 MB: a batch ends earlier when its values are long.
const BATCH_MOST: usize = 8_000_000;

/// The rows of a file.
pub struct Delimited<R> {
    reader: Reader,
    input: R,
    delimiter: u8,
    /// The columns to read, by number, in their order.
    wanted: Vec<usize>,
    schema: SchemaRef,
    names: Vec<String>,
    /// Names of all columns; those at the end that have none may be missing.
    width: std::ops::RangeInclusive<usize>,
    rows_most: usize,
    row_most: usize,
    comment: Option<u8>,
    /// Whether a row that begins like a comment is read, and what is left to parse of such a line.
    keeps_marked_rows: bool,
    marked: Vec<u8>,
    /// Rows at the end that are not data, and the last ones read, which may be those.
    footer: usize,
    held: Option<Batch>,
    /// The row that is being read: its fields without quotes, and where each ends.
    fields: Vec<u8>,
    ends: Vec<usize>,
    /// The number of the row, from 1; that of the header is 0.
    row: u64,
    done: bool,
}

/// What is read of a file.
#[derive(Clone)]
pub struct Extent {
    /// The columns to read, by number, ascending.
    pub wanted: Vec<usize>,
    /// Those columns alone.
    pub schema: SchemaRef,
    /// The names of all columns, when the file has them: a line that repeats them is not a row.
    pub names: Vec<String>,
    /// How many fields a row may have.
    pub width: std::ops::RangeInclusive<usize>,
    /// The longest batch, rows.
    pub rows_most: usize,
    /// The longest row, bytes.
    pub row_most: usize,
}

/// The parser that a mapping asks for.
fn parser(options: &CsvOptions) -> Reader {
    let byte = |it: char| u8::try_from(it).unwrap_or(b',');
    let mut builder = ReaderBuilder::new();
    builder.delimiter(byte(options.delimiter));
    builder.escape(options.escape.map(byte));
    match options.quote {
        Some(quote) => builder.quote(byte(quote)),
        None => builder.quoting(false),
    };
    builder.build()
}

/// The fields of the first row; none when there is no row.
///
/// # Errors
/// What is wrong with it, without quoting it.
pub fn first_row(input: impl BufRead, options: &CsvOptions) -> Result<Vec<String>, ArrowError> {
    let mut rows = Delimited::of_fields(input, options);
    rows.skip_lines(options.skip)?;
    let fields = rows.next_fields()?.unwrap_or_default();
    Ok(fields.into_iter().map(|it| String::from_utf8_lossy(it).into_owned()).collect())
}

impl<R: BufRead> Delimited<R> {
    /// Reads `input` from its current position.
    pub fn new(input: R, options: &CsvOptions, extent: Extent) -> Self {
        let Extent { wanted, schema, names, width, rows_most, row_most } = extent;
        Self {
            reader: parser(options),
            input,
            delimiter: u8::try_from(options.delimiter).unwrap_or(b','),
            wanted,
            schema,
            names,
            width,
            rows_most,
            row_most,
            comment: options.comment.and_then(|it| u8::try_from(it).ok()),
            keeps_marked_rows: false,
            marked: Vec::new(),
            footer: options.footer,
            held: None,
            fields: vec![0; 4_096],
            ends: vec![0; 64],
            row: 0,
            done: false,
        }
    }

    /// Reads `input` field by field, with [`Self::next_fields`].
    pub fn of_fields(input: R, options: &CsvOptions) -> Self {
        let extent = Extent {
            wanted: Vec::new(),
            schema: Arc::new(arrow::datatypes::Schema::empty()),
            names: Vec::new(),
            width: 0..=usize::MAX,
            rows_most: 1,
            row_most: ROW_MOST,
        };
        Self::new(input, options, extent)
    }

    /// The fields of the next row, if there is one. The first row says how wide the others should be.
    ///
    /// # Errors
    /// What is wrong with it, without quoting it.
    pub fn next_fields(&mut self) -> Result<Option<Vec<&[u8]>>, ArrowError> {
        if !self.next_row()? {
            return Ok(None);
        }
        if self.row == 1 {
            self.width = self.ends.len()..=self.ends.len();
        }
        Ok(Some((0..self.ends.len()).map(|it| self.field(it)).collect()))
    }

    /// What has not been read yet.
    pub const fn rest(&self) -> &R {
        &self.input
    }

    /// Skips lines, which end with LF, CR or both; returns their text.
    ///
    /// # Errors
    /// An error of the source, or lines that are longer than a row may be.
    pub fn skip_lines(&mut self, lines: usize) -> Result<Vec<u8>, ArrowError> {
        let (mut passed, mut left) = (Vec::new(), lines);
        while left > 0 {
            let input = self.input.fill_buf()?;
            let end = memchr::memchr2(b'\n', b'\r', input);
            let length = end.map_or(input.len(), |it| it + 1);
            if length == 0 {
                break;
            }
            passed.extend_from_slice(&input[..length]);
            self.input.consume(length);
            if passed.len() > self.row_most {
                return Err(self.wrong("there are too many bytes in a title or comment"));
            }
            if passed.ends_with(b"\r") && self.input.fill_buf()?.starts_with(b"\n") {
                passed.push(b'\n');
                self.input.consume(1);
            }
            left -= usize::from(end.is_some());
        }
        Ok(passed)
    }

    /// Skips a row, such as the header.
    ///
    /// # Errors
    /// As [`Self::next_row`].
    pub fn skip_row(&mut self) -> Result<(), ArrowError> {
        self.next_row()?;
        self.row = 0;
        Ok(())
    }

    /// From here on, reads a row even if it begins with the mark of a comment.
    pub fn keep_marked_rows(&mut self) {
        self.keeps_marked_rows = true;
    }

    /// Passes over the comments and empty lines before a row.
    fn skip_comments(&mut self, mark: u8) -> Result<(), ArrowError> {
        while self.marked.is_empty() {
            match self.input.fill_buf()? {
                [b'\r' | b'\n', ..] => self.input.consume(1),
                [first, ..] if *first == mark => {
                    let line = self.skip_lines(1)?;
                    let (text, width) = (String::from_utf8_lossy(&line), *self.width.start());
                    if self.keeps_marked_rows
                        && comments::is_row(&text, self.delimiter.into(), width)
                    {
                        self.marked = line;
                    }
                }
                _ => break,
            }
        }
        Ok(())
    }

    fn wrong(&self, what: &str) -> ArrowError {
        ArrowError::CsvError(format!("{what} in row {}", self.row))
    }

    /// Reads the next row into `fields` and `ends`; whether there was one.
    fn next_row(&mut self) -> Result<bool, ArrowError> {
        if let Some(mark) = self.comment {
            // The parser ends a row at the first half of CR LF.
            if self.marked == b"\n" {
                self.marked.clear();
            }
            self.skip_comments(mark)?;
        }
        let (mut filled, mut count) = (0, 0);
        let mut is_begun = false;
        self.row += 1;
        // Capacity for as many fields as the row before had, and one more.
        self.ends.push(0);
        loop {
            let input = if self.marked.is_empty() { self.input.fill_buf()? } else { &self.marked };
            let is_end = input.is_empty();
            if is_end && !is_begun {
                return Ok(false);
            }
            // A last line without its end is a row all the same; inside quotes this ends nothing.
            let input = if is_end { b"\n" } else { input };
            let (result, read, written, ended) =
                self.reader.read_record(input, &mut self.fields[filled..], &mut self.ends[count..]);
            is_begun |= input[..read].iter().any(|it| !matches!(it, b'\n' | b'\r'));
            filled += written;
            count += ended;
            if !self.marked.is_empty() {
                self.marked.drain(..read);
            } else if !is_end {
                self.input.consume(read);
            }
            match result {
                ReadRecordResult::Record => break,
                ReadRecordResult::InputEmpty if is_end => {
                    return Err(self.wrong(&format!("{OPEN_QUOTE} and never closes")));
                }
                ReadRecordResult::InputEmpty => {}
                ReadRecordResult::OutputFull if self.fields.len() >= self.row_most => {
                    return Err(self.wrong(
                        "there are too many bytes (a quote that never closes, or no line ends)",
                    ));
                }
                ReadRecordResult::OutputFull => {
                    self.fields.resize((2 * self.fields.len()).min(self.row_most), 0);
                }
                ReadRecordResult::OutputEndsFull if self.ends.len() >= 1 << 14 => {
                    return Err(self.wrong("there are too many fields"));
                }
                ReadRecordResult::OutputEndsFull => self.ends.resize(2 * self.ends.len(), 0),
                ReadRecordResult::End => return Ok(false),
            }
        }
        self.ends.truncate(count);
        if memchr::memchr2(b'\n', b'\r', &self.fields[..filled]).is_some() {
            self.check_lines()?;
        }
        Ok(true)
    }

    fn field(&self, number: usize) -> &[u8] {
        let end = |at: usize| self.ends.get(at).copied().unwrap_or_default();
        let start = number.checked_sub(1).map_or(0, end);
        self.fields.get(start..end(number)).unwrap_or_default()
    }

    /// A field of several lines may be an address; one whose parts look like the columns that would follow has a quote
    /// too many.
    fn check_lines(&self) -> Result<(), ArrowError> {
        if (0..self.ends.len()).any(|it| self.holds_rows(it)) {
            return Err(self.wrong(&format!("{OPEN_QUOTE} and encloses the following rows")));
        }
        Ok(())
    }

    /// Whether a field of several lines, split at its delimiters, has values such as the row itself has there.
    fn holds_rows(&self, number: usize) -> bool {
        let field = self.field(number);
        let marks = memchr::memchr_iter(self.delimiter, field).count();
        let is_end = |it: &u8| matches!(it, b'\n' | b'\r');
        if !field.iter().any(is_end) || marks + 1 < *self.width.start() {
            return false;
        }
        let (mut alike, mut other) = (0, 0);
        for (line, first) in
            field.split(is_end).zip([number].into_iter().chain(std::iter::repeat(0)))
        {
            for (part, at) in line.split(|it| *it == self.delimiter).zip(first..) {
                let own = self.field(at);
                if at == number || part.is_empty() || own.is_empty() {
                    continue;
                }
                if are_numbers(part, own) {
                    // Nothing but the same column of another row has as long a number there.
                    return true;
                }
                if are_alike(part, own) {
                    alike += 1;
                } else {
                    other += 1;
                }
            }
        }
        // Having nothing to compare with does not prove that the field is valid.
        alike >= other
    }

    /// Whether the row is the header again, as in files that were joined.
    fn repeats_header(&self) -> bool {
        let named = |at: usize, name: &String| self.field(at) == name.as_bytes();
        self.names.first().is_some_and(|it| named(0, it))
            && self.names.iter().enumerate().all(|(at, name)| named(at, name))
    }

    /// Refuses a header that comes again with other columns, or in another order: rows after it would be misread.
    fn check_names(&self) -> Result<(), ArrowError> {
        let is_name = |at: usize| self.names.iter().any(|it| it.as_bytes() == self.field(at));
        if self.field(0).is_empty() || !is_name(0) || self.repeats_header() {
            return Ok(());
        }
        let named = (0..self.ends.len()).filter(|it| is_name(*it)).count();
        if named > 1 && 2 * named > self.ends.len() {
            return Err(self.wrong("the header is repeated with its columns in a different order"));
        }
        Ok(())
    }

    /// Whether the row that was read has its fields: empty ones after the last column are ignored.
    fn is_whole(&self) -> bool {
        let most = *self.width.end();
        self.ends.len() >= *self.width.start()
            && !self.repeats_header()
            && (most..self.ends.len()).all(|it| self.field(it).is_empty())
    }

    fn batch(&mut self) -> Result<Option<Batch>, ArrowError> {
        let mut columns: Vec<Texts> = self.wanted.iter().map(|_| Texts::default()).collect();
        let (mut rows, mut bytes) = (0, 0);
        let (mut malformed, mut empty) = (Vec::new(), Vec::new());
        while rows < self.rows_most && bytes < BATCH_MOST {
            if !self.next_row()? {
                self.done = true;
                break;
            }
            self.check_names()?;
            let length = self.ends.last().copied().unwrap_or_default();
            let is_empty = self.fields[..length].iter().all(u8::is_ascii_whitespace);
            let is_whole = !is_empty && self.is_whole();
            if is_empty {
                empty.push(rows);
            } else if !is_whole {
                malformed.push(rows);
            }
            for (column, number) in columns.iter_mut().zip(&self.wanted) {
                let field = if is_whole { self.field(*number) } else { &[] };
                bytes += field.len();
                column.push(field)?;
            }
            rows += 1;
        }
        if rows == 0 {
            return Ok(None);
        }
        let columns: Vec<ArrayRef> =
            columns.into_iter().map(Texts::finish).collect::<Result<_, _>>()?;
        let count = RecordBatchOptions::new().with_row_count(Some(rows));
        let rows = RecordBatch::try_new_with_options(Arc::clone(&self.schema), columns, &count)?;
        Ok(Some(Batch { rows, malformed, empty, passed: None }))
    }
}

impl<R: BufRead> Iterator for Delimited<R> {
    type Item = Result<Batch, ArrowError>;

    fn next(&mut self) -> Option<Self::Item> {
        while !self.done {
            let batch = self.batch();
            self.done |= batch.is_err();
            let Some(batch) = batch.transpose() else { break };
            let batch = match batch {
                // The last rows may be the footer, until more rows have come.
                Ok(batch) if self.footer > 0 => batch.behind(self.held.take()),
                batch => return Some(batch),
            };
            match batch.map(|it| it.split(self.footer)) {
                Ok((rows, held)) => {
                    self.held = Some(held);
                    if rows.rows.num_rows() > 0 {
                        return Some(Ok(rows));
                    }
                }
                Err(cause) => return Some(Err(cause)),
            }
        }
        self.held.take().map(|it| Ok(Batch { passed: Some("footer"), ..it }))
    }
}

/// Whether two values may belong to one column: of about the same length, and both with digits, letters and blanks or
/// without.
fn are_alike(one: &[u8], other: &[u8]) -> bool {
    let kinds = |text: &[u8]| {
        let has = |is: fn(&u8) -> bool| text.iter().any(is);
        (has(u8::is_ascii_digit), has(u8::is_ascii_alphabetic), has(|it| *it == b' '))
    };
    let (short, long) = (one.len().min(other.len()), one.len().max(other.len()));
    kinds(one) == kinds(other) && long <= 2 * short
}

/// Whether two values are long numbers of about the same length, as ids are.
fn are_numbers(one: &[u8], other: &[u8]) -> bool {
    let is_number = |it: &[u8]| it.len() >= 7 && it.iter().all(u8::is_ascii_digit);
    is_number(one) && is_number(other) && one.len().abs_diff(other.len()) <= 1
}

/// A column of texts that grows; an empty one is null.
struct Texts {
    bytes: Vec<u8>,
    ends: Vec<i32>,
    there: Vec<bool>,
}

impl Default for Texts {
    fn default() -> Self {
        Self { bytes: Vec::new(), ends: vec![0], there: Vec::new() }
    }
}

impl Texts {
    fn push(&mut self, text: &[u8]) -> Result<(), ArrowError> {
        self.bytes.extend_from_slice(text);
        let end = i32::try_from(self.bytes.len());
        self.ends.push(end.map_err(|_| ArrowError::CsvError("a column is too long".to_owned()))?);
        self.there.push(!text.is_empty());
        Ok(())
    }

    fn finish(self) -> Result<ArrayRef, ArrowError> {
        let nulls = NullBuffer::from(self.there);
        if std::str::from_utf8(&self.bytes).is_ok() {
            let ends = OffsetBuffer::new(ScalarBuffer::from(self.ends));
            let texts = StringArray::try_new(ends, Buffer::from_vec(self.bytes), Some(nulls))?;
            return Ok(Arc::new(texts));
        }
        // Texts of another encoding than the mapping says: what is garbled shows it.
        let texts = self.ends.windows(2).zip(nulls.iter()).map(|(ends, there)| {
            let at = |it: i32| usize::try_from(it).unwrap_or_default();
            let text = self.bytes.get(at(ends[0])..at(ends[1])).filter(|_| there);
            text.map(String::from_utf8_lossy)
        });
        Ok(Arc::new(texts.collect::<StringArray>()))
    }
}
