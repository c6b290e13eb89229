//! Complementary suppression: measures remainders and hides the cells that subtraction could exploit, before anything
//! is published.
//!
//! (1) Mostly hidden tables in which sums cross are dropped. (2) The declared partitions of the others become one lattice.
//! (3) OTHER is measured where the policy pays for it. (4) The kernel and the guards suppress cells in turn, until neither
//! finds another. If the plan leaves noisy sums alone, the kernel sees only the others, and an audit reviews its result.
//! (5) Places that cut across the others are withdrawn where they would tell too much. Only step 3 sees more than
//! released numbers; it uses the thresholded discrete Gaussian. Proof: ../release.md, privacy residual.md.

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};
use privacy::residual::{CellId, Other, RelationId, Remainder, remainders, suppress};
use privacy::{ClippedCount, Entropy};

use super::audit::Audit;
use super::bands::Bands;
use super::bases::Bases;
use super::cell_index::{CellIndex, narrow};
use super::containment::Containment;
use super::declared::{Kind, Partition, Sums, no_sums};
use super::guard::{Drawn, Guard};
use super::left_alone::LeftAlone;
use super::near_duplicate::NearDuplicates;
use super::packing::Packing;
use super::pairs::Pairs;
use super::structural_zeros::StructuralZeros;
use super::{Table, no_randomness, non_nested, sparse_table};
use crate::count::Bounded;
use planning::plan::{PrivatePlan, Subtraction, Untied, untied};

/// What suppression leaves beside the tables.
#[derive(Default)]
pub(super) struct Outcome {
    /// One table per remainder, in plan order.
    pub(super) others: Vec<Table>,
    /// How many cells were suppressed.
    pub(super) suppressed: usize,
    /// The least standard error of a difference that was left alone for its noise.
    pub(super) left_alone: Option<f64>,
}

/// A remainder that passed its gate; its relation is a position among the sums.
struct Measured {
    other: Other,
    /// Its table among the remainders of the plan, and its cell.
    place: (usize, u64),
}

/// The sums of a release, and what passed its gates.
struct Passed<'all> {
    sums: &'all Sums,
    /// The noisy people of each cell of the sums.
    answers: Vec<Option<u64>>,
    measured: Vec<Measured>,
}

/// The cells that go, and the sums whose measured remainders do.
type Withdrawn = (BTreeSet<CellId>, Vec<usize>);

/// Every guard.
fn guards<'all>(drawn: &'all Drawn<'all>, sums: &'all Sums) -> Vec<Box<dyn Guard + 'all>> {
    let bases = Bases::new(drawn, &sums.all);
    vec![
        Box::new(Containment(drawn)),
        Box::new(NearDuplicates(drawn)),
        Box::new(Pairs(drawn)),
        Box::new(Bands::new(drawn)),
        Box::new(StructuralZeros::new(drawn, &bases)),
        Box::new(bases),
        Box::new(Packing::all(drawn)),
    ]
}

