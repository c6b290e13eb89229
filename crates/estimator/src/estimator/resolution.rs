//! Places that the network cannot tell from their neighbours, because too few masts serve them or they are too small.
//!
//! The error at a place's border falls with the root of its masts (`publication::uncertainty`). Under four, that error
//! alone is about a third of the figure, and the authority around the place is the better thing to ask for.

use std::collections::BTreeMap;

use publication::Manifest;
use publication::dimension::Dimension;
use publication::legacy::is_legacy;
use reference::Level;
use serde::Serialize;

use super::Estimator;

/// With fewer masts, a place is not told from its neighbours.
const MASTS_MIN: f64 = 4.0;

/// A district or an own zone with too few masts.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[non_exhaustive]
pub struct UnresolvedPlace {
    /// Its code or name.
    pub place: String,
    /// Each counts with the share of its area that lies in the place, and for less if it stands very near to others.
    pub masts: f64,
    /// The code of the authority that has most of a district; none for a zone, which can be drawn larger.
    pub larger_place: Option<String>,
}

impl Estimator<'_> {
    /// None for a place that a release resolves, and for a key that names no place where people were.
    #[must_use]
    pub fn unresolved_place(
        &self,
        release: &Manifest,
        key: Dimension,
        code: &str,
    ) -> Option<UnresolvedPlace> {
        let is_district = key.level() == Some(Level::District) && !key.is_home();
        if !(is_district || key.is_zone()) || is_legacy(release) || release.inference.is_none() {
            return None;
        }
        let facts = release.facts();
        let (masts, larger_place) = if is_district {
            let larger = self.authority_of(code)?;
            let masts = facts.masts_of_places();
            (masts.get(code).copied().or((!masts.is_empty()).then_some(0.0))?, Some(larger))
        } else {
            (*facts.masts_of_zones().get(code)?, None)
        };
        (masts < MASTS_MIN).then(|| UnresolvedPlace { place: code.to_owned(), masts, larger_place })
    }

    fn authority_of(&self, district: &str) -> Option<String> {
        let geography = self.published.geography();
        let position = geography.position(Level::District, district)?;
        let mut sectors_in = BTreeMap::<u16, usize>::new();
        for sector in
            geography.sectors.iter().filter(|sector| usize::from(sector.district) == position)
        {
            *sectors_in.entry(sector.lad).or_default() += 1;
        }
        let (authority, _) = sectors_in.into_iter().max_by_key(|(_, sectors)| *sectors)?;
        geography.code(Level::Lad, authority.into()).map(str::to_owned)
    }
}

impl UnresolvedPlace {
    /// What a reader is told.
    #[must_use]
    pub fn notice(&self) -> String {
        let remedy = self.larger_place.as_ref().map_or_else(
            || "draw a larger zone".to_owned(),
            |larger| format!("ask for {larger}, which contains it"),
        );
        format!(
            "the network cannot tell {} well from its neighbours, since it has the area of only {:.1} masts; for a sharper figure, {remedy}",
            self.place, self.masts
        )
    }
}
