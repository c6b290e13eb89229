//! Keeps the vault and the list of exclusions in step: where they differ, each gets what only the other has.
//!
//! They differ after a restore, an upgrade, a loss of the list, or a crash between the two writes of a change. Joining
//! them never lifts an exclusion, and may be repeated. Proof: ../../../vault/src/vault/protection/exclusions.md.

use std::collections::BTreeSet;

use error::{Result, io_error};
use jiff::Timestamp;
use publication::Period;
use reference::SensitivePlace;
use vault::Vault;
use vault::batch::{Batch, sweep};
use vault::exclusions::{Decision, ExclusionList, MonthRestrictions, PeopleRecord};
use vault::instance::Instance;
use vault::keys::life;
use vault::keys::{RetentionClass, random_name};
use vault::lock::{VaultLock, WhileRead};
use vault::manifest::Manifest;
use vault::sensitive::Shutter;

use crate::people::register::Register;
use crate::people::roster::{Excluded, People};
use crate::record::subscriber_id::IdReader;
use crate::removal::retention::remove_excluded;

mod objections;
mod restrictions;

pub(crate) use objections::MonthObjections;
pub(crate) use restrictions::restrict;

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

/// Carries out an officer's decision on a mass change, once `record` has put it into the ledger.
///
/// # Errors
/// `I86` when the change does not wait for that decision; those of `record`; `I43` while a load runs.
pub fn decide(
    instance: &Instance,
    id: &str,
    decision: Decision,
    record: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    let (vault, list) = open(instance)?;
    let mut people = list.entries.people.clone();
    people.decide(id, decision)?;
    record()?;
    commit(instance, &vault, list, people)
}

/// Replaces the list's record of people, and makes the new one hold in every month. The caller holds the vault's lock.
pub(crate) fn commit(
    instance: &Instance,
    vault: &Vault,
    mut list: ExclusionList,
    people: PeopleRecord,
) -> Result<()> {
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let (name, mut manifest) = (random_name()?, vault.manifest().clone());
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    let before = std::mem::replace(&mut list.entries.people, people);
    let changed = changed_months(vault, &before, &list.entries.people)?;
    let joining = Joining { instance, vault, batch: &batch, name };
    joining.months(&changed, &mut list.entries.people, &mut manifest)?;
    list.commit(instance, vault, batch, &mut manifest)
}

/// The months with people whose restrictions differ between two records. A month without any gets them with its first.
pub(crate) fn changed_months(
    vault: &Vault,
    before: &PeopleRecord,
    now: &PeopleRecord,
) -> Result<Vec<Period>> {
    let mut periods = vault.periods()?;
    periods.retain(|period| {
        vault.record(*period).persons > 0 && of_month(before, *period) != of_month(now, *period)
    });
    Ok(periods)
}

/// A month's restrictions, each with whether it is settled.
fn of_month(record: &PeopleRecord, period: Period) -> Vec<(bool, &MonthRestrictions)> {
    let month = period.to_string();
    let all = record.all_restrictions().enumerate();
    all.filter_map(|(position, all)| Some((position == 0, all.months.get(&month)?))).collect()
}

/// Records that the objections of every month with people and a key are those of a file that was written `as_of`, and when
/// the opt-out list among these files was.
pub(crate) fn note_objections_as_of(
    instance: &Instance,
    vault: &Vault,
    as_of: Timestamp,
    list_written: Option<Timestamp>,
) -> Result<()> {
    let mut manifest = vault.manifest().clone();
    if !manifest.periods.is_empty() {
        manifest.exclusions.list_as_of = manifest.exclusions.list_as_of.max(list_written);
    }
    for (month, record) in &mut manifest.periods {
        if record.persons > 0
            && life::destroyed_on(&instance.config.keys_dir, month.parse()?)?.is_none()
        {
            record.objections_as_of = record.objections_as_of.max(Some(as_of));
        }
    }
    if manifest == *vault.manifest() { Ok(()) } else { manifest.replace(&instance.vault_dir()) }
}

