//! Matrices for spreadsheets: codes and names in the first two rows and columns, and a mark in every cell without a
//! number, since formulas read a blank as 0.

use reference::for_sheet;
use rust_xlsxwriter::{DocProperties, ExcelDateTime, Format, Workbook};

use super::{Flows, Matrix};
use crate::error::{Result, Wrong};
use crate::file::{File, Kind};
use crate::tables::Facts;

/// 4 million cells a workbook: 27 matrices of Great Britain's authorities.
pub(super) const SHEET_CELLS_MOST: usize = 4_000_000;

/// 100 million cells in the CSV files of a table, which take 400 MB.
pub(super) const CSV_CELLS_MOST: usize = 100_000_000;

/// The longest name of a sheet.
const SHEET_NAME: usize = 31;

enum Field<'own> {
    Text(&'own str),
    Number(i64),
}

/// The lines of a matrix with its headings.
fn lines<'own>(flows: &'own Flows, matrix: &'own Matrix) -> impl Iterator<Item = Vec<Field<'own>>> {
    let [from, to] = flows.ends.map(publication::dimension::Dimension::name);
    let codes = [from, to].into_iter().chain(flows.zones.iter().map(|it| it.code.as_str()));
    let names = ["code", "name"].into_iter().chain(flows.zones.iter().map(|it| it.name.as_str()));
    let rows = flows.zones.iter().enumerate().map(move |(row, zone)| {
        let cell = |column| {
            matrix
                .values
                .get(&[row, column])
                .map_or(Field::Text(matrix.mark), |it| Field::Number(*it))
        };
        [Field::Text(&zone.code), Field::Text(&zone.name)]
            .into_iter()
            .chain((0..flows.zones.len()).map(cell))
            .collect()
    });
    [codes.map(Field::Text).collect(), names.map(Field::Text).collect()].into_iter().chain(rows)
}

/// `flows/<table>/<matrix>.csv`.
pub(super) fn csv(flows: &Flows, matrix: &Matrix) -> Result<File> {
    let path = format!("flows/{}/{}.csv", flows.name, matrix.name);
    let (wrong, mut out) = (Wrong::writing(&path), csv::Writer::from_writer(Vec::new()));
    for line in lines(flows, matrix) {
        let fields = line.iter().map(|it| match it {
            Field::Text(it) => for_sheet(it),
            Field::Number(it) => it.to_string().into(),
        });
        fields
            .into_iter()
            .try_for_each(|it| out.write_field(it.as_bytes()))
            .map_err(|it| wrong(&it))?;
        out.write_record(None::<&[u8]>).map_err(|it| wrong(&it))?;
    }
    Ok(File::new(&path, Kind::MatrixCsv, out.into_inner().map_err(|it| wrong(&it))?))
}

/// `flows/<table>.xlsx`: the notes, and then a sheet for each matrix; none without a matrix.
pub(super) fn workbook(
    flows: &Flows,
    matrices: &[Matrix],
    facts: &Facts,
    notes: &[String],
) -> Result<Option<File>> {
    let path = format!("flows/{}.xlsx", flows.name);
    let bytes = (!matrices.is_empty()).then(|| book(flows, matrices, facts, notes)).transpose();
    Ok(bytes
        .map_err(|it| Wrong::writing(&path)(&it))?
        .map(|it| File::new(&path, Kind::MatrixXlsx, it)))
}

fn book(
    flows: &Flows,
    matrices: &[Matrix],
    facts: &Facts,
    notes: &[String],
) -> std::result::Result<Vec<u8>, Box<dyn std::error::Error>> {
    let created =
        ExcelDateTime::from_timestamp(facts.created.parse::<jiff::Timestamp>()?.as_second())?;
    let mut book = Workbook::new();
    book.set_properties(
        &DocProperties::new().set_subject(&facts.id).set_creation_datetime(&created),
    );
    let name = |(matrix, number): (&Matrix, usize)| {
        if matrix.name.len() > SHEET_NAME {
            format!("matrix-{number}")
        } else {
            matrix.name.clone()
        }
    };
    let names: Vec<String> = matrices.iter().zip(1..).map(name).collect();
    let [from, to] = flows.ends.map(publication::dimension::Dimension::name);
    let told = names.iter().zip(matrices);
    let told = told.map(|(name, it)| {
        format!("Sheet {name}: {}; rows are {from}, and columns are {to}.", it.title)
    });
    let front = book.add_worksheet().set_name("Notes")?.set_column_width(0, 120)?;
    for (note, row) in notes.iter().cloned().chain(told).zip(0..) {
        front.write_string_with_format(
            row,
            0,
            crate::xlsx::text(&note),
            &Format::new().set_text_wrap(),
        )?;
    }
    let (plain, head) =
        (Format::new().set_align(rust_xlsxwriter::FormatAlign::Right), Format::new().set_bold());
    for (matrix, name) in matrices.iter().zip(names) {
        let sheet = book.add_worksheet().set_name(name)?.set_freeze_panes(2, 2)?;
        sheet.set_column_range_width(0, u16::try_from(flows.zones.len() + 1)?, 14)?;
        for (line, row) in lines(flows, matrix).zip(0..) {
            for (field, column) in line.into_iter().zip(0..) {
                let format = if row < 2 || column < 2 { &head } else { &plain };
                match field {
                    Field::Text(it) => sheet.write_string_with_format(row, column, it, format)?,
                    Field::Number(it) => sheet.write(row, column, it)?,
                };
            }
        }
    }
    Ok(book.save_to_buffer()?)
}
