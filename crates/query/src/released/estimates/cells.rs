//! Gives the rows of a released table to the estimator as cells.

use arrow::array::{
    Array, ArrayRef, AsArray, Float64Array, RecordBatch, StringArray, new_null_array,
};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Float64Type};
use error::Code;
use estimator::{Cell, Measured, Selection};
use publication::dimension::Dimension;
use publication::{ALL, MISSING, OUTAGE, PLACE_ERROR, RANGE_ENDS, Ratio, Weighted};

use crate::error::{Error, Result};
use crate::released::Table;

const PEOPLE: [&str; 3] = ["people", "people_lo", "people_hi"];
const STATUS: &str = "status";
const NEAR_THRESHOLD: &str = "near_threshold";

impl estimator::Table for Table {
    fn name(&self) -> &str {
        &self.name
    }

    fn keys(&self) -> &[Dimension] {
        &self.keys
    }

    fn publishes(&self, column: &str) -> Result<bool> {
        self.has(column)
    }

    fn labels(&self, key: Dimension) -> Result<Vec<String>> {
        self.values(key)
    }

    fn cells(&self, column: &str, selection: &Selection<'_>) -> Result<Vec<Cell>> {
        let [lo, hi] = ["_lo", "_hi"].map(|end| format!("{column}{end}"));
        let [least, most] = RANGE_ENDS.map(|end| format!("{column}{end}"));
        let mut names: Vec<&str> = self.keys.iter().map(|key| key.name()).collect();
        names.extend([column, &lo, &hi, &least, &most, STATUS, OUTAGE, PLACE_ERROR]);
        names.extend(PEOPLE.into_iter().chain(Weighted::WEIGHT));
        let rows = self.rows(selection, &names)?;
        let labels = self.keys.iter().map(|key| texts(&rows, key.name()));
        let labels = labels.collect::<Result<Vec<_>>>()?;
        let (figures, people) =
            (Intervals::read(&rows, [column, &lo, &hi])?, Intervals::read(&rows, PEOPLE)?);
        let (range_lows, range_highs) = (numbers(&rows, &least)?, numbers(&rows, &most)?);
        let [weight, weight_error] = Weighted::WEIGHT;
        let (weights, weight_errors) = (numbers(&rows, weight)?, numbers(&rows, weight_error)?);
        let (outages, place_errors) = (numbers(&rows, OUTAGE)?, numbers(&rows, PLACE_ERROR)?);
        let statuses = texts(&rows, STATUS)?;
        let cell_at = |row: usize| {
            let mut cell = Cell::default();
            cell.labels =
                labels.iter().map(|labels| text(labels, row).unwrap_or(ALL).to_owned()).collect();
            cell.measured = figures.at(row).map(|interval| {
                Measured::new(interval, number(&range_lows, row), number(&range_highs, row))
            });
            cell.people = people.at(row);
            cell.weight = number(&weights, row);
            cell.weight_error = number(&weight_errors, row).unwrap_or_default();
            cell.is_missing = text(&statuses, row) == Some(MISSING);
            cell.is_near_threshold = text(&statuses, row) == Some(NEAR_THRESHOLD);
            cell.outage = number(&outages, row).filter(|share| *share > 0.0);
            cell.place_error = number(&place_errors, row);
            cell
        };
        Ok((0..rows.num_rows()).map(cell_at).collect())
    }
}

/// A column of figures, and the two with the ends of their intervals.
struct Intervals {
    values: Float64Array,
    lows: Float64Array,
    highs: Float64Array,
}

impl Intervals {
    fn read(rows: &RecordBatch, [value, low, high]: [&str; 3]) -> Result<Self> {
        Ok(Self {
            values: numbers(rows, value)?,
            lows: numbers(rows, low)?,
            highs: numbers(rows, high)?,
        })
    }

    fn at(&self, row: usize) -> Option<Ratio> {
        Some(Ratio {
            value: number(&self.values, row)?,
            lo: number(&self.lows, row)?,
            hi: number(&self.highs, row)?,
        })
    }
}

fn number(column: &Float64Array, row: usize) -> Option<f64> {
    column.is_valid(row).then(|| column.value(row))
}

fn text(column: &StringArray, row: usize) -> Option<&str> {
    column.is_valid(row).then(|| column.value(row))
}

fn numbers(rows: &RecordBatch, name: &str) -> Result<Float64Array> {
    Ok(column_as(rows, name, &DataType::Float64)?.as_primitive::<Float64Type>().clone())
}

fn texts(rows: &RecordBatch, name: &str) -> Result<StringArray> {
    Ok(column_as(rows, name, &DataType::Utf8)?.as_string::<i32>().clone())
}

/// All NULL if the release has no such column.
fn column_as(rows: &RecordBatch, name: &str, kind: &DataType) -> Result<ArrayRef> {
    rows.column_by_name(name).map_or_else(
        || Ok(new_null_array(kind, rows.num_rows())),
        |column| cast(column, kind).map_err(|cause| Error::fault_from(Code::F03, cause)),
    )
}
