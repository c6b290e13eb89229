//! Sums of a measure over the people of published cells: drawn last, and only for cells that passed their gates.
//!
//! (1) Only a published cell gets a sum, so nothing is drawn for a suppressed one. (2) The draw requires the cell's
//! opened gate. (3) Each person contributes up to a cap, if one is known in advance; otherwise the distribution of
//! people's totals is drawn first, and people far above it are clipped. (4) The result is clamped at zero.
//! Where suppression relies on noise, the bounds of (3) are drawn before it, since they decide the noise of sums.
//! Proof: ../../release.md, privacy clamped_sum.md and clipped_sum.md. Source: privacy model §3 (sums), §14.

use std::collections::BTreeMap;

use error::Code;
use privacy::derived::{least_of_many, sum_is_of_many};
use privacy::{
    AmountBound, CellLimit, ClampedSum, ClippedSum, Entropy, NoisySum, RelativeWeight, Rho,
    SUM_BITS, WeightedSum, WeightedSumError,
};
use publication::dimension::Dimension;
use publication::{Measure, View};

use crate::count::Bounded;
use crate::count::headcount::UNSEEN_COMMUTERS_MAX;
use crate::count::weighting::whole;
use crate::release::structure::heads::units_of_head;
use crate::release::{Table, no_randomness};
use error::{Error, Result};
use planning::plan::{Family, Marginal, Opened, PrivatePlan, Sum};
use support::float;

const Z95: f64 = 1.96;

/// The gates of one table that opened, by cell.
pub(in crate::release) type Gates = BTreeMap<u64, Opened>;

/// A released sum of a table's cells.
#[derive(Clone, Debug)]
pub struct Summed {
    /// What is summed.
    pub measure: Measure,
    /// The standard deviation of an ordinary cell's noise, in units of the measure.
    pub sigma: f64,
    /// What people were clipped to, where that was measured.
    pub bound: Option<AmountBound>,
    /// One noisy value for each of the table's cells, clamped at zero.
    pub values: Vec<u64>,
    /// The 95 % interval of each value, in units of the measure; none where one person may hold a fiftieth of it
    /// (privacy model §4, dominance).
    pub edges: Vec<Option<(u64, u64)>>,
}

/// Gives each table its sums without values: their noise, and the bounds that it follows from.
///
/// # Errors
/// A fault when the system's generator fails.
pub(in crate::release) fn measure_noise(
    plan: &PrivatePlan,
    tables: &mut [Table],
    gates: &[Gates],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<()> {
    replace_each(plan, tables, gates, counts, |of| of.noise(entropy))
}

/// Draws the sums of the cells that remain in `tables`; `counts` are the exact ones.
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
    replace_each(plan, tables, gates, counts, |of| {
        let noise = of.noise(entropy)?;
        if of.is_by_one_factor() {
            of.by_one_factor(&noise, entropy)
        } else if of.sum.cap.is_some() {
            of.capped(&noise, entropy)
        } else {
            of.clipped(noise, entropy)
        }
    })
}

fn replace_each(
    plan: &PrivatePlan,
    tables: &mut [Table],
    gates: &[Gates],
    counts: &[Bounded],
    mut summed: impl FnMut(&Of<'_>) -> Result<Summed>,
) -> Result<()> {
    let all = plan.marginals().zip(tables).zip(gates).zip(counts);
    for ((((family, marginal), table), gates), counts) in all {
        let least_variance = plan.least_variance_of_sums(family, marginal)?;
        let sums = marginal.sums.iter().enumerate().map(|(which, sum)| {
            summed(&Of { plan, family, marginal, table, gates, counts, which, sum, least_variance })
        });
        table.sums = sums.collect::<Result<_>>()?;
    }
    Ok(())
}

/// A sum of a table, with all that it is drawn from.
struct Of<'all> {
    plan: &'all PrivatePlan,
    family: &'all Family,
    marginal: &'all Marginal,
    table: &'all Table,
    gates: &'all Gates,
    counts: &'all Bounded,
    which: usize,
    sum: &'all Sum,
    /// In squares of people.
    least_variance: u64,
}

