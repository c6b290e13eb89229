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
    squares(draws).div_ceil(2).isqrt() + 1
}

/// A total less some of its parts, as one draw with the noise of them all.
pub(super) fn rest(total: Draw, parts: &[Draw]) -> Draw {
    let taken: u64 = parts.iter().filter_map(|it| it.people).sum();
    let margin = squares(parts.iter().chain([&total])).isqrt() + 1;
    Draw { people: total.people.map(|it| it.saturating_sub(taken)), margin, ..total }
}

fn squares<'all>(draws: impl Iterator<Item = &'all Draw>) -> u64 {
    draws.fold(0, |sum, it| sum.saturating_add(it.margin.saturating_pow(2)))
}
