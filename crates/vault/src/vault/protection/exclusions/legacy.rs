//! The entries of the list of exclusions as format 8 wrote them.

use std::collections::{BTreeMap, BTreeSet};

use reference::SensitivePlace;
use serde::Deserialize;

use super::Entries;
use super::people::PeopleRecord;
use super::restrictions::{Objection, Objector};

/// The order of the fields is that of the file.
#[derive(Deserialize)]
pub(super) struct EntriesOfFormat8 {
    requests: BTreeSet<u128>,
    other_names: BTreeMap<String, BTreeSet<u128>>,
    objections: BTreeMap<String, BTreeMap<u128, Objection>>,
    erasures: u64,
    places: Vec<SensitivePlace>,
    sites: BTreeSet<String>,
}

impl From<EntriesOfFormat8> for Entries {
    fn from(old: EntriesOfFormat8) -> Self {
        let mut people = PeopleRecord { other_names: old.other_names, ..PeopleRecord::default() };
        for name in old.requests {
            people.settled.add_objector(name, Objector::REQUEST);
        }
        for (month, objections) in old.objections {
            people.settled.months.entry(month).or_default().objections = objections;
        }
        Self { people, erasures: old.erasures, places: old.places, sites: old.sites }
    }
}
