//! What the releases of earlier programs need in order to read as they were published. Nothing here may change:
//! `legacy/ranges.txt` has the ranges that those programs gave.

mod allowances;
mod method_2;
#[cfg(test)]
mod tests;

use crate::dimension::{Bin, Dimension};
use crate::records::manifest::Manifest;

/// From this version of the corrections on, an answer records the masts of its zones.
pub const FIRST_CORRECTIONS_WITH_ZONES: u32 = 2;

/// A share of a figure: so much, and so much more for each share of unseen trips.
type Share = [f64; 2];

/// Whether a cell's trips end in another place than they began.
fn is_between_places(bin: Bin<'_>) -> bool {
    use Dimension as D;
    let ends = [(D::OriginLad, D::DestinationLad), (D::Origin, D::Destination)];
    ends.into_iter().any(|(from, to)| bin(from).zip(bin(to)).is_some_and(|(from, to)| from != to))
}

/// Whether a release was made before there was one model of errors.
#[must_use]
pub fn is_legacy(manifest: &Manifest) -> bool {
    manifest.facts().corrections().is_none_or(|version| version <= FIRST_CORRECTIONS_WITH_ZONES)
}

/// The fitted factor on the odds that a phone is not yet seen in a month's first days.
pub(crate) fn silence_of_first_days(manifest: &Manifest) -> f64 {
    if is_legacy(manifest) { 1.3 } else { 1.0 }
}
