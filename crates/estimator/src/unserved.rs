//! The districts that have adults for whom no customer stands, as a weighted release records them.
//!
//! A hidden cell has few customers. In a town that the operator does not serve, that says nothing about its adults, of
//! whom there may be 300,000. So such a cell may have any size, and a sum with it is a lower bound.

use std::collections::BTreeSet;

use publication::Manifest;
use publication::dimension::Dimension;
use reference::{Geography, Level};

/// The places of any level that lie in such a district, or contain one.
pub(crate) struct UnservedPlaces<'geography> {
    geography: &'geography Geography,
    /// Each level with the number of a place.
    places: BTreeSet<(Level, usize)>,
}

impl<'geography> UnservedPlaces<'geography> {
    /// Those that some keys of a release's table can name; none if it records none.
    pub fn of(
        release: &Manifest,
        keys: &[Dimension],
        geography: &'geography Geography,
    ) -> Option<Self> {
        let unserved = release.facts().unserved_districts()?;
        let mut places = BTreeSet::new();
        for (position, sector) in geography.sectors.iter().enumerate() {
            let district = &geography.districts[usize::from(sector.district)];
            if unserved.contains(&district.code) {
                let levels = keys.iter().filter_map(|key| key.level());
                places.extend(
                    levels.filter_map(|level| Some((level, geography.number(position, level)?))),
                );
            }
        }
        Some(Self { geography, places })
    }

    /// Whether a cell with these keys and labels names one of them.
    pub fn has(&self, keys: &[Dimension], labels: &[String]) -> bool {
        keys.iter().zip(labels).any(|(key, code)| {
            let place =
                key.level().and_then(|level| Some((level, self.geography.position(level, code)?)));
            place.is_some_and(|place| self.places.contains(&place))
        })
    }
}
