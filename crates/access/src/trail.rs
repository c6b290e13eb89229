//! The audit trail: who logged in, what was charged for whom, and who changed permissions.
//!
//! `DIR/trail/<month>.jsonl`, one JSON object a line, apart from the log of statements; `quorate trail` reads it. A new
//! month is a new file, and a purge removes old ones. No line has a statement, a value of one, a password, a token or
//! an unknown user name: whatever a stranger types may be a secret or somebody's id. What changes accounts is noted
//! before it is done, so there is no change without a line. Source: governance §6.
//!
//! It is a file and no table, so that logins do not wait for a database.

mod logins;
mod rules;

use std::fs::{self, DirBuilder, OpenOptions};
use std::io::{self, Write};
use std::net::IpAddr;
use std::os::unix::fs::{DirBuilderExt, MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::sync::{Mutex, MutexGuard, PoisonError};

use error::Code;
use jiff::Timestamp;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::error::{AccessError, Result};
use logins::Minute;
use rules::Rules;

/// The folder in the instance's.
const FOLDER: &str = "trail";

/// What happened.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Happened {
    /// Somebody logged in.
    LoginAccepted,
    /// Somebody did not get in.
    LoginRefused,
    /// People were charged for what a user asked.
    Charged,
    /// A question failed after it may have been charged.
    QuestionFailed,
    /// A user was added.
    UserAdded,
    /// A user has another password.
    PasswordChanged,
    /// A user may not log in any more.
    UserDisabled,
    /// A user may log in again.
    UserEnabled,
    /// A token was made.
    TokenIssued,
    /// A token lets nobody in any more.
    TokenRevoked,
    /// An officer approved something.
    Approved,
    /// An officer took a release back.
    Withdrawn,
    /// An officer published a held release.
    Published,
    /// A user received a file of a release.
    Downloaded,
    /// The care desk passed on an objection, or asked for a person's code.
    DeskAsked,
    /// A file of the policy, an agreement or the configuration is new.
    RuleAdded,
    /// Such a file has changed.
    RuleChanged,
    /// Such a file is gone.
    RuleRemoved,
}

/// One line of the trail.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Event {
    /// When.
    pub at: Timestamp,
    /// What.
    pub happened: Happened,
    /// The user that it is about; none if the name is unknown.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Where the client was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<IpAddr>,
    /// What it was done to: a release, a token's id, a file with digests of its text.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub what: Option<String>,
    /// The number of the system's user whose program wrote this.
    pub by: u32,
    /// How often more in the same minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub more: Option<u64>,
}

/// What happened to rights, beyond what [`Happened`] names.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum RightsEvent {
    /// Everything, or a partner, was frozen.
    Frozen,
    /// Two officers lifted a freeze.
    Thawed,
    /// An officer's appointment ended.
    OfficerRemoved,
    /// A correction replaced a release.
    Superseded,
    /// The data folder was restored.
    Restored,
}

impl RightsEvent {
    const fn word(self) -> &'static str {
        match self {
            Self::Frozen => "frozen",
            Self::Thawed => "thawed",
            Self::OfficerRemoved => "officer_removed",
            Self::Superseded => "superseded",
            Self::Restored => "restored",
        }
    }
}

/// Any line of the trail: the fields of an [`Event`], with what happened as a word.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct TrailLine {
    /// When.
    pub at: Timestamp,
    /// The word of a [`Happened`] or a [`RightsEvent`].
    pub happened: String,
    /// The user that it is about.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub user: Option<String>,
    /// Where the client was.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub from: Option<IpAddr>,
    /// What it was done to.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub what: Option<String>,
    /// The number of the system's user whose program wrote this.
    pub by: u32,
    /// How often more in the same minute.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub more: Option<u64>,
}

/// Writes and reads the trail of one instance; shared among threads and processes.
#[derive(Debug)]
pub struct Trail {
    dir: PathBuf,
    folder: PathBuf,
    by: u32,
    now: fn() -> Timestamp,
    minute: Mutex<Minute>,
    rules: Mutex<Rules>,
}

