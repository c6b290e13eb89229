//! The few published numbers by which each past month is judged as a basis of allocation, kept in one file. Without it,
//! every command would open each release since the first.
//!
//! An outline is found by the digests that the ledger has for its release, so it cannot go stale. The file may be deleted
//! or damaged at any time: what it lacks is read from the releases, and the nightly run writes it again.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use error::{Code, Error, Result, io_error};
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use vault::instance::Instance;

use crate::run::Run;

/// By their file.
static KNOWN: Mutex<BTreeMap<PathBuf, Outlines>> = Mutex::new(BTreeMap::new());

struct Outlines {
    by_key: BTreeMap<String, Value>,
    is_ahead_of_file: bool,
}

fn path(instance: &Instance) -> PathBuf {
    instance.root.join("run/outlines")
}

/// The file has a line with the digest of the JSON that follows.
fn parse(text: &str) -> Option<BTreeMap<String, Value>> {
    let (digest, json) = text.split_once('\n')?;
    serde_json::from_str(json)
        .ok()
        .filter(|_| blake3::hash(json.as_bytes()).to_hex().as_str() == digest)
}

fn with_outlines<T>(instance: &Instance, act: impl FnOnce(&mut Outlines) -> T) -> T {
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    act(known.entry(path(instance)).or_insert_with_key(|path| Outlines {
        by_key: std::fs::read_to_string(path).ok().as_deref().and_then(parse).unwrap_or_default(),
        is_ahead_of_file: false,
    }))
}

/// What `read` finds in some releases. `subject` names that, and must change when its meaning does.
pub(crate) fn remembered<T: Serialize + DeserializeOwned>(
    instance: &Instance,
    subject: &str,
    releases: &[&ledger::Publication],
    read: impl FnOnce() -> Result<Option<T>>,
) -> Result<Option<T>> {
    let digests: String = releases.iter().map(|release| release.manifest_hash.as_str()).collect();
    let key = format!("{subject} {}", blake3::hash(digests.as_bytes()));
    if let Some(known) =
        with_outlines(instance, |outlines| T::deserialize(outlines.by_key.get(&key)?).ok())
    {
        return Ok(Some(known));
    }
    let found = read()?;
    if let Some(value) = found.as_ref().and_then(|found| serde_json::to_value(found).ok()) {
        with_outlines(instance, |outlines| {
            outlines.by_key.insert(key, value);
            outlines.is_ahead_of_file = true;
        });
    }
    Ok(found)
}

impl Run<'_> {
    /// Spares later commands the past releases that this one had to open. The caller holds the lock of the nightly run.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    #[doc(hidden)]
    pub fn keep_outlines(&self) -> Result<()> {
        keep(self.instance)
    }
}

fn keep(instance: &Instance) -> Result<()> {
    with_outlines(instance, |outlines| {
        if !std::mem::take(&mut outlines.is_ahead_of_file) {
            return Ok(());
        }
        let json = serde_json::to_string(&outlines.by_key)
            .map_err(|cause| Error::fault_from(Code::F20, cause))?;
        let (path, text) = (path(instance), format!("{}\n{json}", blake3::hash(json.as_bytes())));
        ledger::disk::Disk::write(&ledger::disk::Machine, &path, text.as_bytes())
            .map_err(|cause| io_error("write", &path, &cause))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_later_command_reads_a_release_again_only_if_it_or_the_file_is_another() {
        let root = tempfile::TempDir::new().unwrap();
        let instance = Instance::init(&root.path().join("data")).unwrap();
        std::fs::create_dir_all(instance.root.join("run")).unwrap();
        let command = |digest: &str, in_release: u32| {
            KNOWN.lock().unwrap().remove(&path(&instance));
            let release =
                serde_json::json!({ "charge": "c000001", "release": "r", "manifest_hash": digest });
            let found = remembered(
                &instance,
                "cells",
                &[&serde_json::from_value(release).unwrap()],
                || Ok(Some(in_release)),
            );
            keep(&instance).unwrap();
            found.unwrap().unwrap()
        };
        assert_eq!(
            [command("a", 1), command("a", 2), command("b", 3), command("a", 4)],
            [1, 1, 3, 1]
        );
        let text = std::fs::read_to_string(path(&instance)).unwrap();
        std::fs::write(path(&instance), text.replace(":1", ":7")).unwrap();
        assert_eq!([command("a", 5), command("a", 6)], [5, 5]);
    }
}
