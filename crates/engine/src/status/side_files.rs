//! `run/side-files.json`: the refused deliveries that hold only side files, such as outages, and so delay no release.
//!
//! Only a run lists the sources and can tell; it notes them here, so that the status agrees with what the run does.
//! The list is beside the journal because [`Journal`] is a released struct, which gains no field.

use std::fs;
use std::path::PathBuf;

use error::{Result, io_error};
use vault::instance::Instance;

use super::journal::{Journal, RunLock, folder};

fn path(instance: &Instance) -> PathBuf {
    folder(instance).join("side-files.json")
}

/// Without a readable list, every refused delivery counts until the next run writes one.
fn read(instance: &Instance) -> Vec<String> {
    serde_json::from_slice(&fs::read(path(instance)).unwrap_or_default()).unwrap_or_default()
}

/// Replaces the list.
///
/// # Errors
/// A fault when it cannot be written.
#[doc(hidden)]
pub fn note_refused_side_files(
    instance: &Instance,
    folders: &[&str],
    _lock: &RunLock,
) -> Result<()> {
    if read(instance) == folders {
        return Ok(());
    }
    let path = path(instance);
    fs::write(&path, serde_json::Value::from(folders).to_string())
        .map_err(|cause| io_error("write", &path, &cause))
}

/// Whether a refused delivery may hold corrections or objections.
pub(super) fn refusal_delays_releases(instance: &Instance, journal: &Journal) -> bool {
    let dispensable = read(instance);
    journal.refused.iter().any(|it| !dispensable.contains(&it.folder))
}
