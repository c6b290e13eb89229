//! Pseudonymisation: the last place that sees the raw identifier.
//!
//! Takes an id as the operator knows it; returns 128 bits that mean nothing without the period's key.
//! Guarantee: [`Pseudonymiser::digest`] is the only function that makes pseudonyms, and it keeps no id; a
//! reader holds its last ids in memory (`recent_ids.rs`). Destroying the key
//! makes the period unlinkable. Source: BLAKE3 keyed hash (O'Connor et al. 2020, §2.3), truncated to its first 128
//! bits.

use crate::record::subscriber_id::SubscriberId;
use serde::{Deserialize, Serialize};
use vault::keys::PseudonymKey;

/// Makes pseudonyms of one period.
#[derive(Clone, Serialize, Deserialize)]
pub struct Pseudonymiser {
    subscriber: [u8; 32],
    account: [u8; 32],
}

impl Pseudonymiser {
    /// The pseudonyms under `key`.
    #[must_use]
    pub fn new(key: &PseudonymKey) -> Self {
        // An account and a subscriber of the same id must not share a pseudonym.
        let account = *blake3::keyed_hash(key.bytes(), b"account").as_bytes();
        Self { subscriber: *key.bytes(), account }
    }

    /// The pseudonym of a subscriber.
    #[must_use]
    pub fn subscriber(&self, id: &SubscriberId<'_>) -> u128 {
        Self::digest(&self.subscriber, id)
    }

    /// The pseudonym of an account.
    #[must_use]
    pub fn account(&self, id: &SubscriberId<'_>) -> u128 {
        Self::digest(&self.account, id)
    }

    /// The pseudonym of another user of an account than its holder.
    #[must_use]
    pub fn user(&self, subscriber: u128, account: u128) -> u128 {
        let both = [account.to_be_bytes(), subscriber.to_be_bytes()].concat();
        let digest = blake3::keyed_hash(&self.account, &both);
        digest.as_bytes().iter().take(16).fold(0, |word, byte| word << 8 | u128::from(*byte))
    }

    /// What hides the [`Mark`] of a person of this period.
    #[must_use]
    pub fn mask(&self, person: u32) -> u32 {
        // No id begins with this byte, which is not UTF-8.
        let name = 0xff << 56 | u64::from(person);
        first_word(&blake3::keyed_hash(&self.account, &name.to_be_bytes()))
    }

    fn digest(key: &[u8; 32], id: &SubscriberId<'_>) -> u128 {
        let digest = blake3::keyed_hash(key, id.as_bytes());
        let bytes = digest.as_bytes().iter().take(16);
        bytes.fold(0, |word, byte| word << 8 | u128::from(*byte))
    }
}

/// The mark of the holder of an account.
#[must_use]
pub fn mark_of_account(account: &SubscriberId<'_>) -> Mark {
    Mark::new(first_word(&blake3::hash(account.as_bytes())), true)
}

/// The mark of a user whom no account names; only the first day of a contract makes it a proof.
#[must_use]
pub fn mark_of_user(
    (id, account): (&SubscriberId<'_>, Option<&SubscriberId<'_>>),
    (birth_year, gender): (u16, u8),
    start: Option<i32>,
) -> Mark {
    let mut hasher = blake3::Hasher::new();
    hasher.update(id.as_bytes()).update(&[0xff, gender]).update(&birth_year.to_be_bytes());
    hasher.update(&start.unwrap_or_default().to_be_bytes());
    hasher.update(account.map_or(&[], SubscriberId::as_bytes));
    Mark::new(first_word(&hasher.finalize()), start.is_some())
}

fn first_word(digest: &blake3::Hash) -> u32 {
    u32::from_be_bytes(digest.as_bytes().first_chunk().copied().unwrap_or_default())
}

/// The draw token of a person: the first 32 bits of the pseudonym that names the person.
#[must_use]
pub fn token(pseudonym: u128) -> u32 {
    u32::try_from(pseudonym >> 96).unwrap_or_default()
}

/// 30 bits of a digest of what a record says of a holder; equal in every month.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Mark(pub u32);

impl Mark {
    /// Of rows that disagree about the holder, and yet became one person.
    pub const MIXED: Self = Self(0);

    /// From a digest; `is_proof` if no two holders can have the same one.
    #[must_use]
    pub fn new(digest: u32, is_proof: bool) -> Self {
        Self(digest << 2 | 2 | u32::from(is_proof))
    }

    /// Whether equal marks show that the holder is the same. Different ones always raise a doubt.
    #[must_use]
    pub const fn is_proof(self) -> bool {
        self.0 & 1 == 1
    }
}
