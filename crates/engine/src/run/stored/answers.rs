//! A cache of the manifests of stored answers, each read and checked once: every new question searches all of them.
//! One statement does so several times, so the results of the last searches are remembered too.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use ledger::disk::Machine;
use publication::Manifest;

use super::wanted_rows::WantedRows;
use crate::publish;
use crate::run::history::folder_listing::Names;
use crate::run::published::Folder;
use error::Result;

/// 20,000 answers, of about 3 kB each: the others are read again.
const MOST: usize = 20_000;

/// A dashboard asks about a few views and sets of days.
const SEARCHES_MAX: usize = 8;

/// Answers with their locations, the oldest first.
pub(crate) type Stored = Vec<(Arc<Manifest>, Folder)>;

/// A search for the answers about some rows, with all that its result follows from.
#[derive(Debug)]
pub(crate) struct Search {
    pub wanted: WantedRows,
    pub ledger_head: String,
    /// The listing of the folder of answers, which is made anew after any change.
    pub folders: Names,
}

impl Search {
    fn is_in_the_state_of(&self, other: &Self) -> bool {
        self.ledger_head == other.ledger_head && Arc::ptr_eq(&self.folders, &other.folders)
    }
}

/// Manifests by their digest.
#[derive(Debug, Default)]
pub struct Answers {
    manifests: Mutex<HashMap<String, Arc<Manifest>>>,
    /// The oldest first.
    searches: Mutex<Vec<(Search, Arc<Stored>)>>,
}

impl Answers {
    /// What the same search found before.
    pub(crate) fn found_by(&self, search: &Search) -> Option<Arc<Stored>> {
        let searches = self.searches.lock().unwrap_or_else(PoisonError::into_inner);
        let is_same = |earlier: &Search| {
            earlier.is_in_the_state_of(search) && earlier.wanted == search.wanted
        };
        searches.iter().find(|(earlier, _)| is_same(earlier)).map(|(_, found)| Arc::clone(found))
    }

    pub(crate) fn remember_search(&self, search: Search, found: &Arc<Stored>) {
        let mut searches = self.searches.lock().unwrap_or_else(PoisonError::into_inner);
        searches.retain(|(earlier, _)| earlier.is_in_the_state_of(&search));
        if searches.len() == SEARCHES_MAX {
            searches.remove(0);
        }
        if found.len() <= MOST {
            searches.push((search, Arc::clone(found)));
        }
    }

    /// The manifest with this digest, if it was read before.
    pub(crate) fn remembered(&self, digest: &str) -> Option<Arc<Manifest>> {
        self.manifests.lock().unwrap_or_else(PoisonError::into_inner).get(digest).cloned()
    }

    /// The manifest of a published folder.
    ///
    /// # Errors
    /// `F21` where the folder is lost; a fault when it differs from what was published.
    pub(crate) fn manifest(&self, (path, digest): &Folder) -> Result<Arc<Manifest>> {
        let held = || self.manifests.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(known) = self.remembered(digest) {
            return publish::finish(&Machine, path, digest).map(|()| known);
        }
        let manifest = Arc::new(publish::read_manifest(&Machine, path, digest)?);
        let mut all = held();
        if all.len() < MOST {
            all.insert(digest.clone(), Arc::clone(&manifest));
        }
        Ok(manifest)
    }
}

#[cfg(test)]
mod tests {
    use publication::View;

    use super::*;

    #[test]
    fn a_search_is_remembered_only_for_the_same_rows_ledger_and_listing() {
        let search = |view: View, ledger_head: &str, folders: &Names| Search {
            wanted: WantedRows::of_view(view, "2026-10".parse().unwrap()),
            ledger_head: ledger_head.to_owned(),
            folders: Arc::clone(folders),
        };
        let (answers, listing, found) = (Answers::default(), Names::default(), Arc::default());
        answers.remember_search(search(View::Visit, "first", &listing), &found);
        let again = answers.found_by(&search(View::Visit, "first", &listing));
        assert!(again.is_some_and(|again| Arc::ptr_eq(&again, &found)));
        assert!(answers.found_by(&search(View::Stay, "first", &listing)).is_none());
        assert!(answers.found_by(&search(View::Visit, "second", &listing)).is_none());
        assert!(answers.found_by(&search(View::Visit, "first", &Names::default())).is_none());
    }
}