impl Trail {
    /// The trail of the instance at `dir`; writes nothing yet.
    #[must_use]
    pub fn of(dir: &Path) -> Self {
        Self {
            dir: dir.to_owned(),
            folder: dir.join(FOLDER),
            by: system_user(),
            now: Timestamp::now,
            minute: Mutex::default(),
            rules: Mutex::default(),
        }
    }

    /// Notes what happened to a user or a thing, after whatever changed in the rules that it happened under.
    ///
    /// # Errors
    /// A fault when the trail cannot be written.
    pub fn note(
        &self,
        happened: Happened,
        user: Option<&str>,
        from: Option<IpAddr>,
        what: Option<&str>,
    ) -> Result<()> {
        self.look()?;
        let (user, what) = (user.map(str::to_owned), what.map(str::to_owned));
        self.write(&[self.event(happened, user, from, what)])
    }

    /// Notes a change of rights in the same way.
    ///
    /// # Errors
    /// As [`Self::note`].
    #[doc(hidden)]
    pub fn note_right(&self, event: RightsEvent, user: Option<&str>, what: &str) -> Result<()> {
        self.look()?;
        self.write(&[TrailLine {
            at: (self.now)(),
            happened: event.word().to_owned(),
            user: user.map(str::to_owned),
            from: None,
            what: Some(what.to_owned()),
            by: self.by,
            more: None,
        }])
    }

    /// Every event since `since` that [`Happened`] names, the oldest first.
    ///
    /// # Errors
    /// A fault when a file cannot be read.
    pub fn read(&self, since: Timestamp) -> Result<Vec<Event>> {
        Ok(self.parsed::<Event>()?.into_iter().filter(|event| event.at >= since).collect())
    }

    /// Every line since `since`, the oldest first.
    ///
    /// # Errors
    /// As [`Self::read`].
    #[doc(hidden)]
    pub fn lines(&self, since: Timestamp) -> Result<Vec<TrailLine>> {
        Ok(self.parsed::<TrailLine>()?.into_iter().filter(|line| line.at >= since).collect())
    }

    fn parsed<T: DeserializeOwned>(&self) -> Result<Vec<T>> {
        let mut files = match fs::read_dir(&self.folder) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => Vec::new(),
            listed => listed
                .and_then(|it| it.map(|it| Ok(it?.path())).collect::<io::Result<Vec<_>>>())
                .map_err(|cause| AccessError::disk("read the trail", &self.folder, &cause))?,
        };
        files.retain(|it| it.extension().is_some_and(|it| it == "jsonl"));
        files.sort();
        let mut events: Vec<T> = Vec::new();
        for file in files {
            let text = fs::read_to_string(&file)
                .map_err(|cause| AccessError::disk("read the trail", &file, &cause))?;
            // A line that a power failure cut short is not an event.
            events.extend(text.lines().filter_map(|it| serde_json::from_str(it).ok()));
        }
        Ok(events)
    }

    fn event(
        &self,
        happened: Happened,
        user: Option<String>,
        from: Option<IpAddr>,
        what: Option<String>,
    ) -> Event {
        Event { at: (self.now)(), happened, user, from, what, by: self.by, more: None }
    }

    /// Adds lines at once, so that those of several processes never mix.
    fn write(&self, events: &[impl Serialize]) -> Result<()> {
        let mut lines = String::new();
        for event in events {
            let line = serde_json::to_string(event);
            lines += &line.map_err(|it| AccessError::fault(Code::F20, it.to_string()))?;
            lines.push('\n');
        }
        let path = self.folder.join((self.now)().strftime("%Y-%m.jsonl").to_string());
        let write = || {
            DirBuilder::new().recursive(true).mode(0o700).create(&self.folder)?;
            let mut options = OpenOptions::new();
            options.create(true).append(true).mode(0o600).open(&path)?.write_all(lines.as_bytes())
        };
        write().map_err(|cause| AccessError::disk("write the trail", &path, &cause))
    }
}

/// The number of the system's user who runs this program, by the system's own word.
#[must_use]
pub fn system_user() -> u32 {
    fs::metadata("/proc/self").map_or(u32::MAX, |it| it.uid())
}

/// What a thread that stopped left behind is whole: it is changed in one step.
fn lock<T>(of: &Mutex<T>) -> MutexGuard<'_, T> {
    of.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests;
