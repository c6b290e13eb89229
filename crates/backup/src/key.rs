//! Backup keys: age identities in the key folder, one for each month and one for everything else.
//!
//! A month has a key of its own, and not its pseudonym key, because its rows outlive that key and still need backups.
//! `vault::keys::life` destroys both together; the next backup makes a new backup key.

use std::fs;
use std::io::{ErrorKind, Write};
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use tempfile::NamedTempFile;
use zeroize::Zeroizing;

use crate::age::Identity;
use crate::place::sync;

/// The key of everything but the months.
pub const MAIN: &str = "backup.key";

/// Where that key is.
pub fn main(folder: &Path) -> PathBuf {
    folder.join(MAIN)
}

/// The key at `path`, if there is one.
pub fn read(path: &Path) -> Result<Option<Identity>> {
    let bytes = match fs::read(path) {
        Err(cause) if cause.kind() == ErrorKind::NotFound => return Ok(None),
        read => Zeroizing::new(read.map_err(|cause| io_error("read a key", path, &cause))?),
    };
    str::from_utf8(&bytes).ok().and_then(Identity::parse).map(Some).ok_or_else(|| damaged(path))
}

/// The key at `path`, made when it is not there; durable before it is used.
pub fn read_or_make(path: &Path) -> Result<Identity> {
    if !path.exists() {
        put(path, Identity::generate().line().as_bytes())?;
    }
    read(path)?.ok_or_else(|| damaged(path))
}

/// Creates a file of the key folder, whole and durable; a file that another process created first stays.
pub fn put(path: &Path, bytes: &[u8]) -> Result<()> {
    let folder = path.parent().unwrap_or(path);
    let write = || {
        let mut draft = NamedTempFile::new_in(folder)?;
        draft.write_all(bytes)?;
        draft.as_file().sync_all()?;
        match draft.persist_noclobber(path) {
            Err(cause) if cause.error.kind() != ErrorKind::AlreadyExists => Err(cause.error),
            _ => Ok(()),
        }
    };
    write().map_err(|cause| io_error("write a key", path, &cause))?;
    sync(folder)
}

fn damaged(path: &Path) -> Error {
    Error::fault(Code::F19, "the backup key is damaged")
        .at(path.display())
        .allowed("one line that begins with AGE-SECRET-KEY-1")
        .remedy("take it from the backup of the keys, or remove it: only earlier backups need it")
}
