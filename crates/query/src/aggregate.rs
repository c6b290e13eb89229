//! Reads an aggregate call over people as a count, sum, average or quantile, and refuses other calls by rule Q10.

use datafusion::common::ScalarValue;
use datafusion::logical_expr::Expr;
use datafusion::logical_expr::expr::{AggregateFunction, AggregateFunctionParams};
use privacy::Percent;
use publication::dimension::Dimension;
use publication::{Measure, View};

use super::asking::Asking;
use super::predicate;
use super::refusal::{mark, refuse};
use super::relation::{Relation, computed};
use super::rule::aggregate::RULE;
use super::view::{Meaning, Source};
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
    /// A bit mask of the dimensions that a row is not grouped by.
    Grouping(Vec<Dimension>),
}

/// What an aggregate asks for.
///
/// # Errors
/// `Q10` for an aggregate without a bounded answer, `Q05` for an aggregate of a computed value.
pub fn read(
    call: &AggregateFunction,
    relation: &Relation,
    asking: &Asking<'_>,
) -> Result<Answered> {
    let name = call.func.name();
    let params = &call.params;
    let wrong = |found: String| {
        let allowed = match relation.view {
            View::StaySite => "COUNT(DISTINCT subscriber_id)",
            View::Visit | View::Stay | View::Trip | View::ZonePresence | View::LocatedVisit => {
                "COUNT(DISTINCT subscriber_id), COUNT(*), SUM(minutes), AVG(minutes), MEDIAN(minutes), \
                 percentile_cont(0.9) WITHIN GROUP (ORDER BY minutes)"
            }
            _ => "COUNT(DISTINCT subscriber_id), COUNT(*)",
        };
        mark(refuse(&RULE, found).allowed(allowed), asking.sql, name)
    };
    let ordered = !params.order_by.is_empty() && !is_in_its_order(name, params);
    if params.filter.is_some() || ordered || params.null_treatment.is_some() {
        let found = format!(
            "{} with FILTER, ORDER BY or IGNORE NULLS is not supported",
            name.to_uppercase()
        );
        return Err(wrong(found).remedy("put the condition into WHERE, or group by its column"));
    }
    match (name, &params.args[..], params.distinct) {
        ("count", _, false) if relation.view == View::StaySite => Err(wrong(
            "the rows of stay_site pair stays with sites, and cannot be counted".to_owned(),
        )
        .remedy("count people; for visits during stays, use located_visit")),
        ("count", [Expr::Literal(literal, _)], false) if !literal.is_null() => {
            Ok(Answered::Sum(Measure::Rows))
        }
        #[expect(deprecated, reason = "what a statement's * is before it is planned further")]
        ("count", [Expr::Wildcard { .. }] | [], false) => Ok(Answered::Sum(Measure::Rows)),
        ("count", [argument], true) => match source(argument, relation, asking)? {
            Source::Column(Meaning::Unit) => Ok(Answered::People),
            _ => Err(wrong("COUNT(DISTINCT …) is only available for subscriber_id".to_owned())),
        },
        ("count", [argument], false) => {
            source(argument, relation, asking)?;
            Err(wrong("COUNT of a column is not supported".to_owned()).remedy(format!(
                "write  COUNT(*) … WHERE {} IS NOT NULL",
                argument.try_as_col().map_or("…", |it| it.name())
            )))
        }
        ("sum" | "avg", [argument], false) => match source(argument, relation, asking)? {
            Source::Column(Meaning::Amount(measure)) if name == "sum" => Ok(Answered::Sum(measure)),
            Source::Column(Meaning::Amount(measure)) => Ok(Answered::Average(measure)),
            _ => Err(wrong(format!("{} needs a column of amounts", name.to_uppercase()))),
        },
        ("median" | "approx_median", [argument], false) => {
            quantile(source(argument, relation, asking)?, Percent::HALF)
                .ok_or_else(|| wrong(format!("{} needs a column of amounts", name.to_uppercase())))
        }
        (name, [argument, share], false) if PERCENTILES.contains(&name) => {
            let own = source(argument, relation, asking)?;
            let percent = percent(share).ok_or_else(|| {
                let share = share.human_display();
                wrong(format!("{name} is not available at {share}"))
                    .allowed("0.05, 0.1, 0.15, … 0.95")
            })?;
            quantile(own, percent).ok_or_else(|| wrong(format!("{name} needs a column of amounts")))
        }
        ("grouping", arguments, false) => {
            let of = |it: &Expr| match source(it, relation, asking)? {
                Source::Column(Meaning::Bin(dimension)) => Ok(dimension),
                _ => Err(wrong("GROUPING needs a column of GROUP BY".to_owned())),
            };
            Ok(Answered::Grouping(arguments.iter().map(of).collect::<Result<_>>()?))
        }
        _ => Err(wrong(format!("{} is not available for rows of people", name.to_uppercase()))),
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

fn quantile(source: Source, percent: Percent) -> Option<Answered> {
    match source {
        Source::Column(Meaning::Amount(measure)) => Some(Answered::Quantile(measure, percent)),
        _ => None,
    }
}

/// The percentile on the grid that a literal denotes.
fn percent(share: &Expr) -> Option<Percent> {
    let Expr::Literal(ScalarValue::Float64(Some(share)), _) = share else { return None };
    // The fraction is parsed from decimal text, so its rounding error is below this tolerance.
    let is = |it: &&Percent| (f64::from(it.get()) - share * 100.0).abs() < 1e-9;
    Percent::GRID.iter().find(is).copied()
}

fn source(argument: &Expr, relation: &Relation, asking: &Asking<'_>) -> Result<Source> {
    match argument {
        Expr::Column(column) => relation.source(column),
        Expr::Literal(ScalarValue::Null, _) | Expr::Literal(..) => Err(literal(argument, asking)),
        other => Err(computed(other, asking)),
    }
}

fn literal(argument: &Expr, asking: &Asking<'_>) -> Error {
    let text = argument.human_display().to_string();
    mark(
        refuse(&RULE, format!("the aggregate has a constant, {text}, as its argument")),
        asking.sql,
        &predicate::needle(argument),
    )
    .allowed("COUNT(*) counts rows")
}
