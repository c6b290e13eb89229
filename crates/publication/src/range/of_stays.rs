//! What a manifest says about the error of its stays: their method, days, places and people.

use super::{Allowance, Scope};
use crate::dimension::Dimension;
use crate::manifest::Manifest;

impl Allowance {
    /// That of the stays of a release or an answer, if it infers any.
    pub(crate) fn of_stays(manifest: &Manifest) -> Option<Self> {
        let usual =
            Self { method: manifest.method.get(), ..Self::of(manifest.inference.as_ref()?) };
        if usual.method == 2 {
            return Some(usual);
        }
        let scope = match &manifest.question {
            Some(_) => Scope::Unknown,
            None if manifest.properties().counts_non_residents() => Scope::NonResidents,
            None => Scope::Everybody,
        };
        let small_places: &[Dimension] = if scope == Scope::Unknown || manifest.levels.is_empty() {
            &[]
        } else if manifest.levels.get("lad").is_some_and(|name| name.starts_with("h3_")) {
            &[Dimension::PresentIn, Dimension::PresentLad]
        } else {
            &[Dimension::PresentIn]
        };
        let is_of_few_days = manifest.days().is_some_and(|days| days.loaded < 14);
        Some(Self { scope, is_of_few_days, small_places, ..usual })
    }
}
