//! A number as pages print it: an estimate, or a measurement from a cut through a released table.
//!
//! A cut has one column along one key, where the other keys have given values. Only the pages of releases show them, each
//! behind its estimate.
//! The rows are those that the gate gives to the caller; this module only selects among them.

mod change;
mod rounding;

use arrow::array::{Array, ArrayRef, AsArray, Float64Array, RecordBatch};
use arrow::compute::cast;
use arrow::datatypes::{DataType, Float64Type};
use error::{Code, Error, Result};
pub use estimator::PoolMembers;
use estimator::measure::Unit;
use estimator::{Estimate, Figure, State};
use publication::dimension::Dimension;
use publication::{ALL, HIDDEN, MISSING, Measure, OUTAGE, PLACE_ERROR, RANGE_ENDS};
use query::Table;
use serde::Serialize;

pub use self::change::Change;
pub use self::rounding::Precision;

/// The measure that every table has.
const PEOPLE: &str = "people";

const STATUS: &str = "status";

/// Shares from 0 to 1, which pages show as percentages.
const PERCENTAGES: [&str; 2] = ["reach", "composition"];

/// A published number with its 95 % interval, or the reason why there is none.
#[derive(Clone, Debug, Default, PartialEq, Serialize)]
pub struct Cell {
    /// Its value of the key that a cut runs along.
    pub code: String,
    /// `None` if it is hidden or missing.
    pub value: Option<f64>,
    pub lo: f64,
    pub hi: f64,
    /// The range with the method's error, if it differs from the interval; a lower bound has no upper end.
    pub range: Option<(f64, Option<f64>)>,
    /// The digits after the point that its numbers are printed with.
    pub decimals: u8,
    pub is_percent: bool,
    /// Whether it is a sum that lacks hidden parts, and so leads with its lower end.
    pub is_partial: bool,
    /// How it differs from the other side of its view's comparison; null without one.
    pub comparison: serde_json::Value,
    /// The ids of the releases that it was read from; none if they are those of its series.
    #[serde(skip)]
    pub releases: Vec<String>,
    /// The position of its line in its view.
    #[serde(skip)]
    pub line: Option<usize>,
    /// As in `data.csv`.
    pub status: String,
    /// The place error, as a share.
    pub place_error: Option<f64>,
    /// The share of its time in which masts were out of service, if they were.
    pub outage: Option<f64>,
    /// Of a share of a profile: 100 times its ratio to that of everybody.
    pub index: Option<f64>,
    pub index_ends: (f64, f64),
    /// On the page of a release, the measurement that an estimate stands for.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub measured: Option<Box<Self>>,
}

impl Cell {
    /// An estimate, with its first label as its code.
    pub fn of(estimate: &Estimate) -> Self {
        let status = match estimate.state {
            State::Published if estimate.is_near_threshold => "near_threshold",
            State::Published => "A",
            State::NotMeasured => MISSING,
            _ => HIDDEN,
        };
        let (figure, interval) = (estimate.figure(), estimate.interval());
        Self {
            code: estimate.labels.first().map_or(ALL, String::as_str).to_owned(),
            value: figure.map(|figure| figure.value),
            lo: interval.map_or(0.0, |interval| interval.low),
            hi: interval.and_then(|interval| interval.high).unwrap_or_default(),
            range: figure.filter(|_| figure != interval).map(|figure| (figure.low, figure.high)),
            decimals: if estimate.unit == Unit::Mean {
                2
            } else {
                u8::from(estimate.unit == Unit::Percent)
            },
            is_percent: estimate.unit == Unit::Percent,
            is_partial: estimate.lacks_parts,
            comparison: estimate
                .comparison
                .as_ref()
                .map(|comparison| Change::or_why_not(Some(comparison)))
                .into(),
            status: status.to_owned(),
            place_error: estimate.place_error,
            outage: estimate.outage,
            ..Self::default()
        }
    }

    /// The estimate of this measurement, which it keeps beside it. A hidden cell stays hidden.
    pub fn estimated(self, figure: Option<Figure>) -> Self {
        let figure = figure.filter(|_| self.value.is_some());
        let is_withheld = self.value.is_some() && figure.is_none();
        Self {
            value: figure.map(|figure| figure.value),
            lo: figure.map_or(0.0, |figure| figure.low),
            hi: figure.map_or(0.0, |figure| figure.high.unwrap_or(figure.value)),
            range: figure.map(|figure| (figure.low, figure.high)),
            status: if is_withheld { HIDDEN.to_owned() } else { self.status.clone() },
            measured: Some(Box::new(self.clone())),
            ..self
        }
    }

    /// Puts an index beside a share, if it has two ends.
    pub fn add_index(&mut self, index: Option<&Estimate>) {
        if let Some((figure, high)) =
            index.and_then(Estimate::figure).and_then(|figure| Some((figure, figure.high?)))
        {
            (self.index, self.index_ends) = (Some(figure.value), (figure.low, high));
        }
    }

    /// Its range, or else its interval; a lower bound has no upper end.
    pub fn ends(&self) -> (f64, Option<f64>) {
        self.range.unwrap_or((self.lo, Some(self.hi)))
    }

    /// The same with its number and range as pages print them.
    pub fn rounded(&self) -> Self {
        let Some(value) = self.value else { return self.clone() };
        let precision = Precision::of(value, self.ends(), self.decimals);
        Self {
            value: Some(precision.nearest(value)),
            range: Some(precision.outwards(self.ends())),
            ..self.clone()
        }
    }
}

