//! Lists that a statement writes out, as `VALUES` or a union of constants. A join with one is a `CASE` over its entries.
//!
//! Each row of people must match one entry at most, which is checked on the public lists. Proof: ../parts.md.

use std::sync::Arc;

use datafusion::common::tree_node::{Transformed, TreeNode};
use datafusion::common::{DFSchema, DFSchemaRef, JoinType};
use datafusion::logical_expr::utils::{conjunction, disjunction};
use datafusion::logical_expr::{
    BinaryExpr, Case, Distinct, Expr, Filter, Join, LogicalPlan, Operator, lit,
};

use super::{Leaf, Relation, Scope};
use crate::analyse::expression::Public;
use crate::analyse::predicate::{bare, choose, conjuncts, is_null};
use crate::analyse::statement_inputs::Asking;
use crate::error::{Error, Result};
use crate::refusal::carry;
use crate::refusal::rule::{join, size};
use crate::schema::bins::Filters;

/// The most entries of a list that is not joined on one column of codes: each has a condition of its own.
const CONDITIONS_MAX: usize = 200;

/// The values of one entry.
type Entry = Vec<Expr>;

/// The entries of a plan that reads no table.
pub fn written(plan: &LogicalPlan, asking: &Asking<'_>) -> Option<Vec<Entry>> {
    match plan {
        LogicalPlan::Values(own) => Some(own.values.clone()),
        LogicalPlan::EmptyRelation(own) if own.produce_one_row => Some(vec![Vec::new()]),
        LogicalPlan::SubqueryAlias(own) => written(&own.input, asking),
        LogicalPlan::Sort(own) if own.fetch.is_none() => written(&own.input, asking),
        LogicalPlan::Union(own) => {
            let parts = own.inputs.iter().map(|input| written(input, asking));
            Some(parts.collect::<Option<Vec<_>>>()?.concat())
        }
        LogicalPlan::Distinct(Distinct::All(input)) => {
            let (mut entries, mut seen) =
                (written(input, asking)?, std::collections::HashSet::new());
            entries.retain(|entry| seen.insert(entry.clone()));
            Some(entries)
        }
        LogicalPlan::Filter(own) => {
            let mut kept = Vec::new();
            for entry in written(&own.input, asking)? {
                let condition = constant(&own.predicate, own.input.schema(), &entry, asking)?;
                let holds = Public::constant(condition).holds(&Filters::new(), asking);
                // A parameter has no value while the columns are described.
                if asking.is_open || holds.ok()?.cells == [1] {
                    kept.push(entry);
                }
            }
            Some(kept)
        }
        LogicalPlan::Projection(own) => {
            let projected = |entry: Entry| -> Option<Entry> {
                own.expr.iter().map(|it| constant(it, own.input.schema(), &entry, asking)).collect()
            };
            written(&own.input, asking)?.into_iter().map(projected).collect()
        }
        _ => None,
    }
}

/// An expression with the values of an entry in the place of that list's columns.
fn filled(expression: &Expr, list: &DFSchema, entry: &[Expr], asking: &Asking<'_>) -> Option<Expr> {
    let filled = bare(expression).clone().transform_up(|part| {
        let position = part.try_as_col().and_then(|column| list.maybe_index_of_column(column));
        let Some(value) = position.and_then(|at| entry.get(at)) else {
            return Ok(Transformed::no(part));
        };
        asking.effort.copy(value).map(Transformed::yes).map_err(carry)
    });
    Some(filled.ok()?.data)
}

/// The same, if it then reads nothing else.
fn constant(
    expression: &Expr,
    list: &DFSchema,
    entry: &[Expr],
    asking: &Asking<'_>,
) -> Option<Expr> {
    filled(expression, list, entry, asking)
        .filter(|it| !it.any_column_refs() && !it.contains_outer())
}

/// A join of people with a list, on either side.
pub struct ListJoin<'plan> {
    join: &'plan Join,
    entries: Vec<Entry>,
    is_list_first: bool,
}

impl<'plan> ListJoin<'plan> {
    pub fn of(join: &'plan Join, asking: &Asking<'_>) -> Option<Self> {
        let on_right = written(&join.right, asking).map(|entries| (entries, false));
        let (entries, is_list_first) =
            on_right.or_else(|| Some((written(&join.left, asking)?, true)))?;
        Some(Self { join, entries, is_list_first })
    }

    pub const fn is_list_first(&self) -> bool {
        self.is_list_first
    }

    fn list(&self) -> &DFSchema {
        if self.is_list_first { self.join.left.schema() } else { self.join.right.schema() }
    }

