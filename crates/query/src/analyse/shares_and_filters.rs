//! Moves what can be computed from answers out of an aggregate over people. Proof: parts.md.

use std::sync::Arc;

use arrow::datatypes::DataType;
use datafusion::common::{Column, Result};
use datafusion::functions_aggregate::count::count_udaf;
use datafusion::functions_aggregate::sum::sum_udaf;
use datafusion::logical_expr::expr::AggregateFunction;
use datafusion::logical_expr::utils::conjunction;
use datafusion::logical_expr::{Aggregate, AggregateUDF, Expr, Filter, LogicalPlan, cast};

use super::aggregate::is_indicator;
use super::predicate::{bare, conjuncts};
use crate::analyse::reaches_people::{people, reaches_rows};

/// The aggregate with a filter above it, if a condition keeps the groups whose key is in another answer, such as the
/// ten largest sites. All groups are then measured.
///
/// # Errors
/// The planner's error when a node cannot be rebuilt.
pub fn filtered_above(aggregate: &Aggregate) -> Result<Option<LogicalPlan>> {
    let LogicalPlan::Filter(filter) = &*aggregate.input else { return Ok(None) };
    let is_of_answer = |it: &Expr| {
        matches!(it, Expr::InSubquery(own)
            if own.expr.try_as_col().is_some()
                && aggregate.group_expr.contains(&own.expr)
                && own.subquery.outer_ref_columns.is_empty()
                && people(&own.subquery.subquery).is_some()
                && reaches_rows(&own.subquery.subquery).is_none())
    };
    let (above, below): (Vec<_>, Vec<_>) =
        conjuncts(&filter.predicate).into_iter().cloned().partition(is_of_answer);
    let Some(above) = conjunction(above) else { return Ok(None) };
    let mut input = Arc::clone(&filter.input);
    if let Some(below) = conjunction(below) {
        input = LogicalPlan::Filter(Filter::try_new(below, input)?).into();
    }
    let own = Aggregate::try_new(input, aggregate.group_expr.clone(), aggregate.aggr_expr.clone())?;
    Ok(Some(LogicalPlan::Filter(Filter::try_new(above, LogicalPlan::Aggregate(own).into())?)))
}

/// The aggregate with a sum and a count for each average of ones and zeros, and its old columns as expressions over
/// those of its answer.
///
/// # Errors
/// As [`filtered_above`].
pub fn without_shares(aggregate: &Aggregate) -> Result<(Aggregate, Vec<Expr>)> {
    let column = |at: usize| Expr::Column(Column::new(Some("answer"), format!("c{at}")));
    let mut columns: Vec<Expr> = (0..aggregate.schema.fields().len()).map(column).collect();
    let (mut calls, first) =
        (aggregate.aggr_expr.clone(), columns.len() - aggregate.aggr_expr.len());
    for (at, call) in aggregate.aggr_expr.iter().enumerate() {
        let Expr::AggregateFunction(AggregateFunction { func, params }) = bare(call) else {
            continue;
        };
        if func.name() == "avg" && matches!(&params.args[..], [only] if is_indicator(only)) {
            let call = |func: Arc<AggregateUDF>| {
                let name = format!("{} of share {at}", func.name());
                Expr::AggregateFunction(AggregateFunction { func, params: params.clone() })
                    .alias(name)
            };
            let [part, whole] =
                [at, calls.len()].map(|it| cast(column(first + it), DataType::Float64));
            columns[first + at] = part / whole;
            calls[at] = call(sum_udaf());
            calls.push(call(count_udaf()));
        }
    }
    if calls.len() == aggregate.aggr_expr.len() {
        return Ok((aggregate.clone(), columns));
    }
    let own =
        Aggregate::try_new(Arc::clone(&aggregate.input), aggregate.group_expr.clone(), calls)?;
    Ok((own, columns))
}
