//! What is kept of releases between statements. A release never changes, so nothing here is ever stale.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use bytes::Bytes;
use engine::publish;
use engine::visibility::AuthorityLimit;
use ledger::disk::Machine;
use publication::scan::ReleaseFiles;
use reference::Geography;

use super::Listed;
use crate::error::Result;

/// 200 MB: the size of the packed months that are cached. A national year of all products takes about as much.
const PACKED_MOST: usize = 200_000_000;

/// The cache of released tables.
#[derive(Debug, Default)]
pub struct Tables {
    /// By folder and digest.
    files: Mutex<BTreeMap<(PathBuf, String), Arc<ReleaseFiles>>>,
    /// By coverage.
    limits: Mutex<BTreeMap<Vec<String>, Arc<AuthorityLimit>>>,
    /// Months of tables by their versions, the last used first.
    packed: Mutex<Vec<(String, Bytes)>>,
}

impl Tables {
    /// The manifest and the headers of a release.
    pub(super) fn files(&self, release: &Listed) -> Result<Arc<ReleaseFiles>> {
        let key = (release.folder.clone(), release.digest.clone());
        if let Some(known) = locked(&self.files).get(&key) {
            return Ok(Arc::clone(known));
        }
        let manifest = publish::read_manifest(&Machine, &release.folder, &release.digest)?;
        let files = Arc::new(ReleaseFiles::open(&release.folder, manifest)?);
        Ok(Arc::clone(locked(&self.files).entry(key).or_insert(files)))
    }

    pub(super) fn limit(&self, geography: &Geography, coverage: &[String]) -> Arc<AuthorityLimit> {
        let new = || Arc::new(AuthorityLimit::new(geography, coverage));
        Arc::clone(locked(&self.limits).entry(coverage.to_vec()).or_insert_with(new))
    }

    /// The rows of a version, packed now unless they are cached.
    pub(super) fn packed(
        &self,
        version: &str,
        pack: impl FnOnce() -> Result<Bytes>,
    ) -> Result<Bytes> {
        let known = locked(&self.packed)
            .iter()
            .find(|(own, _)| own == version)
            .map(|(_, rows)| rows.clone());
        // Two callers may pack the same rows at once, so that neither waits for the other.
        let rows = known.map_or_else(pack, Ok)?;
        let (mut all, mut bytes) = (locked(&self.packed), rows.len());
        all.retain(|(own, _)| own != version);
        all.retain(|(_, other)| {
            bytes += other.len();
            bytes <= PACKED_MOST
        });
        all.insert(0, (version.to_owned(), rows.clone()));
        Ok(rows)
    }
}

fn locked<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_month_is_packed_once_and_let_go_when_there_are_others() {
        let (tables, mut packed) = (Tables::default(), Vec::new());
        let half = Bytes::from(vec![0; PACKED_MOST / 2]);
        for version in ["a", "b", "a", "c", "a", "b"] {
            let rows = tables.packed(version, || {
                packed.push(version);
                Ok(half.clone())
            });
            rows.unwrap();
        }
        assert_eq!(packed, ["a", "b", "c", "b"]);
    }
}
