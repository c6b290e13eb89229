//! The data of a chart in a slide, as the workbook that opens when somebody edits it.

use rust_xlsxwriter::{DocProperties, ExcelDateTime, Workbook, XlsxError};
use serde_json::Value;

use super::text::text;
use crate::error::{Result, Wrong};

/// A workbook with these rows from `A1` on, in its only sheet, `Sheet1`. Null is an empty cell.
///
/// # Errors
/// [`Wrong`] when it cannot be written.
#[doc(hidden)]
pub fn chart_data_xlsx(rows: &[Vec<Value>]) -> Result<Vec<u8>> {
    book(rows).map_err(|cause| Wrong::writing("chart.xlsx")(&cause))
}

fn book(rows: &[Vec<Value>]) -> std::result::Result<Vec<u8>, XlsxError> {
    let mut book = Workbook::new();
    // The same numbers give the same file.
    let created = ExcelDateTime::from_timestamp(0)?;
    book.set_properties(&DocProperties::new().set_creation_datetime(&created));
    let sheet = book.add_worksheet();
    for (cells, row) in rows.iter().zip(0..) {
        for (cell, column) in cells.iter().zip(0..) {
            if let Some(number) = cell.as_f64() {
                sheet.write_number(row, column, number)?;
            } else if let Some(label) = cell.as_str() {
                sheet.write_string(row, column, text(label))?;
            }
        }
    }
    sheet.autofit();
    book.save_to_buffer()
}
