//! The machine's own file system.

use std::fs::{self, DirBuilder, File, OpenOptions, TryLockError};
use std::io::{self, Write};
use std::os::unix::fs::{DirBuilderExt, OpenOptionsExt};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use rustix::fs::{FallocateFlags, fallocate, fstatvfs};
use rustix::io::Errno;

use super::{Disk, Lock, Patience};

/// For its owner alone: a file, and a folder.
const FILE: u32 = 0o600;
const FOLDER: u32 = 0o700;

/// Files as the operating system keeps them.
#[derive(Clone, Copy, Debug, Default)]
pub struct Machine;

impl Disk for Machine {
    fn read(&self, path: &Path) -> io::Result<Vec<u8>> {
        fs::read(path)
    }

    fn link(&self, file: &Path, name: &Path) -> io::Result<()> {
        fs::hard_link(file, name)
    }

    fn list(&self, folder: &Path) -> io::Result<Vec<PathBuf>> {
        let entries = fs::read_dir(here(folder))?;
        let mut paths = entries.map(|it| Ok(it?.path())).collect::<io::Result<Vec<_>>>()?;
        paths.sort();
        Ok(paths)
    }

    fn create_folder(&self, folder: &Path) -> io::Result<()> {
        DirBuilder::new().mode(FOLDER).create(folder)
    }

    fn write(&self, path: &Path, bytes: &[u8]) -> io::Result<()> {
        let mut options = OpenOptions::new();
        options.create(true).write(true).truncate(true).mode(FILE).open(path)?.write_all(bytes)
    }

    fn append(&self, path: &Path, bytes: &[u8]) -> io::Result<()> {
        let mut options = OpenOptions::new();
        options.create(true).append(true).mode(FILE).open(path)?.write_all(bytes)
    }

    fn reserve(&self, path: &Path, bytes: u64) -> io::Result<()> {
        let file = OpenOptions::new().create(true).append(true).mode(FILE).open(path)?;
        let length = file.metadata()?.len();
        // Cutting a file to its own length frees the blocks behind its end.
        file.set_len(length)?;
        if bytes == 0 {
            return Ok(());
        }
        match fallocate(&file, FallocateFlags::KEEP_SIZE, length, bytes) {
            // Some network file systems set nothing aside, and can only say what is free now.
            Err(Errno::OPNOTSUPP) => {
                let space = fstatvfs(&file)?;
                let free = space.f_bavail.saturating_mul(space.f_frsize);
                if free < bytes { Err(Errno::NOSPC.into()) } else { Ok(()) }
            }
            reserved => Ok(reserved?),
        }
    }

    fn sync(&self, path: &Path) -> io::Result<()> {
        File::open(here(path))?.sync_all()
    }

    fn rename(&self, from: &Path, to: &Path) -> io::Result<()> {
        fs::rename(from, to)
    }

    fn set_modified(&self, path: &Path, at: SystemTime) -> io::Result<()> {
        File::open(here(path))?.set_modified(at)
    }

    fn remove_folder(&self, folder: &Path) -> io::Result<()> {
        fs::remove_dir_all(folder)
    }

    fn lock(&self, path: &Path, patience: Patience) -> io::Result<Option<Lock>> {
        let file = OpenOptions::new().create(true).append(true).mode(FILE).open(path)?;
        if patience == Patience::Endless {
            file.lock()?;
            return Ok(Some(Box::new(file)));
        }
        match file.try_lock() {
            Ok(()) => Ok(Some(Box::new(file))),
            Err(TryLockError::WouldBlock) => Ok(None),
            Err(TryLockError::Error(cause)) => Err(cause),
        }
    }
}

/// The folder of a bare file name.
fn here(path: &Path) -> &Path {
    if path.as_os_str().is_empty() { Path::new(".") } else { path }
}
