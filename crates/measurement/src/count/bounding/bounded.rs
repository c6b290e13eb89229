//! Exact counts once L is known: each person has the weight that clipping at L gives their class.
//!
//! (1) Where nobody is clipped, counts stay as they are. (2) Otherwise a cell has n, the people of all classes, and Φ =
//! Σφ of the same people, as do its sums and bins. A function of the counters and of L alone.
//! Proof: tally.md. Source: privacy model §2 (soft bounding).

use std::sync::Arc;

use privacy::{CellLimit, ClippedCount, NormClass, SUM_BITS};

use super::paged::{Counter, Paged};
use crate::count::Counts;
use planning::plan::{Family, Marginal};

/// The exact numbers of one table that mechanisms take.
#[derive(Clone, Default)]
pub(crate) struct Bounded {
    people: Paged<u32>,
    /// The same people, one class after the other; empty where each person counts in full.
    classes: Arc<Paged<u32>>,
    /// Σφ in units of 2^−20 people; none where each person counts in full.
    units: Option<Paged<u64>>,
    /// In units of the measure, or of 2^−4 of it where people are clipped; by class, as they were counted, where people are
    /// clipped by their amounts.
    sums: Vec<Paged<u64>>,
    /// In people, or in units of 2^−20 where they are clipped.
    bins: Vec<Paged<u64>>,
}

/// The sum of each cell over its classes, each times its scale.
fn weighed<T: Counter + Into<u64>>(classes: &Paged<T>, scales: &[u64]) -> Paged<u64> {
    let cells = (classes.len() / scales.len().max(1)).max(1);
    let weigh = |(at, own): (usize, T)| {
        Some((at % cells, own.into().saturating_mul(*scales.get(at / cells)?)))
    };
    Paged::of(cells, classes.some().filter_map(weigh))
}

impl Counts {
    /// The numbers of a table in which everybody counts in full.
    pub(crate) fn whole(self) -> Bounded {
        let bins = self.bins.iter().map(|it| weighed(it, &[1])).collect();
        Bounded { people: self.people, sums: self.sums, bins, ..Bounded::default() }
    }

    /// The people of each run of `cells` cells together, in a table in which a person has one cell.
    pub(crate) fn merged(self, cells: usize) -> Bounded {
        let (all, cells) = (self.people, cells.max(1));
        let people =
            Paged::of(all.len().div_ceil(cells), all.some().map(|it| (it.0 / cells, it.1)));
        Bounded { people, ..Bounded::default() }
    }

    /// The numbers of a table `marginal` of `family` whose people are clipped at L = `limit`.
    pub(crate) fn clipped(self, family: &Family, marginal: &Marginal, limit: CellLimit) -> Bounded {
        let scales: Vec<u64> =
            NormClass::all(family.limit).map(|it| it.scale(limit).units().into()).collect();
        let of_sums: Vec<u64> = scales.iter().map(|it| it >> (20 - SUM_BITS)).collect();
        let cells = (self.people.len() / scales.len().max(1)).max(1);
        // The bins of quantiles of rows follow the plan's sums, and have no cap.
        let caps = marginal.sums.iter().map(|it| it.cap).chain(std::iter::repeat(None));
        let sums = caps.zip(self.sums).map(|(cap, own)| match cap {
            Some(_) => weighed(&own, &of_sums),
            None => own,
        });
        Bounded {
            people: Paged::of(cells, self.people.some().map(|it| (it.0 % cells, it.1))),
            units: Some(weighed(&self.people, &scales)),
            sums: sums.collect(),
            bins: self.bins.iter().map(|it| weighed(it, &scales)).collect(),
            classes: Arc::new(self.people),
        }
    }
}

impl Bounded {
    /// The exact people of a cell; zero for a cell that the table does not have.
    #[inline]
    pub(crate) fn at(&self, cell: usize) -> ClippedCount {
        let people = self.people.get(cell).into();
        match &self.units {
            Some(units) => ClippedCount::of_counters(people, units.get(cell)),
            None => ClippedCount::whole(people),
        }
    }

    /// The cells with people, ascending.
    pub(crate) fn occupied(&self) -> impl Iterator<Item = u64> + '_ {
        self.people.some().filter_map(|it| it.0.try_into().ok())
    }

    /// The exact people of a cell by class, the lightest first.
    pub(crate) fn people_by_class(&self, cell: u64) -> Vec<u32> {
        let all = usize::try_from(cell).unwrap_or(usize::MAX)..self.classes.len();
        all.step_by(self.len().max(1)).map(|it| self.classes.get(it)).collect()
    }

    /// The exact sum number `which` of a cell; zero for a cell that the table does not have.
    pub(crate) fn sum(&self, which: usize, cell: usize) -> u64 {
        self.sums.get(which).map_or(0, |it| it.get(cell))
    }

    /// Sum number `which` of a cell, by amount class. The cell after the last one holds the number of people in each
    /// class, over all cells.
    pub(crate) fn by_class(&self, which: usize, cell: usize) -> impl Iterator<Item = u64> + '_ {
        let firsts = (0..self.sums.get(which).map_or(0, Paged::len)).step_by(self.len() + 1);
        firsts.map(move |it| if cell > self.len() { 0 } else { self.sum(which, it + cell) })
    }

    /// The exact people of a cell in each bin of amounts; zero for a cell that the table does not have.
    pub(crate) fn bins(&self, cell: usize) -> Vec<u64> {
        self.bins.iter().map(|it| it.get(cell)).collect()
    }

    /// How many cells there are.
    pub(crate) const fn len(&self) -> usize {
        self.people.len()
    }
}
