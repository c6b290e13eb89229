//! Keeps each customer's home and placement on the shelf, so that a month's places are drawn once however many passes need them.
//!
//! A catalogue infers stays in two rounds of learning and in one or two counts, and so do the night's series and many
//! questions. The first such pass writes a table for each range of people. The others read it, and most then need no sightings.
//! Guarantee: a pass counts the same with the tables as without them. Proof: ../bounding/tally.md.

use std::ops::Range;
use std::sync::Arc;

use arrow::array::{UInt32Array, UInt64Array};
use error::Result;
use stays::Learned;
use stays::learning::Round;
use vault::Snapshot;
use vault::shelf::Shelf;
use vault::table::{Table, TableWriter};

use super::recall::{COLUMNS, Reader};
use super::settings::Settings;
use crate::count::reading::blocks::{Block, Rows};
use crate::count::reading::scan::VaultFile;

/// 256 bytes for a person and day: more than a table takes at 250 events a day.
const BYTES_MAX: u64 = 256;

/// Where the placements of a pass are kept.
pub struct PlacementTables<'pass> {
    shelf: &'pass Shelf,
    settings: &'pass Settings,
    learned: Arc<Learned>,
    may_write: bool,
}

impl<'pass> PlacementTables<'pass> {
    /// None unless the pass infers stays, and all its models place people alike.
    pub fn of(shelf: &'pass Shelf, settings: &'pass Settings, snapshot: &Snapshot) -> Option<Self> {
        let stages = || settings.counts.iter().map(|count| &count.stage);
        let learning =
            stages().filter(|stage| stage.round.is_some_and(|round| round != Round::Sightings));
        let deriving =
            settings.derived.iter().filter_map(|(derivation, _)| derivation.infers_with());
        let mut all =
            deriving.chain(learning.map(|stage| &*stage.learned)).map(Learned::of_placement);
        let learned = all.next()?;
        if all.any(|other| other != learned) {
            return None;
        }
        // Thinning infers only the busiest phones, and last of all a part of their sightings.
        let is_of_some = stages().any(|stage| stage.round == Some(Round::Thinning));
        let days = u64::try_from(snapshot.stays.days.len()).unwrap_or_default();
        let has_room = || shelf.make_room(BYTES_MAX * days * u64::from(snapshot.persons));
        let may_write = !is_of_some && has_room().unwrap_or(false);
        Some(Self { shelf, settings, learned: Arc::new(learned), may_write })
    }

    fn table(&self, range: &Range<u32>) -> Option<Table> {
        let days: Vec<_> = self.settings.ground.as_ref()?.days().collect();
        self.shelf.table(&("placements", &self.learned, days, range)).ok()
    }

    /// The finished table of a range, if there is one.
    pub fn open(&self, range: &Range<u32>) -> Option<VaultFile> {
        VaultFile::open((&self.table(range)?).into()).ok()
    }

    /// Begins to read the `file` of a range, or else to write one.
    ///
    /// # Errors
    /// A fault when the file lacks a column.
    pub fn begin<'file>(
        &self,
        range: &Range<u32>,
        file: Option<&'file VaultFile>,
    ) -> Result<Placements<'file>> {
        let reader = file.map(|file| Reader::of(std::slice::from_ref(file), range)).transpose()?;
        let table = self.table(range).filter(|_| self.may_write && reader.is_none());
        let writer = table.and_then(|table| self.shelf.write(&table, &COLUMNS).ok());
        Ok(Placements {
            reader,
            writer,
            learned: Arc::clone(&self.learned),
            ..Placements::default()
        })
    }

    /// Removes the table of a range; returns whether there was one.
    pub fn remove(&self, range: &Range<u32>) -> bool {
        self.table(range).is_some_and(|table| std::fs::remove_file(&*table).is_ok())
    }
}

/// The placements of one block after another. By default none is read or written.
#[derive(Default)]
pub struct Placements<'file> {
    reader: Option<Reader<'file>>,
    writer: Option<TableWriter>,
    /// The values that the places are drawn with.
    pub learned: Arc<Learned>,
    /// The packed record of each customer of the block, if they are read.
    pub known: Option<Rows>,
    /// Those that the block has given, if they are to be written.
    pub drawn: Option<Rows>,
}

impl Placements<'_> {
    /// Whether an earlier pass has kept them.
    pub const fn are_known(&self) -> bool {
        self.reader.is_some()
    }

    /// Gets ready for a block.
    ///
    /// # Errors
    /// `F04` when the table is damaged.
    pub fn read(&mut self, block: &Block) -> Result<()> {
        if self.writer.is_some() {
            self.drawn.get_or_insert_default().clear();
        }
        self.reader
            .as_mut()
            .map_or(Ok(()), |reader| reader.read(block, self.known.get_or_insert_default()))
    }

    /// Appends what a block has given. A table that cannot be written is left unfinished, and the count goes on.
    pub fn write(&mut self, block: &Block) {
        let (Some(writer), Some(drawn)) = (&mut self.writer, &self.drawn) else { return };
        let (mut persons, mut words) = (Vec::new(), Vec::new());
        for (person, position) in (block.first..).zip(0..block.people.len()) {
            words.extend_from_slice(drawn.of(position));
            persons.resize(words.len(), person);
        }
        let (persons, words) = (UInt32Array::from(persons), UInt64Array::from(words));
        if writer.write(vec![Arc::new(persons), Arc::new(words)]).is_err() {
            (self.writer, self.drawn) = (None, None);
        }
    }

    /// Completes the table, after the last block of the range.
    pub fn finish(self) {
        drop(self.writer.map(TableWriter::finish));
    }
}
