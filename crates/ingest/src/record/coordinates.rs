//! Validates source coordinates, and recognises the usual mistakes.

use std::collections::BTreeMap;

use reference::{Atlas, Geography, Margin, MastSites, Network, Territory, place_errors};

use crate::record::rejection::Reason;

/// Distinguishes locations in an operator's geography from mistakes.
pub struct Locator<'land> {
    geography: &'land Geography,
    atlas: Atlas,
    territory: Territory,
}

impl<'land> Locator<'land> {
    /// Ready for places of `geography`.
    #[must_use]
    pub fn new(geography: &'land Geography) -> Self {
        Self { geography, atlas: Atlas::new(geography), territory: Territory::of(geography) }
    }

    /// The number of the district of a mast or a road: latitude and longitude, degrees.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn district(&self, place: Option<(f64, f64)>) -> Result<u16, Reason> {
        self.district_within(place, Margin::MAST)
    }

    /// The same of a place that may lie so far outside the geography.
    ///
    /// # Errors
    /// What is wrong with it, or that it lies elsewhere.
    pub fn district_within(
        &self,
        place: Option<(f64, f64)>,
        margin: Margin,
    ) -> Result<u16, Reason> {
        let found = place.filter(|it| *it != (0.0, 0.0));
        if let Some(sector) =
            found.and_then(|(lat, lon)| self.territory.position(&self.atlas, lat, lon, margin))
        {
            return Ok(self.geography.sectors[sector].district);
        }
        let (lat, lon) = self.check(place)?;
        Err(if self.atlas.position(lat, lon).is_some() {
            Reason::Elsewhere
        } else {
            Reason::OutsideGeography
        })
    }

    /// The location error of counting people at masts, by district number.
    #[must_use]
    pub fn place_errors(
        &self,
        masts: impl IntoIterator<Item = (f64, f64, u16)>,
    ) -> BTreeMap<u16, f64> {
        place_errors(self.geography, &self.atlas, masts)
    }

    /// The network of some masts.
    #[must_use]
    pub fn network(&self, sites: &MastSites) -> Network {
        sites.network(self.geography, &self.atlas)
    }

    /// A location anywhere on the globe that has not lost a sign. A lost sign puts it outside the geography, but inside
    /// once east and west, or north and south, are swapped.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn near(&self, place: Option<(f64, f64)>) -> Result<(f64, f64), Reason> {
        let (lat, lon) = self.check(place)?;
        let is_in = |lat, lon| self.atlas.position(lat, lon).is_some();
        let has_lost_sign = !is_in(lat, lon) && (is_in(lat, -lon) || is_in(-lat, lon));
        if has_lost_sign { Err(Reason::OutsideGeography) } else { Ok((lat, lon)) }
    }

    /// A place anywhere on the globe.
    ///
    /// # Errors
    /// What is wrong with it.
    pub fn check(&self, place: Option<(f64, f64)>) -> Result<(f64, f64), Reason> {
        let (lat, lon) = place.ok_or(Reason::BadPlace)?;
        if lat == 0.0 && lon == 0.0 {
            return Err(Reason::ZeroPlace);
        }
        if self.atlas.position(lat, lon).is_none() && self.atlas.position(lon, lat).is_some() {
            return Err(Reason::SwappedPlace);
        }
        let on_globe = lat.abs() <= 90.0 && lon.abs() <= 180.0;
        on_globe.then_some((lat, lon)).ok_or(Reason::BadPlace)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_mistake_has_a_reason_of_its_own() {
        let locator = Locator::new(Geography::built_in());
        let check = |place, expected| {
            assert_eq!(locator.district(place).err(), expected, "{place:?}");
        };
        check(Some((53.7965, -1.5479)), None);
        check(Some((-1.5479, 53.7965)), Some(Reason::SwappedPlace));
        check(Some((0.0, 0.0)), Some(Reason::ZeroPlace));
        check(Some((0.0, -0.0)), Some(Reason::ZeroPlace));
        check(Some((45.0, -30.0)), Some(Reason::OutsideGeography));
        check(Some((53_796_500.0, -1_547_900.0)), Some(Reason::BadPlace));
        check(Some((f64::NAN, 1.0)), Some(Reason::BadPlace));
        check(None, Some(Reason::BadPlace));
    }
}
