//! Builds the result rows of a question from a published answer.
//!
//! Only published cells become rows. A cell below the quorum and an empty cell are both simply absent.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use arrow::array::{
    ArrayRef, Date32Array, Float64Array, Int64Array, RecordBatch, StringArray, UInt64Array,
};
use arrow::compute::cast;
use arrow::datatypes::{DataType, SchemaRef};
use error::Code;
use jiff::civil::Date;
use privacy::{Floor, Percent};
use publication::dimension::Dimension;
use publication::{ALL, Estimate, Measure, Row, Sheet, View, Word};

use super::aggregate::Answered;
use super::asking::Asking;
use super::bins::{Value, value};
use super::price::{Reading, Readings};
use super::question::{Asked, Output};
use super::view::{self, Attribute};
use crate::error::{Error, Result};

/// A value of a column.
#[derive(Clone, Debug, PartialEq)]
enum Field {
    Null,
    Text(String),
    Whole(i64),
    Real(f64),
    Bits(u64),
    Day(Date),
}

/// The answer to `asked` in `published`, as rows of `schema`; `None` means an answer without rows.
///
/// # Errors
/// A fault when the answer does not belong to the plan.
pub fn rows(
    asked: &Asked,
    published: Option<(&Sheet, &Readings)>,
    schema: &SchemaRef,
    asking: &Asking<'_>,
) -> Result<RecordBatch> {
    let mut columns: Vec<Vec<Field>> = vec![Vec::new(); schema.fields().len()];
    let tables = published.into_iter().flat_map(|(sheet, readings)| {
        readings.iter().map(move |(set, reading)| (sheet, set, reading))
    });
    for (sheet, set, reading) in tables {
        for group in groups(sheet, set, reading) {
            let constants = &asked.question.constants;
            let Some(cell) = Cell::of(&group, sheet, (set, constants), asking) else { continue };
            let fields = asked.outputs.iter().map(|it| cell.fields(it)).collect();
            for (column, field) in columns.iter_mut().zip(edges_last(asked, fields)) {
                column.push(field);
            }
        }
    }
    let wrong = |cause: arrow::error::ArrowError| Error::fault_from(Code::F03, cause);
    let arrays = columns.iter().zip(schema.fields());
    let arrays = arrays.map(|(column, field)| array(column, field.data_type()).map_err(wrong));
    RecordBatch::try_new(Arc::clone(schema), arrays.collect::<Result<_>>()?).map_err(wrong)
}

/// The rows of a table that are read, one group for each combination of bins of `set`, in list order.
pub fn groups<'sheet>(
    sheet: &'sheet Sheet,
    set: &[Dimension],
    reading: &Reading,
) -> Vec<Vec<&'sheet Row>> {
    let place = |dimension: &Dimension| sheet.keys.iter().position(|it| it == dimension);
    let only: Vec<(Option<usize>, &BTreeSet<String>)> =
        reading.only.iter().map(|(dimension, bins)| (place(dimension), bins)).collect();
    let keys: Vec<Option<usize>> = set.iter().map(place).collect();
    let label = |row: &'sheet Row, at: Option<usize>| {
        at.and_then(|at| row.labels.get(at)).map_or(ALL, Word::as_str)
    };
    let mut places: BTreeMap<Vec<&str>, usize> = BTreeMap::new();
    let mut all: Vec<Vec<&Row>> = Vec::new();
    for row in sheet.rows.iter().filter(|it| it.level == *reading.table) {
        if !only.iter().all(|(at, bins)| bins.contains(label(row, *at))) {
            continue;
        }
        let key = keys.iter().map(|at| label(row, *at)).collect();
        let at = *places.entry(key).or_insert(all.len());
        match all.get_mut(at) {
            Some(group) => group.push(row),
            None => all.push(vec![row]),
        }
    }
    all
}

/// Combines cells of disjoint people into one number; `None` if one of them is not published.
fn together(cells: impl Iterator<Item = Option<Estimate>>) -> Option<Estimate> {
    let mut cells = cells;
    let mut whole = cells.next()??;
    let (mut below, mut above) = (squared(whole.value - whole.lo), squared(whole.hi - whole.value));
    for cell in cells {
        let cell = cell?;
        whole.value += cell.value;
        below += squared(cell.value - cell.lo);
        above += squared(cell.hi - cell.value);
        whole.near_threshold |= cell.near_threshold;
    }
    whole.lo = whole.value - root(below);
    whole.hi = whole.value + root(above);
    Some(whole)
}

