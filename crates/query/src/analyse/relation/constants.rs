//! Tables of one row that depends on nobody: written constants, and facts of the calendar.
//!
//! In `WITH last AS (SELECT MAX(day) - 6 AS first FROM visit)`, `first` is a date like any written one, whether the
//! statement joins `last` or reads it in a subquery. Proof: ../parts.md.

use std::collections::BTreeSet;

use datafusion::common::DFSchemaRef;
use datafusion::logical_expr::{Aggregate, Expr, LogicalPlan, lit};

use super::{Relation, Scope};
use crate::analyse::aggregate::Written;
use crate::analyse::calendar_facts::Facts;
use crate::analyse::reaches_people::reaches_rows;
use crate::analyse::statement_inputs::Asking;

/// The values of a plan that is such a table.
pub fn constant_row(plan: &LogicalPlan, asking: &Asking<'_>) -> Option<Vec<Expr>> {
    match plan {
        LogicalPlan::EmptyRelation(own) if own.produce_one_row => Some(Vec::new()),
        LogicalPlan::SubqueryAlias(own) => constant_row(&own.input, asking),
        LogicalPlan::Projection(own) => {
            let scope = Scope {
                schema: DFSchemaRef::clone(own.input.schema()),
                columns: constant_row(&own.input, asking)?,
            };
            let mut row = Relation { scopes: vec![scope], ..Relation::default() };
            let value = |it| row.resolve(it, asking).ok().filter(|it| !it.any_column_refs());
            own.expr.iter().map(value).collect()
        }
        LogicalPlan::Aggregate(own)
            if own.group_expr.is_empty() && reaches_rows(&own.input).is_some() =>
        {
            facts(own, asking)
        }
        _ => None,
    }
}

/// The row of an aggregate without groups, if public lists answer all of it.
fn facts(aggregate: &Aggregate, asking: &Asking<'_>) -> Option<Vec<Expr>> {
    let mut rows = Relation::read(&aggregate.input, asking).ok()?;
    let calls = aggregate
        .aggr_expr
        .iter()
        .enumerate()
        .map(|(at, call)| Some((at, Written::read(call, &mut rows, asking).ok()?)));
    let mut calls = calls.collect::<Option<Vec<_>>>()?;
    let mut columns = vec![Vec::new(); calls.len()];
    let facts = Facts::take(&mut calls, &rows, &[], &[BTreeSet::new()], asking).ok()?;
    facts.filter(|it| it.are_alone)?.fill(&mut columns);
    let typed = columns.iter().zip(aggregate.schema.fields());
    typed.map(|(column, field)| column.first()?.cast_to(field.data_type()).ok().map(lit)).collect()
}
