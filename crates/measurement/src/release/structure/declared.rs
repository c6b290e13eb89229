//! What a plan declares about its tables: which partition the cells of which, and which cells contain which.
//!
//! The lattice, the guards, the audit and the printed figures all read these. Only the sums that are connected with a
//! shown cell are written out; the others tie nothing that anybody knows. Proof: ../../release.md.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use error::{Code, Error, Result};
use privacy::residual::{CellId, Lattice, Relation};
use publication::dimension::Dimension;

use super::cell_index::{CellIndex, Nesting, narrow, wide};
use crate::release::Table;
use planning::plan::{Family, Marginal, Subtraction, snapshot_hours_in};

/// What can be done about a sum.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(in crate::release) enum Kind {
    /// The kernel can guard it.
    Nested,
    /// Its total cuts across other places, and can only be withdrawn.
    Across,
    /// Nothing: it only tells the audit what a reader knows.
    Known,
}

/// Two tables of which each cell of one is the sum of cells of the other, person by person.
pub(in crate::release) struct Partition {
    /// The coarser table and the finer one.
    pub(in crate::release) tables: [usize; 2],
    pub(in crate::release) nesting: Nesting,
    ids: [Range<usize>; 2],
    /// The same number for partitions over the same dimension.
    over: usize,
    remainder: Option<usize>,
    kind: Kind,
}

/// One total and its parts.
pub(in crate::release) struct Sum {
    pub(in crate::release) relation: Relation,
    /// The position of the total in its table.
    pub(in crate::release) whole: u64,
    /// The remainder that the plan pays for.
    pub(in crate::release) remainder: Option<usize>,
    pub(in crate::release) kind: Kind,
}

/// Sums in the order of their partitions and totals, and their cells with all shown ones, ascending.
pub(in crate::release) struct Sums {
    pub(in crate::release) all: Vec<Sum>,
    pub(in crate::release) cells: Vec<CellId>,
}

