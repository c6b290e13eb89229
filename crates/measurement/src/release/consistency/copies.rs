//! Cells that print what was drawn for another: the way back of a pair, and a level with the places of another level.
//!
//! Both are post-processing. Proof: ../../release.md.

use planning::plan::{Family, Marginal, PrivatePlan};
use publication::pools::Pools;

use crate::release::structure::cell_index::{narrow, wide};
use crate::release::{Summed, Table};

/// A printed cell, and the drawn one whose figures it has.
struct PrintedCell {
    cell: u64,
    /// A position among the published cells.
    source: usize,
    /// The sums are divided among so many cells.
    shared_by: u64,
}

/// Whether a table is not drawn, because it repeats another. Fixed prices say what to draw, so only allocated ones do this.
pub(in crate::release) fn is_repeated(
    plan: &PrivatePlan,
    family: &Family,
    table: &Marginal,
) -> bool {
    family.bias_spent().is_some() && family.original_of(table, &plan.codes).is_some()
}

/// Adds these cells, once everything is drawn.
pub(in crate::release) fn add(plan: &PrivatePlan, mut tables: &mut [Table]) {
    for family in &plan.families {
        let own;
        (own, tables) = tables.split_at_mut(family.marginals.len());
        for (at, table) in family.marginals.iter().enumerate() {
            if let Some(pools) = plan.pools_of(table) {
                own[at] = with_ways_back(&own[at], pools, plan.cells_of_slot(family));
            } else if is_repeated(plan, family, table)
                && let Some(original) = family.original_of(table, &plan.codes)
            {
                let (drawn, groups) = (&own[original.table], plan.cells_of(&table.by[1..]));
                let cells = drawn.cells.iter().enumerate().map(|(source, (cell, _))| {
                    let place = u64::from(original.places[narrow(cell / groups)]);
                    PrintedCell { cell: place * groups + cell % groups, source, shared_by: 1 }
                });
                own[at] = printed(drawn, cells.collect());
            }
        }
    }
}

/// Each direction of a pair gets the people of both, and half of their trips.
fn with_ways_back(drawn: &Table, pools: &Pools, width: u64) -> Table {
    let cells = drawn.cells.iter().enumerate().flat_map(|(source, &(cell, _))| {
        let back =
            pools.way_back(narrow(cell / width)).map(|slot| wide(slot) * width + cell % width);
        let shared_by = 1 + u64::from(back.is_some());
        back.into_iter().chain([cell]).map(move |cell| PrintedCell { cell, source, shared_by })
    });
    printed(drawn, cells.collect())
}

fn printed(drawn: &Table, mut cells: Vec<PrintedCell>) -> Table {
    cells.sort_unstable_by_key(|it| it.cell);
    let shared = |sum: &Summed| {
        let edges = |it: &PrintedCell| {
            sum.edges[it.source]
                .map(|(low, high)| (low / it.shared_by, high.div_ceil(it.shared_by)))
        };
        Summed {
            values: cells.iter().map(|it| sum.values[it.source] / it.shared_by).collect(),
            edges: cells.iter().map(edges).collect(),
            ..*sum
        }
    };
    let people = cells.iter().map(|it| {
        let (_, people) = drawn.cells[it.source];
        (it.cell, people)
    });
    Table {
        factors: cells.iter().filter_map(|it| drawn.factors.get(it.source).copied()).collect(),
        figures: cells.iter().map(|it| drawn.figures[it.source]).collect(),
        sums: drawn.sums.iter().map(shared).collect(),
        ..Table::drawn(drawn.mechanism.clone(), people.collect())
    }
}