/// Suppresses the unsafe cells of `tables`, and measures the remainders; `counts` are the exact ones.
///
/// # Errors
/// A fault when the system's generator fails.
pub(super) fn tables(
    plan: &PrivatePlan,
    tables: &mut [Table],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<Outcome> {
    if let Some(Untied { what, .. }) = untied(&plan.families) {
        return Err(Error::fault(Code::F03, format!("a plan that no policy allows: {what}")));
    }
    let cells = |tables: &[Table]| tables.iter().map(|it| it.cells.len()).sum::<usize>();
    let (before, index) = (cells(tables), CellIndex::new(plan));
    let kept = sparse_table::kept(&index, tables);
    for ((table, kept), (family, it)) in tables.iter_mut().zip(&kept).zip(&index.tables) {
        if !kept && !family.is_non_nested(it) {
            table.cells.clear();
            table.is_left_out = true;
        }
    }
    let nested = plan.only(&kept);
    let nested = index.only(&nested, &kept);
    let is_audited = plan.rules.subtraction == Subtraction::RangeOrNoise;
    let mut partitions = nested.partitions();
    partitions.extend(is_audited.then(|| beside(&index, &kept)).into_iter().flatten());
    let sums = index.sums(&partitions, tables);
    let others = plan.remainders().map(|(family, it)| plan.remainder_mechanism(family, it));
    let others = others.map(|it| Ok(Table::drawn(it?, Vec::new())));
    let mut others = others.collect::<Result<Vec<Table>>>()?;

    let all = Drawn::new(&index, tables, None);
    let answers = sums.cells.iter().map(|it| all.people(*it)).collect();
    let mut passed = Passed { sums: &sums, answers, measured: Vec::new() };
    passed.measure((&index, &kept), &others, counts, entropy)?;
    let noise = passed.measured.iter().map(|it| {
        (
            it.other.remainder.relation.0,
            others[it.place.0].mechanism.gate(it.place.1).variance.to_f64(),
        )
    });
    let noise: BTreeMap<usize, f64> = noise.collect();
    let variances = |gone: &BTreeSet<CellId>| -> Vec<Option<f64>> {
        let shown = sums.cells.iter().zip(&passed.answers);
        let shown = shown.map(|(id, it)| it.filter(|_| !gone.contains(id)).and(Some(id)));
        shown.map(|id| Some(all.gate(*id?).variance.to_f64())).collect()
    };
    let first = variances(&BTreeSet::new());
    let audit = is_audited.then(|| Audit::new(&sums, (&first, &noise), plan.floor)).transpose()?;
    let staying: Vec<Table> =
        tables.iter().zip(&kept).filter(|it| *it.1).map(|it| it.0.clone()).collect();
    let drawn = Drawn::new(&nested, &staying, audit.as_ref());
    let guards = guards(&drawn, &sums);
    let mut must_go: BTreeSet<CellId> = guards.iter().flat_map(|it| it.at_once()).collect();
    let telling = |gone: &BTreeSet<CellId>| non_nested::telling(&all, gone);

    let ((mut gone, others_gone), least) = if let Some(audit) = &audit {
        let is_claimed = |it: &CellId| kept[index.place(*it).0];
        let mut alone = LeftAlone::new(&sums, (&first, noise.keys().copied()), is_claimed, audit);
        loop {
            let withdrawn = passed.settled(&alone.guarded(), &guards, must_go.clone())?;
            let shown = variances(&withdrawn.0);
            let audit = Audit::new(&sums, (&shown, &noise), plan.floor)?;
            match alone.review(&audit, &shown, &telling(&withdrawn.0)) {
                Some(across) => must_go.extend(across),
                None => break (withdrawn, alone.least),
            }
        }
    } else {
        let mut withdrawn = passed.settled(&passed.nested(), &guards, must_go)?;
        withdrawn.0.extend(telling(&withdrawn.0));
        (withdrawn, f64::INFINITY)
    };
    gone.extend(non_nested::nearly_another(&Drawn::new(&index, tables, audit.as_ref()), &gone));
    let least = audit.as_ref().map_or(least, |it| it.least.get().min(least));

    for (at, table) in tables.iter_mut().enumerate() {
        table.cells.retain(|it| !gone.contains(&index.cell(at, it.0)));
    }
    for Measured { other, place } in &passed.measured {
        let people = other.noisy.filter(|_| !others_gone.contains(&other.remainder.relation.0));
        others[place.0].cells.extend(people.map(|it| (place.1, it)));
    }
    let suppressed = before - cells(tables) + others_gone.len();
    Ok(Outcome { others, suppressed, left_alone: least.is_finite().then(|| least.sqrt()) })
}

/// The partitions that a reader knows beside those of the `kept` tables.
fn beside(index: &CellIndex<'_>, kept: &[bool]) -> Vec<Partition> {
    let dropped = index.refinements().into_iter().map(|it| it.tables);
    let known = dropped.filter(|it| !(kept[it[0]] && kept[it[1]])).chain(index.twins());
    let known = known.map(|it| index.partition(it, Kind::Known));
    let across = non_nested::tables(index).filter_map(|it| Some([it.0, *it.1.first()?]));
    known.chain(across.map(|it| index.partition(it, Kind::Across))).collect()
}

impl Passed<'_> {
    /// The positions of the nested sums; they come first.
    fn nested(&self) -> Vec<usize> {
        (0..self.sums.all.partition_point(|it| it.kind == Kind::Nested)).collect()
    }

    /// Draws each remainder that the plan pays for; `others` are their tables.
    fn measure(
        &mut self,
        (index, kept): (&CellIndex<'_>, &[bool]),
        others: &[Table],
        counts: &[Bounded],
        entropy: &mut dyn Entropy,
    ) -> Result<()> {
        let mut kept = kept.iter().copied();
        let is_paid = index.plan.families.iter().flat_map(|family| {
            let own: Vec<bool> = kept.by_ref().take(family.marginals.len()).collect();
            family
                .remainders
                .iter()
                .map(move |it| own[it.refinement.whole] && own[it.refinement.parts])
        });
        let paid: Vec<usize> = is_paid.enumerate().filter(|it| it.1).map(|it| it.0).collect();
        if paid.is_empty() {
            return Ok(());
        }
        let lattice = self.sums.lattice(&self.nested())?;
        for remainder in remainders(&lattice, &self.answers).map_err(no_sums)? {
            let sum = &self.sums.all[remainder.relation.0];
            let Some(table) = sum.remainder.map(|it| paid[it]) else { continue };
            let mut count = ClippedCount::default();
            for (table, cell) in
                remainder.hidden.iter().map(|it| index.place(self.sums.cells[it.0]))
            {
                count.merge(counts[table].at(narrow(cell)));
            }
            let opened = others[table].mechanism.release(sum.whole, count, entropy);
            if let Some(opened) = opened.map_err(no_randomness)? {
                let other = Other { noisy: Some(opened.people()), remainder };
                self.measured.push(Measured { other, place: (table, sum.whole) });
            }
        }
        Ok(())
    }

    /// Repeats suppression over the `guarded` sums until no guard finds another cell that must go.
    fn settled(
        &self,
        guarded: &[usize],
        guards: &[Box<dyn Guard + '_>],
        mut must_go: BTreeSet<CellId>,
    ) -> Result<Withdrawn> {
        let (sums, lattice) = (self.sums, self.sums.lattice(guarded)?);
        let others = self.measured.iter().map(|Measured { other, .. }| {
            let relation = guarded.partition_point(|it| *it < other.remainder.relation.0);
            let hidden = other.remainder.hidden.clone();
            Other { remainder: Remainder { relation: RelationId(relation), hidden }, ..*other }
        });
        let others: Vec<Other> = others.collect();
        loop {
            let first: Vec<CellId> = must_go.iter().map(|it| CellId(sums.at(*it))).collect();
            let found = suppress(&lattice, &self.answers, &others, &first).map_err(no_sums)?;
            let stays = |id: &CellId| {
                sums.cells.binary_search(id).is_ok_and(|at| {
                    self.answers[at].is_some()
                        && found.suppressed.binary_search(&CellId(at)).is_err()
                })
            };
            for guard in guards {
                must_go.extend(guard.further(&stays)?);
            }
            if must_go.len() == first.len() {
                let others = found.others_suppressed.iter().map(|it| guarded[it.0]).collect();
                return Ok((found.suppressed.iter().map(|it| sums.cells[it.0]).collect(), others));
            }
        }
    }
}

#[cfg(test)]
pub(super) mod tests;