impl Of<'_> {
    fn gate(&self, cell: u64) -> Result<&Opened> {
        let missing = || Error::fault(Code::F03, "a sum of a cell that did not pass the threshold");
        self.gates.get(&cell).ok_or_else(missing)
    }

    /// The sum without values. Its bound is drawn once, using any opened gate of the table.
    fn noise(&self, entropy: &mut dyn Entropy) -> Result<Summed> {
        let measure = self.sum.measure;
        let mut noise = Summed { measure, sigma: 0.0, bound: None, values: vec![], edges: vec![] };
        if let Some(cap) = self.is_by_one_factor().then_some(UNSEEN_COMMUTERS_MAX).or(self.sum.cap)
        {
            noise.sigma =
                self.plan.capped_sum(self.family, self.marginal, (cap, self.capped_rho()))?.sigma();
        } else if let Some((first, _)) = self.table.cells.first() {
            if let Some(measured) = self.table.sums.get(self.which) {
                return Ok(measured.clone());
            }
            let people: Vec<u64> = self.counts.by_class(self.which, self.counts.len()).collect();
            let mut paid = self.plan.clipped_sum(self.marginal, self.sum)?;
            if self.plan.is_question() && self.plan.view.is_weighted() && measure == Measure::Rows {
                // A few seldom seen people weigh much, and would else hide the sums of the night.
                let people = || self.table.cells.iter().map(|(_, people)| float(*people));
                paid = paid.with_smallest_share(
                    people().fold(f64::INFINITY, f64::min) / people().sum::<f64>(),
                );
            }
            let bound =
                paid.bound(self.gate(*first)?.gate(), &people, self.typical_share(), entropy);
            let bound = bound.map_err(no_randomness)?;
            let sigma = self.clipped_mechanism()?.sigma(bound.class);
            noise.sigma = sigma.map_err(|cause| not_drawn(cause.into()))?;
            noise.bound = Some(bound);
        }
        Ok(noise)
    }

    /// Whether it is the headcount of commuters, each of whom is in one cell.
    fn is_by_one_factor(&self) -> bool {
        self.plan.view == View::Routine && !self.plan.is_question() && self.sum.cap.is_none()
    }

    /// Commuters are missed alike everywhere, so the unseen ones of all published cells are drawn as one sum.
    ///
    /// If 8,000 were seen and stand for 400 more, a cell of 1,000 people has 1,050 commuters.
    fn by_one_factor(&self, noise: &Summed, entropy: &mut dyn Entropy) -> Result<Summed> {
        let Some((first, _)) = self.table.cells.first() else { return Ok(noise.clone()) };
        let unseen = self.table.cells.iter().map(|(cell, _)| {
            let cell = usize::try_from(*cell).unwrap_or(usize::MAX);
            self.counts
                .by_class(self.which, cell)
                .sum::<u64>()
                .saturating_sub(self.counts.at(cell).people())
        });
        let mechanism = ClampedSum::new(UNSEEN_COMMUTERS_MAX, CellLimit::ONE, self.capped_rho())
            .map_err(|cause| not_drawn(cause.into()))?;
        let unseen = mechanism
            .release_beside(self.gate(*first)?.gate(), unseen.sum::<u64>().into(), entropy)
            .map_err(no_randomness)?;
        let seen = float(self.table.cells.iter().map(|(_, people)| people).sum::<u64>());
        let (measured, error) =
            (float(u64::try_from(unseen).unwrap_or_default()) / seen, mechanism.sigma() / seen);
        // As much less as it may be noise.
        let factor = 1.0 + measured.powi(3) / (measured.powi(2) + error.powi(2));
        let whole = |people: f64| u64::try_from(whole(people)).unwrap_or_default();
        let figures = self.table.figures.iter().map(|figure| {
            let people = float(figure.people);
            let reach = |end: u64| (factor * (float(end) - people)).hypot(Z95 * error * people);
            let low = whole(factor * people - reach(figure.interval.low)).max(figure.interval.low);
            (
                whole(factor * people),
                Some((low, whole(factor * people + reach(figure.interval.high)))),
            )
        });
        let (values, edges) = figures.unzip();
        Ok(Summed { values, edges, ..*noise })
    }

    /// What a capped sum uses of its price. One head adds its cap at most.
    fn capped_rho(&self) -> Rho {
        self.marginal.rho_for_variance(self.family, self.sum.rho, self.least_variance)
    }

    fn clipped_mechanism(&self) -> Result<ClippedSum> {
        let head = u64::from(units_of_head(self.sum, 0).max(units_of_head(self.sum, 1)));
        let paid = self.plan.clipped_sum(self.marginal, self.sum)?;
        Ok(paid.with_variance_at_least(self.least_variance.saturating_mul(head * head)))
    }

    /// Each person adds up to a cap, which is that of the cell's kind of day.
    fn capped(&self, noise: &Summed, entropy: &mut dyn Entropy) -> Result<Summed> {
        let rho = self.capped_rho();
        let mechanism = |cap: u64| self.plan.capped_sum(self.family, self.marginal, (cap, rho));
        let (mut values, mut edges) = (Vec::new(), Vec::new());
        for (at, (cell, _)) in self.table.cells.iter().enumerate() {
            let cap = self.sum.cap_on(self.plan.kind_of_day(self.family, self.marginal, *cell));
            let exact = usize::try_from(*cell).map_or(0, |at| self.counts.sum(self.which, at));
            let (noisy, variance, bits) = match self.gate(*cell)? {
                Opened::Whole(gate) => {
                    let own = mechanism(cap)?;
                    let noisy = own.release(gate, exact.into(), entropy);
                    (noisy.map_err(no_randomness)?, own.variance(), 0)
                }
                Opened::Clipped(gate) => {
                    let (own, weight) =
                        (WeightedSum::new(cap, rho), self.table.mechanism.weight(*cell));
                    let variance = own.variance(weight).map_err(|it| not_drawn(it.into()))?;
                    let noisy = own.release(gate, weight, exact.into(), entropy);
                    (noisy.map_err(not_drawn)? >> SUM_BITS, variance, SUM_BITS)
                }
                Opened::Before(_) => {
                    return Err(Error::fault(Code::F03, "a capped sum cannot extend an answer"));
                }
            };
            let noisy = u64::try_from(noisy.max(0)).unwrap_or(u64::MAX);
            let least = least_of_many((cap << bits).into(), variance);
            let of_many =
                sum_is_of_many(&(u128::from(noisy) << bits).into(), (cap << bits).into(), variance);
            let sigma = variance.to_f64().sqrt() / f64::from(1_u32 << bits);
            // A value that is published only above a threshold is more often published when its noise is high.
            let least = u64::try_from(least >> bits).unwrap_or(u64::MAX);
            let (value, around) = self.table.factor(at).sum(noisy, sigma, least, cap);
            values.push(value);
            edges.push(of_many.then_some((around.low, around.high.max(value))));
        }
        Ok(Summed { values, edges, ..*noise })
    }

    /// The share of a typical person's cell. Hours of activity and countries are not distributed like sites, so their
    /// published people say it; a bound for a cell of another size would hide the sums or widen their intervals.
    fn typical_share(&self) -> f64 {
        if self.plan.is_question() {
            // Conditions may empty most of its cells. A bound for 200 small ones would halve the sum of the only large one.
            return ClippedSum::typical_share(float(
                self.table.cells.len().try_into().unwrap_or(u64::MAX),
            ));
        }
        if self.family.service().is_none() && !self.plan.view.is_of_journeys() {
            return ClippedSum::typical_share(float(self.plan.cells(self.family, self.marginal)));
        }
        let people = || self.table.cells.iter().map(|it| float(it.1));
        people().map(|it| it * it).sum::<f64>() / people().sum::<f64>().powi(2)
    }

    /// Whether the sum is drawn for a cell: excursions have no nights, although each is counted with one unit.
    fn has_sum(&self, cell: u64) -> bool {
        let dimensions = PrivatePlan::dimensions(self.family, self.marginal);
        let is_excursion = self.plan.position(&dimensions, Dimension::Journey, cell) == Some(0);
        !(is_excursion && self.sum.measure == Measure::Nights)
    }

    /// People are clipped by their total amount, at the bound of `noise`; a table without cells has none.
    fn clipped(&self, noise: Summed, entropy: &mut dyn Entropy) -> Result<Summed> {
        let Some(bound) = noise.bound else { return Ok(noise) };
        let mechanism = self.clipped_mechanism()?;
        let by_class = |cell: usize| self.counts.by_class(self.which, cell);
        let drawn =
            self.table.cells.iter().filter(|it| self.has_sum(it.0)).map(|(cell, people)| {
                let gate = self.gate(*cell)?.gate();
                let at = usize::try_from(*cell).unwrap_or(usize::MAX);
                let weights = self.family.weights_of_sums(self.marginal);
                let weight = weights.map_or(RelativeWeight::FULL, |it| it.relative(*cell));
                let sum = mechanism.release_weighted(gate, (bound, weight), by_class(at), entropy);
                Ok((sum.map_err(not_drawn)?, *people))
            });
        let drawn = drawn.collect::<Result<Vec<(NoisySum, u64)>>>()?;
        let mut figures = mechanism.figures(bound, &drawn).into_iter();
        let figure = |cell: &(u64, u64)| {
            let own = self.has_sum(cell.0).then(|| figures.next()).flatten();
            own.map_or((0, None), |it| (it.value, it.edges))
        };
        let (values, edges) = self.table.cells.iter().map(figure).unzip();
        Ok(Summed { values, edges, ..noise })
    }
}

/// Why no sum was drawn for clipped people whose cell passed its gate.
pub(in crate::release) fn not_drawn(cause: WeightedSumError) -> Error {
    match cause {
        WeightedSumError::Entropy(cause) => no_randomness(cause),
        WeightedSumError::Noise(cause) => {
            Error::fault(Code::F03, format!("a plan that was not checked: {cause}"))
        }
    }
}

#[cfg(test)]
mod tests;
