//! Marks: the digests by which a data folder recognises its keys, since folders are moved and keys are elsewhere.
//!
//! A command under another HOME sees another key folder. It must not tie the data to that folder, so:
//! (1) no key is made or marked in a folder that has none of the keys in use, and (2) a mark binds only once something is
//! stored under its key. Until then it may be what a failed command left.

use std::fs;
use std::io::ErrorKind;
use std::path::Path;

use error::{Code, Error, Result, io_error};
use support::replace_file;

use super::{CHECKPOINT, absent_is_fine, read};
use crate::instance::{Instance, listed};
use crate::vault::manifest::Manifest;

/// How a key folder compares with the mark of one key.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Mark {
    /// The key has no mark.
    Absent,
    /// The folder has the marked key.
    Matches,
    /// The folder lacks the marked key, and nothing needs it.
    Unused,
    /// The folder lacks the marked key, and stored data need it.
    KeyLost,
}

impl Mark {
    pub(super) fn of(instance: &Instance, name: &str) -> Result<Self> {
        let Some(marked) = text_of(&instance.key_marks_dir().join(name))? else {
            return Ok(Self::Absent);
        };
        let key = instance.config.keys_dir.join(name);
        Ok(if read(&key).is_ok_and(|key| marked.trim() == digest(&key)) {
            Self::Matches
        } else if is_in_use(instance, name)? {
            Self::KeyLost
        } else {
            Self::Unused
        })
    }
}

/// The names of the marked keys that were not destroyed, each with its state.
pub(super) fn all(instance: &Instance) -> Result<Vec<(String, Mark)>> {
    let paths = listed(&instance.key_marks_dir())?;
    paths
        .iter()
        .filter(|path| path.extension().is_some_and(|it| it == "key"))
        .filter_map(|path| path.file_name()?.to_str())
        .filter(|name| !instance.config.keys_dir.join(name).with_extension("destroyed").exists())
        .map(|name| Ok((name.to_owned(), Mark::of(instance, name)?)))
        .collect()
}

/// Refuses a key folder that belongs to other data, or to none. One lost key does not make it so.
///
/// # Errors
/// `F19` when stored data need keys, and the folder has none of them.
#[doc(hidden)]
pub fn check_folder(instance: &Instance) -> Result<()> {
    let marks = all(instance)?;
    let has_own_key = marks.iter().any(|(_, mark)| *mark == Mark::Matches);
    match marks.iter().find(|(_, mark)| *mark == Mark::KeyLost) {
        Some((name, _)) if !has_own_key => Err(lost(instance, name)),
        _ => Ok(()),
    }
}

/// Marks a key durably, and drops the unused marks of other key folders.
pub(super) fn write(instance: &Instance, name: &str, key: &[u8; 32]) -> Result<()> {
    let folder = instance.key_marks_dir();
    for (other, mark) in all(instance)? {
        // A command that only reads the ledger leaves the marks of a first load that may be running.
        if mark == Mark::Unused && (name != CHECKPOINT || other == CHECKPOINT) {
            if other == CHECKPOINT {
                // Opening the empty ledger has signed it with that key.
                remove(&instance.ledger_dir().join("checkpoint"))?;
            }
            remove(&folder.join(other))?;
        }
    }
    let written = fs::create_dir_all(&folder)
        .and_then(|()| replace_file(&folder.join(name), format!("{}\n", digest(key))));
    written.map_err(|cause| io_error("write in", &folder, &cause))
}

/// The fault of a key folder that lacks a key in use.
pub(super) fn lost(instance: &Instance, name: &str) -> Error {
    let path = instance.config.keys_dir.join(name);
    if path.exists()
        && let Err(unreadable) = read(&path)
    {
        return unreadable;
    }
    let of = if name == CHECKPOINT { "that signs the ledger" } else { "that pseudonymises people" };
    let what = if path.exists() { "has been replaced" } else { "is missing" };
    Error::fault(Code::F19, format!("the key {of} {what}"))
        .at(path.display())
        .allowed("the key with which the data were loaded")
        .remedy(
            "restore the old folder of keys, or name it in quorate.toml (keys_dir). It may be in another place \
             because the data were moved, or because HOME or XDG_STATE_HOME changed. With a new key every person \
             would be loaded a second time, and the ledger could not be verified. If the old keys are lost: \
             docs/audit.md, restoring a backup",
        )
}

/// Whether anything in the data folder may depend on this key.
fn is_in_use(instance: &Instance, name: &str) -> Result<bool> {
    let has_files = |folder: &Path| listed(folder).map(|files| !files.is_empty());
    let ledger = instance.ledger_dir();
    // The second line of a checkpoint is the number of entries that it signs.
    let has_entries = fs::metadata(ledger.join("entries.log")).is_ok_and(|file| file.len() > 0)
        || text_of(&ledger.join("checkpoint"))?.is_some_and(|it| it.lines().nth(1) != Some("0"));
    if has_entries || has_files(&instance.evidence_dir())? {
        return Ok(true);
    }
    if name == CHECKPOINT {
        return Ok(false);
    }
    let vault = Manifest::read(&instance.vault_dir())?;
    Ok(!vault.periods.is_empty()
        || vault.objectors.is_some()
        || has_files(&instance.root.join("requests"))?)
}

fn digest(key: &[u8; 32]) -> String {
    blake3::keyed_hash(key, b"quorate key mark").to_hex().to_string()
}

fn text_of(path: &Path) -> Result<Option<String>> {
    match fs::read_to_string(path) {
        Err(cause) if cause.kind() == ErrorKind::NotFound => Ok(None),
        text => text.map(Some).map_err(|cause| io_error("read", path, &cause)),
    }
}

pub(super) fn remove(path: &Path) -> Result<()> {
    fs::remove_file(path).or_else(absent_is_fine).map_err(|cause| io_error("remove", path, &cause))
}
