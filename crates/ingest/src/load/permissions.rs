//! Takes the objections and withdrawals of a delivery before the rest of it, and whether or not the rest can be loaded.
//!
//! 1. [`take`] reads the files that say who may be counted, holds them against the newest months, and commits whatever counts
//!    fewer people: at once, and in every month. A mass change keeps its rows until an officer has decided.
//! 2. Whatever counts more people, or passes objections on, holds only with the batch. A mass change holds the batch until an officer confirms it.
//! 3. [`Taken::conclude`] records what became of the files. While the newest could not be read, nobody is counted.
//!
//! Proof: ../../../vault/src/vault/protection/exclusions.md. Manual: docs/permissions.md.

mod consents;
mod crossed_accounts;
mod extent;
mod files;
mod known_month;
mod new_ids;
mod objections;
mod reading;

use std::path::PathBuf;
use std::sync::Arc;

use error::{Code, Error, Result};
use jiff::Timestamp;
use jiff::civil::Date;
use publication::Period;
use vault::Vault;
use vault::exclusions::{
    ChangeKind, FilesRead, MassChange, PendingChange, PeopleRecord, month_number, note_files,
};
use vault::instance::Instance;
use vault::keys::random_name;

use crate::mapping::Mapping;
use crate::mapping::folder::valid_mappings;
use crate::people::permissions::Permissions;
use crate::record::schema::Class;
use crate::record::subscriber_id::IdReader;
use crate::removal::exclusions;
use crate::sources::discovery::{self, Claimed};
use crate::sources::load_options::Purpose;
use crate::store::Stores;
use consents::Consents;
use crossed_accounts::CrossedAccounts;
use extent::Extent;
pub use files::Source;
use known_month::KnownMonth;
use new_ids::NewIds;
use objections::Objections;
use reading::Reading;

/// 8 hexadecimal digits name a mass change.
const ID_DIGITS: usize = 8;

/// What the permissions of a delivery leave for its batch. The default is that of a batch without such files.
#[derive(Default)]
pub struct Taken {
    /// The month that the delivery was taken for.
    month: Option<Period>,
    /// The record, if it was not committed: in a plan, or while nobody is loaded.
    uncommitted: Option<PeopleRecord>,
    /// The lasting names whose objections end with the month.
    ended_names: Vec<u128>,
    /// The mass changes that count more people.
    increases: Vec<MassChange>,
    has_newest_list: bool,
    is_overruled: bool,
    files: Vec<FilesRead>,
    /// The lists of objections.
    pub lists: Vec<PathBuf>,
    /// The newest month that has customers and a key.
    pub newest_month: Option<Period>,
    pub warnings: Vec<String>,
}

/// Takes the permissions of a delivery, and the objections in the customer files of `later` ones. The caller holds the lock.
///
/// # Errors
/// A fault of the machine. A file that cannot be read is left to the batch, which reports it.
pub fn take(
    instance: &Instance,
    source: Source<'_>,
    later: &[PathBuf],
    now: Timestamp,
) -> Result<Taken> {
    let (stores, mappings) = (Stores::new()?, valid_mappings(instance));
    let found = files::find(&stores, source, &mappings, &Vault::open(instance)?, now)?;
    let later = discovery::discover(&stores, later, &mappings)?;
    if found.claimed.is_empty() && later.is_empty() && found.with_unknown_file.is_none() {
        return Ok(Taken::default());
    }
    let purpose = source.options.purpose;
    let open = if purpose == Purpose::Load { exclusions::open } else { exclusions::read };
    let (vault, list) = open(instance)?;
    let mut permissions = Permissions::new(instance, &vault, list.entries.people.clone(), purpose)?;
    let delivery = Delivery {
        instance,
        vault: &vault,
        found,
        later,
        today: instance.zone().to_datetime(now).date(),
    };
    let mut taken = delivery.read(&mut permissions, &mappings)?;
    // The first load settles how ids are spelt, and may take many tries; until then there is nobody to protect.
    if purpose == Purpose::Plan || taken.newest_month.is_none() {
        taken.uncommitted = Some(permissions.record);
    } else if permissions.record != list.entries.people {
        exclusions::commit(instance, &vault, list, permissions.record)?;
    }
    Ok(taken)
}

/// The files to take.
struct Delivery<'caller> {
    instance: &'caller Instance,
    vault: &'caller Vault,
    found: files::Found,
    later: Vec<Claimed>,
    today: Date,
}

