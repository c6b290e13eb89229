//! Maintains the people of a period: their ordinals, their attributes and the pseudonyms that refer to them.
//!
//! Every source of people (objections, customers, rows) produces [`Changes`], whole or in parts, and one function
//! applies them. Guarantee: a pseudonym that once had an ordinal never gets another one.

use std::sync::Arc;

use arrow::array::{ArrayRef, UInt32Array};
use arrow::datatypes::DataType;
use error::{Code, Error, Result};
use publication::Period;

use crate::calendar::DaySet;
use crate::key::PERSONS_MAX;
use crate::moved::Moved;
use crate::pseudonym::token;
use crate::register::{self, Entry, Register, Status, Tenure};
use crate::spill::{PARTITIONS, SpillPartitions};
use crate::told::{Told, Word};
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::PeriodRecord;
use vault::people::{self, Attributes};
use vault::table::{self, Table, TableWriter};

/// Where a pseudonym is to point.
#[derive(Clone, Copy, Debug)]
pub enum Target {
    /// At an existing status.
    Known(Status),
    /// At the fresh person with this position.
    Fresh {
        /// Position in [`Changes::fresh`].
        position: usize,
        /// Whether the person consented.
        consent: bool,
    },
    /// At a number that belongs to the fresh person with this position but is not loaded, see [`Status::beside`].
    Beside {
        /// Position in [`Changes::fresh`].
        position: usize,
    },
}

/// What a source says about people.
#[derive(Default)]
pub struct Changes {
    /// New persons by the pseudonym that names each.
    pub fresh: Vec<(u128, Attributes)>,
    /// Where pseudonyms are to point, and on which days; the last entry for the same days wins.
    pub targets: Vec<(u128, Tenure, Target)>,
    /// The new attributes of persons who are already loaded.
    pub told: Vec<Word>,
    /// Persons whom every later scan drops.
    pub excluded: Vec<u32>,
}

/// The people of one period while a batch changes them.
pub struct People<'batch> {
    batch: &'batch Batch,
    period: Period,
    keys: TableKeys,
    /// The person that each pseudonym refers to.
    pub register: Register,
    excluded: Vec<u32>,
    excluded_before: usize,
    /// The type of the column of sectors.
    pub sectors: DataType,
    /// Changes of ownership on days that are already loaded.
    pub moved: Moved,
}

impl<'batch> People<'batch> {
    /// The people as earlier batches left them, which loaded some days.
    #[must_use]
    pub fn new(
        batch: &'batch Batch,
        (period, keys, sectors): (Period, TableKeys, DataType),
        (register, out): (Register, Vec<u32>),
        loaded: DaySet,
    ) -> Self {
        let (excluded_before, moved) = (out.len(), Moved::new(loaded));
        Self { batch, period, keys, register, excluded: out, excluded_before, sectors, moved }
    }

    /// Applies changes that memory holds.
    ///
    /// # Errors
    /// As [`Arrivals::add`] and [`Self::take_in`].
    pub fn apply(&mut self, changes: Changes, record: &mut PeriodRecord) -> Result<()> {
        let mut arrivals = self.arrivals(record, u64::MAX);
        arrivals.add(changes)?;
        self.take_in(arrivals, record).map(drop)
    }

    /// Ready for changes part by part, of which `memory` bytes are held.
    #[must_use]
    pub fn arrivals(&self, record: &PeriodRecord, memory: u64) -> Arrivals<'batch> {
        Arrivals {
            batch: self.batch,
            stem: format!("{}/people-{}", self.period, record.people.len()),
            keys: self.keys.clone(),
            sectors: self.sectors.clone(),
            writer: None,
            next: record.persons,
            entries: SpillPartitions::new(&self.batch.spill_dir(), "entries", memory),
            told: Told::new(&self.batch.spill_dir(), memory / 4),
            excluded: Vec::new(),
        }
    }

    /// Lets pseudonyms point where `arrivals` say; writes what is new. Returns the new attributes of persons who were
    /// there before.
    ///
    /// # Errors
    /// A fault when a table cannot be written.
    pub fn take_in(
        &mut self,
        arrivals: Arrivals<'batch>,
        record: &mut PeriodRecord,
    ) -> Result<Told> {
        let Arrivals { writer, next, mut entries, told, excluded, .. } = arrivals;
        self.excluded.extend(excluded);
        if let Some(writer) = writer {
            record.people.push(writer.finish()?);
            record.persons = next;
        }
        let mut growing = std::mem::take(&mut self.register).growing();
        let mut table: Option<register::Run> = None;
        for partition in 0..PARTITIONS {
            let run = settled(entries.take(partition)?, growing.before(), &mut self.moved);
            if run.is_empty() {
                continue;
            }
            let table = match &mut table {
                Some(open) => open,
                none => {
                    let number = record.pseudonyms.len();
                    let stem = format!("{}/pseudonyms-{number}", self.period);
                    none.insert(register::Run::stage(self.batch, &stem, &self.keys)?)
                }
            };
            table.write(&run)?;
            growing.add(&run);
        }
        self.register = growing.finish();
        record.pseudonyms.extend(table.map(register::Run::finish).transpose()?);
        Ok(told)
    }

    /// Writes the exclusion list when it grew, and hands the register on.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn seal(&mut self, record: &mut PeriodRecord) -> Result<Register> {
        self.excluded.sort_unstable();
        self.excluded.dedup();
        if self.excluded.len() > self.excluded_before {
            let stem = format!("{}/suppressed-{}", self.period, record.batches.len());
            let columns = [("person", DataType::UInt32)];
            let mut writer = TableWriter::stage(self.batch, &stem, &columns, &self.keys)?;
            writer.write(vec![Arc::new(UInt32Array::from(self.excluded.clone()))])?;
            record.excluded = Some(writer.finish()?);
        }
        Ok(std::mem::take(&mut self.register))
    }

    /// Who is excluded.
    #[must_use]
    pub fn excluded(&self) -> &[u32] {
        &self.excluded
    }
}

