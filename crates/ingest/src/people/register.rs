//! Maps each pseudonym to its status, in two parallel sorted arrays.
//!
//! An entry takes 20 bytes and half a byte of index. Pseudonyms are uniform, so their leading bits select a run of
//! about eight entries. A number that changed hands refers to different people on different days. Such numbers are
//! few, and a separate map holds their tenures, with two kinds of notes: [`FORMERLY`] and [`Status::OTHER_CONSENT`].

use std::collections::{BTreeMap, BTreeSet};
use std::hint::black_box;
use std::ops::Range;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{BooleanArray, FixedSizeBinaryArray, RecordBatch, UInt8Array, UInt32Array};
use arrow::datatypes::DataType;
use bytes::{Buf, BufMut};
use error::{Code, Result};
use roaring::RoaringBitmap;
use serde::{Deserialize, Serialize};

use crate::people::spill::Row;
use crate::record::calendar::{ALWAYS, Tenure};
use crate::record::sort_key::PERSONS_MAX;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::Stored;
use vault::table::{self, Table, TableWriter};

/// The status of a pseudonym: a person, with or without consent, or the reason why its rows are not loaded.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Status(u32);

const CONSENT: u32 = 1 << 31;

/// Linked to a person but not loaded: a machine or an ended contract of the same holder.
const BESIDE: u32 = 1 << 30;
const _: () = assert!(PERSONS_MAX < BESIDE && CONSENT | PERSONS_MAX < Status::LEAST.0);

/// The tenure of a note that names a person to whom the pseudonym led before.
pub const FORMERLY: Tenure = (u8::MAX, 0);

/// A status with its days.
pub type Holding = (Tenure, Status);

/// Whether an entry is a note beside those that say whose a pseudonym is.
#[must_use]
pub fn is_note((tenure, status): Holding) -> bool {
    tenure == FORMERLY || status == Status::OTHER_CONSENT
}

/// Whether two tenures share a day.
#[must_use]
pub fn overlap(left: Tenure, right: Tenure) -> bool {
    left.0.max(right.0) <= left.1.min(right.1)
}

/// The status on a day by the entries of one pseudonym, whose notes come last.
#[must_use]
pub fn status_on(holdings: &[Holding], day: u8) -> Status {
    let mut then = holdings.iter().filter(|((first, last), _)| (*first..=*last).contains(&day));
    let status = then.next().map_or(Status::BETWEEN, |&(_, status)| status);
    if then.any(|&(_, note)| note == Status::OTHER_CONSENT) {
        Status(status.0 ^ CONSENT)
    } else {
        status
    }
}

impl Status {
    /// Known, and excluded: a child, a machine, an ended contract.
    pub const EXCLUDED: Self = Self(u32::MAX - 1);
    /// Objected; stays so for the period.
    pub const OUT: Self = Self(u32::MAX);
    /// Nobody's on that day: between two contracts.
    pub const BETWEEN: Self = Self(u32::MAX - 2);
    /// The holder depends on the day, see [`Register::find`].
    const BY_DAY: Self = Self(u32::MAX - 3);
    /// A note among the entries of such a number: on its days, consent is the opposite of the newest list's.
    pub const OTHER_CONSENT: Self = Self::BY_DAY;
    /// Objected, and no record ever had this number: it may come yet.
    pub const FORETOLD: Self = Self(u32::MAX - 4);
    /// Was loaded as a person, whose rows are deleted for another cause than an objection.
    pub const GONE: Self = Self(u32::MAX - 5);
    /// The base from which an account's number of SIMs (one or more) is subtracted, if one person cannot have so many.
    const CROWDED: Self = Self(u32::MAX - 5);

    /// The smallest value that is not a person.
    const LEAST: Self = Self(Self::CROWDED.0 - 0xffff);

    /// The status of an account with more SIMs than one person can have, given their total: nobody's until the record
    /// is corrected.
    #[must_use]
    pub fn crowded(sims: usize) -> Self {
        Self(Self::CROWDED.0 - u32::from(u16::try_from(sims).unwrap_or(u16::MAX).max(1)))
    }

    /// How many SIMs there were, where they were too many.
    #[must_use]
    pub fn crowd(self) -> Option<usize> {
        let is_crowded = (Self::LEAST.0..Self::CROWDED.0).contains(&self.0);
        is_crowded.then(|| usize::try_from(Self::CROWDED.0 - self.0).unwrap_or_default())
    }

