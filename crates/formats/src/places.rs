//! Outlines and points of places, from the geography, as geometries.
//!
//! Longitude first, WGS 84. Everything here is public and known before any data is read.

use geo_types::Point;
use reference::{District, DrawnPlace, Geography, polygons};
use wkb::Endianness;
use wkb::writer::{WriteOptions, write_multi_polygon, write_point};

use crate::tables::Level;

/// The spatial reference of all places: WGS 84 in degrees.
pub(crate) const EPSG: i32 = 4326;

/// What places of a level are drawn as; `None` for levels that are not drawn.
#[must_use]
pub const fn geometry_type(level: Level) -> Option<&'static str> {
    match level {
        Level::Sector => Some("Point"),
        Level::District => Some("MultiPolygon"),
        Level::Area | Level::Region | Level::Lad => None,
    }
}

/// The places of a level that are drawn.
#[must_use]
pub fn drawn(geography: &Geography, level: Level) -> Vec<DrawnPlace> {
    let own = |code: &String, name: &String| {
        Some(DrawnPlace {
            code: code.clone(),
            name: name.clone(),
            wkb: wkb(geography, level, code)?,
        })
    };
    match level {
        Level::Sector => {
            geography.sectors.iter().filter_map(|it| own(&it.code, &it.code)).collect()
        }
        Level::District => {
            geography.districts.iter().filter_map(|it| own(&it.code, &it.name)).collect()
        }
        Level::Area | Level::Region | Level::Lad => Vec::new(),
    }
}

/// The geometry of a place as well-known binary; `None` when it is not known.
pub(crate) fn wkb(geography: &Geography, level: Level, code: &str) -> Option<Vec<u8>> {
    let options = WriteOptions { endianness: Endianness::LittleEndian };
    let mut bytes = Vec::new();
    match level {
        Level::Sector => {
            let sector =
                geography.sectors.get(geography.position(reference::Level::Sector, code)?)?;
            write_point(&mut bytes, &Point::new(sector.lon, sector.lat), &options).ok()?;
        }
        Level::District => {
            let outline = polygons(&district(geography, code)?.outline)?;
            write_multi_polygon(&mut bytes, &outline, &options).ok()?;
        }
        Level::Area | Level::Region | Level::Lad => return None,
    }
    Some(bytes)
}

/// West, south, east, north of all these places; `None` when none is known.
pub(crate) fn bounds<'code>(
    geography: &Geography,
    level: Level,
    codes: impl Iterator<Item = &'code str>,
) -> Option<[f64; 4]> {
    let points = |code: &'code str| -> Vec<(f64, f64)> {
        match level {
            Level::Sector => {
                let at = geography.position(reference::Level::Sector, code);
                let sector = at.and_then(|at| geography.sectors.get(at));
                sector.map(|it| (it.lon, it.lat)).into_iter().collect()
            }
            Level::District => district(geography, code).map_or_default(|it| it.outline.concat()),
            Level::Area | Level::Region | Level::Lad => Vec::new(),
        }
    };
    codes.flat_map(points).fold(None, |bounds, (x, y)| {
        let [west, south, east, north] = bounds.unwrap_or([x, y, x, y]);
        Some([west.min(x), south.min(y), east.max(x), north.max(y)])
    })
}

fn district<'land>(geography: &'land Geography, code: &str) -> Option<&'land District> {
    let all = &geography.districts;
    let at = all.binary_search_by(|it| it.code.as_str().cmp(code)).ok()?;
    all.get(at)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_place_of_the_pack_can_be_drawn() {
        let geography = Geography::built_in();
        for it in &geography.districts {
            let outline = polygons(&it.outline).unwrap();
            let rings = outline.0.iter().map(|it| 1 + it.interiors().len()).sum::<usize>();
            assert_eq!(rings, it.outline.len(), "{}", it.code);
            assert!(wkb(geography, Level::District, &it.code).is_some());
        }
        assert!(
            geography.sectors.iter().all(|it| wkb(geography, Level::Sector, &it.code).is_some())
        );
    }

    #[test]
    fn an_unknown_place_has_no_geometry() {
        assert_eq!(wkb(Geography::built_in(), Level::District, "ZZ99"), None);
        assert_eq!(wkb(Geography::built_in(), Level::Region, "E12000001"), None);
    }
}
