//! The exact counters of a plan: people by cell and class, their sums and bins, and each family's quality figures.
//!
//! Serialised as rows of numbers between threads (`bound_and_count`); read once L is known (`bounded`). Proof: tally.md.

use privacy::{CellLimit, PartSums};

use vault::visit::Records;

/// Exact counts of one table, one class of people after the other where they are clipped.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Counts {
    pub(super) people: Vec<u32>,
    /// The sums of the same people, in plan order. If people are clipped by their amounts, the sums are stored class by
    /// class, and each class's number of people follows its cells.
    pub(super) sums: Vec<Vec<u64>>,
    /// How many of the same people are in each bin of amounts; none without quantiles.
    pub(super) bins: Vec<Vec<u32>>,
    /// Buffered increments: cells in which one more person is still to be counted.
    waiting: Vec<u64>,
}

/// 1,024 increments are buffered: a large table does not fit in the cache, and a short loop lets the CPU fetch their
/// counters together. The 8 KB buffer stays in the nearest cache.
const WAITING_MOST: usize = 1_024;

/// The quality counts of a whole family.
#[derive(Clone, Default)]
pub(crate) struct QualityCounts {
    /// Everybody with a cell.
    pub people: u32,
    /// The same people by their class.
    pub classes: Vec<u32>,
    /// People with a cell, and without one.
    pub coverage: PartSums,
    /// People who have every attribute that the tables group by, and the others.
    pub frame: PartSums,
    /// Web records of people with a readable host, and without.
    pub visibility: PartSums,
    /// The same by home region; empty where visibility is not measured.
    pub visibility_by_region: Vec<PartSums>,
}

impl PartialEq for QualityCounts {
    fn eq(&self, other: &Self) -> bool {
        let sums = |it: &Self| {
            let all = [&it.coverage, &it.frame, &it.visibility]
                .into_iter()
                .chain(&it.visibility_by_region);
            all.map(|it| it.parts()).collect::<Vec<_>>()
        };
        (self.people, &self.classes, sums(self)) == (other.people, &other.classes, sums(other))
    }
}

/// The counts of a plan.
#[derive(Clone, Default, PartialEq)]
pub(crate) struct Counters {
    /// One per marginal, in plan order.
    pub tables: Vec<Counts>,
    /// One per family; zero where nothing is measured.
    pub quality: Vec<QualityCounts>,
}

impl Counters {
    /// The people of every table, for a test.
    #[cfg(test)]
    pub(crate) fn into_people(self) -> Vec<Vec<u32>> {
        self.tables.into_iter().map(|it| it.people).collect()
    }
}

impl Counts {
    /// Zeroed counters for the given numbers of cells, sums and bins.
    pub(super) fn zero(cells: usize, sums: &[usize], bins: usize) -> Self {
        let sums = sums.iter().map(|it| vec![0; *it]).collect();
        let bins = vec![vec![0; cells]; bins];
        Self { people: vec![0; cells], sums, bins, waiting: Vec::new() }
    }

    /// Test counts of unclipped people.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) const fn of(people: Vec<u32>) -> Self {
        Self::with_sums(people, Vec::new())
    }

    /// Test counts of unclipped people, with their sums.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) const fn with_sums(people: Vec<u32>, sums: Vec<Vec<u64>>) -> Self {
        Self { people, sums, bins: Vec::new(), waiting: Vec::new() }
    }

    /// The same with the people of each bin.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) fn and_bins(self, bins: Vec<Vec<u32>>) -> Self {
        Self { bins, ..self }
    }

    /// The non-zero counters other than people, first sums and then bins: their number, cell and value.
    pub(super) fn some_amounts(&self) -> impl Iterator<Item = (u32, u64, u64)> + '_ {
        let sums = (0_u32..).zip(&self.sums).flat_map(|(which, sums)| {
            (0_u64..).zip(sums).map(move |(cell, sum)| (which, cell, *sum))
        });
        let behind = u32::try_from(self.sums.len()).unwrap_or(u32::MAX);
        let bins = (behind..).zip(&self.bins).flat_map(|(which, bins)| {
            (0_u64..).zip(bins).map(move |(cell, people)| (which, cell, u64::from(*people)))
        });
        sums.chain(bins).filter(|it| it.2 > 0)
    }

    /// Adds to a sum or bin, numbered as [`Self::some_amounts`] does; `None` for a cell or a number that the table does
    /// not have.
    pub(super) fn add_amount(&mut self, which: u32, cell: u64, amount: u64) -> Option<()> {
        let (which, cell) = (usize::try_from(which).ok()?, usize::try_from(cell).ok()?);
        match which.checked_sub(self.sums.len()) {
            None => {
                let own = self.sums.get_mut(which)?.get_mut(cell)?;
                *own = own.saturating_add(amount);
            }
            Some(bin) => {
                let own = self.bins.get_mut(bin)?.get_mut(cell)?;
                *own = own.saturating_add(u32::try_from(amount).ok()?);
            }
        }
        Some(())
    }

    /// The cells with people.
    pub(super) fn some(&self) -> impl Iterator<Item = (u64, u32)> + '_ {
        (0_u64..).zip(self.people.iter().copied()).filter(|it| it.1 > 0)
    }

    /// Adds people to a cell; `None` for one that the table does not have.
    pub(super) fn add(&mut self, cell: u64, people: u32) -> Option<()> {
        *self.people.get_mut(usize::try_from(cell).ok()?)? += people;
        Some(())
    }
}

impl QualityCounts {
    /// Adds the web records of one person to everybody's, and to those of the person's region if it is known.
    pub(super) fn add_records(&mut self, cap: CellLimit, records: Records, region: Option<u64>) {
        let region =
            region.and_then(|it| self.visibility_by_region.get_mut(usize::try_from(it).ok()?));
        for sums in region.into_iter().chain([&mut self.visibility]) {
            sums.add_rows(
                cap,
                records.readable,
                records.readable.saturating_add(records.unreadable),
            );
        }
    }

    /// The pairs of sums, in the order in which they are sent.
    pub(super) fn pairs(&mut self) -> [&mut PartSums; 3] {
        [&mut self.coverage, &mut self.frame, &mut self.visibility]
    }
}

impl Counts {
    /// Counts one more person in a bin of a cell.
    pub(super) fn add_bin(&mut self, bin: usize, cell: u64) {
        let own = self.bins.get_mut(bin).zip(usize::try_from(cell).ok());
        own.and_then(|(bin, cell)| bin.get_mut(cell)).into_iter().for_each(|it| *it += 1);
    }

    /// Counts one more person in each of these cells, at the latest when [`Self::settle`] is called.
    pub(super) fn count(&mut self, cells: impl Iterator<Item = u64>) {
        self.waiting.extend(cells);
        if self.waiting.len() >= WAITING_MOST {
            self.settle();
        }
    }

    /// Flushes the buffered increments.
    pub(super) fn settle(&mut self) {
        for cell in self.waiting.drain(..).filter_map(|it| usize::try_from(it).ok()) {
            if let Some(people) = self.people.get_mut(cell) {
                *people += 1;
            }
        }
    }
}