    /// A person, below [`PERSONS_MAX`].
    #[must_use]
    pub const fn person(ordinal: u32, consent: bool) -> Self {
        Self(if consent { ordinal | CONSENT } else { ordinal })
    }

    /// Known and excluded, but linked to a person who is not: an objection with this number applies to that person.
    #[must_use]
    pub const fn beside(ordinal: u32) -> Self {
        Self(ordinal | BESIDE)
    }

    /// The person; `None` when nobody is to be loaded.
    #[must_use]
    pub const fn ordinal(self) -> Option<u32> {
        if self.0 >= Self::LEAST.0 || self.0 & BESIDE != 0 { None } else { Some(self.0 & !CONSENT) }
    }

    /// The person who holds the number, even if its rows are not loaded.
    #[must_use]
    pub const fn holder(self) -> Option<u32> {
        if self.0 >= Self::LEAST.0 { None } else { Some(self.0 & !(CONSENT | BESIDE)) }
    }

    /// Whether the person consented to value-added services.
    #[must_use]
    pub const fn consents(self) -> bool {
        self.0 < Self::LEAST.0 && self.0 & CONSENT != 0
    }

    /// Whether somebody there objected.
    #[must_use]
    pub const fn objected(self) -> bool {
        self.0 == Self::OUT.0 || self.0 == Self::FORETOLD.0
    }
}

/// All known pseudonyms of a period.
#[derive(Default, Serialize, Deserialize)]
pub struct Register {
    pseudonyms: Vec<u128>,
    statuses: Vec<Status>,
    starts: Vec<u32>,
    bits: u32,
    by_day: BTreeMap<u128, Vec<(Tenure, Status)>>,
}

/// What a source says of a pseudonym: whom it refers to, and when.
pub type Entry = (u128, Tenure, Status);

impl Register {
    /// Reads the register from its tables, oldest first.
    ///
    /// # Errors
    /// `F10` when a table is damaged.
    pub fn read(paths: &[Table]) -> Result<Self> {
        // The newest first: it overrides the older ones, which are merged in part by part.
        let mut register = Self::default();
        for path in paths.iter().rev() {
            let mut growing = register.growing();
            growing.make_room(table::row_count(path)?);
            let mut run = Vec::new();
            table::read(path, |batch| {
                rows(batch, path, &mut run)?;
                // The last pseudonym may continue in the next part.
                let last = run.last().map(|it: &Entry| it.0);
                let whole = run.partition_point(|it| Some(it.0) != last);
                growing.add_older(&run[..whole]);
                run.drain(..whole);
                Ok(())
            })?;
            growing.add_older(&run);
            register = growing.finish();
        }
        Ok(register)
    }

    /// The pseudonyms of those who objected before any record had them.
    pub fn foretold(&self) -> impl Iterator<Item = u128> {
        let all = self.pseudonyms.iter().zip(&self.statuses);
        all.filter(|it| *it.1 == Status::FORETOLD).map(|it| *it.0)
    }

    /// Whom each pseudonym refers to, and when.
    pub fn entries(&self) -> impl Iterator<Item = Entry> {
        let by_day = self.by_day.iter().flat_map(|(name, holders)| {
            holders
                .iter()
                .filter(|holding| !is_note(**holding))
                .map(|(tenure, status)| (*name, *tenure, *status))
        });
        let always = self.pseudonyms.iter().zip(&self.statuses);
        let always = always.filter(|(_, status)| **status != Status::BY_DAY);
        always.map(|(name, status)| (*name, ALWAYS, *status)).chain(by_day)
    }

    /// The pseudonyms that lead to any of `persons`.
    pub fn leading_to(&self, persons: &BTreeSet<u32>) -> Vec<u128> {
        let is_wanted =
            |status: Status| status.holder().is_some_and(|person| persons.contains(&person));
        self.entries().filter(|(_, _, status)| is_wanted(*status)).map(|(name, ..)| name).collect()
    }

