//! Keeps the vault and the list of exclusions in step: where they differ, each gets what only the other has.
//!
//! They differ after a restore, an upgrade, a loss of the list, or a crash between the two writes of a change. Joining
//! them never lifts an exclusion, and may be repeated. Proof: ../../../vault/src/vault/exclusions.md.

use std::collections::BTreeSet;

use error::{Result, io_error};
use publication::Period;
use reference::SensitivePlace;
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::exclusions::{Entries, ExclusionList};
use vault::instance::Instance;
use vault::keys::{Kept, random_name};
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::{Manifest, PeriodRecord};
use vault::sensitive::Shutter;

use crate::people::objectors::Objectors;
use crate::people::register::{Register, Status};
use crate::people::roster::{Excluded, People};
use crate::record::subscriber_id::IdReader;
use crate::removal::retention::remove_excluded;

mod earlier;
mod objections;

pub(crate) use earlier::EarlierObjections;
pub(crate) use objections::MonthObjections;

/// Where format 7 kept the places of `quorate sensitive add`.
const PLACES_OF_FORMAT_7: &str = "sensitive-places.json";

/// Makes every entry of the list hold in the vault, and deletes the rows of the people whom that excludes.
///
/// # Errors
/// `I43` while a load runs; a fault of the machine, after which it may be run again.
pub fn apply(instance: &Instance) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    open(instance).map(drop)
}

/// The vault and the list, with the same entries. The caller holds the vault's lock.
pub(crate) fn open(instance: &Instance) -> Result<(Vault, ExclusionList)> {
    let (vault, list) = read(instance)?;
    if list.is_that_of(&vault) {
        return Ok((vault, list));
    }
    // The list does not say who was erased, and the rows of the others would go with the next purge anyway.
    let has_erasures = list.entries.erasures > 0;
    join(instance, &vault, list)?;
    if has_erasures {
        remove_excluded(instance)?;
    }
    read(instance)
}

/// The vault and the list as they are, for a command that changes nothing.
pub(crate) fn read(instance: &Instance) -> Result<(Vault, ExclusionList)> {
    let vault = Vault::open(instance)?;
    let list = ExclusionList::read(instance, &vault)?;
    Ok((vault, list))
}

fn join(instance: &Instance, vault: &Vault, mut list: ExclusionList) -> Result<()> {
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let name = random_name()?;
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    let mut manifest = vault.manifest().clone();
    let mut joining = Joining { instance, vault, batch: &batch, name, entries: &mut list.entries };
    joining.objectors(&mut manifest)?;
    for (month, record) in &mut manifest.periods {
        joining.month(month.parse()?, record)?;
    }
    joining.places(&mut manifest)?;
    manifest.exclusions.sites.append(&mut list.entries.sites);
    list.commit(instance, vault, batch, &mut manifest)?;
    let obsolete = instance.keys_dir()?.join(PLACES_OF_FORMAT_7);
    if obsolete.exists() {
        std::fs::remove_file(&obsolete).map_err(|cause| io_error("remove", &obsolete, &cause))?;
    }
    sweep(instance, &manifest, WhileRead::Leave)
}

impl EarlierObjections {
    /// Lists them, and makes them hold in the months of a batch's `manifest`.
    pub(crate) fn apply(
        self,
        instance: &Instance,
        vault: &Vault,
        batch: &Batch,
        entries: &mut Entries,
        manifest: &mut Manifest,
    ) -> Result<()> {
        let mut joining = Joining { instance, vault, batch, name: random_name()?, entries };
        for month in self.months {
            let (mut listed, mut has_news) =
                (MonthObjections::of(joining.entries, month.period), false);
            for (name, tenure) in month.names {
                has_news |= listed.note(name, tenure, Status::FORETOLD);
            }
            if has_news && let Some(record) = manifest.periods.get_mut(&month.period.to_string()) {
                joining.month(month.period, record)?;
            }
        }
        Ok(())
    }
}

/// The batch that joins a vault and a list.
struct Joining<'batch> {
    instance: &'batch Instance,
    vault: &'batch Vault,
    batch: &'batch Batch,
    name: String,
    entries: &'batch mut Entries,
}

impl Joining<'_> {
    fn objectors(&mut self, manifest: &mut Manifest) -> Result<()> {
        let mut objectors = Objectors::read(self.vault, self.instance)?;
        if objectors.join(self.entries)? {
            // A hash finds its number only while numbers are spelt as they were then.
            manifest.numbering = Some(IdReader::of(self.instance, manifest)?.frozen());
            manifest.objectors = Some(objectors.write(self.batch, &self.name)?);
        }
        Ok(())
    }

    fn month(&mut self, period: Period, record: &mut PeriodRecord) -> Result<()> {
        let vault = self.vault;
        let register = Register::read(&vault.tables(&record.pseudonyms)?)?;
        let excluded = Excluded::read(vault, record)?;
        let mut objections = MonthObjections::of(self.entries, period);
        let changes = objections.lacking_in(&register, &excluded);
        objections.note_objected(&register);
        if changes.targets.is_empty() {
            return Ok(());
        }
        objections
            .note_names_of(&changes.excluded.iter().copied().collect::<BTreeSet<_>>(), &register);
        let excluded_before = record.excluded.clone();
        let keys = vault.keys_to_write(self.instance, period, &[Kept::People])?;
        let sectors = vault::sectors::data_type(&*vault.geography()?);
        let mut people = People::new(self.batch, (period, keys, sectors), (register, excluded), 0);
        people.apply(changes, record)?;
        people.seal(record)?;
        record.batches.push(self.name.clone());
        if record.excluded != excluded_before {
            record.snapshot = random_name()?;
        }
        Ok(())
    }

    fn places(&self, manifest: &mut Manifest) -> Result<()> {
        let in_vault = self.vault.sensitive_places()?;
        let mut lacking: Vec<SensitivePlace> =
            self.instance.read_beside_anchor(PLACES_OF_FORMAT_7)?;
        lacking.extend(&self.entries.places);
        lacking.retain(|place| !in_vault.contains(place));
        if lacking.is_empty() {
            return Ok(());
        }
        let (geography, places) = (self.vault.geography()?, [in_vault, lacking].concat());
        let shutter = Shutter::begin(self.vault, self.batch, geography, places, manifest)?;
        shutter.shut_months(manifest, None).map(drop)
    }
}
