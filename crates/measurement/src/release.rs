//! The one way out: sealed aggregates and a receipt go in, released cells come out.
//!
//! check → count → charge → draw → suppress → publish. The charge is durable before the first draw; a
//! receipt opens its one plan once; a draw under the threshold is discarded and feeds nothing
//! (ARCHITECTURE.md, invariant 2). The histogram of cells per person is drawn first, and L is chosen from it.
//! Proof: release.md. Source: privacy model §3, §6, §8.

mod structure;

mod draws;

mod suppression;

mod consistency;

use std::collections::BTreeSet;

use error::Code;
use ledger::{ChargeId, Receipt};
use privacy::consistency::{Figure, Stretch};
use privacy::{Entropy, EntropyFailed, ShownBefore};
use publication::{Calibration, Publication};

use crate::count::{Bounded, Counts, Sealed};
use draws::sums::Gates;
use error::{Error, Result};
use planning::plan::{Draws, Mechanism, Opened, PrivatePlan};

#[doc(hidden)]
pub use draws::calibration::release_after_learning;
pub use draws::calibration::release_calibrated;
pub use draws::coarse_totals::release_after_totals;
pub use draws::quality::{Bounding, Quality};
pub use draws::quantiles::Ranked;
pub use draws::sums::Summed;

/// Cells that have a quorum, noised and paid for: the only thing that may leave.
#[derive(Clone, Debug)]
pub struct Released {
    /// The plan that was opened, with L as it was measured.
    pub plan: PrivatePlan,
    /// One table a marginal, in plan order, without the suppressed cells.
    pub tables: Vec<Table>,
    /// One table a remainder, in plan order; its cells are those of the coarser table.
    pub others: Vec<Table>,
    /// The quality figures of each family, where the plan measures it; those of consent may follow.
    pub quality: Vec<Option<Quality>>,
    /// How many cells passed their gate and were suppressed, remainders included.
    pub suppressed: usize,
    /// The least standard error of a difference that suppression left alone for its noise.
    pub left_alone: Option<f64>,
    /// The draws of all measurements, where the plan tops up an answer.
    pub draws: Option<Draws>,
    /// The charge that paid.
    pub charge: ChargeId,
    /// Whether counting stopped, so that nothing was drawn.
    pub unanswered: bool,
    /// The weights of stays and trips, if they were measured with it.
    pub calibration: Option<Calibration>,
}

/// The released cells of one marginal.
#[derive(Clone, Debug)]
pub struct Table {
    /// The mechanism that drew them.
    pub mechanism: Mechanism,
    /// Cell and noisy people, ascending by cell; everything else of the code list is hidden.
    pub cells: Vec<(u64, u64)>,
    /// The factor of each of `cells` for what clipping removed; empty where each person counts whole.
    pub factors: Vec<Stretch>,
    /// What is printed of each of `cells`: people that add up, and their interval.
    pub figures: Vec<Figure>,
    /// The sums of the marginal, in plan order, each with a value for each of `cells`.
    pub sums: Vec<Summed>,
    /// The quantiles of the marginal, where it has any.
    pub quantiles: Option<Ranked>,
    /// Whether none of its cells is published since fewer than half had enough people, and sums of other tables cross in
    /// them.
    pub is_left_out: bool,
}

impl Table {
    /// A table with these cells of which nothing is printed or summed yet.
    fn drawn(mechanism: Mechanism, cells: Vec<(u64, u64)>) -> Self {
        let (factors, figures, sums) = (Vec::new(), Vec::new(), Vec::new());
        Self { mechanism, cells, factors, figures, sums, quantiles: None, is_left_out: false }
    }

    /// The table of the cells whose gates are open.
    fn of_gates(mechanism: Mechanism, gates: &Gates) -> Self {
        Self::drawn(mechanism, gates.iter().map(|(cell, it)| (*cell, it.people())).collect())
    }

    /// The place of `cell` among the published ones.
    fn position(&self, cell: u64) -> Option<usize> {
        self.cells.binary_search_by_key(&cell, |it| it.0).ok()
    }

    /// The factor of the published cell at this place.
    fn factor(&self, at: usize) -> Stretch {
        self.factors.get(at).copied().unwrap_or(Stretch::NONE)
    }

    /// Sum number `which` of `cell`; `None` when the cell is not published, or has no such sum.
    #[must_use]
    pub fn sum(&self, which: usize, cell: u64) -> Option<u64> {
        self.sums.get(which)?.values.get(self.position(cell)?).copied()
    }

