//! What a vault has taken from the list of exclusions in the key folder (`exclusions.rs`).

use std::collections::{BTreeMap, BTreeSet};

use jiff::Timestamp;
use serde::{Deserialize, Serialize};

use crate::vault::exclusions::MassChange;

/// One state of the list of exclusions. The default is that of a list which was never written to.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct Edition {
    /// Grows with each change.
    pub number: u64,
    /// BLAKE3 of the list's entries, in hexadecimal.
    pub digest: String,
}

/// The exclusions that hold in a vault, beside those in its tables of people and its list of places.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct AppliedExclusions {
    /// The edition of the list whose entries all hold here.
    pub(crate) edition: Edition,
    /// The edition that it was made from, which the key folder has until the new one is written.
    pub(crate) replaces: Edition,
    /// The domains that the operator has marked as sensitive, whichever list of sites a month has.
    pub sites: BTreeSet<String>,
    /// By month, the marked sites whose records a load has dropped. Their audiences would be too low, so they stay out
    /// of that month even if the mark is lifted.
    pub sites_with_gaps: BTreeMap<String, BTreeSet<String>>,
    /// The number of the last marking of places that concerns every area: formats up to 8 did not record where one was.
    pub(crate) places_marked: u32,
    /// The number of the last marking that changed the sensitive sites (`markings.rs`).
    pub(crate) sites_marked: u32,
    /// The mass changes that the list has.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub mass_changes: Vec<MassChange>,
    /// When the newest opt-out list was written that has been loaded.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub list_as_of: Option<Timestamp>,
    /// How often people came back into counts without a load. Rows that were derived before lack them.
    #[serde(default)]
    pub returns: u32,
    /// The months that format 8 or an earlier one began. Their pseudonyms of accounts give no lasting name, and their
    /// objectors in files got none.
    #[serde(default, skip_serializing_if = "BTreeSet::is_empty")]
    pub months_of_format_8: BTreeSet<String>,
    /// The last markings of places, by the code of each area that they concern.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub(crate) areas_marked: BTreeMap<String, AreaMarkings>,
}

/// The numbers of the last markings that concern an area.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub(crate) struct AreaMarkings {
    /// A mast that serves it was shut or opened.
    pub of_masts: u32,
    /// That, or a place in it was listed or removed.
    pub any: u32,
}

impl AppliedExclusions {
    /// How many markings there were.
    #[must_use]
    pub fn markings(&self) -> u32 {
        let of_areas = self.areas_marked.values().map(|area| area.any);
        of_areas.fold(self.places_marked.max(self.sites_marked), u32::max)
    }

    pub(super) fn is_unused(&self) -> bool {
        *self == Self::default()
    }
}
