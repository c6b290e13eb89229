//! A geography of H3's hexagons, which needs no file of boundaries.
//!
//! Each level is a resolution, and a hexagon lies in its parent by H3's index. The seven children of a hexagon cover it
//! only roughly, so the outline of a coarser one is approximate. A geography consists of whole districts.
//! Source: h3geo.org, "Indexing".

use std::collections::BTreeSet;

use h3o::{CellIndex, LatLng, Resolution};

use super::level::Level;
use super::levels::{LevelName, Levels, System};
use super::model::{Ring, SECTORS_MAX, ZONES_MAX};
use super::shape::Shape;
use super::zones::{Zone, ring};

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
pub struct Hexagons([Resolution; STEPS.len()]);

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

    /// The list from which [`super::Geography::of_system`] makes the geography that covers a shape: its districts, and
    /// a country with this name.
    ///
    /// # Errors
    /// [`HexagonError`] when the shape is too large for these resolutions, or lies at the meridian of 180°.
    pub fn cover(self, shape: &Shape, country: &str) -> Result<Vec<Zone>, HexagonError> {
        let [fine, coarse, ..] = self.0;
        let each = 7_usize.pow(u32::from(u8::from(fine) - u8::from(coarse)));
        let (resolution, most, districts) = if SECTORS_MAX / each < ZONES_MAX {
            (fine, SECTORS_MAX, SECTORS_MAX / each)
        } else {
            (coarse, ZONES_MAX, ZONES_MAX)
        };
        let too_many = HexagonError::TooMany { resolution: resolution.into(), most };
        let mut found = BTreeSet::new();
        // The border first, in steps of half a sector; then everything that it encloses.
        let step = fine.edge_length_km() / super::atlas::DEGREE_KM / 2.0;
        for (lon, lat) in shape.outline().iter().flat_map(|it| along(it, step)) {
            found.extend(cell(lat, lon, fine).and_then(|it| it.parent(coarse)));
            if found.len() > districts {
                return Err(too_many);
            }
        }
        let (mut open, holds): (Vec<CellIndex>, _) =
            (found.iter().copied().collect(), shape.index());
        while let Some(own) = open.pop() {
            for next in own.grid_disk_safe(1) {
                if !found.contains(&next) && holds(centre(next)) {
                    found.insert(next);
                    open.push(next);
                }
            }
            if found.len() > districts {
                return Err(too_many);
            }
        }
        let crosses =
            |it: &CellIndex| boundary(*it).array_windows().any(|[a, b]| (a.0 - b.0).abs() > 180.0);
        if found.iter().any(crosses) {
            return Err(HexagonError::Antimeridian);
        }
        let districts = found.into_iter().map(|it| Zone::new(Level::District, it.to_string()));
        Ok(districts.chain([Zone::new(Level::Country, country.to_owned())]).collect())
    }

    /// All zones of the geography of a list from [`Self::cover`]; `None` for another list.
    pub(super) fn zones(self, listed: &[Zone]) -> Option<Vec<Zone>> {
        let (country, districts) = listed.split_last()?;
        let [fine, coarse, lad, area, region] = self.0;
        let (mut all, mut above) = (vec![country.clone()], BTreeSet::new());
        let code = |own: CellIndex, resolution| own.parent(resolution).map(|it| it.to_string());
        for district in districts {
            let own =
                district.id.parse().ok().filter(|it: &CellIndex| it.resolution() == coarse)?;
            let (parent, authority) = (code(own, area), code(own, lad));
            all.extend(own.children(fine).map(|it| Zone {
                parent: Some(district.id.clone()),
                lad: authority.clone(),
                point: Some(centre(it)),
                ..Zone::new(Level::Sector, it.to_string())
            }));
            above.insert((Level::Lad, authority?, None));
            above.insert((Level::Area, parent.clone()?, code(own, region)));
            above.insert((Level::Region, code(own, region)?, Some(country.id.clone())));
            all.push(Zone { parent, outline: vec![boundary(own)], ..district.clone() });
        }
        all.extend(
            above.into_iter().map(|(level, id, parent)| Zone { parent, ..Zone::new(level, id) }),
        );
        Some(all)
    }

    /// The index of the sector of a place in degrees.
    pub(super) fn sector(self, lat: f64, lon: f64) -> Option<u64> {
        cell(lat, lon, self.0[0]).map(u64::from)
    }
}

/// The outline of the hexagon with this code.
pub(super) fn outline(code: &str) -> Option<Ring> {
    code.parse().ok().map(boundary)
}

