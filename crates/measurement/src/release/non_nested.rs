//! Tables by a non-nested geography, such as authorities that cut across districts: published only if they reveal
//! nothing new.
//!
//! (1) A cell of such a table is a sum of sectors. (2) The rest of a published total of the lattice is that total minus
//! its published sectors and subtotals; each unpublished sector is in the rest of the finest published total that
//! contains it. (3) The cell is kept if it holds all or none of every rest: its people then follow from what the
//! lattice publishes. (4) It is suppressed if it nearly equals one of its parts, or a cell that contains it. The
//! decision uses only numbers that passed their gates.
//! Proof: ../release.md.

use std::collections::{BTreeMap, BTreeSet};

use privacy::residual::{CellId, parts_to_suppress};
use publication::dimension::Dimension;

use super::Table;
use super::cell_index::CellIndex;
use planning::plan::{Family, Marginal, PrivatePlan};

/// Suppresses the unsafe cells of the non-nested tables; suppression of all other tables must be complete.
///
/// Returns how many cells were suppressed.
pub(super) fn withdraw(plan: &PrivatePlan, tables: &mut [Table]) -> usize {
    let cell_index = CellIndex::new(plan);
    let across: Vec<usize> = (0..)
        .zip(plan.marginals())
        .filter_map(|(at, (family, it))| family.is_non_nested(it).then_some(at))
        .collect();
    let cells = |tables: &[Table]| tables.iter().map(|it| it.cells.len()).sum::<usize>();
    let before = cells(tables);
    let new: Vec<_> = across.iter().map(|&at| says_more(plan, &cell_index, tables, at)).collect();
    for (at, new) in across.iter().zip(new) {
        tables[*at].cells.retain(|it| !new.contains(&it.0));
    }
    let failing = nearly_another(plan, &cell_index, tables, &across);
    for &at in &across {
        tables[at].cells.retain(|it| !failing.contains(&cell_index.cell(at, it.0)));
    }
    before - cells(tables)
}

/// The non-nested cells that differ by less than a quorum from one of their parts, or from a cell that contains them.
fn nearly_another(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    tables: &[Table],
    across: &[usize],
) -> BTreeSet<CellId> {
    let is_non_nested = |cell: CellId| across.contains(&cell_index.table(cell));
    let pairs = cell_index.pairs(tables).into_iter();
    pairs
        .filter(|(whole, part)| is_non_nested(whole.cell) || is_non_nested(part.cell))
        .filter(|pair| !parts_to_suppress([*pair], plan.floor).is_empty())
        .map(|(whole, part)| if is_non_nested(part.cell) { part.cell } else { whole.cell })
        .collect()
}

/// The cells of the table at `at` that do not follow from published cells of the lattice.
fn says_more(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    tables: &[Table],
    at: usize,
) -> BTreeSet<u64> {
    let all: Vec<(&Family, &Marginal)> = plan.marginals().collect();
    let (family, own) = all[at];
    let alike = |(of, it): &(&Family, &Marginal)| {
        std::ptr::eq(*of, family)
            && family.is_on_rows(it) == family.is_on_rows(own)
            && !family.is_non_nested(it)
            && groups(it) == groups(own)
    };
    let mut places: Vec<(usize, Dimension)> = (0..)
        .zip(&all)
        .filter(|it| alike(it.1))
        .filter_map(|(at, (_, it))| Some((at, it.by.iter().copied().find(|it| it.is_home())?)))
        .collect();
    // The finest first: nothing else lies inside it.
    let all_places: Vec<Dimension> = places.iter().map(|it| it.1).collect();
    places.sort_by_key(|it| all_places.iter().filter(|of| of.is_within(it.1)).count());
    let [(sectors, Dimension::Sector), wholes @ ..] = places.as_slice() else {
        return (0..plan.cells(family, own)).collect();
    };
    let around: Vec<(usize, Vec<u64>)> =
        wholes.iter().map(|it| (it.0, cell_index.lies_in(it.0, *sectors))).collect();
    let published = |table: usize, cell: u64| tables[table].people(cell).is_some();
    let (mut rests, mut new) = (BTreeMap::<_, BTreeSet<u64>>::new(), BTreeSet::new());
    for ((sector, at), &cell) in (0_u64..).zip(0_usize..).zip(&cell_index.lies_in(at, *sectors)) {
        if published(*sectors, sector) {
            continue;
        }
        let mut wholes = around.iter().filter_map(|(table, of)| Some((*table, *of.get(at)?)));
        match wholes.find(|it| published(it.0, it.1)) {
            Some(whole) => rests.entry(whole).or_default().insert(cell),
            None => new.insert(cell),
        };
    }
    new.extend(rests.into_values().filter(|it| it.len() > 1).flatten());
    new
}

/// The dimensions of a table other than the place of the home.
fn groups(table: &Marginal) -> BTreeSet<Dimension> {
    table.by.iter().copied().filter(|it| !it.is_home()).collect()
}
