//! How many masts serve each own zone, district and authority of a release, each by its share there. The fewer they are,
//! the more of the place's people are counted beyond its border. The numbers follow from the public list of masts and
//! the geography. From method 5 on, masts that stand closer than they reach count for less.

use std::collections::BTreeMap;
use std::sync::{Mutex, PoisonError};

use super::ReleaseFacts;

/// The name of a zone follows.
pub(super) const ZONE: &str = "masts_of_zone_";

/// The one key of all districts and authorities, which are thousands. Its value is a JSON object.
pub(super) const PLACES: &str = "masts_of_places";

/// The masts of some places, by their codes or names.
pub type MastCounts = BTreeMap<String, f64>;

impl ReleaseFacts<'_> {
    /// Those of its own zones.
    #[must_use]
    pub fn masts_of_zones(self) -> &'static MastCounts {
        let zones = self.with_prefix(ZONE);
        let zones: MastCounts = zones
            .filter_map(|(zone, masts)| Some((zone.to_owned(), masts.parse().ok()?)))
            .collect();
        interned(&serde_json::json!(zones).to_string())
    }

    /// Those of the districts and authorities that have any.
    #[must_use]
    pub fn masts_of_places(self) -> &'static MastCounts {
        interned(self.text(PLACES).unwrap_or_default())
    }
}

/// Each list is parsed once and kept, since many releases share it and `Allowance`, which holds it, must be `Copy`.
fn interned(json: &str) -> &'static MastCounts {
    static KNOWN: Mutex<BTreeMap<String, &'static MastCounts>> = Mutex::new(BTreeMap::new());
    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if let Some(counts) = known.get(json) {
        return counts;
    }
    let counts: &MastCounts = Box::leak(Box::new(serde_json::from_str(json).unwrap_or_default()));
    known.insert(json.to_owned(), counts);
    counts
}

pub(super) fn record_zones(entries: &mut BTreeMap<String, String>, zones: &MastCounts) {
    entries.retain(|key, _| !key.starts_with(ZONE));
    entries
        .extend(zones.iter().map(|(zone, masts)| (format!("{ZONE}{zone}"), format!("{masts:.1}"))));
}

pub(super) fn record_places(entries: &mut BTreeMap<String, String>, places: &MastCounts) {
    let rounded: BTreeMap<&String, f64> =
        places.iter().map(|(code, masts)| (code, (10.0 * masts).round() / 10.0)).collect();
    if !rounded.is_empty() {
        entries.insert(PLACES.to_owned(), serde_json::json!(rounded).to_string());
    }
}
