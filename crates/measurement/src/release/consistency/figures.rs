//! The printed figures of the tables after suppression: integers that add up, each with its interval.
//!
//! A function of the cells that passed their gates and were not suppressed, and of public parameters. Nothing is
//! reconciled across families, except the sets of named lists, in which everybody counts whole.
//! Proof: ../../release.md, privacy consistency.md. Source: privacy model §6 (consistency).

use privacy::consistency::{Figure, Measured, Stretch, reconcile_stretched};
use privacy::residual::Lattice;

use super::overlapping;
use crate::release::Table;
use crate::release::structure::cell_index::CellIndex;
use crate::release::structure::declared::no_sums;
use error::Result;
use planning::plan::PrivatePlan;

/// Gives every cell of `tables` and `others` its printed figure.
///
/// # Errors
/// A fault when the numbers are not a release of the plan's tables.
pub(in crate::release) fn add(
    plan: &PrivatePlan,
    tables: &mut [Table],
    others: &mut [Table],
) -> Result<()> {
    let cell_index = CellIndex::new(plan);
    let sums = cell_index.sums(&cell_index.refinements(), tables);
    let shown = |at: usize, cell: &(u64, u64)| sums.at(cell_index.cell(at, cell.0));
    let (mut measured, mut factors) =
        (vec![None; sums.cells.len()], vec![Stretch::NONE; sums.cells.len()]);
    for (at, table) in tables.iter().enumerate() {
        for (position, (cell, number)) in table.cells.iter().zip(numbers(table)).enumerate() {
            let cell = shown(at, cell);
            (measured[cell], factors[cell]) = (Some(number), table.factor(position));
        }
    }
    let lattice = sums.lattice(&(0..sums.all.len()).collect::<Vec<_>>())?;
    let mut figures = solve(&lattice, &measured, |it| factors[it])?;
    let is_banded: Vec<bool> = plan.marginals().map(|it| !it.0.bands().is_empty()).collect();
    for sum in
        sums.all.iter().map(|it| &it.relation).filter(|it| is_banded[cell_index.place(it.parent).0])
    {
        let parts = sum.children.iter().map(|it| sums.at(*it));
        add_up((sums.at(sum.parent), parts), plan.floor.people().into(), &mut figures);
    }
    for (at, table) in tables.iter_mut().enumerate() {
        table.figures = table.cells.iter().filter_map(|it| figures[shown(at, it)]).collect();
    }
    cut_at_bases(plan, &cell_index, tables);
    overlapping::reconcile(plan, tables);
    // A remainder is measured and printed separately.
    for table in others {
        let measured: Vec<_> = numbers(table).map(Some).collect();
        let lattice = Lattice::new(measured.len(), &[]).map_err(no_sums)?;
        table.figures =
            solve(&lattice, &measured, |it| table.factor(it))?.into_iter().flatten().collect();
    }
    Ok(())
}

/// Moves the parts of a sum equally until they add up to its whole, if all are published; none goes below `floor`.
///
/// Least squares uses one sum of each whole (consistency.md), and a district has one for each kind of band.
fn add_up(
    (whole, parts): (usize, impl Iterator<Item = usize>),
    floor: u64,
    figures: &mut [Option<Figure>],
) -> Option<()> {
    let of = |at: usize| Some(figures.get(at)?.as_ref()?.people);
    let mut left = of(whole)?;
    let mut parts: Vec<(u64, usize)> =
        parts.map(|it| Some((of(it)?, it))).collect::<Option<_>>()?;
    parts.sort_unstable();
    let (count, mut measured) =
        (u64::try_from(parts.len()).ok()?, parts.iter().map(|it| it.0).sum::<u64>());
    left.checked_sub(count * floor)?;
    for (others, (people, at)) in (1..=count).rev().zip(parts) {
        let own = ((people * others + left).saturating_sub(measured) / others).max(floor);
        (left, measured) = (left - own, measured - people);
        let figure = figures.get_mut(at)?.as_mut()?;
        figure.people = own;
        figure.interval.low = figure.interval.low.min(own);
        figure.interval.high = figure.interval.high.max(own);
    }
    Some(())
}

fn numbers(table: &Table) -> impl Iterator<Item = Measured> + '_ {
    table.cells.iter().map(|it| Measured { noisy: it.1, gate: table.mechanism.gate(it.0) })
}

/// Caps the printed number of clipped people at the unclipped count of the group that contains the cell: the average
/// rescaling is too much for a cell of light users (privacy model §2).
fn cut_at_bases(plan: &PrivatePlan, cell_index: &CellIndex<'_>, tables: &mut [Table]) {
    let all: Vec<_> = plan.marginals().collect();
    for (at, (family, own)) in all.iter().enumerate() {
        if own.weights.is_none() || !family.is_on_rows(own) {
            continue;
        }
        let base = all.iter().position(|(of, it)| {
            std::ptr::eq(*of, *family)
                && !of.is_on_rows(it)
                && it.weights.is_none()
                && it.by == own.by
        });
        let Some(base) = base else { continue };
        let nesting = cell_index.nesting(base, at);
        let most =
            |cell: u64, tables: &[Table]| tables[base].figure(nesting.whole_of(cell)?).copied();
        let bounds: Vec<Option<Figure>> =
            tables[at].cells.iter().map(|it| most(it.0, tables)).collect();
        for (figure, bound) in tables[at].figures.iter_mut().zip(bounds) {
            let Some(bound) = bound.filter(|it| it.people < figure.people) else { continue };
            figure.people = bound.people;
            // The group's number has noise too: its interval bounds the cell, and not its estimate.
            figure.interval.low = figure.interval.low.min(bound.interval.low);
            figure.interval.high = figure.interval.high.min(bound.interval.high);
        }
    }
}

fn solve(
    lattice: &Lattice,
    measured: &[Option<Measured>],
    stretch: impl Fn(usize) -> Stretch,
) -> Result<Vec<Option<Figure>>> {
    Ok(reconcile_stretched(lattice, measured, stretch).map_err(no_sums)?.cells)
}
