//! `data.parquet` and `weighted.parquet`: the sheet for programs, built from nothing but the sheet and its weights.
//!
//! Fixed row groups, no statistics, no left-over dictionaries: the bytes are a function of what is
//! printed (privacy model §12, files).

use std::sync::Arc;

use arrow::array::{ArrayRef, Float64Array, Int64Array, RecordBatch, StringArray};
use error::Code;
use parquet::arrow::ArrowWriter;
use parquet::arrow::arrow_writer::ArrowWriterOptions;
use parquet::basic::{Compression, ZstdLevel};
use parquet::file::metadata::KeyValue;
use parquet::file::properties::{EnabledStatistics, WriterProperties};
use publication::dimension::Dimension;
use publication::{
    BIAS, MISSING, Measure, PLACE_ERROR, RANGE_ENDS, Ratio, Row, Sheet, Weighted, Word,
};
use reference::Levels;

use error::{Error, Result};

const ROW_GROUP_ROWS: usize = 65_536;
const STATUS: &str = "status";

/// The sheet as Parquet; a hidden measure is null and its status says `[c]`.
pub(super) fn bytes(sheet: &Sheet, levels: &Levels) -> Result<Vec<u8>> {
    encoded(columns(sheet), levels)
}

/// The same rows with adults in the place of customers, and with the ranges, weights and marks of `weighted.csv`.
pub(super) fn of_population(
    sheet: &Sheet,
    weighted: &Weighted,
    levels: &Levels,
) -> Result<Vec<u8>> {
    // The sheet's own ranges would lack the error of the weights.
    let adults = Sheet { allowance: None, ..weighted.applied_to(sheet) };
    let (mut columns, rows) = (columns(&adults), || 0..sheet.rows.len());
    columns.retain(|it| it.0 != STATUS);
    let names =
        std::iter::once("people").chain(weighted.measures.iter().copied().map(Measure::name));
    for (measure, name) in names.enumerate() {
        for (end, suffix) in RANGE_ENDS.into_iter().enumerate() {
            let ends = rows().map(|at| weighted.rows.get(&at)?.ranges.get(measure)?[end]);
            columns.push((format!("{name}{suffix}"), Arc::new(ends.collect::<Int64Array>()), true));
        }
    }
    for (which, name) in Weighted::WEIGHT.into_iter().enumerate() {
        let shares = rows().map(|at| Some(weighted.weight(at)?[which]));
        columns.push((name.to_owned(), Arc::new(shares.collect::<Float64Array>()), true));
    }
    let status = sheet
        .rows
        .iter()
        .enumerate()
        .zip(&adults.rows)
        .map(|(row, own)| if weighted.is_missing(sheet, row) { MISSING } else { own.status() });
    columns.push((STATUS.to_owned(), Arc::new(StringArray::from_iter_values(status)), false));
    encoded(columns, levels)
}

/// The file names its levels as the geography does, and says in its metadata which role each has.
fn encoded(columns: Vec<Column>, levels: &Levels) -> Result<Vec<u8>> {
    let columns = columns.into_iter().map(|it| (levels.own(&it.0).into_owned(), it.1, it.2));
    let roles: Vec<_> = levels.by_role().into_iter().map(|it| KeyValue::new(it.0, it.1)).collect();
    let failed = |cause: &dyn std::fmt::Display| Error::fault(Code::F20, cause.to_string());
    let batch = RecordBatch::try_from_iter_with_nullable(columns).map_err(|it| failed(&it))?;
    let properties = WriterProperties::builder()
        .set_compression(Compression::ZSTD(ZstdLevel::default()))
        .set_max_row_group_row_count(Some(ROW_GROUP_ROWS))
        .set_statistics_enabled(EnabledStatistics::None)
        .set_key_value_metadata(Some(roles).filter(|it| !it.is_empty()))
        .set_created_by("quorate".to_owned())
        .build();
    let options =
        ArrowWriterOptions::new().with_properties(properties).with_skip_arrow_metadata(true);
    let mut writer = ArrowWriter::try_new_with_options(Vec::new(), batch.schema(), options)
        .map_err(|it| failed(&it))?;
    writer.write(&batch).map_err(|it| failed(&it))?;
    writer.into_inner().map_err(|it| failed(&it))
}

