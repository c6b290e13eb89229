//! The file system, as an argument: the machine's own, or in tests one that fails and loses power.
//!
//! Bytes are durable once their file was synced, names once their folder was. Everything else may be
//! gone, or half there, after a crash.

mod machine;
#[cfg(any(test, feature = "simulated-disk"))]
mod simulated;

use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

pub use machine::Machine;
#[cfg(any(test, feature = "simulated-disk"))]
pub use simulated::{Fault, Power, SimulatedDisk, Trouble, repeat, seeds};

/// Whether to wait for a lock that is held.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Patience {
    /// Not at all.
    None,
    /// Until it is free.
    Endless,
}

/// A lock on a file, held until it is dropped.
pub type Lock = Box<dyn Send>;

/// The steps that a crash can fall between. An error leaves a step undone, half done or done.
///
/// What is made here is its owner's alone: nobody else of the machine may read it, or hold its locks.
pub trait Disk: Send + Sync {
    /// All bytes of a file.
    ///
    /// # Errors
    /// What the file system says; `NotFound` when there is none.
    fn read(&self, path: &Path) -> io::Result<Vec<u8>>;

    /// The paths in a folder, ascending.
    ///
    /// # Errors
    /// What the file system says; `NotFound` when there is none.
    fn list(&self, folder: &Path) -> io::Result<Vec<PathBuf>>;

    /// Creates a folder in one that exists.
    ///
    /// # Errors
    /// What the file system says; `AlreadyExists` when it is there.
    fn create_folder(&self, folder: &Path) -> io::Result<()>;

    /// Creates or replaces a file's bytes: after a crash old, new, or a part of new.
    ///
    /// # Errors
    /// What the file system says.
    fn write(&self, path: &Path, bytes: &[u8]) -> io::Result<()>;

    /// Adds bytes at the end of a file, which is created when it is not there.
    ///
    /// # Errors
    /// What the file system says.
    fn append(&self, path: &Path, bytes: &[u8]) -> io::Result<()>;

    /// Sets space aside for the next `bytes` that are appended to a file, so that a disk which fills meanwhile still takes
    /// them. The file is created when it is not there, and gives back what was set aside before. Its bytes do not change.
    ///
    /// # Errors
    /// What the file system says; `StorageFull` when it has no such space.
    fn reserve(&self, path: &Path, _bytes: u64) -> io::Result<()> {
        self.append(path, &[])
    }

    /// Makes a file's bytes, or a folder's names, durable.
    ///
    /// # Errors
    /// What the file system says; nobody knows then what is durable.
    fn sync(&self, path: &Path) -> io::Result<()>;

    /// Gives a file or folder another name in the same folder; a file of that name is replaced.
    ///
    /// # Errors
    /// What the file system says.
    fn rename(&self, from: &Path, to: &Path) -> io::Result<()>;

    /// Gives a file a second name, under which it takes no further space.
    ///
    /// # Errors
    /// What the file system says; `Unsupported` on a disk without hard links.
    fn link(&self, _file: &Path, _name: &Path) -> io::Result<()> {
        Err(io::ErrorKind::Unsupported.into())
    }

    /// Says when a file or folder was last changed. A disk that keeps no times does nothing.
    ///
    /// # Errors
    /// What the file system says.
    fn set_modified(&self, _path: &Path, _at: SystemTime) -> io::Result<()> {
        Ok(())
    }

    /// Removes a folder and everything in it.
    ///
    /// # Errors
    /// What the file system says.
    fn remove_folder(&self, folder: &Path) -> io::Result<()>;

    /// Takes the lock of a file, which is created when it is not there; `None` when another
    /// process holds it.
    ///
    /// # Errors
    /// What the file system says.
    fn lock(&self, path: &Path, patience: Patience) -> io::Result<Option<Lock>>;
}

/// Why a folder of somebody else's may not be synced.
const BEYOND_US: [ErrorKind; 4] = [
    ErrorKind::PermissionDenied,
    ErrorKind::ReadOnlyFilesystem,
    ErrorKind::Unsupported,
    ErrorKind::InvalidInput,
];

/// Creates a folder and every missing one above it, so that all their names survive.
///
/// Folders that are there are made durable again: a process may have died between creating one and
/// syncing its name.
///
/// # Errors
/// What the file system says.
pub fn durable_folder(disk: &dyn Disk, path: &Path) -> io::Result<()> {
    let Some(above) = path.parent() else { return Ok(()) };
    durable_folder(disk, above)?;
    if disk.list(path).is_err() {
        match disk.create_folder(path) {
            Err(cause) if cause.kind() != ErrorKind::AlreadyExists => return Err(cause),
            _ => {}
        }
    }
    match disk.sync(above) {
        // Made by somebody else long before, on a file system that is not written, or on one that
        // cannot do it: nothing more can be done for the name.
        Err(cause) if BEYOND_US.contains(&cause.kind()) => Ok(()),
        synced => synced,
    }
}

/// What was done, to which file, and why it failed.
pub(crate) type Failure = (&'static str, PathBuf, io::Error);

/// Replaces a file whole: the old or the new one after a crash, the new one after the return.
///
/// # Errors
/// What the file system says, with what was done to which file.
pub(crate) fn replace(disk: &dyn Disk, path: &Path, bytes: &[u8]) -> Result<(), Failure> {
    let temporary = path.with_extension("new");
    disk.write(&temporary, bytes).map_err(|cause| ("write", temporary.clone(), cause))?;
    move_over(disk, &temporary, path)
}

/// The same through an empty `spare` file beside it, for which space was reserved.
///
/// # Errors
/// As [`replace`].
pub(crate) fn replace_through(
    disk: &dyn Disk,
    spare: &Path,
    path: &Path,
    bytes: &[u8],
) -> Result<(), Failure> {
    disk.append(spare, bytes).map_err(|cause| ("write", spare.to_owned(), cause))?;
    move_over(disk, spare, path)
}

fn move_over(disk: &dyn Disk, temporary: &Path, path: &Path) -> Result<(), Failure> {
    let folder = path.parent().unwrap_or(Path::new(""));
    disk.sync(temporary).map_err(|cause| ("make durable", temporary.to_owned(), cause))?;
    disk.rename(temporary, path).map_err(|cause| ("replace", path.to_owned(), cause))?;
    disk.sync(folder).map_err(|cause| ("make durable", folder.to_owned(), cause))
}
