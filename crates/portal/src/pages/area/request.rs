//! Requests for areas: a file each in the folder `areas`. A partner's new request replaces its earlier one of that name.

use std::fs;

use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use support::replace_file;
use vault::instance::{Instance, listed};

use super::{Drawing, Fitted};

const FOLDER: &str = "areas";

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum State {
    Waiting,
    Approved,
    Declined,
}

#[derive(Debug, Serialize, Deserialize)]
pub struct Request {
    pub partner: String,
    pub user: String,
    /// When, in RFC 3339.
    pub sent: String,
    /// Whether it is for its partner alone, and so in no release.
    pub is_private: bool,
    pub drawing: Drawing,
    /// What the partner was shown.
    pub zone: Fitted,
    pub state: State,
    /// That of the officer who decided.
    pub reason: String,
}

impl Request {
    /// All requests, the oldest first.
    ///
    /// # Errors
    /// A fault when one cannot be read.
    pub fn all(instance: &Instance) -> Result<Vec<Self>> {
        let folder = instance.root.join(FOLDER);
        let mut paths = if folder.exists() { listed(&folder)? } else { Vec::new() };
        paths.retain(|it| it.extension().is_some_and(|it| it == "json"));
        let mut all: Vec<Self> = Vec::new();
        for path in paths {
            let read = fs::read(&path).and_then(|it| Ok(serde_json::from_slice(&it)?));
            all.push(read.map_err(|cause| io_error("read", &path, &cause))?);
        }
        all.sort_by(|one, other| one.sent.cmp(&other.sent));
        Ok(all)
    }

    /// Differs whenever anything in it does.
    pub fn digest(&self) -> String {
        blake3::hash(format!("{self:?}").as_bytes()).to_hex().to_string()
    }

    /// Writes it whole, or not at all.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    pub fn store(&self, instance: &Instance) -> Result<()> {
        let folder = instance.root.join(FOLDER);
        fs::create_dir_all(&folder).map_err(|cause| io_error("create", &folder, &cause))?;
        let name = blake3::hash(format!("{}\n{}", self.partner, self.zone.name).as_bytes());
        let path = folder.join(format!("{name}.json"));
        let text =
            serde_json::to_string(self).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }
}
