//! Builds the result rows of a question from a published answer.
//!
//! Only published cells become rows. A cell below the quorum and an empty cell are both simply absent.

pub(crate) mod corrections;
pub(crate) mod free_part;
mod month_sums;
pub(crate) mod notices;
pub(crate) mod question_cost;
pub(crate) mod reuse;
pub(crate) mod subtraction;
pub(crate) mod suppression_notices;

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use arrow::array::RecordBatch;
use arrow::datatypes::SchemaRef;
use datafusion::common::ScalarValue;
use error::Code;
use privacy::{Floor, Percent};
use publication::dimension::Dimension;
use publication::{ALL, Allowance, Estimate, Measure, Partition, Period, Row, Sheet, View, Word};
use support::float;

use self::corrections::Corrections;
use self::month_sums::MonthSums;
use super::price::{Reading, Readings};
use crate::analyse::answer_layout::Key;
use crate::analyse::calendar_facts::Facts;
use crate::analyse::question::Answered;
use crate::analyse::question::{Asked, Output};
use crate::error::{Error, Result};
use crate::schema::bins::{array, value};
use crate::schema::view;

/// The rows of an aggregate, as the answers of its questions come in.
#[expect(clippy::struct_excessive_bools, reason = "each is a fact of its own")]
pub struct Rows {
    schema: SchemaRef,
    columns: Vec<Vec<ScalarValue>>,
    /// The row of each group, where several questions have numbers of it; one for each month until these are added up.
    known: HashMap<(Vec<ScalarValue>, Option<Period>), usize>,
    months: MonthSums,
    /// What columns are multiplied by at the end.
    factors: BTreeMap<usize, f64>,
    /// The rows of which every number was hidden afterwards.
    emptied: BTreeSet<usize>,
    /// Whether the bounds of inferred numbers are those of their ranges.
    pub in_ranges: bool,
    /// Whether its sheets are of adults.
    pub is_weighted: bool,
    /// Whether the method misses an unknown part of some number.
    pub has_lower_bounds: bool,
    /// Whether some count of adults in stays or trips has only those who were seen.
    pub has_people_seen: bool,
}

/// A cell that shares a row of the aggregate with the cells of other questions.
pub struct Placement {
    pub row: usize,
    /// The position of its grouping set in the question's layout.
    pub set: usize,
    /// The position of its table among the readings, and its own among the [`groups`] of that table.
    pub table: usize,
    pub group: usize,
}

impl Rows {
    /// No rows yet, with the columns of a slot.
    pub fn new(schema: &SchemaRef) -> Self {
        let columns = vec![Vec::new(); schema.fields().len()];
        Self {
            schema: Arc::clone(schema),
            columns,
            known: HashMap::new(),
            months: MonthSums::default(),
            factors: BTreeMap::new(),
            emptied: BTreeSet::new(),
            in_ranges: false,
            is_weighted: false,
            has_lower_bounds: false,
            has_people_seen: false,
        }
    }

