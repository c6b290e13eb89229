//! Public points that stand in for masts, where events have a position and there is no list of cells.
//!
//! A list made from the events would let one person's row add a mast, and so change the tiles in which others are counted.
//! The points follow from the geography alone: a lattice in each large sector, and one centre for small sectors of a district that
//! lie close together. An event is at the nearest point of its sector, so it keeps its district.
//! Guarantee: the cell of a row depends on that row and the geography alone. Source: privacy model §1.

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use arrow::array::StringArray;
use reference::{Atlas, Geography, Level, Margin, Point, RadioCell, Territory};
use serde::{Deserialize, Serialize};

use crate::mapping::Mapping;
use crate::readers::rows::{Chunk, value_of};
use crate::record::fields::events::{CELL_ID, LATITUDE, LONGITUDE, MCC};
use crate::record::network_codes::country_of;
use crate::record::rejection::Reason;

/// 500 m, as between the masts of a city: a resting phone then changes between neighbouring points, and makes no trip.
const APART_M: f64 = 500.0;

/// A large geography has about 50,000 points, as a national network has masts. With far fewer, short trips are lost.
const POINTS: usize = 50_000;
/// A sector is at most 16 points wide.
const STEPS_MOST: i8 = 16;

/// The cell of an event whose position lies beside the geography.
pub const ELSEWHERE: &str = "(outside the geography)";

/// A point that stands in for masts.
pub struct StandIn {
    /// Its name as a cell.
    pub name: Arc<str>,
    pub district: u16,
    pub lat: f64,
    pub lon: f64,
}

/// What each reader of events finds for itself.
struct Index {
    atlas: Atlas,
    territory: Territory,
    /// The points of each sector, once they were needed.
    points: Vec<OnceLock<Vec<StandIn>>>,
}

/// The points of a geography.
#[derive(Serialize, Deserialize)]
pub struct StandIns {
    geography: Arc<Geography>,
    /// For each sector, the one whose points it uses.
    of_sector: Vec<usize>,
    #[serde(skip)]
    index: OnceLock<Index>,
}

impl StandIns {
    pub fn new(geography: Arc<Geography>) -> Self {
        let centres: Vec<Point> =
            geography.sectors.iter().map(|it| Point::new(it.lat, it.lon)).collect();
        let mut of_sector: Vec<usize> = (0..centres.len()).collect();
        for district in geography.members(Level::District) {
            let mut points = Vec::<usize>::new();
            for sector in district {
                match points.iter().rfind(|it| centres[**it].distance_m(centres[sector]) < APART_M)
                {
                    Some(point) => of_sector[sector] = *point,
                    None => points.push(sector),
                }
            }
        }
        Self { geography, of_sector, index: OnceLock::new() }
    }

    /// All points.
    pub fn all(&self) -> impl Iterator<Item = &StandIn> {
        (0..self.of_sector.len())
            .filter(|it| self.of_sector[*it] == *it)
            .flat_map(|it| self.points_of(it))
    }

    fn index(&self) -> &Index {
        self.index.get_or_init(|| Index {
            atlas: Atlas::new(&self.geography),
            territory: Territory::of(&self.geography),
            points: self.of_sector.iter().map(|_| OnceLock::new()).collect(),
        })
    }

    fn points_of(&self, number: usize) -> &[StandIn] {
        let (Index { atlas, points, .. }, sector) = (self.index(), &self.geography.sectors[number]);
        points[number].get_or_init(|| {
            let steps = i8::try_from((POINTS / points.len()).isqrt())
                .map_or(STEPS_MOST, |it| it.clamp(1, STEPS_MOST));
            let lattice = atlas.lattice(number, sector, steps, APART_M / 1_000.0);
            let point = |(at, (lat, lon))| {
                let name = format!("{}{} ({at})", RadioCell::STAND_IN, sector.code).into();
                StandIn { name, district: sector.district, lat, lon }
            };
            lattice.into_iter().enumerate().map(point).collect()
        })
    }

    /// Gives events with positions their cells, and refuses those that have none.
    pub fn name_cells(&self, chunk: &mut Chunk, mapping: &Mapping) {
        if !mapping.has_positions() {
            return;
        }
        let (mut known, mut cells) = (HashMap::new(), Vec::with_capacity(chunk.rows));
        for row in 0..chunk.rows {
            let position =
                value_of(chunk.real(LATITUDE), row).zip(value_of(chunk.real(LONGITUDE), row));
            let cell = position.ok_or(Reason::BadPlace).and_then(|(lat, lon)| {
                known
                    .entry([lat, lon].map(f64::to_bits))
                    .or_insert_with(|| self.cell_at(lat, lon))
                    .clone()
            });
            // A customer in a foreign network needs no cell.
            let is_abroad = value_of(chunk.integer(MCC), row)
                .is_some_and(|it| !mapping.home_mcc.contains(&country_of(it)));
            cells.push(match cell {
                Ok(name) => Some(name),
                Err(_) if is_abroad => None,
                Err(Reason::Elsewhere) => Some(ELSEWHERE.into()),
                Err(reason) => {
                    chunk.refuse(row, reason);
                    None
                }
            });
        }
        chunk.set_text(CELL_ID, cells.into_iter().collect::<StringArray>());
    }

    fn cell_at(&self, lat: f64, lon: f64) -> Result<Arc<str>, Reason> {
        let Index { atlas, territory, .. } = self.index();
        let away = |it: &StandIn| Point::new(it.lat, it.lon).distance_m(Point::new(lat, lon));
        match territory.position(atlas, lat, lon, Margin::MAST) {
            _ if (lat, lon) == (0.0, 0.0) => Err(Reason::ZeroPlace),
            Some(sector) => {
                let nearest = self
                    .points_of(self.of_sector[sector])
                    .iter()
                    .min_by(|a, b| away(a).total_cmp(&away(b)));
                nearest.map(|it| Arc::clone(&it.name)).ok_or(Reason::BadPlace)
            }
            None if atlas.position(lat, lon).is_some() => Err(Reason::Elsewhere),
            None if atlas.position(lon, lat).is_some() => Err(Reason::SwappedPlace),
            None => Err(Reason::OutsideGeography),
        }
    }
}
