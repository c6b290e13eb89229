//! The guard of hidden parts against their bases.
//!
//! A site's people in one age band are at most that band's base. If a published total has only hidden parts that are nearly
//! their bases, the total pins them from below and the bases from above. So one hidden part must be known to leave a quorum
//! of its base, or a further part is hidden. A published part also bounds its hidden base from below: such parts together must
//! leave a quorum of the total of these bases. Proof: ../../release.md. Source: privacy model §4, §6.

use std::collections::BTreeMap;

use error::Result;
use privacy::residual::{CellId, Relation};
use publication::dimension::Dimension;

use super::guard::{self, Draw, Drawn, Guard, Stays};
use crate::release::structure::cell_index::wide;
use crate::release::structure::declared::{Kind, Sum};

/// The tables of a plan as they were drawn, with their bases.
pub(in crate::release) struct Bases<'all> {
    drawn: &'all Drawn<'all>,
    sums: &'all [Sum],
    /// For each table: the base of its first group, and how many groups there are.
    of_tables: Vec<Option<(CellId, u64)>>,
    /// For each base that failed its gate: its parts that passed theirs.
    above_failed: BTreeMap<CellId, Vec<Draw>>,
}

impl Guard for Bases<'_> {
    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        let sums = self.sums.iter().filter(|it| it.kind == Kind::Nested).map(|it| &it.relation);
        let sums = sums.filter(|it| stays(&it.parent));
        Ok(sums
            .flat_map(|it| [self.pinned(it, stays), self.bounding(it, stays)])
            .flatten()
            .collect())
    }
}

impl<'all> Bases<'all> {
    pub(in crate::release) fn new(drawn: &'all Drawn<'all>, sums: &'all [Sum]) -> Self {
        let (index, plan) = (drawn.index, drawn.index.plan);
        let of_tables = index.tables.iter().enumerate().map(|(at, (family, own))| {
            let groups = plan.cells_of(&own.by).max(1);
            if let (Some(any), [Dimension::List]) =
                (plan.codes.any(Dimension::List), &family.rows[..])
            {
                return Some((index.cell(at, wide(any) * groups), groups));
            }
            let base = index.tables.iter().position(|(of, it)| {
                std::ptr::eq(*of, *family)
                    && it.by == own.by
                    && !of.is_on_rows(it)
                    && of.contains(it, own)
            });
            base.filter(|_| family.is_on_rows(own)).map(|it| (index.cell(it, 0), groups))
        });
        let mut own =
            Self { drawn, sums, of_tables: of_tables.collect(), above_failed: BTreeMap::new() };
        for part in (0..index.tables.len()).flat_map(|it| drawn.shown(it)) {
            if let Some(base) = own.base(part).filter(|it| drawn.people(*it).is_none()) {
                own.above_failed.entry(base).or_default().push(drawn.of(part));
            }
        }
        own
    }

    fn base(&self, of: CellId) -> Option<CellId> {
        let (table, cell) = self.drawn.index.place(of);
        let (first, groups) = self.of_tables[table]?;
        Some(CellId(first.0 + usize::try_from(cell % groups).ok()?)).filter(|it| *it != of)
    }

    /// Whether a cell passes the guard beside its base; `None` for a cell that has no base.
    pub(in crate::release) fn leaves_a_quorum(&self, of: CellId) -> Option<bool> {
        Some(self.drawn.are_apart(self.base(of)?, of))
    }

    /// The smallest published part of a total, if none of its hidden parts is known to leave a quorum of its base.
    fn pinned(&self, sum: &Relation, stays: Stays<'_>) -> Option<CellId> {
        let (shown, hidden): (Vec<CellId>, Vec<CellId>) =
            sum.children.iter().partition(|it| stays(it));
        let is_pinned =
            !hidden.is_empty() && hidden.iter().all(|it| self.leaves_a_quorum(*it) == Some(false));
        shown.into_iter().filter(|_| is_pinned).min_by_key(|it| self.drawn.people(*it))
    }

    /// The smallest of the published parts that bound the hidden bases of a total, if they may leave less than a quorum of it.
    fn bounding(&self, sum: &Relation, stays: Stays<'_>) -> Option<CellId> {
        let largest = |base: &CellId| {
            let parts = self.above_failed.get(base)?.iter().filter(|it| stays(&it.id));
            let margin = parts.clone().map(|it| it.margin).max()?;
            parts.max_by_key(|it| it.people).map(|it| Draw { margin, ..*it })
        };
        let (drawn, judge) = (self.drawn, self.drawn.judge);
        let parts: Vec<Draw> = sum.children.iter().filter_map(largest).collect();
        let smallest = guard::smallest(&parts, stays)?;
        let (shown, hidden): (Vec<Draw>, Vec<Draw>) =
            sum.children.iter().map(|it| drawn.of(*it)).partition(|it| stays(&it.id));
        let (total, taken) = (drawn.of(sum.parent), || shown.iter().chain(&parts));
        let less = taken().filter_map(|it| Some(it.people? + drawn.cut(it.id))).sum();
        // A base that passed its gate was tried with each of its parts, and keeps a quorum of its own.
        let leaves_enough = hidden.iter().any(|it| it.people.is_some())
            || judge.leaves(total.people?, less, guard::margin(taken().chain([&total])))
            || judge.is_noisy([total.id], guard::ids(taken()));
        (!leaves_enough).then_some(smallest)
    }
}
