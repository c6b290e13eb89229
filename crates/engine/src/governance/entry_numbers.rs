//! The numbers of the ledger's entries. Unlike a place, a number is never given again after a restore.

use std::fs;

use ledger::{Entry, History, Record};
use vault::instance::Instance;

/// The entries of a ledger with their numbers.
pub(super) fn numbered(history: &History) -> impl Iterator<Item = (u64, &Entry)> {
    history.entries().iter().scan(0, |next, entry| {
        let number = *next;
        *next = number_after(number, entry);
        Some((number, entry))
    })
}

pub(super) fn next_number(history: &History) -> u64 {
    history.entries().iter().fold(0, number_after)
}

const fn number_after(number: u64, entry: &Entry) -> u64 {
    match &entry.record {
        Record::Restoration(restoration) => restoration.next,
        _ => number + 1,
    }
}

/// The number of the ledger's next entry, by the anchor; none without a readable one.
pub(super) fn anchored_number(instance: &Instance) -> Option<u64> {
    let bytes = fs::read(instance.config.keys_dir.join("anchor")).ok()?;
    let anchor: serde_json::Value = serde_json::from_slice(&bytes).ok()?;
    anchor["sums"]["next"].as_u64().or_else(|| anchor["size"].as_u64())
}
