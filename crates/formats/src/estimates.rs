//! The columns of estimates that exports have after the measurements of a table.

use estimator::measure::Unit;
use estimator::{ColumnEstimates, Figure};
use publication::{Row, Sheet};

use crate::tables::{Measure, Shape, Value};

/// How to tell the two kinds of column apart.
pub(crate) const NOTE: &str = "Columns that begin with estimated_ say how many there truly were, with a 95 % range from _low \
    to _high: use these. They are the figures of the portal's pages. An estimate without _high is a lower bound, as are \
    trips under 2 km and trips between errands. All other columns are measurements of the people who were seen. A sum \
    of rows lacks the hidden ones, and is a lower bound too.";

/// The value and the two ends of a column's estimates.
pub(crate) fn measures(estimates: &ColumnEstimates) -> impl Iterator<Item = Measure> {
    let called = estimates.name.replace('_', " ");
    let unit = match estimates.unit {
        Unit::People => "people",
        Unit::Percent => "per cent",
        Unit::Index => "base = 100",
        _ => &called,
    }
    .to_owned();
    let shape = match estimates.unit.decimals() {
        0 => Shape::Integer,
        decimals => Shape::Decimal(decimals),
    };
    let ends = ["", ", low end of range", ", high end of range"];
    estimates.headers().into_iter().zip(ends).map(move |(name, end)| Measure {
        name,
        title: format!("Estimate: {called}{end}"),
        unit: unit.clone(),
        shape,
    })
}

/// The values of [`measures`] in a row; `absent` stands for a figure that it lacks.
pub(crate) fn values(
    estimates: &ColumnEstimates,
    sheet: &Sheet,
    row: &Row,
    absent: Value,
) -> [Value; 3] {
    let Some(Figure { value, low, high, .. }) = figure(estimates, sheet, row) else {
        return [absent; 3];
    };
    let value_of = |number: f64| {
        if estimates.unit.decimals() == 0 {
            Value::Integer(whole(number))
        } else {
            Value::Number(number)
        }
    };
    [value_of(value), value_of(low), high.map_or(Value::Missing, value_of)]
}

/// The value and the two ends of a count.
pub(crate) fn counts(estimates: &ColumnEstimates, sheet: &Sheet, row: &Row) -> [Option<i64>; 3] {
    figure(estimates, sheet, row).map_or([None; 3], |figure| {
        [Some(figure.value), Some(figure.low), figure.high].map(|number| number.map(whole))
    })
}

/// A hidden row stays hidden, even if another table gives its estimate.
fn figure(estimates: &ColumnEstimates, sheet: &Sheet, row: &Row) -> Option<Figure> {
    row.people?;
    estimates
        .figure(|key| Some(row.labels[sheet.keys.iter().position(|other| *other == key)?].as_str()))
}

#[expect(
    clippy::as_conversions,
    clippy::cast_possible_truncation,
    reason = "whole, and below 2^53"
)]
const fn whole(number: f64) -> i64 {
    number as i64
}
