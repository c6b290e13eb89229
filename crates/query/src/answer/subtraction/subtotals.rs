//! Keeps a hidden part from coming back through the subtotals of its own column.
//!
//! Under `ROLLUP (district)`, the women of one district are all women less those of the other districts. So the women of
//! a second district are hidden too: the smallest count that passed the guard. Subtotals that hold both stay, and every
//! other cell goes that may share people with either. Proof: ../../analyse/parts.md.

use std::cmp::Reverse;
use std::collections::{BTreeSet, HashMap, HashSet};

use datafusion::common::ScalarValue;

use super::measured::MeasuredCell;
use crate::answer::Rows;

/// What the differences of its row say about a cell; a later verdict overrules an earlier one.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Verdict {
    /// It is a part in none.
    Untested,
    /// Each leaves a quorum.
    Passed,
    Hidden,
}

/// The positions of all cells of one question that must go.
pub fn cells_to_hide(
    cells: &[MeasuredCell<'_>],
    verdicts: &[Verdict],
    rows: &Rows,
) -> BTreeSet<usize> {
    let mut hidden: BTreeSet<usize> =
        (0..cells.len()).filter(|at| verdicts[*at] == Verdict::Hidden).collect();
    let Some(any) = hidden.first() else { return hidden };
    let sets: Vec<&BTreeSet<usize>> =
        cells[*any].asked.layout.sets.iter().map(|(keys, _)| keys).collect();
    // The values of a cell's keys that another grouping set has too.
    let shared = |cell: usize, set: usize| -> Vec<&ScalarValue> {
        sets[cells[cell].set]
            .intersection(sets[set])
            .map(|key| rows.key(cells[cell].row, *key))
            .collect()
    };
    // The sets in which a cell has a subtotal, the finest first.
    let coarser = |cell: usize| {
        let own = cells[cell].set;
        let mut all: Vec<usize> =
            (0..sets.len()).filter(|it| *it != own && sets[*it].is_subset(sets[own])).collect();
        all.sort_by_key(|it| Reverse(sets[*it].len()));
        all
    };
    let mut shown: Vec<usize> = (0..cells.len()).filter(|at| !hidden.contains(at)).collect();
    shown.sort_by_key(|at| (Reverse(verdicts[*at]), cells[*at].people.value));
    let mut companions = HashMap::new();
    for &cell in &shown {
        for set in coarser(cell) {
            companions.entry((cells[cell].set, set, shared(cell, set))).or_insert(cell);
        }
    }
    let mut exposing = HashSet::new();
    for cell in hidden.clone() {
        let own = cells[cell].set;
        let mut subtotals = coarser(cell)
            .into_iter()
            .map(|set| (set, companions.get(&(own, set, shared(cell, set))).copied()));
        // A subtotal below which nothing is shown needs no companion: there is nothing to subtract from it.
        let safe = subtotals
            .find(|(_, companion)| companion.is_none_or(|it| verdicts[it] == Verdict::Passed));
        let companion = safe.and_then(|(_, companion)| companion);
        hidden.extend(companion);
        let holds_both =
            |set: usize| safe.is_some_and(|(subtotal, _)| sets[set].is_subset(sets[subtotal]));
        for set in (0..sets.len()).filter(|it| *it != own && !holds_both(*it)) {
            exposing
                .extend(companion.into_iter().chain([cell]).map(|it| (own, set, shared(it, set))));
        }
    }
    let exposes = |cell: &usize| {
        (0..sets.len()).any(|set| exposing.contains(&(set, cells[*cell].set, shared(*cell, set))))
    };
    hidden.extend(shown.into_iter().filter(exposes));
    hidden
}