    /// How many pseudonyms lead to each of the given number of persons: 2 bytes per person.
    #[must_use]
    pub fn names_of(&self, persons: u32) -> Vec<u16> {
        let mut names = vec![0_u16; usize::try_from(persons).unwrap_or_default()];
        let by_day = self.by_day.values().flatten().map(|it| &it.1);
        for person in self.statuses.iter().chain(by_day).filter_map(|it| it.ordinal()) {
            let own = usize::try_from(person).ok().and_then(|it| names.get_mut(it));
            if let Some(own) = own {
                *own = own.saturating_add(1);
            }
        }
        names
    }

    /// Bytes that it takes, about.
    #[must_use]
    pub fn bytes(&self) -> u64 {
        let entries = 20 * self.pseudonyms.len() + 4 * self.starts.len() + 96 * self.by_day.len();
        u64::try_from(entries).unwrap_or(u64::MAX)
    }

    /// The status of a pseudonym on a day, the obvious way; `None` when it is unknown.
    #[cfg(test)]
    fn find_on(&self, pseudonym: u128, day: u8) -> Option<Status> {
        Some(self.on(day, pseudonym, self.whole(pseudonym)?))
    }

    /// The statuses of many pseudonyms, for [`Self::on`]; `None` for an unknown one.
    ///
    /// Each step runs for all of them, so that memory latency is paid once and not for each.
    pub fn find_all(&self, pseudonyms: &[u128], found: &mut Vec<Option<Status>>) {
        let runs: Vec<_> = pseudonyms.iter().map(|it| self.run(*it).unwrap_or_default()).collect();
        // A loop without a branch has many reads in flight at once; those below find them in the cache.
        let read = |at: usize| self.pseudonyms.get(at).copied().unwrap_or_default();
        black_box(runs.iter().fold(0, |all, run| {
            let status = self.statuses.get(run.start).map_or(0, |it| it.0);
            let edges = read(run.start) ^ read(run.end.wrapping_sub(1));
            all ^ edges ^ read(run.start.midpoint(run.end)) ^ u128::from(status)
        }));
        let smaller = |(run, sought): (&Range<usize>, &u128)| {
            // Counting has no branch to predict, and a run is short.
            let run = self.pseudonyms.get(run.clone()).unwrap_or_default();
            run.iter().map(|it| usize::from(it < sought)).sum::<usize>()
        };
        let at: Vec<_> = runs.iter().zip(pseudonyms).map(|it| it.0.start + smaller(it)).collect();
        found.clear();
        found.extend(at.into_iter().zip(pseudonyms).map(|(at, sought)| {
            self.pseudonyms.get(at).filter(|it| *it == sought)?;
            self.statuses.get(at).copied()
        }));
    }

    /// The status on a day of a pseudonym whose entry is `status`.
    #[must_use]
    pub fn on(&self, day: u8, pseudonym: u128, status: Status) -> Status {
        if status != Status::BY_DAY {
            return status;
        }
        status_on(self.tenures(pseudonym), day)
    }

    /// Everybody whom a pseudonym ever refers to, with the days.
    #[must_use]
    pub fn find(&self, pseudonym: u128) -> Vec<Holding> {
        let mut holdings = self.with_notes(pseudonym);
        holdings.retain(|holding| !is_note(*holding));
        holdings
    }

    /// The persons to whom a pseudonym led, if it leads to nobody now.
    pub fn last_holders(&self, pseudonym: u128) -> impl Iterator<Item = u32> {
        let holdings = self.tenures(pseudonym);
        let is_vacant = holdings.iter().all(|(_, status)| status.ordinal().is_none());
        former_holders(holdings).filter(move |_| is_vacant)
    }

    /// The persons who lost a pseudonym to one of `persons`.
    pub fn merged_into(&self, persons: &RoaringBitmap) -> impl Iterator<Item = u32> {
        let is_theirs =
            |(_, status): &Holding| status.ordinal().is_some_and(|person| persons.contains(person));
        let theirs = self.by_day.values().filter(move |holdings| holdings.iter().any(is_theirs));
        theirs.flat_map(|holdings| former_holders(holdings))
    }

    /// All entries of a pseudonym.
    #[must_use]
    pub fn with_notes(&self, pseudonym: u128) -> Vec<Holding> {
        match self.whole(pseudonym) {
            Some(Status::BY_DAY) => self.tenures(pseudonym).to_vec(),
            Some(status) => vec![(ALWAYS, status)],
            None => Vec::new(),
        }
    }

