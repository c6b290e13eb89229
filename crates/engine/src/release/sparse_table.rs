//! The sparse table rule: a mostly hidden table in which two kinds of sums cross is not published at all.
//!
//! Hidden cells that lie in two kinds of published sums cannot be certified as safe, so the sums would be suppressed.
//! Instead the whole finer table is dropped, as if the policy did not have it. The decision uses only released numbers.
//! Proof: ../release.md.

use std::collections::BTreeSet;

use super::Table;
use super::cell_index::CellIndex;
use crate::plan::{PrivatePlan, untied};

/// The tables of the lattice of `plan` that are kept, in plan order; non-nested tables are not among them.
pub(super) fn kept(plan: &PrivatePlan, tables: &[Table]) -> Vec<bool> {
    let mut kept: Vec<bool> =
        plan.marginals().map(|(family, it)| !family.is_non_nested(it)).collect();
    while let Some(goes) = sparsest(plan, tables, &kept) {
        kept[goes] = false;
    }
    kept
}

/// The first crossed table that shows fewer than half of its cells where their sums are shown, if the others can be
/// protected without it.
fn sparsest(plan: &PrivatePlan, tables: &[Table], kept: &[bool]) -> Option<usize> {
    let own = plan.only(kept);
    let places: Vec<usize> = (0..kept.len()).filter(|&it| kept[it]).collect();
    let shown: Vec<Table> = places.iter().map(|&it| tables[it].clone()).collect();
    let cell_index = CellIndex::new(&own);
    let (sums, answers) = (cell_index.sums(), cell_index.answers(&shown));
    (0..places.len()).find_map(|at| {
        let (mut wholes, mut all, mut some) = (BTreeSet::new(), 0, 0);
        let parts = sums.iter().map(|it| &it.relation);
        let parts =
            parts.filter(|it| it.children.first().map(|it| cell_index.table(*it)) == Some(at));
        for relation in parts {
            wholes.insert(cell_index.table(relation.parent));
            if answers[relation.parent.0].is_some() {
                all += relation.children.len();
                some += relation.children.iter().filter(|it| answers[it.0].is_some()).count();
            }
        }
        let mut without = kept.to_vec();
        without[places[at]] = false;
        let sparse = wholes.len() > 1 && 2 * some < all;
        (sparse && untied(&plan.only(&without).families).is_none()).then_some(places[at])
    })
}
