//! Counts the masts of the places whose stays a plan may count. It reads the list of masts, and never a person's row.

use std::collections::BTreeMap;

use error::Result;
use planning::plan::PrivatePlan;
use publication::dimension::Dimension;
use publication::facts::MastCounts;
use reference::{Geography, Level, Network, OwnZone};
use vault::Snapshot;

/// How many masts serve each place.
#[derive(Default)]
pub(crate) struct Masts {
    /// The own zones that a plan names.
    pub zones: MastCounts,
    /// The districts and authorities that have any.
    pub places: MastCounts,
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
    let of_sectors = masts_of_sectors(&vault::masts::read(path)?);
    let masts = |zone: &OwnZone| {
        zone.members()
            .filter_map(|sector| of_sectors.get(&sector))
            .fold(0.0, |sum, masts| sum + masts)
    };
    Ok(Masts {
        zones: zones.into_iter().map(|zone| (zone.name.clone(), masts(zone))).collect(),
        places: masts_of_places(&of_sectors, &snapshot.geography),
    })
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

fn masts_of_places(of_sectors: &BTreeMap<usize, f64>, geography: &Geography) -> MastCounts {
    let mut places = MastCounts::new();
    for (sector, masts) in of_sectors {
        for level in [Level::District, Level::Lad] {
            let number = geography.number(*sector, level);
            if let Some(code) = number.and_then(|number| geography.code(level, number)) {
                *places.entry(code.to_owned()).or_default() += masts;
            }
        }
    }
    places
}
