//! `DISTINCT` and `GROUP BY` on the person below an aggregate: one row for each person, or for each person and key.
//!
//! No such row is ever made. Counting them is counting people, and summing their totals is summing the view. A
//! condition on a total is a cohort.
//! Proof: ../parts.md.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::Arc;

use datafusion::logical_expr::{Aggregate, Expr, Filter, LogicalPlan, Projection, lit, when};
use publication::amounts::PersonTotal;
use publication::dimension::Dimension;
use publication::{Measure, View};

use super::{Kind, Leaf, Relation};
use crate::analyse::aggregate::Written;
use crate::analyse::amounts::{is_settled_on_the_list, is_upper_bound};
use crate::analyse::day_numbers::DayNumbers;
use crate::analyse::expression::effort::needle;
use crate::analyse::predicate::bare;
use crate::analyse::question::Answered;
use crate::analyse::statement_inputs::Asking;
use crate::error::Result;
use crate::refusal::rule::identity;
use crate::refusal::uncarry;
use crate::schema::bins::Coded;

/// The columns whose different values can be counted for each person.
const NEVER_NULL: [Dimension; 4] =
    [Dimension::Day, Dimension::Site, Dimension::Category, Dimension::PresentIn];

/// Tables that together give one row for each person and value of some keys.
#[derive(Clone)]
pub struct Distinct {
    pub tables: Range<usize>,
    pub keys: Vec<Expr>,
}

impl Relation {
    /// The columns of an aggregate by person: its keys, and then its totals.
    pub(super) fn by_person(&mut self, own: &Aggregate, asking: &Asking<'_>) -> Result<Vec<Expr>> {
        let first = self.tables.len();
        let scope = self.node(&own.input, asking)?;
        let (keys, totals) = self.within(&scope, |it| {
            let keys = own.group_expr.iter().map(|key| it.resolve(key, asking));
            let keys = keys.collect::<Result<Vec<_>>>()?;
            let is_one_row = keys.iter().all(|key| it.reads(key).is_disjoint(&it.multiplying()));
            let person =
                keys.iter().position(|key| it.column(key).is_some_and(|of| of.1 == Leaf::Person));
            let person = person.filter(|_| is_one_row).map(|at| (&own.group_expr[at], &keys[at]));
            let totals = own.aggr_expr.iter().map(|call| match (flag(call), person) {
                (Some(case), Some(person)) => it.flagged(&own.input, case, person, asking),
                _ => it.total(call, first, person.is_some(), asking),
            });
            let totals = totals.collect::<Result<Vec<_>>>()?;
            Ok::<_, crate::error::Error>((keys, totals))
        })?;
        let keys = self.each_once(first, keys);
        Ok([keys.ok_or_else(|| identity::used("GROUP BY", asking.sql, "group by"))?, totals]
            .concat())
    }

    /// The column of a person's [`flag`] over the rows of `input`; the person is given as written and as resolved.
    fn flagged(
        &mut self,
        input: &Arc<LogicalPlan>,
        (condition, one, zero): (&Expr, &Expr, &Expr),
        (written, person): (&Expr, &Expr),
        asking: &Asking<'_>,
    ) -> Result<Expr> {
        let rows = Filter::try_new(condition.clone(), Arc::clone(input)).and_then(|it| {
            Projection::try_new(vec![written.clone()], Arc::new(LogicalPlan::Filter(it)))
        });
        let rows = Arc::new(LogicalPlan::Projection(rows.map_err(|cause| uncarry(&cause))?));
        let has_row = self.membership((rows, Some(person.clone())), false, asking)?;
        when(has_row, one.clone()).otherwise(zero.clone()).map_err(|cause| uncarry(&cause))
    }

    /// The column of a total over the only view from the table `first` on: its rows, its minutes, its different values, or its first or last day.
    fn total(
        &mut self,
        call: &Expr,
        first: usize,
        is_one_a_person: bool,
        asking: &Asking<'_>,
    ) -> Result<Expr> {
        let wrong = || identity::total(asking.sql, &needle(call));
        let own = Written::read(call, self, asking)?;
        let [table] = Vec::from_iter(self.multiplying().split_off(&first))[..] else {
            return Err(wrong());
        };
        let (leaf, total) = match (self.column(&own.argument), own.answered(self, asking)) {
            (Some((_, Leaf::Total(_))), _) => return Err(wrong()),
            (Some((of, Leaf::Bins(Coded { dimension, attribute: None }))), _)
                if own.counts_distinct() && of == table && NEVER_NULL.contains(&dimension) =>
            {
                (Leaf::DistinctValues, PersonTotal::Distinct(dimension))
            }
            (Some((of, Leaf::Bins(Coded { dimension: Dimension::Day, .. }))), _)
                if of == table && ["min", "max"].contains(&own.name()) =>
            {
                let is_first = own.name() == "min";
                (
                    Leaf::DistinctValues,
                    if is_first { PersonTotal::FirstDay } else { PersonTotal::LastDay },
                )
            }
            (_, Ok((Answered::Sum(measure), conditions))) if conditions.is_empty() => (
                Leaf::Total(measure),
                if measure == Measure::Minutes { PersonTotal::Minutes } else { PersonTotal::Rows },
            ),
            _ => return Err(wrong()),
        };
        let is_whole = own.conditions.is_empty()
            && own.factor.is_none()
            && self.distinct().all(|it| it.tables.end <= first);
        if !is_whole || self.tables[table].rows().is_none_or(|it| it == View::StaySite) {
            return Err(wrong());
        }
        let kind = Kind::Total { table, leaf, of_person: is_one_a_person.then_some(total) };
        let column = super::column(self.add(kind, false), total.name());
        Ok(if total.is_day() { DayNumbers::of(asking).date_of(column) } else { column })
    }

