//! The rescaling factor of each published cell: it adds back what clipping removed from cells of its size and group of
//! people.
//!
//! Losses are drawn when suppression is complete, so that hidden cells move no factor. Proof: ../../release.md, privacy rescaling.md.
//! Source: privacy model §14.

use privacy::consistency::Stretch;
use privacy::{Entropy, RescaledCell};

use super::quality::is_measured;
use crate::count::Bounded;
use crate::release::{Quality, Table, no_randomness};
use error::Result;
use planning::plan::PrivatePlan;

/// 128 groups, as many as there are postcode areas: the losses of more groups are mostly noise.
const GROUPS_MAX: u64 = 128;

/// Gives each cell of `tables` its factor; `counts` are the exact ones, `quality` holds the families' figures.
///
/// # Errors
/// A fault when the system's generator fails.
pub(in crate::release) fn draw(
    plan: &PrivatePlan,
    tables: &mut [Table],
    counts: &[Bounded],
    quality: &[Option<Quality>],
    entropy: &mut dyn Entropy,
) -> Result<()> {
    let bounding = quality.iter().map(|it| it.as_ref()?.bounding.as_ref());
    let all = plan.families.iter().zip(bounding).flat_map(|(family, bounding)| {
        family.marginals.iter().map(move |marginal| (family, marginal, bounding))
    });
    for (((family, marginal, bounding), table), counts) in all.zip(tables).zip(counts) {
        let Some((weights, bounding)) = marginal.weights.as_ref().zip(bounding) else { continue };
        let Some(rescaling) = bounding.rescaling.filter(|_| is_measured(family, marginal)) else {
            table.factors = vec![bounding.taken.stretch(); table.cells.len()];
            continue;
        };
        let groups = Some(plan.cells_of(&marginal.by))
            .filter(|it| (1..=GROUPS_MAX).contains(it) && plan.pools_of(marginal).is_none());
        let cells = table.cells.iter().map(|&(cell, noisy)| RescaledCell {
            group: cell % groups.unwrap_or(1),
            noisy,
            weight: weights.relative(cell),
            people: counts.people_by_class(cell),
        });
        table.factors = rescaling.release(cells, entropy).map_err(no_randomness)?;
    }
    Ok(())
}

/// Gives each remainder the factor of the cell that it is a part of, with the error of one factor for all cells as well.
pub(in crate::release) fn remainders(
    plan: &PrivatePlan,
    tables: &[Table],
    others: &mut [Table],
    quality: &[Option<Quality>],
) {
    let (mut first, mut others) = (0, others.iter_mut());
    for (family, quality) in plan.families.iter().zip(quality) {
        let bounding = quality.as_ref().and_then(|it| it.bounding.as_ref());
        let of_all = bounding.map_or(Stretch::NONE, |it| it.taken.stretch());
        for (remainder, other) in family.remainders.iter().zip(&mut others) {
            let whole = tables.get(first + remainder.refinement.whole);
            let Some(whole) = whole.filter(|it| it.mechanism.is_clipped()) else { continue };
            let factor = |cell: &(u64, u64)| {
                let own = whole.position(cell.0).map_or(of_all, |it| whole.factor(it));
                Stretch { error: own.error.hypot(of_all.error), ..own }
            };
            other.factors = other.cells.iter().map(factor).collect();
        }
        first += family.marginals.len();
    }
}