/// Pending changes: fresh persons are written at once, and the targets of pseudonyms are sorted.
pub struct Arrivals<'batch> {
    batch: &'batch Batch,
    stem: String,
    keys: TableKeys,
    sectors: DataType,
    writer: Option<TableWriter>,
    next: u32,
    entries: SpillPartitions<Entry>,
    told: Told,
    excluded: Vec<u32>,
}

impl Arrivals<'_> {
    /// Gives fresh persons their ordinals, which it returns, and records what points at them.
    ///
    /// # Errors
    /// `I46` when there are too many people, a fault when the disk is full.
    pub fn add(&mut self, changes: Changes) -> Result<Vec<u32>> {
        let Changes { fresh, targets, told, excluded } = changes;
        self.excluded.extend(excluded);
        told.into_iter().try_for_each(|it| self.told.add(it))?;
        let ordinals = ordinals(&fresh, self.next)?;
        if !fresh.is_empty() {
            let writer = match &mut self.writer {
                Some(open) => open,
                none => none.insert(TableWriter::stage(
                    self.batch,
                    &self.stem,
                    &people::columns_with(self.sectors.clone()),
                    &self.keys,
                )?),
            };
            write(writer, fresh, self.next, &self.sectors)?;
            self.next += u32::try_from(ordinals.len()).unwrap_or_default();
        }
        for (pseudonym, tenure, target) in targets {
            let ordinal = |at: usize| ordinals.get(at).copied().unwrap_or_default();
            let status = match target {
                Target::Known(status) => status,
                Target::Fresh { position, consent } => Status::person(ordinal(position), consent),
                Target::Beside { position } => Status::beside(ordinal(position)),
            };
            self.entries.put(pseudonym, (pseudonym, tenure, status))?;
        }
        Ok(ordinals)
    }
}

/// The new entries, by pseudonym and days: the last one for the same days, unless `before` already has it.
fn settled(mut run: Vec<Entry>, before: &Register, moved: &mut Moved) -> Vec<Entry> {
    run.reverse();
    run.sort_by_key(|it| (it.0, it.1));
    run.dedup_by_key(|it| (it.0, it.1));
    let mut all = Vec::with_capacity(run.len());
    for own in run.chunk_by(|left, right| left.0 == right.0) {
        let Some(&(pseudonym, ..)) = own.first() else { continue };
        let known = before.find(pseudonym);
        let first = all.len();
        all.extend_from_slice(own);
        // Before the first day of the new entries the previous holder remains: earlier rows are theirs.
        let days = own.iter().map(|it| it.1).filter(|it| it.0 <= it.1);
        if let Some(last) = days.map(|it| it.0).min().and_then(|it| it.checked_sub(1)) {
            let before = known.iter().filter(|it| it.0.0 <= last && it.0.0 <= it.0.1);
            all.extend(before.map(|it| (pseudonym, (it.0.0, it.0.1.min(last)), it.1)));
        }
        if let Some(now) = all.get_mut(first..) {
            now.sort_by_key(|it| it.1);
        }
        if all.iter().skip(first).map(|it| (it.1, it.2)).eq(known.iter().copied()) {
            all.truncate(first);
        } else {
            moved.note(&known, all.get(first..).unwrap_or_default());
        }
    }
    all
}

/// The ordinals of fresh persons: by ascending pseudonym, so that they reveal nothing about the file.
fn ordinals(fresh: &[(u128, Attributes)], first: u32) -> Result<Vec<u32>> {
    let capacity = usize::try_from(PERSONS_MAX - first).unwrap_or_default();
    if fresh.len() > capacity {
        return Err(Error::input(Code::I46, "there are more people than a vault can hold")
            .allowed(format!("{PERSONS_MAX} in a period")));
    }
    let mut order: Vec<usize> = (0..fresh.len()).collect();
    order.sort_unstable_by_key(|at| fresh.get(*at).map(|it| it.0));
    let mut ordinals = vec![0; fresh.len()];
    for (ordinal, position) in (first..).zip(order) {
        if let Some(slot) = ordinals.get_mut(position) {
            *slot = ordinal;
        }
    }
    Ok(ordinals)
}

/// The token of each person in the tables of a period's people.
///
/// # Errors
/// `F10` when one is damaged.
pub fn tokens(people: &[Table]) -> Result<Vec<u32>> {
    let mut tokens = Vec::new();
    for path in people {
        table::read(path, |batch| {
            tokens.extend_from_slice(table::column::<UInt32Array>(batch, 1, path)?.values());
            Ok(())
        })?;
    }
    Ok(tokens)
}

fn write(
    writer: &mut TableWriter,
    mut fresh: Vec<(u128, Attributes)>,
    first: u32,
    kind: &DataType,
) -> Result<()> {
    fresh.sort_unstable_by_key(|it| it.0);
    let mut next = first;
    for part in fresh.chunks(1 << 16) {
        let end = next + u32::try_from(part.len()).unwrap_or_default();
        let keys: Vec<ArrayRef> = vec![
            Arc::new(UInt32Array::from_iter_values(next..end)),
            Arc::new(UInt32Array::from_iter_values(part.iter().map(|it| token(it.0)))),
        ];
        let attributes: Vec<Attributes> = part.iter().map(|it| it.1).collect();
        writer.write([keys, Attributes::arrays(&attributes, kind)].concat())?;
        next = end;
    }
    Ok(())
}
