//! The one list of the people, places and sites that are never counted. It is in the key folder, and so outlives a restore.
//!
//! The vault's manifest names the edition of the list that holds in it. A change commits the vault first, and then
//! writes the list. Nobody is counted unless the vault has all of the list.
//!
//! Example: Monday's backup names edition 4, and an objection on Tuesday makes edition 5. The restored vault is then
//! [`ListState::Unapplied`] until `ingest` has applied the list. If the key folder is gone too, nobody knows of Tuesday:
//! the list is [`ListState::Lost`] until an officer decides. Proof: exclusions.md. Source: governance §4.

mod copy;
mod file;
mod legacy;
mod mass_change;
mod people;
mod restrictions;

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};
use jiff::Timestamp;
use reference::SensitivePlace;
use serde::{Deserialize, Serialize};

use crate::instance::Instance;
use crate::keys::{check_folder, life};
use crate::vault::batch::Batch;
use crate::vault::lock::VaultLock;
use crate::vault::manifest::{Edition, Manifest};
use crate::vault::{Vault, facts};
pub(crate) use file::Header;
use file::ListFile;
pub use mass_change::{
    ChangeKind, Decision, MASS_PEOPLE, MASS_PERCENT, MassChange, PendingChange, Stated, is_mass,
};
pub use people::PeopleRecord;
pub use restrictions::{
    Contract, Day, MonthRestrictions, Objection, Objector, Restrictions, Withdrawals, day_number,
    month_number,
};

/// How the list in the key folder stands to a vault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum ListState {
    /// All its entries hold in the vault.
    Applied,
    /// It is newer than the vault, as after a restore.
    Unapplied,
    /// It is missing, damaged or outdated, or was so and no officer has decided since.
    Lost,
    /// It lacks the objections of a newer file of the operator, which could not be loaded.
    Behind,
}

/// The entries of the list. People are in it only as keyed hashes.
#[derive(Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Entries {
    /// Who may be counted.
    pub people: PeopleRecord,
    /// How often people were erased. An erasure after an objection adds no name, and must yet make a new edition.
    pub erasures: u64,
    /// The sensitive places.
    pub places: Vec<SensitivePlace>,
    /// The domains that the operator has marked as sensitive.
    pub sites: BTreeSet<String>,
}

/// The list, opened by a command that holds the vault's lock.
pub struct ExclusionList {
    /// Whoever excludes people adds them here; places and sites follow from the manifest that is committed.
    pub entries: Entries,
    /// What the key folder has.
    stored: Option<Header>,
    awaits_officer: bool,
}

impl ExclusionList {
    /// Reads the list, and adds the people that only the vault's copy has; a list that is missing or damaged has no others.
    ///
    /// # Errors
    /// `F19` for the key folder of other data; a fault when the list cannot be read.
    pub fn read(instance: &Instance, vault: &Vault) -> Result<Self> {
        let file = ListFile::read(instance)?;
        let mut entries = match &file {
            None => check_folder(instance).map(|()| Entries::default())?,
            Some(file) => file.decode()?,
        };
        let stored = file.map(|file| file.header);
        // Without their key, the hashes name nobody.
        let lacks_key =
            entries.people.has_lasting_names() && !vault.keys.join("objectors.key").exists();
        let state = state(stored.as_ref(), &vault.manifest);
        let applied = &vault.manifest.exclusions.edition;
        if !lacks_key
            && stored.as_ref().is_none_or(|list| list.edition != *applied || applied.number == 0)
        {
            let copy = copy::read(instance, vault)?;
            if state == ListState::Unapplied {
                entries.people.join_requests(&copy);
            } else {
                entries.people.join(copy);
            }
        }
        Ok(Self { entries, stored, awaits_officer: lacks_key || state == ListState::Lost })
    }

    /// Whether the list and the vault have the same entries.
    #[must_use]
    pub fn is_that_of(&self, vault: &Vault) -> bool {
        let applied = &vault.manifest.exclusions.edition;
        match &self.stored {
            Some(stored) if stored.edition.number > 0 => stored.edition == *applied,
            _ => !vault.manifest.has_people(),
        }
    }

