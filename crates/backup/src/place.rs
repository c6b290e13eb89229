//! Where backups and restored folders may go.

use std::fs::{self, File};
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use vault::instance::Instance;

/// `path` without links; its parent must exist.
pub fn resolved(path: &Path) -> Result<PathBuf> {
    let resolve = || {
        let path = std::path::absolute(path)?;
        match (path.exists(), path.parent().zip(path.file_name())) {
            (false, Some((parent, name))) => Ok(parent.canonicalize()?.join(name)),
            _ => path.canonicalize(),
        }
    };
    resolve().map_err(|cause| io_error("find the folder of", path, &cause))
}

/// Resolves the destination of a backup, which must not be lost with what it saves.
pub fn outside(instance: &Instance, path: &Path) -> Result<PathBuf> {
    let path = resolved(path)?;
    if path.starts_with(&instance.root) || path.starts_with(resolved(&instance.keys_dir()?)?) {
        return Err(Error::input(Code::B01, "the destination is inside the instance")
            .at(path.display())
            .allowed("a place outside the data folder and the key folder"));
    }
    Ok(path)
}

/// The paths in a folder, ascending; none when it is not there.
pub fn list(folder: &Path) -> Result<Vec<PathBuf>> {
    let listed = fs::read_dir(folder).and_then(|it| it.map(|it| Ok(it?.path())).collect());
    let mut paths: Vec<PathBuf> = match listed {
        Err(cause) if cause.kind() == ErrorKind::NotFound => Vec::new(),
        listed => listed.map_err(|cause| io_error("list", folder, &cause))?,
    };
    paths.sort();
    Ok(paths)
}

/// Makes the names in a folder durable.
pub fn sync(folder: &Path) -> Result<()> {
    let synced = File::open(folder).and_then(|it| it.sync_all());
    synced.map_err(|cause| io_error("make durable", folder, &cause))
}

/// Gives a file or folder another name, durably.
pub fn rename(from: &Path, to: &Path) -> Result<()> {
    fs::rename(from, to).map_err(|cause| io_error("rename", from, &cause))?;
    to.parent().map_or(Ok(()), sync)
}

/// Removes a file, or a folder with its content.
pub fn remove(path: &Path) -> Result<()> {
    let removed = if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) };
    removed.map_err(|cause| io_error("remove", path, &cause))
}

/// Claims a folder until the result is dropped, so that two commands do not fill it at once.
pub fn claim(folder: &Path) -> Result<File> {
    let file = File::open(folder).map_err(|cause| io_error("open", folder, &cause))?;
    match file.try_lock() {
        Err(fs::TryLockError::WouldBlock) => {
            Err(Error::input(Code::B01, "another command is writing to this folder")
                .at(folder.display()))
        }
        // Some network file systems cannot lock a folder.
        _ => Ok(file),
    }
}
