//! A geography of H3's hexagons, which needs no file of boundaries.
//!
//! Each level is a resolution, and a hexagon lies in its parent by H3's index. The seven children of a hexagon cover it
//! only roughly, so the outline of a coarser one is approximate. A geography consists of whole districts.
//! Source: h3geo.org, "Indexing".

use h3o::{CellIndex, LatLng, Resolution};

use super::level::Level;
use super::levels::{LevelName, Levels, System};

/// The levels that are hexagons, from fine to coarse, each with its usual steps of resolution above the sectors.
const STEPS: [(Level, u8); 5] = [
    (Level::Sector, 0),
    (Level::District, 2),
    (Level::Lad, 3),
    (Level::Area, 4),
    (Level::Region, 5),
];

/// The resolutions of sectors, districts, authorities, areas and regions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Hexagons(pub(super) [Resolution; STEPS.len()]);

/// Why there is no such geography of hexagons.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum HexagonError {
    /// The resolutions are not valid.
    #[error("resolutions must fall from level to level, from at most 12 to at least 0")]
    Resolutions,
    /// The shape needs more hexagons than a level can have.
    #[error("it needs more than {most} hexagons of resolution {resolution}")]
    TooMany {
        /// Of what resolution.
        resolution: u8,
        /// The limit.
        most: usize,
    },
    /// A hexagon would be drawn the long way round the globe.
    #[error("its hexagons reach the meridian of 180° or a pole")]
    Antimeridian,
}

impl Hexagons {
    /// With the resolutions of the first levels; each further one is its usual step coarser.
    ///
    /// # Errors
    /// [`HexagonError::Resolutions`].
    pub fn new(first: &[u8]) -> Result<Self, HexagonError> {
        let mut all = first.to_vec();
        for [finer, own] in STEPS.array_windows().skip(first.len().saturating_sub(1)) {
            all.extend(all.last().and_then(|it| it.checked_sub(own.1 - finer.1)));
        }
        let is_valid = all.is_sorted_by(|a, b| a > b) && all.iter().all(|it| *it <= 12);
        let all: Vec<Resolution> = all.into_iter().filter_map(|it| it.try_into().ok()).collect();
        all.try_into().ok().filter(|_| is_valid).map(Self).ok_or(HexagonError::Resolutions)
    }

    /// Those that some levels are named after; `None` for another system.
    pub(super) fn of(levels: &Levels) -> Option<Self> {
        let number = |it: &(Level, u8)| levels.name(it.0).strip_prefix("h3_")?.parse().ok();
        let all: Vec<u8> = STEPS.iter().map(number).collect::<Option<_>>()?;
        Self::new(&all).ok().filter(|_| levels.system() == System::H3)
    }

    /// Its levels: `h3_9` and so on.
    #[must_use]
    pub fn levels(self) -> Levels {
        let named = STEPS.into_iter().zip(self.0).map(|((level, _), resolution)| {
            let [label, plural] = ["hexagon", "hexagons"].map(|it| format!("H3-{resolution} {it}"));
            (level, LevelName { name: format!("h3_{resolution}"), label, plural })
        });
        Levels::new(System::H3, named)
    }

    /// The index of the sector of a place in degrees.
    pub(super) fn sector(self, lat: f64, lon: f64) -> Option<u64> {
        cell(lat, lon, self.0[0]).map(u64::from)
    }
}

/// The outline of the hexagon with this code.
pub(super) fn outline(code: &str) -> Option<Vec<(f64, f64)>> {
    code.parse().ok().map(boundary)
}

pub(super) fn cell(lat: f64, lon: f64, resolution: Resolution) -> Option<CellIndex> {
    Some(LatLng::new(lat, lon).ok()?.to_cell(resolution))
}

/// Longitude and latitude.
pub(super) fn centre(cell: CellIndex) -> (f64, f64) {
    let centre = LatLng::from(cell);
    (centre.lng(), centre.lat())
}

/// Its corners, which H3 lists counter-clockwise, with the first repeated.
pub(super) fn boundary(cell: CellIndex) -> Vec<(f64, f64)> {
    // To a decimetre, which keeps maps small.
    let rounded = |degrees: f64| (degrees * 1e6).round() / 1e6;
    let corners = cell.boundary();
    corners.iter().chain(corners.first()).map(|it| (rounded(it.lng()), rounded(it.lat()))).collect()
}
