//! The vault's tables in a cluster's storage, cut into ranges of people.
//!
//! Each range of each table is one object, under a key that is derived from the table's own. So a worker can read only
//! the ranges and tables of its tasks, and the purge that ends a table ends every copy. Names follow from the digests of
//! the tables: whatever is missing is written again, and whatever no table of the manifest leads to is removed.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::path::Path;

use arrow::array::{RecordBatch, UInt32Array};
use error::Code;
use parquet::arrow::ArrowWriter;
use publication::Period;

use super::lock::{VaultLock, WhileRead, unread};
use super::manifest::{Manifest, PeriodRecord, Stored};
use super::storage::{Item, Storage};
use super::table::{self, Source, column};
use crate::instance::Instance;
use crate::keys::{RetentionClass, TableKeys};
use crate::vault::Vault;
use error::{Error, Result};

/// The folder of the tables.
const VAULT: &str = "vault";

/// The folder of what passes between the nodes during a load or a count.
pub const JOBS: &str = "jobs";

/// The ranges of one month.
pub struct Ranges<'vault> {
    vault: &'vault Vault,
    storage: &'vault Storage,
    period: Period,
    record: PeriodRecord,
    /// The people of a range.
    people: u32,
    keys: TableKeys,
    /// The objects that the storage has.
    there: BTreeSet<String>,
}

impl<'vault> Ranges<'vault> {
    /// Looks at what the storage has of a month.
    ///
    /// # Errors
    /// `C03` when the storage fails; a fault when a key cannot be read.
    pub fn of(
        instance: &Instance,
        (vault, storage): (&'vault Vault, &'vault Storage),
        period: Period,
    ) -> Result<Self> {
        let listed = storage.list(&format!("{VAULT}/{period}"))?;
        Ok(Self {
            vault,
            storage,
            period,
            record: vault.record(period),
            people: people(instance),
            keys: TableKeys::read(&instance.config.keys_dir, period)?,
            there: listed.into_iter().map(|it| it.name).collect(),
        })
    }

    /// The people of each range.
    pub fn all(&self) -> impl Iterator<Item = Range<u32>> + use<> {
        let (persons, people) = (self.record.persons, self.people);
        (0..persons.div_ceil(people))
            .map(move |it| it * people..persons.min((it + 1).saturating_mul(people)))
    }

    /// The objects of the people themselves, one for each range; those that are missing are written first.
    ///
    /// # Errors
    /// `C03` when the storage fails; `F10` when a table is damaged.
    pub fn of_people(&self) -> Result<Vec<Item>> {
        self.stored(&self.record.people)
    }

    /// The same of the table at a path of the vault.
    ///
    /// # Errors
    /// As [`Self::of_people`].
    pub fn of_table(&self, path: &Path) -> Result<Vec<Item>> {
        let own =
            tables(&self.record).find(|it| it.first().is_some_and(|it| path.ends_with(&it.file)));
        self.stored(own.ok_or_else(|| Error::fault(Code::F03, "a table is not in the vault"))?)
    }

