//! The quality figures of a family: how many cells people have, who is covered, who lacks an attribute.
//!
//! (1) The count of all people with a cell is drawn through a gate. (2) The histogram of cells per person is drawn with
//! it, and L is the smallest bound at which clipping removes almost nothing. (3) Each share is a pair of noisy sums,
//! charged whether it is printed or not, and printed only if both sides cover many people.
//! Proof: ../../release.md, privacy cells_per_person.md and proportion.md. Source: products §5; privacy model §14.

use privacy::{CellLimit, Clipping, Entropy, HistogramBin, NoisyParts, PartSums, Rescaling, Rho};
use publication::dimension::Dimension;

use super::customer_kinds;
use crate::count::QualityCounts;
use crate::release::no_randomness;
use error::Result;
use planning::plan::{Family, Marginal, PrivatePlan};
use support::float;

/// The measured figures of a family.
#[derive(Clone, Debug)]
pub struct Quality {
    /// The clipping parameters, if people are clipped and there are enough of them to measure these.
    pub bounding: Option<Bounding>,
    /// Of the people of the frame: who has a cell, and who has none.
    pub coverage: Option<NoisyParts>,
    /// Of all people: who has every attribute that the tables group by, and who lacks one.
    pub frame: Option<NoisyParts>,
    /// Of the web records of the frame: those with a readable host, and those without.
    pub visibility: Option<NoisyParts>,
    /// The same for each home region, by its code; empty if there is only one.
    pub visibility_by_region: Vec<(String, NoisyParts)>,
}

/// How people of a family are clipped.
#[derive(Clone, Debug)]
pub struct Bounding {
    /// L: how many full cells fill the norm of a person.
    pub limit: CellLimit,
    /// The share of people's cells that clipping removes.
    pub taken: Clipping,
    /// How many cells people have, as it is published.
    pub histogram: Vec<HistogramBin>,
    /// Measures what clipping removes from each table; none if no loss was observed.
    pub(in crate::release) rescaling: Option<Rescaling>,
}

