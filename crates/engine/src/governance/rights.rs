//! The record of rights: the newest state of every right, kept beside the anchor so that a restore widens no access.
//!
//! Rights live in the data folder: in the ledger, the account store, and files that people edit. The record follows them.
//! (1) `observe` reads the rights that the folder has, and those that changed get a new position in the record. The folder
//! notes the position that it has reached. (2) A folder behind the record is a restored copy, so `enforce` takes from it
//! what was taken since. (3) Where the record cannot vouch for the whole time since the copy, everything is frozen.
//!
//! For example, a backup is made at position 10. An agreement is deleted at 11, and a freeze follows at 12. The restored
//! folder says 10 and the record 12, so the agreement is ended and the freeze recorded again.
//! Proof: rights.md. Source: governance §6.

mod enforce;
mod observe;
mod record;
mod report;
mod right;
mod withdrawals;

use std::fs::File;

use error::{Code, Error, Result, io_error};
use ledger::disk::Patience;
use ledger::{Done, History, Ledger, Record, Restoration, Step, Withdrawal};
use vault::books::{hold_ledger_with, ledger_error, minute};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;
use vault::keys::{check_folder, random_name};

use self::observe::Observed;
pub(crate) use self::record::AgreementVersion;
use self::record::{Bookmark, RightsRecord};
pub use self::report::RestoredRights;
pub(crate) use self::withdrawals::WithdrawnRelease;
use super::entry_numbers::{anchored_number, next_number};
use super::pending_freezes;
use super::rules::operator;

/// The reason of the freeze with which a doubtful restore begins.
const UNKNOWN_REVOCATIONS: &str = "a restore could not tell what was revoked since its backup; check agreements, users, tokens, officers and releases";

/// What the operator says of a restore.
#[derive(Clone, Copy)]
pub(crate) struct Restore<'reason> {
    pub reason: &'reason str,
    /// Whether the key folder may be an older copy.
    pub doubts_keys: bool,
}

/// Brings the record up to date with the data folder, or a folder that was copied back up to date with the record.
///
/// It waits for the ledger only in the second case. It does nothing before the ledger was first opened, or with another
/// folder's keys.
///
/// # Errors
/// A fault when the record or the folder cannot be written.
pub fn record_rights(instance: &Instance) -> Result<()> {
    let Some(anchored) = anchored_number(instance) else { return Ok(()) };
    if check_folder(instance).is_err() {
        return Ok(());
    }
    let stored = Stored::lock(instance)?;
    let patience = match stored.in_step() {
        Some(record) if record.next_entry == anchored => return stored.note_files(anchored),
        // A writer is at work, or was killed just after an entry.
        Some(_) => stored.note_files(anchored).map(|()| Patience::None)?,
        None => {
            let has_begun = stored.record.is_some() || stored.bookmark.is_some();
            // Everybody locks the ledger before the record.
            drop(stored);
            if has_begun { Patience::Endless } else { Patience::None }
        }
    };
    // A ledger that cannot be opened is reported by whatever reads it, and nothing is served without it.
    let Ok(mut ledger) = hold_ledger_with(instance, patience) else { return Ok(()) };
    reconcile(instance, &mut ledger, None, &SystemClock)
}

/// What the last restore of this folder did about rights.
#[must_use]
pub fn restored_rights(instance: &Instance) -> RestoredRights {
    Bookmark::read(instance).map_or_default(|bookmark| bookmark.last_restore)
}

/// Every version of an agreement that the record or the folder has, and the number of the ledger's entry from which that is complete.
pub(crate) fn agreement_versions(
    instance: &Instance,
    history: &History,
) -> Result<(Vec<AgreementVersion>, u64)> {
    let next_entry = next_number(history);
    let mut record = RightsRecord::read(instance)?.unwrap_or_else(|| RightsRecord::new(next_entry));
    record.note_versions(&observe::agreements(instance)?, next_entry, false);
    Ok((record.versions, record.versions_since))
}

/// The withdrawals that the record has; none if the ledger was never restored, because it then has them all.
pub(crate) fn kept_withdrawals(
    instance: &Instance,
    history: &History,
) -> Result<Vec<WithdrawnRelease>> {
    if !history.entries().iter().any(|entry| matches!(entry.record, Record::Restoration(_))) {
        return Ok(Vec::new());
    }
    let record = RightsRecord::read(instance)?;
    Ok(record.iter().flat_map(|record| record.withdrawals_after(0)).cloned().collect())
}

/// The ledger as its one writer: nothing else is charged or published until it is dropped. Calls `waiting` before it
/// waits for another writer. The record of rights learns of each new entry.
///
/// # Errors
/// As [`vault::books::hold_ledger`].
pub fn hold_ledger(instance: &Instance, waiting: &dyn Fn()) -> Result<Ledger> {
    let mut ledger = vault::books::hold_ledger(instance, waiting)?;
    note_each_entry(instance, &mut ledger);
    Ok(ledger)
}

