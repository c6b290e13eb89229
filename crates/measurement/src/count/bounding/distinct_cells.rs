//! The distinct cells of some people in one family, and their totals in each.
//!
//! A person has few cells, so a loop over each person's own would mostly mispredict its end. These loops run over the
//! cells of many people instead, and each cell carries its owner.
//! Guarantee: a person's entries are a function of that person's rows alone, and no two have the same cell. Proof: tally.md.

use std::ops::Range;

use publication::Measure;

use super::headcount::{Headcount, SeenInCell};
use crate::count::rows::person::Person;
use crate::count::rows::row_map;
use crate::count::rows::row_map::{OTHER_DAY, RowMap, amount};
use crate::count::weighting::{WEIGHT_UNITS, Weighting};

/// A cell and its owner, who is known by a position among the people that are counted together.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct Entry(u64);

/// 48: more than a cell of `RowMap` has. A table has fewer cells too, or memory could not address them.
const CELL_BITS: u32 = 48;

impl Entry {
    /// Of an owner that nobody is.
    const NONE: Self = Self(u64::MAX);

    #[inline]
    pub fn owner(self) -> usize {
        usize::try_from(self.0 >> CELL_BITS).unwrap_or_default()
    }

    #[inline]
    pub const fn cell(self) -> u64 {
        self.0 & ((1 << CELL_BITS) - 1)
    }

    /// Of the same owner in another cell.
    #[inline]
    const fn moved(self, cell: u64) -> Self {
        Self(self.0 - self.cell() + Self(cell).cell())
    }
}

/// People who wait to be counted together, and their rows.
#[derive(Default)]
pub struct Waiting {
    pub people: Vec<Person>,
    rows: Vec<u64>,
    /// The owner of each row, in cell 0.
    owners: Vec<Entry>,
    /// Where the rows of each person end.
    ends: Vec<usize>,
    /// The most rows of one person.
    longest: usize,
}

/// 32,768 rows or 4,096 people. Other plans push a table's counters out of the caches, so each visit to them should add
/// many people; and these lists still stay there while one family after another reads them.
const WAITING_MOST: (usize, usize) = (32_768, 4_096);

impl Waiting {
    /// Adds a person with all their rows.
    #[inline]
    pub fn push(&mut self, person: Person, rows: impl Iterator<Item = u64>) {
        let owner = Entry(u64::try_from(self.people.len()).unwrap_or_default() << CELL_BITS);
        self.rows.extend(rows);
        self.longest = self.longest.max(self.rows.len() - self.owners.len());
        self.owners.resize(self.rows.len(), owner);
        self.ends.push(self.rows.len());
        self.people.push(person);
    }

    pub const fn is_full(&self) -> bool {
        self.rows.len() >= WAITING_MOST.0 || self.people.len() >= WAITING_MOST.1
    }

    /// The rows of the person at a position.
    pub fn rows_of(&self, owner: usize) -> &[u64] {
        &self.rows[span(&self.ends, owner)]
    }

    pub fn clear(&mut self) {
        self.people.clear();
        self.rows.clear();
        self.owners.clear();
        self.ends.clear();
        self.longest = 0;
    }
}

#[inline]
fn span(ends: &[usize], owner: usize) -> Range<usize> {
    owner.checked_sub(1).map_or(0, |it| ends[it])..ends[owner]
}

/// The cells of the waiting people.
#[derive(Default)]
pub struct DistinctCells {
    /// Ascending by owner.
    pub entries: Vec<Entry>,
    /// For each measure of the family, the total of each entry before any cap: one unit or more. For quantiles of rows, the rows of
    /// each entry in each bin of lengths follow.
    pub amounts: Vec<Vec<u64>>,
    /// Where the entries of each person end.
    ends: Vec<usize>,
}

/// Room to find distinct cells in.
#[derive(Default)]
pub struct Gatherer {
    /// The position of each row that is in a cell, and that cell; later the position of its entry.
    found: Vec<(usize, u64)>,
    /// How many of these belong to the people who were gathered last.
    rows_found: usize,
    /// A hash table of one person's entries with their positions. A slot of an earlier person is free.
    slots: Vec<(Entry, u64)>,
    /// One for each entry of a headcount.
    seen: Vec<SeenInCell>,
}

