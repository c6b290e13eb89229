//! The reason that a person gives for a decision.

use error::{Code, Error, Result};

/// 200 characters: a reason is read by auditors, and stays for ever.
const REASON_MOST: usize = 200;

/// A reason that the ledger may keep.
pub(crate) fn checked(reason: &str) -> Result<&str> {
    let reason = reason.trim();
    let plain = !reason.chars().any(char::is_control) && reason.chars().count() <= REASON_MOST;
    if plain && !reason.is_empty() {
        return Ok(reason);
    }
    Err(Error::input(Code::I80, "this text cannot be recorded as a reason")
        .allowed(format!("1 to {REASON_MOST} characters on one line, without names of people")))
}
