//! Joins: views on the person, and public lists on their key.

use std::collections::BTreeSet;

use datafusion::common::{Column, DFSchemaRef, JoinType};
use datafusion::logical_expr::{BinaryExpr, Expr, Join, LogicalPlan, Operator};
use publication::View;

use super::constants::constant_row;
use super::values::{ListJoin, conditions};
use super::{Kind, Leaf, Relation, Scope, number};
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::{join, set_operation};
use crate::schema::view::Source;

impl Relation {
    /// The columns of a join, whose tables and conditions are added.
    pub(super) fn join(&mut self, join: &Join, asking: &Asking<'_>) -> Result<Vec<Expr>> {
        let list = ListJoin::of(join, asking);
        if let Some(list) = list.as_ref().filter(|list| list.is_list_first()) {
            let people = self.node(&join.right, asking)?;
            return self.mapped(list, &people, asking);
        }
        let left = self.node(&join.left, asking)?;
        // A written row that is joined on a key is a list like any other.
        let is_listed = list.is_some()
            && conditions(join)
                .iter()
                .any(|it| matches!(it, Expr::BinaryExpr(it) if it.op == Operator::Eq));
        if join.join_type == JoinType::Inner
            && !is_listed
            && let Some(row) = constant_row(&join.right, asking)
        {
            return self.joined_on_conditions(join, [left.columns, row].concat(), asking);
        }
        if let Some(list) = list {
            return self.mapped(&list, &left, asking);
        }
        let columns = left.columns;
        if matches!(join.join_type, JoinType::LeftSemi | JoinType::LeftAnti) {
            // INTERSECT and EXCEPT, which count each person once unless they keep ALL rows.
            let is_once = matches!(*join.left, LogicalPlan::Distinct(_));
            let ([person], true) = (&columns[..], is_once && join.filter.is_none()) else {
                return Err(set_operation::below("this set operation", asking.sql, "select"));
            };
            let negated = join.join_type == JoinType::LeftAnti;
            self.subquery(&join.right, Some(person.clone()), negated, asking)?;
            return Ok(columns);
        }
        if join.join_type == JoinType::Inner {
            return self.inner(join, columns, asking);
        }
        if join.join_type == JoinType::Left {
            let (mut own, first) = (self.clone(), self.tables.len());
            if let Some(columns) = own.looked_up(join, &columns, asking)? {
                *self = own;
                return Ok(columns);
            }
            let right = &own.tables[first..];
            if self.absent.is_none() && right.iter().any(|it| matches!(it.kind, Kind::View(_))) {
                let right = self.left_joined(join, &columns, right.iter().any(|it| it.multiplies));
                return Ok([columns, right].concat());
            }
        }
        let kind = join.join_type.to_string().to_uppercase();
        Err(join::not_allowed(&format!("a {kind} join of rows of people"), asking.sql).remedy(
            "use JOIN, or LEFT JOIN with a view on the right; join a public list on its key alone",
        ))
    }

    /// The columns of an inner join whose left side has been read.
    pub(super) fn inner(
        &mut self,
        join: &Join,
        mut columns: Vec<Expr>,
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        columns.extend(self.node(&join.right, asking)?.columns);
        self.joined_on_conditions(join, columns, asking)
    }

    /// Adds the conditions of an inner join with these columns, and returns them.
    fn joined_on_conditions(
        &mut self,
        join: &Join,
        columns: Vec<Expr>,
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        let scope = Scope { schema: DFSchemaRef::clone(&join.schema), columns };
        self.within(&scope, |own| {
            conditions(join).iter().try_for_each(|it| own.filter(it, asking))
        })?;
        Ok(scope.columns)
    }

