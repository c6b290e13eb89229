//! Rows that a person may have or lack: the right side of a left join, and a subquery within an expression.
//!
//! Their columns stay placeholders until a number needs them. The relation is then split into the case with such a row,
//! which is an inner join, and the case without, which is a negated subquery. Proof: ../parts.md.

use std::rc::Rc;
use std::sync::Arc;

use datafusion::common::ScalarValue;
use datafusion::common::tree_node::{Transformed, TreeNode, TreeNodeRecursion};
use datafusion::logical_expr::{BinaryExpr, Expr, Join, LogicalPlan, Operator, lit};

use super::{Kind, Leaf, Relation, Scope, number};
use crate::analyse::expression::Public;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::{size, subquery};
use crate::refusal::{carry, uncarry};
use crate::schema::bins::Filters;

/// The most cases that are looked at for one number, empty ones included.
const CASES_MAX: usize = 32;

/// Rows that a person may lack.
#[derive(Clone)]
pub struct Optional {
    source: Rc<Source>,
    /// Its columns, once it is known whether there is a row.
    columns: Option<Vec<Expr>>,
}

#[derive(PartialEq)]
struct Source {
    rows: Rows,
    /// What it can refer to.
    scopes: Vec<Scope>,
}

#[derive(PartialEq)]
enum Rows {
    /// With the person that it returns, unless it is correlated. Its only column says whether there is a row.
    Subquery(Arc<LogicalPlan>, Option<Expr>),
    /// With the columns of the left side.
    Join(Box<Join>, Vec<Expr>),
}

impl Rows {
    /// The columns where there is no row.
    fn lacking(&self) -> Vec<Expr> {
        let Self::Join(join, _) = self else { return vec![lit(false)] };
        let null = |of| lit(ScalarValue::try_from(of).unwrap_or(ScalarValue::Null));
        join.right.schema().fields().iter().map(|it| null(it.data_type())).collect()
    }
}

impl Relation {
    /// The condition that a subquery has a row, or has none.
    pub(super) fn membership(
        &mut self,
        (plan, person): (Arc<LogicalPlan>, Option<Expr>),
        negated: bool,
        asking: &Asking<'_>,
    ) -> Result<Expr> {
        if self.absent.is_some() {
            return Err(subquery::within("a subquery", asking.sql, "(select"));
        }
        let has_row = self.optional(Rows::Subquery(plan, person), false).remove(0);
        Ok(if negated { !has_row } else { has_row })
    }

    /// The columns of the right side of a left join, which `multiplies` rows or not.
    pub(super) fn left_joined(
        &mut self,
        join: &Join,
        left: &[Expr],
        multiplies: bool,
    ) -> Vec<Expr> {
        self.optional(Rows::Join(join.clone().into(), left.to_vec()), multiplies)
    }

    fn optional(&mut self, rows: Rows, multiplies: bool) -> Vec<Expr> {
        let names = (0..rows.lacking().len()).map(|it| it.to_string());
        let source = Rc::new(Source { rows, scopes: self.scopes.clone() });
        let is_same =
            |it: &Optional| it.source == source && matches!(source.rows, Rows::Subquery(..));
        let known = (0..self.tables.len()).find(|at| self.optional_at(*at).is_some_and(is_same));
        let own = Kind::Optional(Optional { source, columns: None });
        let at = known.unwrap_or_else(|| self.add(own, multiplies));
        names.map(|it| super::column(at, &it)).collect()
    }

    fn optional_at(&self, at: usize) -> Option<&Optional> {
        match &self.tables.get(at)?.kind {
            Kind::Optional(own) => Some(own),
            _ => None,
        }
    }

    /// The first optional rows that are not decided.
    fn open(&self) -> Option<usize> {
        let is_open = |at: &usize| self.optional_at(*at).is_some_and(|it| it.columns.is_none());
        (0..self.tables.len()).find(is_open)
    }

    /// Relations without placeholders that together have each row that can pass `conditions` once. They are split only
    /// as far as these and `values` need.
    ///
    /// # Errors
    /// As [`Self::read`]; `Q15` for too many cases.
    pub fn cases(
        &self,
        (values, conditions): (&[&Expr], &[Expr]),
        asking: &Asking<'_>,
    ) -> Result<Vec<Self>> {
        let (mut waiting, mut cases) = (vec![self.clone()], Vec::new());
        for _ in 0..CASES_MAX {
            let Some(mut own) = waiting.pop() else { return Ok(cases) };
            let mut needed = None;
            if own.open().is_some() || !own.decisions.is_empty() {
                let all = own.conditions.iter().map(|it| (it.0, &it.1));
                let mut is_empty = false;
                for (absent, condition) in all.chain(conditions.iter().map(|it| (None, it))) {
                    let condition = own.settled(condition, asking)?;
                    is_empty |= absent.is_none() && truth(&condition, asking) == Some(false);
                    needed = needed.or_else(|| own.needed_by_condition(&condition, asking));
                }
                if is_empty {
                    continue;
                }
                for value in values {
                    let value = own.settled(value, asking)?;
                    needed = needed.or_else(|| own.needed(&value, asking));
                }
            }
            if let Some(at) = needed {
                waiting.extend([own.decided(at, false, asking)?, own.decided(at, true, asking)?]);
            } else {
                own.close(asking)?;
                cases.push(own);
            }
        }
        Err(size::too_much("combinations of cohorts and left joins", CASES_MAX / 2))
    }

