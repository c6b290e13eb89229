//! The guard of a base against cells whose people live in separate parts of its home.
//!
//! The people of a ring, and those from one authority, live in known sectors. Such cells have nobody in common if their sectors
//! lie apart, so the base of the home around them, less their sum, is a group of people. A linear program finds the largest
//! sum, and cells are hidden until it leaves a quorum. The decision uses only numbers that passed their gates, and the map.
//! Proof: ../release.md. Source: privacy model §4, §6; Schrijver 1986, chapter 7 (duality; here, of fractional set packing).

use std::collections::BTreeMap;

use error::Code;
use microlp::{ComparisonOp, LinearExpr, OptimizationDirection, Problem, SolveOutcome};
use privacy::residual::CellId;
use privacy::{Floor, derived};
use publication::dimension::Dimension::{HomeDistance, PresentIn, PresentLad, Sector};
use publication::dimension::NOWHERE;

use super::Table;
use super::cell_index::CellIndex;
use super::draws::{self, Draw};
use crate::error::{Error, Result};
use crate::plan::PrivatePlan;

/// Cells that passed their gates, by the sectors in which their people live. Their people are rounded up to what the base counts.
type BySectors = BTreeMap<Vec<usize>, Vec<Draw>>;

/// The cells that must go, so that the others leave a quorum of each base by home.
///
/// # Errors
/// A fault when a linear program has no optimum.
pub(super) fn cells(
    plan: &PrivatePlan,
    cell_index: &CellIndex<'_>,
    drawn: &[Table],
) -> Result<Vec<CellId>> {
    let mut hidden = Vec::new();
    for (table, (family, base)) in plan.marginals().enumerate() {
        let [home] = base.by[..] else { continue };
        let mut parts = family.marginals.iter().filter(|it| family.is_on_rows(it));
        let is_clipped_alike = parts.any(|it| it.weights.is_some() == base.weights.is_some());
        let is_base = family.rows == [PresentIn] && !family.is_on_rows(base) && is_clipped_alike;
        if !is_base || !home.is_home() {
            continue;
        }
        let homes = plan.codes.list(home).positions();
        let mut by_home = BTreeMap::<u32, BySectors>::new();
        for (sectors, cells) in of_known_sectors(plan, cell_index, drawn) {
            let Some(own) = sectors.first().map(|it| homes[*it]) else { continue };
            if own != NOWHERE && sectors.iter().all(|it| homes[*it] == own) {
                by_home.entry(own).or_default().insert(sectors, cells);
            }
        }
        for (own, within) in by_home {
            let base = Draw::of(cell_index, drawn, table, own.into());
            hidden.extend(exhausting(base, within, plan.floor)?);
        }
    }
    Ok(hidden)
}

/// The rings of districts, and the people of authorities by home.
fn of_known_sectors(plan: &PrivatePlan, cell_index: &CellIndex<'_>, drawn: &[Table]) -> BySectors {
    let mut all = BySectors::new();
    for (table, (family, it)) in plan.marginals().enumerate() {
        let (&[rows], &[by], true) = (&family.rows[..], &it.by[..], family.is_on_rows(it)) else {
            continue;
        };
        let (groups, cut) = (plan.cells_of(&[by]), drawn[table].mechanism.cut());
        for &(cell, people) in &drawn[table].cells {
            let is_at = |position: u32, at: u64| u64::from(position) == at;
            let (sectors, people) = if (rows, by) == (PresentIn, HomeDistance) {
                let mut districts = plan.codes.list(PresentIn).positions().iter();
                let Some(district) = districts.position(|it| is_at(*it, cell / groups)) else {
                    continue;
                };
                let ring = |sector| plan.codes.ring(sector, district).map(u64::from);
                (covered(plan, |it| ring(it) == Some(cell % groups)), people + cut)
            } else if rows == PresentLad && by.is_home() {
                let homes = plan.codes.list(by).positions();
                // Two families clip the same people differently: a quarter more does not distinguish them.
                let people = people + cut * people.div_ceil(4);
                (covered(plan, |it| is_at(homes[it], cell % groups)), people)
            } else {
                break;
            };
            let own = Draw { people: Some(people), ..Draw::of(cell_index, drawn, table, cell) };
            all.entry(sectors).or_default().push(own);
        }
    }
    all
}

