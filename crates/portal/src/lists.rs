//! The lists and territories that a partner's users saved: one file for each partner, in the folder `saved-lists`.
//!
//! A list holds names alone. They are looked up with the reader's rights whenever it is used.

use std::path::PathBuf;
use std::{fs, io};

use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use vault::instance::{Instance, write_new};

const FOLDER: &str = "saved-lists";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SavedList {
    pub name: String,
    /// Codes or names, as the explorer takes them.
    pub members: Vec<String>,
    /// Whether its members are added up.
    pub is_territory: bool,
}

fn file_of(instance: &Instance, partner: &str) -> PathBuf {
    instance.root.join(FOLDER).join(format!("{}.json", blake3::hash(partner.as_bytes())))
}

impl SavedList {
    pub fn all(instance: &Instance, partner: &str) -> Result<Vec<Self>> {
        let path = file_of(instance, partner);
        match fs::read(&path).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => Ok(Vec::new()),
            read => read.map_err(|cause| io_error("read", &path, &cause)),
        }
    }

    /// Replaces all lists of a partner, whole or not at all.
    pub fn store(instance: &Instance, partner: &str, lists: &[Self]) -> Result<()> {
        let (folder, path) = (instance.root.join(FOLDER), file_of(instance, partner));
        fs::create_dir_all(&folder).map_err(|cause| io_error("create", &folder, &cause))?;
        let draft = folder.join(format!("{}.new", vault::keys::random_name()?));
        write_new(
            &draft,
            &serde_json::to_string(lists).map_err(|cause| Error::fault_from(Code::F20, cause))?,
        )?;
        fs::rename(&draft, &path).map_err(|cause| io_error("write", &path, &cause))
    }

    pub fn is_called(&self, name: &str) -> bool {
        self.name.to_lowercase() == name.to_lowercase()
    }
}