    /// An expression with the columns of the optional rows that are decided.
    ///
    /// # Errors
    /// `Q05` if it grows too large.
    pub fn settled(&self, expression: &Expr, asking: &Asking<'_>) -> Result<Expr> {
        let known = |it: &Expr| {
            let column = it.try_as_col()?;
            let columns = self.optional_at(number(column)?)?.columns.as_ref()?;
            let own = asking.effort.copy(columns.get(column.name.parse::<usize>().ok()?)?);
            Some(own.and_then(|it| self.settled(&it, asking)).map_err(carry))
        };
        let settled = expression.clone().transform_down(|it| {
            if let Expr::IsNull(inner) | Expr::IsNotNull(inner) = &it
                && let Some(inner) = known(inner).transpose()?
                && self.column(&inner).is_some_and(|it| it.1 == Leaf::Person)
            {
                return Ok(Transformed::yes(lit(matches!(it, Expr::IsNotNull(_)))));
            }
            Ok(known(&it).transpose()?.map_or(Transformed::no(it), Transformed::yes))
        });
        settled.map(|it| it.data).map_err(|cause| uncarry(&cause))
    }

    /// The first undecided rows that the value of a settled expression may depend on.
    fn needed(&self, value: &Expr, asking: &Asking<'_>) -> Option<usize> {
        match value {
            Expr::Column(it) => number(it).filter(|at| self.optional_at(*at).is_some()),
            Expr::Case(case) if case.expr.is_none() => {
                for (when, then) in &case.when_then_expr {
                    let own = || self.needed_by_condition(when, asking);
                    match truth(when, asking) {
                        Some(true) => return self.needed(then, asking),
                        Some(false) => {}
                        None => {
                            if let Some(at) = own().or_else(|| self.needed(then, asking)) {
                                return Some(at);
                            }
                        }
                    }
                }
                self.needed(case.else_expr.as_ref()?, asking)
            }
            other => {
                let mut found = None;
                // The visitor never fails.
                drop(other.apply_children(|it| {
                    found = found.or_else(|| self.needed(it, asking));
                    Ok(TreeNodeRecursion::Continue)
                }));
                found
            }
        }
    }

    /// The same where it only matters whether the expression is true.
    fn needed_by_condition(&self, condition: &Expr, asking: &Asking<'_>) -> Option<usize> {
        match condition {
            Expr::BinaryExpr(BinaryExpr { left, op: Operator::And | Operator::Or, right }) => {
                let sides = [left, right].into_iter();
                let mut sides = sides.filter(|_| truth(condition, asking).is_none());
                sides.find_map(|it| self.needed_by_condition(it, asking))
            }
            other => self.needed(other, asking),
        }
    }

    /// The part of the relation that has the optional rows `at`, or the part that lacks them.
    fn decided(&self, at: usize, has_row: bool, asking: &Asking<'_>) -> Result<Self> {
        let mut own = self.clone();
        let Some(source) = self.optional_at(at).map(|it| &*it.source) else { return Ok(own) };
        own.scopes.clone_from(&source.scopes);
        let first = own.tables.len();
        let columns = match &source.rows {
            Rows::Subquery(plan, person) => {
                let person = person.as_ref().map(|it| own.settled(it, asking)).transpose()?;
                own.subquery(plan, person, !has_row, asking)?;
                vec![lit(true)]
            }
            Rows::Join(join, left) => {
                own.absent = (!has_row).then_some(first);
                own.inner(join, left.clone(), asking)?.split_off(left.len())
            }
        };
        let multiplies = std::mem::take(&mut own.tables[at].multiplies) && has_row;
        own.tables[first..].iter_mut().for_each(|it| it.multiplies &= multiplies);
        own.scopes.clone_from(&self.scopes);
        own.decisions.push((at, has_row));
        own.settle(at, if has_row { columns } else { source.rows.lacking() }, asking)?;
        Ok(own)
    }

    /// Gives optional rows their columns, also in the conditions, some of which then turn out to be joins.
    fn settle(&mut self, at: usize, columns: Vec<Expr>, asking: &Asking<'_>) -> Result<()> {
        if let Kind::Optional(own) = &mut self.tables[at].kind {
            own.columns = Some(columns);
        }
        for (absent, condition) in std::mem::take(&mut self.conditions) {
            self.absent = absent;
            self.require(&self.settled(&condition, asking)?, asking);
        }
        self.absent = None;
        Ok(())
    }

    /// Leaves out the optional rows that nothing depends on. They too must be joined on the person, or they could
    /// repeat a row unnoticed.
    fn close(&mut self, asking: &Asking<'_>) -> Result<()> {
        let mut joined = self.clone();
        while let Some(at) = joined.open() {
            joined = joined.decided(at, true, asking)?;
            if joined.decisions.len() > CASES_MAX {
                return Err(size::too_much("cohorts and left joins", CASES_MAX));
            }
        }
        joined.check_joined(asking)?;
        while let Some(at) = self.open() {
            let columns = self.optional_at(at).map(|it| it.source.rows.lacking());
            self.settle(at, columns.unwrap_or_default(), asking)?;
        }
        self.check_joined(asking)
    }
}

/// Whether a condition is true, if its constant parts decide that.
fn truth(condition: &Expr, asking: &Asking<'_>) -> Option<bool> {
    match condition {
        Expr::BinaryExpr(BinaryExpr { left, op: op @ (Operator::And | Operator::Or), right }) => {
            let (decisive, sides) =
                (*op == Operator::Or, [left, right].map(|it| truth(it, asking)));
            if sides.contains(&Some(decisive)) { Some(decisive) } else { sides[0].and(sides[1]) }
        }
        other if other.any_column_refs() => None,
        other => {
            Some(Public::constant(other.clone()).holds(&Filters::new(), asking).ok()?.cells == [1])
        }
    }
}