    /// What is printed of `cell`; `None` when it is not published.
    #[must_use]
    pub fn figure(&self, cell: u64) -> Option<&Figure> {
        self.figures.get(self.position(cell)?)
    }

    /// The noisy people of `cell`; `None` when it is not published.
    #[must_use]
    pub fn people(&self, cell: u64) -> Option<u64> {
        self.position(cell).map(|at| self.cells[at].1)
    }
}

/// Opens `plan` with its receipt, draws every cell once, and applies complementary suppression.
///
/// Takes both by value: one payment opens one release, or some days of a series. Guarantee: the sum over marginals, their sums,
/// quantiles and remainders of their ρ and δ, which the receipt paid (privacy model §3, §6, §8).
///
/// # Errors
/// [`Error`] `L05` when the receipt paid for another plan; a fault when the system's generator
/// fails, after which the charge stays and nothing was said.
pub fn release(
    plan: PrivatePlan,
    sealed: Sealed,
    receipt: Receipt,
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    if plan.is_series() {
        let opened = receipt.open_days(&ledger::PlanHash(plan.hash()?));
        let (charge, days) = opened.map_err(|cause| Error::check(Code::L05, cause.to_string()))?;
        let days = days.unwrap_or_else(|| (1..=31).collect());
        return drawn_on(plan, sealed, (charge, &days), entropy);
    }
    let charge = opened(&plan, receipt)?;
    drawn(plan, sealed, charge, entropy)
}

/// Draws the cells of some days of a series. Its sums lie within one day, so the new days are suppressed by themselves.
fn drawn_on(
    plan: PrivatePlan,
    sealed: Sealed,
    (charge, days): (ChargeId, &BTreeSet<u8>),
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    let counts = bounded(&plan, sealed.into_counters().tables);
    let mut tables = Vec::new();
    for (((family, it), mechanism), counts) in plan.marginals().zip(mechanisms(&plan)?).zip(&counts)
    {
        let is_due = plan.on_days(&PrivatePlan::dimensions(family, it), days);
        let due = (0..).take(counts.len()).filter(|it| is_due(*it));
        tables.push(draw_some(mechanism, counts, due, entropy)?.0);
    }
    let mut outcome = suppression::suppress::Outcome::default();
    if !structure::cell_index::CellIndex::new(&plan).sums_of_series().is_empty() {
        outcome = suppression::suppress::tables(&plan, &mut tables, &counts, entropy)?;
    }
    consistency::figures::add(&plan, &mut tables, &mut [])?;
    let (others, quality) = (Vec::new(), plan.families.iter().map(|_| None).collect());
    Ok(Released {
        plan,
        tables,
        others,
        quality,
        suppressed: outcome.suppressed,
        left_alone: outcome.left_alone,
        draws: None,
        charge,
        unanswered: false,
        calibration: None,
    })
}

/// Draws a plan whose receipt was opened.
fn drawn(
    plan: PrivatePlan,
    sealed: Sealed,
    charge: ChargeId,
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    let counters = sealed.into_counters();
    let quality = draws::quality::figures(&plan, &counters.quality, entropy)?;
    let limits = quality.iter().map(|it| Some(it.as_ref()?.bounding.as_ref()?.limit));
    let plan = plan.clipped_at(&limits.collect::<Vec<_>>());
    let counts = bounded(&plan, counters.tables);
    let (mut tables, mut gates) = (Vec::new(), Vec::new());
    let marginals = plan.marginals().zip(mechanisms(&plan)?);
    for (((family, marginal), mechanism), counts) in marginals.zip(&counts) {
        let (table, opened) = match &plan.extends {
            Some(earlier) => published(mechanism, earlier, &marginal.name),
            None if consistency::copies::is_repeated(&plan, family, marginal) => {
                (Table::drawn(mechanism, Vec::new()), Gates::new())
            }
            // Millions of pairs have nobody; their noise would be discarded, and no partner sees how long a product takes.
            None if plan.lists_only_published(family, marginal)
                && plan.pools_of(marginal).is_none() =>
            {
                draw_some(mechanism, counts, counts.occupied(), entropy)?
            }
            None => draw(mechanism, counts, entropy)?,
        };
        tables.push(table);
        gates.push(if marginal.has_amounts() { opened } else { Gates::new() });
    }
    let mut outcome = suppression::suppress::Outcome::default();
    if plan.extends.is_none() {
        if suppression::suppress::relies_on_noise(&plan) {
            draws::sums::measure_noise(&plan, &mut tables, &gates, &counts, entropy)?;
        }
        outcome = suppression::suppress::tables(&plan, &mut tables, &counts, entropy)?;
        draws::rescale::draw(&plan, &mut tables, &counts, &quality, entropy)?;
        draws::rescale::remainders(&plan, &tables, &mut outcome.others, &quality);
        consistency::figures::add(&plan, &mut tables, &mut outcome.others)?;
    }
    draws::sums::draw(&plan, &mut tables, &gates, &counts, entropy)?;
    draws::quantiles::draw(&plan, &mut tables, &gates, &counts, entropy)?;
    consistency::copies::add(&plan, &mut tables);
    consistency::mirrored::add(&plan, &mut tables);
    let draws =
        plan.tops_up.as_ref().zip(tables.first_mut()).map(|it| draws::top_up::add(it.1, it.0));
    Ok(Released {
        plan,
        tables,
        others: outcome.others,
        quality,
        suppressed: outcome.suppressed,
        left_alone: outcome.left_alone,
        draws,
        charge,
        unanswered: false,
        calibration: None,
    })
}

