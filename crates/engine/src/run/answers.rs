//! A cache of the manifests of stored answers, each read and checked once: every new question searches all of them.

use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use ledger::disk::Machine;
use publication::Manifest;

use super::published::Folder;
use crate::publish;
use error::Result;

/// 20,000 answers, of about 3 kB each: the others are read again.
const MOST: usize = 20_000;

/// Manifests by their digest.
#[derive(Debug, Default)]
pub struct Answers(Mutex<HashMap<String, Arc<Manifest>>>);

impl Answers {
    /// The manifest with this digest, if it was read before.
    pub(super) fn remembered(&self, digest: &str) -> Option<Arc<Manifest>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner).get(digest).cloned()
    }

    /// The manifest of a published folder.
    ///
    /// # Errors
    /// `F21` where the folder is lost; a fault when it differs from what was published.
    pub(super) fn manifest(&self, (path, digest): &Folder) -> Result<Arc<Manifest>> {
        let held = || self.0.lock().unwrap_or_else(PoisonError::into_inner);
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
