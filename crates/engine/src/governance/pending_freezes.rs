//! The files in `DIR/freezing/`: freezes that hold, and that the ledger does not have yet.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use error::{Result, io_error};
use ledger::{Done, Ledger, Record, Step};
use vault::books::ledger_error;
use vault::instance::{FREEZING, Instance, listed};

/// Moves the freezes that wait into the ledger.
pub(crate) fn record(instance: &Instance, ledger: &mut Ledger, at: &str) -> Result<()> {
    for (path, step) in read(&instance.root)? {
        let mut entries = ledger.history().entries().iter();
        if !entries.any(|it| matches!(&it.record, Record::Step(it) if *it == step)) {
            ledger.note(step, at).map_err(|cause| ledger_error(&cause))?;
        }
        fs::remove_file(&path).map_err(|cause| io_error("remove", &path, &cause))?;
    }
    Ok(())
}

/// The freezes that are not yet in the ledger, with their files.
pub(super) fn read(root: &Path) -> Result<Vec<(PathBuf, Step)>> {
    let mut found = Vec::new();
    for path in listed(&root.join(FREEZING))? {
        if path.extension().is_none_or(|it| it != "json") {
            continue;
        }
        let bytes = match fs::read(&path) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => continue,
            read => read.unwrap_or_default(),
        };
        let step = serde_json::from_slice::<Step>(&bytes).ok().filter(|it| it.done == Done::Frozen);
        let step = step.unwrap_or_else(|| unreadable(&path));
        found.push((path, step));
    }
    Ok(found)
}

/// The freeze of a file that says nothing. A later file of the same name is another freeze.
pub(super) fn unreadable(path: &Path) -> Step {
    let made = path.metadata().and_then(|it| it.modified()).ok();
    let hash = blake3::hash(format!("{} {made:?}", path.display()).as_bytes()).to_hex().to_string();
    let [by, role, reason] =
        ["unknown", "operator", "a file in `freezing` states no reason"].map(str::to_owned);
    Step { done: Done::Frozen, of: Step::of_freeze(None), hash, by, role, reason, signature: None }
}