    /// The scope of the whole join.
    fn scope(&self, people: &Scope, list: &[Expr]) -> Scope {
        let sides =
            if self.is_list_first { [list, &people.columns] } else { [&people.columns, list] };
        Scope { schema: DFSchemaRef::clone(&self.join.schema), columns: sides.concat() }
    }

    /// Whether rows of people without an entry stay. An entry without people has no row in any case, like a hidden group.
    fn keeps_unmatched(&self) -> Option<bool> {
        match (self.join.join_type, self.is_list_first) {
            (JoinType::Inner, _) | (JoinType::Left, true) | (JoinType::Right, false) => Some(false),
            (JoinType::Left, false) | (JoinType::Right, true) => Some(true),
            _ => None,
        }
    }

    /// The column of the people and the position of the list's column that a condition equates.
    fn key(&self, condition: &Expr, people: &Scope) -> Option<(Expr, usize)> {
        let Expr::BinaryExpr(BinaryExpr { left, op: Operator::Eq, right }) = condition else {
            return None;
        };
        let key = |one: &Expr, other: &Expr| {
            let position = self.list().maybe_index_of_column(other.try_as_col()?)?;
            Some((people.get(one.try_as_col()?)?.clone(), position))
        };
        key(left, right).or_else(|| key(right, left))
    }

    /// A `CASE` for each column of the list; `tests` has what is tested for each entry.
    fn columns(
        &self,
        key: Option<&Expr>,
        tests: &[Expr],
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        let mut columns = Vec::new();
        for position in 0..self.list().fields().len() {
            let mut branches = Vec::new();
            for (test, entry) in tests.iter().zip(&self.entries) {
                let value = asking.effort.copy(&entry[position])?;
                branches.push((asking.effort.copy(test)?.into(), value.into()));
            }
            columns.push(Expr::Case(Case::new(key.cloned().map(Box::new), branches, None)));
        }
        Ok(columns)
    }
}

impl Relation {
    /// The columns of a join of the columns `people` with a list.
    pub(super) fn mapped(
        &mut self,
        list: &ListJoin<'_>,
        people: &Scope,
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        let wrong = |found: &str| join::not_allowed(found, asking.sql);
        let keeps_unmatched =
            list.keeps_unmatched().ok_or_else(|| wrong("a full join with a list"))?;
        if list.entries.is_empty() {
            return Err(wrong("rows of people are joined with an empty list")
                .remedy("put the codes into the list first"));
        }
        match self.mapped_by_code(list, people, keeps_unmatched, asking)? {
            Some(columns) => Ok(columns),
            None => self.mapped_by_conditions(list, people, keeps_unmatched, asking),
        }
    }

    /// The same if a condition equates a column of codes with one of the list that has each code once. It may be long.
    fn mapped_by_code(
        &mut self,
        list: &ListJoin<'_>,
        people: &Scope,
        keeps_unmatched: bool,
        asking: &Asking<'_>,
    ) -> Result<Option<Vec<Expr>>> {
        let mut on = conditions(list.join);
        let found = on.iter().enumerate().find_map(|(at, it)| Some((at, list.key(it, people)?)));
        let Some((used, (key, position))) = found else { return Ok(None) };
        on.remove(used);
        let is_code =
            matches!(self.column(&key), Some((_, Leaf::Bins(it))) if it.attribute.is_none());
        if !is_code || keeps_unmatched && !on.is_empty() {
            return Ok(None);
        }
        let codes: Vec<Expr> = list.entries.iter().map(|entry| entry[position].clone()).collect();
        let known: Vec<Expr> = codes.iter().filter(|code| !is_null(code)).cloned().collect();
        let (count, is_listed) = (known.len(), key.clone().in_list(known, false));
        let bins = choose(&self.public(&is_listed, "a join", asking)?, asking)?;
        if !asking.is_open && bins.is_none_or(|(_, bins)| bins.len() != count) {
            return Ok(None);
        }
        let mut columns = list.columns(Some(&key), &codes, asking)?;
        if !keeps_unmatched {
            // The list's own column may be a time where the view has a day.
            if !list.list().field(position).data_type().is_temporal()
                || *list.list().field(position).data_type() == arrow::datatypes::DataType::Date32
            {
                columns[position] = key;
            }
            self.require(&is_listed, asking);
        }
        let scope = list.scope(people, &columns);
        self.within(&scope, |own| on.iter().try_for_each(|it| own.filter(it, asking)))?;
        Ok(Some(scope.columns))
    }

