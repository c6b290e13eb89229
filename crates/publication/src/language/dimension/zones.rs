//! The code lists of own zones. Zones may overlap, so a row of a view can be in several.

use std::collections::BTreeMap;

use reference::OwnZone;

use super::code_list::{CodeList, NOWHERE};
use super::codes::Codes;
use crate::model::Dimension;

impl Codes {
    /// The same lists with these zones, in the order of their names; a zone wholly outside the coverage is left out.
    #[must_use]
    pub fn with_zones<'all>(mut self, zones: impl IntoIterator<Item = &'all OwnZone>) -> Self {
        let is_covered = |sector: &usize| {
            let district = self.district_of(*sector).map(usize::from);
            district
                .and_then(|it| self.list(Dimension::PresentIn).positions.get(it))
                .is_some_and(|it| *it != NOWHERE)
        };
        let cut = |it: &OwnZone| {
            OwnZone::of(it.name.clone(), it.partner.clone(), it.members().filter(is_covered))
        };
        let mut zones: Vec<_> =
            zones.into_iter().map(cut).filter(|it| !it.sectors.is_empty()).collect();
        zones.sort_by(|one, other| one.name.cmp(&other.name));
        let list = CodeList::whole(zones.iter().map(|it| it.name.clone()));
        for dimension in Dimension::ALL.into_iter().filter(|it| it.is_zone()) {
            self.list_mut(dimension).clone_from(&list);
        }
        self.zones = zones.into();
        self
    }

    /// The zones on the list of a dimension of zones, each with the number that the list is indexed by.
    pub fn zones(&self, dimension: Dimension) -> impl Iterator<Item = (u16, &OwnZone)> {
        let listed = self.list(dimension).positions.iter().map(|it| *it != NOWHERE);
        (0..=u16::MAX).zip(&*self.zones).zip(listed).filter(|it| it.1).map(|it| it.0)
    }

    /// The most zones on the list of a dimension that share a sector; at least one.
    #[must_use]
    pub fn overlap(&self, dimension: Dimension) -> u64 {
        let mut zones = BTreeMap::<usize, u64>::new();
        for sector in self.zones(dimension).flat_map(|it| it.1.members()) {
            *zones.entry(sector).or_default() += 1;
        }
        zones.into_values().max().unwrap_or(1)
    }
}
