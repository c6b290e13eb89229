//! Applies corrections: what a new customer record says about people who are already loaded.
//!
//! A person whose gender, age or home differs from the stored one is rewritten, with effect from the next snapshot.
//! Earlier releases do not change. Memory: one of 64 spill partitions, and 8 bytes for each person who changed.

use arrow::array::UInt32Array;
use bytes::{Buf, BufMut};
use publication::dimension::{ATTRIBUTES, Dimension};

use crate::people::spill::{Row, SpillPartitions};
use crate::record::sort_key::PERSONS_MAX;
use error::Result;
use vault::Vault;
use vault::batch::Batch;
use vault::compact::rewrite_table;
use vault::manifest::Stored;
use vault::people::{Attributes, columns};
use vault::table::{self, column};

/// The new attributes of a person, and whether the number came with an unknown account.
pub type Word = (u32, Attributes, bool);

/// What a record changes of people who are loaded already.
#[derive(Default)]
pub struct Corrected {
    /// How many have another gender, age or home.
    pub people: usize,
    /// How many of them lose a value that was known.
    pub contradicted: u64,
    /// People with another account, and another gender or age too: they are somebody else, since an unknown day.
    pub replaced: Vec<u32>,
}

/// The new attributes of people, by ordinal.
pub struct Corrections {
    words: SpillPartitions<Word>,
    /// The partition that is being read, and its entries, ascending.
    open: Option<(usize, Vec<Word>)>,
}

impl Corrections {
    /// Starts empty; holds at most `memory` bytes, the rest goes below `folder`.
    #[must_use]
    pub fn new(folder: &std::path::Path, memory: u64) -> Self {
        Self { words: SpillPartitions::new(folder, "told", memory), open: None }
    }

    /// Records the new attributes of a person.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn add(&mut self, word: Word) -> Result<()> {
        self.words.put(place(word.0), word)
    }

    /// Rewrites the tables of `people` in which anybody changed, to files distinguished by `name`; returns who changed.
    ///
    /// # Errors
    /// `F10` when a table is damaged; a fault when the disk is full.
    pub fn correct(
        mut self,
        people: &mut [Stored],
        (vault, batch, name): (&Vault, &Batch, &str),
    ) -> Result<Corrected> {
        let mut all = Corrected::default();
        for stored in people {
            let path = vault.table(stored)?;
            let mut changed: Vec<(u32, Attributes)> = Vec::new();
            table::read(&path, |batch| {
                let persons: &UInt32Array = column(batch, 0, &path)?;
                for (person, before) in persons.values().iter().zip(Attributes::of(batch, &path)?) {
                    let Some((_, now, is_moved)) = self.of(*person)?.filter(|it| it.1 != before)
                    else {
                        continue;
                    };
                    let same = [Dimension::Gender, Dimension::AgeBand]
                        .iter()
                        .all(|it| now.get(*it) == before.get(*it));
                    if is_moved && !same {
                        all.replaced.push(*person);
                    } else {
                        all.contradicted += u64::from(contradicts(now, before));
                        changed.push((*person, now));
                    }
                }
                Ok(())
            })?;
            if changed.is_empty() {
                continue;
            }
            all.people += changed.len();
            *stored = rewrite_table(batch, stored, &path, name, |batch| {
                let persons: &UInt32Array = column(batch, 0, &path)?;
                let now = persons.values().iter().zip(Attributes::of(batch, &path)?).map(
                    |(it, before)| {
                        let at = changed.binary_search_by_key(it, |it| it.0).ok();
                        at.and_then(|it| changed.get(it)).map_or(before, |it| it.1)
                    },
                );
                let now: Vec<Attributes> = now.collect();
                let all = batch.columns()[..2]
                    .iter()
                    .cloned()
                    .chain(Attributes::arrays(&now, &vault::sectors::type_in(batch)));
                // The table keeps the columns that it was written with.
                let own = all.zip(columns()).filter(|it| batch.column_by_name(it.1.0).is_some());
                let marks = batch.column_by_name(vault::movers::COLUMN).cloned();
                Ok(own.map(|it| it.0).chain(marks).collect())
            })?;
        }
        Ok(all)
    }

    /// The new attributes of a person; persons are requested in order. The last entry wins.
    fn of(&mut self, person: u32) -> Result<Option<Word>> {
        let partition = SpillPartitions::<Word>::of(place(person));
        if self.open.as_ref().is_none_or(|it| it.0 != partition) {
            let mut words = self.words.take(partition)?;
            words.sort_by_key(|it| it.0);
            self.open = Some((partition, words));
        }
        let words = self.open.as_ref().map_or(&[][..], |it| &it.1);
        let last = words.partition_point(|it| it.0 <= person).checked_sub(1);
        Ok(last.and_then(|it| words.get(it)).filter(|it| it.0 == person).copied())
    }
}

/// Whether new attributes do more than fill gaps.
fn contradicts(now: Attributes, before: Attributes) -> bool {
    let unknown = Attributes::UNKNOWN;
    ![now.sector, unknown.sector].contains(&before.sector)
        || Dimension::attributes()
            .any(|name| ![now.get(name), unknown.get(name)].contains(&before.get(name)))
}

/// Ordinals in order over all partitions.
fn place(person: u32) -> u128 {
    u128::from(person) << (u128::BITS - PERSONS_MAX.ilog2())
}

impl Row for Word {
    const BYTES: usize = 9 + ATTRIBUTES;

    fn write(&self, out: &mut Vec<u8>) {
        out.put_u32(self.0);
        out.put_slice(&self.1.bins);
        out.put_u32(self.1.sector);
        out.put_u8(u8::from(self.2));
    }

    fn read(mut bytes: &[u8]) -> Self {
        let person = bytes.get_u32();
        let now =
            Attributes { bins: std::array::from_fn(|_| bytes.get_u8()), sector: bytes.get_u32() };
        (person, now, bytes.get_u8() == 1)
    }
}
