//! Splits a planned statement into its questions and its free part.
//!
//! Every aggregate directly above rows of people becomes a question, and a slot for its answer replaces it in the plan.
//! The rest reads only slots, released tables and public lists. A view without an aggregate above it is refused.
//! Nothing is pushed below a slot: it is a leaf. Source: privacy model §9; docs/design/sql.md.

use std::sync::Arc;

use arrow::datatypes::{Field, Schema};
use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{DFSchemaRef, ScalarValue};
use datafusion::datasource::provider_as_source;
use datafusion::logical_expr::expr::{Exists, InSubquery, SetComparison};
use datafusion::logical_expr::{
    Aggregate, BinaryExpr, Distinct, EmptyRelation, Expr, LogicalPlan, LogicalPlanBuilder,
    Operator, Subquery,
};
use error::Code;

use crate::analyse::parts::Parts;
use crate::analyse::predicate::conjuncts;
use crate::analyse::question::{Answered as Number, Output};
use crate::analyse::reaches_people::{people, reaches_rows};
use crate::analyse::shares_and_filters::{filtered_above, without_shares};
use crate::error::{Error, Result};
use crate::postgres::arithmetic::mark_of_sum;
use crate::refusal::rule::{keys_alone, rows, subquery};
use crate::refusal::{carry, uncarry};
use crate::schema::interval_names::{HIGH, LOW};
use crate::schema::table_providers::{Slot, view};
use crate::schema::view as views;

/// Supplies the slot that replaces an aggregate over people.
pub type Answered<'own> = dyn FnMut(&Aggregate) -> Result<Arc<Slot>> + 'own;

/// The free part of an unoptimised plan: each question is replaced, in order, by the slot that `answered` returns.
///
/// # Errors
/// `Q03` to `Q13` for a forbidden question; any error from `answered`.
pub fn split(plan: LogicalPlan, sql: &str, answered: &mut Answered<'_>) -> Result<LogicalPlan> {
    if people(&plan).is_some() && has_no_rows(&plan) {
        let schema = DFSchemaRef::clone(plan.schema());
        return Ok(LogicalPlan::EmptyRelation(EmptyRelation { produce_one_row: false, schema }));
    }
    let free = Splitter { sql, answered }.free(plan)?;
    if let Some(name) = people(&free) {
        return Err(Error::fault(
            Code::F03,
            format!("rows of {name} remain in the free part of the statement"),
        ));
    }
    Ok(free)
}

/// Whether a plan is empty whatever its tables contain: programs inspect columns with `WHERE 1 = 0` and `LIMIT 0`.
fn has_no_rows(plan: &LogicalPlan) -> bool {
    match plan {
        LogicalPlan::Limit(limit) => {
            let most = limit.fetch.as_deref();
            matches!(most, Some(Expr::Literal(ScalarValue::Int64(Some(0)), _)))
                || has_no_rows(&limit.input)
        }
        LogicalPlan::Filter(filter) => {
            conjuncts(&filter.predicate).into_iter().any(is_false) || has_no_rows(&filter.input)
        }
        LogicalPlan::Projection(_)
        | LogicalPlan::SubqueryAlias(_)
        | LogicalPlan::Sort(_)
        | LogicalPlan::Distinct(_) => plan.inputs().into_iter().all(has_no_rows),
        _ => false,
    }
}

fn is_false(condition: &Expr) -> bool {
    match condition {
        Expr::Literal(ScalarValue::Boolean(Some(false)), _) => true,
        Expr::BinaryExpr(BinaryExpr { left, op, right }) => match (left.as_ref(), right.as_ref()) {
            // `1 = 1.0` is true, and NULL may be a placeholder for a parameter whose value only PostgreSQL has.
            (Expr::Literal(one, _), Expr::Literal(other, _))
                if one.data_type() == other.data_type() && !one.is_null() =>
            {
                *op == Operator::Eq && one != other || *op == Operator::NotEq && one == other
            }
            _ => false,
        },
        _ => false,
    }
}

/// An empty slot for the answer to an aggregate: its columns, followed by the interval bounds of each number.
#[must_use]
pub fn slot(aggregate: &Aggregate, parts: &Parts) -> Arc<Slot> {
    let fields = aggregate.schema.fields().iter().enumerate();
    let own = fields.map(|(at, it)| {
        let field = Field::new(
            format!("c{at}"),
            parts.key_types.get(at).unwrap_or(it.data_type()).clone(),
            true,
        );
        match parts.outputs.get(at) {
            Some(Output::Answer(Number::Sum(_))) => field.with_metadata(mark_of_sum()),
            _ => field,
        }
    });
    let mut fields: Vec<Field> = own.collect();
    for (at, _) in parts.outputs.iter().enumerate().filter(|it| it.1.is_number()) {
        let Some(kind) = fields.get(at).map(|it| it.data_type().clone()) else { continue };
        let edge = |end| Field::new(format!("c{at}{end}"), kind.clone(), true);
        fields.extend([LOW, HIGH].map(edge));
    }
    Arc::new(Slot::open(Arc::new(Schema::new(fields))))
}