impl CellIndex<'_> {
    pub(in crate::release) fn partition(&self, tables: [usize; 2], kind: Kind) -> Partition {
        let (nesting, ids) =
            (self.nesting(tables[0], tables[1]), tables.map(|it| self.ids[it].clone()));
        Partition { tables, nesting, ids, over: usize::MAX, remainder: None, kind }
    }

    /// The partitions between tables of one family.
    pub(in crate::release) fn refinements(&self) -> Vec<Partition> {
        let (mut all, mut first, mut paid) = (Vec::new(), 0, 0);
        // Sectors in districts are one step whatever else the tables group by, so that the kernel can suppress by column.
        let mut steps = BTreeMap::new();
        let only = |one: usize, other: usize| -> BTreeSet<Dimension> {
            let by = self.tables[one].1.by.iter().copied();
            by.filter(|it| !self.tables[other].1.by.contains(it)).collect()
        };
        for family in &self.plan.families {
            for it in family.refinements() {
                let remainder = family.remainders.iter().position(|of| of.refinement == it);
                let (whole, parts, next) = (first + it.whole, first + it.parts, steps.len());
                all.push(Partition {
                    over: *steps.entry([only(parts, whole), only(whole, parts)]).or_insert(next),
                    remainder: remainder.map(|at| paid + at),
                    ..self.partition([whole, parts], Kind::Nested)
                });
            }
            first += family.marginals.len();
            paid += family.remainders.len();
        }
        all
    }

    /// These, and tables of unclipped people that two families have: a person with a kept cell in one has one in the other.
    pub(in crate::release) fn partitions(&self) -> Vec<Partition> {
        let repeated = self.alike(|(own, it), (family, of)| {
            !std::ptr::eq(own, family) && is_unclipped(own, it) && is_unclipped(family, of)
        });
        let repeated = repeated.filter(|it| it[0] < it[1]);
        let repeated = repeated.map(|it| self.partition(it, Kind::Nested));
        self.refinements().into_iter().chain(repeated).chain(self.sums_of_series()).collect()
    }

    /// In a series by segment: residents, workers and visitors add up to the people whom another table counts at the same
    /// hour, such as the daypart 10-16 at 13:00. Any further table of that hour repeats the total.
    /// In a series of nights away, the places of a night add up to its total.
    pub(in crate::release) fn sums_of_series(&self) -> Vec<Partition> {
        if self.plan.view.is_of_nights_away() {
            let all = 0..self.tables.len();
            let total = all
                .clone()
                .min_by_key(|table| self.tables[*table].0.rows.len())
                .unwrap_or_default();
            let parts = all.filter(|table| *table != total);
            return parts.map(|table| self.partition([total, table], Kind::Nested)).collect();
        }
        let Some(hour) = self.hour_of_segments() else { return Vec::new() };
        let (dayparts, rows) =
            (self.plan.codes.dayparts(), |at: usize| &self.plan.families[at].rows);
        let of_hour = (0..self.tables.len())
            .filter(|at| snapshot_hours_in(rows(*at), &dayparts).contains(&hour));
        let Some(total) = of_hour.clone().find(|at| !rows(*at).contains(&Dimension::Segment))
        else {
            return Vec::new();
        };
        of_hour
            .filter(|at| *at != total)
            .map(|at| self.partition([total, at], Kind::Nested))
            .collect()
    }

    /// Tables of clipped people, each with the table of the same people unclipped.
    pub(in crate::release) fn twins(&self) -> impl Iterator<Item = [usize; 2]> {
        self.alike(|(own, it), (family, of)| {
            std::ptr::eq(own, family) && own.is_twin(it) && is_unclipped(own, of)
        })
    }

    /// For each table: the first that has the same groups and `fits` it, and itself.
    fn alike(
        &self,
        fits: impl Fn((&Family, &Marginal), (&Family, &Marginal)) -> bool,
    ) -> impl Iterator<Item = [usize; 2]> {
        self.tables.iter().enumerate().filter_map(move |(at, own)| {
            Some([self.tables.iter().position(|it| it.1.by == own.1.by && fits(*it, *own))?, at])
        })
    }

    /// Each shown cell with each shown cell that contains it and others, as far as both count people alike: (whole, part).
    pub(in crate::release) fn containments(&self, shown: &[Table]) -> Vec<(CellId, CellId)> {
        let mut pairs = Vec::new();
        for (at, (own, parts)) in self.tables.iter().enumerate() {
            let mut add = |table: usize, whole_of: &dyn Fn(u64) -> Option<u64>| {
                pairs.extend(shown[at].cells.iter().filter_map(|&(cell, _)| {
                    let whole = whole_of(cell).filter(|it| shown[table].people(*it).is_some())?;
                    Some((self.cell(table, whole), self.cell(at, cell)))
                }));
            };
            for (table, (family, whole)) in self.tables.iter().enumerate() {
                // A person who has a kept cell in one family has one in every other.
                let holds = if std::ptr::eq(*family, *own) {
                    family.contains(whole, parts)
                } else {
                    !family.is_on_rows(whole) && own.is_on_rows(parts) && whole.covers(parts)
                };
                if !holds {
                    continue;
                }
                let (nesting, mut passed) =
                    (self.nesting(table, at), BTreeMap::<u64, usize>::new());
                // Another part of the same sum that passed its gate is a quorum for certain; the older rule tries the pair anyway.
                let is_sum =
                    std::ptr::eq(*family, *own) && own.is_on_rows(whole) == own.is_on_rows(parts);
                if is_sum && self.plan.rules.subtraction == Subtraction::RangeOrNoise {
                    for of in shown[at].cells.iter().filter_map(|it| nesting.whole_of(it.0)) {
                        *passed.entry(of).or_default() += 1;
                    }
                }
                let is_open = |of: &u64| {
                    nesting.count_of(*of) > 1 && passed.get(of).is_none_or(|it| *it == 1)
                };
                add(table, &|it| nesting.whole_of(it).filter(is_open));
            }
            // Some tables have their totals as cells, labelled `any`.
            let dimensions = planning::plan::PrivatePlan::dimensions(own, parts);
            for (place, &of) in dimensions.iter().enumerate() {
                let any = self.plan.codes.any(of).filter(|_| of != Dimension::Combination);
                let Some(any) = any.map(wide) else { continue };
                let stride = self.plan.cells_of(&dimensions[place + 1..]).max(1);
                let total = |cell| cell + (any - cell / stride % (any + 1)) * stride;
                add(at, &|cell| Some(total(cell)).filter(|it| *it != cell));
            }
        }
        pairs
    }

    /// The sums of some partitions that are connected with a shown cell.
    ///
    /// The older rule of subtraction chooses cells by every hidden part. The newer leaves out parts that are all hidden
    /// and in no other sum, below a hidden total: they share its range.
    pub(in crate::release) fn sums(&self, partitions: &[Partition], shown: &[Table]) -> Sums {
        let tables = shown.iter().enumerate();
        let shown = tables.flat_map(|(at, it)| it.cells.iter().map(move |it| self.cell(at, it.0)));
        let shown: Vec<CellId> = shown.collect();
        let is_last = |own: &Partition| {
            self.plan.rules.subtraction == Subtraction::RangeOrNoise
                && partitions.iter().filter(|it| it.ids.contains(&own.ids[1])).count() == 1
        };
        let is_last: Vec<bool> = partitions.iter().map(is_last).collect();
        let (mut next, mut found) = (shown.clone(), BTreeMap::new());
        let mut cells: BTreeSet<CellId> = shown.iter().copied().collect();
        while let Some(CellId(cell)) = next.pop() {
            for (at, own) in partitions.iter().enumerate() {
                let [as_total, as_part] =
                    own.ids.each_ref().map(|it| it.contains(&cell).then(|| wide(cell - it.start)));
                let whole = as_total.or_else(|| own.nesting.whole_of(as_part?));
                let Some(whole) = whole.filter(|it| !found.contains_key(&(at, *it))) else {
                    continue;
                };
                let id = |side: usize, cell| CellId(own.ids[side].start + narrow(cell));
                let (parent, parts) = (id(0, whole), own.nesting.count_of(whole));
                let is_idle =
                    own.kind == Kind::Across || is_last[at] && as_total.is_some() && parts > 1;
                if parts == 0 || is_idle && shown.binary_search(&parent).is_err() {
                    continue;
                }
                let children: Vec<CellId> =
                    own.nesting.parts_of(whole).into_iter().map(|it| id(1, it)).collect();
                next.extend(children.iter().chain([&parent]).filter(|it| cells.insert(**it)));
                let relation = Relation { parent, children, over: own.over };
                let sum = Sum { relation, whole, remainder: own.remainder, kind: own.kind };
                found.insert((at, whole), sum);
            }
        }
        Sums { all: found.into_values().collect(), cells: cells.into_iter().collect() }
    }
}

/// Whether a table counts people whole, and not by row cells.
pub(in crate::release) fn is_unclipped(family: &Family, table: &Marginal) -> bool {
    table.weights.is_none() && !family.is_on_rows(table)
}

impl Sums {
    /// The position of one of its cells.
    pub(in crate::release) fn at(&self, cell: CellId) -> usize {
        self.cells.partition_point(|it| *it < cell)
    }

    /// The lattice of the sums at some positions; its cells are positions too.
    pub(in crate::release) fn lattice(&self, chosen: &[usize]) -> Result<Lattice> {
        let relations = chosen.iter().map(|at| &self.all[*at].relation).map(|it| Relation {
            parent: CellId(self.at(it.parent)),
            children: it.children.iter().map(|it| CellId(self.at(*it))).collect(),
            over: it.over,
        });
        Lattice::new(self.cells.len(), &relations.collect::<Vec<_>>()).map_err(no_sums)
    }
}

#[expect(clippy::needless_pass_by_value, reason = "what map_err gives")]
pub(in crate::release) fn no_sums(cause: impl ToString) -> Error {
    Error::fault(Code::F03, format!("the tables do not add up: {}", cause.to_string()))
}
