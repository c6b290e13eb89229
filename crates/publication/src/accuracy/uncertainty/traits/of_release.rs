//! What a release recorded of its errors.

use super::{BLUR_UNKNOWN, ReleaseErrors};
use crate::accuracy::range::WebError;
use crate::dimension::Dimension;
use crate::records::manifest::Manifest;
use crate::uncertainty::Z95;

impl ReleaseErrors {
    /// None for a release without stays, and for one with the allowances of an earlier program.
    #[must_use]
    pub fn of(manifest: &Manifest) -> Option<Self> {
        let (inference, facts) = (manifest.inference.as_ref()?, manifest.facts());
        let web = facts.web_method().map_or_default(|method| WebError::of(&method));
        Some(Self {
            model: facts.error_model()?,
            view: inference.view,
            density: inference.density(),
            counts_non_residents: manifest.properties().counts_non_residents(),
            has_conditions_on_places: manifest.question.as_ref().is_some_and(|question| {
                let mut keys = question.filters.iter().map(|filter| filter.dimension);
                !question.selection.is_empty()
                    || keys.any(|key| !key.partitions_people() && key != Dimension::Day)
            }),
            web_deviation: (-(1.0 - web.below).ln()).max(web.above.ln_1p()) / Z95,
            blur: facts.blur().unwrap_or(BLUR_UNKNOWN),
            places: facts.masts_of_places(),
            zones: facts.masts_of_zones(),
        })
    }
}
