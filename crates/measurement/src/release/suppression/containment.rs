//! The guard of declared containments: a part that is nearly its whole would say what nearly everybody there does.
//!
//! The combinations of a list have nobody in common; if together they are nearly everybody, their total goes instead, so that
//! a hidden combination is always a small one. Unclipped people are guarded through their clipped twin, and so are shown
//! only with it. Proof: ../../release.md. Source: privacy model §4.

use error::Result;
use privacy::residual::CellId;
use publication::dimension::Dimension;

use super::guard::{Drawn, Guard, Stays};
use crate::release::structure::cell_index::wide;
use crate::release::structure::declared::is_unclipped;

pub(in crate::release) struct Containment<'all>(pub(in crate::release) &'all Drawn<'all>);

impl Guard for Containment<'_> {
    fn at_once(&self) -> Vec<CellId> {
        let (drawn, index) = (self.0, self.0.index);
        let pairs = index.containments(drawn.tables).into_iter();
        let mut cells: Vec<CellId> =
            pairs.filter(|it| !drawn.are_apart(it.0, it.1)).map(|it| it.1).collect();
        for (at, (family, table)) in index.tables.iter().enumerate() {
            let is_clipped = family.marginals.iter().any(|it| it.weights.is_some());
            if is_clipped && is_unclipped(family, table) && index.twins().all(|it| it[1] != at) {
                cells.extend(drawn.shown(at));
            }
            if table.rows && family.rows.contains(&Dimension::Combination) {
                cells.extend(self.exhausted(at));
            }
        }
        cells
    }

    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        let index = self.0.index;
        let both = index.twins().flat_map(|[one, other]| [[one, other], [other, one]]);
        let alone = both.flat_map(|[own, twin]| {
            self.0.shown(own).filter(move |it| !stays(&index.cell(twin, index.place(*it).1)))
        });
        Ok(alone.filter(stays).collect())
    }
}

impl Containment<'_> {
    /// The total of a table of combinations, if the shown ones of some list leave too few of it.
    fn exhausted(&self, table: usize) -> Option<CellId> {
        let (drawn, codes) = (self.0, &self.0.index.plan.codes);
        let total = drawn.draw(table, wide(codes.any(Dimension::Combination)?));
        let all = total.people?;
        let leaves_few = codes.named().combinations().any(|cells| {
            let parts = cells.map(|it| drawn.index.cell(table, wide(it)));
            let (parts, people): (Vec<_>, Vec<_>) =
                parts.filter_map(|it| Some((it, drawn.people(it)?))).unzip();
            // The margin of two draws, times at least √(draws / 2).
            let margin = total.margin.saturating_mul(wide(parts.len() / 2).isqrt() + 1);
            !drawn.judge.leaves(all, people.iter().sum(), margin)
                && !drawn.judge.is_noisy([total.id], parts)
        });
        leaves_few.then_some(total.id)
    }
}
