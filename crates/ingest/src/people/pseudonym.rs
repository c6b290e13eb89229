//! Pseudonymisation: the last place that sees the raw identifier.
//!
//! Takes an id as the operator knows it; returns 128 bits that mean nothing without the period's key.
//! Guarantee: only [`Pseudonymiser`] makes pseudonyms, and it keeps no id; a
//! reader holds its last ids in memory (`recent_ids.rs`). Destroying the key
//! makes the period unlinkable. Source: BLAKE3 keyed hash (O'Connor et al. 2020, §2.3), truncated to its first 128
//! bits.
//!
//! An account's pseudonym is a deterministic encryption of its digest (the SIV construction, Rogaway and Shrimpton 2006). So
//! somebody who objects with a number alone is found, by their account, in the months in which they had another.

use crate::record::subscriber_id::SubscriberId;
use publication::Period;
use serde::{Deserialize, Serialize};
use vault::Vault;
use vault::keys::PseudonymKey;

/// Makes pseudonyms of one period.
#[derive(Clone, Serialize, Deserialize)]
pub struct Pseudonymiser {
    subscriber: [u8; 32],
    account: [u8; 32],
    /// Whether the pseudonym of an account gives its digest back; in a month that format 8 began, it is a plain keyed hash.
    seals_accounts: bool,
}

/// 80 bits of a digest of an account's id, the same in every month. It is never stored.
#[derive(Clone, Copy)]
pub struct AccountDigest(u128);

/// 80 bits: two of 100 million accounts have the same digest with a probability under 10⁻⁸. The other 48 are the tag.
const DIGEST_BITS: u32 = 80;

impl AccountDigest {
    fn of(account: &SubscriberId<'_>) -> Self {
        Self(first_bits(&blake3::hash(account.as_bytes())) & ((1 << DIGEST_BITS) - 1))
    }
}

impl Pseudonymiser {
    /// The pseudonyms under `key`.
    #[must_use]
    pub fn new(key: &PseudonymKey) -> Self {
        // An account and a subscriber of the same id must not share a pseudonym.
        let account = *blake3::keyed_hash(key.bytes(), b"account").as_bytes();
        Self { subscriber: *key.bytes(), account, seals_accounts: true }
    }

    /// The pseudonyms of a month of the vault, under its `key`.
    #[must_use]
    pub fn of_month(key: &PseudonymKey, vault: &Vault, period: Period) -> Self {
        let of_format_8 = &vault.manifest().exclusions.months_of_format_8;
        Self { seals_accounts: !of_format_8.contains(&period.to_string()), ..Self::new(key) }
    }

    /// The pseudonym of a subscriber.
    #[must_use]
    pub fn subscriber(&self, id: &SubscriberId<'_>) -> u128 {
        Self::digest(&self.subscriber, id)
    }

    /// The pseudonym of an account.
    #[must_use]
    pub fn account(&self, id: &SubscriberId<'_>) -> u128 {
        if self.seals_accounts {
            self.seal(AccountDigest::of(id))
        } else {
            Self::digest(&self.account, id)
        }
    }

    /// The pseudonym of the account with this digest, if the month's accounts are sealed.
    #[must_use]
    pub fn account_of_digest(&self, digest: AccountDigest) -> Option<u128> {
        self.seals_accounts.then(|| self.seal(digest))
    }

    /// The digest of the account that has this pseudonym; `None` for any other pseudonym.
    #[must_use]
    pub fn digest_of_account(&self, pseudonym: u128) -> Option<AccountDigest> {
        let digest = (pseudonym ^ self.pad(pseudonym >> DIGEST_BITS)) & ((1 << DIGEST_BITS) - 1);
        (self.seal(AccountDigest(digest)) == pseudonym).then_some(AccountDigest(digest))
    }

    /// A tag of the digest, followed by the digest under a pad that the tag selects.
    fn seal(&self, AccountDigest(digest): AccountDigest) -> u128 {
        let tag = self.keyed(0xfe, digest) >> DIGEST_BITS;
        (tag << DIGEST_BITS) | (digest ^ self.pad(tag))
    }

    fn pad(&self, tag: u128) -> u128 {
        self.keyed(0xfd, tag) >> (u128::BITS - DIGEST_BITS)
    }

    /// A hash of a value for one purpose; no id begins with its byte, which is not UTF-8.
    fn keyed(&self, purpose: u8, value: u128) -> u128 {
        let mut bytes = [purpose; 17];
        bytes[1..].copy_from_slice(&value.to_be_bytes());
        first_bits(&blake3::keyed_hash(&self.account, &bytes))
    }

    /// The pseudonym of another user of an account than its holder.
    #[must_use]
    pub fn user(&self, subscriber: u128, account: u128) -> u128 {
        let both = [account.to_be_bytes(), subscriber.to_be_bytes()].concat();
        first_bits(&blake3::keyed_hash(&self.account, &both))
    }

    /// What hides the [`Mark`] of a person of this period.
    #[must_use]
    pub fn mask(&self, person: u32) -> u32 {
        // No id begins with this byte, which is not UTF-8.
        let name = 0xff << 56 | u64::from(person);
        first_word(&blake3::keyed_hash(&self.account, &name.to_be_bytes()))
    }

    fn digest(key: &[u8; 32], id: &SubscriberId<'_>) -> u128 {
        first_bits(&blake3::keyed_hash(key, id.as_bytes()))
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

fn first_bits(digest: &blake3::Hash) -> u128 {
    u128::from_be_bytes(digest.as_bytes().first_chunk().copied().unwrap_or_default())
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