    fn tenures(&self, pseudonym: u128) -> &[(Tenure, Status)] {
        self.by_day.get(&pseudonym).map_or(&[], Vec::as_slice)
    }

    fn whole(&self, pseudonym: u128) -> Option<Status> {
        let run = self.run(pseudonym)?;
        let at = self.pseudonyms.get(run.clone())?.binary_search(&pseudonym).ok()?;
        self.statuses.get(run.start + at).copied()
    }

    /// Where all pseudonyms lie that begin as this one does.
    fn run(&self, pseudonym: u128) -> Option<Range<usize>> {
        let bucket = self.bucket(pseudonym);
        let edge = |at: usize| self.starts.get(at).and_then(|it| usize::try_from(*it).ok());
        Some(edge(bucket)?..edge(bucket + 1)?)
    }

    /// Adds `run`, sorted by pseudonym; its entries for a pseudonym override all earlier ones.
    #[cfg(test)]
    fn merge(&mut self, run: &[Entry]) {
        let mut growing = std::mem::take(self).growing();
        growing.add(run);
        *self = growing.finish();
    }

    /// Ready to grow run by run.
    #[must_use]
    pub fn growing(self) -> Growing {
        let grown = Self { by_day: self.by_day.clone(), ..Self::default() };
        Growing { before: self, at: 0, grown }
    }

    fn push(&mut self, pseudonym: u128, status: Status) {
        self.pseudonyms.push(pseudonym);
        self.statuses.push(status);
    }

    /// Records where each run of equal first bits starts.
    fn index(&mut self) {
        self.bits = (self.pseudonyms.len() / 2).max(1).ilog2();
        let buckets = 1_usize << self.bits;
        self.starts = Vec::with_capacity(buckets + 1);
        for (at, pseudonym) in (0_u32..).zip(&self.pseudonyms) {
            let bucket = self.bucket(*pseudonym);
            if self.starts.len() <= bucket {
                self.starts.resize(bucket + 1, at);
            }
        }
        let end = u32::try_from(self.pseudonyms.len()).unwrap_or(u32::MAX);
        self.starts.resize(buckets + 1, end);
    }

    fn bucket(&self, pseudonym: u128) -> usize {
        let first = (pseudonym >> 64) >> (64 - self.bits);
        usize::try_from(first).unwrap_or(usize::MAX)
    }
}

fn former_holders(holdings: &[Holding]) -> impl Iterator<Item = u32> {
    holdings
        .iter()
        .filter(|(tenure, _)| *tenure == FORMERLY)
        .filter_map(|(_, status)| status.holder())
}

/// A register that is being merged with new entries.
pub struct Growing {
    before: Register,
    /// Entries of `before` that are taken over.
    at: usize,
    grown: Register,
}

impl Growing {
    /// The previous register.
    #[must_use]
    pub const fn before(&self) -> &Register {
        &self.before
    }

    /// Reserves exactly the given number of entries in addition to the previous ones.
    fn make_room(&mut self, entries: u64) {
        let more = usize::try_from(entries).unwrap_or_default();
        let all = self.before.pseudonyms.len().saturating_add(more);
        self.grown.pseudonyms.reserve_exact(all);
        self.grown.statuses.reserve_exact(all);
    }

    /// Adds `run`, sorted by pseudonym and following earlier runs; it overrides the previous register.
    pub fn add(&mut self, run: &[Entry]) {
        self.grown.pseudonyms.reserve(run.len());
        self.grown.statuses.reserve(run.len());
        for own in run.chunk_by(|left, right| left.0 == right.0) {
            let Some(&(pseudonym, ..)) = own.first() else { continue };
            self.take_over(|it| it <= pseudonym, |it| it < pseudonym);
            self.grown.by_day.remove(&pseudonym);
            self.say(own);
        }
    }

    /// Adds `run`, sorted by pseudonym and following earlier runs; the previous register overrides it.
    fn add_older(&mut self, run: &[Entry]) {
        for own in run.chunk_by(|left, right| left.0 == right.0) {
            let Some(&(pseudonym, ..)) = own.first() else { continue };
            self.take_over(|it| it <= pseudonym, |_| true);
            let newest = self.at.checked_sub(1).and_then(|it| self.before.pseudonyms.get(it));
            if newest != Some(&pseudonym) {
                self.say(own);
            }
        }
    }