    /// Commits a batch on top of `vault`, and then the list. All its entries must hold in `manifest`.
    ///
    /// # Errors
    /// A fault of the machine. If only the list was not written, the next command that changes the vault writes it.
    pub fn commit(
        mut self,
        instance: &Instance,
        vault: &Vault,
        batch: Batch,
        manifest: &mut Manifest,
    ) -> Result<()> {
        let places = manifest.sensitive.as_ref();
        self.entries.places =
            places.map_or(Ok(Vec::new()), |stored| facts::read(&vault.staged(&batch, stored)?))?;
        self.entries.sites.clone_from(&manifest.exclusions.sites);
        self.entries.forget_ended_months(vault, manifest);
        vault.number_markings(&batch, manifest)?;

        let awaits_officer = self.awaits_officer;
        let stored = self.stored.clone().unwrap_or_default();
        let stored = Header { awaits_officer, ..stored };
        if self.stored.as_ref() != Some(&stored) {
            // A crash after the commit must neither leave a first list looking lost, nor a lost one looking whole.
            set_awaits_officer(instance, awaits_officer)?;
        }
        let entries =
            postcard::to_vec(&self.entries).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let (applied, digest) = (&mut manifest.exclusions, file::digest(&entries));
        if digest != applied.edition.digest || stored.edition.number > applied.edition.number {
            let number = applied.edition.number.max(stored.edition.number) + 1;
            applied.edition = Edition { number, digest };
            applied.replaces = stored.edition.clone();
            let people = &self.entries.people;
            applied.mass_changes =
                people.pending.iter().map(|pending| pending.change.clone()).collect();
            // The vault's tables of pseudonyms give the rest back.
            let is_used = people.has_lasting_names() || !people.pending.is_empty();
            manifest.objectors =
                is_used.then(|| copy::write(instance, &batch, people, number)).transpose()?;
        }
        let edition = manifest.exclusions.edition.clone();
        let header = Header { edition, format: file::FORMAT, ..stored.clone() };
        batch.commit(manifest)?;
        if header == stored { Ok(()) } else { ListFile { header, entries }.write(instance) }
    }
}

impl Entries {
    /// Drops the pseudonyms of months that have neither rows nor a key any more.
    fn forget_ended_months(&mut self, vault: &Vault, manifest: &Manifest) {
        let is_kept = |month: &String| {
            let destroyed = month.parse().and_then(|month| life::destroyed_on(&vault.keys, month));
            manifest.periods.contains_key(month) || !matches!(destroyed, Ok(Some(_)))
        };
        self.people.forget_months(is_kept);
    }
}

impl Manifest {
    fn has_people(&self) -> bool {
        !self.periods.is_empty() || self.objectors.is_some()
    }
}

fn state(header: Option<&Header>, manifest: &Manifest) -> ListState {
    let applied = &manifest.exclusions;
    let Some(Header { edition, awaits_officer, refused_files, .. }) = header else {
        let had_list = applied.edition.number > 0 && manifest.has_people();
        return if had_list { ListState::Lost } else { ListState::Applied };
    };
    if *awaits_officer {
        ListState::Lost
    } else if *edition == applied.edition || *edition == applied.replaces {
        if refused_files.is_empty() { ListState::Applied } else { ListState::Behind }
    } else if edition.number < applied.edition.number {
        ListState::Lost
    } else {
        ListState::Unapplied
    }
}

impl Vault {
    /// How the list of exclusions stood to this vault when it was opened.
    #[doc(hidden)]
    #[must_use]
    pub fn list_state(&self) -> ListState {
        state(self.list.as_ref(), &self.manifest)
    }

    /// When the newest file that says who objects was written. Its objections hold in every month.
    #[doc(hidden)]
    #[must_use]
    pub fn objections_as_of(&self) -> Option<Timestamp> {
        self.manifest.periods.values().filter_map(|record| record.objections_as_of).max()
    }

    /// The same of the opt-out list, while the newest month has such lists: a fresh customer file does not replace them.
    #[doc(hidden)]
    #[must_use]
    pub fn opt_out_list_as_of(&self) -> Option<Timestamp> {
        let has_lists =
            self.manifest.periods.values().next_back().is_some_and(|record| record.lists > 0);
        self.manifest.exclusions.list_as_of.filter(|_| has_lists).or(self.objections_as_of())
    }

    /// Refuses a count unless all exclusions are known to hold.
    ///
    /// # Errors
    /// `P14` then.
    #[doc(hidden)]
    pub fn check_exclusions(&self) -> Result<()> {
        let Some(Obstacle { cause, remedy }) = self.list_state().obstacle() else { return Ok(()) };
        Err(Error::policy(Code::P14, cause)
            .allowed("what was published or answered before")
            .remedy(format!("{remedy}; nothing was charged")))
    }
}

/// Why nobody is counted, in words.
pub struct Obstacle {
    /// What is wrong.
    pub cause: &'static str,
    /// What the operator does about it.
    pub remedy: &'static str,
}

