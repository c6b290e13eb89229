//! One ingest at a time, and no file removed while somebody counts: advisory locks that die with their process.
//!
//! The lock files are stored with the keys, so that a user who can only read the data folder cannot hold them.

use std::fs::{File, OpenOptions, TryLockError};
use std::os::unix::fs::OpenOptionsExt;
use std::path::PathBuf;

use crate::instance::{Instance, private_folder};
use error::Code;
use error::{Error, Result, io_error};

/// The right to change the vault, until dropped.
pub struct VaultLock {
    file: File,
}

impl Drop for VaultLock {
    fn drop(&mut self) {
        // Closing is not enough: a child process that another thread is starting shares the file for a moment.
        drop(self.file.unlock());
    }
}

impl VaultLock {
    /// Takes the lock.
    ///
    /// # Errors
    /// `I43` when another ingest holds it; a fault when the vault cannot be written.
    pub fn take(instance: &Instance) -> Result<Self> {
        private_folder(&instance.vault_dir())?;
        let (path, file) = opened(instance, "vault.lock")?;
        match file.try_lock() {
            Ok(()) => Ok(Self { file }),
            Err(TryLockError::WouldBlock) => {
                Err(Error::input(Code::I43, "another load is running on this instance")
                    .at(instance.root.display())
                    .remedy("wait until it has finished, then run again"))
            }
            Err(TryLockError::Error(cause)) => Err(io_error("lock the vault", &path, &cause)),
        }
    }
}

/// The right to read every file that a manifest of the vault names, until dropped, whatever the next manifest says.
pub struct Reading {
    _file: File,
}

impl Reading {
    /// Begins to read; waits while files are being removed.
    ///
    /// # Errors
    /// A fault when the lock cannot be taken.
    pub fn begin(instance: &Instance) -> Result<Self> {
        let (path, file) = opened(instance, READING)?;
        file.lock_shared().map_err(|cause| io_error("lock the vault", &path, &cause))?;
        Ok(Self { _file: file })
    }
}

/// What happens to obsolete files while somebody reads them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhileRead {
    /// They are removed once nobody reads.
    Wait,
    /// They stay until the next time.
    Leave,
}

/// Does `remove` while nobody reads the vault, or leaves it.
///
/// # Errors
/// A fault when the lock cannot be taken; any error of `remove`.
pub fn unread(
    instance: &Instance,
    when: WhileRead,
    remove: impl FnOnce() -> Result<()>,
) -> Result<()> {
    let (path, file) = opened(instance, READING)?;
    let failed = |cause| io_error("lock the vault", &path, &cause);
    match (when, file.try_lock()) {
        (_, Ok(())) => {}
        (WhileRead::Leave, Err(TryLockError::WouldBlock)) => return Ok(()),
        (WhileRead::Wait, Err(TryLockError::WouldBlock)) => file.lock().map_err(failed)?,
        (_, Err(TryLockError::Error(cause))) => return Err(failed(cause)),
    }
    remove()
}

/// Shared by readers, and held exclusively while files are removed.
const READING: &str = "vault.reading";

fn opened(instance: &Instance, name: &str) -> Result<(PathBuf, File)> {
    let path = instance.keys_dir()?.join(name);
    let file = OpenOptions::new().create(true).append(true).mode(0o600).open(&path);
    let file = file.map_err(|cause| io_error("lock the vault", &path, &cause))?;
    Ok((path, file))
}

#[cfg(test)]
mod tests {
    use std::sync::Mutex;
    use std::sync::mpsc::channel;

    use super::*;

    #[test]
    fn nothing_is_removed_under_whoever_reads() {
        let root = tempfile::tempdir().unwrap();
        let mut instance = Instance::init(&root.path().join("data")).unwrap();
        instance.config.keys_dir = root.path().join("keys");
        let done = Mutex::new(Vec::new());
        let note = |what: &'static str| {
            done.lock().unwrap().push(what);
            Ok(())
        };
        let reading = [(); 2].map(|()| Reading::begin(&instance).unwrap());
        unread(&instance, WhileRead::Leave, || note("left")).unwrap();
        let (begun, begins) = channel();
        std::thread::scope(|scope| {
            scope.spawn(|| {
                begun.send(()).unwrap();
                unread(&instance, WhileRead::Wait, || note("removed")).unwrap();
            });
            begins.recv().unwrap();
            note("read").unwrap();
            drop(reading);
        });
        unread(&instance, WhileRead::Leave, || note("swept")).unwrap();
        assert_eq!(*done.lock().unwrap(), ["read", "removed", "swept"]);
    }
}
