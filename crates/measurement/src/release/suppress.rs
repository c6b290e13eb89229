//! Complementary suppression: measures remainders and hides the cells that subtraction could exploit, before anything
//! is published.
//!
//! (1) Mostly hidden tables in which sums cross are dropped. (2) The others become one lattice: each cell of a coarser
//! table is the sum of cells of a finer one. (3) A part that nearly equals its total is suppressed, as is a category
//! that is nearly one site, or an authority that is nearly one district. (4) OTHER is measured where the policy pays
//! for it. (5) The kernel suppresses cells until no group smaller than a quorum can be derived from the rest, the bases,
//! the bands of another family, structural zeros or a map. (6) Non-nested places are published if they reveal nothing
//! new. Only step 4 sees more than released numbers; it uses the thresholded discrete Gaussian.
//! Proof: ../release.md, privacy residual.md.

use error::Code;
use privacy::residual::{
    CellId, Lattice, LatticeError, Other, Relation, RelationId, Suppression, parts_to_suppress,
    remainders, suppress,
};
use privacy::{ClippedCount, Entropy};

use super::bands::Bands;
use super::bases::Bases;
use super::cell_index::{CellIndex, Sum};
use super::packing::Packing;
use super::structural_zeros::StructuralZeros;
use super::{Table, no_randomness, sparse_table};
use super::{near_duplicate, non_nested, pairs, within_any};
use crate::count::Bounded;
use error::{Error, Result};
use planning::plan::{PrivatePlan, Untied, untied};

