//! Pools the draws of a table with those of the answer that it tops up: post-processing of published numbers.
//!
//! Proof: ../../release.md, privacy consistency.md. Source: privacy model §15 (topping up).

use privacy::consistency::{Measured, pool};

use crate::release::Table;
use planning::plan::{Draws, TopUp};

/// Gives `table` every cell that either measurement published, with its pooled figure; returns all draws.
pub(in crate::release) fn add(table: &mut Table, earlier: &TopUp) -> Draws {
    let mut draws = earlier.draws.clone();
    for &(cell, noisy) in &table.cells {
        draws.0.entry(cell).or_default().push(Measured { noisy, gate: table.mechanism.gate(cell) });
    }
    let pooled = draws.0.iter().filter_map(|(cell, own)| Some((*cell, pool(own)?)));
    (table.cells, table.figures) = pooled.map(|(cell, it)| ((cell, it.people), it)).unzip();
    draws
}
