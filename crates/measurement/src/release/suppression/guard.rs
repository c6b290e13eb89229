//! What all guards share: one interface, the cells as they were drawn, and one test of a difference.
//!
//! A guard names cells that must go, from numbers that passed their gates and from public lists.
//! Proof: ../../release.md. Source: privacy model §4, §6.

use std::cell::RefCell;
use std::collections::BTreeMap;

use error::Result;
use privacy::consistency::Gate;
use privacy::residual::CellId;
use privacy::{Floor, derived};

use super::audit::{Audit, Term};
use crate::release::Table;
use crate::release::structure::cell_index::CellIndex;

/// Whether a cell passed its gate and has not been withdrawn.
pub(in crate::release) type Stays<'own> = &'own dyn Fn(&CellId) -> bool;

/// A rule against differences of published cells that may be a small group.
pub(in crate::release) trait Guard {
    /// The cells that must go whichever others do.
    fn at_once(&self) -> Vec<CellId> {
        Vec::new()
    }

    /// The cells that must go next, given those that stay.
    fn further(&self, _: Stays<'_>) -> Result<Vec<CellId>> {
        Ok(Vec::new())
    }
}

/// Decides whether a difference may be known.
#[derive(Clone, Copy)]
pub(in crate::release) struct Judge<'all> {
    pub(in crate::release) floor: Floor,
    /// The noise of all that passed its gates, if the plan leaves noisy differences alone.
    pub(in crate::release) audit: Option<&'all Audit<'all>>,
}

/// The tables of a plan as they were drawn.
pub(in crate::release) struct Drawn<'all> {
    pub(in crate::release) index: &'all CellIndex<'all>,
    pub(in crate::release) tables: &'all [Table],
    pub(in crate::release) judge: Judge<'all>,
    /// By the fractions of two variances: they are few, and a margin takes long.
    margins: RefCell<BTreeMap<[(u128, u128); 2], u64>>,
}

/// A cell as it was drawn.
#[derive(Clone, Copy)]
pub(in crate::release) struct Draw {
    pub(in crate::release) id: CellId,
    /// Its noisy people, if it passed its gate.
    pub(in crate::release) people: Option<u64>,
    /// The guard's margin for two draws like its own.
    pub(in crate::release) margin: u64,
}

impl Judge<'_> {
    #[cfg(test)]
    pub(in crate::release) const BY_RANGE: Self = Self { floor: Floor::QUORUM, audit: None };

    /// Whether `all` exceeds `less` by a quorum and the margin.
    pub(in crate::release) fn leaves(self, all: u64, less: u64, margin: u64) -> bool {
        derived::share_allowed(all, less, self.floor, margin)
    }

    /// Whether some cells less others may be left alone for their noise.
    pub(in crate::release) fn is_noisy(
        self,
        added: impl IntoIterator<Item = CellId>,
        taken: impl IntoIterator<Item = CellId>,
    ) -> bool {
        let terms = added.into_iter().map(|it| (it, 1.0));
        let terms = terms.chain(taken.into_iter().map(|it| (it, -1.0)));
        self.audit.is_some_and(|it| it.leaves_alone(&terms.collect::<Vec<Term>>()))
    }
}

impl<'all> Drawn<'all> {
    pub(in crate::release) fn new(
        index: &'all CellIndex<'all>,
        tables: &'all [Table],
        audit: Option<&'all Audit<'all>>,
    ) -> Self {
        let judge = Judge { floor: index.plan.floor, audit };
        Self { index, tables, judge, margins: RefCell::default() }
    }

    /// The cells of a table that passed their gates.
    pub(in crate::release) fn shown(&self, table: usize) -> impl Iterator<Item = CellId> {
        self.tables[table].cells.iter().map(move |it| self.index.cell(table, it.0))
    }

    pub(in crate::release) fn people(&self, id: CellId) -> Option<u64> {
        let (table, cell) = self.index.place(id);
        self.tables[table].people(cell)
    }

    pub(in crate::release) fn gate(&self, id: CellId) -> Gate {
        let (table, cell) = self.index.place(id);
        self.tables[table].mechanism.gate(cell)
    }

    /// How much more a number may have been before it was cut to whole people.
    pub(in crate::release) fn cut(&self, id: CellId) -> u64 {
        self.tables[self.index.place(id).0].mechanism.cut()
    }

    pub(in crate::release) fn draw(&self, table: usize, cell: u64) -> Draw {
        self.of(self.index.cell(table, cell))
    }

    pub(in crate::release) fn of(&self, id: CellId) -> Draw {
        Draw { id, people: self.people(id), margin: self.margin([id, id]) }
    }

    fn margin(&self, both: [CellId; 2]) -> u64 {
        let both = both.map(|it| self.gate(it).variance);
        let key = both.map(|it| (it.numerator(), it.denominator()));
        *self.margins.borrow_mut().entry(key).or_insert_with(|| derived::margin(both[0], both[1]))
    }

    /// Whether `whole` passed its gate and exceeds `part` by a quorum. A part that failed its gate counts as its
    /// threshold; `more` says what cutting and clipping may have taken of it.
    pub(in crate::release) fn exceeds(
        &self,
        whole: CellId,
        part: CellId,
        more: impl Fn(u64) -> u64,
    ) -> bool {
        let less = self.people(part).unwrap_or_else(|| self.gate(part).threshold);
        let less = less + self.cut(part) * more(less);
        self.people(whole).is_some_and(|it| self.judge.leaves(it, less, self.margin([whole, part])))
    }

    /// Whether a whole less a part of the same family may be known.
    pub(in crate::release) fn are_apart(&self, whole: CellId, part: CellId) -> bool {
        self.exceeds(whole, part, |_| 1) || self.judge.is_noisy([whole], [part])
    }
}

/// The guard's margin for a sum or difference of independent draws, rounded up.
pub(in crate::release) fn margin<'all>(draws: impl Iterator<Item = &'all Draw>) -> u64 {
    squares(draws).div_ceil(2).isqrt() + 1
}

pub(in crate::release) fn squares<'all>(draws: impl Iterator<Item = &'all Draw>) -> u64 {
    draws.fold(0, |sum, it| sum.saturating_add(it.margin.saturating_pow(2)))
}

pub(in crate::release) fn ids<'all>(draws: impl IntoIterator<Item = &'all Draw>) -> Vec<CellId> {
    draws.into_iter().map(|it| it.id).collect()
}

/// The smallest of some draws that stays.
pub(in crate::release) fn smallest<'all>(
    draws: impl IntoIterator<Item = &'all Draw>,
    stays: Stays<'_>,
) -> Option<CellId> {
    draws.into_iter().filter(|it| stays(&it.id)).min_by_key(|it| it.people).map(|it| it.id)
}
