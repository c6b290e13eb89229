//! A sheet of an XLSX workbook as CSV, a line for each of its rows, so that it is read as any other table.
//!
//! A cell gives its value, not its display: numbers in full, and dates and times as ISO 8601 has them.

mod parts;

use std::cell::Cell;
use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use calamine::{DataRef, ExcelDateTime, Reader, SheetType, SheetVisible, Xlsx};

use parts::CheckedParts;

/// 256 MB: the most bytes of a workbook, of each part that is unpacked, and of a sheet as CSV.
pub const BYTES_MOST: usize = 256_000_000;

/// The rows and the columns that a sheet can have (ECMA-376).
const SIZE_MOST: (u32, u32) = (1 << 20, 1 << 14);

const LARGE: &str = "it unpacks to more than 256 MB";

/// An open workbook. Errors complete "the workbook cannot be read: ", and hold no value of a cell.
pub struct Workbook<'bytes> {
    book: Xlsx<CheckedParts<'bytes>>,
    is_too_large: Rc<Cell<bool>>,
    /// Whether a date has a time even where its whole column is at midnight.
    pub has_instants: bool,
    /// How many rows of a sheet are read.
    pub rows_most: usize,
}

/// Lets the library read what may be damaged; its own messages may quote cells.
fn guarded<T, E>(read: impl FnOnce() -> Result<T, E>) -> Result<T, String> {
    let read = catch_unwind(AssertUnwindSafe(read)).ok().and_then(Result::ok);
    read.ok_or_else(|| "it is damaged, has a password, or is not XLSX".to_owned())
}

fn or_too_large(cause: String, is_too_large: &Cell<bool>) -> String {
    if is_too_large.get() { LARGE.to_owned() } else { cause }
}

impl<'bytes> Workbook<'bytes> {
    /// Opens a workbook that keeps the limits.
    pub fn open(bytes: &'bytes [u8]) -> Result<Self, String> {
        let parts = guarded(|| CheckedParts::new(bytes))?;
        let is_too_large = Rc::clone(&parts.is_too_large);
        let book = guarded(|| Xlsx::new(parts)).map_err(|it| or_too_large(it, &is_too_large))?;
        Ok(Self { book, is_too_large, has_instants: false, rows_most: usize::MAX })
    }

    /// The names of all sheets, of which none is read for this.
    pub fn names(&self) -> Vec<String> {
        self.book.sheet_names()
    }

    /// The names of the visible sheets that have a value.
    pub fn sheets(&mut self) -> Result<Vec<String>, String> {
        let mut names = Vec::new();
        for sheet in self.book.sheets_metadata().to_vec() {
            let has_value = || {
                let mut cells = self.book.worksheet_cells_reader(&sheet.name)?;
                while let Some(cell) = cells.next_cell()? {
                    if *cell.get_value() != DataRef::Empty {
                        return Ok(true);
                    }
                }
                Ok::<_, calamine::XlsxError>(false)
            };
            let is_seen =
                sheet.typ == SheetType::WorkSheet && sheet.visible == SheetVisible::Visible;
            if is_seen && guarded(has_value).map_err(|it| or_too_large(it, &self.is_too_large))? {
                names.push(sheet.name);
            }
        }
        Ok(names)
    }