    /// Adds the published answer of a question. A number that no answer has for a group stays NULL.
    /// With `corrections`, the sheet is that of their adults.
    ///
    /// # Errors
    /// A fault when a release behind the corrections cannot be read.
    pub fn add(
        &mut self,
        asked: &Asked,
        sheet: &Sheet,
        readings: &Readings,
        corrections: Option<&Corrections<'_>>,
    ) -> Result<Vec<Placement>> {
        let (mut placements, shares_rows) = (Vec::new(), asked.outputs.contains(&Output::Absent));
        let (question, layout) = (&asked.question, &asked.layout);
        if asked.adds_months {
            self.months.outputs.clone_from(&asked.outputs);
            let is_of_one = |at: &usize| matches!(&asked.outputs[*at], Output::Answer(it) if !it.adds_over_months() && !asked.adds_days);
            self.months.of_one_month.extend(answered_in(&asked.outputs).filter(is_of_one));
        }
        for &(number, factor) in &asked.factors {
            self.factors
                .extend(with_interval(&asked.outputs, number).map(|column| (column, factor)));
        }
        // Any bin of a merged cell gives its keys.
        let merged = question.selection.merges.iter().flat_map(|merge| {
            let groups = merge.groups.iter();
            groups.filter_map(|it| Some(((merge.dimension, Partition::label(it)), it.first()?)))
        });
        let merged: BTreeMap<_, _> = merged.collect();
        let keys: Vec<_> = layout.keys.iter().map(finder).collect();
        for (table, (set, reading)) in readings.iter().enumerate() {
            // The only table may lack a dimension that has one bin.
            let sets = || {
                layout
                    .sets
                    .iter()
                    .enumerate()
                    .filter(|(_, (_, dimensions))| readings.len() == 1 || dimensions == set)
            };
            for (group, positions) in group_positions(sheet, set, reading).iter_mut().enumerate() {
                if self.is_weighted {
                    leave_out_homeless(sheet, positions);
                }
                let rows = rows_at(sheet, positions);
                let mut cell = Cell::of(&rows, sheet);
                if cell.is_none() && (!asked.adds_months || sheet.is_missing(rows[0])) {
                    continue;
                }
                let labels = sheet.keys.iter().zip(&rows[0].labels).map(|(dimension, label)| {
                    let bin = merged.get(&(*dimension, label.as_str().to_owned()));
                    (*dimension, bin.map_or(label.as_str(), |it| it.as_str()))
                });
                let constants = question.constants.iter().map(|it| (*it.0, it.1.as_str()));
                let bins: Bins<'_> = labels.chain(constants).collect();
                if let Some((allowance, cell)) = sheet.allowance.zip(cell.as_mut()) {
                    let asked = question.filters.iter().filter(|it| it.1.len() == 1);
                    let asked = asked.filter_map(|it| Some((*it.0, it.1.first()?.as_str())));
                    let mut known: Bins<'_> = bins.clone().into_iter().chain(asked).collect();
                    known.retain(|dimension, _| question.selection.merge(*dimension).is_none());
                    self.has_lower_bounds |= cell.has_lower_bound(&allowance, &known);
                    if self.in_ranges {
                        cell.widen(&allowance, &known);
                    }
                }
                if let Some(cell) = cell.as_mut().filter(|_| self.is_weighted) {
                    let is_estimated = cell.correct(corrections, positions, self.in_ranges)?;
                    self.has_people_seen |= !is_estimated && counts_people_in_places(asked);
                }
                for (set, (own, _)) in sets() {
                    let key = |at: usize| own.contains(&at).then(|| keys[at](&bins));
                    let Some(row) = self.add_row(asked, &key, cell.as_ref()) else { continue };
                    placements.extend(shares_rows.then_some(Placement { row, set, table, group }));
                }
            }
        }
        Ok(placements)
    }

    /// Adds a cell, and returns its row unless it is hidden; `key` has no value for a key that it is not grouped by.
    fn add_row(
        &mut self,
        asked: &Asked,
        key: &dyn Fn(usize) -> Option<ScalarValue>,
        cell: Option<&Cell<'_>>,
    ) -> Option<usize> {
        let outputs = &asked.outputs;
        let (mut values, mut edges, mut group) = (Vec::new(), Vec::new(), Vec::new());
        for output in outputs {
            let bit = |bits: u64, at: &usize| bits << 1 | u64::from(key(*at).is_none());
            let [own, low, high] = match output {
                Output::Key(at) => [key(*at).unwrap_or(NULL), NULL, NULL],
                Output::Grouping(keys) => [keys.iter().fold(0, bit).into(), NULL, NULL],
                Output::Answer(answered) => {
                    cell.and_then(|it| it.number(answered)).unwrap_or([NULL; 3])
                }
                Output::Absent | Output::Fact => [NULL; 3],
            };
            if output.is_number() {
                edges.extend([low, high]);
            } else {
                group.push(own.clone());
            }
            values.push(own);
        }
        let added = || answered_in(outputs).filter(|_| asked.adds_months);
        self.months
            .incomplete
            .extend(added().filter(|at| values[*at].is_null()).map(|at| (group.clone(), at)));
        let weight = cell?.sum(Measure::Rows).map_or(1.0, |it| float(it.value));
        let mut row = self.columns.first().map_or(0, Vec::len);
        if outputs.contains(&Output::Absent) {
            let month = asked.adds_months.then_some(asked.question.period);
            row = *self.known.entry((group, month)).or_insert(row);
        }
        let averages =
            added().filter(|at| matches!(outputs[*at], Output::Answer(Answered::Average(_))));
        self.months.weights.extend(averages.map(|at| ((row, at), weight)));
        for (column, value) in self.columns.iter_mut().zip(values.into_iter().chain(edges)) {
            match column.get_mut(row) {
                Some(known) if known.is_null() => *known = value,
                Some(_) => {}
                None => column.push(value),
            }
        }
        Some(row)
    }

