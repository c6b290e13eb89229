//! What the record keeps of a withdrawal, so that its notice and its hold on the calendar outlive a restore. Proof: ../rights.md.

use std::collections::BTreeSet;

use ledger::{Charge, History, Record, Withdrawal};
use serde::{Deserialize, Serialize};

/// A release is known by the digest of its manifest, because after a restore another may get its id.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct WithdrawnRelease {
    pub manifest_hash: String,
    pub withdrawal: Withdrawal,
    /// None in the list that format 8 and earlier kept.
    pub circumstances: Option<Circumstances>,
}

/// What the ledger said of a release when it was first withdrawn.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Circumstances {
    pub charge: Charge,
    /// None if it was only held.
    pub published: Option<Moment>,
    pub withdrawn: Moment,
    pub downloaded_by: BTreeSet<String>,
}

/// Where an entry stood in its ledger, and when it was written.
#[derive(Clone, PartialEq, Serialize, Deserialize)]
pub(crate) struct Moment {
    pub number: u64,
    pub place: u64,
    pub at: String,
}

impl WithdrawnRelease {
    /// Whether this ledger has its publication.
    pub fn is_published_in(&self, history: &History) -> bool {
        history.entries().iter().any(|entry| {
            matches!(&entry.record, Record::Publication(release) if release.manifest_hash == self.manifest_hash)
        })
    }

    /// Whether this ledger has it neither as published nor as held.
    pub fn is_lost_in(&self, history: &History) -> bool {
        !history.entries().iter().any(|entry| {
            matches!(&entry.record, Record::Publication(release) | Record::Hold(release) if release.manifest_hash == self.manifest_hash)
        })
    }
}
