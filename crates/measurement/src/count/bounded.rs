//! Exact counts once L is known: each person has the weight that clipping at L gives their class.
//!
//! (1) Where nobody is clipped, counts stay as they are. (2) Otherwise a cell has n, the people of all classes, and Φ =
//! Σφ of the same people, as do its sums and bins. A function of the counters and of L alone.
//! Proof: tally.md. Source: privacy model §2 (soft bounding).

use std::sync::Arc;

use privacy::{CellLimit, ClippedCount, NormClass, SUM_BITS};

use super::Counts;
use planning::plan::{Family, Marginal};

/// The exact numbers of one table that mechanisms take.
#[derive(Clone, Default)]
pub(crate) struct Bounded {
    people: Vec<u32>,
    /// The same people, one class after the other; empty where each person counts in full.
    classes: Arc<Vec<u32>>,
    /// Σφ in units of 2^−20 people; empty where each person counts in full.
    units: Vec<u64>,
    /// In units of the measure, or of 2^−4 of it where people are clipped; by class, as they were counted, where people are
    /// clipped by their amounts.
    sums: Vec<Vec<u64>>,
    /// In people, or in units of 2^−20 where they are clipped.
    bins: Vec<Vec<u64>>,
}

impl Counts {
    /// The numbers of a table in which everybody counts in full.
    pub(crate) fn whole(self) -> Bounded {
        let bins = self.bins.into_iter().map(|it| it.into_iter().map(u64::from).collect());
        Bounded { people: self.people, sums: self.sums, bins: bins.collect(), ..Bounded::default() }
    }

    /// The people of each run of `cells` cells together, in a table in which a person has one cell.
    pub(crate) fn merged(self, cells: usize) -> Bounded {
        let people = self.people.chunks(cells.max(1)).map(|it| it.iter().sum()).collect();
        Bounded { people, ..Bounded::default() }
    }

    /// The numbers of a table `marginal` of `family` whose people are clipped at L = `limit`.
    pub(crate) fn clipped(self, family: &Family, marginal: &Marginal, limit: CellLimit) -> Bounded {
        let scales: Vec<u64> =
            NormClass::all(family.limit).map(|it| it.scale(limit).units().into()).collect();
        let cells = (self.people.len() / scales.len().max(1)).max(1);
        let mut people = vec![0; cells];
        for class in self.people.chunks(cells) {
            people.iter_mut().zip(class).for_each(|(all, own)| *all += own);
        }
        let wide = |it: &[u32]| it.iter().copied().map(u64::from).collect::<Vec<_>>();
        let weighed = |classes: &[u64], bits: u32| {
            let mut all = vec![0_u64; cells];
            for (class, scale) in classes.chunks(cells).zip(&scales) {
                let scale = scale >> (20 - bits);
                let own = all.iter_mut().zip(class);
                own.for_each(|(all, own)| *all = all.saturating_add(own.saturating_mul(scale)));
            }
            all
        };
        let sums = marginal.sums.iter().zip(self.sums).map(|(sum, own)| match sum.cap {
            Some(_) => weighed(&own, SUM_BITS),
            None => own,
        });
        Bounded {
            people,
            units: weighed(&wide(&self.people), 20),
            sums: sums.collect(),
            bins: self.bins.iter().map(|it| weighed(&wide(it), 20)).collect(),
            classes: Arc::new(self.people),
        }
    }
}

impl Bounded {
    /// The exact people of a cell; zero for a cell that the table does not have.
    pub(crate) fn at(&self, cell: usize) -> ClippedCount {
        let people = self.people.get(cell).copied().map_or(0, u64::from);
        match self.units.get(cell) {
            Some(&units) => ClippedCount::of_counters(people, units),
            None => ClippedCount::whole(people),
        }
    }

    /// The exact people of a cell by class, the lightest first.
    pub(crate) fn people_by_class(&self, cell: u64) -> Vec<u32> {
        let first = usize::try_from(cell).unwrap_or(usize::MAX);
        self.classes.iter().skip(first).step_by(self.len().max(1)).copied().collect()
    }

    /// The exact sum number `which` of a cell; zero for a cell that the table does not have.
    pub(crate) fn sum(&self, which: usize, cell: usize) -> u64 {
        self.sums.get(which).and_then(|it| it.get(cell)).copied().unwrap_or_default()
    }

    /// Sum number `which` of a cell, by amount class. The cell after the last one holds the number of people in each
    /// class, over all cells.
    pub(crate) fn by_class(&self, which: usize, cell: usize) -> impl Iterator<Item = u64> + '_ {
        let classes = self.sums.get(which).into_iter().flat_map(|it| it.chunks(self.len() + 1));
        classes.map(move |it| it.get(cell).copied().unwrap_or_default())
    }

    /// The exact people of a cell in each bin of amounts; zero for a cell that the table does not have.
    pub(crate) fn bins(&self, cell: usize) -> Vec<u64> {
        self.bins.iter().map(|it| it.get(cell).copied().unwrap_or_default()).collect()
    }

    /// How many cells there are.
    pub(crate) const fn len(&self) -> usize {
        self.people.len()
    }
}
