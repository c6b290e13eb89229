//! The exact counters of a plan: people by cell and class, their sums and bins, and each family's quality figures.
//!
//! Each range of people has its own, and these are added up; they are read once L is known (`bounded`). Proof: tally.md.

use privacy::{CellLimit, PartSums};
use serde::{Deserialize, Serialize};

use super::paged::Paged;
use vault::visit::Records;

/// Exact counts of one table, one class of people after the other where they are clipped.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Counts {
    pub(in crate::count) people: Paged<u32>,
    /// The sums of the same people, in plan order. If people are clipped by their amounts, the sums are stored class by
    /// class, and each class's number of people follows its cells.
    pub(in crate::count) sums: Vec<Paged<u64>>,
    /// How many of the same people are in each bin of amounts; none without quantiles.
    pub(in crate::count) bins: Vec<Paged<u32>>,
}

/// The quality counts of a whole family.
#[derive(Clone, Default, Serialize, Deserialize)]
#[serde(into = "Sent", from = "Sent")]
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
    /// The customers of each district by their kind; empty unless the plan is the base of weights.
    pub kinds_by_district: Vec<u32>,
    /// People who consented and the others, by age band and then of unknown age; empty where consent is not measured.
    /// It is counted after the scan, and no worker sends it.
    pub consent_by_age: Vec<PartSums>,
}

/// The same as plain numbers, in the same order.
type Sent = (u32, Vec<u32>, [[u64; 2]; 3], Vec<[u64; 2]>, Vec<u32>);

impl From<QualityCounts> for Sent {
    fn from(own: QualityCounts) -> Self {
        let pairs = [own.coverage, own.frame, own.visibility].map(PartSums::parts);
        let regions = own.visibility_by_region.into_iter().map(PartSums::parts);
        (own.people, own.classes, pairs, regions.collect(), own.kinds_by_district)
    }
}

impl From<Sent> for QualityCounts {
    fn from((people, classes, pairs, regions, kinds_by_district): Sent) -> Self {
        let [coverage, frame, visibility] = pairs.map(PartSums::of_parts);
        let visibility_by_region = regions.into_iter().map(PartSums::of_parts).collect();
        Self {
            people,
            classes,
            coverage,
            frame,
            visibility,
            visibility_by_region,
            kinds_by_district,
            consent_by_age: Vec::new(),
        }
    }
}

impl PartialEq for QualityCounts {
    fn eq(&self, other: &Self) -> bool {
        Sent::from(self.clone()) == Sent::from(other.clone())
    }
}

/// The counts of a plan. They are serialised only for the encrypted result of a worker's task.
#[derive(Clone, Default, PartialEq, Serialize, Deserialize)]
pub(crate) struct Counters {
    /// One per marginal, in plan order.
    pub tables: Vec<Counts>,
    /// One per family; zero where nothing is measured.
    pub quality: Vec<QualityCounts>,
}

/// Merges each of `other` into its counterpart; `None` if they differ in shape.
fn each<T>(own: &mut [T], other: &[T], merge: impl Fn(&mut T, &T) -> Option<()>) -> Option<()> {
    (own.len() == other.len()).then_some(())?;
    own.iter_mut().zip(other).try_for_each(|it| merge(it.0, it.1))
}

impl Counters {
    /// Adds the counts of other people; `None` if they are of another plan.
    pub(in crate::count) fn merge(&mut self, other: &Self) -> Option<()> {
        each(&mut self.tables, &other.tables, |own, other| {
            own.people.merge(&other.people)?;
            each(&mut own.sums, &other.sums, Paged::merge)?;
            each(&mut own.bins, &other.bins, Paged::merge)
        })?;
        each(&mut self.quality, &other.quality, QualityCounts::merge)
    }

    /// The memory that they hold.
    pub(in crate::count) fn bytes(&self) -> usize {
        let of_table = |it: &Counts| {
            let people = it.bins.iter().chain([&it.people]).map(Paged::bytes);
            people.chain(it.sums.iter().map(Paged::bytes)).sum::<usize>()
        };
        self.tables.iter().map(of_table).sum()
    }

    /// The people of every table, for a test.
    #[cfg(test)]
    pub(crate) fn into_people(self) -> Vec<Vec<u32>> {
        let all = |it: Counts| (0..it.people.len()).map(|cell| it.people.get(cell)).collect();
        self.tables.into_iter().map(all).collect()
    }
}

impl Counts {
    /// Zeroed counters for the given numbers of cells, sums and bins.
    pub(in crate::count) fn zero(cells: usize, sums: &[usize], bins: usize) -> Self {
        let sums = sums.iter().map(|it| Paged::zero(*it)).collect();
        let bins = (0..bins).map(|_| Paged::zero(cells)).collect();
        Self { people: Paged::zero(cells), sums, bins }
    }

    /// Test counts of unclipped people.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) fn of(people: Vec<u32>) -> Self {
        Self::with_sums(people, Vec::new())
    }

    /// Test counts of unclipped people, with their sums.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) fn with_sums(people: Vec<u32>, sums: Vec<Vec<u64>>) -> Self {
        let sums = sums.into_iter().map(Paged::from).collect();
        Self { people: people.into(), sums, ..Self::default() }
    }

    /// The same with the people of each bin.
    #[cfg(any(test, feature = "made-up-counts"))]
    pub(crate) fn and_bins(self, bins: Vec<Vec<u32>>) -> Self {
        Self { bins: bins.into_iter().map(Paged::from).collect(), ..self }
    }

    /// Adds to sum number `which` of a cell.
    #[inline]
    pub(in crate::count) fn add_amount(&mut self, which: usize, cell: u64, amount: u64) {
        self.sums[which].add(position(cell), amount);
    }

    /// Counts one more person in a bin of a cell.
    pub(in crate::count) fn add_bin(&mut self, bin: usize, cell: u64) {
        self.bins.get_mut(bin).into_iter().for_each(|it| it.add(position(cell), 1));
    }

    /// Counts one more person in each of these cells; `room` is for their positions.
    #[inline]
    pub(in crate::count) fn count(
        &mut self,
        cells: impl Iterator<Item = u64>,
        room: &mut Vec<usize>,
    ) {
        self.people.add_all(cells.map(position), std::iter::repeat(1), room);
    }

    /// Adds an amount to sum number `which` of each of these cells.
    #[inline]
    pub(in crate::count) fn add_amounts(
        &mut self,
        which: usize,
        cells: impl Iterator<Item = u64>,
        amounts: impl Iterator<Item = u64>,
        room: &mut Vec<usize>,
    ) {
        self.sums[which].add_all(cells.map(position), amounts, room);
    }
}

#[inline]
fn position(cell: u64) -> usize {
    usize::try_from(cell).unwrap_or(usize::MAX)
}

impl QualityCounts {
    /// Adds the web records of one person to everybody's, and to those of the person's region if it is known.
    pub(in crate::count) fn add_records(
        &mut self,
        cap: CellLimit,
        records: Records,
        region: Option<u64>,
    ) {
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

    fn merge(&mut self, other: &Self) -> Option<()> {
        self.people += other.people;
        self.coverage.merge(other.coverage);
        self.frame.merge(other.frame);
        self.visibility.merge(other.visibility);
        let add = |people: &mut u32, more: &u32| people.checked_add(*more).map(|all| *people = all);
        each(&mut self.classes, &other.classes, add)?;
        each(&mut self.kinds_by_district, &other.kinds_by_district, add)?;
        each(&mut self.visibility_by_region, &other.visibility_by_region, |own, other| {
            own.merge(*other);
            Some(())
        })
    }
}
