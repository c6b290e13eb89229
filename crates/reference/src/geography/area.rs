//! The area of each sector, as far as a geography tells it.

use geo::{Area, Polygon};
use rstar::RTree;

use super::atlas::DEGREE_KM;
use super::level::Level;
use super::levels::System;
use super::model::{Geography, Ring};
use super::sphere::{RADIUS_KM, on_sphere};

impl Geography {
    /// The square kilometres of each sector: an equal part of the finest outline around it. A sector that has only a
    /// point is taken for a square as wide as the way to the next point, which errs on the small side.
    #[doc(hidden)]
    #[must_use]
    pub fn sector_areas_km2(&self) -> Vec<f64> {
        if self.levels().system() == System::H3 {
            // The hexagons of one country are nearly equal.
            return vec![area_km2(&self.outline(Level::Sector, 0)); self.sectors.len()];
        }
        let mut areas = vec![None; self.sectors.len()];
        for level in [Level::Sector, Level::District, Level::Lad] {
            for (number, sectors) in self.members(level).into_iter().enumerate() {
                let whole = area_km2(&self.outline(level, number));
                let part = whole / f64::from(u32::try_from(sectors.len()).unwrap_or(u32::MAX));
                for sector in sectors.into_iter().filter(|_| whole > 0.0) {
                    areas[sector].get_or_insert(part);
                }
            }
        }
        let points: Vec<_> = self.sectors.iter().map(|it| on_sphere(it.lat, it.lon)).collect();
        let index = std::cell::LazyCell::new(|| RTree::bulk_load(points.clone()));
        let by_spacing = |point| {
            let next = index.nearest_neighbor_iter_with_distance_2(point).nth(1);
            next.map_or(0.0, |(_, squared)| RADIUS_KM.powi(2) * squared)
        };
        areas
            .into_iter()
            .zip(&points)
            .map(|(area, point)| area.unwrap_or_else(|| by_spacing(*point)))
            .collect()
    }
}

/// Holes wind against the land around them, and so are subtracted.
fn area_km2(rings: &[Ring]) -> f64 {
    let signed = rings.iter().filter_map(|ring| {
        let (_, latitude) = ring.first()?;
        let degrees = Polygon::new(ring.clone().into(), Vec::new()).signed_area();
        Some(degrees * DEGREE_KM.powi(2) * latitude.to_radians().cos())
    });
    signed.sum::<f64>().abs()
}