/// Reconciles record and folder for a writer of the ledger, and has the record learn of each new entry.
pub(crate) fn follow(instance: &Instance, ledger: &mut Ledger, clock: &dyn Clock) -> Result<()> {
    reconcile(instance, ledger, None, clock)?;
    note_each_entry(instance, ledger);
    Ok(())
}

fn note_each_entry(instance: &Instance, ledger: &mut Ledger) {
    let instance = instance.clone();
    // After a failure the record stays behind the anchor. The next command mends that, and a restore before then freezes.
    ledger.observe(move |history| drop(note_ledger(&instance, history)));
}

fn note_ledger(instance: &Instance, history: &History) -> Result<()> {
    let stored = Stored::lock(instance)?;
    let is_ready =
        stored.in_step().is_some_and(|record| new_restoration(history, record).is_none());
    if is_ready { stored.note(|_| Ok(Observed::of_ledger(history))) } else { Ok(()) }
}

/// Repeats in a restored folder what was revoked since its copy was made, and then records the rights that it has.
pub(crate) fn reconcile(
    instance: &Instance,
    ledger: &mut Ledger,
    restore: Option<Restore<'_>>,
    clock: &dyn Clock,
) -> Result<()> {
    // An observer would wait for the lock that is taken here.
    ledger.observe(|_| ());
    let mut stored = Stored::lock(instance)?;
    if restore.is_none() && stored.is_unrelated(ledger.history()) {
        stored.begin(next_number(ledger.history()))?;
    }
    let is_restored = restore.is_some()
        || stored
            .in_step()
            .is_none_or(|record| new_restoration(ledger.history(), record).is_some());
    if is_restored {
        stored.recover(ledger, restore, &minute(clock).to_string())?;
    }
    stored.note(|mask_key| Observed::of_all(instance, ledger.history(), mask_key))
}

/// The last restoration of a ledger, unless the record has seen it.
fn new_restoration<'history>(
    history: &'history History,
    record: &RightsRecord,
) -> Option<&'history Restoration> {
    let last = history.entries().iter().rev().find_map(|entry| match &entry.record {
        Record::Restoration(restoration) => Some(restoration),
        _ => None,
    });
    last.filter(|restoration| restoration.next > record.next_entry)
}

/// The record and the folder's bookmark in it, which nobody else changes until this is dropped.
struct Stored<'folder> {
    instance: &'folder Instance,
    record: Option<RightsRecord>,
    bookmark: Option<Bookmark>,
    /// Whether both must be written even if no right has changed.
    is_recovered: bool,
    _lock: File,
}

impl<'folder> Stored<'folder> {
    fn lock(instance: &'folder Instance) -> Result<Self> {
        let locked = File::open(&instance.root).and_then(|folder| folder.lock().map(|()| folder));
        let lock = locked.map_err(|cause| io_error("lock", &instance.root, &cause))?;
        let (record, bookmark) = (RightsRecord::read(instance)?, Bookmark::read(instance));
        Ok(Self { instance, record, bookmark, is_recovered: false, _lock: lock })
    }

    /// The record, if the folder has reached its last position and no other.
    fn in_step(&self) -> Option<&RightsRecord> {
        let reached = self.bookmark.as_ref()?.position;
        self.record.as_ref().filter(|record| record.position == reached)
    }

    /// Whether the folder meets this key folder for the first time.
    ///
    /// An empty ledger ties it to no keys yet. It may have run under another home, or follow an earlier folder at its path.
    fn is_unrelated(&self, history: &History) -> bool {
        match (&self.record, &self.bookmark) {
            (None, None) => true,
            (Some(record), Some(bookmark)) if bookmark.position <= record.position => false,
            _ => history.entries().is_empty(),
        }
    }

    /// Begins a record, which vouches for no copy that has followed another.
    fn begin(&mut self, next_entry: u64) -> Result<()> {
        let (mut record, mut bookmark) = (RightsRecord::new(next_entry), Bookmark::new()?);
        if let Some(earlier) = &self.bookmark {
            record.advance(earlier.position);
            (record.complete_since, bookmark.position) = (record.position, record.position);
        }
        (self.record, self.bookmark) = (Some(record), Some(bookmark));
        Ok(())
    }