type Column = (String, ArrayRef, bool);

/// Takes one share of a row.
type ShareOf<'sheet> = &'sheet dyn Fn(&Row) -> Option<Ratio>;

fn columns(sheet: &Sheet) -> Vec<Column> {
    let rows = &sheet.rows;
    let text = |of: &dyn Fn(&'_ Row) -> &'_ str| -> ArrayRef {
        Arc::new(StringArray::from_iter_values(rows.iter().map(of)))
    };
    let whole = |of: &dyn Fn(&Row) -> Option<i64>| -> ArrayRef {
        Arc::new(rows.iter().map(of).collect::<Int64Array>())
    };
    let part = |of: &dyn Fn(&Row) -> Option<f64>| -> ArrayRef {
        Arc::new(rows.iter().map(of).collect::<Float64Array>())
    };
    let mut columns: Vec<Column> =
        vec![("level".to_owned(), text(&|row| row.level.as_str()), false)];
    for (at, key) in sheet.keys.iter().enumerate() {
        let label = |row: &Row| row.labels.get(at)?.parse::<i64>().ok();
        let column = match key {
            // Null where the table is not by it, as in SQL.
            Dimension::Hour => (whole(&label), true),
            _ => (text(&|row| row.labels.get(at).map_or("", Word::as_str)), false),
        };
        columns.push((key.name().to_owned(), column.0, column.1));
    }
    let people = [
        ("people", whole(&|row| Some(row.people?.value))),
        ("people_lo", whole(&|row| Some(row.people?.lo))),
        ("people_hi", whole(&|row| Some(row.people?.hi))),
    ];
    columns.extend(people.map(|(name, values)| (name.to_owned(), values, true)));
    for (at, measure) in sheet.measures.iter().enumerate() {
        let own = |row: &Row| row.sums.get(at).copied().flatten();
        let name = measure.name();
        columns.push((name.to_owned(), whole(&|row| Some(own(row)?.value)), true));
        columns.push((format!("{name}_lo"), whole(&|row| Some(own(row)?.lo)), true));
        columns.push((format!("{name}_hi"), whole(&|row| Some(own(row)?.hi)), true));
    }
    if sheet.shares {
        let ratios: [(&str, ShareOf<'_>); 3] = [
            ("reach", &|row| Some(row.shares.reach?.1)),
            ("composition", &|row| Some(row.shares.composition?.1)),
            ("index", &|row| row.shares.index),
        ];
        for (name, of) in ratios {
            match name {
                "reach" => {
                    columns.push((
                        "reach_of".into(),
                        whole(&|row| Some(row.shares.reach?.0)),
                        true,
                    ));
                }
                "composition" => {
                    let of = whole(&|row| Some(row.shares.composition?.0));
                    columns.push(("composition_of".into(), of, true));
                }
                _ => {}
            }
            columns.push((name.to_owned(), part(&|row| Some(of(row)?.value)), true));
            columns.push((format!("{name}_lo"), part(&|row| Some(of(row)?.lo)), true));
            columns.push((format!("{name}_hi"), part(&|row| Some(of(row)?.hi)), true));
        }
    }
    if sheet.bias {
        let bias = |row: &Row| row.people.map(|_| row.bias());
        columns.push((BIAS.to_owned(), part(&bias), true));
    }
    if sheet.has_places() {
        let place =
            |row: &Row| row.people.and_then(|_| sheet.places.share(&sheet.keys, &row.labels));
        columns.push((PLACE_ERROR.to_owned(), part(&place), true));
    }
    for (at, name) in sheet.range_columns().enumerate() {
        columns.push((
            name,
            whole(&|row| row.people.and_then(|_| sheet.ranges(row).nth(at)?)),
            true,
        ));
    }
    if sheet.has_outages() {
        columns.push((publication::OUTAGE.to_owned(), part(&|row| Some(sheet.outage(row))), true));
    }
    columns.push((STATUS.to_owned(), text(&|row| sheet.status(row)), false));
    columns
}
