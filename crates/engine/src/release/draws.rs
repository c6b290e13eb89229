//! Cells as they were drawn, for guards that add and subtract several of them.
//!
//! Proof: ../release.md. Source: privacy model §4 (derived-count guard).

use privacy::derived;
use privacy::residual::CellId;

use super::Table;
use super::cell_index::CellIndex;

/// A cell as it was drawn.
#[derive(Clone, Copy)]
pub(super) struct Draw {
    pub(super) id: CellId,
    /// Its noisy people, if it passed its gate.
    pub(super) people: Option<u64>,
    /// The guard's margin for two draws like its own.
    pub(super) margin: u64,
}

impl Draw {
    pub(super) fn of(cell_index: &CellIndex<'_>, drawn: &[Table], table: usize, cell: u64) -> Self {
        let variance = drawn[table].mechanism.gate(cell).variance;
        Self {
            id: cell_index.cell(table, cell),
            people: drawn[table].people(cell),
            margin: derived::margin(variance, variance),
        }
    }
}

/// The guard's margin for a sum or difference of independent draws, rounded up.
pub(super) fn margin<'all>(draws: impl Iterator<Item = &'all Draw>) -> u64 {
    let squares = draws.fold(0_u64, |sum, it| sum.saturating_add(it.margin.saturating_pow(2)));
    squares.div_ceil(2).isqrt() + 1
}
