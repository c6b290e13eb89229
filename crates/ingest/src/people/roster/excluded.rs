//! The loaded persons whom no count includes, and why.
//!
//! Guarantee: a purge deletes only the rows of those who objected, were erased or are children, and those whose consent was
//! withdrawn. Every other cause may be an error of a file, so the rows are kept, and count again once it is corrected.

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Arc;

use arrow::array::{RecordBatch, UInt8Array, UInt32Array, UInt64Array};
use arrow::datatypes::DataType;
use error::Result;
use roaring::RoaringBitmap;
use vault::Vault;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::{PeriodRecord, Stored};
use vault::table::{self, TableWriter, column};
use vault::uncounted::{
    DAYS_TO_DELETE_COLUMN, FLAGS_COLUMN, IS_COUNTED, OBJECTION_PENDING, VOID_DAYS_COLUMN,
    WITHDRAWAL_PENDING,
};

use crate::record::calendar::DaySet;

/// Counts read the first column and the last three, which format 8 lacked. Formats up to 7 had the first alone, and deleted
/// the rows of everybody in it.
const COLUMNS: [(&str, DataType); 7] = [
    ("person", DataType::UInt32),
    ("cause", DataType::UInt8),
    ("event_days", DataType::UInt64),
    ("web_days", DataType::UInt64),
    ("flags", DataType::UInt8),
    ("void_days", DataType::UInt64),
    ("days_to_delete", DataType::UInt64),
];

/// What a withdrawal of consent does to a person's rows that need consent.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Withdrawal {
    /// The days of which no such row is stored any more.
    pub void_days: DaySet,
    /// Those of them that may still have some. Until a purge has deleted these, counts skip all of the person's.
    pub days_to_delete: DaySet,
    /// Whether a withdrawal is part of a mass change that waits for an officer. Counts skip the rows, and they are kept.
    pub is_pending: bool,
}

/// Days of events, and days of web records.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct DaysByClass {
    pub events: DaySet,
    pub web: DaySet,
}

/// The excluded persons of one month.
#[derive(Clone, Default, PartialEq)]
pub struct Excluded {
    /// They objected or were erased; nothing brings them back.
    pub objected: RoaringBitmap,
    /// A list says that they are under 18. If a later one does not, they are loaded as new persons.
    pub children: RoaringBitmap,
    /// The newest list that has them does not show one adult who may be counted.
    pub suspended: RoaringBitmap,
    /// Those of the suspended whose number changed hands on an unknown day: only their first holder brings them back.
    pub changed_hands: RoaringBitmap,
    /// On these days they hold rows of a number that now leads to another person. To count both would count one
    /// human twice (privacy model §1), so they wait until the days are read again.
    pub entangled: BTreeMap<u32, DaysByClass>,
    /// Their objections are part of a mass change that waits for an officer.
    pub pending: RoaringBitmap,
    /// They are counted, but have withdrawn a consent.
    pub withdrawals: BTreeMap<u32, Withdrawal>,
}

impl Excluded {
    /// Those of a month.
    ///
    /// # Errors
    /// `F10` when their table is damaged.
    pub fn read(vault: &Vault, record: &PeriodRecord) -> Result<Self> {
        let mut all = Self::default();
        let Some(stored) = &record.excluded else { return Ok(all) };
        let path = vault.table(stored)?;
        table::read(&path, |batch| {
            let persons: &UInt32Array = column(batch, 0, &path)?;
            if batch.num_columns() == 1 {
                all.objected.extend(persons.values());
                return Ok(());
            }
            let causes: &UInt8Array = column(batch, 1, &path)?;
            let events: &UInt64Array = column(batch, 2, &path)?;
            let web: &UInt64Array = column(batch, 3, &path)?;
            for (row, &person) in persons.values().iter().enumerate() {
                let mut by_cause = [
                    &mut all.objected,
                    &mut all.children,
                    &mut all.changed_hands,
                    &mut all.suspended,
                ];
                if let Some(persons) = by_cause.get_mut(usize::from(causes.value(row))) {
                    persons.insert(person);
                }
                all.entangle(
                    person,
                    DaysByClass { events: events.value(row), web: web.value(row) },
                );
            }
            if batch.num_columns() > FLAGS_COLUMN {
                all.read_restrictions(batch, &path)?;
            }
            Ok(())
        })?;
        all.suspended |= &all.changed_hands;
        Ok(all)
    }

