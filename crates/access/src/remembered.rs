//! A cache of correct passwords, so that a client that sends one with every request pays for a login only once.
//!
//! The cache holds a hash of each password, under a key that exists only while the program runs. Guarantee: a changed
//! password no longer matches, because its salt is part of the hash; whether a user may log in is still looked up each
//! time.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use blake3::Hash;

use crate::entropy;
use crate::error::Result;

/// One password a user, the last that was right.
pub(crate) struct Remembered {
    key: [u8; 32],
    shown: Mutex<BTreeMap<String, Hash>>,
}

impl Remembered {
    /// Nobody's yet.
    ///
    /// # Errors
    /// `F07` when the system's random generator fails.
    pub(crate) fn new() -> Result<Self> {
        Ok(Self { key: entropy::fresh()?, shown: Mutex::default() })
    }

    /// What would be remembered of `password`.
    pub(crate) fn hash(&self, salt: &[u8], password: &str) -> Hash {
        // A salt has one length: no other pair is the same bytes.
        let mut hasher = blake3::Hasher::new_keyed(&self.key);
        hasher.update(salt).update(password.as_bytes()).finalize()
    }

    /// Whether this is of the password that `name` came in with last; compared in constant time.
    pub(crate) fn holds(&self, name: &str, hash: &Hash) -> bool {
        let shown = self.shown.lock().unwrap_or_else(PoisonError::into_inner);
        shown.get(name).is_some_and(|it| it == hash)
    }

    /// Remembers it: `name` has come in.
    pub(crate) fn keep(&self, name: &str, hash: Hash) {
        self.shown.lock().unwrap_or_else(PoisonError::into_inner).insert(name.to_owned(), hash);
    }
}
