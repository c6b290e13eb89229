//! The tested difference between two cells of a view, or two groups of them.
//!
//! Each side ticks rows and columns. Where only one side ticks any, both have them; where neither does, each has a
//! result of its own. Example: in a table of weekdays by parts of the day, Friday against Tuesday to Thursday gives a
//! difference for each part.

use error::Result;
use estimator::measure::Unit;
use estimator::{Against, Comparison, Estimate, Form, Request, When};
use publication::dimension::Dimension;
use serde::Serialize;
use serde_json::{Value, json};

use crate::brief::{Axis, Label, Line, PageContext, Panel, Series, View};
use crate::cells::{Cell, Change};

/// What the names of the two sides' fields begin with.
const SIDES: [&str; 2] = ["first.", "second."];

/// As many rows as a page lists.
const ROWS_MAX: usize = 400;

/// The most results of one comparison.
const RESULTS_MAX: usize = 31;

/// A row or a column that can be ticked.
#[derive(Serialize)]
struct Choice {
    /// Its field, after the name of a side.
    field: String,
    label: Label,
    is_ticked: [bool; 2],
}

/// The positions that each side has along the rows, or along the columns.
type Sides = [Vec<usize>; 2];

/// Whether a field belongs to a comparison, and not to its view.
pub fn is_field(name: &str) -> bool {
    SIDES.iter().any(|side| name.starts_with(side))
}

/// The choices of a panel, and the results of those that the request has ticked; null for a single figure.
pub fn describe(context: &PageContext<'_>, view: &View<'_>, panel: &Panel) -> Result<Value> {
    let Some(line) = view.lines.first().filter(|_| view.published().nth(1).is_some()) else {
        return Ok(Value::Null);
    };
    let rows = choices(context, "row", panel.rows.iter().take(ROWS_MAX).cloned());
    let columns = choices(context, "column", panel.series.iter().map(|it| column_label(panel, it)));
    let mut results = Vec::new();
    for of_rows in sides_of(&rows) {
        for of_columns in sides_of(&columns) {
            if of_rows[0] != of_rows[1] || of_columns[0] != of_columns[1] {
                results.push((of_rows.clone(), of_columns));
            }
        }
    }
    let is_cut = results.len() > RESULTS_MAX;
    results.truncate(RESULTS_MAX);
    let table =
        Table { context, view, panel, rows: &rows, columns: &columns, request: &line.request };
    let mut results: Vec<Value> = results
        .iter()
        .map(|(rows, columns)| table.compare(rows, columns))
        .collect::<Result<_>>()?;
    // Among several, those without a figure on either side say nothing.
    let has_figure = |result: &Value| {
        [0, 1].iter().any(|side| result["sides"][side]["cell"]["value"].is_number())
    };
    if results.iter().any(has_figure) {
        results.retain(has_figure);
    }
    Ok(json!({
        "results": results, "rows": rows, "columns": columns, "is_cut": is_cut,
        "is_asked": context.page_request.fields().any(|(name, _)| is_field(name)),
    }))
}

fn column_label(panel: &Panel, series: &Series) -> Label {
    let has_subjects = panel.series.iter().any(|other| other.subject != series.subject);
    let parts = series.part.iter().flat_map(Label::links);
    let labels = series.about.iter().filter(|_| has_subjects).chain(parts);
    Label::chain(labels.cloned().collect::<Vec<_>>().into_iter()).unwrap_or_default()
}

fn choices(
    context: &PageContext<'_>,
    kind: &str,
    labels: impl Iterator<Item = Label>,
) -> Vec<Choice> {
    let choice = |label: Label| {
        let codes: Vec<&str> = label.links().map(Label::token).collect();
        let field = format!("{kind}.{}", codes.join("."));
        let is_ticked =
            SIDES.map(|side| !context.page_request.field(&format!("{side}{field}")).is_empty());
        Choice { field, label, is_ticked }
    };
    labels.map(choice).collect()
}

fn sides_of(choices: &[Choice]) -> Vec<Sides> {
    let ticked = |side: usize| -> Vec<usize> {
        (0..choices.len()).filter(|position| choices[*position].is_ticked[side]).collect()
    };
    match [ticked(0), ticked(1)] {
        [first, second] if first.is_empty() && second.is_empty() => {
            (0..choices.len()).map(|position| [vec![position], vec![position]]).collect()
        }
        [first, second] if first.is_empty() || second.is_empty() => {
            let both = [first, second].concat();
            vec![[both.clone(), both]]
        }
        sides => vec![sides],
    }
}

struct Table<'all, 'page> {
    context: &'all PageContext<'page>,
    view: &'all View<'all>,
    panel: &'all Panel,
    rows: &'all [Choice],
    columns: &'all [Choice],
    /// Gives the measure and its form.
    request: &'all Request,
}