impl ListState {
    /// What keeps people from being counted in this state.
    #[must_use]
    pub const fn obstacle(self) -> Option<Obstacle> {
        match self {
            Self::Applied => None,
            Self::Unapplied => Some(Obstacle {
                cause: "nobody is counted, because the data folder is older than the list of exclusions",
                remedy: "the operator runs `quorate exclusions apply`",
            }),
            Self::Behind => Some(Obstacle {
                cause: "nobody is counted, because the newest file with objections could not be loaded",
                remedy: "the operator corrects that file or delivers a newer one, and loads it. If none will come, an \
                         officer runs `quorate exclusions confirm --by NAME --reason TEXT`",
            }),
            Self::Lost => Some(Obstacle {
                cause: "nobody is counted, because the list of exclusions was lost or may be outdated, and objections \
                        may be missing",
                remedy: "the operator copies the newest file `exclusions` into the key folder, and runs `quorate \
                         exclusions apply`. Without that file, the operator records the later objections, places and \
                         sites again, and an officer runs `quorate exclusions confirm --by NAME --reason TEXT`",
            }),
        }
    }
}

/// What is known of the key folder with which a data folder is restored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum KeyFolder {
    /// Its files are the last that the instance wrote.
    Newest,
    /// It may be an older copy.
    Doubtful,
}

/// Makes counts wait for an officer, unless the list can tell what was excluded after the restored copy was made.
///
/// # Errors
/// `I43` while a load runs; a fault of the machine.
pub fn note_restore(instance: &Instance, keys: KeyFolder) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    let applied = Manifest::read(&instance.vault_dir())?.exclusions.edition.number;
    let is_whole =
        ListFile::read(instance)?.is_some_and(|file| file.header.edition.number >= applied);
    if is_whole && keys == KeyFolder::Newest { Ok(()) } else { set_awaits_officer(instance, true) }
}

/// Lets people be counted again after a loss, once `record` has put an officer's decision into the ledger.
///
/// # Errors
/// `I86` unless a list that was made anew, or lacks a refused file, waits for that; those of `record`; `I43` while a load runs.
pub fn confirm(instance: &Instance, record: impl FnOnce() -> Result<()>) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    let waits =
        |file: &ListFile| file.header.awaits_officer || !file.header.refused_files.is_empty();
    let Some(mut file) = ListFile::read(instance)?.filter(waits) else {
        return Err(Error::input(Code::I86, "the list of exclusions waits for no decision")
            .remedy("`quorate exclusions show` shows its state, and the id of each mass change"));
    };
    record()?;
    file.header.awaits_officer = false;
    file.header.refused_files.clear();
    file.write(instance)
}

/// What became of one class of files that say who objects.
pub struct FilesRead {
    /// The class: `opt_out` or `customers`.
    pub class: &'static str,
    /// When the newest of them was written.
    pub written: Timestamp,
    /// Whether any of their objections may have been missed.
    pub is_refused: bool,
}

/// Stops counts while the newest file of a class is refused, and lets them go on after one that is no older. The caller holds
/// the vault's lock.
///
/// # Errors
/// A fault of the machine.
pub fn note_files(instance: &Instance, vault: &Vault, files: &[FilesRead]) -> Result<()> {
    let Some(header) = &vault.list else { return Ok(()) };
    let mut refused: BTreeMap<String, Timestamp> = header.refused_files.clone();
    for &FilesRead { class, written, is_refused } in files {
        let is_newest = refused.get(class).is_none_or(|known| *known <= written);
        // The nightly run tries a refused delivery again, long after newer files have taken its place.
        if is_newest && is_refused && vault.objections_as_of() <= Some(written) {
            refused.insert(class.to_owned(), written);
        } else if is_newest && !is_refused {
            refused.remove(class);
        }
    }
    if refused == header.refused_files {
        return Ok(());
    }
    let Some(mut file) = ListFile::read(instance)? else { return Ok(()) };
    file.header.refused_files = refused;
    file.write(instance)
}

/// Upgrades from format 8, whose months keep the pseudonyms of accounts that they began with.
///
/// # Errors
/// A fault when the manifest cannot be read or written.
pub fn note_months_of_format_8(instance: &Instance) -> Result<()> {
    let mut manifest = Manifest::read(&instance.vault_dir())?;
    manifest.exclusions.months_of_format_8 = manifest.periods.keys().cloned().collect();
    manifest.replace(&instance.vault_dir())
}

fn set_awaits_officer(instance: &Instance, awaits_officer: bool) -> Result<()> {
    let mut file = ListFile::read(instance)?.unwrap_or_default();
    file.header.awaits_officer = awaits_officer;
    file.write(instance)
}
