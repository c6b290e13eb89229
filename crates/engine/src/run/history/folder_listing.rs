//! The names in a large folder, which is listed again only after it has changed.

use std::collections::HashSet;
use std::ffi::OsString;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, PoisonError};
use std::time::{Duration, Instant};

/// Two changes in quick succession can leave the same time on a folder. So a listing is kept only if it was made this long
/// after that time was first seen; the coarsest file systems count in two seconds.
const SETTLED: Duration = Duration::from_secs(2);

pub(crate) type Names = Arc<HashSet<OsString>>;

#[derive(PartialEq)]
struct FolderState {
    path: PathBuf,
    /// The second of its last change, which no program can set.
    changed: Option<i64>,
}

struct Listing {
    state: FolderState,
    first_seen: Instant,
    names: Option<Names>,
}

/// The names in a folder; none if it cannot be read.
pub(crate) fn names_in(folder: &Path) -> Names {
    static LAST: Mutex<Option<Listing>> = Mutex::new(None);
    let changed = folder.metadata().ok().map(|it| it.ctime());
    let mut last = LAST.lock().unwrap_or_else(PoisonError::into_inner);
    names_at(&mut last, FolderState { path: folder.to_owned(), changed }, Instant::now())
}

fn names_at(last: &mut Option<Listing>, state: FolderState, now: Instant) -> Names {
    last.take_if(|it| it.state != state);
    let listing = last.get_or_insert(Listing { state, first_seen: now, names: None });
    if let Some(names) = &listing.names {
        return Arc::clone(names);
    }
    let entries = std::fs::read_dir(&listing.state.path).into_iter().flatten().flatten();
    let names: Names = Arc::new(entries.map(|entry| entry.file_name()).collect());
    listing.names = (now - listing.first_seen > SETTLED).then(|| Arc::clone(&names));
    names
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_change_within_the_same_second_is_seen_and_a_settled_folder_is_listed_once() {
        let (folder, mut last, begun) = (tempfile::TempDir::new().unwrap(), None, Instant::now());
        let mut names = |changed: i64, seconds: u64| {
            let state = FolderState { path: folder.path().to_owned(), changed: Some(changed) };
            names_at(&mut last, state, begun + Duration::from_secs(seconds))
        };
        assert!(names(0, 0).is_empty());
        std::fs::create_dir(folder.path().join("answer")).unwrap();
        assert_eq!(names(0, 0).len(), 1);
        assert!(Arc::ptr_eq(&names(0, 3), &names(0, 4)));
        std::fs::remove_dir(folder.path().join("answer")).unwrap();
        assert!(names(5, 5).is_empty());
    }
}
