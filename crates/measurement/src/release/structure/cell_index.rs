//! A single index over the cells of all tables of a plan, and which cell lies in which.
//!
//! It is read off the public code lists, one dimension at a time: no data is read, and no list of cells is made.
//! Proof: ../../release.md.

use std::ops::Range;

use privacy::residual::CellId;
use publication::dimension::{Dimension, Field, NOWHERE, bands};

use planning::plan::{Family, Marginal, PrivatePlan, snapshot_hours_in};

/// All cells of a plan.
pub(in crate::release) struct CellIndex<'plan> {
    pub(in crate::release) plan: &'plan PrivatePlan,
    pub(in crate::release) tables: Vec<(&'plan Family, &'plan Marginal)>,
    /// The ids of the cells of each table.
    pub(in crate::release) ids: Vec<Range<usize>>,
}

/// How the cells of one table lie in those of a coarser one; an axis for each of its dimensions, slowest first.
pub(in crate::release) struct Nesting(Vec<Axis>);

struct Axis {
    /// How far the values of the coarser dimension lie apart in its table.
    stride: u64,
    /// The coarser value of each value. The people of a district have a stay there, so passers are in none.
    around: Vec<Option<u64>>,
    /// The values inside each coarser value.
    inside: Vec<Vec<u64>>,
}

impl<'plan> CellIndex<'plan> {
    pub(in crate::release) fn new(plan: &'plan PrivatePlan) -> Self {
        let (tables, mut end) = (plan.marginals().collect::<Vec<_>>(), 0_usize);
        let ids = tables.iter().map(|(family, it)| {
            let start = end;
            end = end.saturating_add(narrow(plan.cells(family, it)));
            start..end
        });
        Self { plan, ids: ids.collect(), tables }
    }

    /// The index of `plan`, which has only the tables that are `kept`; their cells keep their ids.
    pub(in crate::release) fn only<'own>(
        &self,
        plan: &'own PrivatePlan,
        kept: &[bool],
    ) -> CellIndex<'own> {
        let ids = self.ids.iter().zip(kept).filter(|it| *it.1).map(|it| it.0.clone());
        CellIndex { plan, tables: plan.marginals().collect(), ids: ids.collect() }
    }

    pub(in crate::release) fn cell(&self, table: usize, cell: u64) -> CellId {
        CellId(self.ids[table].start + narrow(cell))
    }

    /// The table of a cell, and its number there.
    pub(in crate::release) fn place(&self, cell: CellId) -> (usize, u64) {
        let table = self.ids.partition_point(|it| it.start <= cell.0).saturating_sub(1);
        (table, wide(cell.0 - self.ids[table].start))
    }

    /// The hour at which a series counts its segments; `None` for any other plan.
    pub(in crate::release) fn hour_of_segments(&self) -> Option<u8> {
        let family = self.plan.families.iter().find(|it| it.rows.contains(&Dimension::Segment))?;
        snapshot_hours_in(&family.rows, &self.plan.codes.dayparts())
            .pop()
            .filter(|_| self.plan.is_series())
    }

    pub(in crate::release) fn nesting(&self, whole: usize, parts: usize) -> Nesting {
        let [coarse, fine] =
            [whole, parts].map(|it| PrivatePlan::dimensions(self.tables[it].0, self.tables[it].1));
        // The tables of a series meet at one hour only: this is its position in a list of hours or of dayparts.
        let hour = self.hour_of_segments();
        let shared_time = |of: Dimension| {
            let hour = hour.filter(|_| of.field() == Field::Hour)?;
            self.plan.codes.list(of).positions().get(usize::from(hour)).copied().map(u64::from)
        };
        let axis = |own: Dimension| {
            let list = self.plan.codes.list(own);
            let mut around = vec![Some(0); list.labels().len()];
            let Some(at) = coarse.iter().position(|it| own.is_within(*it)) else {
                if let Some(time) = shared_time(own) {
                    around = (0..wide(around.len())).map(|it| (it == time).then_some(0)).collect();
                }
                if own == Dimension::Segment
                    && (hour.is_some() || self.tables[parts].1.by.contains(&own))
                {
                    around.iter_mut().skip(bands::STAYERS.len()).take(1).for_each(|it| *it = None);
                }
                return Axis::new(1, 1, around);
            };
            let of = self.plan.codes.list(coarse[at]);
            if own == coarse[at] {
                around = (0..wide(around.len())).map(Some).collect();
            }
            let both = list.positions().iter().zip(of.positions());
            for (&own, &of) in both.filter(|it| own != coarse[at] && *it.1 != NOWHERE) {
                around.get_mut(narrow(own.into())).into_iter().for_each(|it| *it = Some(of.into()));
            }
            Axis::new(self.plan.cells_of(&coarse[at + 1..]), of.labels().len(), around)
        };
        // An axis with a single value puts all parts into the total of that hour.
        let time_of_total = coarse.iter().enumerate().find_map(|(at, &of)| {
            let (stride, times) =
                (self.plan.cells_of(&coarse[at + 1..]), self.plan.cells_of(&[of]));
            Some(Axis::new(stride, narrow(times), vec![Some(shared_time(of)?)]))
        });
        Nesting(fine.into_iter().map(axis).chain(time_of_total).collect())
    }
}

impl Axis {
    fn new(stride: u64, values: usize, around: Vec<Option<u64>>) -> Self {
        let mut inside = vec![Vec::new(); values.max(1)];
        for (value, of) in (0..).zip(&around).filter_map(|it| Some((it.0, (*it.1)?))) {
            inside[narrow(of)].push(value);
        }
        Self { stride: stride.max(1), around, inside }
    }

    fn inside(&self, whole: u64) -> &[u64] {
        &self.inside[narrow(whole / self.stride) % self.inside.len()]
    }
}

impl Nesting {
    /// The coarser cell that a cell lies in.
    pub(in crate::release) fn whole_of(&self, mut cell: u64) -> Option<u64> {
        self.0.iter().rev().try_fold(0, |whole, axis| {
            let values = wide(axis.around.len());
            let of = axis.around[narrow(cell.checked_rem(values)?)]?;
            cell /= values;
            Some(whole + of * axis.stride)
        })
    }

    /// The cells in a coarser cell, ascending.
    pub(in crate::release) fn parts_of(&self, whole: u64) -> Vec<u64> {
        self.0.iter().fold(vec![0], |cells, axis| {
            let (values, inside) = (wide(axis.around.len()), axis.inside(whole));
            cells.iter().flat_map(|at| inside.iter().map(move |it| at * values + it)).collect()
        })
    }

    /// How many those are.
    pub(in crate::release) fn count_of(&self, whole: u64) -> usize {
        self.0.iter().map(|it| it.inside(whole).len()).product()
    }
}

pub(in crate::release) fn wide(number: usize) -> u64 {
    u64::try_from(number).unwrap_or(u64::MAX)
}

pub(in crate::release) fn narrow(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}
