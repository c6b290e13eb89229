//! Quantiles of a measure over the people of published cells: drawn last, and only for cells that passed their gates.
//!
//! (1) All bins of a published cell are drawn, and none of any other cell. (2) The draw requires the cell's opened
//! gate. (3) The output is the quantiles at the shares of one public list, whichever was requested; the bin counts are
//! discarded here.
//! Proof: ../../release.md, privacy binned_quantile.md. Source: privacy model §3 (quantiles).

use error::Code;
use privacy::{BinnedQuantile, Entropy, Percent, QuantileBins};

use super::row_quantiles::RowQuantiles;
use super::sums::{Gates, not_drawn};
use crate::count::Bounded;
use crate::release::{Table, no_randomness};
use error::{Error, Result};
use planning::plan::{Opened, PrivatePlan, Quantiles};

/// The released quantiles of a table's cells.
#[derive(Clone, Debug)]
pub struct Ranked {
    /// What was asked for.
    pub quantiles: Quantiles,
    /// The mechanism that drew the bins.
    pub mechanism: BinnedQuantile,
    /// For each of the table's cells the quantile at each share of [`Percent::GRID`]; none where an earlier answer published the
    /// cell and its bins do not show that it still has a quorum. Quantiles of rows are in minutes, and not in bins.
    pub values: Vec<Option<[QuantileBins; Percent::GRID.len()]>>,
}

/// Draws the bins of the cells that remain in `tables`, and keeps their quantiles; `counts` are the exact ones.
///
/// # Errors
/// A fault when one of these cells did not pass its gate, or when the system's generator fails.
pub(in crate::release) fn draw(
    plan: &PrivatePlan,
    tables: &mut [Table],
    gates: &[Gates],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<()> {
    let all = plan.marginals().zip(tables).zip(gates).zip(counts);
    for ((((family, marginal), table), gates), counts) in all {
        let Some(quantiles) = &marginal.quantiles else { continue };
        let mechanism = plan.quantile_mechanism(family, marginal, quantiles)?;
        if quantiles.are_of_rows() {
            let of_rows = RowQuantiles { plan, marginal, quantiles, gates, counts };
            let values = of_rows.draw(&table.cells, entropy)?;
            table.quantiles = Some(Ranked { quantiles: quantiles.clone(), mechanism, values });
            continue;
        }
        let mut values = Vec::with_capacity(table.cells.len());
        for (cell, _) in &table.cells {
            let exact = usize::try_from(*cell).map_or_else(|_| Vec::new(), |at| counts.bins(at));
            let missing =
                || Error::fault(Code::F03, "quantiles of a cell that did not pass the threshold");
            let opened = gates.get(cell).ok_or_else(missing)?;
            let drawn = if table.mechanism.is_clipped() {
                let weight = table.mechanism.weight(*cell);
                mechanism.draw_clipped(opened.gate(), weight, &exact, entropy).map_err(not_drawn)?
            } else {
                mechanism.draw(opened.gate(), &exact, entropy).map_err(no_randomness)?
            };
            let has_quorum = !matches!(opened, Opened::Before(_)) || drawn.is_of_many(plan.floor);
            values.push(has_quorum.then(|| Percent::GRID.map(|it| drawn.quantile(it))));
        }
        table.quantiles = Some(Ranked { quantiles: quantiles.clone(), mechanism, values });
    }
    Ok(())
}

#[cfg(test)]
mod tests;
