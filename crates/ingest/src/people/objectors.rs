//! Permanent objections: keyed hashes under a separate key, checked for every customer in every period.
//!
//! A person may have more numbers than the one that was named, and get another. So the other numbers and the account
//! that led to the person in a month are kept too, as that month's pseudonyms: they remain valid as long as its key
//! exists.

use std::collections::BTreeMap;
use std::sync::Arc;

use arrow::array::{FixedSizeBinaryArray, StringArray};
use arrow::datatypes::DataType;
use error::{Code, Error, Result};
use publication::Period;

use crate::people::pseudonym::Pseudonymiser;
use crate::record::subscriber_id::SubscriberId;
use vault::Vault;
use vault::batch::Batch;
use vault::exclusions::Entries;
use vault::instance::Instance;
use vault::keys::{PseudonymKey, TableKeys};
use vault::manifest::Stored;
use vault::table::{self, Table, TableWriter};

/// The list of objectors.
pub struct Objectors {
    /// Made with the first of them.
    pseudonymiser: Option<Pseudonymiser>,
    instance: Instance,
    /// Ascending.
    hashes: Vec<u128>,
    /// Their other numbers and their accounts, by the month in which these led to them.
    beside: BTreeMap<Period, Beside>,
}

/// The pseudonyms that referred to objectors in one month.
struct Beside {
    pseudonymiser: Pseudonymiser,
    /// Ascending.
    names: Vec<u128>,
}

impl Objectors {
    /// The list of the vault.
    ///
    /// # Errors
    /// `F10` when it is damaged; a fault when the key cannot be read.
    pub fn read(vault: &Vault, instance: &Instance) -> Result<Self> {
        let mut list = Self {
            pseudonymiser: None,
            instance: instance.clone(),
            hashes: Vec::new(),
            beside: BTreeMap::new(),
        };
        if let Some(stored) = &vault.manifest().objectors {
            let path = Table::new(vault.present(stored)?, TableKeys::of_objectors(instance)?);
            table::read(&path, |batch| {
                let hashes: &FixedSizeBinaryArray = table::column(batch, 0, &path)?;
                let hash = |it: &[u8]| u128::from_be_bytes(it.try_into().unwrap_or_default());
                let hashes = hashes.iter().flatten().map(hash);
                // Older lists had no months.
                if batch.num_columns() == 1 {
                    list.hashes.extend(hashes);
                    return Ok(());
                }
                let months: &StringArray = table::column(batch, 1, &path)?;
                for (hash, month) in hashes.zip(months.iter().flatten()) {
                    match month {
                        "" => list.hashes.push(hash),
                        month => list.add_beside(month.parse()?, [hash])?,
                    }
                }
                Ok(())
            })?;
            list.pseudonymiser = Some(Pseudonymiser::new(&PseudonymKey::of_objectors(instance)?));
        }
        Ok(list)
    }

    /// Whether the subscriber `id` objected.
    #[must_use]
    pub fn hold(&self, id: &SubscriberId<'_>) -> bool {
        let hash = self.pseudonymiser.as_ref().map(|it| it.subscriber(id));
        hash.is_some_and(|it| self.hashes.binary_search(&it).is_ok())
            || self.beside.values().any(|it| it.has(it.pseudonymiser.subscriber(id)))
    }

    /// Whether the holder of the account `id` objected with one of its numbers.
    #[must_use]
    pub fn hold_account(&self, id: &SubscriberId<'_>) -> bool {
        self.beside.values().any(|it| it.has(it.pseudonymiser.account(id)))
    }

    /// Adds pseudonyms of `month` that lead to people who objected; none when its key is destroyed.
    ///
    /// # Errors
    /// A fault when the key cannot be read.
    pub fn add_beside(
        &mut self,
        month: Period,
        names: impl IntoIterator<Item = u128>,
    ) -> Result<()> {
        if !self.beside.contains_key(&month) {
            let key = match PseudonymKey::of(&self.instance, month) {
                Err(cause) if cause.code() == Code::I48 => return Ok(()),
                key => key?,
            };
            let pseudonymiser = Pseudonymiser::new(&key);
            self.beside.insert(month, Beside { pseudonymiser, names: Vec::new() });
        }
        let Some(own) = self.beside.get_mut(&month) else { return Ok(()) };
        for name in names {
            if let Err(at) = own.names.binary_search(&name) {
                own.names.insert(at, name);
            }
        }
        Ok(())
    }

    /// Adds the subscriber `id`.
    ///
    /// # Errors
    /// A fault when the key cannot be made.
    pub fn add(&mut self, id: &SubscriberId<'_>) -> Result<()> {
        let pseudonymiser = match self.pseudonymiser.take() {
            Some(known) => known,
            None => Pseudonymiser::new(&PseudonymKey::of_objectors(&self.instance)?),
        };
        let hash = pseudonymiser.subscriber(id);
        self.pseudonymiser = Some(pseudonymiser);
        if let Err(at) = self.hashes.binary_search(&hash) {
            self.hashes.insert(at, hash);
        }
        Ok(())
    }

    /// Gives these objectors and the list of exclusions what only the other has; returns whether these gained any.
    ///
    /// # Errors
    /// A fault when a key cannot be read.
    pub fn join(&mut self, listed: &mut Entries) -> Result<bool> {
        let names_before = self.name_count();
        listed.objectors.extend(&self.hashes);
        self.hashes = listed.objectors.iter().copied().collect();
        for (month, beside) in &self.beside {
            listed
                .objectors_other_names
                .entry(month.to_string())
                .or_default()
                .extend(&beside.names);
        }
        for (month, names) in &listed.objectors_other_names {
            self.add_beside(month.parse()?, names.iter().copied())?;
        }
        Ok(self.name_count() > names_before)
    }

    fn name_count(&self) -> usize {
        self.hashes.len() + self.beside.values().map(|beside| beside.names.len()).sum::<usize>()
    }

    /// Writes the list into a batch.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn write(&self, batch: &Batch, name: &str) -> Result<Stored> {
        let (stem, keys) = (format!("objectors-{name}"), TableKeys::of_objectors(&self.instance)?);
        let columns = [("hash", DataType::FixedSizeBinary(16)), ("month", DataType::Utf8)];
        let mut writer = TableWriter::stage(batch, &stem, &columns, &keys)?;
        let for_good = self.hashes.iter().map(|it| (*it, String::new()));
        let beside = self
            .beside
            .iter()
            .flat_map(|(month, it)| it.names.iter().map(|name| (*name, month.to_string())));
        let (hashes, months): (Vec<u128>, Vec<String>) = for_good.chain(beside).unzip();
        let hashes = FixedSizeBinaryArray::try_from_iter(hashes.iter().map(|it| it.to_be_bytes()))
            .map_err(|it| Error::fault(Code::F11, it.to_string()))?;
        writer.write(vec![Arc::new(hashes), Arc::new(StringArray::from(months))])?;
        writer.finish()
    }
}

impl Beside {
    fn has(&self, name: u128) -> bool {
        self.names.binary_search(&name).is_ok()
    }
}