struct Splitter<'own, 'given> {
    sql: &'own str,
    answered: &'own mut Answered<'given>,
}

impl Splitter<'_, '_> {
    fn free(&mut self, plan: LogicalPlan) -> Result<LogicalPlan> {
        if people(&plan).is_none() {
            return Ok(plan);
        }
        match &plan {
            LogicalPlan::Aggregate(aggregate) if reaches_rows(&aggregate.input).is_some() => {
                return match filtered_above(aggregate).map_err(|cause| uncarry(&cause))? {
                    Some(own) => self.free(own),
                    None => self.question(aggregate),
                };
            }
            LogicalPlan::Distinct(distinct) if reaches_rows(distinct.input()).is_some() => {
                return self
                    .listed(distinct)
                    .ok_or_else(|| keys_alone::alone(self.sql, "distinct"));
            }
            LogicalPlan::TableScan(scan) => {
                let name = view(&scan.source).map_or("a view", |it| views::of(it.view).name);
                return Err(rows::shown(name, "the statement", self.sql));
            }
            _ => {}
        }
        let inputs: Vec<LogicalPlan> =
            plan.inputs().into_iter().cloned().map(|it| self.free(it)).collect::<Result<_>>()?;
        let expressions: Vec<Expr> =
            plan.expressions().into_iter().map(|it| self.expression(it)).collect::<Result<_>>()?;
        plan.with_new_exprs(expressions, inputs).map_err(|cause| uncarry(&cause))
    }

    /// The slot for `SELECT DISTINCT`, if a public list answers it: it is GROUP BY without a number.
    fn listed(&mut self, distinct: &Distinct) -> Option<LogicalPlan> {
        let Distinct::All(input) = distinct else { return None };
        let keys = input.schema().columns().into_iter().map(Expr::Column).collect();
        self.question(&Aggregate::try_new(Arc::clone(input), keys, Vec::new()).ok()?).ok()
    }

    /// An expression above the release, whose subqueries are split like the statement.
    fn expression(&mut self, expression: Expr) -> Result<Expr> {
        let rewritten = expression.transform_up(|it| {
            Ok(match it {
                Expr::ScalarSubquery(own) => {
                    Transformed::yes(Expr::ScalarSubquery(self.subquery(own)?))
                }
                Expr::Exists(Exists { subquery, negated }) => {
                    let subquery = self.subquery(subquery)?;
                    Transformed::yes(Expr::Exists(Exists { subquery, negated }))
                }
                Expr::InSubquery(InSubquery { expr, subquery, negated }) => {
                    let subquery = self.subquery(subquery)?;
                    Transformed::yes(Expr::InSubquery(InSubquery { expr, subquery, negated }))
                }
                Expr::SetComparison(own) => {
                    let subquery = self.subquery(own.subquery)?;
                    Transformed::yes(Expr::SetComparison(SetComparison { subquery, ..own }))
                }
                other => Transformed::no(other),
            })
        });
        rewritten.map(|it| it.data).map_err(|cause| uncarry(&cause))
    }

    fn subquery(&mut self, own: Subquery) -> datafusion::common::Result<Subquery> {
        if people(&own.subquery).is_none() {
            return Ok(own);
        }
        if !own.outer_ref_columns.is_empty() {
            return Err(carry(subquery::below("a correlated subquery", self.sql, "(select")));
        }
        let plan = self.free(own.subquery.as_ref().clone()).map_err(carry)?;
        Ok(Subquery { subquery: Arc::new(plan), ..own })
    }

    /// Replaces an aggregate over people with a slot that has the same columns.
    fn question(&mut self, aggregate: &Aggregate) -> Result<LogicalPlan> {
        let (asked, columns) = without_shares(aggregate).map_err(|cause| uncarry(&cause))?;
        let slot = (self.answered)(&asked)?;
        let columns =
            aggregate.schema.iter().zip(columns).map(
                |((qualifier, field), column)| match qualifier {
                    Some(qualifier) => {
                        column.alias_qualified(Some(qualifier.clone()), field.name())
                    }
                    None => column.alias(field.name()),
                },
            );
        let leaf = LogicalPlanBuilder::scan("answer", provider_as_source(slot), None)
            .and_then(|it| it.project(columns.collect::<Vec<_>>()))
            .and_then(LogicalPlanBuilder::build);
        leaf.map_err(|cause| uncarry(&cause))
    }
}
