//! A question: an aggregate over people, as bins, grouping sets and measures, independent of its SQL wording.
//!
//! The order of columns, sets and conditions is not part of a question. Source: privacy model §8 (canonical), §9.

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Reason};
use jiff::civil::Date;
use privacy::Percent;
use publication::dimension::Dimension;
use publication::{Measure, Period, Selection, View};
use vault::Snapshot;

use crate::analyse::answer_layout::Layout;
use crate::error::{Error, Result};
use crate::schema::bins::Filters;
use crate::schema::view;

/// What is asked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Question {
    /// The view whose rows are bounded and counted.
    pub view: View,
    /// The month.
    pub period: Period,
    /// The grouping sets, each in list order; one empty set when nothing is grouped by.
    pub sets: BTreeSet<Vec<Dimension>>,
    /// The bins that people and rows are restricted to.
    pub filters: Filters,
    /// Its combinations of bins, groups of bins and cohorts.
    pub selection: Selection,
    /// Dimensions that are grouped by but fixed to one bin, so that they do not distinguish groups.
    pub constants: BTreeMap<Dimension, String>,
    /// The measures that are summed in addition to the count of people.
    pub sums: BTreeSet<Measure>,
    /// The measure whose quantiles are requested in addition to the count of people, at any percentiles.
    pub quantiles: Option<Measure>,
    /// Whether a condition matches nobody, whatever the data.
    pub nothing: bool,
}

impl Question {
    /// Whether a group, a condition or a cohort depends on a dimension.
    pub fn reads(&self, dimension: Dimension) -> bool {
        let cohorts = &self.selection.cohorts;
        let mut joints =
            self.selection.joint.iter().chain(cohorts.iter().flat_map(|cohort| &cohort.joint));
        self.sets.iter().any(|set| set.contains(&dimension))
            || self.filters.contains_key(&dimension)
            || cohorts
                .iter()
                .flat_map(|cohort| &cohort.filters)
                .any(|filter| filter.dimension == dimension)
            || joints.any(|joint| joint.dimensions().any(|axis| axis == dimension))
    }
}

/// A column of the aggregate's output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Output {
    /// The key at this position; NULL in rows that are not grouped by it.
    Key(usize),
    /// A bit for each of these keys that a row is not grouped by.
    Grouping(Vec<usize>),
    /// A number.
    Answer(Answered),
    /// A number that another question answers.
    Absent,
    /// A value that follows from the calendar or a code list.
    Fact,
}

impl Output {
    /// Whether it is measured, and so has an interval.
    pub const fn is_number(&self) -> bool {
        matches!(self, Self::Answer(_) | Self::Absent)
    }
}

/// A question and the columns that it answers.
#[derive(Clone, Debug)]
pub struct Asked {
    /// What is asked.
    pub question: Question,
    /// How keys follow from its cells.
    pub layout: Layout,
    /// The columns of the aggregate, in order.
    pub outputs: Vec<Output>,
    /// How many questions of its month share the groups of its numbers, and so the default price of one.
    pub shares: usize,
    /// Whether its numbers have no condition of their own, so that every other number of a group is a part of them.
    pub is_total: bool,
    /// Whether its aggregate adds up the sums of several months.
    pub adds_months: bool,
    /// Whether it adds up the people of single days in that way, to person-days.
    pub adds_days: bool,
    /// The columns of its aggregate that are wanted in another unit, each with its factor.
    pub factors: Vec<(usize, f64)>,
}

/// Refuses a question without any sealed day: it would charge everybody and return nothing.
///
/// # Errors
/// `Q16` in that case, with the days that are sealed.
pub fn check_loaded(question: &Question, snapshot: &Snapshot) -> Result<()> {
    let loaded = snapshot.days(question.view);
    let asked = question.filters.get(&Dimension::Day);
    let is_asked = |it: &Date| asked.is_none_or(|all| all.contains(&it.to_string()));
    if question.view == View::Subscriber || question.nothing || loaded.iter().any(is_asked) {
        return Ok(());
    }
    let (view, period) = (view::of(question.view).name, question.period);
    let about = snapshot.about(question.view, None);
    let days = about.split_once(' ').map(|it| it.1.replace(' ', ", "));
    let what = format!("none of the requested days is loaded for `{view}`");
    Err(Error::policy(Code::Q16, what)
        .with_reason(Reason::NotLoaded)
        .allowed(days.map_or_else(|| "none yet".to_owned(), |it| format!("days {it} of {period}")))
        .remedy(
            snapshot
                .without_stays(question.view)
                .unwrap_or("ask about loaded days; nothing was charged"),
        ))
}

/// A column of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answered {
    /// Distinct people.
    People,
    /// The sum of a measure.
    Sum(Measure),
    /// The sum of a measure divided by the number of rows.
    Average(Measure),
    /// The sum of a measure divided by the number of people.
    PerPerson(Measure),
    /// The total of a measure that this share of the people do not exceed; with [`Measure::Rows`], the minutes that this
    /// share of the rows do not exceed.
    Quantile(Measure, Percent),
}

impl Answered {
    /// Whether it follows from its like of each month. People do not, since each month has its own pseudonyms.
    pub const fn adds_over_months(&self) -> bool {
        matches!(self, Self::Sum(_) | Self::Average(_))
    }
}
