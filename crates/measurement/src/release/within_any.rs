//! The guard of tables whose totals are their own cells, labelled `any`.
//!
//! A part that is nearly its total would say what nearly everybody in that total does, and is suppressed. The
//! combinations of a list have nobody in common; if together they are nearly everybody, their total is suppressed
//! instead, so that a hidden combination is always a small one. The decision uses only numbers that passed their gates.
//! Proof: ../release.md. Source: privacy model §4.

use privacy::derived;
use privacy::residual::{CellId, Part, parts_to_suppress};
use publication::dimension::Dimension;

use super::Table;
use super::cell_index::CellIndex;
use planning::plan::PrivatePlan;

/// The shown cells that fail the guard.
pub(super) fn cells(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    shown: &[Table],
) -> Vec<CellId> {
    let mut cells = Vec::new();
    for (at, ((family, marginal), table)) in plan.marginals().zip(shown).enumerate() {
        let dimensions = PrivatePlan::dimensions(family, marginal);
        for (place, &dimension) in dimensions.iter().enumerate() {
            let Some(any) = plan.codes.any(dimension).map(wide) else { continue };
            if dimension == Dimension::Combination {
                cells.extend(leaves_few(plan, table, any).then(|| cell_index.cell(at, any)));
                continue;
            }
            let stride = plan.cells_of(&dimensions[place + 1..]).max(1);
            let part = |cell: u64, noisy: u64| Part {
                cell: cell_index.cell(at, cell),
                noisy,
                variance: table.mechanism.gate(cell).variance,
            };
            let pairs = table.cells.iter().filter_map(|&(cell, noisy)| {
                let whole = cell + (any - cell / stride % (any + 1)) * stride;
                let people = table.people(whole).filter(|_| whole != cell)?;
                Some((part(whole, people), part(cell, noisy + table.mechanism.cut())))
            });
            cells.extend(parts_to_suppress(pairs, plan.floor));
        }
    }
    cells
}

/// Whether the total in the cell `any` is shown, and the shown combinations of some list leave too few of it.
fn leaves_few(plan: &PrivatePlan, table: &Table, any: u64) -> bool {
    let Some(all) = table.people(any) else { return false };
    let variance = table.mechanism.gate(any).variance;
    plan.codes.named().combinations().any(|cells| {
        let parts: Vec<u64> = cells.filter_map(|it| table.people(wide(it))).collect();
        // The margin of two draws, times at least √(draws / 2).
        let times = wide(parts.len() / 2).isqrt() + 1;
        let margin = derived::margin(variance, variance).saturating_mul(times);
        !derived::share_allowed(all, parts.iter().sum(), plan.floor, margin)
    })
}

fn wide(number: usize) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}
