//! Finds the hexagons that cover a shape.

use std::collections::BTreeSet;

use h3o::CellIndex;

use super::hexagons::{HexagonError, Hexagons, boundary, cell, centre};
use super::level::Level;
use super::model::{Ring, SECTORS_MAX, ZONES_MAX};
use super::shape::Shape;
use super::zones::Zone;

impl Hexagons {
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
        let outline = land.outline(Level::Sector, sector)[0].clone();
        assert_eq!((outline.len(), crate::ring(outline.clone(), true)), (7, Some(outline)));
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
        assert_eq!(around((40.4, -3.7), 500_000.0, &[12, 7]).err(), Some(too_many));
        assert_eq!(around((-17.0, 179.98), 1_000.0, &[7]).err(), Some(HexagonError::Antimeridian));
    }
}
