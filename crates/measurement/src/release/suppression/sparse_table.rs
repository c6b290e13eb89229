//! The sparse table rule: a mostly hidden table in which two kinds of sums cross is not published at all.
//!
//! Hidden cells that lie in two kinds of published sums cannot be certified as safe, so the sums would be suppressed.
//! Instead the whole finer table is dropped, as if the policy did not have it. The decision uses only released numbers.
//! Proof: ../../release.md.

use crate::release::Table;
use crate::release::structure::cell_index::CellIndex;
use planning::plan::{Subtraction, untied};

/// With so much noise, crossing sums are left alone, and so cost no other table its cells. The audit still reviews them.
const NOISY_FLOORS: f64 = 1.8;

/// Whether each table is kept in the lattice; non-nested tables are not.
pub(in crate::release) fn kept(index: &CellIndex<'_>, tables: &[Table]) -> Vec<bool> {
    let mut kept: Vec<bool> = index.tables.iter().map(|it| !it.0.is_non_nested(it.1)).collect();
    let is_noisy = |table: &Table| {
        let sigma = table.mechanism.ordinary().variance.to_f64().sqrt();
        sigma >= NOISY_FLOORS * f64::from(index.plan.floor.people())
    };
    // A long list of sites always has more small ones than large ones.
    let mut on_rows = tables.iter().zip(&index.tables).filter(|(_, (_, table))| table.rows);
    if index.plan.view.is_of_web()
        && index.plan.rules.subtraction == Subtraction::RangeOrNoise
        && on_rows.all(|(table, _)| is_noisy(table))
    {
        return kept;
    }
    while let Some(fewer) = without_sparsest(index, tables, &kept, |shown, all| 2 * shown < all) {
        kept = fewer;
    }
    kept
}

/// The `kept` tables without one more that is crossed and has any hidden cell.
pub(in crate::release) fn without_a_crossed(
    index: &CellIndex<'_>,
    tables: &[Table],
    kept: &[bool],
) -> Option<Vec<bool>> {
    without_sparsest(index, tables, kept, |shown, all| shown < all)
}

/// The people of all cells of some tables.
pub(in crate::release) fn people(tables: &[Table]) -> u64 {
    tables.iter().flat_map(|table| &table.cells).map(|(_, people)| people).sum()
}

/// Whether suppression took over a fifth of the people of any table that is not left out.
pub(in crate::release) fn lost_much(drawn: &[Table], published: &[Table]) -> bool {
    let mut tables = drawn.chunks(1).zip(published.chunks(1));
    tables.any(|(before, after)| !after[0].is_left_out && 5 * people(after) < 4 * people(before))
}

/// Drops the first crossed table that `is_sparse` by the cells that it shows, of all whose sums are shown, if the
/// others can be protected without it.
fn without_sparsest(
    index: &CellIndex<'_>,
    tables: &[Table],
    kept: &[bool],
    is_sparse: fn(usize, usize) -> bool,
) -> Option<Vec<bool>> {
    let places: Vec<usize> = (0..kept.len()).filter(|it| kept[*it]).collect();
    let partitions = index.only(&index.plan.only(kept), kept).partitions();
    (0..places.len()).find_map(|at| {
        let (mut wholes, mut all, mut some) = (0, 0, 0);
        for own in partitions.iter().filter(|it| it.tables[1] == at) {
            let [totals, parts] = own.tables.map(|it| &tables[places[it]]);
            let around = parts.cells.iter().filter_map(|it| own.nesting.whole_of(it.0));
            wholes += 1;
            all += totals.cells.iter().map(|it| own.nesting.count_of(it.0)).sum::<usize>();
            some += around.filter(|it| totals.people(*it).is_some()).count();
        }
        let mut without = kept.to_vec();
        without[places[at]] = false;
        let sparse = wholes > 1 && is_sparse(some, all);
        (sparse && untied(&index.plan.only(&without).families).is_none()).then_some(without)
    })
}