    /// The value of a key in a row.
    pub fn key(&self, row: usize, key: usize) -> &ScalarValue {
        &self.columns[key][row]
    }

    /// Takes the numbers that a question with these `outputs` gave out of a row.
    pub fn hide(&mut self, row: usize, outputs: &[Output]) {
        for number in answered_in(outputs) {
            self.months.incomplete.insert((self.months.group(&self.columns, row), number));
            for column in with_interval(outputs, number) {
                self.columns[column][row] = NULL;
            }
        }
        if outputs
            .iter()
            .zip(&self.columns)
            .all(|(output, column)| !output.is_number() || column[row].is_null())
        {
            self.emptied.insert(row);
        }
    }

    /// Prints a number of a row, with its interval, in another column too.
    pub fn repeat(&mut self, row: usize, outputs: &[Output], from: usize, to: usize) {
        for (from, to) in with_interval(outputs, from).into_iter().zip(with_interval(outputs, to)) {
            self.columns[to][row] = self.columns[from][row].clone();
        }
    }

    /// Lowers the number in the column `part` to that in `whole`, if it is larger; its interval still holds it.
    pub fn cap(&mut self, row: usize, outputs: &[Output], part: usize, whole: usize) {
        let ScalarValue::Int64(Some(most)) = self.columns[whole][row] else { return };
        let [value, low, _] = with_interval(outputs, part);
        for column in [value, low] {
            if let ScalarValue::Int64(Some(own)) = &mut self.columns[column][row] {
                *own = most.min(*own);
            }
        }
    }

    /// The rows that were added, with the facts of their aggregate.
    ///
    /// # Errors
    /// A fault when an answer does not belong to the slot.
    pub fn finish(mut self, facts: Option<&Facts>) -> Result<RecordBatch> {
        self.months.add_up(&mut self.columns, &mut self.emptied);
        for column in self.columns.iter_mut().filter(|_| !self.emptied.is_empty()) {
            let mut rows = 0..;
            column.retain(|_| rows.next().is_some_and(|row| !self.emptied.contains(&row)));
        }
        for (&column, factor) in &self.factors {
            for value in &mut self.columns[column] {
                *value = match *value {
                    ScalarValue::Int64(Some(sum)) => (factor * float(sum)).into(),
                    ScalarValue::Float64(Some(number)) => (factor * number).into(),
                    _ => NULL,
                };
            }
        }
        if let Some(facts) = facts {
            facts.fill(&mut self.columns);
        }
        let columns = self.columns.into_iter().zip(self.schema.fields());
        let columns = columns.map(|(own, it)| array(own, it.data_type())).collect::<Result<_>>()?;
        RecordBatch::try_new(self.schema, columns)
            .map_err(|cause| Error::fault_from(Code::F03, cause))
    }
}

/// Whether a question prints people who count only if their phones showed a stay or a trip.
fn counts_people_in_places(asked: &Asked) -> bool {
    let question = &asked.question;
    let cohorts = question.selection.cohorts.iter().map(|cohort| cohort.view);
    let mut views = cohorts.chain([question.view]);
    asked.outputs.contains(&Output::Answer(Answered::People))
        && views.any(|view| {
            matches!(view, View::Stay | View::ZonePresence | View::Trip | View::StaySite)
        })
}

/// Customers without a home have no weight, since the others' weights stand for all adults. So a sum of adults over
/// homes is whole without their row.
fn leave_out_homeless(sheet: &Sheet, positions: &mut Vec<usize>) {
    let is_homeless = |position: &usize| {
        let row = &sheet.rows[*position];
        let mut labels = sheet.keys.iter().zip(&row.labels);
        row.people.is_none()
            && labels.any(|(key, label)| key.is_home() && label == publication::dimension::UNKNOWN)
    };
    if !positions.iter().all(is_homeless) {
        positions.retain(|position| !is_homeless(position));
    }
}

