//! Complementary suppression: measures remainders and hides the cells that subtraction could exploit, before anything
//! is published.
//!
//! (1) Mostly hidden tables in which sums cross are dropped. (2) The declared partitions of the others become one lattice.
//! (3) OTHER is measured where the policy pays for it. (4) The kernel and the guards suppress cells in turn, until neither
//! finds another. If the plan leaves noisy sums alone, the kernel sees only the others, and an audit reviews its result.
//! (5) Places that cut across the others are withdrawn where they would tell too much. Only step 3 sees more than
//! released numbers; it uses the thresholded discrete Gaussian. Proof: ../../release.md, privacy residual.md.

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};
use privacy::residual::{CellId, Other, RelationId, Remainder, remainders, suppress};
use privacy::{ClippedCount, Entropy};

use super::audit::Audit;
use super::bands::Bands;
use super::bases::Bases;
use super::containment::Containment;
use super::guard::{Drawn, Guard};
use super::left_alone::{self, LeftAlone, Withdrawn, beside};
use super::near_duplicate::NearDuplicates;
use super::packing::Packing;
use super::pairs::Pairs;
use super::person_days::{self, PersonDays};
use super::structural_zeros::StructuralZeros;
use super::{non_nested, sparse_table};
use crate::count::Bounded;
use crate::release::structure::cell_index::{CellIndex, narrow};
use crate::release::structure::declared::{Kind, Sum, Sums, no_sums};
use crate::release::{Table, no_randomness};
use planning::plan::{PrivatePlan, Subtraction, Untied, untied};

/// What suppression leaves beside the tables.
#[derive(Default)]
pub(in crate::release) struct Outcome {
    /// One table per remainder, in plan order.
    pub(in crate::release) others: Vec<Table>,
    /// How many cells were suppressed.
    pub(in crate::release) suppressed: usize,
    /// The least standard error of a difference that was left alone for its noise.
    pub(in crate::release) left_alone: Option<f64>,
}

/// A remainder that passed its gate, with the positions of its sum, its table among the remainders, and its parts.
struct Measured {
    sum: usize,
    table: usize,
    hidden: Vec<CellId>,
    people: u64,
    variance: f64,
}

/// The sums of a release, and what passed its gates.
struct Passed<'all> {
    sums: &'all Sums,
    /// The noisy people of each cell of the sums.
    answers: Vec<Option<u64>>,
    measured: Vec<Measured>,
}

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
        Box::new(PersonDays::new(drawn)),
    ]
}

/// Whether a difference may be left alone for its noise, so that [`tables`] needs that of the sums.
pub(in crate::release) fn relies_on_noise(plan: &PrivatePlan) -> bool {
    plan.rules.subtraction == Subtraction::RangeOrNoise || person_days::add_up_in(plan)
}

