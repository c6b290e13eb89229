//! Recovery after a loss: resuming from a restored copy of the ledger, and giving up a release whose folder is gone.
//!
//! Both are entries of the ledger with the operator's reason; neither gives back anything that was paid.

use std::sync::Arc;

use error::Code;
use ledger::disk::{Disk, Machine};
use ledger::{History, Ledger, Record, Restoration, Restored, State};
use publication::Period;

use super::approval::superseded_by;
use super::executor::minute;
use super::{Run, ledger_error, read_ledger};
use crate::publish::finish;
use error::{Error, Result};
use vault::clock::Clock;
use vault::instance::Instance;
use vault::keys::{checkpoint_signer, give_up_checkpoint};

/// 200 characters: a reason is read by auditors, and stays for ever.
const REASON_MOST: usize = 200;

/// Resumes from a restored copy of the ledger: what was charged since it was made stays charged.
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
    let opened = opened.map_err(|cause| ledger_error(&cause))?;
    let told = opened.history().entries().last().and_then(|it| match &it.record {
        Record::Restoration(it) => Some(it.clone()),
        _ => None,
    });
    told.ok_or_else(|| Error::fault(Code::F03, "the restoration was not recorded"))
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
    if let Some((_, earlier)) = superseded_by(ledger.history(), &charge).pop() {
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

/// Refuses an empty ledger when publications exist: its budget would start again from zero.
///
/// # Errors
/// `L20` in that case.
pub(super) fn check_there(instance: &Instance, history: &History) -> Result<()> {
    if !history.entries().is_empty() {
        return Ok(());
    }
    for folder in [instance.releases_dir(), instance.answers_dir(), instance.held_dir()] {
        let listed = Machine.list(&folder).unwrap_or_default();
        let is_shown = |name: &std::ffi::OsStr| !name.to_string_lossy().starts_with('.');
        if listed.iter().any(|it| it.is_dir() && it.file_name().is_some_and(is_shown)) {
            return Err(Error::check(Code::L20, "releases exist, but the ledger of their charges is missing")
                .at(instance.ledger_dir().display())
                .remedy(
                    "restore the folder `ledger` and the folder of keys from one backup; without a backup, `quorate \
                     ledger resume --count-all --reason TEXT` starts a new ledger, in which the budget of every \
                     month up to now counts as spent",
                ));
        }
    }
    Ok(())
}

/// A reason that the ledger may keep.
pub(super) fn checked(reason: &str) -> Result<&str> {
    let reason = reason.trim();
    let plain = !reason.chars().any(char::is_control) && reason.chars().count() <= REASON_MOST;
    if plain && !reason.is_empty() {
        return Ok(reason);
    }
    Err(Error::input(Code::I80, "this text cannot be recorded as a reason")
        .allowed(format!("1 to {REASON_MOST} characters on one line, without names of people")))
}