const fn squared(width: i64) -> i64 {
    width.saturating_mul(width)
}

/// The square root, rounded up.
const fn root(square: i64) -> i64 {
    let floor = square.isqrt();
    if floor * floor == square { floor } else { floor + 1 }
}

/// The columns that a slot has after those of the aggregate: the interval bounds of each number, by position.
pub fn edges(asked: &Asked) -> impl Iterator<Item = usize> + '_ {
    let numbers = asked.outputs.iter().enumerate();
    numbers.filter(|it| matches!(it.1, Output::Answer(answered) if !matches!(answered, Answered::Grouping(_))))
        .map(|it| it.0)
}

/// The fields of all outputs: the values first, then their interval bounds.
fn edges_last(asked: &Asked, fields: Vec<(Field, Option<(Field, Field)>)>) -> Vec<Field> {
    debug_assert_eq!(asked.outputs.len(), fields.len());
    let (values, edges): (Vec<Field>, Vec<_>) = fields.into_iter().unzip();
    values
        .into_iter()
        .chain(edges.into_iter().flatten().flat_map(|(low, high)| [low, high]))
        .collect()
}

/// One published cell of a grouping set.
struct Cell<'cell> {
    set: &'cell [Dimension],
    constants: &'cell BTreeMap<Dimension, String>,
    sheet: &'cell Sheet,
    /// Any of its rows: they differ only in dimensions that were not requested.
    row: &'cell Row,
    people: Estimate,
    /// One for each measure of the sheet.
    sums: Vec<Option<Estimate>>,
    /// One for each quantile of the sheet; empty for combined cells, because quantiles are not additive.
    quantiles: &'cell [Estimate],
    asking: &'cell Asking<'cell>,
}

