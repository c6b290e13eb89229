//! Reads the tables of a pass side by side, a block of people at a time. Each table is decoded once, whoever needs it.
//!
//! Guarantee: a person of the range is in one block, with all their rows. Proof: ../bounding/tally.md.

use std::ops::Range;
use std::path::{Path, PathBuf};

use error::Result;
use serde::{Deserialize, Serialize};

use super::inputs::Input;
use super::scan::VaultFile;
use super::sorted_rows::{RowCursor, RowKind, people_of};
use super::withheld::{WithheldPlaces, WithheldTables};
use crate::count::rows::person::Person;
use crate::count::rows::row_map::ROW_BITS;
use vault::Snapshot;
use vault::sighting::Sighting;

/// 8,192 days of people in a block, so that its rows stay in the cache; and as many rows in a batch.
pub const BATCH: usize = 8_192;

/// 128 people at least, so that turning from one table to the next costs little.
const PEOPLE_MIN: usize = 128;

/// 1,024 people at most: a person has ten rows or more in one table, and each row is copied twice on its way to a tally.
const PEOPLE_MAX: usize = 1_024;

/// The tables that a pass reads, and the lists of rows that it makes of them.
#[derive(Default, Serialize, Deserialize)]
pub struct Sources {
    /// Where each table is in the vault; a worker gets objects instead.
    #[serde(skip)]
    pub paths: Vec<PathBuf>,
    /// The table of each day of stays, if any is read.
    days: Vec<usize>,
    /// The tables of each list of packed rows, and how they are read.
    lists: Vec<Vec<TableReading>>,
}

/// How one list reads one table.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
struct TableReading {
    /// The position of the table among the paths.
    table: usize,
    kind: RowKind,
    withheld: WithheldPlaces,
}

/// The position of `item` in `all`, to which it is added if it is new.
pub fn shared<T: PartialEq>(all: &mut Vec<T>, item: T) -> usize {
    all.iter().position(|it| *it == item).unwrap_or_else(|| {
        all.push(item);
        all.len() - 1
    })
}

/// Packed rows, person by person.
#[derive(Clone, Default)]
pub struct Rows {
    all: Vec<u64>,
    ends: Vec<usize>,
}

impl Rows {
    /// The rows of the person at a position in the block.
    #[inline]
    pub fn of(&self, at: usize) -> &[u64] {
        &self.all[at.checked_sub(1).map_or(0, |it| self.ends[it])..self.ends[at]]
    }

    pub fn clear(&mut self) {
        self.all.clear();
        self.ends.clear();
    }

    /// Adds the next person, with the rows that `append` appends.
    pub fn push(&mut self, append: impl FnOnce(&mut Vec<u64>)) {
        append(&mut self.all);
        self.ends.push(self.all.len());
    }

    /// Replaces them by the `rows` of so many people, each with the position of its person.
    #[inline]
    pub fn group(
        &mut self,
        rows: impl ExactSizeIterator<Item = (usize, u64)> + Clone,
        people: usize,
        is_sorted: bool,
    ) {
        self.clear();
        self.ends.resize(people, 0);
        let (ends, mut before) = (&mut self.ends[..], 0);
        if is_sorted {
            self.all.extend(rows.clone().map(|it| it.1));
            (1..).zip(rows).for_each(|(end, row)| ends[row.0] = end);
            for end in ends {
                before = before.max(*end);
                *end = before;
            }
            return;
        }
        // A counting sort: each end begins as its person's start.
        for row in rows.clone() {
            ends[row.0] += 1;
        }
        for end in &mut *ends {
            before += std::mem::replace(end, before);
        }
        self.all.resize(rows.len(), 0);
        for (person, row) in rows {
            let end = &mut ends[person];
            self.all[*end] = row;
            *end += 1;
        }
    }
}

/// Consecutive people with their rows.
#[derive(Default)]
pub struct Block {
    /// The ordinal of the first.
    pub first: u32,
    pub people: Vec<Person>,
    /// One for each list of the sources.
    pub lists: Vec<Rows>,
    /// The sightings of each day, by person.
    days: Vec<Vec<Sighting>>,
}

impl Block {
    /// Calls `each` with every person's position and ordinal, and their sightings of each day.
    ///
    /// # Errors
    /// The first error of `each`.
    pub fn each_month(
        &self,
        mut each: impl FnMut((usize, u32), Person, &[&[Sighting]]) -> Result<()>,
    ) -> Result<()> {
        let mut later: Vec<&[Sighting]> = self.days.iter().map(Vec::as_slice).collect();
        let mut own = later.clone();
        for (at, (ordinal, &person)) in (self.first..).zip(&self.people).enumerate() {
            for (own, later) in own.iter_mut().zip(&mut later) {
                let rows = later.iter().take_while(|it| it.person == ordinal).count();
                (*own, *later) = later.split_at(rows);
            }
            each((at, ordinal), person, &own)?;
        }
        Ok(())
    }
}

/// The open files of a pass.
pub struct Files {
    /// Together sorted by person.
    pub people: Vec<VaultFile>,
    /// One for each table of the sources.
    pub tables: Vec<VaultFile>,
}

