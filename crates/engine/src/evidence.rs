//! The evidence of an instance: signed results of the laboratory, each in a numbered folder.
//!
//! The newest evidence about a policy and a program decides, so a failed run ends the validity of an earlier one.
//! Evidence that cannot be verified hides everything before it. Source: governance §6.

mod board;
mod page;

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use error::Code;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use ledger::CheckpointVerifier;
use ledger::evidence::{Evidence, Files, HTML, JSON, NOTE, Problem, Subject};

use error::{Error, Result, io_error};
use planning::policy::{EvidenceRule, Policy};
use vault::instance::{Instance, private_folder};
use vault::keys::{checkpoint_signer, random_name};

/// The state of the evidence for one policy and program.
#[derive(Clone, Debug)]
pub struct Current {
    /// The newest evidence about them, or else the newest of all; none if there is none, or it cannot be verified.
    pub found: Option<Found>,
    /// Why there is no valid evidence; none if there is.
    pub problem: Option<Problem>,
}

/// Evidence whose signature was verified.
#[derive(Clone, Debug)]
pub struct Found {
    /// Its folder.
    pub folder: PathBuf,
    /// Its results.
    pub evidence: Evidence,
    /// Its page, which loads nothing and has no script.
    pub html: String,
    /// The bytes of its results, and of its signature.
    signed: [Vec<u8>; 2],
}

impl Current {
    /// The files that go into a release, by name; none unless the evidence is valid.
    #[must_use]
    pub fn files(&self) -> Vec<(&'static str, Vec<u8>)> {
        let Some(Found { html, signed: [json, note], .. }) =
            self.found.clone().filter(|_| self.problem.is_none())
        else {
            return Vec::new();
        };
        vec![(JSON, json), (HTML, html.into_bytes()), (NOTE, note)]
    }

    /// What the law check G5 reports: simulated data need no evidence unless the policy requires it.
    #[must_use]
    pub fn unmet(&self, policy: &Policy, is_synthetic: bool) -> Option<String> {
        let is_needed = !is_synthetic || policy.evidence == EvidenceRule::Required;
        let problem = self.problem.as_ref().filter(|_| is_needed)?;
        Some(format!("{problem}; `quorate lab evidence` makes new evidence"))
    }
}

/// The day in UTC, by which evidence is dated.
#[must_use]
pub fn day(now: Timestamp) -> Date {
    TimeZone::UTC.to_datetime(now).date()
}

/// Reads and verifies the evidence for `subject` at the time `now`.
///
/// # Errors
/// A fault when the ledger's key or the list of folders cannot be read.
pub fn current(instance: &Instance, subject: Subject<'_>, now: Timestamp) -> Result<Current> {
    let mut found: Option<Found> = None;
    for (_, folder) in folders(instance)?.into_iter().rev() {
        match read(folder, &checkpoint_signer(instance)?.verifier()) {
            Ok(own) if own.evidence.is_about(subject) => {
                found = Some(own);
                break;
            }
            Ok(other) => found = found.or(Some(other)),
            Err(_) if found.is_some() => break,
            Err(problem) => return Ok(Current { found: None, problem: Some(problem) }),
        }
    }
    let today = day(now).to_string();
    let problem = match &found {
        Some(it) => it.evidence.check(subject, &today).err(),
        None => Some(Problem::Missing),
    };
    Ok(Current { found, problem })
}

/// Makes the page of evidence, signs both, and stores them in a new folder, which appears complete or not at all.
///
/// # Errors
/// A fault when the ledger's key cannot be read, or a file cannot be written.
pub fn store(instance: &Instance, evidence: &Evidence) -> Result<PathBuf> {
    let files = Files::sign(evidence, page::of(evidence), &checkpoint_signer(instance)?);
    let files = files.map_err(|cause| Error::fault_from(Code::F20, cause))?;
    let all = instance.evidence_dir();
    let draft = all.join(format!(".{}", random_name()?));
    private_folder(&all)?;
    private_folder(&draft)?;
    let number = folders(instance)?.last().map_or(1, |it| it.0.saturating_add(1));
    let folder = all.join(format!("{number:06}"));
    let write = || {
        let Files { json, html, note } = &files;
        for (name, bytes) in [(JSON, json.as_bytes()), (HTML, html.as_bytes()), (NOTE, note)] {
            let mut file = File::create_new(draft.join(name))?;
            file.write_all(bytes)?;
            file.sync_all()?;
        }
        File::open(&draft)?.sync_all()?;
        fs::rename(&draft, &folder)?;
        File::open(&all)?.sync_all()
    };
    write().map_err(|cause| {
        drop(fs::remove_dir_all(&draft));
        io_error("write", &folder, &cause)
    })?;
    Ok(folder)
}

/// The folders of evidence with their numbers, the oldest first.
fn folders(instance: &Instance) -> Result<Vec<(u64, PathBuf)>> {
    let all = instance.evidence_dir();
    let listed = fs::read_dir(&all).and_then(Iterator::collect::<io::Result<Vec<_>>>);
    let listed = match listed {
        Err(cause) if cause.kind() == io::ErrorKind::NotFound => Vec::new(),
        listed => listed.map_err(|cause| io_error("list", &all, &cause))?,
    };
    let numbered = |it: &fs::DirEntry| Some((it.file_name().to_str()?.parse().ok()?, it.path()));
    let mut folders: Vec<_> = listed.iter().filter_map(numbered).collect();
    folders.sort();
    Ok(folders)
}

fn read(folder: PathBuf, key: &CheckpointVerifier) -> std::result::Result<Found, Problem> {
    let text = |folder: &Path, name: &str| {
        let text = fs::read_to_string(folder.join(name));
        text.map_err(|cause| Problem::Damaged(format!("cannot read {name}: {}", cause.kind())))
    };
    let (json, html) = (text(&folder, JSON)?, text(&folder, HTML)?);
    let files = Files { json, html, note: text(&folder, NOTE)?.into_bytes() };
    let evidence = files.open(key)?;
    Ok(Found { evidence, folder, html: files.html, signed: [files.json.into_bytes(), files.note] })
}
