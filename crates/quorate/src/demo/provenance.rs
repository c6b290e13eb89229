//! Which raw files the simulator wrote, by their digests as a vault notes them.
//!
//! They are recorded when a simulation ends. What lies in its folder later proves nothing: files can be added or changed.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use serde_json::Value;
use simulator::Summary;
use vault::manifest::PeriodRecord;

/// The record, beside the folder `raw`.
const RECORD: &str = "digests.json";

/// Records the files of the simulation that has just ended in `folder`.
pub fn record(folder: &Path) -> Result<()> {
    let all: Value = digests(&folder.join("raw"))?.into_values().collect();
    let path = folder.join(RECORD);
    fs::write(&path, all.to_string()).map_err(|cause| io_error("write", &path, &cause))
}

/// The record of the simulation in `folder`; demos of earlier versions have none.
pub fn recorded(folder: &Path) -> Option<Vec<String>> {
    serde_json::from_slice(&fs::read(folder.join(RECORD)).ok()?).ok()
}

/// What stands in for a record: the files of the month's first batch, if the `report` shows that the demo loaded it, and
/// that it had exactly the simulated rows of people. Simulating again would not do, since the simulator changes.
pub fn of_first_load(
    report: &Path,
    simulated: &Summary,
    month: &PeriodRecord,
) -> Option<Vec<String>> {
    let report: Value = serde_json::from_slice(&fs::read(report).ok()?).ok()?;
    let read = |class: &str| &report["rows"][class]["read"];
    let is_simulation = report["batch"] == *month.batches.first()?
        && *read("customers") == simulated.customers
        && *read("events") == simulated.events
        && *read("web") == simulated.web_records;
    let files = month.loaded.iter().take(report["files_loaded"].as_array()?.len());
    is_simulation.then(|| files.map(|it| it.hash.clone()).collect())
}

/// Refuses a folder with other files than the `simulated` ones: their releases would say that nobody in them exists.
pub fn check(raw: &Path, simulated: &[String]) -> Result<()> {
    // A file manager leaves hidden files, which no load reads.
    let is_hidden =
        |it: &Path| it.file_name().is_some_and(|it| it.as_encoded_bytes().starts_with(b"."));
    let mut files = digests(raw)?.into_iter();
    match files.find(|(path, digest)| !simulated.contains(digest) && !is_hidden(path)) {
        None => Ok(()),
        Some((path, _)) => {
            Err(Error::input(Code::I62, "the demo has no record of simulating this file")
                .at(path.display())
                .remedy(
                    "choose another --dir; load your own files into a folder from `quorate init`",
                ))
        }
    }
}

/// The digest of each file below a folder.
fn digests(folder: &Path) -> Result<BTreeMap<PathBuf, String>> {
    let (mut waiting, mut digests) = (vec![folder.to_owned()], BTreeMap::new());
    while let Some(path) = waiting.pop() {
        let unread = |cause| io_error("read", &path, &cause);
        if path.is_dir() {
            for entry in fs::read_dir(&path).map_err(unread)? {
                waiting.push(entry.map_err(unread)?.path());
            }
        } else {
            let mut hasher = blake3::Hasher::new();
            hasher.update_reader(fs::File::open(&path).map_err(unread)?).map_err(unread)?;
            digests.insert(path, hasher.finalize().to_hex().to_string());
        }
    }
    Ok(digests)
}