    /// The sheet of this name, or the only one, with `decimal` before fractions.
    pub fn text(&mut self, sheet: Option<&str>, decimal: char) -> Result<String, String> {
        let names = if sheet.is_some() { self.names() } else { self.sheets()? };
        let has_instants = self.has_instants;
        let name = match (sheet, names.as_slice()) {
            (None, []) => return Ok(String::new()),
            (None, [only]) => only,
            (Some(name), _) if names.iter().any(|it| it == name) => name,
            (None, _) => return Err(format!("it has several sheets: {:.300}", names.join(", "))),
            (Some(name), _) => {
                return Err(format!("it has no sheet `{name}`, but {:.300}", names.join(", ")));
            }
        };
        // The first pass finds the width, and the columns in which midnight is a time rather than a date.
        let (mut width, mut timed) = (0, BTreeSet::new());
        self.each(name, &mut |(_, column), value| {
            width = width.max(column + 1);
            if matches!(value, DataRef::DateTime(it) if it.as_f64().fract() != 0.0) {
                timed.insert(column);
            }
            Ok(())
        })?;
        let (mut text, mut last) = (String::new(), None);
        let repeat =
            |text: &mut String, mark: char, count: u32| text.extend((0..count).map(|_| mark));
        self.each(name, &mut |(row, column), value| {
            let (from_row, mut from_column) = last.unwrap_or((0, 0));
            if last.is_some_and(|it| (row, column) <= it) {
                return Err("its cells are out of order".to_owned());
            }
            if row > from_row {
                repeat(&mut text, ',', last.map_or(0, |it| width - 1 - it.1));
                repeat(&mut text, '\n', row - from_row);
                from_column = 0;
            }
            repeat(&mut text, ',', column - from_column);
            text += &field(value, has_instants || timed.contains(&column), decimal);
            last = Some((row, column));
            if text.len() > BYTES_MOST { Err(LARGE.to_owned()) } else { Ok(()) }
        })?;
        repeat(&mut text, ',', last.map_or(0, |it| width - 1 - it.1));
        Ok(text + "\n")
    }

    /// Gives each cell with a value to `take`, with its row and column from 0.
    fn each(&mut self, sheet: &str, take: &mut Take<'_>) -> Result<(), String> {
        let book = &mut self.book;
        let mut cells = guarded(move || book.worksheet_cells_reader(sheet))
            .map_err(|it| or_too_large(it, &self.is_too_large))?;
        while let Some(cell) = guarded(|| cells.next_cell_with_formula_metadata())? {
            let (row, column) = cell.pos;
            if row >= SIZE_MOST.0 || column >= SIZE_MOST.1 {
                return Err("a cell lies outside its sheet".to_owned());
            }
            if usize::try_from(row).is_ok_and(|it| it >= self.rows_most) {
                break;
            }
            match cell.value {
                DataRef::Empty if cell.formula.is_some() => {
                    return Err(format!("a formula in row {} has never been calculated", row + 1));
                }
                DataRef::Empty => {}
                value => take(cell.pos, &value)?,
            }
        }
        Ok(())
    }
}

type Take<'own> = dyn FnMut((u32, u32), &DataRef<'_>) -> Result<(), String> + 'own;

/// A cell as a field of CSV on one line.
fn field(value: &DataRef<'_>, has_time: bool, decimal: char) -> String {
    let text = match value {
        DataRef::Int(number) => number.to_string(),
        // A spreadsheet keeps 15 digits, so a longer id must not look whole.
        DataRef::Float(number) if number.abs() >= 1e15 => format!("{number:.1e}"),
        DataRef::Float(number) => {
            let kept: f64 = format!("{number:.14e}").parse().unwrap_or(*number);
            kept.to_string().replace('.', decimal.encode_utf8(&mut [0; 4]))
        }
        DataRef::String(text) | DataRef::DateTimeIso(text) | DataRef::DurationIso(text) => {
            text.clone()
        }
        DataRef::SharedString(text) => (*text).to_owned(),
        DataRef::Bool(flag) => flag.to_string(),
        DataRef::DateTime(at) => moment(at, has_time),
        // Unreadable in every kind of column.
        DataRef::Error(cause) => format!("{cause}{}", char::REPLACEMENT_CHARACTER),
        DataRef::Empty => String::new(),
    };
    format!("\"{}\"", text.replace('"', "\"\"").replace(['\n', '\r'], " "))
}

/// A date, a date with its time, or hours alone.
fn moment(at: &ExcelDateTime, has_time: bool) -> String {
    if at.is_duration() || at.as_f64() < 1.0 {
        let seconds = (at.as_f64() * 86_400.0).round();
        let [hours, minutes] = [seconds / 3_600.0, seconds % 3_600.0 / 60.0].map(f64::floor);
        return format!("{hours:02}:{minutes:02}:{:02}", seconds % 60.0);
    }
    let (year, month, day, hour, minute, second, thousandths) = at.to_ymd_hms_milli();
    let date = format!("{year:04}-{month:02}-{day:02}");
    match thousandths {
        _ if !has_time => date,
        0 => format!("{date} {hour:02}:{minute:02}:{second:02}"),
        _ => format!("{date} {hour:02}:{minute:02}:{second:02}.{thousandths:03}"),
    }
}
