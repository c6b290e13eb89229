//! The lists and territories that a partner's users saved: one file for each partner, in the folder `saved-lists`.
//!
//! A list holds kinds and codes alone. They are looked up with the reader's rights whenever it is used.

use std::path::PathBuf;
use std::{fs, io};

use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use vault::instance::write_new;

use crate::visible::visible;
use crate::visit::Visit;

const FOLDER: &str = "saved-lists";

#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct SavedList {
    pub name: String,
    /// References such as `zone:Mall`; a list of an earlier version has typed texts.
    pub members: Vec<String>,
    /// Whether its members are added up.
    pub is_territory: bool,
}

/// The operator's staff have no partner, and share one file.
fn file_of(visit: &Visit) -> PathBuf {
    let partner = visit.login.as_ref().and_then(|login| login.user.partner.as_ref());
    let name = blake3::hash(partner.map_or("", access::Name::as_str).as_bytes());
    folder_of(visit).join(format!("{name}.json"))
}

fn folder_of(visit: &Visit) -> PathBuf {
    visit.portal.service.run().instance.root.join(FOLDER)
}

impl SavedList {
    pub fn all(visit: &Visit) -> Result<Vec<Self>> {
        let path = file_of(visit);
        let mut lists: Vec<Self> =
            match fs::read(&path).and_then(|bytes| Ok(serde_json::from_slice(&bytes)?)) {
                Err(cause) if cause.kind() == io::ErrorKind::NotFound => Vec::new(),
                read => read.map_err(|cause| io_error("read", &path, &cause))?,
            };
        for list in &mut lists {
            list.name = visible(&list.name);
        }
        Ok(lists)
    }

    /// Replaces all lists of a partner, whole or not at all.
    pub fn store(visit: &Visit, lists: &[Self]) -> Result<()> {
        let (folder, path) = (folder_of(visit), file_of(visit));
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
