//! The guard of a base against cells whose people live in separate parts of its home.
//!
//! The people of a ring, and those from one authority, live in known sectors. So do those of the hidden parts of a place, whose
//! sum is its total less its published parts. Such cells have nobody in common if their sectors lie apart, so the base of the home
//! around them, less their sum, is a group of people. A linear program finds the largest sum, and cells are hidden until it
//! leaves a quorum.
//! Proof: ../../release.md. Source: privacy model §4, §6; Schrijver 1986, chapter 7 (duality; here, of fractional set packing).

mod places;

use std::collections::BTreeMap;

use error::Code;
use microlp::{ComparisonOp, LinearExpr, OptimizationDirection, Problem, SolveOutcome};
use privacy::residual::CellId;
use publication::dimension::Dimension::PresentIn;

use self::places::{Known, Place};
use super::guard::{self, Draw, Drawn, Guard, Judge, Stays};
use error::{Error, Result};

/// Known cells, by the sectors in which their people live. Their people are rounded up to what the base counts.
type BySectors = BTreeMap<Vec<usize>, Vec<Draw>>;

/// Each table of bases by home, and the places whose parts lie in these homes.
pub(in crate::release) struct Packing<'all> {
    tables: Vec<(Vec<Draw>, Vec<Place>)>,
    judge: Judge<'all>,
}

impl Guard for Packing<'_> {
    fn further(&self, stays: Stays<'_>) -> Result<Vec<CellId>> {
        let each = self.tables.iter().map(|it| self.beside(&it.0, &it.1, stays));
        Ok(each.collect::<Result<Vec<_>>>()?.concat())
    }
}

impl<'all> Packing<'all> {
    pub(in crate::release) fn all(drawn: &Drawn<'all>) -> Self {
        let plan = drawn.index.plan;
        let tables = plan.marginals().enumerate().filter_map(|(table, (family, base))| {
            let [home] = base.by[..] else { return None };
            let mut parts = family.marginals.iter().filter(|it| family.is_on_rows(it));
            let is_clipped_alike = parts.any(|it| it.weights.is_some() == base.weights.is_some());
            let is_base =
                family.rows == [PresentIn] && !family.is_on_rows(base) && is_clipped_alike;
            let bases = (0..plan.cells_of(&[home])).map(|it| drawn.draw(table, it));
            (is_base && home.is_home()).then(|| (bases.collect(), places::all(drawn, home)))
        });
        Self { tables: tables.collect(), judge: drawn.judge }
    }

    /// The cells that must go next beside one table of bases.
    fn beside(&self, bases: &[Draw], places: &[Place], stays: Stays<'_>) -> Result<Vec<CellId>> {
        let (mut hidden, mut by_home) = (Vec::new(), BTreeMap::<usize, BySectors>::new());
        for place in places {
            let known = place.known(stays);
            for Known { homes, draw, cells: [added, taken] } in &known {
                // Where the people of the place from a home are published, they bound these cells more closely than its base.
                let from = |home: &usize| {
                    place.from(*home).filter(|it| homes.only().is_none() && stays(&it.id))
                };
                let mut bounds: Vec<Draw> =
                    homes.all.iter().map(|it| from(it).unwrap_or(bases[*it])).collect();
                // A difference without a base is for the guard of structural zeros, which knows when it is nobody.
                if homes.all.iter().all(|it| from(it).is_some())
                    || self
                        .judge
                        .is_noisy([&guard::ids(&bounds)[..], taken].concat(), added.clone())
                {
                    continue;
                }
                if let Some(home) = homes.only() {
                    let within = by_home.entry(home).or_default();
                    within.entry(homes.sectors.clone()).or_default().push(*draw);
                    continue;
                }
                bounds.retain(|it| it.people.is_some());
                let within =
                    known.iter().filter(|it| it.homes.all.is_subset(&homes.all)).map(|it| &it.draw);
                let taken: Vec<_> =
                    within.clone().filter_map(|it| Some((it.people?, it.id))).collect();
                let (all, margin) = (
                    bounds.iter().filter_map(|it| it.people),
                    guard::margin(bounds.iter().chain(within)),
                );
                hidden.extend(to_hide(all.sum(), &taken, self.judge, margin));
            }
        }
        for (home, within) in by_home {
            hidden.extend(exhausting(bases[home], within, self.judge)?);
        }
        Ok(hidden)
    }
}

/// The cells within one home that must go.
fn exhausting(base: Draw, mut within: BySectors, judge: Judge<'_>) -> Result<Vec<CellId>> {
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
        let margin = guard::margin(largest.iter().map(|it| &it.1).chain([&base]));
        let Some(cell) = to_hide(all, &heaviest_packing(&largest)?, judge, margin) else {
            return Ok(hidden);
        };
        for cells in within.values_mut() {
            cells.retain(|it| it.id != cell);
        }
        hidden.push(cell);
    }
}

/// If `taken` may leave less than a quorum of `all`: the smallest cell that makes up the shortfall, or else the largest.
fn to_hide(all: u64, taken: &[(u64, CellId)], judge: Judge<'_>, margin: u64) -> Option<CellId> {
    let less: u64 = taken.iter().map(|it| it.0).sum();
    let shortfall = (less + u64::from(judge.floor.people()) + margin).saturating_sub(all);
    let enough = taken.iter().filter(|it| it.0 >= shortfall).min();
    let cell = enough.or_else(|| taken.iter().max())?.1;
    (!judge.leaves(all, less, margin)).then_some(cell)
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