impl Delivery<'_> {
    fn read(&self, permissions: &mut Permissions, mappings: &[Arc<Mapping>]) -> Result<Taken> {
        let month = self.found.month;
        let known_months = KnownMonth::newest(self.vault, &permissions.namer)?;
        let has_consented_rows =
            self.vault.periods()?.into_iter().any(|period| self.vault.by_consent(period).any());
        let needs_consent = has_consented_rows
            || mappings
                .iter()
                .any(|mapping| mapping.class.is_of_days() && mapping.basis.is_consent());
        let new_objections =
            PendingChange::new(self.change(ChangeKind::NewObjections, &random_name()?));
        let withdrawals =
            PendingChange::new(self.change(ChangeKind::WithdrawnConsents, &random_name()?));
        let mut reading = Reading {
            instance: self.instance,
            vault: self.vault,
            ids: &IdReader::of(self.instance, self.vault.manifest())?,
            known_months: &known_months,
            objections: Objections::new(permissions, &known_months, month, new_objections),
            consents: needs_consent.then(|| Consents::new(&known_months, month, withdrawals)),
            permissions,
            new_ids: NewIds::default(),
            accounts: CrossedAccounts::default(),
            digest: blake3::Hasher::new(),
            has_newest_list: false,
        };
        reading.digest.update(month.to_string().as_bytes());
        let files =
            [reading.lists(&self.found.claimed), reading.customers(&self.found, &self.later)];
        let Reading {
            permissions,
            objections,
            consents,
            new_ids,
            accounts,
            digest,
            has_newest_list,
            ..
        } = reading;
        let lists = self.found.claimed.iter().filter(|(_, mapping)| mapping.class == Class::OptOut);
        let mut taken = Taken {
            month: Some(month),
            has_newest_list,
            files: files.into_iter().flatten().collect(),
            lists: lists.map(|(file, _)| file.path.clone()).collect(),
            newest_month: known_months.first().map(|newest| newest.period),
            ..Taken::default()
        };

        taken.files.extend(self.renamed_file(&known_months, &taken.files));

        let objections = objections.finish(permissions);
        let consents = consents.map(|consents| consents.finish(permissions));
        let unmatched =
            known_months.first().and_then(|newest| new_ids.unmatched(newest, permissions));
        let increases = [
            (ChangeKind::EndedObjections, Some(objections.ended).filter(|ended| ended.is_mass())),
            (
                ChangeKind::NewConsents,
                consents.as_ref().map(|read| read.given).filter(|given| given.is_mass()),
            ),
            (ChangeKind::UnmatchedObjectors, unmatched),
            (ChangeKind::CrossedAccounts, accounts.mass_change()),
        ];
        for (kind, extent) in increases {
            taken.increases.extend(extent.map(|extent| self.increase(kind, extent, &digest)));
        }
        if objections.ended.people > 0 {
            let Extent { people, among } = objections.ended;
            taken.warnings.push(format!(
                "{people} of {among} numbers that objected no longer do in these files, and their present holders are \
                 counted from {month} on; if a file was cut short, load the whole one"
            ));
        }
        taken.ended_names = objections.ended_names;
        taken.is_overruled = !taken.restrict(&mut permissions.record, objections.new, true);
        if let Some(consents) = consents {
            taken.restrict(&mut permissions.record, consents.withdrawals, has_consented_rows);
        }
        permissions.record.pending.iter_mut().for_each(count_retracted);
        Ok(taken)
    }

    /// The kind of file in which objections usually come, if the delivery has none of it but one that is unknown.
    fn renamed_file(&self, known_months: &[KnownMonth], read: &[FilesRead]) -> Option<FilesRead> {
        let usual = if known_months.first()?.has_list { Class::OptOut } else { Class::Customers };
        let missing = FilesRead {
            class: usual.name(),
            written: self.found.with_unknown_file?,
            is_refused: true,
        };
        read.iter().all(|files| files.class != missing.class).then_some(missing)
    }

    /// A change of the delivery that concerns nobody yet.
    fn change(&self, kind: ChangeKind, name: &str) -> MassChange {
        MassChange {
            id: name.chars().take(ID_DIGITS).collect(),
            kind,
            month: self.found.month.to_string(),
            noticed: self.today,
            people: 0,
            among: 0,
            retracted: 0,
            is_confirmed: false,
        }
    }

    /// A change that counts more people. Its id follows from the files, so that a confirmation holds for these alone.
    fn increase(&self, kind: ChangeKind, extent: Extent, files: &blake3::Hasher) -> MassChange {
        let digest = files.clone().update(format!("{kind:?}").as_bytes()).finalize();
        let mut change = self.change(kind, &digest.to_hex());
        extent.describe(&mut change);
        let mut known = self.vault.manifest().exclusions.mass_changes.iter();
        change.is_confirmed = known.any(|known| known.id == change.id && known.is_confirmed);
        change
    }
}

/// Sets how many people of a pending change the newest files no longer name, in proportion to its names.
fn count_retracted(pending: &mut PendingChange) {
    let objectors =
        pending.restrictions.objectors.iter().filter(|(_, objector)| !objector.is_account);
    let (mut names, mut retracted) = (0_u64, 0_u64);
    for name in objectors.map(|(name, _)| name).chain(pending.restrictions.withdrawals.keys()) {
        names += 1;
        retracted += u64::from(!pending.is_stated(name));
    }
    pending.change.retracted = (pending.change.people * retracted).div_ceil(names.max(1));
}

