//! Counts the masts of the own zones that a plan names. It reads the list of masts, and never a person's row.

use std::collections::BTreeMap;

use error::Result;
use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::zone_masts::ZoneMasts;
use reference::{Network, OwnZone};
use vault::Snapshot;

/// Those of a plan; empty if it names no zone.
pub(super) fn of(plan: &PrivatePlan, snapshot: &Snapshot) -> Result<ZoneMasts> {
    let dimensions = Dimension::ALL.into_iter().filter(|dimension| dimension.is_zone());
    let zones: Vec<&OwnZone> =
        dimensions.flat_map(|dimension| plan.zones(dimension)).map(|(_, zone)| zone).collect();
    let Some(path) = snapshot.stays.masts.as_deref().filter(|_| !zones.is_empty()) else {
        return Ok(ZoneMasts::new());
    };
    let of_sectors = masts_of_sectors(&vault::masts::read(path)?);
    let masts = |zone: &OwnZone| {
        zone.members()
            .filter_map(|sector| of_sectors.get(&sector))
            .fold(0.0, |sum, masts| sum + masts)
    };
    Ok(zones.into_iter().map(|zone| (zone.name.clone(), masts(zone))).collect())
}

/// A mast that gives a third of its people to a sector is a third of a mast there.
fn masts_of_sectors(network: &Network) -> BTreeMap<usize, f64> {
    let mut masts = BTreeMap::new();
    for mast in network.masts() {
        let whole: f64 = mast.sectors().map(|(_, weight)| f64::from(weight)).sum();
        for (sector, weight) in mast.sectors() {
            *masts.entry(sector).or_default() += f64::from(weight) / whole.max(1.0);
        }
    }
    masts
}
