//! Tells the places of a regional geography from those beside it.
//!
//! The atlas gives a place the nearest sector within 50 km, which suits a country with a coast. On the geography of one
//! city, it would move the next city in. Where zones have outlines, these say where the geography ends. Where they have
//! only centres, it ends a little beyond the convex hull of these.

use std::collections::BTreeSet;

use geo::{ConvexHull, Intersects, MultiPoint, Point, Polygon};

use super::atlas::Atlas;
use super::levels::System;
use super::model::Geography;
use super::network::{Mast, Network};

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
    /// The border, as far as it is known.
    const BORDER: Self = Self { beyond_outline_km: 0.0, ..Self::HOME };
    /// No rough drawing of a coast leaves a mast so far out.
    const ROUGH_BORDER: Self = Self { beyond_outline_km: 1.0, ..Self::HOME };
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

    /// For each mast, whether its people are outside the geography, although it stands within [`Margin::MAST`].
    ///
    /// A mast across a border serves some people inside, and one inside as many across it, so each counts on its own
    /// side. There are two exceptions. A mast just off a roughly drawn coast leads to no mast that is clearly outside.
    /// And a district that no mast inside serves keeps those that do.
    #[doc(hidden)]
    #[must_use]
    pub fn masts_outside(land: &Geography, network: &Network) -> Vec<bool> {
        let (territory, masts) = (Self::of(land), network.masts());
        let mut is_outside = vec![false; masts.len()];
        if territory.hull.is_none() {
            return is_outside;
        }
        let atlas = Atlas::new(land);
        let is_beyond = |number: usize, margin| {
            masts.get(number).is_some_and(|mast| {
                territory.position(&atlas, mast.lat, mast.lon, margin).is_none()
            })
        };
        let mut reached: Vec<usize> =
            (0..masts.len()).filter(|number| is_beyond(*number, Margin::ROUGH_BORDER)).collect();
        while let Some(number) = reached.pop() {
            if !std::mem::replace(&mut is_outside[number], true) {
                let neighbours =
                    masts[number].near.iter().filter_map(|near| usize::try_from(*near).ok());
                reached.extend(neighbours.filter(|near| is_beyond(*near, Margin::BORDER)));
            }
        }
        let districts = |mast: &Mast| -> Vec<u16> {
            mast.sectors()
                .filter_map(|(sector, _)| Some(land.sectors.get(sector)?.district))
                .collect()
        };
        let inside = masts.iter().zip(&is_outside).filter(|(_, is_outside)| !**is_outside);
        let served: BTreeSet<u16> = inside.flat_map(|(mast, _)| districts(mast)).collect();
        for (mast, is_outside) in masts.iter().zip(&mut is_outside) {
            *is_outside &= districts(mast).iter().all(|district| served.contains(district));
        }
        is_outside
    }
}
