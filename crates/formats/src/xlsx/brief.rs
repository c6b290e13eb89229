//! The charts of one page of the portal as a workbook: a cover with the citations, and a sheet for each chart.

use rust_xlsxwriter::{DocProperties, ExcelDateTime, Format, Workbook, Worksheet, XlsxError};

use super::brand::Brand;
use super::text::text;
use super::{front, sheet};
use crate::error::{Result, Wrong};

/// The row of a sheet's header; its title and its citation are above.
const HEADER_ROW: u32 = 2;

/// A page as a workbook, in its reader's language.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct BriefWorkbook {
    /// What it is about.
    pub title: String,
    /// Who hands it on.
    pub brand: Option<Brand>,
    /// The headings of its cover, each with its text.
    pub cover: Vec<(String, String)>,
    /// Its tables.
    pub sheets: Vec<BriefSheet>,
    /// When it was made.
    pub created: jiff::Timestamp,
}

/// The table of one chart.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct BriefSheet {
    /// The question that it answers.
    pub title: String,
    /// It stands on the sheet itself, and so stays with a copy of it.
    pub citation: String,
    /// The heads of its columns.
    pub header: Vec<String>,
    /// A number is written as a number, and a string as text that is never a formula.
    pub rows: Vec<Vec<serde_json::Value>>,
}

impl BriefWorkbook {
    /// The bytes of its file.
    ///
    /// # Errors
    /// [`Wrong`] when it cannot be written.
    pub fn to_xlsx(&self) -> Result<Vec<u8>> {
        self.book().map_err(|cause| Wrong::writing("brief.xlsx")(&cause))
    }

    fn book(&self) -> std::result::Result<Vec<u8>, XlsxError> {
        let mut book = Workbook::new();
        let created = ExcelDateTime::from_timestamp(self.created.as_second())?;
        book.set_properties(
            &DocProperties::new().set_title(text(&self.title)).set_creation_datetime(&created),
        );
        let cover = book.add_worksheet();
        let first = front::introduction(cover, self.brand.as_ref(), &self.title, &self.cover)?;
        for (table, number) in self.sheets.iter().zip(1..) {
            cover.write_url(first + number, 1, front::link(&table.name(number), &table.title))?;
        }
        for (table, number) in self.sheets.iter().zip(1..) {
            table.write(book.add_worksheet().set_name(table.name(number))?)?;
        }
        book.save_to_buffer()
    }
}

impl BriefSheet {
    /// Its number, and as many words of its title as a tab holds.
    fn name(&self, number: u32) -> String {
        let mut name = number.to_string();
        for word in self.title.split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty()) {
            if name.len() + word.len() >= super::SHEET_NAME {
                break;
            }
            name.extend([" ", word]);
        }
        name
    }

    fn write(&self, page: &mut Worksheet) -> std::result::Result<(), XlsxError> {
        let whole = Format::new().set_num_format("#,##0");
        for (head, column) in self.header.iter().zip(0..) {
            page.write_string_with_format(HEADER_ROW, column, text(head), &sheet::head())?;
        }
        for (cells, row) in self.rows.iter().zip(HEADER_ROW + 1..) {
            for (cell, column) in cells.iter().zip(0..) {
                match cell.as_f64() {
                    Some(number) if number >= 1_000.0 => {
                        page.write_number_with_format(row, column, number, &whole)?
                    }
                    Some(number) => page.write_number(row, column, number)?,
                    None => {
                        page.write_string(row, column, text(cell.as_str().unwrap_or_default()))?
                    }
                };
            }
        }
        // The long lines above the table come afterwards, so that they widen no column.
        page.autofit().set_freeze_panes(HEADER_ROW + 1, 0)?;
        page.write_string_with_format(
            0,
            0,
            text(&self.title),
            &Format::new().set_bold().set_font_size(14),
        )?;
        page.write_string(1, 0, text(&self.citation))?;
        sheet::print(page, true).set_repeat_rows(0, HEADER_ROW).map(drop)
    }
}
