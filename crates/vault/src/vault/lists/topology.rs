//! Radio cells and their coverage maps as the vault keeps them: `<period>/cells-<n>.csv` and
//! `reference/coverage-<digest>.csv`. Nothing here is about people.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use error::Result;
use publication::Period;
use reference::{Beam, Footprint, MastAntennas, MastSites, Network, RadioCell};
use serde::{Deserialize, Serialize};

use super::facts;
pub use super::list_history::FIRST_DAY;

/// Where a cell was on a range of days, or that it had no valid location.
#[derive(Serialize, Deserialize)]
pub struct StoredCell {
    pub cell: String,
    pub first_day: u8,
    pub last_day: u8,
    pub district: u16,
    pub latitude: f64,
    pub longitude: f64,
    /// Absent where the location is valid.
    #[serde(default)]
    pub is_ambiguous: Option<bool>,
    /// This and the next two columns are missing in formats up to 8.
    #[serde(default)]
    pub azimuth: Option<f64>,
    #[serde(default)]
    pub beam_width: Option<f64>,
    #[serde(default)]
    pub is_small: bool,
}

impl StoredCell {
    /// How it radiates.
    #[must_use]
    pub fn beam(&self) -> Beam {
        Beam::new(self.azimuth, self.beam_width, self.is_small).unwrap_or_default()
    }
}

/// What the map of a cell says of one sector.
#[derive(Serialize, Deserialize)]
pub struct StoredCoverage {
    pub cell: String,
    pub sector: usize,
    pub weight: f64,
}

/// The footprint of each cell that has a map.
pub type CoverageMaps = BTreeMap<String, Footprint>;

/// Reads the maps, if there is a file of them.
///
/// # Errors
/// `F10` when it is damaged.
pub fn read_maps(path: Option<&Path>) -> Result<CoverageMaps> {
    let mut maps = CoverageMaps::new();
    for part in path.map_or(Ok(Vec::<StoredCoverage>::new()), facts::read)? {
        maps.entry(part.cell).or_default().insert(part.sector, part.weight);
    }
    Ok(maps)
}

/// The cells of a month, and the masts that they form.
#[derive(Default)]
pub struct Topology {
    /// In the order of their files and rows; stored events point into it.
    pub cells: Vec<RadioCell>,
    pub sites: MastSites,
    /// How many masts were known after each file.
    pub masts_after: Vec<u32>,
}

impl Topology {
    /// Reads the files of a month, the oldest first.
    ///
    /// # Errors
    /// `F10` when one is damaged.
    pub fn read(files: &[PathBuf], period: Period) -> Result<Self> {
        let (mut topology, mut masts) = (Self::default(), 0);
        let length = period.first_day().days_in_month().unsigned_abs();
        for path in files {
            let mut rows: Vec<StoredCell> = facts::read(path)?;
            rows.retain(|it| it.is_ambiguous.is_none());
            let listed: BTreeSet<&String> = rows.iter().map(|it| &it.cell).collect();
            for cell in topology.cells.iter_mut().filter(|it| !it.is_superseded) {
                cell.is_superseded = listed.contains(&cell.name);
            }
            for row in rows {
                let stands = |day: &u8| (row.first_day..=row.last_day).contains(&(FIRST_DAY + day));
                let mut cell = RadioCell::default();
                cell.days = (0..length).filter(stands).fold(0, |days, day| days | 1 << day);
                // Stored stays hold these numbers, which a load gives for all 32 days that a set can name.
                cell.mast = (0..32)
                    .any(|day| stands(&day))
                    .then(|| topology.sites.add(row.latitude, row.longitude));
                masts = masts.max(cell.mast.map_or(0, |it| it + 1));
                cell.beam = row.beam();
                (cell.name, cell.district) = (row.cell, row.district);
                (cell.lat, cell.lon) = (row.latitude, row.longitude);
                topology.cells.push(cell);
            }
            topology.masts_after.push(masts);
        }
        Ok(topology)
    }

    /// Gives each standing cell an antenna at its mast in `network`. No number of an `earlier` antenna changes.
    #[must_use]
    pub fn antennas(
        &self,
        network: &Network,
        maps: &CoverageMaps,
        mut earlier: BTreeMap<u32, MastAntennas>,
    ) -> BTreeMap<u32, MastAntennas> {
        let mut standing = BTreeMap::<Option<u32>, Vec<&RadioCell>>::new();
        for cell in self.cells.iter().filter(|cell| !cell.is_superseded && cell.days != 0) {
            standing.entry(cell.mast).or_default().push(cell);
        }
        for (number, mast) in (0..).zip(network.masts()) {
            let cells = standing.remove(&Some(number)).unwrap_or_default();
            earlier.entry(number).or_default().update((number, mast), &cells, maps);
        }
        earlier.retain(|_, antennas| !antennas.is_default());
        earlier
    }

    /// A network of tiles with the maps of its cells in their place.
    #[must_use]
    pub fn mapped(&self, tiles: &Network, maps: &CoverageMaps) -> Network {
        let mut names = BTreeMap::<Option<u32>, BTreeSet<&str>>::new();
        for cell in self.cells.iter().filter(|it| !it.is_superseded && !maps.is_empty()) {
            names.entry(cell.mast).or_default().insert(&cell.name);
        }
        tiles.mapped(|mast| {
            names.get(&Some(mast)).into_iter().flatten().map(|it| maps.get(*it)).collect()
        })
    }
}
