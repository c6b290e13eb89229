//! Which sums are left alone because their remainders carry enough noise, and which the kernel must guard.
//!
//! A sum is left alone only while its total is published and its remainder has a standard error of the floor or more.
//! Where a hidden cell that may be small can still be estimated better than that, the nearest such sum is guarded too.
//! Sums only ever become guarded, so this ends. Proof: audit.md. Source: privacy model §6.

use std::collections::{BTreeMap, BTreeSet};

use error::Result;
use privacy::residual::CellId;

use super::audit::Audit;
use super::guard::Drawn;
use super::non_nested;
use crate::release::structure::cell_index::CellIndex;
use crate::release::structure::declared::{Kind, Partition, Sums};
use crate::release::structure::heads;

/// The cells that go, and the sums whose measured remainders do.
pub(in crate::release) type Withdrawn = (BTreeSet<CellId>, Vec<usize>);

/// The partitions that a reader knows beside those of the `kept` tables.
pub(in crate::release) fn beside(index: &CellIndex<'_>, kept: &[bool]) -> Vec<Partition> {
    let dropped = index.refinements().into_iter().map(|it| it.tables);
    let known = dropped.filter(|it| !(kept[it[0]] && kept[it[1]])).chain(index.twins());
    let known = known.map(|it| index.partition(it, Kind::Known));
    let across = non_nested::tables(index).filter_map(|it| Some([it.0, *it.1.first()?]));
    known.chain(across.map(|it| index.partition(it, Kind::Across))).collect()
}

/// The variance of each cell of the sums that passed its gate and is not `gone`, from all its figures together.
pub(in crate::release) fn variances(
    all: &Drawn<'_>,
    sums: &Sums,
    gone: &BTreeSet<CellId>,
) -> Vec<Option<f64>> {
    let stays = |id: &CellId| all.people(*id).is_some() && !gone.contains(id);
    let variance = |id: &CellId| heads::variance(all.index, all.tables, *id, heads::EVERY_DAY);
    sums.cells.iter().map(|id| stays(id).then(|| variance(id))).collect()
}

/// What was decided about each sum; cells are positions among those of the sums.
pub(in crate::release) struct LeftAlone<'all> {
    sums: &'all Sums,
    /// The parts of each sum, and then its total.
    members: Vec<Vec<usize>>,
    /// The sums of each cell.
    around: Vec<Vec<usize>>,
    /// The cells that hold a quorum for certain, or of which nothing is claimed.
    is_harmless: Vec<bool>,
    is_guarded: Vec<bool>,
    /// The least variance of what the last review left alone.
    least: f64,
    /// The variances of the remainders that passed their gates, by sum.
    measured: &'all BTreeMap<usize, f64>,
}