    /// The same on any condition over public lists, such as `day BETWEEN first AND last`.
    fn mapped_by_conditions(
        &mut self,
        list: &ListJoin<'_>,
        people: &Scope,
        keeps_unmatched: bool,
        asking: &Asking<'_>,
    ) -> Result<Vec<Expr>> {
        if list.entries.len() > CONDITIONS_MAX {
            return Err(too_many_conditions());
        }
        let on = conjunction(conditions(list.join)).unwrap_or_else(|| lit(true));
        let mut tests = Vec::new();
        for entry in &list.entries {
            tests.push(self.within(&list.scope(people, entry), |own| own.resolve(&on, asking))?);
        }
        if !asking.is_open && self.may_match_twice(&tests, asking)? {
            let found = "a row of people matches several entries of the list";
            return Err(join::not_allowed(found, asking.sql).remedy(
                "list each code once, and join the rest with the answer; or count each entry with its own FILTER",
            ));
        }
        let columns = list.columns(None, &tests, asking)?;
        if let Some(is_listed) = disjunction(tests).filter(|_| !keeps_unmatched) {
            self.require(&is_listed, asking);
        }
        Ok(list.scope(people, &columns).columns)
    }

    fn may_match_twice(&self, tests: &[Expr], asking: &Asking<'_>) -> Result<bool> {
        // The first and the last entry that match must be the same.
        let numbered =
            || tests.iter().zip(0_i64..).map(|(test, at)| (test.clone().into(), lit(at).into()));
        let first = Expr::Case(Case::new(None, numbered().collect(), None));
        let last = Expr::Case(Case::new(
            None,
            numbered().collect::<Vec<_>>().into_iter().rev().collect(),
            None,
        ));
        let differ = self.public(&first.not_eq(last), "a condition", asking)?;
        Ok(differ.holds(&Filters::new(), asking)?.cells.contains(&1))
    }

    /// `EXISTS (SELECT … FROM list WHERE …)` as the condition that any entry passes; `None` for another subquery.
    pub(super) fn any_entry(
        &mut self,
        plan: &LogicalPlan,
        asking: &Asking<'_>,
    ) -> Option<Result<Expr>> {
        let (filter, entries) = filtered_list(plan, asking)?;
        if entries.len() > CONDITIONS_MAX {
            return Some(Err(too_many_conditions()));
        }
        let tests =
            entries.iter().map(|it| filled(&filter.predicate, filter.input.schema(), it, asking));
        let any = disjunction(tests.collect::<Option<Vec<_>>>()?).unwrap_or_else(|| lit(false));
        let list = Scope { schema: DFSchemaRef::clone(filter.input.schema()), columns: Vec::new() };
        Some(self.within(&list, |own| own.resolve(&any.is_true(), asking)))
    }
}

/// The condition and the entries of `SELECT … FROM list WHERE …`.
pub fn filtered_list<'plan>(
    plan: &'plan LogicalPlan,
    asking: &Asking<'_>,
) -> Option<(&'plan Filter, Vec<Entry>)> {
    let LogicalPlan::Projection(projection) = plan else { return None };
    let LogicalPlan::Filter(filter) = &*projection.input else { return None };
    Some((filter, written(&filter.input, asking)?))
}

/// `FROM visit v, list l WHERE v.site = l.site` as a join on that condition, below the other conditions.
pub fn joined_in_where(filter: &Filter, asking: &Asking<'_>) -> Option<(LogicalPlan, Expr)> {
    let LogicalPlan::Join(join) = &*filter.input else { return None };
    if join.join_type != JoinType::Inner || !conditions(join).is_empty() {
        return None;
    }
    ListJoin::of(join, asking).filter(|list| list.entries.len() > 1 || list.is_list_first)?;
    let reads = |condition: &Expr, side: &Arc<LogicalPlan>| {
        condition.column_refs().iter().any(|column| side.schema().has_column(column))
    };
    let all = conjuncts(&filter.predicate).into_iter().cloned();
    let (on, others): (Vec<Expr>, Vec<Expr>) =
        all.partition(|condition| reads(condition, &join.left) && reads(condition, &join.right));
    let joined = LogicalPlan::Join(Join { filter: conjunction(on), ..join.clone() });
    Some((joined, conjunction(others).unwrap_or_else(|| lit(true))))
}

pub fn conditions(join: &Join) -> Vec<Expr> {
    let on = join.on.iter().map(|(one, other)| one.clone().eq(other.clone()));
    on.chain(join.filter.iter().flat_map(conjuncts).cloned()).collect()
}

fn too_many_conditions() -> Error {
    size::too_much(
        "entries in a list that is not joined on one column of distinct codes",
        CONDITIONS_MAX,
    )
}