fn cell(lat: f64, lon: f64, resolution: Resolution) -> Option<CellIndex> {
    Some(LatLng::new(lat, lon).ok()?.to_cell(resolution))
}

/// Longitude and latitude.
fn centre(cell: CellIndex) -> (f64, f64) {
    let centre = LatLng::from(cell);
    (centre.lng(), centre.lat())
}

fn boundary(cell: CellIndex) -> Ring {
    // To a decimetre, which keeps maps small.
    let rounded = |degrees: f64| (degrees * 1e6).round() / 1e6;
    let corners = cell.boundary().iter().map(|it| (rounded(it.lng()), rounded(it.lat()))).collect();
    ring(corners, true).unwrap_or_default()
}

/// Points along a ring, at most `step` degrees apart.
fn along(ring: &Ring, step: f64) -> impl Iterator<Item = (f64, f64)> {
    ring.array_windows().flat_map(move |[from, to]| {
        let (east, north) = (to.0 - from.0, to.1 - from.1);
        let parts = (0_u32..).map(move |it| f64::from(it) * step / east.hypot(north));
        parts.take_while(|it| *it < 1.0).map(move |it| (from.0 + it * east, from.1 + it * north))
    })
}

#[cfg(test)]
mod tests {
    use super::super::{Atlas, Geography};
    use super::*;

    fn around(centre: (f64, f64), radius_m: f64, first: &[u8]) -> Result<Geography, HexagonError> {
        let (hexagons, circle) = (Hexagons::new(first)?, Shape::circle(centre, radius_m).unwrap());
        Ok(Geography::of_system(hexagons.levels(), &hexagons.cover(&circle, "Here")?).unwrap())
    }

    /// The example of H3's documentation of `latLngToCell`.
    #[test]
    fn a_place_is_in_the_hexagon_that_h3_names_and_none_is_beyond_the_cover() {
        let land = around((45.0, 40.0), 400_000.0, &[5, 4, 2]).unwrap();
        let atlas = Atlas::new(&land);
        let sector = atlas.position(45.0, 40.0).unwrap();
        let code = |level| land.code(level, land.number(sector, level).unwrap());
        assert_eq!(
            (code(Level::Lad), code(Level::Country)),
            (Some("822d57fffffffff"), Some("Here"))
        );
        assert_eq!(land.levels().own("present_lad"), "present_h3_2");
        assert_eq!(land.outline(Level::Sector, sector)[0].len(), 7);
        assert_eq!(atlas.sector(45.0, 46.0), None);
    }

    #[test]
    fn every_place_of_a_shape_is_covered() {
        let land = around((40.4, -3.7), 9_000.0, &[9]).unwrap();
        let circle = Shape::circle((40.4, -3.7), 9_000.0).unwrap();
        let atlas = Atlas::new(&land);
        assert!(circle.fit(&land, &atlas).samples.iter().all(|it| it.sector.is_some()));
        assert!(circle.outline()[0].iter().all(|it| atlas.sector(it.1, it.0).is_some()));
        assert_eq!(land.sectors.len(), 49 * land.districts.len());
    }

    #[test]
    fn the_last_of_many_sectors_has_its_own_place_and_its_district_s_short_number() {
        let land = around((40.4, -3.7), 50_000.0, &[9]).unwrap();
        let (last, sector) = land.sectors.iter().enumerate().next_back().unwrap();
        let atlas = Atlas::new(&land);
        assert!(land.is_wide() && atlas.sector(sector.lat, sector.lon).is_none());
        assert_eq!(atlas.position(sector.lat, sector.lon), Some(last));
        let first = land.of_short(land.short(last).unwrap()).unwrap();
        assert_eq!((first.district, first.lad), (sector.district, sector.lad));
    }

    #[test]
    fn what_cannot_be_numbered_or_drawn_is_refused() {
        for first in [&[][..], &[4], &[9, 9], &[13], &[9, 8, 7, 6, 5, 4]] {
            assert_eq!(Hexagons::new(first), Err(HexagonError::Resolutions), "{first:?}");
        }
        let too_many = HexagonError::TooMany { resolution: 12, most: SECTORS_MAX };
        assert_eq!(around((40.4, -3.7), 500_000.0, &[12]).err(), Some(too_many));
        assert_eq!(around((-17.0, 179.98), 1_000.0, &[7]).err(), Some(HexagonError::Antimeridian));
    }
}
