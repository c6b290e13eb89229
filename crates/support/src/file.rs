//! Replaces a file atomically and durably.

use std::ffi::OsString;
use std::fs::{self, File};
use std::io::{self, Write};
use std::os::unix::fs::{MetadataExt, OpenOptionsExt};
use std::path::{Path, PathBuf};

/// Gives a file this content, readable by its owner alone. Its folder must exist.
///
/// A reader, and a restart after a crash, find the old content or the new one. Once this returns, the new one is durable.
/// The content is first written to `.NAME.new` beside the file, so a crash leaves at most one draft, which the next call reuses.
///
/// # Errors
/// What the file system says.
pub fn replace_file(path: &Path, content: impl AsRef<[u8]>) -> io::Result<()> {
    let draft = draft_of(path);
    let mut file = locked(&draft)?;
    file.set_len(0)?;
    file.write_all(content.as_ref())?;
    file.sync_all()?;
    fs::rename(&draft, path)?;
    File::open(path.with_file_name("."))?.sync_all()
}

fn draft_of(path: &Path) -> PathBuf {
    let mut name = OsString::from(".");
    name.push(path.file_name().unwrap_or_default());
    name.push(".new");
    path.with_file_name(name)
}

/// Opens the draft, and waits until no other writer has it.
fn locked(draft: &Path) -> io::Result<File> {
    loop {
        let file =
            File::options().write(true).create(true).truncate(false).mode(0o600).open(draft)?;
        file.lock()?;
        // The writer that held the lock may have renamed this very file into place, and then it must not be touched.
        match fs::metadata(draft) {
            Ok(current) if current.ino() == file.metadata()?.ino() => return Ok(file),
            Err(cause) if cause.kind() != io::ErrorKind::NotFound => return Err(cause),
            _ => {}
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_draft_of_a_crash_is_reused_and_leaves_nothing_behind() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("list.json");
        fs::write(folder.path().join(".list.json.new"), "a long, unfinished text").unwrap();
        replace_file(&path, "short").unwrap();
        assert_eq!(fs::read_to_string(&path).unwrap(), "short");
        assert_eq!(fs::read_dir(folder.path()).unwrap().count(), 1);
    }

    #[test]
    fn concurrent_writers_never_show_a_mixed_or_partial_file() {
        let folder = tempfile::tempdir().unwrap();
        let path = &folder.path().join("shared");
        std::thread::scope(|scope| {
            for writer in 1..=4_u8 {
                scope.spawn(move || {
                    for _ in 0..25 {
                        replace_file(path, vec![writer; 10_000 * usize::from(writer)]).unwrap();
                        let read = fs::read(path).unwrap();
                        assert_eq!(read, vec![read[0]; 10_000 * usize::from(read[0])]);
                    }
                });
            }
        });
        assert_eq!(fs::metadata(path).unwrap().mode() & 0o777, 0o600);
    }
}