impl Sources {
    /// Adds the tables of one view; returns the position of the list of those that are no stays.
    pub fn add(&mut self, inputs: &[Input<'_>], withheld: &WithheldTables) -> usize {
        let tables = inputs.iter().map(|it| TableReading {
            table: shared(&mut self.paths, it.path.to_owned()),
            kind: it.kind,
            withheld: withheld.get(it.path).cloned().unwrap_or_default(),
        });
        let (days, list): (Vec<_>, Vec<_>) = tables.partition(|it| it.kind == RowKind::Stay);
        if !days.is_empty() {
            self.days = days.into_iter().map(|it| it.table).collect();
        }
        // Rows with further columns serve a plan that needs fewer.
        let widened = |known: &[TableReading]| -> Option<Vec<_>> {
            let each = known.iter().zip(&list).map(|(known, own)| {
                let has_same_rows = own.table == known.table && own.withheld == known.withheld;
                Some(TableReading {
                    kind: own.kind.widened(known.kind).filter(|_| has_same_rows)?,
                    ..own.clone()
                })
            });
            each.collect::<Option<_>>().filter(|_| known.len() == list.len())
        };
        let known = self.lists.iter().enumerate().find_map(|it| Some((it.0, widened(it.1)?)));
        let Some((at, both)) = known else { return shared(&mut self.lists, list) };
        self.lists[at] = both;
        at
    }

    /// Opens its files in the vault.
    ///
    /// # Errors
    /// As [`VaultFile::open`].
    pub fn open(&self, snapshot: &Snapshot) -> Result<Files> {
        let open = |paths: &[PathBuf]| -> Result<Vec<VaultFile>> {
            paths.iter().map(|it| VaultFile::open(snapshot.table(it))).collect()
        };
        Ok(Files { people: open(&snapshot.people)?, tables: open(&self.paths)? })
    }

    /// Calls `each` with every block of a range of people. It has no visits of the persons `without_visits`, who ascend,
    /// and no sightings unless it is read `with_sightings`.
    ///
    /// # Errors
    /// `F04` when a table cannot be read or is not sorted; any error of `each`.
    pub fn read(
        &self,
        (files, with_sightings): (&Files, bool),
        range: &Range<u32>,
        without_visits: &[u32],
        mut each: impl FnMut(&Block) -> Result<()>,
    ) -> Result<()> {
        let mut tables = Vec::new();
        for (table, file) in files.tables.iter().enumerate() {
            let (day, lists) = (self.days.iter().position(|it| *it == table), self.lists_of(table));
            if day.is_some() && !with_sightings {
                continue;
            }
            let mut columns: Vec<&str> =
                lists.iter().flat_map(|(_, it)| it.kind.columns()).collect();
            columns.extend(day.into_iter().flat_map(|_| file.columns_of_sightings()));
            columns.sort_unstable();
            columns.dedup();
            tables.push((RowCursor::new(file.scan(&columns, range, BATCH)?), day, lists));
        }
        let mut packed = vec![Vec::<u64>::new(); self.lists.len()];
        let mut block = Block::default();
        block.lists.resize(self.lists.len(), Rows::default());
        block.days.resize(self.days.len(), Vec::new());
        let (size, mut next) = ((BATCH / tables.len().max(1)).clamp(PEOPLE_MIN, PEOPLE_MAX), None);
        let scans = files.people.iter().map(|it| it.scan(&it.columns_of_people(), range, size));
        for batch in scans.collect::<Result<Vec<_>>>()?.into_iter().flatten() {
            let Some(own) = people_of(&batch?, (range, next), &mut block.people)? else { continue };
            (block.first, next) = (own.start, Some(own.end));
            block.days.iter_mut().for_each(Vec::clear);
            packed.iter_mut().for_each(Vec::clear);
            for (cursor, day, lists) in &mut tables {
                cursor.take(&own, |batch, rows| {
                    if let Some(day) = *day {
                        block.days[day].extend(Sighting::rows(batch, rows.clone(), Path::new(""))?);
                    }
                    lists.iter().try_for_each(|(list, TableReading { kind, withheld, .. })| {
                        withheld.pack(*kind, batch, rows.clone(), own.start, &mut packed[*list])
                    })
                })?;
            }
            self.drop_visits(&mut packed, &own, without_visits);
            for ((rows, packed), tables) in block.lists.iter_mut().zip(&packed).zip(&self.lists) {
                let person = |row: u64| usize::try_from(row >> ROW_BITS).unwrap_or_default();
                let packed = packed.iter().map(|&it| (person(it), it & ((1 << ROW_BITS) - 1)));
                rows.group(packed, block.people.len(), tables.len() < 2);
            }
            each(&block)?;
        }
        Ok(())
    }

    /// Takes the visits of some persons out of the packed rows of a block.
    fn drop_visits(&self, packed: &mut [Vec<u64>], block: &Range<u32>, persons: &[u32]) {
        let later = &persons[persons.partition_point(|person| *person < block.start)..];
        let in_block = later.iter().take_while(|person| block.contains(person));
        let positions: Vec<u64> = in_block.map(|person| (person - block.start).into()).collect();
        if positions.is_empty() {
            return;
        }
        let is_of_web =
            |table: &TableReading| matches!(table.kind, RowKind::Detailed { is_of_web: true, .. });
        for (rows, tables) in packed.iter_mut().zip(&self.lists) {
            if tables.iter().any(is_of_web) {
                rows.retain(|row| positions.binary_search(&(row >> ROW_BITS)).is_err());
            }
        }
    }

    /// The lists that a table is in, and how each reads it.
    fn lists_of(&self, table: usize) -> Vec<(usize, &TableReading)> {
        let lists = self.lists.iter().enumerate();
        lists
            .filter_map(|(at, list)| Some((at, list.iter().find(|it| it.table == table)?)))
            .collect()
    }
}