/// Suppresses the unsafe cells of `tables`, and measures the remainders; `counts` are the exact ones.
///
/// # Errors
/// A fault when the system's generator fails.
pub(in crate::release) fn tables(
    plan: &PrivatePlan,
    tables: &mut [Table],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<Outcome> {
    // Noise protects the sums between the tables of an event (planning crowd.md).
    if plan.is_of_event() {
        return Ok(Outcome { left_alone: Some(plan.floor.people().into()), ..Outcome::default() });
    }
    // Noise protects the sums between a pooled table and the others (planning pools.md).
    let beside_pools = plan.has_tables_beside_pools().then(|| f64::from(plan.floor.people()));
    let plan = &plan.without_pooled();
    let tables = &mut tables[..plan.marginals().count()];
    if let Some(Untied { what, .. }) = untied(&plan.families) {
        return Err(Error::fault(Code::F03, format!("a plan that no policy allows: {what}")));
    }
    let index = CellIndex::new(plan);
    let mut kept = sparse_table::kept(&index, tables);
    // A remainder is drawn once, so a plan that pays for one has one attempt. A policy of the older rule keeps its cells too.
    let may_retry = plan.remainders().next().is_none()
        && plan.rules.subtraction == Subtraction::RangeOrNoise
        && sparse_table::without_a_crossed(&index, tables, &kept).is_some();
    let drawn = if may_retry { tables.to_vec() } else { Vec::new() };
    let mut outcome = keeping(&kept, &index, tables, counts, entropy)?;
    // Which table costs the others their cells shows only afterwards. Without this, less noise could publish less.
    while may_retry
        && sparse_table::lost_much(&drawn, tables)
        && let Some(fewer) = sparse_table::without_a_crossed(&index, &drawn, &kept)
    {
        kept = fewer;
        let mut attempt = drawn.clone();
        let other = keeping(&kept, &index, &mut attempt, counts, entropy)?;
        if sparse_table::people(&attempt) > sparse_table::people(tables) {
            tables.swap_with_slice(&mut attempt);
            outcome = other;
        }
    }
    Ok(Outcome { left_alone: beside_pools.or(outcome.left_alone), ..outcome })
}

/// The same with only the `kept` tables in the lattice; the other nested ones are left out.
fn keeping(
    kept: &[bool],
    index: &CellIndex<'_>,
    tables: &mut [Table],
    counts: &[Bounded],
    entropy: &mut dyn Entropy,
) -> Result<Outcome> {
    let cells = |tables: &[Table]| tables.iter().map(|it| it.cells.len()).sum::<usize>();
    let (before, plan) = (cells(tables), index.plan);
    for ((table, kept), (family, it)) in tables.iter_mut().zip(kept).zip(&index.tables) {
        if !kept && !family.is_non_nested(it) {
            table.cells.clear();
            table.is_left_out = true;
        }
    }
    let nested = plan.only(kept);
    let nested = index.only(&nested, kept);
    let is_audited = plan.rules.subtraction == Subtraction::RangeOrNoise;
    let mut partitions = nested.partitions();
    partitions.extend(is_audited.then(|| beside(index, kept)).into_iter().flatten());
    let sums = index.sums(&partitions, tables);
    let others = plan.remainders().map(|(family, it)| plan.remainder_mechanism(family, it));
    let others = others.map(|it| Ok(Table::drawn(it?, Vec::new())));
    let mut others = others.collect::<Result<Vec<Table>>>()?;

    let all = Drawn::new(index, tables, None);
    let answers = sums.cells.iter().map(|it| all.people(*it)).collect();
    let mut passed = Passed { sums: &sums, answers, measured: Vec::new() };
    passed.measure((index, kept), &others, counts, entropy)?;
    let noise: BTreeMap<usize, f64> =
        passed.measured.iter().map(|it| (it.sum, it.variance)).collect();
    let first = left_alone::variances(&all, &sums, &BTreeSet::new());
    let audit = is_audited.then(|| Audit::new(&sums, (&first, &noise), plan.floor)).transpose()?;
    let staying: Vec<Table> =
        tables.iter().zip(kept).filter(|it| *it.1).map(|it| it.0.clone()).collect();
    let drawn = Drawn::new(&nested, &staying, audit.as_ref());
    let guards = guards(&drawn, &sums);
    let must_go: BTreeSet<CellId> = guards.iter().flat_map(|it| it.at_once()).collect();
    let settled = |sums: &[usize], must_go| passed.settled(sums, &guards, must_go);
    let (mut gone, others_gone) = if let Some(audit) = &audit {
        let is_claimed = |it: &CellId| kept[index.place(*it).0];
        let alone = LeftAlone::new(&sums, (&first, &noise), is_claimed, audit);
        alone.settle((&all, audit), must_go, settled)?
    } else {
        let mut withdrawn = settled(&passed.nested(), must_go)?;
        withdrawn.0.extend(non_nested::telling(&all, &withdrawn.0));
        withdrawn
    };
    gone.extend(non_nested::nearly_another(&Drawn::new(index, tables, audit.as_ref()), &gone));
    let left_alone = audit.as_ref().map(|it| it.least.get().sqrt()).filter(|it| it.is_finite());

    for (at, table) in tables.iter_mut().enumerate() {
        table.cells.retain(|it| !gone.contains(&index.cell(at, it.0)));
    }
    for it in passed.measured.iter().filter(|it| !others_gone.contains(&it.sum)) {
        others[it.table].cells.push((sums.all[it.sum].whole, it.people));
    }
    let suppressed = before - cells(tables) + others_gone.len();
    Ok(Outcome { others, suppressed, left_alone })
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
        let found = remainders(&lattice, &self.answers).map_err(no_sums)?;
        for Remainder { relation: RelationId(sum), hidden } in found {
            let Sum { whole, remainder, .. } = self.sums.all[sum];
            let Some(table) = remainder.map(|it| paid[it]) else { continue };
            let mut count = ClippedCount::default();
            let parts = hidden.iter().map(|it| index.place(self.sums.cells[it.0]));
            parts.for_each(|it| count.merge(counts[it.0].at(narrow(it.1))));
            let mechanism = &others[table].mechanism;
            if let Some(it) = mechanism.release(whole, count, entropy).map_err(no_randomness)? {
                let (people, variance) = (it.people(), mechanism.gate(whole).variance.to_f64());
                self.measured.push(Measured { sum, table, hidden, people, variance });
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
        let others = self.measured.iter().map(|it| {
            let relation = RelationId(guarded.partition_point(|at| *at < it.sum));
            let remainder = Remainder { relation, hidden: it.hidden.clone() };
            Other { remainder, noisy: Some(it.people) }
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
pub(in crate::release) mod tests;
