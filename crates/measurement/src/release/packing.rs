//! The guard of a base against cells whose people live in separate parts of its home.
//!
//! The people of a ring, and those from one authority, live in known sectors. So do those of the hidden parts of a place, whose
//! sum is its total less its published parts. Such cells have nobody in common if their sectors lie apart, so the base of the home
//! around them, less their sum, is a group of people. A linear program finds the largest sum, and cells are hidden until it
//! leaves a quorum. The decision uses only numbers that passed their gates, and the map.
//! Proof: ../release.md. Source: privacy model §4, §6; Schrijver 1986, chapter 7 (duality; here, of fractional set packing).

mod places;

use std::collections::{BTreeMap, BTreeSet};

use error::Code;
use microlp::{ComparisonOp, LinearExpr, OptimizationDirection, Problem, SolveOutcome};
use privacy::residual::CellId;
use privacy::{Floor, derived};
use publication::dimension::Dimension::PresentIn;

use self::places::{Homes, Place};
use super::Table;
use super::cell_index::CellIndex;
use super::draws::{self, Draw};
use error::{Error, Result};
use planning::plan::PrivatePlan;

/// Known cells, by the sectors in which their people live. Their people are rounded up to what the base counts.
type BySectors = BTreeMap<Vec<usize>, Vec<Draw>>;

/// One table of bases by home, and the places whose parts lie in these homes.
pub(super) struct Packing {
    bases: Vec<Draw>,
    places: Vec<Place>,
    floor: Floor,
}

impl Packing {
    /// One guard for each table of bases by home.
    pub(super) fn all(
        plan: &PrivatePlan,
        cell_index: &CellIndex<'_>,
        drawn: &[Table],
    ) -> Vec<Self> {
        let guards = plan.marginals().enumerate().filter_map(|(table, (family, base))| {
            let [home] = base.by[..] else { return None };
            let mut parts = family.marginals.iter().filter(|it| family.is_on_rows(it));
            let is_clipped_alike = parts.any(|it| it.weights.is_some() == base.weights.is_some());
            let is_base =
                family.rows == [PresentIn] && !family.is_on_rows(base) && is_clipped_alike;
            (is_base && home.is_home()).then(|| Self {
                bases: (0..plan.cells_of(&[home]))
                    .map(|it| Draw::of(cell_index, drawn, table, it))
                    .collect(),
                places: places::all(plan, cell_index, drawn, home),
                floor: plan.floor,
            })
        });
        guards.collect()
    }

    /// The cells that must go next, given those that stay.
    ///
    /// # Errors
    /// A fault when a linear program has no optimum.
    pub(super) fn further(&self, stays: impl Fn(&CellId) -> bool) -> Result<Vec<CellId>> {
        let (mut hidden, mut by_home) = (Vec::new(), BTreeMap::<usize, BySectors>::new());
        for place in &self.places {
            let known = place.known(&stays);
            for (homes, cell) in &known {
                if let Some((home, sectors)) = homes.only() {
                    let within = by_home.entry(home).or_default();
                    within.entry(sectors.to_vec()).or_default().push(*cell);
                } else {
                    let from = |home| place.from(home).filter(|it| stays(&it.id));
                    hidden.extend(self.exhausting_several(homes.all(), &known, from));
                }
            }
        }
        for (home, within) in by_home {
            hidden.extend(exhausting(self.bases[home], within, self.floor)?);
        }
        Ok(hidden)
    }

    /// The cell that must go, if the cells of one place within several homes may leave less than a quorum of their bases.
    ///
    /// Where the people of the place `from` a home are published, they bound these cells more closely than its base.
    fn exhausting_several(
        &self,
        homes: &BTreeSet<usize>,
        known: &[(Homes, Draw)],
        from: impl Fn(usize) -> Option<Draw>,
    ) -> Option<CellId> {
        // A difference without a base is for the guard of structural zeros, which knows when it is nobody.
        homes.iter().find(|it| from(**it).is_none())?;
        let bounds = homes.iter().map(|it| from(*it).unwrap_or(self.bases[*it]));
        let bounds: Vec<Draw> = bounds.filter(|it| it.people.is_some()).collect();
        let within = || known.iter().filter(|it| it.0.all().is_subset(homes)).map(|it| &it.1);
        let taken: Vec<_> = within().filter_map(|it| Some((it.people?, it.id))).collect();
        let margin = draws::margin(bounds.iter().chain(within()));
        to_hide(bounds.iter().filter_map(|it| it.people).sum(), &taken, self.floor, margin)
    }
}

/// The cells within one home that must go.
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
        let Some(cell) = to_hide(all, &heaviest_packing(&largest)?, floor, margin) else {
            return Ok(hidden);
        };
        for cells in within.values_mut() {
            cells.retain(|it| it.id != cell);
        }
        hidden.push(cell);
    }
}

/// If `taken` may leave less than a quorum of `all`: the smallest cell that makes up the shortfall, or else the largest.
fn to_hide(all: u64, taken: &[(u64, CellId)], floor: Floor, margin: u64) -> Option<CellId> {
    let less: u64 = taken.iter().map(|it| it.0).sum();
    let shortfall = (less + u64::from(floor.people()) + margin).saturating_sub(all);
    let enough = taken.iter().filter(|it| it.0 >= shortfall).min();
    let cell = enough.or_else(|| taken.iter().max())?.1;
    (!derived::share_allowed(all, less, floor, margin)).then_some(cell)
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