impl<'cell> Cell<'cell> {
    fn of(
        group: &[&'cell Row],
        sheet: &'cell Sheet,
        (set, constants): (&'cell [Dimension], &'cell BTreeMap<Dimension, String>),
        asking: &'cell Asking<'cell>,
    ) -> Option<Self> {
        let row = *group.first()?;
        let mut people = together(group.iter().map(|it| it.people))?;
        people.lo = people.lo.max(i64::from(Floor::QUORUM.people()));
        let sum = |at: usize| together(group.iter().map(|it| it.sums.get(at).copied().flatten()));
        let sums = (0..sheet.measures.len()).map(sum).collect();
        let quantiles = if group.len() == 1 { &row.quantiles[..] } else { &[] };
        Some(Self { set, constants, sheet, row, people, sums, quantiles, asking })
    }

    /// The cell's bin in a dimension that it is grouped by, or that is constant over all cells.
    fn label(&self, dimension: Dimension) -> Option<&str> {
        if let Some(constant) = self.constants.get(&dimension) {
            return Some(constant);
        }
        if !self.set.contains(&dimension) {
            return None;
        }
        let at = self.sheet.keys.iter().position(|it| *it == dimension)?;
        self.row.labels.get(at).map(Word::as_str)
    }

    fn fields(&self, output: &Output) -> (Field, Option<(Field, Field)>) {
        let whole = |it: Estimate| {
            (Field::Whole(it.value), Some((Field::Whole(it.lo), Field::Whole(it.hi))))
        };
        // A sum that one person may dominate is suppressed.
        let nothing = || (Field::Null, Some((Field::Null, Field::Null)));
        match output {
            Output::Key(dimension) => (self.key(*dimension), None),
            Output::Fact(attribute) => (self.fact(*attribute), None),
            Output::SetNumber(dimensions) | Output::Answer(Answered::Grouping(dimensions)) => {
                (Field::Bits(self.bits(dimensions)), None)
            }
            Output::Answer(Answered::People) => whole(self.people),
            Output::Answer(Answered::Sum(measure)) => {
                self.sum(*measure).map_or_else(nothing, whole)
            }
            Output::Answer(Answered::Average(measure)) => {
                let both = self.sum(*measure).zip(self.sum(Measure::Rows));
                both.map_or_else(nothing, |(sum, rows)| {
                    let [value, low, high] = average(sum, rows);
                    (Field::Real(value), Some((Field::Real(low), Field::Real(high))))
                })
            }
            Output::Answer(Answered::Quantile(measure, percent)) => {
                self.quantile(*measure, *percent).map_or_else(nothing, |own| {
                    let [low, high] = [own.lo, own.hi].map(|it| Field::Real(float(it)));
                    (Field::Real(middle(own.value)), Some((low, high)))
                })
            }
        }
    }

    fn key(&self, dimension: Dimension) -> Field {
        match self.label(dimension).map(|it| value(dimension, it)) {
            None | Some(Value::Unknown) => Field::Null,
            Some(Value::Text(text)) => Field::Text(text),
            Some(Value::Number(number)) => Field::Whole(number),
            Some(Value::Day(day)) => Field::Day(day),
        }
    }

    fn fact(&self, attribute: Attribute) -> Field {
        let key = attribute.key();
        let label = self.label(key);
        let labels = self.asking.lists.codes.list(key).labels();
        let at = label.and_then(|label| labels.iter().position(|it| it == label));
        let fact = at.and_then(|at| self.asking.lists.facts(attribute).get(at).cloned().flatten());
        fact.map_or(Field::Null, Field::Text)
    }

    /// One bit for each column, the last column in the lowest bit: set if the row is not grouped by it.
    fn bits(&self, dimensions: &[Dimension]) -> u64 {
        let is_grouped = |it| self.set.contains(it) || self.constants.contains_key(it);
        dimensions.iter().fold(0, |bits, it| bits << 1 | u64::from(!is_grouped(it)))
    }

    fn sum(&self, measure: Measure) -> Option<Estimate> {
        let at = self.sheet.measures.iter().position(|it| *it == measure)?;
        self.sums.get(at).copied().flatten()
    }

    fn quantile(&self, measure: Measure, percent: Percent) -> Option<Estimate> {
        let at = Percent::GRID.iter().position(|it| *it == percent)?;
        self.quantiles.get(at).copied().filter(|_| self.sheet.quantiles == Some(measure))
    }
}

/// The ratio of two sums, with an interval by first-order error propagation.
fn average(sum: Estimate, rows: Estimate) -> [f64; 3] {
    let ratio = |sum: i64, rows: i64| float(sum) / float(rows.max(1));
    [ratio(sum.value, rows.value), ratio(sum.lo, rows.hi), ratio(sum.hi, rows.lo)]
}

/// The midpoint of the minutes bin that ends at `edge`; the quantile lies somewhere in that bin.
fn middle(edge: i64) -> f64 {
    let edges = view::of(View::Visit).minutes_edges.iter().filter_map(|it| i64::try_from(*it).ok());
    let before = edges.take_while(|it| *it < edge).last().unwrap_or_default();
    f64::midpoint(float(before + 1), float(edge))
}

#[expect(clippy::as_conversions, clippy::cast_precision_loss, reason = "counts are far below 2^53")]
const fn float(number: i64) -> f64 {
    number as f64
}

fn array(
    column: &[Field],
    data_type: &DataType,
) -> std::result::Result<ArrayRef, arrow::error::ArrowError> {
    let text = |it: &Field| match it {
        Field::Text(text) => Some(text.clone()),
        _ => None,
    };
    let whole = |it: &Field| match it {
        Field::Whole(number) => Some(*number),
        _ => None,
    };
    let days = |it: &Field| match it {
        Field::Day(day) => {
            let span = day.since(Date::constant(1970, 1, 1)).ok()?;
            Some(span.get_days())
        }
        _ => None,
    };
    let real = |it: &Field| match it {
        Field::Real(number) => Some(*number),
        _ => None,
    };
    let bits = |it: &Field| match it {
        Field::Bits(bits) => Some(*bits),
        _ => None,
    };
    let values: ArrayRef = match data_type {
        DataType::Utf8 => Arc::new(column.iter().map(text).collect::<StringArray>()),
        DataType::Date32 => Arc::new(column.iter().map(days).collect::<Date32Array>()),
        DataType::Float64 => Arc::new(column.iter().map(real).collect::<Float64Array>()),
        DataType::Int64 => Arc::new(column.iter().map(whole).collect::<Int64Array>()),
        _ => Arc::new(column.iter().map(bits).collect::<UInt64Array>()),
    };
    cast(&values, data_type)
}
