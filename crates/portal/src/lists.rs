//! The lists and territories that a partner's users saved: one file for each partner, in the folder `saved-lists`.
//!
//! A list holds kinds and codes alone. They are looked up with the reader's rights whenever it is used.

use std::path::PathBuf;
use std::{fs, io};

use error::{Code, Error, Result, io_error};
use serde::{Deserialize, Serialize};
use support::replace_file;

use crate::page_request::PageRequest;
use crate::visible::visible;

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
fn file_of(page_request: &PageRequest) -> PathBuf {
    let partner = page_request.login.as_ref().and_then(|login| login.user.partner.as_ref());
    let name = blake3::hash(partner.map_or("", access::Name::as_str).as_bytes());
    folder_of(page_request).join(format!("{name}.json"))
}

fn folder_of(page_request: &PageRequest) -> PathBuf {
    page_request.portal.service.run().instance.root.join(FOLDER)
}

impl SavedList {
    pub fn all(page_request: &PageRequest) -> Result<Vec<Self>> {
        let path = file_of(page_request);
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
    pub fn store(page_request: &PageRequest, lists: &[Self]) -> Result<()> {
        let (folder, path) = (folder_of(page_request), file_of(page_request));
        fs::create_dir_all(&folder).map_err(|cause| io_error("create", &folder, &cause))?;
        let text =
            serde_json::to_string(lists).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        replace_file(&path, text).map_err(|cause| io_error("write", &path, &cause))
    }

    pub fn is_called(&self, name: &str) -> bool {
        self.name.to_lowercase() == name.to_lowercase()
    }
}