fn join(instance: &Instance, vault: &Vault, mut list: ExclusionList) -> Result<()> {
    sweep(instance, vault.manifest(), WhileRead::Leave)?;
    let name = random_name()?;
    let batch = Batch::begin(&instance.vault_dir(), &name)?;
    let mut manifest = vault.manifest().clone();
    let joining = Joining { instance, vault, batch: &batch, name };
    joining.months(&vault.periods()?, &mut list.entries.people, &mut manifest)?;
    joining.places(&list.entries.places, &mut manifest)?;
    manifest.exclusions.sites.append(&mut list.entries.sites);
    list.commit(instance, vault, batch, &mut manifest)?;
    let obsolete = instance.keys_dir()?.join(PLACES_OF_FORMAT_7);
    if obsolete.exists() {
        std::fs::remove_file(&obsolete).map_err(|cause| io_error("remove", &obsolete, &cause))?;
    }
    sweep(instance, &manifest, WhileRead::Leave)
}

/// A batch that makes the entries of the list hold in the vault.
pub(crate) struct Joining<'batch> {
    pub instance: &'batch Instance,
    pub vault: &'batch Vault,
    pub batch: &'batch Batch,
    /// The name under which a month records it.
    pub name: String,
}

impl Joining<'_> {
    /// Makes the record of people hold in some months of a manifest, and gives it the objections that only they have.
    pub fn months(
        &self,
        periods: &[Period],
        people: &mut PeopleRecord,
        manifest: &mut Manifest,
    ) -> Result<()> {
        if people.has_lasting_names() {
            // A hash finds its number only while numbers are spelt as they were then.
            manifest.numbering = Some(IdReader::of(self.instance, manifest)?.frozen());
        }
        periods.iter().try_for_each(|period| self.month(*period, people, manifest))
    }

    fn month(
        &self,
        period: Period,
        listed: &mut PeopleRecord,
        manifest: &mut Manifest,
    ) -> Result<()> {
        let (vault, month) = (self.vault, period.to_string());
        let Some(record) = manifest.periods.get_mut(&month) else { return Ok(()) };
        let register = Register::read(&vault.tables(&record.pseudonyms)?)?;
        let excluded = Excluded::read(vault, record)?;
        let mut objections = MonthObjections::of(listed, period);
        let changes = objections.lacking_in(&register, &excluded);
        let has_new_objections = !changes.targets.is_empty();
        objections
            .note_names_of(&changes.excluded.iter().copied().collect::<BTreeSet<_>>(), &register);
        let excluded_before = record.excluded.clone();
        let keys = vault.keys_to_write(self.instance, period, &[RetentionClass::People])?;
        let sectors = vault::sectors::data_type(&*vault.geography()?);
        let mut people = People::new(self.batch, (period, keys, sectors), (register, excluded), 0);
        if has_new_objections {
            people.apply(changes, record)?;
        }
        objections.note_objected(&people.register);
        let mut history = manifest.lists.get(&month).cloned().unwrap_or_default();
        restrict(&mut people, period, listed, record, &mut history);
        if !has_new_objections && !people.has_changed() {
            return Ok(());
        }
        manifest.exclusions.returns += u32::from(people.has_returns());
        people.seal(record)?;
        record.batches.push(self.name.clone());
        if record.excluded != excluded_before {
            record.snapshot = random_name()?;
        }
        manifest.lists.entry(month).and_modify(|lists| *lists = history);
        Ok(())
    }

    fn places(&self, listed: &[SensitivePlace], manifest: &mut Manifest) -> Result<()> {
        let in_vault = self.vault.sensitive_places()?;
        let mut lacking: Vec<SensitivePlace> =
            self.instance.read_beside_anchor(PLACES_OF_FORMAT_7)?;
        lacking.extend(listed);
        lacking.retain(|place| !in_vault.contains(place));
        if lacking.is_empty() {
            return Ok(());
        }
        let (geography, places) = (self.vault.geography()?, [in_vault, lacking].concat());
        let shutter = Shutter::begin(self.vault, self.batch, geography, places, manifest)?;
        shutter.shut_months(manifest, None).map(drop)
    }
}