impl<'all> LeftAlone<'all> {
    /// Begins with the sums that are guarded in any case: `passed` are the variances of the cells that passed their gates,
    /// and `measured` those of the remainders that did.
    pub(in crate::release) fn new(
        sums: &'all Sums,
        (passed, measured): (&[Option<f64>], &'all BTreeMap<usize, f64>),
        is_claimed: impl Fn(&CellId) -> bool,
        audit: &Audit<'_>,
    ) -> Self {
        let members = sums.all.iter().map(|it| &it.relation);
        let members = members.map(|it| it.children.iter().chain([&it.parent]));
        let members: Vec<Vec<usize>> =
            members.map(|it| it.map(|it| sums.at(*it)).collect()).collect();
        let mut around = vec![Vec::new(); passed.len()];
        for (at, own) in members.iter().enumerate() {
            for &cell in own {
                around[cell].push(at);
            }
        }
        let mut is_harmless: Vec<bool> = passed.iter().map(Option::is_some).collect();
        let mut next: Vec<usize> = (0..passed.len()).filter(|it| is_harmless[*it]).collect();
        while let Some(cell) = next.pop() {
            // A quorum is in each total around it, and in an only part.
            let sums = around[cell].iter().map(|it| &members[*it][..]);
            let holders = sums.flat_map(|it| if it.len() == 2 { it } else { &it[it.len() - 1..] });
            next.extend(holders.filter(|it| !std::mem::replace(&mut is_harmless[**it], true)));
        }
        is_harmless.iter_mut().zip(&sums.cells).for_each(|(it, id)| *it |= !is_claimed(id));
        let is_nested = |at: usize| sums.all[at].kind == Kind::Nested;
        // The kernel must see a measured remainder among all the sums from which it was chosen.
        let mut is_guarded = vec![false; members.len()];
        let mut next: Vec<usize> = measured.keys().copied().collect();
        while let Some(at) = next.pop() {
            if is_nested(at) && !std::mem::replace(&mut is_guarded[at], true) {
                next.extend(members[at].iter().flat_map(|it| &around[*it]));
            }
        }
        for (at, own) in members.iter().enumerate().filter(|it| is_nested(it.0)) {
            let noise: f64 = own.iter().filter_map(|it| passed[*it]).sum();
            is_guarded[at] |= own.len() == 2 || noise < audit.enough;
        }
        let mut own =
            Self { sums, members, around, is_harmless, is_guarded, least: f64::INFINITY, measured };
        own.guard_precise(passed, &audit.variances().1, audit.enough);
        own
    }

    /// Lets `settled` suppress over the guarded sums until a review accepts its result; `first` notes what is left alone.
    pub(in crate::release) fn settle(
        mut self,
        (all, first): (&Drawn<'_>, &Audit<'_>),
        mut must_go: BTreeSet<CellId>,
        settled: impl Fn(&[usize], BTreeSet<CellId>) -> Result<Withdrawn>,
    ) -> Result<Withdrawn> {
        loop {
            let guarded: Vec<usize> =
                (0..self.members.len()).filter(|it| self.is_guarded[*it]).collect();
            let withdrawn = settled(&guarded, must_go.clone())?;
            // The kernel may take a total for the sake of cells below it. Those go first, and it decides again.
            let (chosen, before) = (withdrawn.0.difference(&must_go), must_go.len());
            let finer: Vec<CellId> = chosen.flat_map(|it| self.below_top(*it)).collect();
            must_go.extend(finer.into_iter().filter(|it| all.people(*it).is_some()));
            if must_go.len() > before {
                continue;
            }
            let shown = variances(all, self.sums, &withdrawn.0);
            let audit = Audit::new(self.sums, (&shown, self.measured), all.judge.floor)?;
            let found = self.review(&audit, &shown, &non_nested::telling(all, &withdrawn.0));
            if found.is_none() {
                first.least.set(first.least.get().min(self.least));
                return Ok(withdrawn);
            }
            must_go.extend(found.into_iter().flatten());
        }
    }

    /// The cells below one that is a part of no guarded sum, as far as guarded sums lead.
    fn below_top(&self, top: CellId) -> Vec<CellId> {
        let guarded = |cell: usize| self.around[cell].iter().filter(|it| self.is_guarded[**it]);
        let parts = |at: &usize, of: usize| {
            self.members[*at].split_last().filter(|it| *it.0 == of).map(|it| it.1)
        };
        let top = self.sums.at(top);
        if guarded(top).any(|at| parts(at, top).is_none()) {
            return Vec::new();
        }
        let (mut below, mut next) = (BTreeSet::new(), vec![top]);
        while let Some(cell) = next.pop() {
            let own = guarded(cell).filter_map(|at| parts(at, cell)).flatten().copied();
            next.extend(own.filter(|it| below.insert(*it)));
        }
        below.into_iter().map(|it| self.sums.cells[it]).collect()
    }

    /// Guards each nested sum whose total is hidden or whose remainder is precise; says whether there was one.
    fn guard_precise(&mut self, shown: &[Option<f64>], rests: &[Option<f64>], enough: f64) -> bool {
        let mut is_new = false;
        for (at, sum) in self.sums.all.iter().enumerate().filter(|it| it.1.kind == Kind::Nested) {
            let is_hidden = shown[self.sums.at(sum.relation.parent)].is_none();
            if is_hidden || rests[at].is_some_and(|it| it < enough) {
                is_new |= !std::mem::replace(&mut self.is_guarded[at], true);
            }
        }
        is_new
    }

    /// Reviews what the kernel and the guards left `shown`; `telling` are the totals across that follow from no other cells.
    ///
    /// Returns `None` if all is safe; else more sums are guarded now, or the returned totals across must go.
    fn review(
        &mut self,
        audit: &Audit<'_>,
        shown: &[Option<f64>],
        telling: &BTreeSet<CellId>,
    ) -> Option<Vec<CellId>> {
        let ((cells, rests), sums) = (audit.variances(), &self.sums.all);
        if self.guard_precise(shown, &rests, audit.enough) {
            return Some(Vec::new());
        }
        let total = |at: usize| sums[at].relation.parent;
        let alone = |at: usize| {
            rests[at].filter(|_| match sums[at].kind {
                Kind::Nested => !self.is_guarded[at],
                Kind::Across => telling.contains(&total(at)),
                Kind::Known => false,
            })
        };
        let alone: Vec<Option<f64>> = (0..sums.len()).map(alone).collect();
        let is_precise = |at: &usize| alone[*at].is_some_and(|it| it < audit.enough);
        let mut blamed: Vec<usize> = (0..sums.len()).filter(is_precise).collect();
        let small = || (0..cells.len()).filter(|it| !self.is_harmless[*it]);
        if blamed.is_empty() {
            let mut seen = vec![false; sums.len()];
            let exposed = small().filter(|it| cells[*it] < audit.enough);
            blamed.extend(exposed.filter_map(|it| self.nearest(it, shown, &alone, &mut seen)));
        }
        let of_cells = small().map(|it| cells[it]).filter(|it| *it >= audit.enough);
        let least = alone.iter().flatten().copied().reduce(f64::min);
        self.least = least.map_or(f64::INFINITY, |it| of_cells.fold(it, f64::min));
        let (across, nested): (Vec<usize>, Vec<usize>) =
            blamed.iter().partition(|it| sums[**it].kind == Kind::Across);
        for at in nested {
            self.is_guarded[at] = true;
        }
        (!blamed.is_empty()).then(|| across.into_iter().map(total).collect())
    }

    /// The most precise of the sums left `alone` that are nearest to a cell, by way of hidden cells.
    fn nearest(
        &self,
        cell: usize,
        shown: &[Option<f64>],
        alone: &[Option<f64>],
        seen: &mut [bool],
    ) -> Option<usize> {
        let mut layer = vec![cell];
        while !layer.is_empty() {
            let sums = layer.iter().flat_map(|it| &self.around[*it]).copied();
            let sums: Vec<usize> =
                sums.filter(|it| !std::mem::replace(&mut seen[*it], true)).collect();
            let known = sums.iter().filter_map(|it| Some((*it, alone[*it]?)));
            if let Some(found) = known.min_by(|one, other| one.1.total_cmp(&other.1)) {
                return Some(found.0);
            }
            let members = sums.iter().flat_map(|it| &self.members[*it]).copied();
            layer = members.filter(|it| shown[*it].is_none()).collect();
        }
        None
    }
}
