//! Reads an aggregate call over people as a count, sum, average or quantile, and refuses other calls by rule Q10.

use std::collections::BTreeSet;

use datafusion::common::ScalarValue;
use datafusion::logical_expr::expr::{AggregateFunction, AggregateFunctionParams};
use datafusion::logical_expr::{Case, Expr, lit};
use privacy::Percent;
use publication::{Measure, View};

use super::asking::Asking;
use super::predicate::{bare, is_null};
use super::question::Output;
use super::refusal::{mark, refuse};
use super::relation::{Leaf, Relation};
use super::rule::aggregate::RULE;
use super::view::{self, Meaning};
use crate::error::{Error, Result};

/// A column of an answer.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answered {
    /// Distinct people.
    People,
    /// The sum of a measure.
    Sum(Measure),
    /// The sum of a measure divided by the number of rows.
    Average(Measure),
    /// The value of a measure that this share of the people do not exceed.
    Quantile(Measure, Percent),
}

/// An aggregate call.
pub struct Call {
    pub output: Output,
    /// The rows that it reads.
    pub rows: Conditions,
    /// The tables whose rows it sums.
    pub tables: BTreeSet<usize>,
}

/// The conditions of one call.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Conditions {
    /// Those that are written in it, which may name cohorts.
    written: Vec<Expr>,
    /// Those that are resolved.
    resolved: Vec<Expr>,
}

impl Conditions {
    /// The rows of a relation that pass them.
    ///
    /// # Errors
    /// As [`Relation::read`].
    pub fn of(&self, relation: &Relation, asking: &Asking<'_>) -> Result<Relation> {
        let mut own = relation.clone();
        self.written.iter().try_for_each(|it| own.filter(it, asking))?;
        self.resolved.iter().for_each(|it| own.require(it, asking));
        own.check_joined(asking).map(|()| own)
    }
}

impl Call {
    /// What a call asks for, in an aggregate with these keys.
    ///
    /// # Errors
    /// `Q10` for an aggregate without a bounded answer; `Q04` and `Q05` for one of a value that is computed from the
    /// person or from amounts.
    pub fn read(
        expression: &Expr,
        keys: &[&Expr],
        relation: &mut Relation,
        asking: &Asking<'_>,
    ) -> Result<Self> {
        let Expr::AggregateFunction(AggregateFunction { func, params }) = bare(expression) else {
            return Err(refuse(&RULE, "this aggregate is not available for rows of people"));
        };
        let (name, mut rows) = (func.name(), Conditions::default());
        let allowed = allowed(relation);
        let wrong = |why: &str| {
            let found = format!("{} {why}", name.to_uppercase());
            mark(refuse(&RULE, found).allowed(allowed), asking.sql, name)
        };
        if name == "grouping" {
            let own =
                params.args.iter().map(|it| keys.iter().position(|key| bare(key) == bare(it)));
            let own = own.collect::<Option<_>>().ok_or_else(|| wrong("needs a column of GROUP BY"));
            return Ok(Self { output: Output::Grouping(own?), rows, tables: BTreeSet::new() });
        }
        let is_ordered = !params.order_by.is_empty() && !is_in_its_order(name, params);
        if is_ordered || params.null_treatment.is_some() {
            return Err(wrong("with ORDER BY or IGNORE NULLS is not supported"));
        }
        rows.written.extend(params.filter.as_deref().cloned());
        #[expect(deprecated, reason = "what a statement's * is before it is planned further")]
        let first = params.args.first().filter(|it| !matches!(it, Expr::Wildcard { .. }));
        let argument = guarded(first.cloned().unwrap_or(lit(1_i64)), name, &mut rows.written);
        let argument = guarded(relation.resolve(&argument, asking)?, name, &mut rows.resolved);
        let leaf = relation.column(&argument).map(|it| it.1);
        let amount = || {
            if leaf.is_none() {
                relation.public(&argument, "a calculation", asking)?;
            }
            let Some(Leaf::Amount(it)) = leaf else {
                return Err(wrong("needs a column of amounts"));
            };
            Ok::<_, Error>(it)
        };
        let mut answered = match (name, params.args.get(1), params.distinct) {
            ("count", None, true) if leaf == Some(Leaf::Person) => Answered::People,
            ("count", _, true) => {
                return Err(wrong("of distinct values is only available for subscriber_id"));
            }
            ("count", None, false) => {
                let is_always = matches!(leaf, Some(Leaf::Person | Leaf::Amount(_)))
                    || argument.as_literal().is_some_and(|it| !it.is_null());
                rows.resolved.extend((!is_always).then(|| argument.clone().is_not_null()));
                Answered::Sum(Measure::Rows)
            }
            ("sum", None, false) if argument == lit(1_i64) => Answered::Sum(Measure::Rows),
            ("sum", None, false) => Answered::Sum(amount()?),
            ("avg", None, false) => Answered::Average(amount()?),
            ("median" | "approx_median", None, false) => {
                Answered::Quantile(amount()?, Percent::HALF)
            }
            (name, Some(share), false) if PERCENTILES.contains(&name) && params.args.len() == 2 => {
                let off_grid = || {
                    wrong("is not available at this fraction").allowed("0.05, 0.1, 0.15, … 0.95")
                };
                Answered::Quantile(amount()?, percent(share).ok_or_else(off_grid)?)
            }
            _ => return Err(wrong("is not available for rows of people")),
        };
        let all = 0..relation.tables.len();
        let is_summed =
            |at: &usize| answered != Answered::People && relation.tables[*at].multiplies;
        let tables: BTreeSet<usize> = all.filter(is_summed).collect();
        if tables.iter().any(|at| relation.view(Some(*at)) == View::StaySite) {
            return Err(wrong("cannot count the rows of stay_site, which pair stays with sites")
                .remedy("count people; for visits during stays, use located_visit"));
        }
        if tables.is_empty() {
            // Each person has one row.
            answered = Answered::People;
        }
        Ok(Self { output: Output::Answer(answered), rows, tables })
    }
}