/// Opens `plan` with its receipt and draws nothing: what is released is that it could not be counted.
///
/// # Errors
/// As [`release`].
pub fn unanswered(plan: PrivatePlan, receipt: Receipt) -> Result<Released> {
    let charge = opened(&plan, receipt)?;
    not_counted(plan, charge)
}

fn not_counted(plan: PrivatePlan, charge: ChargeId) -> Result<Released> {
    let tables = mechanisms(&plan)?.into_iter().map(|it| Table::drawn(it, Vec::new())).collect();
    let (others, quality) = (Vec::new(), plan.families.iter().map(|_| None).collect());
    Ok(Released {
        plan,
        tables,
        others,
        quality,
        suppressed: 0,
        left_alone: None,
        draws: None,
        charge,
        unanswered: true,
        calibration: None,
    })
}

fn opened(plan: &PrivatePlan, receipt: Receipt) -> Result<ChargeId> {
    let opened = receipt.open(&ledger::PlanHash(plan.hash()?));
    opened.map_err(|cause| Error::check(Code::L05, cause.to_string()))
}

fn mechanisms(plan: &PrivatePlan) -> Result<Vec<Mechanism>> {
    plan.marginals().map(|(family, marginal)| plan.mechanism(family, marginal)).collect()
}

/// The exact numbers of each table at the limits of `plan`.
fn bounded(plan: &PrivatePlan, counts: Vec<Counts>) -> Vec<Bounded> {
    let tables = plan.marginals().zip(counts);
    let tables = tables.map(|((family, it), counts)| match &it.weights {
        Some(_) => counts.clipped(family, it, family.limit_of_clip()),
        None => counts.whole(),
    });
    tables.collect()
}

/// Draws every cell of a table; returns the gates that opened beside it.
fn draw(
    mechanism: Mechanism,
    counts: &Bounded,
    entropy: &mut dyn Entropy,
) -> Result<(Table, Gates)> {
    draw_some(mechanism, counts, (0..).take(counts.len()), entropy)
}

/// The same for some cells.
fn draw_some(
    mechanism: Mechanism,
    counts: &Bounded,
    cells: impl Iterator<Item = u64>,
    entropy: &mut dyn Entropy,
) -> Result<(Table, Gates)> {
    let mut gates = Gates::new();
    for cell in cells {
        let count = counts.at(structure::cell_index::narrow(cell));
        let opened = mechanism.release(cell, count, entropy).map_err(no_randomness)?;
        gates.extend(opened.map(|opened| (cell, opened)));
    }
    Ok((Table::of_gates(mechanism, &gates), gates))
}

/// The cells of a table that an earlier answer published; nothing is drawn.
fn published(mechanism: Mechanism, earlier: &Publication, table: &str) -> (Table, Gates) {
    let rows = earlier.sheet.rows.iter().filter(|it| it.level == *table);
    let gates = (0..).zip(rows).filter_map(|(cell, row)| {
        let people = u64::try_from(row.people?.value).ok()?;
        Some((cell, Opened::Before(ShownBefore::new(people, mechanism.floor())?)))
    });
    let gates = gates.collect();
    (Table::of_gates(mechanism, &gates), gates)
}

#[expect(clippy::needless_pass_by_value, reason = "what map_err gives")]
fn no_randomness(cause: EntropyFailed) -> Error {
    Error::fault(Code::F07, format!("the system's random generator failed: {cause}")).remedy(
        "the charge remains in the ledger as abandoned; running the release again is a new charge",
    )
}

#[cfg(test)]
pub(crate) mod tests;