/// Values of keys; a table ignores the keys that it does not have.
pub type Fixed<'text> = [(Dimension, &'text str)];

/// The fixed values as the table's reader takes them.
pub fn wanted<'text>(fixed: &'text Fixed<'text>) -> Vec<(Dimension, &'text [&'text str])> {
    fixed.iter().map(|it| (it.0, std::slice::from_ref(&it.1))).collect()
}

/// The measure that is shown first: the average day if the table has it, or else its people.
///
/// # Errors
/// A fault when the release cannot be decoded.
pub fn usual(table: &Table) -> Result<&'static str> {
    let average = Measure::AverageDay.name();
    Ok(if table.has(average)? { average } else { PEOPLE })
}

/// The columns with an interval of which a table publishes anything, and always its people; the usual one first.
///
/// # Errors
/// As [`usual`].
pub fn measures(table: &Table) -> Result<Vec<String>> {
    let (columns, mut all) = (table.columns(), vec![usual(table)?.to_owned()]);
    for name in columns.fields().iter().filter_map(|it| it.name().strip_suffix("_lo")) {
        if all.iter().all(|it| it != name) && (name == PEOPLE || table.has(name)?) {
            all.push(name.to_owned());
        }
    }
    Ok(all)
}

/// The cells of a measure along the key `by`, in the wanted rows.
///
/// # Errors
/// As [`usual`].
pub fn cut(
    table: &Table,
    (by, measure): (Option<Dimension>, &str),
    wanted: &query::Wanted<'_>,
) -> Result<Vec<Cell>> {
    let by = by.map_or("", Dimension::name);
    let (lo, hi) = (format!("{measure}_lo"), format!("{measure}_hi"));
    let indices =
        ["index", "index_lo", "index_hi"].map(|it| if measure == "composition" { it } else { "" });
    let [least, most] = RANGE_ENDS.map(|end| format!("{measure}{end}"));
    let columns = [by, measure, &lo, &hi, &least, &most, STATUS, PLACE_ERROR, OUTAGE];
    let rows = table.rows(wanted, &[&columns[..], &indices].concat())?;
    let [index, index_lo, index_hi] = indices.map(|it| numbers(&rows, it));
    let (index, index_ends) = (index?, (index_lo?, index_hi?));
    let (decimals, outages) = (u8::from(PERCENTAGES.contains(&measure)), numbers(&rows, OUTAGE)?);
    let (least, most) = (numbers(&rows, &least)?, numbers(&rows, &most)?);
    let (codes, status) =
        (column(&rows, by, &DataType::Utf8)?, column(&rows, STATUS, &DataType::Utf8)?);
    let (value, lo, hi) = (numbers(&rows, measure)?, numbers(&rows, &lo)?, numbers(&rows, &hi)?);
    let (errors, scale) = (numbers(&rows, PLACE_ERROR)?, scale(measure));
    let cell = |row: usize| {
        let number = |of: &Float64Array| of.is_valid(row).then(|| of.value(row));
        let text =
            |of: &ArrayRef| of.is_valid(row).then(|| of.as_string::<i32>().value(row).to_owned());
        // A sum may be hidden although its people are not.
        let status = text(&status).filter(|it| value.is_valid(row) || it == MISSING);
        let is_wider = [number(&least), number(&most)] != [number(&lo), number(&hi)];
        Cell {
            code: text(&codes).unwrap_or_else(|| ALL.to_owned()),
            value: number(&value).map(|it| it * scale),
            lo: number(&lo).unwrap_or_default() * scale,
            hi: number(&hi).unwrap_or_default() * scale,
            range: number(&least).filter(|_| is_wider).map(|it| (it, number(&most))),
            decimals,
            is_percent: decimals > 0,
            status: status.unwrap_or_else(|| HIDDEN.to_owned()),
            place_error: number(&errors),
            outage: number(&outages).filter(|it| *it > 0.0),
            index: number(&index),
            index_ends: number(&index_ends.0).zip(number(&index_ends.1)).unwrap_or_default(),
            ..Cell::default()
        }
    };
    Ok((0..rows.num_rows()).map(cell).collect())
}

/// All published numbers of a measure in the wanted rows.
///
/// # Errors
/// As [`usual`].
pub fn amounts(table: &Table, measure: &str, wanted: &query::Wanted<'_>) -> Result<Vec<f64>> {
    let (numbers, scale) =
        (numbers(&table.listed_rows(wanted, &[measure])?, measure)?, scale(measure));
    Ok(numbers.iter().flatten().map(|it| it * scale).collect())
}

/// Puts the largest cells first, and those without a number last.
pub fn rank(cells: &mut [Cell]) {
    let size = |it: &Cell| it.value.unwrap_or(f64::NEG_INFINITY);
    cells.sort_by(|one, other| size(other).total_cmp(&size(one)));
}

fn scale(measure: &str) -> f64 {
    if PERCENTAGES.contains(&measure) { 100.0 } else { 1.0 }
}

fn numbers(rows: &RecordBatch, name: &str) -> Result<Float64Array> {
    Ok(column(rows, name, &DataType::Float64)?.as_primitive::<Float64Type>().clone())
}

/// A column as a type; all NULL if there is no such column.
fn column(rows: &RecordBatch, name: &str, kind: &DataType) -> Result<ArrayRef> {
    let Some(column) = rows.column_by_name(name) else {
        return Ok(arrow::array::new_null_array(kind, rows.num_rows()));
    };
    cast(column, kind).map_err(|cause| Error::fault_from(Code::F20, cause))
}
