//! The own zones of a plan. Source: products §10.

use std::collections::BTreeSet;

use error::Code;
use publication::View;
use publication::dimension::{ALL, Dimension};
use reference::OwnZone;

use super::PrivatePlan;
use error::{Error, Result};

fn of_zones() -> impl Iterator<Item = Dimension> {
    ALL.into_iter().filter(|it| it.is_zone())
}

/// A dimension of zones and another of the same place, if both are used: a row has only one of them.
#[must_use]
pub fn beside_zone(is_used: impl Fn(Dimension) -> bool) -> Option<(Dimension, Dimension)> {
    let other = |zone: Dimension| {
        ALL.into_iter().find(|it| *it != zone && it.role() == zone.role() && is_used(*it))
    };
    of_zones().filter(|it| is_used(*it)).find_map(|zone| Some((zone, other(zone)?)))
}

impl PrivatePlan {
    /// Whether rows are grouped or filtered by a dimension.
    #[must_use]
    pub fn names(&self, dimension: Dimension) -> bool {
        self.filters.iter().any(|it| it.dimension == dimension)
            || self.families.iter().any(|it| it.rows.contains(&dimension))
    }

    /// The zones that it counts in a dimension of zones, each with its number in the code list.
    pub fn zones(&self, dimension: Dimension) -> impl Iterator<Item = (u16, &OwnZone)> {
        let filter = self.filters.iter().find(|it| it.dimension == dimension);
        let is_named = self.names(dimension);
        let is_wanted = move |it: &OwnZone| filter.is_none_or(|own| own.bins.contains(&it.name));
        self.codes.zones(dimension).filter(move |it| is_named && is_wanted(it.1))
    }

    /// The plan whose sums allow for a row in each of several zones that overlap.
    #[must_use]
    pub fn overlapping(mut self) -> Self {
        for family in &mut self.families {
            let zones = family.rows.iter().filter(|it| it.is_zone());
            let times: u64 = zones.map(|it| self.codes.overlap(*it)).product();
            let sums = family.marginals.iter_mut().flat_map(|it| &mut it.sums);
            for most in sums.filter_map(|it| it.most.as_mut()) {
                *most = most.saturating_mul(times);
            }
        }
        self
    }

    /// Refuses a plan that counts one of the `venues` together with another zone. Less the other's figure, that would
    /// give the venue's where the floor hides it ([`reference::Atoms`]).
    ///
    /// # Errors
    /// `P40` then.
    pub fn check_venues(&self, venues: &BTreeSet<String>) -> Result<()> {
        let mut unions: Vec<Vec<&String>> = Vec::new();
        for dimension in publication::dimension::ALL.into_iter().filter(|it| it.is_zone()) {
            let is_apart = |it: &super::Family| {
                it.rows.contains(&dimension) && it.marginals.iter().all(|it| it.rows)
            };
            if !self.families.iter().all(is_apart) {
                unions.push(self.zones(dimension).map(|it| &it.1.name).collect());
            }
        }
        for selection in self.selected.iter().map(|it| &it.selection) {
            let merges = selection.merges.iter().filter(|it| it.dimension.is_zone());
            let filters = selection
                .cohorts
                .iter()
                .flat_map(|it| &it.filters)
                .filter(|it| it.dimension.is_zone());
            let groups = merges.flat_map(|it| &it.groups).chain(filters.map(|it| &it.bins));
            unions.extend(groups.map(|it| it.iter().collect()));
        }
        let found =
            unions.into_iter().filter(|it| it.len() > 1).flatten().find(|it| venues.contains(*it));
        found.map_or(Ok(()), |name| {
            Err(Error::policy(
                Code::P40,
                format!("`{name}` is a venue, and would be counted together with another zone"),
            )
            .remedy("group by the zone, or ask about it alone; nothing was charged"))
        })
    }

    /// Refuses a family with these rows if it would read the number of a zone as that of a sector, or the reverse.
    #[doc(hidden)]
    pub fn check_zones(&self, rows: &[Dimension]) -> Result<()> {
        let is_own = |it| rows.contains(&it) || self.filters.iter().any(|own| own.dimension == it);
        let is_missing = of_zones().any(|it| self.names(it) && !is_own(it))
            || self.view == View::ZonePresence && !is_own(Dimension::Zone);
        if is_missing || beside_zone(is_own).is_some() {
            return Err(Error::policy(
                Code::P03,
                "a place is a zone in some tables and not in others",
            )
            .allowed("a zone in all tables, without a district or authority of the same place"));
        }
        Ok(())
    }
}