impl Taken {
    /// Adds a change that counts fewer people to the record; returns false if an officer has rejected its files.
    fn restrict(
        &mut self,
        record: &mut PeopleRecord,
        mut new: PendingChange,
        has_rows: bool,
    ) -> bool {
        let extent = Extent { people: new.change.people, among: new.change.among };
        let written = new.on_list.written.max(new.in_column.written);
        if !(has_rows && extent.is_mass()) {
            record.settled.join(new.restrictions);
        } else if record.overruled.iter().any(|times| times.contains(&written)) {
            self.warnings
                .push("an officer has rejected the mass change that these files state".to_owned());
            return false;
        } else {
            let change = &new.change;
            self.warnings.push(format!(
                "mass change {}: {change}: {}",
                change.id,
                change.choices()
            ));
            new.first_written = written;
            record.pending.push(new);
        }
        true
    }

    /// The record as the batch of a month is to use and commit it, given the one that is stored.
    ///
    /// # Errors
    /// A fault when a key cannot be read or made.
    pub fn for_batch(
        &self,
        instance: &Instance,
        vault: &Vault,
        stored: PeopleRecord,
        with_customers_of: Option<Period>,
        purpose: Purpose,
    ) -> Result<Permissions> {
        let mut record = self.uncommitted.clone().unwrap_or(stored);
        if let Some(month) = with_customers_of.filter(|month| Some(*month) == self.month) {
            for name in &self.ended_names {
                record.settled.objectors.entry(*name).and_modify(|objector| {
                    objector.ends = Some(month_number(month));
                });
            }
        }
        let permissions = Permissions::new(instance, vault, record, purpose)?;
        Ok(Permissions { is_overruled: self.is_overruled, ..permissions })
    }

    /// When the newest of the files was written, if all could be read.
    pub fn as_of(&self) -> Option<Timestamp> {
        let is_whole = self.files.iter().all(|files| !files.is_refused);
        self.files.iter().map(|files| files.written).max().filter(|_| is_whole)
    }

    /// Why the delivery's customers must not be loaded yet.
    pub fn refusal(&self) -> Option<Error> {
        let change = self.increases.iter().find(|change| !change.is_confirmed)?;
        let what = format!("the list of customers waits for an officer: {change}");
        Some(Error::input(Code::I27, what).remedy(format!(
            "{}. Until then only the objections and withdrawals of this batch are loaded",
            change.choices()
        )))
    }

    /// Records what became of the files. `is_list_refused` says whether the lists of objections failed their checks.
    ///
    /// # Errors
    /// A fault of the machine.
    pub fn conclude(
        mut self,
        instance: &Instance,
        outcome: Outcome,
        is_list_refused: bool,
    ) -> Result<()> {
        if self.month.is_none() {
            return Ok(());
        }
        for files in &mut self.files {
            let is_list = files.class == Class::OptOut.name();
            files.is_refused =
                outcome != Outcome::Loaded && (files.is_refused || is_list && is_list_refused);
        }
        let vault = Vault::open(instance)?;
        note_files(instance, &vault, &self.files)?;
        if let Some(as_of) = self.as_of() {
            let lists = self.files.iter().find(|files| files.class == Class::OptOut.name());
            exclusions::note_objections_as_of(
                instance,
                &vault,
                as_of,
                lists.map(|lists| lists.written),
            )?;
        }
        self.note_increases(instance, &vault, outcome)
    }

    /// Lists the changes for which the batch waits, or drops those that a loaded list has made obsolete.
    fn note_increases(&self, instance: &Instance, vault: &Vault, outcome: Outcome) -> Result<()> {
        let month = self.month.map(|month| month.to_string());
        let is_own = |change: &MassChange| self.increases.iter().any(|own| own.id == change.id);
        let is_obsolete = |change: &MassChange| {
            let is_replaced = self.has_newest_list && Some(&change.month) <= month.as_ref();
            outcome == Outcome::Loaded
                && !change.kind.counts_fewer()
                && (is_own(change) || is_replaced)
        };
        let listed = &vault.manifest().exclusions.mass_changes;
        let is_unlisted = |change: &&MassChange| {
            outcome == Outcome::Held && listed.iter().all(|known| known.id != change.id)
        };
        let unlisted: Vec<&MassChange> = self.increases.iter().filter(is_unlisted).collect();
        if unlisted.is_empty() && !listed.iter().any(is_obsolete) {
            return Ok(());
        }
        let (vault, list) = exclusions::open(instance)?;
        let mut record = list.entries.people.clone();
        record.pending.retain(|pending| !is_obsolete(&pending.change));
        record.pending.extend(unlisted.into_iter().cloned().map(PendingChange::new));
        exclusions::commit(instance, &vault, list, record)
    }
}

/// What became of the batch of a delivery.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    Loaded,
    /// It waits for a decision.
    Held,
    /// It was refused for another reason, or not tried.
    Refused,
}
