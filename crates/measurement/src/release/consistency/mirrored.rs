//! Gives each published pair of sites its other order. Only one is counted, so both have the same figure.
//! It copies released numbers, and reads nothing else.

use planning::plan::PrivatePlan;

use crate::release::Table;

pub(in crate::release) fn add(plan: &PrivatePlan, tables: &mut [Table]) {
    for ((family, _), table) in plan.marginals().zip(tables) {
        if !family.pairs_sites() {
            continue;
        }
        let sites = plan.cells_of(&family.rows).isqrt().max(1);
        // The position among the published cells from which each cell takes its numbers.
        let mut sources = std::collections::BTreeMap::new();
        for (position, (cell, _)) in table.cells.iter().enumerate() {
            let (first, second) = (cell / sites, cell % sites);
            if first <= second {
                sources.extend([(*cell, position), (second * sites + first, position)]);
            }
        }
        table.cells =
            sources.iter().map(|(cell, source)| (*cell, table.cells[*source].1)).collect();
        table.factors =
            sources.values().filter_map(|source| table.factors.get(*source).copied()).collect();
        table.figures =
            sources.values().filter_map(|source| table.figures.get(*source).copied()).collect();
    }
}
