//! Turns an aggregate over people into its questions: one for each condition of its numbers, and for each month.
//!
//! Each is priced, charged and gated by itself. The answers only stand beside each other: no number adds up two.

use std::collections::{BTreeMap, BTreeSet};

use arrow::datatypes::DataType;
use datafusion::logical_expr::{Aggregate, Expr, Operator, binary_expr, lit};
use publication::{Measure, Period};

use super::aggregate::{Answered, Call};
use super::asking::Asking;
use super::counted::Counted;
use super::expression::Public;
use super::groups::{Grouped, Groups};
use super::months;
use super::parameters::has_parameter;
use super::question::{Asked, Output};
use super::relation::Relation;
use super::rule::{grouping, keys_alone};
use crate::error::Result;

/// The most questions of one aggregate.
const PARTS_MAX: usize = 64;

/// An aggregate as questions.
pub struct Parts {
    /// Its columns, in order.
    pub outputs: Vec<Output>,
    /// The types of the first of them, which are its keys.
    pub key_types: Vec<DataType>,
    /// None while its parameters have no values.
    pub questions: Vec<Asked>,
    /// The month that a question took from the session, since the statement names none.
    pub implied: Option<Period>,
}

/// The numbers of an aggregate that count the same rows.
struct Numbers {
    /// The columns of the aggregate, without the other numbers.
    outputs: Vec<Output>,
    /// The tables that they sum or are grouped by.
    used: BTreeSet<usize>,
}

impl Parts {
    /// Reads an aggregate over rows of people.
    ///
    /// # Errors
    /// `Q03` to `Q13` for what is not on the allow-list.
    pub fn of(aggregate: &Aggregate, asking: &Asking<'_>) -> Result<Self> {
        let mut relation = Relation::read(&aggregate.input, asking)?;
        let (groups, written) = Groups::read(aggregate, &mut relation, asking)?;
        let has_day =
            |set: &BTreeSet<usize>| set.iter().any(|at| months::names_days(&groups.keys[*at]));
        asking.is_by_day.set(groups.sets.iter().all(has_day));
        let keys = groups.keys.iter().zip(aggregate.schema.fields());
        let key_types = keys.map(|(key, field)| match key.column() {
            None if !has_parameter(&key.expression) => key.data_type(asking),
            _ => Ok(field.data_type().clone()),
        });
        let key_types = key_types.collect::<Result<_>>()?;
        let mut outputs: Vec<Output> = (0..written.len()).map(Output::Key).collect();
        if aggregate.group_expr.iter().any(|it| matches!(it, Expr::GroupingSet(_))) {
            outputs.push(Output::Grouping((0..written.len()).collect()));
        }
        let (first, mut calls) = (outputs.len(), Vec::new());
        for expression in &aggregate.aggr_expr {
            calls.push(Call::read(expression, &written, &mut relation, asking)?);
        }
        outputs.extend(calls.iter().map(|it| it.output.clone()));
        let mut own = Self { outputs, key_types, questions: Vec::new(), implied: None };
        let mut calls: Vec<(usize, Call)> = (first..).zip(calls).collect();
        calls.retain(|it| it.1.output.is_number());
        if calls.is_empty() {
            return Err(keys_alone::alone(asking.sql, "group by"));
        }
        while let Some(rows) = calls.first().map(|it| it.1.rows.clone()) {
            let absent = |it: &Output| if it.is_number() { Output::Absent } else { it.clone() };
            let mut numbers = Numbers {
                outputs: own.outputs.iter().map(absent).collect(),
                used: groups.keys.iter().flat_map(|it| relation.reads(&it.expression)).collect(),
            };
            for (at, call) in calls.extract_if(.., |it| it.1.rows == rows) {
                numbers.outputs[at] = call.output;
                numbers.used.extend(call.tables);
            }
            own.add((&rows.of(&relation, asking)?, &groups), &numbers, asking)?;
        }
        Ok(own)
    }

    /// Adds the questions of all months.
    fn add(
        &mut self,
        (relation, groups): (&Relation, &Groups),
        numbers: &Numbers,
        asking: &Asking<'_>,
    ) -> Result<()> {
        let counted = Counted::of(relation, &numbers.used, asking)?;
        if asking.is_open {
            return Ok(());
        }
        let mut months = months::asked(&counted, groups, asking)?;
        if months.is_empty() {
            months.push(*self.implied.insert(asking.month()?));
        }
        let mut add = |month| self.add_month(month, (relation, &counted, groups), numbers, asking);
        months.into_iter().try_for_each(&mut add)
    }

    fn add_month(
        &mut self,
        month: Period,
        (relation, counted, groups): (&Relation, &Counted, &Groups),
        numbers: &Numbers,
        asking: &Asking<'_>,
    ) -> Result<()> {
        let mut question = counted.of_month(month, &groups.columns(), asking)?;
        for output in &numbers.outputs {
            match output {
                Output::Answer(Answered::Sum(measure)) => question.sums.extend([*measure]),
                // Over the rows, as SQL has it.
                Output::Answer(Answered::Average(it)) => question.sums.extend([*it, Measure::Rows]),
                Output::Answer(Answered::Quantile(measure, _)) => {
                    question.quantiles = Some(*measure);
                }
                _ => {}
            }
        }
        let room = PARTS_MAX - self.questions.len();
        match groups.apply(question, asking)? {
            Grouped::Whole(question, layout) if room > 0 => {
                let outputs = numbers.outputs.clone();
                self.questions.push(Asked { question: *question, layout, outputs });
            }
            Grouped::ByValue { at, values, has_rest } if values.len() <= room => {
                let mut add = |condition: Expr, groups: &Groups| {
                    let mut relation = relation.clone();
                    relation.require(&condition, asking);
                    let counted = Counted::of(&relation, &numbers.used, asking)?;
                    self.add_month(month, (&relation, &counted, groups), numbers, asking)
                };
                let mut rest = lit(true);
                for value in values.into_iter().map(lit) {
                    let mut groups = groups.clone();
                    let constant = Public { expression: value.clone(), columns: BTreeMap::new() };
                    let key = std::mem::replace(&mut groups.keys[at], constant).expression;
                    let has_value = binary_expr(key, Operator::IsNotDistinctFrom, value);
                    add(has_value.clone(), &groups)?;
                    rest = rest.and(!has_value);
                }
                if has_rest {
                    let mut groups = groups.clone();
                    groups.cleared.insert(at);
                    add(rest, &groups)?;
                }
            }
            _ => {
                let found = format!("the aggregate takes more than {PARTS_MAX} questions");
                let allowed = "one for each month, each condition of a count, and each value of an expression over \
                               several columns";
                return Err(grouping::not_registered(found, allowed, asking.sql)
                    .remedy("group by the columns themselves, and calculate on the answer"));
            }
        }
        Ok(())
    }
}
