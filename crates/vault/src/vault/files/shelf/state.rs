//! Which derived tables belong to the vault as it is now.

use super::digest;
use crate::vault::manifest::{Manifest, PeriodRecord};

pub fn folder_of(period: &dyn std::fmt::Display) -> String {
    format!("{period}/derived/stay")
}

/// A digest of all that a month's derived rows follow from. An objection leaves it as it is, since a count drops whoever
/// is excluded after reading. The removal of their rows changes it, and so does their return.
pub fn state_of(manifest: &Manifest, record: &PeriodRecord) -> String {
    let record = PeriodRecord {
        snapshot: String::new(),
        named_state: None,
        pseudonyms: Vec::new(),
        excluded: None,
        objections_as_of: None,
        batches: Vec::new(),
        ..record.clone()
    };
    let (geography, sensitive, returns) =
        (&manifest.geography, &manifest.sensitive, manifest.exclusions.returns);
    digest(format!("{record:?} {geography:?} {sensitive:?} {returns}").as_bytes())
}

/// How the paths of the tables that a sweep keeps begin, relative to the vault.
pub fn current_prefixes(manifest: &Manifest) -> Vec<String> {
    let months = manifest.periods.iter();
    months
        .map(|(period, record)| format!("{}/{}-", folder_of(period), state_of(manifest, record)))
        .collect()
}
