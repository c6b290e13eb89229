//! One table on one sheet: title, a line on shorthand, header, cells.

use std::collections::BTreeSet;

use rust_xlsxwriter::{
    Color, Format, FormatAlign, FormatBorder, Table as Marked, TableColumn, TableStyle, Worksheet,
    XlsxError,
};

use super::text::{LINE, text};
use crate::tables::{Cell, Code, Key, Measure, Status, Table, Value};
use publication::{HIDDEN, MISSING};

/// A table and the name of its sheet; none if the table is too long for one.
pub(super) struct Place<'table> {
    pub(super) table: &'table Table,
    pub(super) sheet: Option<String>,
}

/// The row of the first cell; title, shorthand and header are above it.
pub(super) const FIRST_ROW: u32 = 3;
/// The widest column, in letters; longer labels are cut to the eye, not in the file.
const WIDEST: usize = 60;
/// The width of a column of numbers, in letters.
const NUMBER: usize = 10;
/// The number of letters that fit across a page in portrait orientation.
const PORTRAIT: usize = 100;
/// The paper size A4, by the number that spreadsheets have for it.
const A4: u8 = 9;
/// The backgrounds of headers and of hidden or missing cells, and the text colour of the latter: a contrast of 4.5 to 1.
const HEAD: Color = Color::RGB(0x00DC_E6F1);
const SHADE: Color = Color::RGB(0x00F2_F2F2);
const FAINT: Color = Color::RGB(0x0059_5959);
/// Integers beyond this lose their last digits as a spreadsheet's numbers.
const EXACT: i64 = 9_007_199_254_740_992;

/// A column: its header, how that is written, and its width in letters.
struct Column {
    head: String,
    format: Format,
    width: usize,
}

pub(super) fn write(
    sheet: &mut Worksheet,
    table: &Table,
    name: &str,
    number: usize,
) -> Result<(), XlsxError> {
    sheet.set_name(name)?;
    let title = Format::new().set_bold().set_font_size(14);
    let heading = format!("Table {number}: {}", table.title);
    sheet.write_string_with_format(0, 0, text(&heading), &title)?;
    let shorthand = format!(
        "This sheet has one table. {HIDDEN}: hidden, {MISSING}: not loaded; see the sheet Notes."
    );
    sheet.write_string(1, 0, shorthand)?;
    let columns = columns(table);
    let wide = columns.iter().map(|it| it.width + 2).sum::<usize>() > PORTRAIT;
    for (column, at) in columns.iter().zip(0..) {
        sheet.write_string_with_format(FIRST_ROW - 1, at, &column.head, &column.format)?;
        sheet.set_column_width(at, width(column.width))?;
    }
    let lines = columns.iter().map(|it| lines(&it.head, it.width)).max().unwrap_or(1);
    sheet.set_row_height(FIRST_ROW - 1, f64::from(lines) * LINE)?;
    sheet.set_freeze_panes(FIRST_ROW, 0)?;
    print(sheet, wide).set_repeat_rows(FIRST_ROW - 1, FIRST_ROW - 1)?;
    let formats: Vec<[Format; 2]> = table.measures.iter().map(formats).collect();
    let keys: Vec<_> = table.keys.iter().map(|it| (is_number(it), it.has_labels())).collect();
    for ((codes, cell), row) in table.rows().zip(FIRST_ROW..) {
        write_row(sheet, row, &keys, (&codes, cell), &formats)?;
    }
    mark(sheet, table, number, &columns)
}

/// The lines of a header, which is broken between words.
fn lines(head: &str, width: usize) -> u8 {
    let (mut lines, mut letters) = (1, 0);
    for word in head.split(' ').map(|it| it.chars().count()) {
        if letters > 0 && letters + 1 + word > width {
            (lines, letters) = (lines + 1, word);
        } else {
            letters += word + usize::from(letters > 0);
        }
    }
    lines
}

/// `keys` says of each whether its codes are numbers, and whether they have labels.
fn write_row(
    sheet: &mut Worksheet,
    row: u32,
    keys: &[(bool, bool)],
    (codes, cell): (&[&Code], &Cell),
    formats: &[[Format; 2]],
) -> Result<(), XlsxError> {
    let mut at = 0;
    for (&(is_number, has_labels), code) in keys.iter().zip(codes) {
        // Hours are counted with, and sorted as numbers are.
        match code.code.parse::<u8>() {
            Ok(number) if is_number => sheet.write_number_with_format(
                row,
                at,
                number,
                &Format::new().set_align(FormatAlign::Left),
            )?,
            _ => sheet.write_string(row, at, text(&code.code))?,
        };
        at += 1;
        if has_labels {
            sheet.write_string(row, at, text(&code.label))?;
            at += 1;
        }
    }
    for (value, [format, shaded]) in cell.values.iter().zip(formats) {
        match value {
            Value::Integer(it) => match number(*it) {
                Some(it) => sheet.write_number_with_format(row, at, it, format)?,
                None => sheet.write_string(row, at, it.to_string())?,
            },
            Value::Number(it) => sheet.write_number_with_format(row, at, *it, format)?,
            Value::Hidden => sheet.write_string_with_format(row, at, HIDDEN, shaded)?,
            Value::Missing => sheet.write_string_with_format(row, at, MISSING, shaded)?,
        };
        at += 1;
    }
    let format = Format::new().set_indent(1);
    let is_there = matches!(cell.status, Status::Normal | Status::NearThreshold);
    let format = if is_there { format } else { shaded(format) };
    sheet.write_string_with_format(row, at, cell.status.code(), &format)?;
    Ok(())
}

