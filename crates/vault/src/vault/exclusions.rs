//! The one list of the people, places and sites that are never counted. It is in the key folder, and so outlives a restore.
//!
//! The vault's manifest names the edition of the list that holds in it. A change commits the vault first, and then
//! writes the list. Nobody is counted unless the vault has all of the list.
//!
//! Example: Monday's backup names edition 4, and an objection on Tuesday makes edition 5. The restored vault is then
//! [`ListState::Unapplied`] until `ingest` has applied the list. If the key folder is gone too, nobody knows of Tuesday:
//! the list is [`ListState::Lost`] until an officer decides. Proof: exclusions.md. Source: governance §4.

mod file;

use std::collections::{BTreeMap, BTreeSet};

use error::{Code, Error, Result};
use reference::SensitivePlace;
use serde::{Deserialize, Serialize};

use super::batch::Batch;
use super::lock::VaultLock;
use super::manifest::{Edition, Manifest};
use super::{Vault, facts};
use crate::instance::Instance;
use crate::keys::{check_folder, life};
pub(super) use file::Header;
use file::ListFile;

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
}

/// The entries of the list. People are in it only as keyed hashes.
#[derive(Default, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Entries {
    /// The numbers whose holders objected for good, under the key of the objectors.
    pub objectors: BTreeSet<u128>,
    /// By month, the pseudonyms of their other numbers and their accounts, which hold in every month.
    pub objectors_other_names: BTreeMap<String, BTreeSet<u128>>,
    /// By month, the pseudonyms of all who objected in it, by a request or in the operator's files.
    pub objections: BTreeMap<String, BTreeMap<u128, Objection>>,
    /// How often people were erased. An erasure after an objection adds no name, and must yet make a new edition.
    pub erasures: u64,
    /// The sensitive places.
    pub places: Vec<SensitivePlace>,
    /// The domains that the operator has marked as sensitive.
    pub sites: BTreeSet<String>,
}

/// When a pseudonym was an objector's: numbers change hands.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Objection {
    /// The first day, as the tables of pseudonyms number it.
    pub first_day: u8,
    /// The last day.
    pub last_day: u8,
    /// Whether any record of the month had the number.
    pub is_known: bool,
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
    /// Reads the list; one that is missing or damaged has no entries.
    ///
    /// # Errors
    /// `F19` for the key folder of other data; a fault when the list cannot be read.
    pub fn read(instance: &Instance, vault: &Vault) -> Result<Self> {
        let file = ListFile::read(instance)?;
        let entries: Entries = match &file {
            None => check_folder(instance).map(|()| Entries::default())?,
            Some(file) if file.entries.is_empty() => Entries::default(),
            Some(file) => postcard::from_bytes(&file.entries)
                .map_err(|cause| Error::fault_from(Code::F10, cause))?,
        };
        let stored = file.map(|file| file.header);
        // Without their key, the hashes name nobody.
        let lacks_key = !entries.objectors.is_empty() && !vault.keys.join("objectors.key").exists();
        let awaits_officer =
            lacks_key || state(stored.as_ref(), &vault.manifest) == ListState::Lost;
        Ok(Self { entries, stored, awaits_officer })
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
        manifest.number_markings_since(&vault.manifest);

        let awaits_officer = self.awaits_officer;
        let stored = self.stored.clone().unwrap_or_default();
        let stored = Header { awaits_officer, ..stored };
        if self.stored.as_ref() != Some(&stored) {
            // A crash after the commit must neither leave a first list looking lost, nor a lost one looking whole.
            set_awaits_officer(instance, awaits_officer)?;
        }
        let entries = postcard::to_stdvec(&self.entries)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let (applied, digest) = (&mut manifest.exclusions, file::digest(&entries));
        if digest != applied.edition.digest || stored.edition.number > applied.edition.number {
            let number = applied.edition.number.max(stored.edition.number) + 1;
            applied.edition = Edition { number, digest };
            applied.replaces = stored.edition.clone();
        }
        let header = Header { edition: applied.edition.clone(), awaits_officer };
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
        self.objections.retain(|month, names| is_kept(month) && !names.is_empty());
        self.objectors_other_names.retain(|month, names| is_kept(month) && !names.is_empty());
    }
}

impl Manifest {
    fn has_people(&self) -> bool {
        !self.periods.is_empty() || self.objectors.is_some()
    }
}

fn state(header: Option<&Header>, manifest: &Manifest) -> ListState {
    let applied = &manifest.exclusions;
    let Some(Header { edition, awaits_officer }) = header else {
        let had_list = applied.edition.number > 0 && manifest.has_people();
        return if had_list { ListState::Lost } else { ListState::Applied };
    };
    if *awaits_officer {
        ListState::Lost
    } else if *edition == applied.edition || *edition == applied.replaces {
        ListState::Applied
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
/// `I86` unless a list that was made anew waits for that; those of `record`; `I43` while a load runs.
pub fn confirm(instance: &Instance, record: impl FnOnce() -> Result<()>) -> Result<()> {
    let _lock = VaultLock::take(instance)?;
    if ListFile::read(instance)?.is_none_or(|file| !file.header.awaits_officer) {
        return Err(Error::input(Code::I86, "the list of exclusions waits for no decision")
            .remedy("`quorate exclusions show` shows its state"));
    }
    record()?;
    set_awaits_officer(instance, false)
}

fn set_awaits_officer(instance: &Instance, awaits_officer: bool) -> Result<()> {
    let mut file = ListFile::read(instance)?.unwrap_or_default();
    file.header.awaits_officer = awaits_officer;
    file.write(instance)
}
