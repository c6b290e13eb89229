//! `data.parquet` and `weighted.parquet`: the sheet for programs, built from nothing but the sheet and its weights.
//!
//! Fixed row groups, no statistics, no left-over dictionaries: the bytes are a function of what is
//! printed (privacy model §12, files).

use std::sync::Arc;

use arrow::array::{
    ArrayRef, ArrowPrimitiveType, Float64Array, Int64Array, PrimitiveBuilder, RecordBatch,
    StringArray,
};
use arrow::datatypes::{Float64Type, Int64Type};
use error::Code;
use parquet::arrow::ArrowWriter;
use parquet::arrow::arrow_writer::ArrowWriterOptions;
use parquet::basic::{Compression, ZstdLevel};
use parquet::file::metadata::KeyValue;
use parquet::file::properties::{EnabledStatistics, WriterProperties};
use publication::dimension::Dimension;
use publication::{
    BIAS, MISSING, Measure, OUTAGE, PLACE_ERROR, RANGE_ENDS, Ratio, Row, Sheet, Weighted, Word,
};
use reference::Levels;

use error::{Error, Result};

const ROW_GROUP_ROWS: usize = 65_536;

/// The sheet as Parquet; a hidden measure is null and its status says `[c]`.
pub(super) fn bytes(sheet: &Sheet, levels: &Levels) -> Result<Vec<u8>> {
    let shown: Vec<_> = sheet.rows.iter().enumerate().filter(|it| it.1.people.is_some()).collect();
    let mut columns = columns(sheet, &shown);
    for (at, name) in sheet.range_columns().enumerate() {
        let ends = shown.iter().map(|it| (it.0, sheet.ranges(it.1).nth(at).flatten()));
        columns.push((name, figures::<Int64Type>(sheet, ends), true));
    }
    columns.extend(outages(sheet));
    columns.push(statuses(sheet.rows.iter().map(|it| sheet.status(it))));
    encoded(columns, levels)
}

/// The same rows with adults in the place of customers, and with the ranges, weights and marks of `weighted.csv`.
pub(super) fn of_population(
    sheet: &Sheet,
    weighted: &Weighted,
    levels: &Levels,
) -> Result<Vec<u8>> {
    let adults: Vec<(usize, Row)> = weighted.published(sheet).collect();
    let shown: Vec<_> = adults.iter().map(|it| (it.0, &it.1)).collect();
    let (mut columns, rows) = (columns(sheet, &shown), || weighted.rows.iter());
    columns.extend(outages(sheet));
    // The sheet's own ranges would lack the error of the weights.
    let names =
        std::iter::once("people").chain(weighted.measures.iter().copied().map(Measure::name));
    for (measure, name) in names.enumerate() {
        for (end, suffix) in RANGE_ENDS.into_iter().enumerate() {
            let ends = rows().map(|it| (*it.0, it.1.ranges.get(measure).and_then(|it| it[end])));
            columns.push((format!("{name}{suffix}"), figures::<Int64Type>(sheet, ends), true));
        }
    }
    for (which, name) in Weighted::WEIGHT.into_iter().enumerate() {
        let shares = rows().map(|it| (*it.0, it.1.weight.map(|it| it[which])));
        columns.push((name.to_owned(), figures::<Float64Type>(sheet, shares), true));
    }
    let mut shown = shown.into_iter().peekable();
    columns.push(statuses(sheet.rows.iter().enumerate().map(|row| {
        let own = shown.next_if(|it| it.0 == row.0).unwrap_or(row);
        if weighted.is_missing(sheet, row) { MISSING } else { own.1.status() }
    })));
    encoded(columns, levels)
}

/// A column of a sheet with these values at ascending positions, and null elsewhere: most cells are hidden.
fn figures<T: ArrowPrimitiveType>(
    sheet: &Sheet,
    values: impl Iterator<Item = (usize, Option<T::Native>)>,
) -> ArrayRef {
    let (mut column, mut next) = (PrimitiveBuilder::<T>::with_capacity(sheet.rows.len()), 0);
    for (at, value) in values.take_while(|it| it.0 < sheet.rows.len()) {
        column.append_nulls(at - next);
        column.append_option(value);
        next = at + 1;
    }
    column.append_nulls(sheet.rows.len() - next);
    Arc::new(column.finish())
}

fn outages(sheet: &Sheet) -> Option<Column> {
    let shares = || sheet.rows.iter().map(|it| Some(sheet.outage(it))).collect::<Float64Array>();
    sheet.has_outages().then(|| -> Column { (OUTAGE.to_owned(), Arc::new(shares()), true) })
}

fn statuses<'text>(all: impl Iterator<Item = &'text str>) -> Column {
    ("status".to_owned(), Arc::new(StringArray::from_iter_values(all)), false)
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

/// The labels of all rows of a sheet, and the figures of the `shown` ones, which come with their positions.
fn columns(sheet: &Sheet, shown: &[(usize, &Row)]) -> Vec<Column> {
    let rows = &sheet.rows;
    let text = |of: &dyn Fn(&'_ Row) -> &'_ str| -> ArrayRef {
        Arc::new(StringArray::from_iter_values(rows.iter().map(of)))
    };
    let whole = |of: &dyn Fn(&Row) -> Option<i64>| -> ArrayRef {
        figures::<Int64Type>(sheet, shown.iter().map(|it| (it.0, of(it.1))))
    };
    let part = |of: &dyn Fn(&Row) -> Option<f64>| -> ArrayRef {
        figures::<Float64Type>(sheet, shown.iter().map(|it| (it.0, of(it.1))))
    };
    let mut columns: Vec<Column> =
        vec![("level".to_owned(), text(&|row| row.level.as_str()), false)];
    for (at, key) in sheet.keys.iter().enumerate() {
        let label = |row: &Row| row.labels.get(at)?.parse::<i64>().ok();
        let column: (ArrayRef, bool) = match key {
            // Null where the table is not by it, as in SQL.
            Dimension::Hour => (Arc::new(rows.iter().map(label).collect::<Int64Array>()), true),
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
    columns
}