/// The sectors of the covered areas that pass a test.
fn covered(plan: &PrivatePlan, test: impl Fn(usize) -> bool) -> Vec<usize> {
    let sectors = plan.codes.list(Sector).positions().iter().enumerate();
    sectors.filter(|it| *it.1 != NOWHERE && test(it.0)).map(|it| it.0).collect()
}

/// The cells within one home that must go. Each is the smallest that makes up the shortfall, or else the largest.
fn exhausting(base: Draw, mut within: BySectors, floor: Floor) -> Result<Vec<CellId>> {
    let Some(all) = base.people else {
        return Ok(within.values().flatten().map(|it| it.id).collect());
    };
    let mut hidden = Vec::new();
    loop {
        // Of cells with the same sectors only the largest matters; it stands for the others with their widest margin.
        let largest = within.iter().filter_map(|(sectors, cells)| {
            let margin = cells.iter().map(|it| it.margin).max()?;
            Some((&sectors[..], Draw { margin, ..*cells.iter().max_by_key(|it| it.people)? }))
        });
        let largest: Vec<(&[usize], Draw)> = largest.collect();
        let margin = draws::margin(largest.iter().map(|it| &it.1).chain([&base]));
        let taken = heaviest_packing(&largest)?;
        let less: u64 = taken.iter().map(|it| it.0).sum();
        let shortfall = (less + u64::from(floor.people()) + margin).saturating_sub(all);
        let enough = taken.iter().filter(|it| it.0 >= shortfall).min();
        match enough.or_else(|| taken.iter().max()) {
            Some(&(_, cell)) if !derived::share_allowed(all, less, floor, margin) => {
                for cells in within.values_mut() {
                    cells.retain(|it| it.id != cell);
                }
                hidden.push(cell);
            }
            _ => return Ok(hidden),
        }
    }
}

/// The shares of cells with the most people that use each sector at most once: the people of each share, rounded up, and its cell.
#[expect(
    clippy::as_conversions,
    clippy::cast_precision_loss,
    clippy::cast_possible_truncation,
    clippy::cast_sign_loss,
    reason = "numbers of people are positive and far below 2^53"
)]
fn heaviest_packing(cells: &[(&[usize], Draw)]) -> Result<Vec<(u64, CellId)>> {
    if cells.is_empty() {
        return Ok(Vec::new());
    }
    let people = |it: &Draw| it.people.unwrap_or_default() as f64;
    let mut problem = Problem::new(OptimizationDirection::Maximize);
    let shares: Vec<_> =
        cells.iter().map(|it| problem.add_var(people(&it.1), (0.0, 1.0))).collect();
    let mut uses = BTreeMap::<usize, LinearExpr>::new();
    for (share, (sectors, _)) in shares.iter().zip(cells) {
        for sector in *sectors {
            uses.entry(*sector).or_insert_with(LinearExpr::empty).add(*share, 1.0);
        }
    }
    for shares in uses.into_values() {
        problem.add_constraint(shares, ComparisonOp::Le, 1.0);
    }
    let Ok(SolveOutcome::Solution(found)) = problem.solve() else {
        return Err(Error::fault(Code::F03, "the cells within a home have no largest sum"));
    };
    let taken =
        shares.iter().zip(cells).map(|(share, it)| (found[*share] * people(&it.1), it.1.id));
    Ok(taken.filter(|it| it.0 > 1e-6).map(|it| (it.0.ceil() as u64, it.1)).collect())
}

#[cfg(test)]
mod tests;
