//! What tells the holders of one number apart, so that a copy has the rows of one of them. No count reads it.
//!
//! Each person gets a [`Mark`] from the record that brings them. A later record with another mark shows that the
//! person's rows may be those of two holders. A stored mark is masked with the month's pseudonym key, so it links no
//! months once that key is destroyed. Source: UK GDPR article 15(4).

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{UInt32Array, UInt64Array};
use arrow::datatypes::DataType;

use crate::people::pseudonym::{Mark, Pseudonymiser};
use crate::record::calendar::DaySet;
use error::Result;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::Stored;
use vault::table::{self, Table, TableWriter, column};

/// A row has a person's masked mark, or else the days on which their rows may be somebody else's.
const COLUMNS: [(&str, DataType); 3] =
    [("person", DataType::UInt32), ("mark", DataType::UInt32), ("doubt", DataType::UInt64)];

/// The doubt about a person who stands for several holders.
pub const EVERY_DAY: DaySet = DaySet::MAX;

/// The marks and doubts of one month: 4 bytes a person.
pub struct Holders {
    pseudonymiser: Pseudonymiser,
    /// By person; 0 for one who came without a customer record, or with an earlier version.
    masked: Vec<u32>,
    doubts: BTreeMap<u32, DaySet>,
}

impl Holders {
    /// Reads the tables of a month with so many persons.
    ///
    /// # Errors
    /// `F10` when one is damaged.
    pub fn read(tables: &[Table], persons: u32, pseudonymiser: &Pseudonymiser) -> Result<Self> {
        let mut masked = vec![0; usize::try_from(persons).unwrap_or_default()];
        let mut doubts = BTreeMap::new();
        for path in tables {
            table::read(path, |batch| {
                let (persons, marks): (&UInt32Array, &UInt32Array) =
                    (column(batch, 0, path)?, column(batch, 1, path)?);
                let days: &UInt64Array = column(batch, 2, path)?;
                for ((person, mark), days) in
                    persons.values().iter().zip(marks.values()).zip(days.values())
                {
                    if *days != 0 {
                        *doubts.entry(*person).or_default() |= days;
                    } else if let Some(own) =
                        usize::try_from(*person).ok().and_then(|it| masked.get_mut(it))
                    {
                        *own = *mark;
                    }
                }
                Ok(())
            })?;
        }
        Ok(Self { pseudonymiser: pseudonymiser.clone(), masked, doubts })
    }

    /// The mark with which a person came.
    #[must_use]
    pub fn mark(&self, person: u32) -> Option<Mark> {
        let masked = self.masked.get(usize::try_from(person).ok()?).filter(|it| **it != 0)?;
        Some(Mark(masked ^ self.pseudonymiser.mask(person)))
    }

    /// The days on which a person's rows may be somebody else's.
    #[must_use]
    pub fn doubt(&self, person: u32) -> DaySet {
        self.doubts.get(&person).copied().unwrap_or_default()
    }
}

/// Writes what one batch adds; there is no table if it adds nothing.
pub struct NewHolders<'batch> {
    batch: &'batch Batch,
    stem: String,
    keys: TableKeys,
    writer: Option<TableWriter>,
}

impl<'batch> NewHolders<'batch> {
    /// For the table `stem` of the vault.
    #[must_use]
    pub const fn new(batch: &'batch Batch, stem: String, keys: TableKeys) -> Self {
        Self { batch, stem, keys, writer: None }
    }

    /// Adds the marks of new persons.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn mark(&mut self, persons: &[u32], marks: &[Mark], by: &Pseudonymiser) -> Result<()> {
        let row = |(&person, &mark): (&u32, &Mark)| match mark {
            Mark::MIXED => (person, 0, EVERY_DAY),
            Mark(mark) => (person, mark ^ by.mask(person), 0),
        };
        self.write(persons.iter().zip(marks).map(row).collect())
    }

    /// Adds days on which the rows of persons may be somebody else's.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn doubt(&mut self, doubts: impl Iterator<Item = (u32, DaySet)>) -> Result<()> {
        self.write(doubts.map(|(person, days)| (person, 0, days)).collect())
    }

    /// The table, if it has a row.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn finish(self) -> Result<Option<Stored>> {
        self.writer.map(TableWriter::finish).transpose()
    }

    fn write(&mut self, mut rows: Vec<(u32, u32, DaySet)>) -> Result<()> {
        let writer = match &mut self.writer {
            _ if rows.is_empty() => return Ok(()),
            Some(writer) => writer,
            none => none.insert(TableWriter::stage(self.batch, &self.stem, &COLUMNS, &self.keys)?),
        };
        rows.sort_unstable();
        writer.write(vec![
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.0))),
            Arc::new(UInt32Array::from_iter_values(rows.iter().map(|it| it.1))),
            Arc::new(UInt64Array::from_iter_values(rows.iter().map(|it| it.2))),
        ])
    }
}
