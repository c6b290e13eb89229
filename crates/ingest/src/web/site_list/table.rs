//! A small table next to a mapping, as CSV or XLSX: sites, categories, brands or aliases.
//!
//! The reader of data files reads it, in the layout that its first lines show. Any line that is no row refuses it.

use std::fs;
use std::io::Read;
use std::path::{Path, PathBuf};

use encoding_rs::UTF_8;
use error::{Code, Error, Result, io_error};
use vault::visit::SITES_MAX;

use crate::mapping::CsvOptions;
use crate::readers::rows::delimited::{Delimited, OPEN_QUOTE};
use crate::readers::rows::workbook::Workbook;
use crate::readers::rows::{layout, spaced};
use crate::record::characters::is_same_word;
use crate::sources::file_format::{Packing, unmarked};

/// 64 MB: a hundred times the longest list of sites.
const BYTES_MOST: u64 = 64_000_000;

/// Four lines for each site of the longest list, which leaves room for its hosts and brands.
const ROWS_MOST: usize = 4 * SITES_MAX;

/// Each field takes some dozens of bytes in memory, however short it is.
const FIELDS_MOST: usize = 8 * ROWS_MOST;

/// The fields of a row, and the number of its line in the file.
type Numbered = (usize, Vec<String>);

/// A table with a header.
pub struct Table {
    path: PathBuf,
    header: Vec<String>,
    rows: Vec<Numbered>,
}

/// A line of a table.
pub struct Row<'table> {
    table: &'table Table,
    fields: &'table [String],
    /// Its number in the file, from 1.
    pub line: usize,
}

impl Table {
    /// Reads a whole file, whose header has these `names` among others.
    ///
    /// # Errors
    /// `I34` when it is no table in Unicode, a fault when it cannot be read.
    pub fn read(path: &Path, names: &[&str]) -> Result<Self> {
        let mut rows = rows(&text(path)?, names).map_err(|it| it.at(path.display()))?.into_iter();
        let header =
            rows.next().unwrap_or_default().1.iter().map(|it| it.trim().to_owned()).collect();
        Ok(Self { path: path.to_owned(), header, rows: rows.collect() })
    }

    /// An error about the table as a whole.
    #[must_use]
    pub fn wrong(&self, what: String) -> Error {
        Error::input(Code::I34, what).at(self.path.display())
    }

    /// The position of a column, if the table has it.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        let in_any_case = || self.header.iter().position(|it| is_same_word(it, name));
        self.header.iter().position(|it| it == name).or_else(in_any_case)
    }

    /// The position of a column that must be there.
    ///
    /// # Errors
    /// `I34` with the columns that there are.
    pub fn column(&self, name: &str) -> Result<usize> {
        if self.header.iter().filter(|it| *it == name).count() > 1 {
            return Err(self.wrong(format!("the list has two columns `{name}`")).allowed("one"));
        }
        self.find(name).ok_or_else(|| {
            self.wrong(format!("the list has no column `{name}`"))
                .allowed(error::choices(name, self.header.iter().map(String::as_str)))
        })
    }

    /// The lines below the header.
    pub fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        self.rows.iter().map(|(line, fields)| Row { table: self, fields, line: *line })
    }
}

/// The text of a file next to a mapping, or of its only sheet; every line ends with LF.
///
/// # Errors
/// `I34` when it is too large or damaged, a fault when it cannot be read.
pub fn text(path: &Path) -> Result<String> {
    let unread = |cause| io_error("read", path, &cause);
    let wrong = |what: &str| {
        Error::input(Code::I34, format!("the list cannot be read: {what}"))
            .at(path.display())
            .allowed("text, or XLSX with one visible sheet, of at most 64 MB")
    };
    if fs::metadata(path).map_err(unread)?.len() > BYTES_MOST {
        return Err(wrong("it is too large"));
    }
    let mut bytes = fs::read(path).map_err(unread)?;
    if Packing::of(&bytes) == Packing::Gzip {
        let packed = std::mem::take(&mut bytes);
        let mut unpacked = flate2::read::MultiGzDecoder::new(&packed[..]).take(BYTES_MOST + 1);
        unpacked.read_to_end(&mut bytes).map_err(|cause| wrong(&cause.to_string()))?;
        if unpacked.limit() == 0 {
            return Err(wrong("it is too large"));
        }
    }
    if Packing::of(&bytes) != Packing::Plain {
        return Workbook::open(&bytes)
            .and_then(|mut it| it.text(None, '.'))
            .map_err(|it| wrong(&it));
    }
    let text = unmarked(&bytes).unwrap_or(UTF_8).decode(&bytes).0;
    Ok(text.replace("\r\n", "\n").replace('\r', "\n") + "\n")
}

