//! Subqueries in conditions: cohorts of people, and parts of public lists.

use std::borrow::Cow;
use std::cmp::Ordering;
use std::sync::Arc;

use datafusion::common::ScalarValue;
use datafusion::logical_expr::expr::{Exists, InSubquery};
use datafusion::logical_expr::{
    Aggregate, BinaryExpr, Distinct, Expr, Filter, LogicalPlan, Operator, binary_expr, lit, when,
};

use super::constants::constant_row;
use super::values::{filtered_list, written};
use super::{Leaf, Relation};
use crate::analyse::predicate::{bare, holds};
use crate::analyse::reaches_people::people;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::parse::statement::is_person;
use crate::refusal::rule::subquery;
use crate::refusal::uncarry;

/// A condition with `IN` for `=`, if it compares with a subquery on public lists: both are true for the same rows.
pub fn as_in<'own>(condition: &'own Expr, asking: &Asking<'_>) -> Cow<'own, Expr> {
    if let Expr::BinaryExpr(BinaryExpr { left, op: Operator::Eq, right }) = condition
        && let Expr::ScalarSubquery(own) = &**right
        && people(&own.subquery).is_none()
        && constant_row(&own.subquery, asking).is_none()
    {
        return Cow::Owned(Expr::InSubquery(InSubquery::new(left.clone(), own.clone(), false)));
    }
    Cow::Borrowed(condition)
}

/// A comparison of a person's own total as a cohort. `(SELECT COUNT(*) FROM trip t WHERE t.id = s.id) >= 2` becomes
/// `EXISTS (SELECT … WHERE t.id = s.id GROUP BY t.id HAVING COUNT(*) >= 2)`, which is refused unless it joins on the person.
pub fn as_exists(condition: &Expr) -> Option<Expr> {
    let Expr::BinaryExpr(BinaryExpr { left, op, right }) = condition else { return None };
    let (Expr::ScalarSubquery(own), Some(ScalarValue::Int64(Some(limit)))) =
        (&**left, right.as_literal())
    else {
        return None;
    };
    let LogicalPlan::Projection(projection) = &*own.subquery else { return None };
    let LogicalPlan::Aggregate(aggregate) = &*projection.input else { return None };
    let ([total], [call], []) =
        (&projection.expr[..], &aggregate.aggr_expr[..], &aggregate.group_expr[..])
    else {
        return None;
    };
    let (total @ Expr::Column(_), Expr::AggregateFunction(function)) = (bare(total), bare(call))
    else {
        return None;
    };
    let compares =
        [Ordering::Less, Ordering::Equal, Ordering::Greater].into_iter().any(|it| holds(*op, it));
    if !compares || own.outer_ref_columns.is_empty() {
        return None;
    }
    let person = aggregate.input.schema().columns().into_iter().find(|it| is_person(&it.name))?;
    // Somebody without rows has the count 0 but no group, so `< 2` is the lack of a group with `>= 2`.
    let negated = function.func.name() == "count" && holds(*op, 0.cmp(limit));
    let having = binary_expr(total.clone(), if negated { op.negate()? } else { *op }, lit(*limit));
    let totals =
        Aggregate::try_new(Arc::clone(&aggregate.input), vec![person.into()], vec![call.clone()])
            .ok()?;
    let members =
        LogicalPlan::Filter(Filter::try_new(having, LogicalPlan::Aggregate(totals).into()).ok()?);
    Some(Expr::Exists(Exists::new(own.with_plan(members.into()), negated)))
}

impl Relation {
    /// Takes a condition that a person has a row in a subquery, or has none; whether it is one.
    pub(super) fn cohort(&mut self, condition: &Expr, asking: &Asking<'_>) -> Result<bool> {
        let (mut condition, mut negated) = (condition, false);
        while let Expr::Not(inner) = condition {
            (condition, negated) = (inner, !negated);
        }
        match condition {
            Expr::Exists(own) if filtered_list(&own.subquery.subquery, asking).is_none() => {
                self.subquery(&own.subquery.subquery, None, negated != own.negated, asking)?;
            }
            Expr::InSubquery(own) if people(&own.subquery.subquery).is_some() => {
                let person = Some(self.resolve(&own.expr, asking)?);
                self.subquery(&own.subquery.subquery, person, negated != own.negated, asking)?;
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    /// Adds the tables of a subquery, which returns the `person` or is correlated with it.
    pub(super) fn subquery(
        &mut self,
        plan: &LogicalPlan,
        person: Option<Expr>,
        negated: bool,
        asking: &Asking<'_>,
    ) -> Result<()> {
        let of_others = || subquery::below("IN (SELECT …)", asking.sql, "in (select");
        if person.as_ref().is_some_and(|it| self.column(it).is_none_or(|it| it.1 != Leaf::Person)) {
            return Err(of_others());
        }
        let (first, around) = (self.tables.len(), self.absent);
        if negated && self.absent.replace(first).is_some() {
            return Err(subquery::within("a negated subquery", asking.sql, "not"));
        }
        let columns = self.node(plan, asking)?.columns;
        self.tables[first..].iter_mut().for_each(|it| it.multiplies = false);
        if let Some(person) = person
            && !matches!(&columns[..], [only] if self.joins(&person.eq(only.clone())))
        {
            return Err(of_others());
        }
        self.absent = around;
        Ok(())
    }

    /// `column IN (SELECT key FROM list WHERE …)` as a condition on the attributes of the column, which is resolved.
    pub(super) fn on_list(&mut self, own: &InSubquery, asking: &Asking<'_>) -> Result<Expr> {
        let (mut plan, column) = (own.subquery.subquery.as_ref(), own.expr.as_ref().clone());
        if let Some(rows) = written(plan, asking) {
            return Ok(column.in_list(rows.concat(), own.negated));
        }
        if let LogicalPlan::Distinct(Distinct::All(input)) = plan {
            plan = input;
        }
        let (first, known) = (self.tables.len(), self.conditions.len());
        let columns = self.node(plan, asking)?.columns;
        if self.tables.len() > first + 1
            || !matches!(&columns[..], [key] if self.binds(key, &column))
        {
            return Err(subquery::below("IN (SELECT …)", asking.sql, "in (select"));
        }
        let holds = self.conditions.drain(known..).map(|it| it.1).fold(lit(true), Expr::and);
        let holds = if own.negated { holds.is_not_true() } else { holds.is_true() };
        when(column.is_not_null(), holds).end().map_err(|cause| uncarry(&cause))
    }
}
