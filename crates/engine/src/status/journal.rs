//! `run/journal.json`: what `quorate run` remembers between nights, and the lock that allows one run at a time.
//!
//! The journal saves work and records how runs ended. It never decides what is charged: the vault and the
//! ledger do. It is replaced atomically, and holds folder names, dates and error codes, but nothing from any row.

use std::collections::{BTreeMap, BTreeSet};
use std::fs::{self, File, OpenOptions, TryLockError};
use std::io::ErrorKind;
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;

use error::Code;
use jiff::Timestamp;
use jiff::civil::Date;
use serde::{Deserialize, Serialize};

use error::{Error, Result, io_error};
use support::replace_file;
use vault::instance::{Instance, private_folder};

/// What earlier runs did.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Journal {
    /// The newest run.
    pub last_run: Option<LastRun>,
    /// When the newest run ended in which no step failed.
    pub last_success: Option<Timestamp>,
    /// What was loaded, by its folder.
    pub loaded: BTreeMap<String, Loaded>,
    /// The delivery whose opt-out list an earlier version last applied to earlier months. Every load now does that.
    pub objections: Option<Loaded>,
    /// What the newest run could not load.
    pub refused: Vec<Refused>,
    /// Folders whose files the newest run found without a completeness marker.
    pub incomplete: Vec<String>,
    /// Days that some run found missing, by class: they are late once they are loaded.
    pub missed: BTreeMap<String, BTreeSet<Date>>,
    /// The folder that sealed each day, by class: its later versions of that day's files are corrections.
    pub origins: BTreeMap<String, BTreeMap<Date, String>>,
    /// The sealed days whose files the newest run found written again without a new marker, each with its folder.
    pub unmarked: BTreeMap<Date, String>,
    /// The files of the newest opt-out list, which a load needs beside older files.
    pub newest_list: Vec<String>,
}

/// A run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LastRun {
    /// When it began.
    pub started: Timestamp,
    /// When it ended; none while it runs, or if it was killed.
    pub finished: Option<Timestamp>,
    /// What became of it.
    pub state: RunState,
}

/// What became of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum RunState {
    /// It is still running.
    Running,
    /// It was killed; the next run continues its work.
    Interrupted,
    /// It did everything that was due.
    Done,
    /// No step failed, but something waits for an engineer.
    Attention,
    /// A step failed or was refused.
    Failed,
}

impl RunState {
    /// All states.
    pub const ALL: [Self; 5] =
        [Self::Running, Self::Interrupted, Self::Done, Self::Attention, Self::Failed];

    /// Its word in JSON and in metrics.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Self::Running => "running",
            Self::Interrupted => "interrupted",
            Self::Done => "done",
            Self::Attention => "attention",
            Self::Failed => "failed",
        }
    }
}

/// A delivery that was loaded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Loaded {
    /// The digest of the names, sizes and times of its files.
    pub listing: String,
    /// The newest batch of each of its months afterwards; a vault without them is an older copy.
    pub batches: BTreeMap<String, String>,
}

/// A delivery that could not be loaded.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Refused {
    /// Its folder.
    pub folder: String,
    /// The code of the error. The text is not kept, because it may count rows.
    pub code: String,
}

impl Journal {
    /// The journal of an instance; an empty one before the first run.
    ///
    /// # Errors
    /// `I96` when it is damaged; a fault when it cannot be read.
    pub fn read(instance: &Instance) -> Result<Self> {
        let path = folder(instance).join(NAME);
        let text = match fs::read(&path) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(Self::default()),
            text => text.map_err(|cause| io_error("read", &path, &cause))?,
        };
        serde_json::from_slice(&text).map_err(|cause| {
            Error::input(Code::I96, format!("the journal of `quorate run` is damaged: {cause}"))
                .at(path.display())
                .remedy(
                    "delete it; the next run writes a new one, and loads or charges nothing twice",
                )
        })
    }

    /// The journal for an observer: a run that no longer holds the lock is interrupted.
    pub(super) fn observed(instance: &Instance) -> Result<Self> {
        let (path, alive) = lock_file(instance, ALIVE)?;
        // Held while reading, so that no run can begin between the test and the read.
        let is_running = match alive.try_lock_shared() {
            Ok(()) => false,
            Err(TryLockError::WouldBlock) => true,
            Err(TryLockError::Error(cause)) => return Err(io_error("lock", &path, &cause)),
        };
        let mut journal = Self::read(instance)?;
        if let Some(last) = &mut journal.last_run
            && last.state == RunState::Running
            && !is_running
        {
            last.state = RunState::Interrupted;
        }
        Ok(journal)
    }

    /// Replaces the journal by this one; it is durable when this returns.
    ///
    /// # Errors
    /// A fault when it cannot be written; the old one is still in place then.
    pub fn write(&self, instance: &Instance, _lock: &RunLock) -> Result<()> {
        let folder = folder(instance);
        private_folder(&folder)?;
        let path = folder.join(NAME);
        let text =
            serde_json::to_vec_pretty(self).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }
}

/// The right to run, until dropped; it ends with its process.
pub struct RunLock {
    _files: [File; 2],
}

impl RunLock {
    /// Takes the lock.
    ///
    /// # Errors
    /// `I95` when another run holds it; a fault when the folder of keys cannot be written.
    pub fn take(instance: &Instance) -> Result<Self> {
        let (path, lock) = lock_file(instance, "run.lock")?;
        lock.try_lock().map_err(|cause| match cause {
            TryLockError::WouldBlock => Error::input(Code::I95, "another run is in progress")
                .at(instance.root.display())
                .remedy("`quorate status` shows since when; nothing was changed"),
            TryLockError::Error(cause) => io_error("lock", &path, &cause),
        })?;
        let (path, alive) = lock_file(instance, ALIVE)?;
        alive.lock().map_err(|cause| io_error("lock", &path, &cause))?;
        Ok(Self { _files: [lock, alive] })
    }
}

const NAME: &str = "journal.json";

/// Observers test this second file, so that they never make a run fail to take its lock.
const ALIVE: &str = "run.alive";

pub(super) fn folder(instance: &Instance) -> PathBuf {
    instance.root.join("run")
}

fn lock_file(instance: &Instance, name: &str) -> Result<(PathBuf, File)> {
    let path = instance.keys_dir()?.join(name);
    let file = OpenOptions::new().create(true).append(true).mode(0o600).open(&path);
    let file = file.map_err(|cause| io_error("lock", &path, &cause))?;
    Ok((path, file))
}