    /// Records all entries of one pseudonym.
    fn say(&mut self, own: &[Entry]) {
        match own {
            [(pseudonym, ALWAYS, status)] => self.grown.push(*pseudonym, *status),
            [(pseudonym, ..), ..] => {
                let by_day = own.iter().map(|it| (it.1, it.2)).collect();
                self.grown.by_day.insert(*pseudonym, by_day);
                self.grown.push(*pseudonym, Status::BY_DAY);
            }
            [] => {}
        }
    }

    /// The merged register.
    #[must_use]
    pub fn finish(mut self) -> Register {
        if self.at == 0 && self.grown.pseudonyms.is_empty() {
            return self.before;
        }
        self.take_over(|_| true, |_| true);
        self.grown.index();
        self.grown
    }

    /// Advances over previous entries while `while_` is true, and keeps those that are still valid.
    fn take_over(&mut self, while_: impl Fn(u128) -> bool, keep: impl Fn(u128) -> bool) {
        while let Some(&pseudonym) = self.before.pseudonyms.get(self.at).filter(|it| while_(**it)) {
            if keep(pseudonym)
                && let Some(status) = self.before.statuses.get(self.at)
            {
                self.grown.push(pseudonym, *status);
            }
            self.at += 1;
        }
    }
}

/// A table of the register that is being written.
pub struct Run(TableWriter);

impl Run {
    /// Begins the table `stem` of the vault.
    ///
    /// # Errors
    /// A fault when it cannot be made.
    pub fn stage(batch: &Batch, stem: &str, keys: &TableKeys) -> Result<Self> {
        TableWriter::stage(batch, stem, &COLUMNS, keys).map(Self)
    }

    /// Appends entries; all are sorted by pseudonym.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn write(&mut self, run: &[Entry]) -> Result<()> {
        for part in run.chunks(1 << 16) {
            let bytes = part.iter().map(|it| it.0.to_be_bytes());
            let pseudonyms = FixedSizeBinaryArray::try_from_iter(bytes)
                .map_err(|it| error::Error::fault(Code::F11, it.to_string()))?;
            let persons = part.iter().map(|it| it.2.ordinal().unwrap_or(it.2.0));
            let consents: BooleanArray = part.iter().map(|it| Some(it.2.consents())).collect();
            self.0.write(vec![
                Arc::new(pseudonyms),
                Arc::new(UInt32Array::from_iter_values(persons)),
                Arc::new(consents),
                Arc::new(UInt8Array::from_iter_values(part.iter().map(|it| it.1.0))),
                Arc::new(UInt8Array::from_iter_values(part.iter().map(|it| it.1.1))),
            ])?;
        }
        Ok(())
    }

    /// Closes the table; its bytes are durable when this returns.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn finish(self) -> Result<Stored> {
        self.0.finish()
    }
}

impl Row for Entry {
    const BYTES: usize = 22;

    fn write(&self, out: &mut Vec<u8>) {
        out.put_u128(self.0);
        out.put_slice(&[self.1.0, self.1.1]);
        out.put_u32(self.2.0);
    }

    fn read(mut bytes: &[u8]) -> Self {
        (bytes.get_u128(), (bytes.get_u8(), bytes.get_u8()), Status(bytes.get_u32()))
    }
}

/// The columns of a register table; a person above all persons is a status without a person.
const COLUMNS: [(&str, DataType); 5] = [
    ("pseudonym", DataType::FixedSizeBinary(16)),
    ("person", DataType::UInt32),
    ("consent", DataType::Boolean),
    ("first_day", DataType::UInt8),
    ("last_day", DataType::UInt8),
];

