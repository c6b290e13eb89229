//! Recovery after a loss: resuming from a restored copy of the ledger, going on without the list of exclusions, and
//! giving up a release whose folder is gone.
//!
//! All are entries of the ledger with a reason; none gives back anything that was paid.

use std::sync::Arc;

use access::Officer;
use error::Code;
use ledger::disk::Machine;
use ledger::{Ledger, Record, Restoration, Restored, State};
use publication::Period;

use super::approval::superseded_by;
use super::officers::{approval, sign};
use super::reason::checked;
use super::rights::{Restore, reconcile};
use crate::publish::finish;
use crate::run::Run;
use error::{Error, Result};
use vault::books::{hold_ledger, ledger_error, minute, read_ledger};
use vault::clock::Clock;
use vault::exclusions::{self, KeyFolder, note_restore};
use vault::instance::Instance;
use vault::keys::{checkpoint_signer, give_up_checkpoint, random_name};

/// Resumes from a restored copy of the ledger: what was charged since it was made stays charged, and what was revoked stays so.
///
/// # Errors
/// `L18` when nothing was restored; `L19` when only `count_all` would be safe; `I80` for an invalid reason; as
/// [`ledger_error`].
pub fn go_on(
    instance: &Instance,
    reason: &str,
    count_all: bool,
    clock: &dyn Clock,
) -> Result<Restoration> {
    let month = Period::of(instance.zone().to_datetime(clock.now()).date()).to_string();
    let restored = Restored { reason: checked(reason)?, month: &month, count_all };
    let (dir, anchor) = (instance.ledger_dir(), instance.anchor_path()?);
    if count_all {
        give_up_checkpoint(instance)?;
    }
    let (signer, at) = (checkpoint_signer(instance)?, minute(clock).to_string());
    let opened = Ledger::restore_on(Arc::new(Machine), (&dir, &anchor), signer, restored, &at);
    let mut opened = opened.map_err(|cause| ledger_error(&cause))?;
    let told = opened.history().entries().last().and_then(|it| match &it.record {
        Record::Restoration(it) => Some(it.clone()),
        _ => None,
    });
    note_restore(instance, if count_all { KeyFolder::Doubtful } else { KeyFolder::Newest })?;
    let restore = Restore { reason: restored.reason, doubts_keys: count_all };
    reconcile(instance, &mut opened, Some(restore), clock)?;
    super::approval::remove_withdrawn(instance, opened.history())?;
    told.ok_or_else(|| Error::fault(Code::F03, "the restoration was not recorded"))
}

/// Repeats what was revoked since a backup whose ledger is still the newest; [`go_on`] does so for any other.
///
/// # Errors
/// `I80` for an invalid reason; as [`ledger_error`]; a fault of the machine.
#[doc(hidden)]
pub fn restore_rights(instance: &Instance, reason: &str, clock: &dyn Clock) -> Result<()> {
    let restore = Restore { reason: checked(reason)?, doubts_keys: false };
    reconcile(instance, &mut hold_ledger(instance, &|| ())?, Some(restore), clock)
}

impl Run<'_> {
    /// Records an officer's decision that people are counted again, although the list of exclusions was lost.
    ///
    /// # Errors
    /// `I86` when nothing waits for that; `I80` for an invalid reason; `A08` for an officer who is not appointed.
    #[doc(hidden)]
    pub fn confirm_exclusions(&self, officer: &Officer, reason: &str) -> Result<()> {
        // Not the list's digest: that depends on who objected, and the ledger is public.
        let hash = blake3::hash(random_name()?.as_bytes()).to_hex().to_string();
        let step = approval(("list of exclusions".to_owned(), hash), officer, checked(reason)?);
        let mut ledger = self.open_ledger()?;
        exclusions::confirm(self.instance, || sign(&mut ledger, step, officer, &self.now()))
    }
}

/// Records that the folder of a published release, or answer, is lost for good: the same may be asked again, for a new
/// charge.
///
/// # Errors
/// `I64` when it was not published; `I81` when its folder is there, or it corrects a release that is; `I80` for an invalid reason; as [`ledger_error`].
pub fn give_up(run: &Run<'_>, release: &str, reason: &str) -> Result<()> {
    let reason = checked(reason)?;
    let mut ledger = run.open_ledger()?;
    let charges = ledger.history().charges();
    let found = charges.into_iter().find_map(|it| match it.state {
        State::Published(own) if own.release == release => Some((it.charge, own)),
        _ => None,
    });
    let (charge, published) = found.ok_or_else(|| {
        Error::input(Code::I64, format!("there is no published release `{release}`"))
            .remedy("`quorate ledger list` shows them")
    })?;
    let folder = run.instance.published_dir(&charge.subject).join(release);
    match finish(&Machine, &folder, &published.manifest_hash) {
        Err(cause) if cause.code() == Code::F21 => {}
        found => {
            found?;
            return Err(Error::input(Code::I81, format!("the folder of {release} exists"))
                .at(folder.display())
                .remedy("restore it from a backup if it was changed; nothing was recorded"));
        }
    }
    if let Some((_, earlier)) = superseded_by(ledger.history(), &charge, release).pop() {
        let what = format!("{earlier}, which {release} superseded, would become current again");
        return Err(Error::input(Code::I81, what).remedy(format!(
            "an officer withdraws both with `quorate release withdraw {release}`; nothing was recorded"
        )));
    }
    ledger
        .lose(&charge.id, reason, &minute(run.clock).to_string())
        .map_err(|cause| ledger_error(&cause))
}

/// Every published folder that is not there, by the ledger.
///
/// # Errors
/// As [`ledger_error`].
pub fn lost(instance: &Instance) -> Result<Vec<Error>> {
    let history = read_ledger(instance)?;
    let published = history.charges().into_iter().filter_map(|it| match it.state {
        State::Published(own) => Some((instance.published_dir(&it.charge.subject), own)),
        State::Held(_) | State::Abandoned => None,
    });
    let looked = published
        .map(|(folder, it)| finish(&Machine, &folder.join(it.release), &it.manifest_hash).err());
    Ok(looked.flatten().collect())
}
