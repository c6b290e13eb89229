//! A venue about whose events two officers may brief a public authority: `[[event_venues]]` of `policy.toml`.

use std::path::Path;

use error::{Code, Error, Result};
use serde::Deserialize;

use super::within::Within;

/// The name goes into the public register for good, on one line.
const NAME_LETTERS_MAX: usize = 80;

/// A listed venue.
#[derive(Clone, Debug, PartialEq, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct EventVenue {
    /// What the public calls it.
    pub name: String,
    kind: VenueKind,
    /// In degrees north.
    pub latitude: f64,
    /// In degrees east.
    pub longitude: f64,
    /// The accuracy of a brief's main counts, where it is not the usual one.
    pub within: Option<Within>,
}

/// There is no kind for a square, a place of worship or a campus: whoever lists one has to misstate it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "lowercase")]
enum VenueKind {
    Sports,
    Entertainment,
}

/// Refuses a venue without a name of its own, or without a position.
pub(super) fn check(venues: &[EventVenue], path: &Path) -> Result<()> {
    for (at, venue) in venues.iter().enumerate() {
        let name = &venue.name;
        let is_named = (1..=NAME_LETTERS_MAX).contains(&name.chars().count())
            && name.trim() == name
            && !name.contains(char::is_control)
            && venues[..at].iter().all(|earlier| earlier.name != *name);
        let (key, allowed) = if !is_named {
            ("name", "1 to 80 characters on one line, which no other venue has")
        } else if venue.latitude.abs() <= 90.0 && venue.longitude.abs() <= 180.0 {
            continue;
        } else {
            ("position", "degrees, e.g. latitude = 53.4631 and longitude = -2.2913")
        };
        return Err(Error::policy(Code::P06, format!("venue {} has an invalid {key}", at + 1))
            .at(format!("{}: event_venues", path.display()))
            .allowed(allowed)
            .remedy("correct it"));
    }
    Ok(())
}
