//! How often the operator had changed the sensitive places or sites when a release was counted.
//!
//! The number stands in `codes_hash`, beside the other public lists that decide what is counted.

use crate::manifest::Manifest;

pub(crate) const MARKINGS: &str = "markings";

impl Manifest {
    /// How many markings its count knew of.
    #[doc(hidden)]
    #[must_use]
    pub fn markings(&self) -> u32 {
        self.codes_hash.get(MARKINGS).and_then(|count| count.parse().ok()).unwrap_or(0)
    }

    /// Records that number in the manifest of a new release.
    #[doc(hidden)]
    pub fn record_markings(&mut self, count: u32) {
        self.codes_hash.extend((count > 0).then(|| (MARKINGS.to_owned(), count.to_string())));
    }
}
