//! Lists that a statement writes out, as `VALUES` or a union of constants. A join with one is a `CASE` over its key.

use datafusion::common::{DFSchemaRef, JoinType};
use datafusion::logical_expr::{BinaryExpr, Case, Expr, Join, LogicalPlan, Operator};

use super::{Leaf, Relation, Scope};
use crate::analyse::predicate::{bare, choose, conjuncts};
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::join;

/// The rows of a plan that reads no table.
pub fn written(plan: &LogicalPlan) -> Option<Vec<Vec<&Expr>>> {
    match plan {
        LogicalPlan::Values(own) => Some(own.values.iter().map(|it| it.iter().collect()).collect()),
        LogicalPlan::EmptyRelation(own) if own.produce_one_row => Some(vec![Vec::new()]),
        LogicalPlan::SubqueryAlias(own) => written(&own.input),
        LogicalPlan::Union(own) => {
            Some(own.inputs.iter().map(|it| written(it)).collect::<Option<Vec<_>>>()?.concat())
        }
        LogicalPlan::Projection(own) => {
            let row = |row: Vec<_>| {
                let values = own.expr.iter().map(|it| match bare(it) {
                    Expr::Column(it) => {
                        row.get(own.input.schema().maybe_index_of_column(it)?).copied()
                    }
                    other => Some(other).filter(|it| !it.any_column_refs()),
                });
                values.collect()
            };
            written(&own.input)?.into_iter().map(row).collect()
        }
        _ => None,
    }
}

impl Relation {
    /// The columns of a join of the columns `left` with written `rows`.
    pub(super) fn mapped(
        &mut self,
        (join, left): (&Join, Scope),
        rows: &[Vec<&Expr>],
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        let wrong = || {
            join::not_allowed("rows of people are joined with VALUES", asking.sql).remedy(
                "join a column of the view on a column of the values that has each code once",
            )
        };
        let key = |one: &Expr, other: &Expr| {
            let at = join.right.schema().maybe_index_of_column(other.try_as_col()?)?;
            Some((left.get(one.try_as_col()?)?.clone(), at))
        };
        let mut on = conditions(join);
        let found = on.iter().enumerate().find_map(|(at, it)| match it {
            Expr::BinaryExpr(BinaryExpr { left, op: Operator::Eq, right }) => {
                Some((at, key(left, right).or_else(|| key(right, left))?))
            }
            _ => None,
        });
        let (used, (key, at)) = found.ok_or_else(wrong)?;
        on.remove(used);
        let is_inner = join.join_type == JoinType::Inner;
        if !matches!(self.column(&key), Some((_, Leaf::Bins(it))) if it.attribute.is_none())
            || !(is_inner || join.join_type == JoinType::Left && on.is_empty())
        {
            return Err(wrong());
        }
        let is_listed = key.clone().in_list(rows.iter().map(|it| it[at].clone()).collect(), false);
        let bins = choose(&self.public(&is_listed, "a join", asking)?, asking)?;
        if bins.is_none_or(|it| it.1.len() != rows.len()) {
            return Err(wrong());
        }
        let mut columns = left.columns;
        for column in 0..join.right.schema().fields().len() {
            let branch = |it: &Vec<&Expr>| {
                Ok((asking.effort.copy(it[at])?.into(), asking.effort.copy(it[column])?.into()))
            };
            let branches = rows.iter().map(branch).collect::<Result<_>>()?;
            let own = Expr::Case(Case::new(Some(key.clone().into()), branches, None));
            columns.push(if is_inner && column == at { key.clone() } else { own });
        }
        if is_inner {
            self.require(&is_listed, asking);
        }
        let scope = Scope { schema: DFSchemaRef::clone(&join.schema), columns };
        self.within(&scope, |own| on.iter().try_for_each(|it| own.filter(it, asking)))?;
        Ok(scope.columns)
    }
}

pub fn conditions(join: &Join) -> Vec<Expr> {
    let on = join.on.iter().map(|(one, other)| one.clone().eq(other.clone()));
    on.chain(join.filter.iter().flat_map(conjuncts).cloned()).collect()
}