/// The header and the rows that have a value.
fn rows(text: &str, names: &[&str]) -> Result<Vec<Numbered>> {
    let is_known = |field: &str| names.iter().any(|it| is_same_word(it, field));
    let known = |fields: &[&str]| fields.iter().filter(|it| is_known(it)).count();
    let first = &text[..text.floor_char_boundary(1 << 18)];
    let options = CsvOptions { escape: None, ..layout::detect(first, &known) };
    let mut bytes = Vec::new();
    spaced::without_blanks(Box::new(std::io::Cursor::new(text.to_owned())), &options)
        .and_then(|mut it| it.read_to_end(&mut bytes))
        .map_err(|cause| Error::input(Code::I34, cause.to_string()))?;
    let mut reader = Delimited::of_fields(bytes.as_slice(), &options);
    let (mut all, mut line, mut counted) = (Vec::<Numbered>::new(), 1, 0);
    reader.skip_lines(options.skip).map_err(|cause| Error::input(Code::I34, cause.to_string()))?;
    let mut fields_kept = 0;
    loop {
        let blank = reader.rest().iter().take_while(|it| **it == b'\n').count();
        let start = bytes.len() - reader.rest().len() + blank;
        line += memchr::memchr_iter(b'\n', &bytes[counted..start]).count();
        counted = start;
        let wrong = |what: &str| Error::input(Code::I34, format!("line {line}: {what}"));
        let stray = || {
            wrong("a quote opens, and does not close in its own field")
                .allowed("quotes around a whole field, and doubled inside it")
                .remedy("remove or close the quote; if it is right, write its field on one line")
        };
        let fields: Vec<String> = match reader.next_fields() {
            Ok(Some(fields)) => {
                fields.into_iter().map(|it| String::from_utf8_lossy(it).into()).collect()
            }
            Ok(None) => return Ok(all),
            Err(cause) if cause.to_string().contains(OPEN_QUOTE) => return Err(stray()),
            Err(_) => return Err(wrong("it is too long, or a quote never closes")),
        };
        let header = all.first().map_or(&fields, |it| &it.1);
        let filled = |all: &[String]| {
            all.iter().rposition(|it| !it.trim().is_empty()).map_or(0, |it| it + 1)
        };
        let is_whole = fields.len() >= filled(header) && filled(&fields) <= header.len();
        let holds_rows =
            |it: &String| !is_whole || it.split(options.delimiter).count() >= filled(header);
        if fields.iter().any(|it| it.contains('\n') && holds_rows(it)) {
            return Err(stray());
        } else if fields.iter().any(|it| it.contains(char::REPLACEMENT_CHARACTER)) {
            return Err(wrong("it is not in UTF-8, or a cell shows an error")
                .remedy("save the list in UTF-8"));
        } else if let Some(control) = fields.iter().find_map(|field| control_in(field)) {
            let what = format!("it has the control character U+{:04X}", u32::from(control));
            return Err(wrong(&what).remedy("remove that character, which editors may not show"));
        } else if filled(&fields) > 0 && !is_whole {
            let what = format!("it has {} fields, and the header {}", fields.len(), header.len());
            return Err(wrong(&what).allowed("as many fields in each line"));
        } else if filled(&fields) > 0 {
            fields_kept += fields.len();
            if all.len() > ROWS_MOST || fields_kept > FIELDS_MOST {
                return Err(Error::input(Code::I46, "the list is too long")
                    .allowed(format!(
                        "{SITES_MAX} sites, in at most {ROWS_MOST} lines and {FIELDS_MOST} fields"
                    ))
                    .remedy("keep the most visited sites, and only the columns that are used"));
            }
            all.push((line, fields));
            // Below the header, a sensitive site must not be lost as a comment.
            reader.keep_marked_rows();
        }
    }
}

/// The first control character that is no blank. Names are published, and PostgreSQL and XML cannot hold a NUL.
fn control_in(field: &str) -> Option<char> {
    field.chars().find(|letter| letter.is_ascii_control() && !letter.is_whitespace())
}

impl Row<'_> {
    /// A field, trimmed and on one line.
    #[must_use]
    pub fn text(&self, column: usize) -> String {
        self.fields.get(column).map_or("", |it| it.trim()).replace('\n', " ")
    }

    /// A field, if its column is there and it is not empty.
    #[must_use]
    pub fn filled(&self, column: Option<usize>) -> Option<String> {
        column.map(|it| self.text(it)).filter(|it| !it.is_empty())
    }

    /// An error about this line.
    #[must_use]
    pub fn wrong(&self, what: &str) -> Error {
        self.table.wrong(format!("line {}: {what}", self.line))
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_list_that_is_too_long_is_refused_before_its_end() {
        let text = format!("site\n{}\"never closed\n", "a.example\n".repeat(super::ROWS_MOST + 1));
        assert_eq!(super::rows(&text, &["site"]).unwrap_err().code(), "I46");
    }

    #[test]
    fn a_control_character_in_a_name_is_refused_with_its_line() {
        let text = "site,name\na.example,A\tshop\nb.example,B\0shop\n";
        let refusal = super::rows(text, &["site"]).unwrap_err();
        assert_eq!(refusal.what(), "line 3: it has the control character U+0000");
    }

    #[test]
    fn a_quote_that_swallows_sites_is_found() {
        for (rows, line) in [
            ("a,no,\"A shop|b,yes,B|", Some(2)),
            ("a,no,A|b,no,\"B|c,yes,\"C|d,no,D", Some(3)),
            ("a,no,\"A|b,yes,B 12\"|", Some(2)),
            ("\"a,no,A|b,yes,B\"|", Some(2)),
            ("a,no,A|b,yes,\"B", Some(3)),
            ("a,no,\"A, B, C\"|b,yes,\"two|lines\"|c,no,12\" records|", None),
        ] {
            let text = format!("domain,sensitive,name|{rows}|").replace('|', "\n");
            let error = super::rows(&text, &["domain"]).err().map(|it| it.what().to_owned());
            let expected =
                |it| format!("line {it}: a quote opens, and does not close in its own field");
            assert_eq!(error, line.map(expected), "{text}");
        }
    }
}