/// The columns that a question answers.
fn answered_in(outputs: &[Output]) -> impl Iterator<Item = usize> {
    (0..outputs.len()).filter(|at| matches!(outputs[*at], Output::Answer(_)))
}

/// The column of a number, and those of the ends of its interval, which follow all outputs.
fn with_interval(outputs: &[Output], number: usize) -> [usize; 3] {
    let low = outputs.len() + 2 * outputs[..number].iter().filter(|it| it.is_number()).count();
    [number, low, low + 1]
}

const NULL: ScalarValue = ScalarValue::Null;

/// The upper end of a lower bound, which is shown as NULL.
const OPEN: i64 = i64::MAX;

/// A bin of each dimension of a cell.
type Bins<'cell> = BTreeMap<Dimension, &'cell str>;

/// The value of a key in a cell.
type Finder<'key> = Box<dyn Fn(&Bins<'_>) -> ScalarValue + 'key>;

fn finder(key: &Key) -> Finder<'_> {
    match key {
        Key::Bin(own) => Box::new(|bins| bins.get(own).map_or(NULL, |it| value(*own, it).into())),
        Key::Computed(own) => {
            let cell = own.grid.finder();
            Box::new(move |bins| {
                let found = cell(bins).and_then(|it| own.values.get(usize::try_from(it).ok()?));
                found.filter(|it| !it.is_null()).cloned().unwrap_or(NULL)
            })
        }
    }
}

/// The rows of a table that are read, one group for each combination of bins of `set`, in list order.
pub fn groups<'sheet>(
    sheet: &'sheet Sheet,
    set: &[Dimension],
    reading: &Reading,
) -> Vec<Vec<&'sheet Row>> {
    group_positions(sheet, set, reading).iter().map(|positions| rows_at(sheet, positions)).collect()
}

fn rows_at<'sheet>(sheet: &'sheet Sheet, positions: &[usize]) -> Vec<&'sheet Row> {
    positions.iter().map(|position| &sheet.rows[*position]).collect()
}