    /// The total that a resolved expression reads, if it reads nothing else and a cohort can decide its value.
    pub fn total_in(&self, expression: &Expr) -> Option<PersonTotal> {
        let [column] = Vec::from_iter(expression.column_refs())[..] else { return None };
        let Kind::Total { of_person, .. } = self.tables.get(super::number(column)?)?.kind else {
            return None;
        };
        // A total by itself makes too many groups, unless conditions leave few values of it.
        let is_bounded = expression.try_as_col().is_some()
            && self
                .conditions
                .iter()
                .any(|(absent, it)| absent.is_none() && is_upper_bound(it, expression));
        of_person.filter(|it| {
            *it == PersonTotal::Distinct(Dimension::Day)
                || it.is_day()
                || is_bounded
                || is_settled_on_the_list(expression)
        })
    }

    /// Lets a number of different sites or places be a key, if a condition lists them: nobody has more than it lists.
    pub fn bound_by_its_list(&mut self, key: &Expr) {
        let total = key.try_as_col().and_then(|column| self.tables.get(super::number(column)?));
        let Some(&Kind::Total { table, of_person: Some(PersonTotal::Distinct(dimension)), .. }) =
            total.map(|total| &total.kind)
        else {
            return;
        };
        let counted = Some((table, Leaf::Bins(Coded::plain(dimension))));
        let listed = self.conditions.iter().find_map(|condition| match condition {
            (None, Expr::InList(values))
                if !values.negated
                    && self.column(&values.expr) == counted
                    && values.list.iter().all(|value| value.column_refs().is_empty()) =>
            {
                i64::try_from(values.list.len()).ok()
            }
            _ => None,
        });
        if let Some(most) = listed.filter(|_| self.total_in(key).is_none()) {
            self.conditions.push((None, key.clone().lt_eq(lit(most))));
        }
    }

    /// Makes the tables from `first` on give one row for each value of `columns`, if these are the person and
    /// expressions over public lists.
    pub(super) fn each_once(&mut self, first: usize, columns: Vec<Expr>) -> Option<Vec<Expr>> {
        let is_person = |it: &Expr| self.column(it).is_some_and(|it| it.1 == Leaf::Person);
        let is_public = |it: &Expr| {
            it.column_refs().iter().all(|it| matches!(self.leaf(it), Some((_, Leaf::Bins(_)))))
                && !it.is_volatile()
        };
        if !(columns.iter().any(is_person)
            && columns.iter().all(|it| is_person(it) || is_public(it)))
        {
            return None;
        }
        // A person has one value of all other columns.
        let tables = self.multiplying();
        let keys = columns.iter().filter(|it| !self.reads(it).is_disjoint(&tables));
        let keys: Vec<Expr> = keys.cloned().collect();
        self.distinct.retain(|it| it.tables.end <= first);
        for table in &mut self.tables[first..] {
            table.multiplies &= table.rows().is_some() && !keys.is_empty();
        }
        if !keys.is_empty() {
            self.distinct.push(Distinct { tables: first..self.tables.len(), keys });
        }
        Some(columns)
    }

    /// The tables of which a person may have several rows in the relation.
    pub fn multiplying(&self) -> BTreeSet<usize> {
        (0..self.tables.len()).filter(|at| self.tables[*at].multiplies).collect()
    }

    /// Those among them that give one row for each value of some keys.
    pub fn distinct(&self) -> impl Iterator<Item = &Distinct> {
        self.distinct
            .iter()
            .filter(|it| self.tables[it.tables.clone()].iter().any(|it| it.multiplies))
    }
}

/// The parts of `MAX(CASE WHEN condition THEN 1 ELSE 0 END)`, which says whether any row passes the condition.
fn flag(call: &Expr) -> Option<(&Expr, &Expr, &Expr)> {
    let Expr::AggregateFunction(call) = bare(call) else { return None };
    let [Expr::Case(case)] = &call.params.args[..] else { return None };
    let [(condition, one)] = &case.when_then_expr[..] else { return None };
    let (condition, one, zero) = (condition.as_ref(), one.as_ref(), case.else_expr.as_deref()?);
    let is_plain = call.func.name() == "max" && call.params.filter.is_none() && case.expr.is_none();
    (is_plain && *one == lit(1_i64) && *zero == lit(0_i64)).then_some((condition, one, zero))
}
