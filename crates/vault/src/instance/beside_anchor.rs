//! Lists in the key folder of what a restored backup must not undo. Like the anchor, they outlive the data folder.

use std::fs;
use std::io::ErrorKind;

use error::{Code, Error, Result, io_error};
use serde::Serialize;
use serde::de::DeserializeOwned;
use support::replace_file;

use super::Instance;

impl Instance {
    /// Reads such a list; it is empty until it is first written.
    ///
    /// # Errors
    /// A fault when it is damaged or cannot be read.
    #[doc(hidden)]
    pub fn read_beside_anchor<T: DeserializeOwned>(&self, name: &str) -> Result<Vec<T>> {
        let path = self.keys_dir()?.join(name);
        let text = match fs::read(&path) {
            Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(Vec::new()),
            text => text.map_err(|cause| io_error("read", &path, &cause))?,
        };
        serde_json::from_slice(&text).map_err(|cause| {
            Error::fault(Code::F03, format!("a list in the key folder is damaged: {cause}"))
                .at(path.display())
                .remedy("delete it and make a new backup; after a restore, repeat by hand what it listed")
        })
    }

    /// Replaces such a list, durably. The caller holds a lock that keeps other writers of it out.
    ///
    /// # Errors
    /// A fault when it cannot be written.
    #[doc(hidden)]
    pub fn write_beside_anchor<T: Serialize>(&self, name: &str, list: &[T]) -> Result<()> {
        let json = serde_json::to_vec(list).map_err(|cause| Error::fault_from(Code::F20, cause))?;
        self.replace_beside_anchor(name, &[&json])
    }

    /// The same of a file that consists of these parts.
    pub(crate) fn replace_beside_anchor(&self, name: &str, parts: &[&[u8]]) -> Result<()> {
        let path = self.keys_dir()?.join(name);
        replace_file(&path, parts.concat()).map_err(|cause| io_error("write", &path, &cause))
    }
}