/// Suppresses the unsafe cells of `tables`, and measures the remainders; `counts` are the exact ones.
///
/// Returns one table per remainder, in plan order, and how many cells were suppressed.
///
/// # Errors
/// A fault when the system's generator fails.
pub(super) fn tables(
    plan: &PrivatePlan,
    tables: &mut [Table],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<(Vec<Table>, usize)> {
    if let Some(Untied { what, .. }) = untied(&plan.families) {
        return Err(Error::fault(Code::F03, format!("a plan that no policy allows: {what}")));
    }
    let kept = sparse_table::kept(plan, tables);
    let places = kept.places();
    let mut staying: Vec<Table> = places.iter().map(|&it| tables[it].clone()).collect();
    let exact: Vec<Bounded> = places.iter().map(|&it| counts[it].clone()).collect();
    let (measured, mut suppressed) =
        lattice(&kept.plan, &kept.sums, &mut staying, &exact, entropy)?;
    for (place, table) in places.into_iter().zip(staying) {
        tables[place] = table;
    }
    let across = plan.marginals().map(|(family, it)| family.is_non_nested(it));
    for ((table, kept), across) in tables.iter_mut().zip(&kept.stays).zip(across) {
        if !kept && !across {
            suppressed += table.cells.len();
            table.cells.clear();
            table.is_left_out = true;
        }
    }
    suppressed += non_nested::withdraw(plan, tables);
    let others = plan.remainders().map(|(family, it)| {
        let mut own = kept.plan.remainders().zip(&measured);
        let found = own.find(|((_, own), _)| own.name == it.name);
        let nothing = || {
            let mechanism = plan.remainder_mechanism(family, it)?;
            Ok(Table::drawn(mechanism, Vec::new()))
        };
        found.map_or_else(nothing, |it| Ok(it.1.clone()))
    });
    Ok((others.collect::<Result<_>>()?, suppressed))
}

/// The same for tables that are all kept; `sums` are those of `plan`.
fn lattice(
    plan: &PrivatePlan,
    sums: &[Sum],
    tables: &mut [Table],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<(Vec<Table>, usize)> {
    let cell_index = CellIndex::new(plan);
    let relations: Vec<Relation> = sums.iter().map(|it| it.relation.clone()).collect();
    let lattice = Lattice::new(cell_index.cells(), &relations).map_err(|cause| wrong(&cause))?;
    let answers = cell_index.answers(tables);
    let mut must_go = parts_to_suppress(cell_index.pairs(tables), plan.floor);
    must_go.extend(near_duplicate::cells(plan, &cell_index, tables));
    must_go.extend(pairs::cells(plan, &cell_index, tables));
    must_go.extend(within_any::cells(plan, &cell_index, tables));
    let unguarded = cell_index.without_twin();
    must_go.extend(unguarded.into_iter().filter(|it| answers[it.0].is_some()));
    must_go.sort_unstable();
    must_go.dedup();
    let mut others = plan
        .remainders()
        .map(|(family, it)| {
            let mechanism = plan.remainder_mechanism(family, it)?;
            Ok(Table::drawn(mechanism, Vec::new()))
        })
        .collect::<Result<Vec<Table>>>()?;
    let mut measured = Vec::new();
    for remainder in remainders(&lattice, &answers).map_err(|cause| wrong(&cause))? {
        let Some((other, whole)) = paid(sums, remainder.relation) else { continue };
        let Some(table) = others.get(other) else { continue };
        let mut count = ClippedCount::default();
        remainder.hidden.iter().for_each(|it| count.merge(cell_index.count(*it, counts)));
        let opened = table.mechanism.release(whole, count, entropy).map_err(no_randomness)?;
        let noisy = opened.map(|it| it.people());
        measured.push(Other { noisy, remainder });
    }
    let (twins, bases) = (cell_index.twins(), Bases::new(plan, &cell_index, tables));
    let bands = Bands::new(plan, &cell_index, tables);
    let zeros = StructuralZeros::new(plan, &cell_index, tables, &bases);
    let packings = Packing::all(plan, &cell_index, tables);
    let suppression = settled(&lattice, (&answers, &measured), must_go, |stays| {
        // Without its clipped count a group cannot be guarded against its parts, so it is not printed with them.
        let apart = twins.iter().filter(|(whole, clipped)| stays(whole) != stays(clipped));
        let apart = apart.map(|(whole, clipped)| if stays(whole) { *whole } else { *clipped });
        let pinned = relations.iter().filter_map(|it| bases.further(it, stays));
        let bounding = relations.iter().filter_map(|it| bases.bounding(it, stays));
        let mut further: Vec<CellId> = apart.chain(pinned).chain(bounding).collect();
        further.extend(bands.further(stays));
        further.extend(zeros.further(stays));
        for packing in &packings {
            further.extend(packing.further(stays)?);
        }
        Ok(further)
    })?;
    for (at, table) in tables.iter_mut().enumerate() {
        let stays =
            |cell| suppression.suppressed.binary_search(&cell_index.cell(at, cell)).is_err();
        table.cells.retain(|it| stays(it.0));
    }
    for Other { remainder, noisy } in measured {
        let stays = suppression.others_suppressed.binary_search(&remainder.relation).is_err();
        if let (Some((other, whole)), Some(people), true) =
            (paid(sums, remainder.relation), noisy, stays)
        {
            others.get_mut(other).into_iter().for_each(|it| it.cells.push((whole, people)));
        }
    }
    Ok((others, suppression.suppressed.len() + suppression.others_suppressed.len()))
}

/// Repeats suppression until `further`, which is told the cells that stay, finds no more that must go.
fn settled(
    lattice: &Lattice,
    (answers, measured): (&[Option<u64>], &[Other]),
    mut must_go: Vec<CellId>,
    further: impl Fn(&dyn Fn(&CellId) -> bool) -> Result<Vec<CellId>>,
) -> Result<Suppression> {
    loop {
        let suppression =
            suppress(lattice, answers, measured, &must_go).map_err(|cause| wrong(&cause))?;
        let stays = |it: &CellId| {
            answers.get(it.0).is_some_and(Option::is_some)
                && suppression.suppressed.binary_search(it).is_err()
        };
        let before = must_go.len();
        must_go.extend(further(&stays)?);
        must_go.sort_unstable();
        must_go.dedup();
        if must_go.len() == before {
            return Ok(suppression);
        }
    }
}

/// The remainder that the plan pays for in a relation, and the position of the relation's total.
fn paid(sums: &[Sum], relation: RelationId) -> Option<(usize, u64)> {
    let sum = sums.get(relation.0)?;
    Some((sum.remainder?, sum.whole))
}

fn wrong(cause: &LatticeError) -> Error {
    Error::fault(Code::F03, format!("the tables do not add up: {cause}"))
}

#[cfg(test)]
mod tests;