/// Where the rows of each of the [`groups`] stand in the sheet.
fn group_positions<'sheet>(
    sheet: &'sheet Sheet,
    set: &[Dimension],
    reading: &Reading,
) -> Vec<Vec<usize>> {
    let place = |dimension: &Dimension| sheet.keys.iter().position(|it| it == dimension);
    let only: Vec<(Option<usize>, &BTreeSet<String>)> =
        reading.only.iter().map(|(dimension, bins)| (place(dimension), bins)).collect();
    let keys: Vec<Option<usize>> = set.iter().map(place).collect();
    let label = |row: &'sheet Row, at: Option<usize>| {
        at.and_then(|at| row.labels.get(at)).map_or(ALL, Word::as_str)
    };
    let mut places: BTreeMap<Vec<&str>, usize> = BTreeMap::new();
    let mut all: Vec<Vec<usize>> = Vec::new();
    for (position, row) in
        sheet.rows.iter().enumerate().filter(|(_, row)| row.level == *reading.table)
    {
        if !only.iter().all(|(at, bins)| bins.contains(label(row, *at))) {
            continue;
        }
        let key = keys.iter().map(|at| label(row, *at)).collect();
        let at = *places.entry(key).or_insert(all.len());
        match all.get_mut(at) {
            Some(group) => group.push(position),
            None => all.push(vec![position]),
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

/// One published cell of a grouping set.
struct Cell<'cell> {
    sheet: &'cell Sheet,
    people: Estimate,
    /// One for each measure of the sheet.
    sums: Vec<Option<Estimate>>,
    /// One for each quantile of the sheet; empty for combined cells, because quantiles are not additive.
    quantiles: &'cell [Estimate],
}

impl<'cell> Cell<'cell> {
    fn of(group: &[&'cell Row], sheet: &'cell Sheet) -> Option<Self> {
        let row = *group.first()?;
        let mut people = together(group.iter().map(|it| it.people))?;
        people.lo = people.lo.max(i64::from(Floor::QUORUM.people()));
        let sum = |at: usize| together(group.iter().map(|it| it.sums.get(at).copied().flatten()));
        let sums = (0..sheet.measures.len()).map(sum).collect();
        let quantiles = if group.len() == 1 { &row.quantiles[..] } else { &[] };
        Some(Self { sheet, people, sums, quantiles })
    }

    /// Replaces its intervals by ranges; a lower bound gets the upper end [`OPEN`].
    fn widen(&mut self, allowance: &Allowance, bins: &Bins<'_>) {
        let bin = |it: Dimension| bins.get(&it).copied().filter(|it| *it != ALL);
        let (people, sums) = (self.people, self.sums.iter_mut().zip(&self.sheet.measures));
        let sums = sums.filter_map(|(figure, measure)| Some((figure.as_mut()?, Some(*measure))));
        for (figure, measure) in sums.chain([(&mut self.people, None)]) {
            let [lo, hi] = allowance.range_in_cell(*figure, people, measure, &bin);
            (figure.lo, figure.hi) = (lo.unwrap_or_default(), hi.unwrap_or(OPEN));
        }
    }

    /// Whether the range of any of its numbers has no upper end.
    fn has_lower_bound(&self, allowance: &Allowance, bins: &Bins<'_>) -> bool {
        let bin = |key: Dimension| bins.get(&key).copied().filter(|label| *label != ALL);
        let mut measures = self.sheet.measures.iter().copied().map(Some).chain([None]);
        measures.any(|measure| allowance.range(self.people, measure, &bin)[1].is_none())
    }

    /// Replaces its people and each published sum by the estimate of the rows at some positions, where there is one.
    /// Returns whether its people have one.
    fn correct(
        &mut self,
        corrections: Option<&Corrections<'_>>,
        positions: &[usize],
        in_ranges: bool,
    ) -> Result<bool> {
        let Some(corrections) = corrections else { return Ok(false) };
        for (sum, measure) in self.sums.iter_mut().zip(&self.sheet.measures) {
            if let Some(weighted) = sum {
                *weighted =
                    corrections.figure(positions, Some(*measure), in_ranges)?.unwrap_or(*weighted);
            }
        }
        let people = corrections.figure(positions, None, in_ranges)?;
        self.people = people.unwrap_or(self.people);
        Ok(people.is_some())
    }

    /// A number with the ends of its interval; none of a sum that one person may dominate.
    fn number(&self, answered: &Answered) -> Option<[ScalarValue; 3]> {
        let whole = |it: Estimate| {
            [it.value, it.lo, it.hi].map(|it| Some(it).filter(|it| *it != OPEN).into())
        };
        Some(match answered {
            Answered::People => whole(self.people),
            Answered::Sum(measure) => whole(self.sum(*measure)?),
            Answered::Average(measure) => {
                average(self.sum(*measure)?, self.sum(Measure::Rows)?).map(ScalarValue::from)
            }
            Answered::PerPerson(measure) => {
                average(self.sum(*measure)?, self.people).map(ScalarValue::from)
            }
            Answered::Quantile(measure, percent) => {
                let own = self.quantile(*measure, *percent)?;
                let value =
                    if *measure == Measure::Rows { float(own.value) } else { middle(own.value) };
                [value, float(own.lo), float(own.hi)].map(ScalarValue::from)
            }
        })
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
fn average(sum: Estimate, rows: Estimate) -> [Option<f64>; 3] {
    let ratio = |sum: i64, rows: i64| float(sum) / float(rows.max(1));
    let hi = (sum.hi != OPEN).then(|| ratio(sum.hi, rows.lo));
    [Some(ratio(sum.value, rows.value)), Some(ratio(sum.lo, rows.hi)), hi]
}

/// The midpoint of the minutes bin that ends at `edge`; the quantile lies somewhere in that bin.
fn middle(edge: i64) -> f64 {
    let edges = view::of(View::Visit).minutes_edges.iter().filter_map(|it| i64::try_from(*it).ok());
    let before = edges.take_while(|it| *it < edge).last().unwrap_or_default();
    f64::midpoint(float(before + 1), float(edge))
}