    fn read_restrictions(&mut self, batch: &RecordBatch, path: &Path) -> Result<()> {
        let persons: &UInt32Array = column(batch, 0, path)?;
        let flags: &UInt8Array = column(batch, FLAGS_COLUMN, path)?;
        let void: &UInt64Array = column(batch, VOID_DAYS_COLUMN, path)?;
        let to_delete: &UInt64Array = column(batch, DAYS_TO_DELETE_COLUMN, path)?;
        for (row, &person) in persons.values().iter().enumerate() {
            if flags.value(row) & OBJECTION_PENDING != 0 {
                self.pending.insert(person);
            }
            let withdrawal = Withdrawal {
                void_days: void.value(row),
                days_to_delete: to_delete.value(row),
                is_pending: flags.value(row) & WITHDRAWAL_PENDING != 0,
            };
            if withdrawal != Withdrawal::default() {
                self.withdrawals.insert(person, withdrawal);
            }
        }
        Ok(())
    }

    fn withdrawal(&self, person: u32) -> Withdrawal {
        self.withdrawals.get(&person).copied().unwrap_or_default()
    }

    fn flags(&self, person: u32) -> u8 {
        (u8::from(!self.contains(person)) * IS_COUNTED)
            | (u8::from(self.pending.contains(person)) * OBJECTION_PENDING)
            | (u8::from(self.withdrawal(person).is_pending) * WITHDRAWAL_PENDING)
    }

    /// The persons of whom counts skip all rows that need consent.
    pub fn without_consented_rows(&self) -> impl Iterator<Item = u32> {
        let all = self.withdrawals.iter();
        all.filter(|(_, days)| days.is_pending || days.days_to_delete != 0)
            .map(|(person, _)| *person)
    }

    /// The days whose rows a purge deletes where they need consent, by person.
    #[must_use]
    pub fn days_to_delete(&self) -> BTreeMap<u32, DaySet> {
        let all = self.withdrawals.iter().map(|(person, days)| (*person, days.days_to_delete));
        all.filter(|(_, days)| *days != 0).collect()
    }

    /// Stages them as the table `stem`.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn write(&self, batch: &Batch, stem: &str, keys: &TableKeys) -> Result<Option<Stored>> {
        let mut persons = self.all();
        persons.extend(self.withdrawals.keys());
        if persons.is_empty() {
            return Ok(None);
        }
        let cause = |person| {
            let mut by_cause =
                (0..).zip([&self.objected, &self.children, &self.changed_hands, &self.suspended]);
            by_cause
                .find(|(_, persons)| persons.contains(person))
                .map_or(u8::MAX, |(cause, _)| cause)
        };
        let days = || {
            persons.iter().map(|person| self.entangled.get(&person).copied().unwrap_or_default())
        };
        let withdrawals = || persons.iter().map(|person| self.withdrawal(person));
        let mut writer = TableWriter::stage(batch, stem, &COLUMNS, keys)?;
        writer.write(vec![
            Arc::new(UInt32Array::from_iter_values(&persons)),
            Arc::new(UInt8Array::from_iter_values(persons.iter().map(cause))),
            Arc::new(UInt64Array::from_iter_values(days().map(|days| days.events))),
            Arc::new(UInt64Array::from_iter_values(days().map(|days| days.web))),
            Arc::new(UInt8Array::from_iter_values(persons.iter().map(|person| self.flags(person)))),
            Arc::new(UInt64Array::from_iter_values(withdrawals().map(|days| days.void_days))),
            Arc::new(UInt64Array::from_iter_values(withdrawals().map(|days| days.days_to_delete))),
        ])?;
        writer.finish().map(Some)
    }

    /// Everybody whom counts drop.
    #[must_use]
    pub fn all(&self) -> RoaringBitmap {
        let mut all = self.to_delete() | &self.suspended | &self.pending;
        all.extend(self.entangled.keys());
        all
    }

    /// Those of whom nothing is stored or kept.
    #[must_use]
    pub fn to_delete(&self) -> RoaringBitmap {
        &self.objected | &self.children
    }

    /// Whether counts drop a person.
    #[must_use]
    pub fn contains(&self, person: u32) -> bool {
        [&self.objected, &self.children, &self.suspended, &self.pending]
            .iter()
            .any(|persons| persons.contains(person))
            || self.entangled.contains_key(&person)
    }

    /// Lets a person wait until these days are read again.
    pub fn entangle(&mut self, person: u32, days: DaysByClass) {
        if days != DaysByClass::default() {
            let waits_for = self.entangled.entry(person).or_default();
            waits_for.events |= days.events;
            waits_for.web |= days.web;
        }
    }

    /// Notes that these days are read again.
    pub fn disentangle(&mut self, days: DaysByClass) {
        self.entangled.retain(|_, waits_for| {
            waits_for.events &= !days.events;
            waits_for.web &= !days.web;
            *waits_for != DaysByClass::default()
        });
    }
}