fn rows(batch: &RecordBatch, path: &Path, run: &mut Vec<Entry>) -> Result<()> {
    let pseudonyms: &FixedSizeBinaryArray = table::column(batch, 0, path)?;
    let persons: &UInt32Array = table::column(batch, 1, path)?;
    let consents: &BooleanArray = table::column(batch, 2, path)?;
    let (from, to): (&UInt8Array, &UInt8Array) =
        (table::column(batch, 3, path)?, table::column(batch, 4, path)?);
    for (row, person) in persons.values().iter().enumerate() {
        let bytes: [u8; 16] = pseudonyms.value(row).try_into().unwrap_or_default();
        let status = if *person < PERSONS_MAX {
            Status::person(*person, consents.value(row))
        } else {
            Status(*person)
        };
        run.push((u128::from_be_bytes(bytes), (from.value(row), to.value(row)), status));
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn everybody_is_found_and_nobody_else() {
        let spread = |at: u128| at.wrapping_mul(0x9E37_79B9_7F4A_7C15_F39C_C060_5CED_C835);
        for count in [0_u32, 1, 7, 8, 9, 1_000] {
            let mut run: Vec<_> = (0..count)
                .map(|at| (spread(u128::from(at) + 1), ALWAYS, Status::person(at, at % 2 == 0)))
                .collect();
            run.sort_unstable_by_key(|it| it.0);
            let (first, second) = run.split_at(run.len() / 3);
            let mut register = Register::default();
            register.merge(second);
            register.merge(first);
            for (pseudonym, _, status) in &run {
                assert_eq!(register.find_on(*pseudonym, 40), Some(*status), "{count}");
            }
            assert_eq!(register.find_on(spread(5_000), 40), None, "{count}");
            let sought: Vec<u128> = (0..2_000).map(spread).collect();
            let mut found = vec![None];
            register.find_all(&sought, &mut found);
            let one = |it: &u128| register.find_on(*it, 40);
            assert_eq!(found, sought.iter().map(one).collect::<Vec<_>>(), "{count}");
        }
    }

    #[test]
    fn tables_read_one_after_the_other_say_what_was_merged() {
        let folder = tempfile::TempDir::new().unwrap();
        let (batch, keys) =
            (Batch::begin(folder.path(), "test").unwrap(), TableKeys::passing().unwrap());
        // Many entries to a pseudonym, so that parts end between them; more than one part to a table.
        let table = |file: &str, from: u128, step: usize, status: Status| {
            let entries = (from..from + 90_000).step_by(step).flat_map(|it| {
                let by_day: &[Tenure] = if it % 3 == 0 { &[(0, 9), (10, 20)] } else { &[ALWAYS] };
                by_day.iter().map(move |tenure| (it, *tenure, status))
            });
            let entries: Vec<Entry> = entries.collect();
            let mut run = Run::stage(&batch, file, &keys).unwrap();
            run.write(&entries).unwrap();
            let path = batch.path(&run.finish().unwrap().file).unwrap();
            (Table::new(path, keys.clone()), entries)
        };
        let tables = [
            table("old", 0, 1, Status::person(1, true)),
            table("newer", 30_000, 2, Status::person(2, false)),
            table("newest", 45_000, 5, Status::OUT),
        ];
        let mut merged = Register::default();
        for (_, entries) in &tables {
            merged.merge(entries);
        }
        let read = Register::read(&tables.map(|it| it.0)).unwrap();
        assert_eq!(read.pseudonyms.len(), merged.pseudonyms.len());
        for sought in 0..140_000 {
            assert_eq!(read.find(sought), merged.find(sought), "{sought}");
        }
    }

    #[test]
    fn a_later_word_overrules_all_earlier_ones() {
        let mut register = Register::default();
        register.merge(&[
            (3, ALWAYS, Status::person(0, true)),
            (9, (0, 40), Status::EXCLUDED),
            (9, (45, 62), Status::person(7, false)),
        ]);
        let on = |register: &Register, day| register.find_on(9, day);
        assert_eq!(on(&register, 40), Some(Status::EXCLUDED));
        assert_eq!(on(&register, 41), Some(Status::BETWEEN));
        assert_eq!(on(&register, 45), Some(Status::person(7, false)));
        register.merge(&[(3, ALWAYS, Status::OUT), (9, ALWAYS, Status::OUT)]);
        assert_eq!(
            (register.find_on(3, 40), on(&register, 41)),
            (Some(Status::OUT), Some(Status::OUT))
        );
        assert!(Status::OUT.ordinal().is_none() && Status::BETWEEN.ordinal().is_none());
        let crowded = Status::crowded(12);
        assert_eq!(
            (crowded.crowd(), crowded.ordinal(), Status::FORETOLD.crowd()),
            (Some(12), None, None)
        );
        assert_eq!(Status::crowded(usize::MAX).crowd(), Some(65_535));
        assert_eq!((Status::GONE.crowd(), Status::GONE.objected()), (None, false));
    }
}
