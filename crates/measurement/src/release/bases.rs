//! The guard of hidden parts against their bases.
//!
//! A site's people in one age band are at most that band's base. If a published total has only hidden parts that are nearly
//! their bases, the total pins them from below and the bases from above. So one hidden part must be known to leave a quorum
//! of its base, or a further part is hidden. A published part also bounds its hidden base from below: such parts together must
//! leave a quorum of the total of these bases. The decision uses only numbers that passed their gates, and thresholds.
//! Proof: ../release.md. Source: privacy model §4, §6.

use std::collections::BTreeMap;

use privacy::derived;
use privacy::residual::{CellId, Relation};
use publication::dimension::Dimension;

use super::Table;
use super::cell_index::CellIndex;
use super::draws::{self, Draw};
use planning::plan::PrivatePlan;

/// Where the cells of one table have their bases.
#[derive(Clone, Copy)]
struct Base {
    table: usize,
    /// The cell of the first group there.
    first: u64,
    groups: u64,
}

impl Base {
    /// The base of a cell, as a cell of `table`.
    const fn of(self, cell: u64) -> u64 {
        self.first + cell % self.groups
    }
}

/// The tables of a plan as they were drawn, with their bases.
pub(super) struct Bases<'all> {
    plan: &'all PrivatePlan,
    cell_index: &'all CellIndex<'all>,
    drawn: &'all [Table],
    of_tables: Vec<Option<Base>>,
    /// For each base that failed its gate: its parts that passed theirs.
    above_failed: BTreeMap<CellId, Vec<Draw>>,
}

impl<'all> Bases<'all> {
    pub(super) fn new(
        plan: &'all PrivatePlan,
        cell_index: &'all CellIndex<'all>,
        drawn: &'all [Table],
    ) -> Self {
        let all = || plan.marginals().enumerate();
        let of_tables = all().map(|(at, (family, own))| {
            let groups = plan.cells_of(&own.by).max(1);
            if let (Some(any), [Dimension::List]) =
                (plan.codes.any(Dimension::List), &family.rows[..])
            {
                return Some(Base { table: at, first: u64::try_from(any).ok()? * groups, groups });
            }
            let mut others = all().filter(|it| std::ptr::eq(it.1.0, family) && it.1.1.by == own.by);
            let base = others.find(|it| !family.is_on_rows(it.1.1) && family.contains(it.1.1, own));
            base.filter(|_| family.is_on_rows(own)).map(|it| Base { table: it.0, first: 0, groups })
        });
        let of_tables: Vec<Option<Base>> = of_tables.collect();
        let mut above_failed = BTreeMap::<CellId, Vec<Draw>>::new();
        for (at, base) in of_tables.iter().enumerate().filter_map(|(at, it)| Some((at, (*it)?))) {
            let cells = drawn[at].cells.iter().map(|it| it.0);
            for cell in cells.filter(|it| drawn[base.table].people(base.of(*it)).is_none()) {
                let parts = above_failed.entry(cell_index.cell(base.table, base.of(cell)));
                parts.or_default().push(Draw::of(cell_index, drawn, at, cell));
            }
        }
        Self { plan, cell_index, drawn, of_tables, above_failed }
    }

    /// The smallest published part of a published total, if none of its hidden parts is known to leave a quorum of its base.
    pub(super) fn further(
        &self,
        sum: &Relation,
        stays: impl Fn(&CellId) -> bool,
    ) -> Option<CellId> {
        let mut hidden = sum.children.iter().filter(|it| !stays(it)).peekable();
        let is_pinned = stays(&sum.parent)
            && hidden.peek().is_some()
            && hidden.all(|it| self.leaves_a_quorum(*it) == Some(false));
        let people = |it: &&CellId| {
            let (table, cell) = self.cell_index.place(**it);
            self.drawn[table].people(cell)
        };
        is_pinned.then(|| sum.children.iter().filter(|it| stays(it)).min_by_key(people).copied())?
    }

    /// The smallest of the published parts that bound the hidden bases of a published total, if they may leave less than a quorum of it.
    pub(super) fn bounding(
        &self,
        sum: &Relation,
        stays: impl Fn(&CellId) -> bool,
    ) -> Option<CellId> {
        let largest = |base: &CellId| {
            let parts = self.above_failed.get(base)?.iter().filter(|it| stays(&it.id));
            let margin = parts.clone().map(|it| it.margin).max()?;
            parts.max_by_key(|it| it.people).map(|it| Draw { margin, ..*it })
        };
        let parts: Vec<Draw> = sum.children.iter().filter_map(largest).collect();
        let smallest = parts.iter().min_by_key(|it| it.people).filter(|_| stays(&sum.parent))?;
        let draw = |of: &CellId| {
            let (table, cell) = self.cell_index.place(*of);
            Draw::of(self.cell_index, self.drawn, table, cell)
        };
        let (shown, hidden): (Vec<Draw>, Vec<Draw>) =
            sum.children.iter().map(draw).partition(|it| stays(&it.id));
        // A base that passed its gate was tried with each of its parts, and keeps a quorum of its own.
        if hidden.iter().any(|it| it.people.is_some()) {
            return None;
        }
        let (total, taken) = (draw(&sum.parent), || shown.iter().chain(&parts));
        let cut = |it: &Draw| self.drawn[self.cell_index.table(it.id)].mechanism.cut();
        let less = taken().filter_map(|it| Some(it.people? + cut(it))).sum();
        let margin = draws::margin(taken().chain([&total]));
        let leaves_enough = derived::share_allowed(total.people?, less, self.plan.floor, margin);
        (!leaves_enough).then_some(smallest.id)
    }

    /// Whether a cell passes the guard beside its base; one that failed its gate counts as its threshold. `None` for a cell
    /// that has no base.
    pub(super) fn leaves_a_quorum(&self, of: CellId) -> Option<bool> {
        let (at, cell) = self.cell_index.place(of);
        let base = self.of_tables[at]?;
        let whole = base.of(cell);
        let (parts, wholes) = (&self.drawn[at], &self.drawn[base.table]);
        let (own, theirs) = (parts.mechanism.gate(cell), wholes.mechanism.gate(whole));
        let part = parts.people(cell).unwrap_or(own.threshold) + parts.mechanism.cut();
        let passes = |all| {
            let margin = derived::margin(theirs.variance, own.variance);
            derived::share_allowed(all, part, self.plan.floor, margin)
        };
        ((base.table, whole) != (at, cell)).then(|| wholes.people(whole).is_some_and(passes))
    }
}
