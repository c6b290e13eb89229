//! Counts the masts that tell the places of a plan from their neighbours. It reads the list of masts and the geography, and
//! never a person's row.
//!
//! Masts that stand closer than they reach locate a phone no better than fewer would. So a place counts no more masts than
//! fit into its area: a district of 0.72 km² has two, even if twenty stand there.

use std::collections::BTreeMap;

use error::Result;
use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::facts::MastCounts;
use reference::{Geography, Level, Network, OwnZone};
use vault::Snapshot;

/// The least square kilometres that count for one mast. In Hangzhou's densest streets, the median phone was still 235 m from
/// its mast. That is the median way to the nearest one where masts are 600 m apart. Source: docs/method.md.
const KM2_OF_MAST_MIN: f64 = 0.6 * 0.6;

/// How many masts count in each place.
#[derive(Default)]
pub(crate) struct Masts {
    /// The own zones that a plan names.
    pub zones: MastCounts,
    /// The districts and authorities that have any.
    pub places: MastCounts,
    /// All masts of those zones, as the corrections of earlier methods count them.
    pub zones_however_dense: MastCounts,
}

/// The masts and the area of some sectors.
#[derive(Clone, Copy, Default)]
struct Extent {
    masts: f64,
    km2: f64,
}

impl Extent {
    fn plus(self, other: Self) -> Self {
        Self { masts: self.masts + other.masts, km2: self.km2 + other.km2 }
    }

    /// A geography may tell no area, as of its only sector.
    fn effective_masts(self) -> f64 {
        if self.km2 > 0.0 { self.masts.min(self.km2 / KM2_OF_MAST_MIN) } else { self.masts }
    }
}

/// Those of a plan; empty if it counts no stays.
pub(crate) fn of(plan: &PrivatePlan, snapshot: &Snapshot) -> Result<Masts> {
    let dimensions = Dimension::ALL.into_iter().filter(|dimension| dimension.is_zone());
    let zones: Vec<&OwnZone> =
        dimensions.flat_map(|dimension| plan.zones(dimension)).map(|(_, zone)| zone).collect();
    let is_needed = plan.view.is_of_stays() || !zones.is_empty();
    let Some(path) = snapshot.stays.masts.as_deref().filter(|_| is_needed) else {
        return Ok(Masts::default());
    };
    let sectors = extents_of_sectors(&vault::masts::read(path)?, &snapshot.geography);
    let mut masts =
        Masts { places: masts_of_places(&sectors, &snapshot.geography), ..Masts::default() };
    for zone in zones {
        let parts = zone.members().filter_map(|sector| sectors.get(sector).copied());
        let extent = parts.fold(Extent::default(), Extent::plus);
        masts.zones.insert(zone.name.clone(), extent.effective_masts());
        masts.zones_however_dense.insert(zone.name.clone(), extent.masts);
    }
    Ok(masts)
}

/// A mast that gives a third of its people to a sector is a third of a mast there.
fn extents_of_sectors(network: &Network, geography: &Geography) -> Vec<Extent> {
    let areas = geography.sector_areas_km2().into_iter();
    let mut sectors: Vec<Extent> = areas.map(|km2| Extent { masts: 0.0, km2 }).collect();
    for mast in network.masts() {
        let whole: f64 = mast.sectors().map(|(_, weight)| f64::from(weight)).sum();
        for (sector, weight) in mast.sectors() {
            if let Some(sector) = sectors.get_mut(sector) {
                sector.masts += f64::from(weight) / whole.max(1.0);
            }
        }
    }
    sectors
}

fn masts_of_places(sectors: &[Extent], geography: &Geography) -> MastCounts {
    let mut places = BTreeMap::<&str, Extent>::new();
    for (sector, extent) in sectors.iter().enumerate() {
        for level in [Level::District, Level::Lad] {
            let number = geography.number(sector, level);
            if let Some(code) = number.and_then(|number| geography.code(level, number)) {
                let place = places.entry(code).or_default();
                *place = place.plus(*extent);
            }
        }
    }
    let served = places.into_iter().filter(|(_, extent)| extent.masts > 0.0);
    served.map(|(code, extent)| (code.to_owned(), extent.effective_masts())).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_place_counts_no_more_masts_than_fit_into_its_area() {
        let geography = Geography::built_in();
        let extent = |sector: &reference::Sector| match &sector.code[..4] {
            "LU1 " => Extent { masts: 4.0, km2: 0.144 },
            "LU2 " => Extent { masts: 4.0, km2: 10.0 },
            _ => Extent { masts: 0.0, km2: 1.0 },
        };
        let sectors: Vec<Extent> = geography.sectors.iter().map(extent).collect();
        let masts = masts_of_places(&sectors, geography);
        // The two districts have five sectors and four.
        assert!(
            (masts["LU1"] - 2.0).abs() < 1e-9 && (masts["LU2"] - 16.0).abs() < 1e-9,
            "{masts:?}"
        );
        assert_eq!(masts.get("LU3"), None);
    }
}