    /// Reads the right side of a left join, and returns all columns if it only adds some: every person has one row of
    /// `subscriber`, and every code one of its list.
    fn looked_up(
        &mut self,
        join: &Join,
        left: &[Expr],
        asking: &Asking<'_>,
    ) -> Result<Option<Vec<Expr>>> {
        let (first, known) = (self.tables.len(), self.conditions.len());
        let right = self.node(&join.right, asking)?.columns;
        let on = conditions(join);
        let ([only], [on]) = (&self.tables[first..], &on[..]) else { return Ok(None) };
        let is_list = matches!(only.kind, Kind::List(..));
        if only.rows().is_some()
            || self.conditions.len() > known
            || right.iter().any(|it| it.try_as_col().is_none())
        {
            return Ok(None);
        }
        let scope =
            Scope { schema: DFSchemaRef::clone(&join.schema), columns: [left, &right].concat() };
        let on = self.within(&scope, |own| own.resolve(on, asking))?;
        let is_own = |it: &&Column| number(it) == Some(first);
        let looks_up = on.column_refs().into_iter().filter(is_own).count() == 1
            && self.joins(&on)
            && is_list == (self.conditions.len() > known);
        self.conditions.truncate(known);
        Ok(looks_up.then_some(scope.columns))
    }

    /// Takes a resolved condition that joins two views on the person, or a list on its key; whether it is one.
    pub(super) fn joins(&mut self, condition: &Expr) -> bool {
        let Expr::BinaryExpr(BinaryExpr { left, op: Operator::Eq, right }) = condition else {
            return false;
        };
        if let [Some((one, Leaf::Person)), Some((other, Leaf::Person))] =
            [self.column(left), self.column(right)]
        {
            self.links.push((self.absent, [one, other]));
            return one != other;
        }
        let is_bound = self.binds(left, right) || self.binds(right, left);
        self.conditions.extend(is_bound.then(|| (self.absent, left.clone().is_not_null())));
        is_bound
    }

    /// Joins the list of `key` on a column, if that is its key and the column has its codes.
    pub(super) fn binds(&mut self, key: &Expr, column: &Expr) -> bool {
        let (Some(key), Some((_, Leaf::Bins(coded)))) = (key.try_as_col(), self.column(column))
        else {
            return false;
        };
        let table =
            number(key).map(|at| &mut self.tables[at]).filter(|it| it.absent == self.absent);
        let Some(Kind::List(list, joined @ None)) = table.map(|it| &mut it.kind) else {
            return false;
        };
        let is_key = matches!(list.source(&key.name), Some(Source::Column(_)));
        if is_key && coded.attribute.is_none() && list.describes(coded.dimension) {
            *joined = column.try_as_col().cloned();
        }
        joined.is_some()
    }

    /// Refuses tables that could pair the rows of two people, or repeat a row.
    ///
    /// # Errors
    /// `Q09` then.
    pub fn check_joined(&self, asking: &Asking<'_>) -> Result<()> {
        let wrong = |found: &str| Err(join::not_allowed(found, asking.sql));
        if self.tables.iter().any(|it| matches!(it.kind, Kind::List(_, None))) {
            return wrong("the public list is not joined on its key");
        }
        let views = || {
            let all = self.tables.iter().enumerate();
            all.filter(|it| matches!(it.1.kind, Kind::View(_))).map(|it| (it.0, it.1.absent))
        };
        // A link in a negated subquery joins nothing outside it.
        for absent in views().map(|it| it.1).chain([None]).collect::<BTreeSet<_>>() {
            let links = self.links.iter().filter(|it| it.0.is_none() || it.0 == absent);
            let mut joined: BTreeSet<usize> =
                views().filter(|it| it.1.is_none()).take(1).map(|it| it.0).collect();
            while let Some((_, pair)) =
                links.clone().find(|(_, it)| joined.contains(&it[0]) != joined.contains(&it[1]))
            {
                joined.extend(pair);
            }
            if views().any(|it| it.1 == absent && !joined.contains(&it.0)) {
                return wrong("rows of people can only be joined on subscriber_id");
            }
        }
        Ok(())
    }

    /// The view of a table; that of people for none.
    pub fn view(&self, table: Option<usize>) -> View {
        table.and_then(|at| self.tables.get(at)?.rows()).unwrap_or(View::Subscriber)
    }
}