/// 1,024 slots at least, so that a person's cells seldom collide.
const SLOTS_MIN: usize = 1_024;

impl Gatherer {
    /// Finds the cell of each waiting row.
    pub fn find(&mut self, waiting: &Waiting, map: &RowMap) {
        self.rows_found = map.cells(&waiting.rows, &mut self.found).len();
    }

    /// Moves each row that was found to the cell that `moved` gives for its owner and its cell, or drops it.
    pub fn move_found(
        &mut self,
        waiting: &Waiting,
        mut moved: impl FnMut(usize, u64) -> Option<u64>,
    ) {
        for at in 0..std::mem::take(&mut self.rows_found) {
            let (row, cell) = self.found[at];
            if let Some(cell) = moved(waiting.owners[row].owner(), cell) {
                self.found[self.rows_found] = (row, cell);
                self.rows_found += 1;
            }
        }
    }

    /// Replaces `kept` by each cell that was found of each waiting person, once, with its totals.
    pub fn gather(
        &mut self,
        waiting: &Waiting,
        (map, measures, weighting): (&RowMap, &[Measure], Option<&Weighting>),
        headcount: Option<Headcount>,
        kept: &mut DistinctCells,
    ) {
        let found = &mut self.found[..self.rows_found];
        self.slots.clear();
        let slots = (2 * waiting.longest).next_power_of_two().max(SLOTS_MIN);
        self.slots.resize(slots, (Entry::NONE, 0));
        kept.entries.resize(found.len(), Entry::NONE);
        let distinct = distinct(found, &waiting.owners, &mut self.slots, &mut kept.entries);
        kept.entries.truncate(distinct);
        kept.find_ends(waiting.people.len());
        kept.amounts.resize(measures.len(), Vec::new());
        let headcount = headcount.zip(weighting).filter(|_| !measures.is_empty());
        if let Some((_, weighting)) = headcount {
            self.seen.clear();
            self.seen.resize(distinct, SeenInCell::default());
            for &(at, entry) in &*found {
                let row = waiting.rows[at];
                self.seen[position(entry)].add(row, weighting.unseen(row));
            }
        }
        for (&measure, totals) in measures.iter().zip(&mut kept.amounts) {
            totals.clear();
            totals.resize(distinct, 0);
            let rows = found.iter().map(|&(at, entry)| (waiting.rows[at], position(entry)));
            if let Some((headcount, weighting)) = headcount {
                for (total, seen) in totals.iter_mut().zip(&self.seen) {
                    *total = headcount.amount(measure, *seen, weighting);
                }
                round_weighted(totals, &kept.entries, &waiting.people);
            } else if measure == Measure::AverageDay && map.has_days() {
                rows.for_each(|(row, entry)| totals[entry] |= u64::from(RowMap::day(row)));
                let days = |it: u64| (it & !(1 << OTHER_DAY)).count_ones().max(1);
                for total in totals {
                    *total = days(*total).into();
                }
            } else if let Some(weighting) = weighting.filter(|it| it.raises(measure)) {
                rows.for_each(|(row, entry)| totals[entry] += weighting.weight(row));
                round_weighted(totals, &kept.entries, &waiting.people);
            } else if let Some(weighting) = weighting.filter(|_| measure == Measure::Observed) {
                // A copy is in the cell of its trip, so each total is one or more.
                rows.for_each(|(row, entry)| totals[entry] += u64::from(weighting.is_seen(row)));
            } else if measure == Measure::Minutes {
                rows.for_each(|(row, entry)| totals[entry] += row_map::minutes(row));
                // The quorum of a sum needs a unit of everybody in its cell.
                for total in totals {
                    *total = (*total).max(1);
                }
            } else {
                rows.for_each(|(row, entry)| totals[entry] += amount(row, measure));
            }
        }
    }