/// The value of a CASE whose other branches add nothing to the aggregate `name`; its condition joins `conditions`.
fn guarded(argument: Expr, name: &str, conditions: &mut Vec<Expr>) -> Expr {
    let Expr::Case(case) = bare(&argument) else { return argument };
    let adds = |it: &Expr| !(is_null(it) || name == "sum" && *it == lit(0_i64));
    let values = case.when_then_expr.iter().map(|it| &it.1).chain(&case.else_expr);
    let mut values = values.filter(|it| adds(it));
    let Some(value) = values.next().filter(|first| values.all(|it| it == *first)) else {
        return argument;
    };
    let truth = |it: &Expr| Box::new(lit(adds(it)));
    conditions.push(match (&case.expr, &case.when_then_expr[..]) {
        (None, [(when, _)]) if !case.else_expr.as_deref().is_some_and(adds) => {
            when.as_ref().clone()
        }
        (operand, all) => {
            let all = all.iter().map(|it| (it.0.clone(), truth(&it.1))).collect();
            Expr::Case(Case::new(operand.clone(), all, case.else_expr.as_deref().map(truth)))
        }
    });
    guarded(value.as_ref().clone(), name, conditions)
}

/// The aggregates that a relation has.
fn allowed(relation: &Relation) -> &'static str {
    let view = relation.view(relation.tables.iter().position(|it| it.multiplies));
    if view == View::StaySite {
        "COUNT(DISTINCT subscriber_id)"
    } else if view::of(view).columns.iter().any(|it| matches!(it.meaning, Meaning::Amount(_))) {
        "COUNT(DISTINCT subscriber_id), COUNT(*), SUM(minutes), AVG(minutes), MEDIAN(minutes), \
         percentile_cont(0.9) WITHIN GROUP (ORDER BY minutes)"
    } else {
        "COUNT(DISTINCT subscriber_id), COUNT(*)"
    }
}

/// The functions that take a fraction, and take the column in WITHIN GROUP or as an earlier argument.
const PERCENTILES: [&str; 2] = ["percentile_cont", "approx_percentile_cont"];

/// Whether an aggregate is ordered by its own column, ascending.
fn is_in_its_order(name: &str, params: &AggregateFunctionParams) -> bool {
    match (&params.order_by[..], params.args.first()) {
        ([own], Some(argument)) => PERCENTILES.contains(&name) && own.asc && own.expr == *argument,
        _ => false,
    }
}

/// The percentile on the grid that a literal denotes.
fn percent(share: &Expr) -> Option<Percent> {
    let Expr::Literal(ScalarValue::Float64(Some(share)), _) = share else { return None };
    // The fraction is parsed from decimal text, so its rounding error is below this tolerance.
    let is = |it: &&Percent| (f64::from(it.get()) - share * 100.0).abs() < 1e-9;
    Percent::GRID.iter().find(is).copied()
}
