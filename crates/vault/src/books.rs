//! Opens a data folder's ledger, for reading or as its one writer.

use std::sync::Arc;

use crate::clock::Clock;
use crate::instance::Instance;
use crate::keys::checkpoint_signer;
use error::{Code, Error, Result};
use jiff::{RoundMode, Timestamp, TimestampRound, Unit};
use ledger::disk::{Disk, Machine, Patience};
use ledger::{History, Ledger, LedgerError, Reader, Verified};

/// Refuses an empty ledger when publications exist: its budget would start again from zero.
///
/// # Errors
/// `L20` in that case.
pub fn check_there(instance: &Instance, history: &History) -> Result<()> {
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

/// The ledger of a data folder, for reading now.
///
/// # Errors
/// As [`ledger_error`].
pub fn read_ledger(instance: &Instance) -> Result<Arc<History>> {
    let history = books(instance)?.read().map_err(|cause| ledger_error(&cause))?;
    check_there(instance, &history)?;
    Ok(history)
}

/// The ledger as its one writer: nothing else is charged or published until it is dropped. Calls `waiting` before it
/// waits for another writer.
///
/// # Errors
/// As [`read_ledger`].
pub fn hold_ledger(instance: &Instance, waiting: &dyn Fn()) -> Result<Ledger> {
    match hold_ledger_with(instance, Patience::None) {
        Err(cause) if cause.code() == Code::L11 => {
            waiting();
            hold_ledger_with(instance, Patience::Endless)
        }
        held => held,
    }
}

/// The same, waiting as long as `patience` says.
///
/// # Errors
/// As [`read_ledger`]; `L11` when another writer outlasts it.
pub fn hold_ledger_with(instance: &Instance, patience: Patience) -> Result<Ledger> {
    let (dir, anchor) = (instance.ledger_dir(), instance.anchor_path()?);
    let signer = checkpoint_signer(instance)?;
    let opened = Ledger::open_on(Arc::new(Machine), &dir, &anchor, signer, patience);
    let ledger = opened.map_err(|cause| ledger_error(&cause))?;
    check_there(instance, ledger.history())?;
    Ok(ledger)
}

/// The ledger of a data folder, for reading again and again.
///
/// # Errors
/// A fault when the key that signs it cannot be read.
pub fn books(instance: &Instance) -> Result<Reader> {
    let key = checkpoint_signer(instance)?.verifier();
    Ok(Reader::new(&instance.ledger_dir(), &instance.anchor_path()?, key))
}

/// Checks every byte of the ledger of a data folder.
///
/// # Errors
/// As [`ledger_error`].
pub fn verify_ledger(instance: &Instance) -> Result<Verified> {
    let key = checkpoint_signer(instance)?.verifier();
    ledger::verify(&instance.ledger_dir(), &instance.anchor_path()?, &key)
        .map_err(|cause| ledger_error(&cause))
}

/// What is wrong with the ledger, as an error of the product.
#[must_use]
pub fn ledger_error(cause: &LedgerError) -> Error {
    let (code, text) = (cause.code(), cause.to_string());
    match cause {
        LedgerError::Disk { .. } | LedgerError::Busy(_) => Error::fault(code, text),
        LedgerError::RolledBack { .. } => Error::check(code, text).remedy(
            "restore the newer ledger; if it is lost, `quorate ledger resume --reason TEXT` continues from this \
             copy, and later charges still count",
        ),
        LedgerError::AnchorMissing(_) | LedgerError::Unbounded(_) => {
            Error::check(code, text).remedy(
                "restore the newest folder of keys; if it is lost, `quorate ledger resume --count-all --reason TEXT` \
                 continues, and the budget of every month up to now counts as spent",
            )
        }
        LedgerError::Lie { .. } => Error::check(code, text).remedy(
            "restore the whole folder `ledger` from one backup, then run `quorate ledger resume --reason TEXT`",
        ),
        _ => Error::check(code, text),
    }
}

/// The present minute.
pub fn minute(clock: &dyn Clock) -> Timestamp {
    let now = clock.now();
    let to_minute = TimestampRound::new().smallest(Unit::Minute).mode(RoundMode::Trunc);
    now.round(to_minute).unwrap_or(now)
}
