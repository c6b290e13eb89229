//! The format of a data folder: one number in `quorate.toml` that covers all its files.
//!
//! A program works on its own format alone, so no folder mixes files of two formats. `run/upgrade.rs` moves a folder
//! forward. The formats are listed in docs/upgrading.md.

use error::Code;
use serde::Deserialize;

use super::{Instance, edit};
use error::{Error, Result};

/// The format that this program reads and writes.
pub const CURRENT: u32 = 9;

/// The last format that `quorate.toml` did not state; the number continues that of the vault's manifest.
pub const UNNUMBERED: u32 = 3;

/// Refuses a format that is newer than this program's; `of` names what has it.
///
/// # Errors
/// `U02` then.
pub fn check_known(format: u32, of: &str) -> Result<()> {
    if format <= CURRENT {
        return Ok(());
    }
    Err(Error::input(
        Code::U02,
        format!("a newer version of Quorate wrote this {of} (format {format})"),
    )
    .allowed(format!("formats up to {CURRENT}"))
    .remedy("install that version or a later one; nothing was changed"))
}

/// Reads the format before any other key, because a newer format may have keys that this program does not know.
pub(super) fn check_stated(config: &str) -> Result<()> {
    #[derive(Deserialize)]
    struct Stated {
        format: u32,
    }
    toml::from_str(config).map_or(Ok(()), |Stated { format }| check_known(format, "data folder"))
}

/// Refuses a folder that has not been upgraded.
pub(super) fn check_current(instance: &Instance) -> Result<()> {
    if instance.config.format == CURRENT {
        return Ok(());
    }
    Err(Error::input(Code::U01, "this data folder has the format of an earlier version")
        .at(instance.root.display())
        .allowed(format!("format {CURRENT}"))
        .remedy("run `quorate upgrade`; `quorate upgrade --plan` shows what it changes"))
}

/// States, durably and atomically, that the folder has this program's format.
#[doc(hidden)]
pub fn state_current(instance: &Instance) -> Result<()> {
    edit::rewrite(&instance.root, |text| edit::with(text, "format", i64::from(CURRENT).into()))
}
