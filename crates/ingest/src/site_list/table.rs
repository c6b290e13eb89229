//! A small table next to a mapping, separated by commas, semicolons or tabs: sites, categories, brands or aliases.

use std::fs;
use std::path::{Path, PathBuf};

use csv::StringRecord;
use error::{Code, Error, Result, io_error};

/// A table with a header.
pub struct Table {
    path: PathBuf,
    header: StringRecord,
    rows: Vec<StringRecord>,
}

/// A line of a table.
pub struct Row<'table> {
    table: &'table Table,
    fields: &'table StringRecord,
    /// Its number; the header is line 1.
    pub line: usize,
}

impl Table {
    /// Reads a whole file.
    ///
    /// # Errors
    /// `I34` when it is no table in UTF-8, a fault when it cannot be read.
    pub fn read(path: &Path) -> Result<Self> {
        let bytes = fs::read(path).map_err(|cause| io_error("read", path, &cause))?;
        let first = bytes.split(|it| *it == b'\n').next().unwrap_or_default();
        let mark = [b',', b';', b'\t'].into_iter().max_by_key(|mark| {
            // Of two that are there equally often, the usual one.
            (first.split(|it| it == mark).count(), *mark == b',')
        });
        let mark = mark.unwrap_or(b',');
        if let Some(line) = stray_quote(&bytes, mark) {
            return Err(Error::input(
                Code::I34,
                format!("line {line}: a quote opens, and does not close in its own field"),
            )
            .at(path.display())
            .allowed("quotes around a whole field, and doubled inside it")
            .remedy("remove or close the quote; if it is right, write its field on one line"));
        }
        let mut reader = csv::ReaderBuilder::new().delimiter(mark).from_reader(&bytes[..]);
        let wrong = |cause: csv::Error| {
            let allowed = "a table in UTF-8, with a header and as many fields in each line";
            Error::input(Code::I34, cause.to_string()).at(path.display()).allowed(allowed)
        };
        let header = reader.headers().map_err(wrong)?.clone();
        let rows = reader.records().collect::<Result<_, _>>().map_err(wrong)?;
        Ok(Self { path: path.to_owned(), header, rows })
    }

    /// An error about the table as a whole.
    #[must_use]
    pub fn wrong(&self, what: String) -> Error {
        Error::input(Code::I34, what).at(self.path.display())
    }

    /// The position of a column, if the table has it.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<usize> {
        self.header.iter().position(|it| it == name)
    }

    /// The position of a column that must be there.
    ///
    /// # Errors
    /// `I34` with the columns that there are.
    pub fn column(&self, name: &str) -> Result<usize> {
        self.find(name).ok_or_else(|| {
            self.wrong(format!("the list has no column `{name}`"))
                .allowed(error::choices(name, self.header.iter()))
        })
    }

    /// The lines below the header.
    pub fn rows(&self) -> impl Iterator<Item = Row<'_>> {
        (2..).zip(&self.rows).map(|(line, fields)| Row { table: self, fields, line })
    }
}

/// The first line with a quote that never closes, or that encloses the following rows: the parser accepts both.
fn stray_quote(bytes: &[u8], mark: u8) -> Option<u64> {
    // A last row of our own, which an open quote swallows.
    let bytes = [bytes, b"\n\0"].concat();
    let mut builder = csv::ReaderBuilder::new();
    let reader = builder.delimiter(mark).has_headers(false).flexible(true).from_reader(&bytes[..]);
    let mut width = None;
    let stray = reader.into_byte_records().map_while(Result::ok).find(|row| {
        let width = *width.get_or_insert(row.len());
        row.iter().filter(|it| it.contains(&b'\n') || it.contains(&b'\r')).any(|field| {
            field.ends_with(b"\0")
                || row.len() != width
                || field.split(|it| *it == mark).count() >= width
        })
    })?;
    // A row's position is before the second half of a CR LF.
    let at = stray.position()?;
    Some(at.line() + u64::from(bytes.get(usize::try_from(at.byte()).ok()?) == Some(&b'\n')))
}

impl Row<'_> {
    /// A field, trimmed and on one line.
    #[must_use]
    pub fn text(&self, column: usize) -> String {
        self.fields.get(column).unwrap_or_default().trim().replace(['\n', '\r'], " ")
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
    fn a_quote_that_swallows_sites_is_found() {
        for (rows, line) in [
            ("a,no,\"A shop|b,yes,B|", Some(2)),
            ("a,no,A|b,no,\"B|c,yes,\"C|d,no,D", Some(3)),
            ("a,no,\"A|b,yes,B 12\"|", Some(2)),
            ("\"a,no,A|b,yes,B\"|", Some(2)),
            ("a,no,A|b,yes,\"B", Some(3)),
            ("a,no,\"A, B, C\"|b,yes,\"two|lines\"|c,no,12\" records|", None),
        ] {
            for end in ["\n", "\r\n"] {
                let text = format!("domain,sensitive,name|{rows}").replace('|', end);
                assert_eq!(super::stray_quote(text.as_bytes(), b','), line, "{text}");
            }
        }
    }
}
