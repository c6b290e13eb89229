//! Integrity of vault files: each file's digest is verified once per process.
//!
//! A file never changes, so a verified one is recognised by its inode, length and time. The check runs before anything
//! is counted or charged: a flipped bit causes a fault that costs no budget, and never a different number.

use std::collections::BTreeSet;
use std::fs::File;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};

use super::manifest::{Stored, damaged};
use error::{Result, io_error};

/// Path, inode, length and time of change of a file that was verified.
type Known = (PathBuf, u64, u64, (i64, i64));

static WHOLE: Mutex<BTreeSet<Known>> = Mutex::new(BTreeSet::new());

/// Refuses a file whose digest differs from the stored one.
///
/// # Errors
/// `F10` in that case; a fault when it cannot be read.
pub fn check(path: &Path, stored: &Stored) -> Result<()> {
    let failed = |cause: std::io::Error| io_error("read", path, &cause);
    let is = path.metadata().map_err(failed)?;
    let known = (path.to_owned(), is.ino(), is.len(), (is.mtime(), is.mtime_nsec()));
    if WHOLE.lock().unwrap_or_else(PoisonError::into_inner).contains(&known) {
        return Ok(());
    }
    if !is_as_stored(path, stored)? {
        return Err(damaged(path, "a file differs from what was stored"));
    }
    WHOLE.lock().unwrap_or_else(PoisonError::into_inner).insert(known);
    Ok(())
}

/// Whether a file has the stored digest now, whatever was verified before.
///
/// # Errors
/// A fault when it cannot be read.
pub fn is_as_stored(path: &Path, stored: &Stored) -> Result<bool> {
    let mut hasher = blake3::Hasher::new();
    let digest = File::open(path).and_then(|it| Ok(hasher.update_reader(it)?.finalize()));
    Ok(digest.map_err(|cause| io_error("read", path, &cause))?.to_hex().as_str() == stored.hash)
}
