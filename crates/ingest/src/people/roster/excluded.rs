//! The loaded persons whom no count includes, and why.
//!
//! Guarantee: a purge deletes only the rows of those who objected, were erased or are children. Every other cause may be
//! an error of a customer list, so the rows are kept, and count again once a list vouches for the person.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{UInt8Array, UInt32Array, UInt64Array};
use arrow::datatypes::DataType;
use error::Result;
use roaring::RoaringBitmap;
use vault::Vault;
use vault::batch::Batch;
use vault::keys::TableKeys;
use vault::manifest::{PeriodRecord, Stored};
use vault::table::{self, TableWriter, column};

use crate::record::calendar::DaySet;

/// Counts read the first column alone. Formats up to 7 had no other, and deleted the rows of everybody in it.
const COLUMNS: [(&str, DataType); 4] = [
    ("person", DataType::UInt32),
    ("cause", DataType::UInt8),
    ("event_days", DataType::UInt64),
    ("web_days", DataType::UInt64),
];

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
            if batch.num_columns() < COLUMNS.len() {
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
            Ok(())
        })?;
        all.suspended |= &all.changed_hands;
        Ok(all)
    }

    /// Stages them as the table `stem`.
    ///
    /// # Errors
    /// A fault when the disk is full.
    pub fn write(&self, batch: &Batch, stem: &str, keys: &TableKeys) -> Result<Option<Stored>> {
        let persons = self.all();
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
        let mut writer = TableWriter::stage(batch, stem, &COLUMNS, keys)?;
        writer.write(vec![
            Arc::new(UInt32Array::from_iter_values(&persons)),
            Arc::new(UInt8Array::from_iter_values(persons.iter().map(cause))),
            Arc::new(UInt64Array::from_iter_values(days().map(|days| days.events))),
            Arc::new(UInt64Array::from_iter_values(days().map(|days| days.web))),
        ])?;
        writer.finish().map(Some)
    }

    /// Everybody whom counts drop.
    #[must_use]
    pub fn all(&self) -> RoaringBitmap {
        let mut all = self.to_delete() | &self.suspended;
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
        [&self.objected, &self.children, &self.suspended]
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
