//! The own zones of a plan. Source: products §10.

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