    /// Writes whatever is missing of the month, on several threads.
    ///
    /// # Errors
    /// As [`Self::of_people`].
    pub fn complete(&self, threads: usize) -> Result<()> {
        let all: Vec<&[Stored]> = tables(&self.record).collect();
        let work = |first: usize| {
            all.iter().skip(first).step_by(threads).try_for_each(|it| self.stored(it).map(drop))
        };
        std::thread::scope(|scope| {
            let each: Vec<_> = (0..threads).map(|it| scope.spawn(move || work(it))).collect();
            each.into_iter()
                .try_for_each(|it| it.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
        })
    }

    fn stored(&self, files: &[Stored]) -> Result<Vec<Item>> {
        let folder = folder(&self.period.to_string(), files, self.people);
        let kept =
            files.first().map_or(RetentionClass::People, |it| RetentionClass::of(it.file.as_ref()));
        let secret =
            self.keys.bytes(kept).ok_or_else(|| kept.lost(&self.vault.keys, self.period))?;
        let item = |range: Range<u32>| {
            let material = [&secret[..], folder.as_bytes(), &range.start.to_be_bytes()].concat();
            let key = blake3::derive_key("Quorate 2026-12-26 key of a range", &material);
            // Under another secret, the object has another name.
            Item {
                name: format!("{folder}/{}-{}", range.start, &blake3::hash(&key).to_hex()[..8]),
                key,
            }
        };
        let items: Vec<Item> = self.all().map(item).collect();
        if !items.iter().all(|it| self.there.contains(&it.name)) {
            self.cut(files, &items)?;
        }
        Ok(items)
    }

    /// Writes the missing ranges of files that are sorted by person together.
    fn cut(&self, files: &[Stored], items: &[Item]) -> Result<()> {
        let paths =
            files.iter().map(|it| self.vault.whole_table(it)).collect::<Result<Vec<_>>>()?;
        let sources = || paths.iter().map(Source::from);
        let Some(schema) = sources().next().map(table::schema).transpose()? else { return Ok(()) };
        let mut batches = Vec::new();
        for source in sources() {
            batches.push(table::batches(source)?.map(move |it| it.map(|it| (it, source.path))));
        }
        let (mut batches, mut left) = (batches.into_iter().flatten(), None::<(RecordBatch, &Path)>);
        let unwritable = |cause| Error::fault_from(Code::F11, cause);
        for (range, item) in self.all().zip(items) {
            let is_missing = !self.there.contains(&item.name);
            let writer =
                ArrowWriter::try_new(Vec::new(), schema.clone(), Some(table::properties(&schema)?));
            let mut writer = writer.map_err(unwritable)?;
            while let Some((batch, path)) =
                left.take().map(Ok).or_else(|| batches.next()).transpose()?
            {
                let persons = column::<UInt32Array>(&batch, 0, path)?.values();
                let own = persons.partition_point(|it| *it < range.end);
                if is_missing {
                    writer.write(&batch.slice(0, own)).map_err(unwritable)?;
                }
                if own < batch.num_rows() {
                    left = Some((batch.slice(own, batch.num_rows() - own), path));
                    break;
                }
            }
            if is_missing {
                self.storage.put(item, &writer.into_inner().map_err(unwritable)?)?;
            }
        }
        Ok(())
    }
}

/// Writes every missing range of some months into the cluster's storage; nothing without a cluster.
///
/// # Errors
/// As [`Ranges::of_people`].
pub fn complete(instance: &Instance, vault: &Vault, periods: &[Period]) -> Result<()> {
    let Some(storage) = Storage::prepared(instance)? else { return Ok(()) };
    let of = |it: &Period| Ranges::of(instance, (vault, &storage), *it);
    periods.iter().try_for_each(|it| of(it)?.complete(instance.config.threads))
}

/// Makes the cluster's storage hold exactly the vault, anew if `all`; returns its objects and their bytes.
///
/// # Errors
/// As [`Ranges::of_people`].
pub fn synchronise(instance: &Instance, all: bool) -> Result<(usize, u64)> {
    // Nobody is erased meanwhile, and no count loses its objects.
    let _lock = VaultLock::take(instance)?;
    let vault = Vault::open(instance)?;
    Storage::prepared(instance)?;
    sweep(instance, (!all).then_some(&vault.manifest))?;
    complete(instance, &vault, &vault.periods()?)?;
    let listed = Storage::of(instance)?.map(|it| it.list(VAULT)).transpose()?.unwrap_or_default();
    Ok((listed.len(), listed.iter().map(|it| it.bytes).sum()))
}

/// Removes the ranges that no table of `manifest` leads to, or all without one, and what killed commands left.
///
/// The caller holds the lock of the vault, so no load runs; this waits until no count does.
///
/// # Errors
/// `C03` when the storage fails.
pub fn sweep(instance: &Instance, manifest: Option<&Manifest>) -> Result<()> {
    let Some(storage) = Storage::of(instance)? else { return Ok(()) };
    let (none, people) = (BTreeMap::new(), people(instance));
    let periods = manifest.map_or(&none, |it| &it.periods).iter();
    let named = periods.flat_map(|(month, it)| tables(it).map(move |it| folder(month, it, people)));
    let named: BTreeSet<String> = named.collect();
    unread(instance, WhileRead::Wait, || {
        let mut left = storage.list(VAULT)?;
        left.retain(|it| it.name.rsplit_once('/').is_none_or(|it| !named.contains(it.0)));
        left.extend(storage.list(JOBS)?);
        storage.remove(&left)
    })
}

fn people(instance: &Instance) -> u32 {
    instance.config.cluster.as_ref().map_or(u32::MAX, |it| it.range)
}

/// The tables that counts read, each as its files.
fn tables(record: &PeriodRecord) -> impl Iterator<Item = &[Stored]> {
    let days = record.tables().into_iter().flat_map(|it| it.days.values());
    days.map(std::slice::from_ref).chain([&record.people[..]])
}

fn folder(month: &str, files: &[Stored], people: u32) -> String {
    let mut hasher = blake3::Hasher::new();
    for file in files {
        hasher.update(file.file.as_bytes()).update(file.hash.as_bytes());
    }
    format!("{VAULT}/{month}/{}", &hasher.update(&people.to_be_bytes()).finalize().to_hex()[..32])
}
