//! File permissions of an instance: only the operator may read it.
//!
//! Everything created here is private to the operator. A folder that was copied or created otherwise may be accessible
//! to others: every command warns about it, and `quorate doctor --mend` corrects it.

use std::fs::{self, DirBuilder, Metadata, Permissions};
use std::io;
use std::os::unix::fs::{DirBuilderExt, PermissionsExt};
use std::path::{Path, PathBuf};

use super::Instance;
use error::{Result, io_error};

/// Permissions of everybody but the owner.
const OTHERS: u32 = 0o077;

/// Makes a folder, and those above it, that its owner alone may enter; one that is there stays as it is.
///
/// # Errors
/// A fault when it cannot be made.
pub fn private_folder(folder: &Path) -> Result<()> {
    let made = DirBuilder::new().recursive(true).mode(0o700).create(folder);
    made.map_err(|cause| io_error("create", folder, &cause))
}

impl Instance {
    /// The parts of this instance that other users of the machine may read or enter: the folder's entries, and the keys
    /// folder.
    ///
    /// # Errors
    /// A fault when it cannot be looked at.
    pub fn open_to_others(&self) -> Result<Vec<PathBuf>> {
        let looked = || -> io::Result<Vec<PathBuf>> {
            let keys = &self.config.keys_dir;
            let keys = Some(keys.clone()).filter(|it| it.exists());
            let mut found = Vec::new();
            // Nobody can enter a closed folder, whatever the permissions of its contents.
            if is_open(&fs::metadata(&self.root)?) {
                for entry in fs::read_dir(&self.root)? {
                    found.push(entry?.path());
                }
            }
            found.extend(keys);
            found.sort();
            let open = found.into_iter().map(|it| Ok((is_open(&fs::metadata(&it)?), it)));
            let open = open.filter(|it: &io::Result<_>| it.as_ref().map_or(true, |it| it.0));
            open.map(|it| it.map(|it| it.1)).collect()
        };
        looked().map_err(|cause| io_error("read the permissions of", &self.root, &cause))
    }

    /// Removes others' permissions from everything that [`Self::open_to_others`] names, and from all that is in it.
    ///
    /// # Errors
    /// A fault when permissions cannot be changed, for example on somebody else's files.
    pub fn close_to_others(&self) -> Result<Vec<PathBuf>> {
        let open = self.open_to_others()?;
        let mut left = open.clone();
        while let Some(path) = left.pop() {
            let mut close = || {
                let of = fs::metadata(&path)?;
                if is_open(&of) {
                    let rights = of.permissions().mode() & !OTHERS;
                    fs::set_permissions(&path, Permissions::from_mode(rights))?;
                }
                if of.is_dir() {
                    for entry in fs::read_dir(&path)? {
                        let entry = entry?;
                        // The target of a link may belong to anybody.
                        if !entry.file_type()?.is_symlink() {
                            left.push(entry.path());
                        }
                    }
                }
                io::Result::Ok(())
            };
            close()
                .map_err(|cause| io_error("remove other users' permissions from", &path, &cause))?;
        }
        Ok(open)
    }
}

fn is_open(of: &Metadata) -> bool {
    of.permissions().mode() & OTHERS != 0
}

#[cfg(test)]
mod tests {
    use tempfile::TempDir;

    use super::*;

    fn loosen(folder: &Path) {
        for entry in fs::read_dir(folder).unwrap() {
            let path = entry.unwrap().path();
            let rights = if path.is_dir() { 0o755 } else { 0o644 };
            fs::set_permissions(&path, Permissions::from_mode(rights)).unwrap();
            if path.is_dir() {
                loosen(&path);
            }
        }
    }

    #[test]
    fn what_others_may_read_is_named_and_closed_down_to_the_last_file() {
        let root = TempDir::new().unwrap();
        let data = root.path().join("data");
        fs::create_dir(&data).unwrap();
        let instance = Instance::init(&data).unwrap();
        fs::write(instance.vault_dir().join("manifest.json"), "{}").unwrap();
        // A folder of the operator's own: only its parts are ours.
        fs::set_permissions(&data, Permissions::from_mode(0o755)).unwrap();
        assert!(instance.open_to_others().unwrap().is_empty());
        loosen(&data);
        let open = instance.open_to_others().unwrap();
        assert!(open.contains(&instance.vault_dir()) && open.len() == 9, "{open:?}");
        assert_eq!(instance.close_to_others().unwrap(), open);
        assert!(instance.open_to_others().unwrap().is_empty());
        let stored = fs::metadata(instance.vault_dir().join("manifest.json")).unwrap();
        assert_eq!(stored.permissions().mode() & 0o777, 0o600);
    }
}
