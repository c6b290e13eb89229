//! The sparse table rule: a mostly hidden table in which two kinds of sums cross is not published at all.
//!
//! Hidden cells that lie in two kinds of published sums cannot be certified as safe, so the sums would be suppressed.
//! Instead the whole finer table is dropped, as if the policy did not have it. The decision uses only released numbers.
//! Proof: ../release.md.

use std::collections::BTreeSet;

use super::Table;
use super::cell_index::{CellIndex, Sum};
use planning::plan::{PrivatePlan, untied};

/// Some tables of a plan, and how they add up.
pub(super) struct Kept {
    /// For each table of the whole plan, in its order, whether it is among them.
    pub(super) stays: Vec<bool>,
    /// The plan of these tables alone.
    pub(super) plan: PrivatePlan,
    /// Every sum of that plan.
    pub(super) sums: Vec<Sum>,
}

impl Kept {
    fn new(whole: &PrivatePlan, stays: Vec<bool>) -> Self {
        let plan = whole.only(&stays);
        let sums = CellIndex::new(&plan).sums();
        Self { stays, plan, sums }
    }

    /// The position of each of these tables in the whole plan.
    pub(super) fn places(&self) -> Vec<usize> {
        (0..self.stays.len()).filter(|&it| self.stays[it]).collect()
    }
}

/// The tables of the lattice of `plan` that are kept; non-nested tables are not among them.
pub(super) fn kept(plan: &PrivatePlan, tables: &[Table]) -> Kept {
    let nested = plan.marginals().map(|(family, it)| !family.is_non_nested(it));
    let mut kept = Kept::new(plan, nested.collect());
    while let Some(goes) = sparsest(plan, tables, &kept) {
        kept.stays[goes] = false;
        kept = Kept::new(plan, kept.stays);
    }
    kept
}

/// The first crossed table that shows fewer than half of its cells where their sums are shown, if the
/// others can be protected without it.
fn sparsest(plan: &PrivatePlan, tables: &[Table], kept: &Kept) -> Option<usize> {
    let places = kept.places();
    let shown: Vec<Table> = places.iter().map(|&it| tables[it].clone()).collect();
    let cell_index = CellIndex::new(&kept.plan);
    let answers = cell_index.answers(&shown);
    (0..places.len()).find_map(|at| {
        let (mut wholes, mut all, mut some) = (BTreeSet::new(), 0, 0);
        let parts = kept.sums.iter().map(|it| &it.relation);
        let parts =
            parts.filter(|it| it.children.first().map(|it| cell_index.table(*it)) == Some(at));
        for relation in parts {
            wholes.insert(cell_index.table(relation.parent));
            if answers[relation.parent.0].is_some() {
                all += relation.children.len();
                some += relation.children.iter().filter(|it| answers[it.0].is_some()).count();
            }
        }
        let mut without = kept.stays.clone();
        without[places[at]] = false;
        let sparse = wholes.len() > 1 && 2 * some < all;
        (sparse && untied(&plan.only(&without).families).is_none()).then_some(places[at])
    })
}
