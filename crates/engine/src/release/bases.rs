//! The guard of hidden parts against their bases.
//!
//! A site's people in one age band are at most that band's base. If a published total has only hidden parts that are nearly
//! their bases, the total pins them from below and the bases from above. So one hidden part must be known to leave a quorum
//! of its base, or a further part is hidden. The decision uses only numbers that passed their gates, and thresholds.
//! Proof: ../release.md. Source: privacy model §4, §6.

use privacy::derived;
use privacy::residual::{CellId, Relation};
use publication::dimension::Dimension;

use super::Table;
use super::cell_index::CellIndex;
use crate::plan::PrivatePlan;

/// Where the cells of one table have their bases.
#[derive(Clone, Copy)]
struct Base {
    table: usize,
    /// The cell of the first group there.
    first: u64,
    groups: u64,
}

/// The tables of a plan as they were drawn, with their bases.
pub(super) struct Bases<'all> {
    plan: &'all PrivatePlan,
    cell_index: &'all CellIndex<'all>,
    drawn: &'all [Table],
    of_tables: Vec<Option<Base>>,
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
        Self { plan, cell_index, drawn, of_tables: of_tables.collect() }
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

    /// Whether a cell passes the guard beside its base; one that failed its gate counts as its threshold. `None` for a cell
    /// that has no base.
    pub(super) fn leaves_a_quorum(&self, of: CellId) -> Option<bool> {
        let (at, cell) = self.cell_index.place(of);
        let base = self.of_tables[at]?;
        let whole = base.first + cell % base.groups;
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