    /// Appends to the amounts that were just gathered the rows in each bin of lengths, weighted as `COUNT(*)` weighs them.
    pub fn add_rows_by_length(
        &self,
        waiting: &Waiting,
        edges: &[u64],
        weighting: Option<&Weighting>,
        kept: &mut DistinctCells,
    ) {
        let weighting = weighting.filter(|it| it.raises(Measure::Rows));
        let mut bins = vec![vec![0; kept.entries.len()]; edges.len()];
        for &(at, entry) in &self.found[..self.rows_found] {
            let own = bin(edges, amount(waiting.rows[at], Measure::Minutes));
            bins[own][position(entry)] +=
                weighting.map_or(WEIGHT_UNITS, |it| it.weight(waiting.rows[at]));
        }
        for (at, entry) in kept.entries.iter().enumerate() {
            let coin = Weighting::coin(waiting.people[entry.owner()], entry.cell());
            for rows in &mut bins {
                rows[at] = (rows[at] + coin) / WEIGHT_UNITS;
            }
        }
        kept.amounts.extend(bins);
    }
}

/// The bin of an amount: the first that has it, or the last.
pub fn bin(edges: &[u64], amount: u64) -> usize {
    edges.partition_point(|it| *it < amount).min(edges.len().saturating_sub(1))
}

/// Turns totals in the units of a weight into whole numbers, without bias.
fn round_weighted(totals: &mut [u64], entries: &[Entry], people: &[Person]) {
    for (total, entry) in totals.iter_mut().zip(entries) {
        *total = (*total + Weighting::coin(people[entry.owner()], entry.cell())) / WEIGHT_UNITS;
    }
}

/// Writes each entry of `found` once, replaces each cell by the position of its entry, and returns how many there are.
fn distinct(
    found: &mut [(usize, u64)],
    owners: &[Entry],
    slots: &mut [(Entry, u64)],
    entries: &mut [Entry],
) -> usize {
    let (mask, mut distinct) = (slots.len() - 1, 0);
    let shift = u64::BITS - mask.count_ones();
    for (row, cell) in found {
        let own = owners[*row].moved(*cell);
        let mut slot = position(cell.wrapping_mul(0x9E37_79B9_7F4A_7C15) >> shift) & mask;
        // One test for both: the same owner, and another cell.
        while (slots[slot].0.0 ^ own.0).wrapping_sub(1) < (1 << CELL_BITS) - 1 {
            slot = (slot + 1) & mask;
        }
        let is_new = slots[slot].0 != own;
        *cell = std::hint::select_unpredictable(is_new, distinct, slots[slot].1);
        (slots[slot], entries[position(distinct)]) = ((own, *cell), own);
        distinct += u64::from(is_new);
    }
    position(distinct)
}

#[inline]
fn position(number: u64) -> usize {
    usize::try_from(number).unwrap_or(usize::MAX)
}

impl DistinctCells {
    /// The positions of each person's entries.
    pub fn spans(&self) -> impl Iterator<Item = Range<usize>> {
        self.ends.iter().scan(0, |start, end| Some(std::mem::replace(start, *end)..*end))
    }

    /// Replaces them by those entries of `all` to which `cell` gives a cell; it is called once for each, in order.
    pub fn select(&mut self, all: &Self, mut cell: impl FnMut(Entry) -> Option<u64>) {
        self.entries.clear();
        self.amounts.resize(all.amounts.len(), Vec::new());
        self.amounts.iter_mut().for_each(Vec::clear);
        for (at, entry) in all.entries.iter().enumerate() {
            let Some(cell) = cell(*entry) else { continue };
            self.entries.push(entry.moved(cell));
            self.amounts.iter_mut().zip(&all.amounts).for_each(|it| it.0.push(it.1[at]));
        }
        self.find_ends(all.ends.len());
    }

    /// Replaces them by cell 0 for each person who has any entry in `all`, with the totals of all these.
    pub fn merge(&mut self, all: &Self) {
        let spans = || all.spans().filter(|it| !it.is_empty());
        self.entries.clear();
        self.entries.extend(spans().map(|it| all.entries[it.start].moved(0)));
        self.amounts.resize(all.amounts.len(), Vec::new());
        for (own, all) in self.amounts.iter_mut().zip(&all.amounts) {
            own.clear();
            own.extend(spans().map(|it| all[it].iter().copied().fold(0, u64::saturating_add)));
        }
        self.find_ends(all.ends.len());
    }

    fn find_ends(&mut self, people: usize) {
        self.ends.clear();
        self.ends.resize(people, 0);
        (1..).zip(&self.entries).for_each(|(end, it)| self.ends[it.owner()] = end);
        let mut before = 0;
        for end in &mut self.ends {
            before = before.max(*end);
            *end = before;
        }
    }
}