/// Marks the table up, so that screen readers and programs find it; an empty one cannot be.
fn mark(
    sheet: &mut Worksheet,
    table: &Table,
    number: usize,
    columns: &[Column],
) -> Result<(), XlsxError> {
    let last_row = u32::try_from(table.cells.len()).unwrap_or(u32::MAX).saturating_add(FIRST_ROW);
    let last_column = u16::try_from(columns.len()).unwrap_or(u16::MAX);
    if last_row == FIRST_ROW || last_column == 0 {
        return Ok(());
    }
    let heads: Vec<TableColumn> = columns
        .iter()
        .map(|it| TableColumn::new().set_header(&it.head).set_header_format(it.format.clone()))
        .collect();
    let marked = Marked::new()
        .set_name(format!("table_{number}"))
        .set_columns(&heads)
        .set_autofilter(true)
        .set_style(TableStyle::None);
    sheet.add_table(FIRST_ROW - 1, 0, last_row - 1, last_column - 1, &marked)?;
    Ok(())
}

/// The columns; if two of them share a title, their names are used instead.
fn columns(table: &Table) -> Vec<Column> {
    let mut columns: Vec<(String, &str, usize, Format)> = Vec::new();
    for key in &table.keys {
        let widest = |of: fn(&Code) -> &str| {
            key.codes.iter().map(|it| of(it).chars().count()).max().unwrap_or(0)
        };
        columns.push((key.name.clone(), &key.title, widest(|it| &it.code), head()));
        if key.has_labels() {
            columns.push((format!("{}_label", key.name), "", widest(|it| &it.label), head()));
        }
    }
    let right = head().set_align(FormatAlign::Right);
    let measures = table.measures.iter();
    columns.extend(measures.map(|it| (it.name.clone(), it.title.as_str(), NUMBER, right.clone())));
    let status = "near_threshold".len();
    columns.push(("status".to_owned(), "Status", status, head().set_indent(1)));
    let mut taken = BTreeSet::new();
    let repeated: BTreeSet<String> = columns
        .iter()
        .map(|it| it.1.to_lowercase())
        .filter(|it| !taken.insert(it.clone()))
        .collect();
    let called = |name: String, title: &str| {
        let short = title.chars().count() <= 255 && !title.trim().is_empty();
        if short && !repeated.contains(&title.to_lowercase()) { title.to_owned() } else { name }
    };
    let column = |(name, title, width, format): (String, &str, usize, Format)| {
        let head = called(name, title);
        // A header may have several lines, and no word of it is broken.
        let word = head.split(' ').map(|it| it.chars().count()).max().unwrap_or(0);
        Column { width: width.max(word.min(24)), format, head }
    };
    columns.into_iter().map(column).collect()
}

fn width(letters: usize) -> f64 {
    f64::from(u8::try_from(letters.clamp(8, WIDEST)).unwrap_or(u8::MAX)) + 2.0
}

/// The number as a spreadsheet holds it; `None` when it would lose digits.
#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "exact below 2^53")]
fn number(it: i64) -> Option<f64> {
    (-EXACT..=EXACT).contains(&it).then_some(it as f64)
}

/// Whether the codes of a key are small whole numbers and nothing else, written as such.
fn is_number(key: &Key) -> bool {
    let is_plain =
        |it: &Code| it.code.parse::<u8>().is_ok_and(|number| number.to_string() == it.code);
    key.level.is_none() && !key.codes.is_empty() && key.codes.iter().all(is_plain)
}

/// The head of a column.
pub(super) fn head() -> Format {
    let head = Format::new().set_bold().set_text_wrap().set_align(FormatAlign::VerticalCenter);
    head.set_background_color(HEAD).set_border_bottom(FormatBorder::Thin)
}

/// A printed sheet is one page wide, in landscape orientation if it is `wide`, and has page numbers.
pub(super) fn print(sheet: &mut Worksheet, wide: bool) -> &mut Worksheet {
    let sheet = if wide { sheet.set_landscape() } else { sheet.set_portrait() };
    sheet.set_paper_size(A4).set_print_fit_to_pages(1, 0).set_footer("&L&A&RPage &P of &N")
}

/// How a measure is written, and how where it is not there.
fn formats(measure: &Measure) -> [Format; 2] {
    let own = format(measure);
    [own.clone(), shaded(own)]
}

/// Where there is nothing to see.
fn shaded(format: Format) -> Format {
    format.set_background_color(SHADE).set_font_color(FAINT)
}

fn format(measure: &Measure) -> Format {
    let digits = "0".repeat(usize::from(measure.decimals().min(30)));
    let pattern = if digits.is_empty() { "#,##0".to_owned() } else { format!("0.{digits}") };
    Format::new().set_num_format(pattern).set_align(FormatAlign::Right)
}