    /// Why the record may lack something that was revoked since the folder was copied.
    fn doubt(&self, history: &History, restore: Option<Restore<'_>>) -> Option<&'static str> {
        let reached = self.bookmark.as_ref().map_or(0, |bookmark| bookmark.position);
        let Some(record) = &self.record else {
            return Some("the key folder has no readable record of rights (rights.json)");
        };
        // A restoration takes the number after the last one that the anchor knew.
        let is_behind_anchor = new_restoration(history, record)
            .is_some_and(|restoration| restoration.next - 1 > record.next_entry);
        if restore.is_some_and(|restore| restore.doubts_keys) {
            Some("the key folder may be an older copy")
        } else if record.position < reached {
            Some("the record of rights is older than the data folder")
        } else if is_behind_anchor {
            Some("the record of rights is older than the anchor")
        } else if reached < record.complete_since {
            Some("the record of rights was lost or in doubt after this copy was made")
        } else {
            None
        }
    }

    /// Takes from a restored folder what was revoked, and freezes it if that may not be all. It may be repeated.
    fn recover(
        &mut self,
        ledger: &mut Ledger,
        restore: Option<Restore<'_>>,
        at: &str,
    ) -> Result<()> {
        let instance = self.instance;
        let mut doubt = self.doubt(ledger.history(), restore);
        let is_older_than_record = self.bookmark.is_none() && doubt.is_none();
        let mut bookmark = self.bookmark.take().map_or_else(Bookmark::new, Ok)?;
        let mut record = self.record.take().unwrap_or_else(|| RightsRecord::new(0));
        // The parts of a copy may be older than its bookmark, so a restore compares them with all that is certainly the newest.
        let is_trusted = restore.is_some() && doubt.is_none();
        let after = if is_trusted { record.complete_since } else { bookmark.position };
        let mut newest = record.newest_after(after);
        newest.extend(record::withdrawals_of_format_8(instance)?);
        let agreements = observe::agreements(instance)?;
        record.note_unseen_versions(&agreements, next_number(ledger.history()));
        if is_older_than_record {
            newest.extend(record.ended_before_it_began(&agreements));
        }
        pending_freezes::record(instance, ledger, at)?;
        let lost = record
            .withdrawals_after(bookmark.position)
            .filter(|withdrawn| withdrawn.is_lost_in(ledger.history()))
            .map(|withdrawn| {
                let Withdrawal { release, reason, .. } = &withdrawn.withdrawal;
                format!("{release}, which the backup lacks, stays withdrawn: {reason}")
            })
            .collect();
        let enforced = enforce::all(instance, ledger, &newest, lost, &bookmark.mask_key, at)?;
        if !enforced.has_accounts {
            doubt = doubt.or(Some("the account store cannot be opened"));
        }
        if doubt.is_some() {
            freeze(ledger, at)?;
        }
        record.advance(bookmark.position);
        if doubt.is_some() {
            record.complete_since = record.position;
            record.versions_since = next_number(ledger.history());
        }
        let report = RestoredRights::new(enforced.repeated, doubt);
        report.note_in_trail(instance, restore.map(|restore| restore.reason))?;
        bookmark.last_restore = report;
        (self.record, self.bookmark, self.is_recovered) = (Some(record), Some(bookmark), true);
        Ok(())
    }

    fn note_files(self, next_entry: u64) -> Result<()> {
        let instance = self.instance;
        self.note(|mask_key| Observed::of_files(instance, next_entry, mask_key))
    }

    /// Records the observed rights that differ from what the folder had when it was last observed.
    fn note(self, observe: impl FnOnce(&str) -> Result<Observed>) -> Result<()> {
        let (Some(mut record), Some(mut bookmark)) = (self.record, self.bookmark) else {
            return Err(Error::fault(Code::F03, "the record of rights is not open"));
        };
        let observed = observe(&bookmark.mask_key)?;
        let (is_first, next_entry_before) = (record.position == 0, record.next_entry);
        let changed = bookmark.changes(&observed)?;
        // A record in doubt may be older than the copy.
        let is_put_back = self.is_recovered && record.complete_since < record.position;
        let has_new_version = observed.agreements.as_ref().is_some_and(|agreements| {
            // Nobody knows since when the first ones were in force.
            record.note_versions(
                agreements,
                if is_first { 0 } else { observed.next_entry },
                is_put_back,
            )
        });
        if observed.has_ledger {
            record.next_entry = observed.next_entry;
        }
        if changed.is_empty() && !is_first && !self.is_recovered {
            let is_same = record.next_entry == next_entry_before && !has_new_version;
            return if is_same { Ok(()) } else { record.write(self.instance) };
        }
        record.advance(bookmark.position);
        record.enter(&changed);
        bookmark.position = record.position;
        // A crash between the two leaves the folder behind the record, which takes nothing that it has not lost already.
        record.write(self.instance)?;
        bookmark.write(self.instance)?;
        report::note_changes(self.instance, &changed)
    }
}

/// Freezes everything, unless an earlier restore's freeze still holds and no officer has begun to lift it.
fn freeze(ledger: &mut Ledger, at: &str) -> Result<()> {
    let decisions = ledger.history().decisions();
    let is_untouched =
        |step: &Step| step.reason == UNKNOWN_REVOCATIONS && decisions.approvals_of(step) == 0;
    if decisions.frozen().any(is_untouched) {
        return Ok(());
    }
    let step = Step {
        done: Done::Frozen,
        of: Step::of_freeze(None),
        hash: blake3::hash(random_name()?.as_bytes()).to_hex().to_string(),
        by: operator(),
        role: "operator".to_owned(),
        reason: UNKNOWN_REVOCATIONS.to_owned(),
        signature: None,
    };
    ledger.note(step, at).map_err(|cause| ledger_error(&cause))
}
