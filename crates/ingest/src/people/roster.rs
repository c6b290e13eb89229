//! Maintains the people of a period: their ordinals, their attributes and the pseudonyms that refer to them.
//!
//! Every source of people (objections, customers, rows) produces [`Changes`], whole or in parts, and one function
//! applies them. Guarantee: an ordinal is never given twice, and a person who objected never returns.

use std::sync::Arc;

use arrow::array::{ArrayRef, UInt32Array};
use arrow::datatypes::DataType;
use error::{Code, Error, Result};
use publication::Period;
use roaring::RoaringBitmap;

use crate::people::customer_corrections::{Corrections, Word};
use crate::people::pseudonym::token;
use crate::people::reassigned_numbers::Moved;
use crate::people::register::{self, Entry, Register, Status};
use crate::people::spill::{PARTITIONS, SpillPartitions};
use crate::record::calendar::Tenure;
use crate::record::calendar::{DaySet, days_where, sealed_days};
use crate::record::sort_key::PERSONS_MAX;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::PeriodRecord;
use vault::people::{self, Attributes};
use vault::table::{self, Table, TableWriter};

mod excluded;
mod revision;

pub use excluded::{DaysByClass, Excluded, Withdrawal};
pub use revision::Authority;
use revision::Revision;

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
    /// Persons who objected or are erased.
    pub excluded: Vec<u32>,
    /// What a customer list says of the others who are already loaded.
    pub verdicts: Verdicts,
}

/// Persons who are already loaded, by what a customer list says of them.
#[derive(Default)]
pub struct Verdicts {
    /// They may be counted.
    pub confirmed: RoaringBitmap,
    /// They lose a number, and are suspended unless the list confirms them with another.
    pub displaced: RoaringBitmap,
    /// They may not be counted, whatever else the list says.
    pub suspended: RoaringBitmap,
    /// They are under 18.
    pub children: RoaringBitmap,
}

/// The people of one period while a batch changes them.
pub struct People<'batch> {
    batch: &'batch Batch,
    period: Period,
    keys: TableKeys,
    /// The person that each pseudonym refers to.
    pub register: Register,
    /// Whom no count includes.
    pub excluded: Excluded,
    excluded_before: Excluded,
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
        (register, out): (Register, Excluded),
        loaded: DaySet,
    ) -> Self {
        let (excluded_before, moved) = (out.clone(), Moved::new(loaded));
        Self { batch, period, keys, register, excluded: out, excluded_before, sectors, moved }
    }

    /// Applies changes that memory holds.
    ///
    /// # Errors
    /// As [`Arrivals::add`] and [`Self::take_in`].
    pub fn apply(&mut self, changes: Changes, record: &mut PeriodRecord) -> Result<()> {
        let mut arrivals = self.arrivals(record, u64::MAX);
        arrivals.add(changes)?;
        self.take_in(arrivals, Authority::WITHOUT_LIST, record).map(drop)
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
            told: Corrections::new(&self.batch.spill_dir(), memory / 4),
            excluded: Vec::new(),
            verdicts: Verdicts::default(),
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
        authority: Authority,
        record: &mut PeriodRecord,
    ) -> Result<Corrections> {
        let Arrivals { writer, next, mut entries, told, excluded, verdicts, .. } = arrivals;
        let Verdicts { confirmed, displaced, suspended, children } =
            if authority.is_overtaken { Verdicts::default() } else { verdicts };
        self.excluded.objected.extend(excluded);
        self.excluded.children |= children;
        self.excluded.suspended = ((&self.excluded.suspended | &displaced) - confirmed) | suspended;
        let mut revision = Revision {
            authority,
            excluded: &mut self.excluded,
            displaced: &displaced,
            moved: &mut self.moved,
        };
        if let Some(writer) = writer {
            record.people.push(writer.finish()?);
            record.persons = next;
        }
        let mut growing = std::mem::take(&mut self.register).growing();
        let mut table: Option<register::Run> = None;
        for partition in 0..PARTITIONS {
            let run = revision.entries(entries.take(partition)?, growing.before());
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
        let [events, web] = [&record.presence, &record.visit].map(|table| {
            // Rows that are held back are the first hours of the next day.
            let sealed = sealed_days(self.period, table);
            sealed | sealed << u8::from(table.held.is_some()) & days_where(self.period, |_| true)
        });
        for (&person, days) in
            self.moved.passed_on.iter().filter(|(person, _)| displaced.contains(**person))
        {
            self.excluded.entangle(person, DaysByClass { events: events & days, web: web & days });
        }
        self.register = growing.finish();
        record.pseudonyms.extend(table.map(register::Run::finish).transpose()?);
        Ok(told)
    }

    /// Writes the exclusion list when it changed, and hands the register on.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn seal(&mut self, record: &mut PeriodRecord) -> Result<Register> {
        // An objection also reaches the rows that were stored before two persons turned out to be one.
        let merged = self.register.merged_into(&self.excluded.objected);
        let merged: RoaringBitmap =
            merged.filter(|person| self.excluded.contains(*person)).collect();
        self.excluded.objected |= merged;
        self.excluded.children -= &self.excluded.objected;
        self.excluded.suspended -= self.excluded.to_delete();
        self.excluded.pending -= self.excluded.to_delete();
        self.excluded.changed_hands &= &self.excluded.suspended;
        if self.has_changed() {
            let stem = format!("{}/suppressed-{}", self.period, record.batches.len());
            let leaves_nothing_to_purge = record.compacted == record.excluded
                && self.excluded.to_delete() == self.excluded_before.to_delete()
                && self.excluded.days_to_delete().is_empty();
            record.excluded = self.excluded.write(self.batch, &stem, &self.keys)?;
            if leaves_nothing_to_purge {
                record.compacted.clone_from(&record.excluded);
            }
        }
        Ok(std::mem::take(&mut self.register))
    }

    /// Whether counts leave out other persons or rows than before this batch.
    #[must_use]
    pub fn has_changed(&self) -> bool {
        self.excluded != self.excluded_before
    }

    /// Whether anybody may be counted again whom a pending objection, or a withdrawal, had left out before this batch.
    #[must_use]
    pub fn has_returns(&self) -> bool {
        let (before, now) = (&self.excluded_before, &self.excluded);
        let mut left_out = before.pending.iter().chain(before.without_consented_rows());
        let still: RoaringBitmap = now.without_consented_rows().collect();
        left_out.any(|person| !now.contains(person) && !still.contains(person))
    }

    /// How many persons were counted before this batch, and are excluded now without having objected.
    #[must_use]
    pub fn newly_left_out(&self) -> u64 {
        (self.excluded.all() - &self.excluded.objected - self.excluded_before.all()).len()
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
    told: Corrections,
    excluded: Vec<u32>,
    verdicts: Verdicts,
}

impl Arrivals<'_> {
    /// The persons of earlier batches whom the changes name.
    #[must_use]
    pub fn known_persons(&self) -> RoaringBitmap {
        let Verdicts { confirmed, displaced, suspended, children } = &self.verdicts;
        confirmed | displaced | suspended | children
    }

    /// Gives fresh persons their ordinals, which it returns, and records what points at them.
    ///
    /// # Errors
    /// `I46` when there are too many people, a fault when the disk is full.
    pub fn add(&mut self, changes: Changes) -> Result<Vec<u32>> {
        let Changes { fresh, targets, told, excluded, verdicts } = changes;
        self.verdicts.confirmed |= verdicts.confirmed;
        self.verdicts.displaced |= verdicts.displaced;
        self.verdicts.suspended |= verdicts.suspended;
        self.verdicts.children |= verdicts.children;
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