/// Draws the figures of each family, in plan order. If consent was counted, further entries follow with it as their
/// coverage: one of everybody, and one of each age band. A last one may have the kinds of customer in the place of regions.
///
/// # Errors
/// A fault when the system's generator fails.
pub(in crate::release) fn figures(
    plan: &PrivatePlan,
    counts: &[QualityCounts],
    entropy: &mut dyn Entropy,
) -> Result<Vec<Option<Quality>>> {
    let mut figures = Vec::with_capacity(plan.families.len());
    let (mut consent, mut kinds) = (Vec::new(), Vec::new());
    for (at, family) in plan.families.iter().enumerate() {
        let Some(own) = &family.quality else {
            figures.push(None);
            continue;
        };
        let counts = counts.get(at).cloned().unwrap_or_default();
        let gate = plan.quality_gate(own)?;
        let total = gate.release(counts.people.into(), entropy).map_err(no_randomness)?;
        let bounding = match (own.cells_rho, &total) {
            (Some(rho), Some(total)) => {
                let cells = plan.cells_of_people(family, rho)?;
                let cells =
                    cells.release(total, &counts.classes, entropy).map_err(no_randomness)?;
                let bias = own.bias_at_most.share();
                let limit = if own.bias_at_most.is_spent() {
                    cells.least_limit(bias)
                } else {
                    cells.limit(bias, noise_of_one(family), row_cells(plan, family))
                };
                let tables = family.marginals.iter().filter(|it| is_measured(family, it));
                Some(Bounding {
                    limit,
                    taken: cells.clipping(limit),
                    histogram: cells.histogram(plan.floor),
                    rescaling: cells.rescaling(limit, tables.count()),
                })
            }
            _ => None,
        };
        // The kinds of customer take two thirds of the frame's price.
        let mut frame_rho = own.frame_rho;
        if !counts.kinds_by_district.is_empty() {
            frame_rho = third(own.frame_rho);
            let of_kinds = frame_rho.and_then(|part| own.frame_rho?.checked_sub(part));
            if let Some((rho, total)) = of_kinds.zip(total.as_ref()) {
                let noisy = plan.share(CellLimit::ONE, rho)?.release_groups(
                    total,
                    &counts.kinds_by_district,
                    entropy,
                );
                let is_local =
                    |key: &Dimension| matches!(key, Dimension::District | Dimension::Sector);
                let names_districts =
                    family.marginals.iter().flat_map(|table| &table.by).any(is_local);
                let districts = plan.codes.list(Dimension::District).labels();
                kinds = customer_kinds::shares(
                    &noisy.map_err(no_randomness)?,
                    districts,
                    names_districts,
                );
            }
        }
        let mut share = |cap: CellLimit, rho: Option<Rho>, sums: PartSums| {
            let Some(rho) = rho else { return Ok(None) };
            let share = plan.share(cap, rho)?;
            share.release(total.as_ref(), sums, entropy).map(Some).map_err(no_randomness)
        };
        let regions = plan.codes.list(Dimension::Region).labels();
        let (of_all, of_regions) = split(own.visibility_rho, regions.len());
        let coverage = share(CellLimit::ONE, own.coverage_rho, counts.coverage)?;
        let of_frame = if counts.consent_by_age.is_empty() { frame_rho } else { third(frame_rho) };
        let frame = share(CellLimit::ONE, of_frame, counts.frame)?;
        if let Some((unknown_age, bands)) = counts.consent_by_age.split_last() {
            let mut everybody = *unknown_age;
            for band in bands {
                everybody.merge(*band);
            }
            // The second third pays for everybody, and the last for all bands: a person is in one at most.
            for sums in std::iter::once(&everybody).chain(bands) {
                consent.push(share(CellLimit::ONE, of_frame, *sums)?);
            }
        }
        let visibility = share(own.cap, of_all, counts.visibility)?;
        let mut visibility_by_region = Vec::new();
        for (region, sums) in regions.iter().zip(counts.visibility_by_region) {
            visibility_by_region
                .extend(share(own.cap, of_regions, sums)?.map(|it| (region.clone(), it)));
        }
        figures.push(Some(Quality { bounding, coverage, frame, visibility, visibility_by_region }));
    }
    let further = |coverage, visibility_by_region| {
        Some(Quality {
            bounding: None,
            coverage,
            frame: None,
            visibility: None,
            visibility_by_region,
        })
    };
    figures.extend(consent.into_iter().map(|coverage| further(coverage, Vec::new())));
    figures.extend((!kinds.is_empty()).then(|| further(None, kinds)));
    Ok(figures)
}

/// A third of a ρ, rounded down; none if that is zero.
fn third(rho: Option<Rho>) -> Option<Rho> {
    Rho::from_nano(rho?.nano() / 3).ok().filter(|part| part.nano() > 0)
}

/// The ρ of visibility as that of everybody and that of the regions: a quarter goes to them, if there are several.
fn split(rho: Option<Rho>, regions: usize) -> (Option<Rho>, Option<Rho>) {
    let quarter = rho.map(|it| it.nano() / 4).filter(|it| *it > 0 && regions > 1);
    match rho.zip(quarter.and_then(|it| Rho::from_nano(it).ok())) {
        Some((whole, quarter)) => (whole.checked_sub(quarter), Some(quarter)),
        None => (rho, None),
    }
}

/// σ of the sharpest table on rows where L = 1, in people.
fn noise_of_one(family: &Family) -> f64 {
    let on_rows = family.marginals.iter().filter(|it| family.is_on_rows(it));
    let rho = on_rows.filter_map(|it| it.rho.to_string().parse::<f64>().ok()).fold(0.0, f64::max);
    (0.5 / rho.max(f64::MIN_POSITIVE)).sqrt()
}

/// How many row cells the family's code lists have.
fn row_cells(plan: &PrivatePlan, family: &Family) -> f64 {
    float(plan.cells_of(&family.rows))
}

/// Whether the losses of a table are measured: it groups by row cells, and its people are clipped.
pub(in crate::release) fn is_measured(family: &Family, marginal: &Marginal) -> bool {
    marginal.weights.is_some() && family.is_on_rows(marginal)
}
