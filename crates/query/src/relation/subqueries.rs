//! Subqueries in conditions: cohorts of people, parts of public lists, and facts of the calendar.

use std::borrow::Cow;
use std::collections::BTreeSet;

use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::logical_expr::expr::InSubquery;
use datafusion::logical_expr::{BinaryExpr, Distinct, Expr, LogicalPlan, Operator, lit, when};

use super::values::written;
use super::{Leaf, Relation};
use crate::aggregate::Written;
use crate::asking::Asking;
use crate::error::Result;
use crate::facts::Facts;
use crate::reach::people;
use crate::refusal::uncarry;
use crate::rule::subquery;

/// A condition with `IN` for `=`, if it compares with a subquery on public lists: both are true for the same rows.
pub fn as_in(condition: &Expr) -> Cow<'_, Expr> {
    if let Expr::BinaryExpr(BinaryExpr { left, op: Operator::Eq, right }) = condition
        && let Expr::ScalarSubquery(own) = &**right
        && people(&own.subquery).is_none()
    {
        return Cow::Owned(Expr::InSubquery(InSubquery::new(left.clone(), own.clone(), false)));
    }
    Cow::Borrowed(condition)
}

impl Relation {
    /// Takes a condition that a person has a row in a subquery, or has none; whether it is one.
    pub(super) fn cohort(&mut self, condition: &Expr, asking: &Asking<'_>) -> Result<bool> {
        let (mut condition, mut negated) = (condition, false);
        while let Expr::Not(inner) = condition {
            (condition, negated) = (inner, !negated);
        }
        match condition {
            Expr::Exists(own) => {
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

    /// The value of a subquery such as `(SELECT MAX(day) - 6 FROM visit)`, which depends on no row.
    pub(super) fn calendar_fact(plan: &LogicalPlan, asking: &Asking<'_>) -> Result<Expr> {
        let refused = || subquery::below("a subquery", asking.sql, "(select");
        let LogicalPlan::Projection(projection) = plan else { return Err(refused()) };
        let LogicalPlan::Aggregate(aggregate) = &*projection.input else { return Err(refused()) };
        let ([value], [call], []) =
            (&projection.expr[..], &aggregate.aggr_expr[..], &aggregate.group_expr[..])
        else {
            return Err(refused());
        };
        let mut rows = Self::read(&aggregate.input, asking).map_err(|_| refused())?;
        let mut calls = vec![(0, Written::read(call, &mut rows, asking)?)];
        let facts = Facts::take(&mut calls, &rows, &[], &[BTreeSet::new()], asking)?;
        let mut columns = [Vec::new()];
        facts.ok_or_else(refused)?.fill(&mut columns);
        let fact = columns[0][0].cast_to(aggregate.schema.field(0).data_type());
        let fact = lit(fact.map_err(|cause| uncarry(&cause))?);
        let value = value.clone().unalias().transform_up(|it| {
            Ok(if it.try_as_col().is_some() {
                Transformed::yes(fact.clone())
            } else {
                Transformed::no(it)
            })
        });
        value.map(|it| it.data).map_err(|cause| uncarry(&cause))
    }

    /// `column IN (SELECT key FROM list WHERE …)` as a condition on the attributes of the column, which is resolved.
    pub(super) fn on_list(&mut self, own: &InSubquery, asking: &Asking<'_>) -> Result<Expr> {
        let (mut plan, column) = (own.subquery.subquery.as_ref(), own.expr.as_ref().clone());
        if let Some(rows) = written(plan) {
            return Ok(column.in_list(rows.concat().into_iter().cloned().collect(), own.negated));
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
