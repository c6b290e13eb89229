//! How many masts serve each own zone, district and authority of a release, each by its share there. The fewer they are,
//! the more of the place's people are counted beyond its border, and the estimator allows for that.
//!
//! The numbers follow from the public list of masts. They stand in `codes_hash`, beside the other public lists.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use crate::Manifest;

/// How the keys begin; the name of the zone follows.
pub(crate) const PREFIX: &str = "masts_of_zone_";

/// The one key of all districts and authorities, which are thousands. Its value ascends: `LU1=12.5|LU2=9.0`.
pub(crate) const PLACES: &str = "masts_of_places";

/// The masts of some zones, by their names.
pub type ZoneMasts = BTreeMap<String, f64>;

/// Replaces what a manifest says of any zone's masts.
pub fn record(manifest: &mut Manifest, zones: &ZoneMasts) {
    manifest.codes_hash.retain(|key, _| !key.starts_with(PREFIX));
    let entries =
        zones.iter().map(|(zone, masts)| (format!("{PREFIX}{zone}"), format!("{masts:.1}")));
    manifest.codes_hash.extend(entries);
}

/// Those of one zone; none in a release of an earlier program.
#[must_use]
pub fn of(manifest: &Manifest, zone: &str) -> Option<f64> {
    manifest.codes_hash.get(&format!("{PREFIX}{zone}"))?.parse().ok()
}

/// Those of all its zones together, for a figure that counts them as one place; none if it names no zone.
#[must_use]
pub fn of_all(manifest: &Manifest) -> Option<f64> {
    let from_first = manifest.codes_hash.range(PREFIX.to_owned()..);
    let entries = from_first.take_while(|(key, _)| key.starts_with(PREFIX));
    entries.filter_map(|(_, masts)| masts.parse::<f64>().ok()).reduce(|sum, masts| sum + masts)
}

/// Notes the masts of districts and authorities, by their codes.
pub fn record_places(manifest: &mut Manifest, places: &ZoneMasts) {
    let entries: Vec<String> =
        places.iter().map(|(code, masts)| format!("{code}={masts:.1}")).collect();
    if !entries.is_empty() {
        manifest.codes_hash.insert(PLACES.to_owned(), entries.join("|"));
    }
}

/// Those of one district or authority; none in a release of an earlier program.
#[must_use]
pub fn of_place(manifest: &Manifest, code: &str) -> Option<f64> {
    // It is asked for every cell, so the text is searched by halves.
    let mut entries = manifest.codes_hash.get(PLACES)?.as_str();
    loop {
        let middle = entries.floor_char_boundary(entries.len() / 2);
        let start = entries[..middle].rfind('|').map_or(0, |bar| bar + 1);
        let (entry, later) = entries[start..].split_once('|').unwrap_or((&entries[start..], ""));
        let (found, masts) = entry.rsplit_once('=')?;
        entries = match code.cmp(found) {
            Ordering::Equal => return masts.parse().ok(),
            Ordering::Less => &entries[..start.saturating_sub(1)],
            Ordering::Greater => later,
        };
    }
}