impl Table<'_, '_> {
    fn compare(&self, rows: &Sides, columns: &Sides) -> Result<Value> {
        let [first, second] = [0, 1].map(|side| self.figure(&rows[side], &columns[side]));
        let differ_in_time = |choices: &[Choice], sides: &Sides| {
            sides[0] != sides[1] && choices[0].label.links().any(is_of_time)
        };
        let is_over_time = differ_in_time(self.rows, rows) || differ_in_time(self.columns, columns);
        let comparison = match self.of_two_periods(rows, columns)? {
            Some(comparison) => comparison,
            None => self.context.estimator.difference(&first, &second, is_over_time),
        };
        let side = |side: usize, estimate: &Estimate| {
            json!({
                "rows": self.group(self.rows, &rows[side]), "columns": self.group(self.columns, &columns[side]),
                "cell": Cell::of(estimate),
            })
        };
        Ok(json!({
            "sides": [side(0, &first), side(1, &second)], "comparison": Change::or_why_not(Some(&comparison)),
        }))
    }

    /// Some rows or columns, for the sentence that names them; nothing if the table has only one.
    fn group(&self, choices: &[Choice], positions: &[usize]) -> Value {
        let named = positions.iter().filter(|_| choices.len() > 1);
        let labels: Vec<&Label> = named.map(|position| &choices[*position].label).collect();
        json!({ "labels": labels, "is_sum": self.adds_up(choices) })
    }

    /// Whether these rows, or columns, are parts of a whole. Times are averaged instead, so that one day compares with three.
    fn adds_up(&self, choices: &[Choice]) -> bool {
        let Request { measure, form, .. } = self.request;
        let adds_over = |label: &Label| {
            !is_of_time(label)
                && Dimension::named(label.key).is_some_and(|key| measure.adds_over(key))
        };
        let is_one_whole = |label: &Label| {
            label.key == self.panel.divided_by
                || label.to.is_none() && self.panel.axes.len() == 1 && self.view.lines.len() == 1
        };
        let label = &choices[0].label;
        measure.quotient().is_none()
            && label.links().all(adds_over)
            && (*form == Form::Count || *form == Form::Share && label.links().all(is_one_whole))
    }

    fn figure(&self, rows: &[usize], columns: &[usize]) -> Estimate {
        let of_column = |column: &usize| {
            let estimates = &self.panel.series[*column].estimates;
            joined(
                rows.iter().map(|row| estimates[*row].clone()).collect(),
                self.adds_up(self.rows),
            )
        };
        joined(columns.iter().map(of_column).collect(), self.adds_up(self.columns))
    }

    /// Two single cells that differ only in their dates are compared as "Compare with" does, so that both say the same.
    fn of_two_periods(&self, rows: &Sides, columns: &Sides) -> Result<Option<Comparison>> {
        let request_of = |side: usize| {
            let (&[row], &[column]) = (&rows[side][..], &columns[side][..]) else { return None };
            let series = &self.panel.series[column];
            let line = &self.view.lines[series.cells[row].line?];
            request_of_cell(self.context, line, &series.estimates[row].labels)
        };
        let Some((first, second)) = request_of(0).zip(request_of(1)) else { return Ok(None) };
        if first.form != Form::Count || first.filters != second.filters {
            return Ok(None);
        }
        let answer = self.context.estimator.estimate(&first.against(Against::When(second.when)))?;
        Ok(answer.and_then(|mut answer| answer.estimates.pop()?.comparison))
    }
}

fn is_of_time(label: &Label) -> bool {
    Axis::named(label.key).is_some_and(Axis::is_of_time) || label.key == Dimension::DayType.name()
}

fn joined(mut parts: Vec<Estimate>, is_sum: bool) -> Estimate {
    match &parts[..] {
        [_] => parts.swap_remove(0),
        [first, ..] if is_sum && first.unit == Unit::Percent => Estimate::joint_share(parts),
        _ if is_sum => Estimate::sum(Vec::new(), parts),
        _ => Estimate::mean(Vec::new(), parts),
    }
}

/// The request for the one figure of a line that has these labels.
fn request_of_cell(context: &PageContext<'_>, line: &Line, labels: &[String]) -> Option<Request> {
    let mut axes: Vec<(&Axis, &String)> = line.axes.iter().zip(labels).collect();
    axes.sort_by_key(|(axis, _)| !axis.is_of_periods());
    axes.into_iter().try_fold(line.request.clone(), |request, (axis, label)| match axis {
        Axis::Key(Dimension::Day) => Some(request.during(When::Days(vec![label.parse().ok()?]))),
        Axis::Key(key) => Some(request.only(*key, [label])),
        _ => {
            let mut slices = axis.slices(context, &request).into_iter();
            slices.find(|slice| slice.code == *label).map(|slice| slice.request)
        }
    })
}
