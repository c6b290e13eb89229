//! A release in two steps under one charge: coarse totals are drawn, and the plan is counted with their weights.
//!
//! Proof: ../../release.md. Source: privacy model §14.

use error::Code;
use ledger::Receipt;
use privacy::Entropy;

use crate::count::Sealed;
use crate::release::{Released, draw, drawn, mechanisms, opened};
use error::{Error, Result};
use planning::plan::{CoarseTotals, PrivatePlan};

/// Opens `plan` with its receipt, draws its coarse totals, and releases what `count` finds with their weights.
///
/// `totals` was counted for [`PrivatePlan::coarse_totals`]. Guarantee: as [`crate::release::release`]; the totals are part of the
/// plan's cost.
///
/// # Errors
/// As [`crate::release::release`], or what `count` says; the charge stays in both cases.
pub fn release_after_totals(
    plan: &PrivatePlan,
    totals: Sealed,
    receipt: Receipt,
    count: impl FnOnce(&PrivatePlan) -> Result<Sealed>,
    entropy: &mut dyn Entropy,
) -> Result<Released> {
    let charge = opened(plan, receipt)?;
    let plan = plan.weighed_by(&measure(plan, totals, entropy)?);
    let sealed = count(&plan).map_err(|cause| {
        cause.remedy(
            "the charge remains in the ledger as abandoned, and running the release again is a new charge; check the \
             vault first",
        )
    })?;
    drawn(plan, sealed, charge, entropy)
}

/// Draws each total once, behind a gate of its own.
fn measure(plan: &PrivatePlan, totals: Sealed, entropy: &mut dyn Entropy) -> Result<CoarseTotals> {
    let fault = || Error::fault(Code::F03, "the counts are not the coarse totals of the plan");
    let mechanisms = mechanisms(&plan.coarse_totals().ok_or_else(fault)?)?;
    let [by_place, by_time] = mechanisms.try_into().map_err(|_| fault())?;
    let [cells, times] = totals.into_counters().tables.try_into().map_err(|_| fault())?;
    let times = times.whole();
    let places = cells.merged(times.len());
    let mut noisy = |mechanism, counts| {
        let (table, _) = draw(mechanism, &counts, entropy)?;
        let each = (0..).take(counts.len()).map(|cell| table.people(cell).unwrap_or(0));
        Ok::<_, Error>(each.collect())
    };
    Ok(CoarseTotals { places: noisy(by_place, places)?, times: noisy(by_time, times)? })
}
