//! Tables at rest: which keys open them, and the encryption of those that an earlier version stored.

use std::path::Path;

use publication::Period;

use super::batch::{Batch, sweep};
use super::cipher::{SUFFIX, is_encrypted};
use super::lock::WhileRead;
use super::manifest::{Manifest, Stored, damaged};
use super::table::{Table, encrypted_copy};
use super::whole;
use crate::keys::{RetentionClass, TableKeys, life};
use crate::vault::{Instance, Vault};
use error::Result;

impl Vault {
    /// A table of a month, with the key that opens it.
    ///
    /// # Errors
    /// `F10` when it is missing; `F19` when its key is missing or another one.
    pub fn table(&self, stored: &Stored) -> Result<Table> {
        let path = self.present(stored)?;
        if !is_encrypted(&path) {
            return Ok(Table::new(path, TableKeys::default()));
        }
        let month = stored.file.split_once('/').and_then(|it| it.0.parse().ok());
        let period = month.ok_or_else(|| damaged(&path, "a table belongs to no month"))?;
        let (keys, kept) = (TableKeys::read(&self.keys, period)?, RetentionClass::of(&path));
        let has_key = keys.bytes(kept).is_some();
        let table = Table::new(path, keys);
        // Only if the file is still as it was stored is the key at fault; damage is reported by whoever reads it.
        if has_key && (table.opens() || !whole::is_as_stored(&table, stored)?) {
            return Ok(table);
        }
        Err(kept.lost(&self.keys, period))
    }

    /// The same of several.
    ///
    /// # Errors
    /// As [`Self::table`].
    pub fn tables<'all>(&self, all: impl IntoIterator<Item = &'all Stored>) -> Result<Vec<Table>> {
        all.into_iter().map(|it| self.table(it)).collect()
    }

    /// The same of one whose digest is verified first.
    pub(crate) fn whole_table(&self, stored: &Stored) -> Result<Table> {
        self.whole(stored).and_then(|_| self.table(stored))
    }

    /// The keys that exist of `period`; those that are `needed` open what is stored under them.
    ///
    /// # Errors
    /// As [`Self::table`].
    pub fn keys(&self, period: Period, needed: &[RetentionClass]) -> Result<TableKeys> {
        let mut record = self.record(period);
        for kept in needed {
            let mut all = record.of_people_mut();
            let first = all.find(|it| RetentionClass::of(it.file.as_ref()) == *kept);
            first.map(|it| self.table(it)).transpose()?;
        }
        TableKeys::read(&self.keys, period)
    }

    /// The same, after those that are `needed` and under which nothing is stored were made.
    ///
    /// # Errors
    /// As [`Self::table`]; a fault when a key cannot be made.
    pub fn keys_to_write(
        &self,
        instance: &Instance,
        period: Period,
        needed: &[RetentionClass],
    ) -> Result<TableKeys> {
        let keys = self.keys(period, needed)?;
        needed.iter().try_fold(keys, |all, it| all.with(instance, period, *it))
    }

    /// The same with temporary keys instead, for a load that is only tried.
    ///
    /// # Errors
    /// As [`Self::table`].
    pub fn keys_to_try(&self, period: Period, needed: &[RetentionClass]) -> Result<TableKeys> {
        self.keys(period, needed)?.or_passing()
    }

    /// The keys of `period`; `None` if that of its stays does not exist, and no stored stay needs it.
    ///
    /// # Errors
    /// As [`Self::table`].
    pub fn stay_key(&self, period: Period) -> Result<Option<TableKeys>> {
        let keys = self.keys(period, &[RetentionClass::Stays])?;
        Ok(keys.bytes(RetentionClass::Stays).is_some().then_some(keys))
    }
}

/// Replaces the plain tables of these kinds by encrypted ones; the caller holds the vault's lock.
///
/// Each month is committed alone, so that the disk needs room for a second copy of one month only.
#[doc(hidden)]
pub fn encrypt_months(instance: &Instance, kinds: &[RetentionClass]) -> Result<()> {
    for period in Vault::open(instance)?.periods()? {
        replace(instance, |vault, batch, manifest| {
            let (mut record, mut keys) = (vault.record(period), TableKeys::default());
            let has_stays = !record.stay.is_empty()
                || instance.config.retention.stays > 0
                    && life::destroyed_on(&vault.keys, period)?.is_none();
            // Also keys without a table, so that the month's next load does not outdate a backup of the keys.
            for kept in kinds.iter().filter(|it| has_stays || **it != RetentionClass::Stays) {
                keys = keys.with(instance, period, *kept)?;
            }
            let is_compacted = record.compacted == record.excluded;
            for stored in record.of_people_mut() {
                if kinds.contains(&RetentionClass::of(stored.file.as_ref())) {
                    encrypt(vault, batch, stored, &keys)?;
                }
            }
            if is_compacted {
                record.compacted.clone_from(&record.excluded);
            }
            manifest.periods.insert(period.to_string(), record);
            Ok(())
        })?;
    }
    Ok(())
}

/// The same of the list of objectors.
#[doc(hidden)]
pub fn encrypt_objectors(instance: &Instance) -> Result<()> {
    replace(instance, |vault, batch, manifest| {
        let Some(stored) = &mut manifest.objectors else { return Ok(()) };
        encrypt(vault, batch, stored, &TableKeys::of_objectors(instance)?)
    })
}

/// Commits what `change` stages, all or nothing, and removes the files that it replaces.
fn replace(
    instance: &Instance,
    change: impl FnOnce(&Vault, &Batch, &mut Manifest) -> Result<()>,
) -> Result<()> {
    let vault = Vault::open(instance)?;
    // The remains of an attempt that was cut short.
    sweep(instance, vault.manifest(), WhileRead::Wait)?;
    let batch = Batch::begin(&instance.vault_dir(), "upgrade")?;
    let mut manifest = vault.manifest().clone();
    change(&vault, &batch, &mut manifest)?;
    if manifest == *vault.manifest() {
        return Ok(());
    }
    batch.commit(&manifest)?;
    sweep(instance, &manifest, WhileRead::Wait)
}

fn encrypt(vault: &Vault, batch: &Batch, stored: &mut Stored, keys: &TableKeys) -> Result<()> {
    if !is_encrypted(Path::new(&stored.file)) {
        let file = stored.file.clone() + SUFFIX;
        *stored = encrypted_copy(&vault.whole(stored)?, &file, &batch.path(&file)?, keys)?;
    }
    Ok(())
}
