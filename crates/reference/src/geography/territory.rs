//! Tells the places of a regional geography from those beside it.
//!
//! The atlas gives a place the nearest sector within 50 km, which suits a country with a coast. On the geography of one
//! city, it would move the next city in. Where zones have outlines, these say where the geography ends. Where they have
//! only centres, it ends a little beyond the convex hull of these.

use geo::{ConvexHull, Intersects, MultiPoint, Point, Polygon};

use super::atlas::Atlas;
use super::levels::System;
use super::model::Geography;

/// How far outside a geography a place may lie and still count in it.
#[derive(Clone, Copy, Debug)]
pub struct Margin {
    beyond_outline_km: f64,
    beyond_centre_km: f64,
    /// The same in distances between neighbouring centres, since rural zones are larger.
    spacings: f64,
}

impl Margin {
    /// For a place of which something else says that it lies outside.
    pub const NONE: Self = Self { beyond_outline_km: 0.0, beyond_centre_km: 0.0, spacings: 0.5 };
    /// For a home, which a generalised border may cut off.
    pub const HOME: Self = Self { beyond_outline_km: 0.25, beyond_centre_km: 1.5, spacings: 2.0 };
    /// For a mast, which serves phones across a border.
    pub const MAST: Self = Self { beyond_outline_km: 3.0, beyond_centre_km: 5.0, spacings: 2.0 };
}

/// The land of a geography.
pub struct Territory {
    /// Around the centres of all sectors; `None` where the atlas alone decides.
    hull: Option<Polygon>,
}

impl Territory {
    /// That of a geography.
    #[must_use]
    pub fn of(land: &Geography) -> Self {
        // Great Britain ends at the sea, hexagons end exactly, and a single point has no known size.
        let is_one_point = land.sectors.len() == 1 && land.outlines.is_empty();
        let is_settled = land.is_built_in() || land.levels().system() == System::H3 || is_one_point;
        let centres =
            || land.sectors.iter().map(|it| Point::new(it.lon, it.lat)).collect::<MultiPoint>();
        Self { hull: (!is_settled).then(|| centres().convex_hull()) }
    }

    /// The position of the sector of a place in degrees; `None` beyond the margin. `atlas` is of the same geography.
    #[must_use]
    pub fn position(&self, atlas: &Atlas, lat: f64, lon: f64, margin: Margin) -> Option<usize> {
        let sector = atlas.position(lat, lon)?;
        let Some(hull) = &self.hull else { return Some(sector) };
        let place = Point::new(lon, lat);
        let gap = atlas.gap(place.0)?;
        let is_within = match gap.spacing_km {
            None => gap.km <= margin.beyond_outline_km,
            // A farm may lie far from the close centres of the next village, and yet amid the geography.
            Some(spacing_km) => {
                gap.km <= margin.beyond_centre_km.max(margin.spacings * spacing_km)
                    || margin.beyond_centre_km > 0.0 && hull.intersects(&place)
            }
        };
        is_within.then_some(sector)
    }
}
