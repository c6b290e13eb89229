//! Quantiles of the lengths of rows: each published cell's rows are drawn by bins of length, as clipped sums.
//!
//! Of 300 stays of up to 30 minutes, 400 of 35 to 45 and 300 longer ones, the median is the 200th of the second bin: 40
//! minutes. Its interval has all bins that the noise and the clipping leave possible. The bins are discarded here.
//! Proof: ../../release.md, privacy clipped_sum.md. Source: privacy model §3 (quantiles).

use error::{Code, Error, Result};
use planning::plan::{Marginal, PrivatePlan, Quantiles};
use privacy::{ClippedSum, Entropy, Percent, QuantileBins};
use publication::View;
use support::float;

use super::sums::{Gates, not_drawn};
use crate::count::Bounded;
use crate::release::no_randomness;

/// The minutes between two possible lengths of a view's rows. A stay fills whole steps, but a trip's time follows from its way.
fn step_of(view: View) -> u64 {
    if matches!(view, View::Stay | View::ZonePresence) { stays::STEP_MINUTES.into() } else { 1 }
}

/// The quantiles of one table, with all that they are drawn from.
pub(in crate::release) struct RowQuantiles<'all> {
    pub plan: &'all PrivatePlan,
    pub marginal: &'all Marginal,
    pub quantiles: &'all Quantiles,
    pub gates: &'all Gates,
    pub counts: &'all Bounded,
}

impl RowQuantiles<'_> {
    /// The minutes at each share, for each published cell; none where fewer people than the floor may have all its rows.
    /// That also covers a cell which an earlier answer published, and which has lost people since.
    pub fn draw(
        &self,
        cells: &[(u64, u64)],
        entropy: &mut dyn Entropy,
    ) -> Result<Vec<Option<[QuantileBins; Percent::GRID.len()]>>> {
        let Self { plan, marginal, counts, .. } = self;
        let Some((first_cell, _)) = cells.first() else { return Ok(Vec::new()) };
        let gate = |cell: &u64| {
            let closed = || Error::fault(Code::F03, "rows of a cell that is not published");
            self.gates.get(cell).ok_or_else(closed)
        };
        let (edges, first_bin) = (self.quantiles.edges, marginal.sums.len());
        let mechanism = plan.clipped_sum(marginal, &plan.rows_in_bins(self.quantiles))?;
        let people: Vec<u64> = counts.by_class(first_bin, counts.len()).collect();
        // A total of n bins has √n times the noise of a sum, like the sum of a cell that is so much smaller.
        let noise_factor = float(edges.len()).sqrt();
        let share = ClippedSum::typical_share(float(cells.len()));
        let bound =
            mechanism.bound(gate(first_cell)?.gate(), &people, share / noise_factor, entropy);
        let bound = bound.map_err(no_randomness)?;
        let histogram = Histogram {
            edges,
            step: step_of(plan.view),
            sigma: noise_factor
                * mechanism.sigma(bound.class).map_err(|it| not_drawn(it.into()))?,
            clipped: bound.taken_at_most(),
        };
        let of_cell = |(cell, _): &(u64, u64)| {
            let at = usize::try_from(*cell).unwrap_or(usize::MAX);
            let bins: Vec<Vec<u64>> = (0..edges.len())
                .map(|bin| counts.by_class(first_bin + bin, at).collect())
                .collect();
            let rows =
                mechanism.release_bins(gate(cell)?.gate(), bound, &bins, plan.floor, entropy);
            Ok(rows
                .map_err(not_drawn)?
                .map(|rows| Percent::GRID.map(|it| histogram.quantile(&rows, it))))
        };
        cells.iter().map(of_cell).collect()
    }
}

/// How the noisy bins of a table are read.
struct Histogram {
    edges: &'static [u64],
    /// The minutes between two possible lengths.
    step: u64,
    /// The noise of all bins of a cell together.
    sigma: f64,
    /// The share of all rows that clipping may have taken.
    clipped: f64,
}

impl Histogram {
    fn quantile(&self, rows: &[f64], percent: Percent) -> QuantileBins {
        let (share, all) = (f64::from(percent.get()) / 100.0, rows.iter().sum::<f64>());
        let up_to = |bin: usize| rows[..=bin].iter().sum::<f64>();
        let last = rows.len() - 1;
        let reaching = |rank: f64| (0..last).find(|bin| up_to(*bin) >= rank).unwrap_or(last);
        // As for people (binned_quantile.md), and the clipped rows may all lie on one side.
        let doubt = (1.96 * self.sigma + self.clipped * all) * share.max(1.0 - share);
        let (rank, bin) = (share * all, reaching(share * all));
        let high = (0..last).rfind(|bin| up_to(*bin) < rank + doubt).map_or(0, |it| it + 1);
        // The lengths within a bin are taken to be equally frequent.
        let lengths = self.lengths(bin);
        let before = (rank - up_to(bin) + rows[bin]) / rows[bin] * float(lengths.len());
        let within = (1..lengths.len()).take_while(|at| float(*at) < before).count();
        let minutes = |length: u64| usize::try_from(length).unwrap_or(usize::MAX);
        QuantileBins {
            value: minutes(lengths[within]),
            low: minutes(self.lengths(reaching(rank - doubt))[0]),
            high: minutes(self.edges[high]),
        }
    }

    /// The possible lengths of a bin, ascending.
    fn lengths(&self, bin: usize) -> Vec<u64> {
        let first = bin.checked_sub(1).map_or(1, |before| self.edges[before] + 1);
        (first..self.edges[bin]).filter(|it| it % self.step == 0).chain([self.edges[bin]]).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_interval_holds_every_length_that_its_bin_may_have() {
        let interval = |view| {
            let histogram =
                Histogram { edges: &[30, 40, 60], step: step_of(view), sigma: 1.0, clipped: 0.0 };
            let median = histogram.quantile(&[0.0, 1_000.0, 0.0], Percent::HALF);
            (median.low, median.high)
        };
        assert_eq!([View::Trip, View::Stay].map(interval), [(31, 40), (35, 40)]);
    }
}
