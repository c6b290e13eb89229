//! The sectors that a cell serves by the operator's own maps, which replace the tile of its mast.
//!
//! A map says where a cell serves phones, and public places say where the people in that area are. A mast has the
//! sum of its cells, of which one that serves more people counts more, and so has each of its antennas. Source: products §10.

use std::collections::BTreeMap;

use geo::{Area, BoundingRect, Coord, InteriorPoint, Intersects, Polygon};

use super::atlas::Atlas;
use super::level::Level;
use super::model::Geography;
use super::network::Network;
use super::tiles::{density, shares_of_map};

/// The people of a cell by the number of their sector, up to a factor.
pub type Footprint = BTreeMap<usize, f64>;

/// About 400 points sample the polygons of a row: a sector's share is then right to about a hundredth.
const POINTS: f64 = 400.0;

/// The most points along a side of one polygon, which a thin one would exceed.
const SIDE_MOST: u16 = 64;

/// Turns the rows of maps into footprints.
pub struct Footprints<'land> {
    geography: &'land Geography,
    atlas: Atlas,
    densities: BTreeMap<usize, f64>,
    /// The sectors of each zone, by level.
    members: BTreeMap<Level, Vec<Vec<usize>>>,
}

impl<'land> Footprints<'land> {
    /// Ready for places of `geography`.
    #[must_use]
    pub fn new(geography: &'land Geography) -> Self {
        Self {
            geography,
            atlas: Atlas::new(geography),
            densities: BTreeMap::new(),
            members: BTreeMap::new(),
        }
    }

    /// One person in the zone with this code, of any level; its sectors share by their postcodes, or else equally.
    pub fn of_zone(&mut self, code: &str) -> Option<Footprint> {
        let (level, at) = self.geography.find(code)?;
        self.of_zone_at(level, at)
    }

    /// The same of the zone at a position among those of a level.
    #[doc(hidden)]
    pub fn of_zone_at(&mut self, level: Level, at: usize) -> Option<Footprint> {
        let land = self.geography;
        let sectors = self.members.entry(level).or_insert_with(|| land.members(level)).get(at)?;
        let own = sectors.iter().map(|it| (*it, f64::from(land.sectors[*it].postcodes.max(1))));
        Some(as_shares(&own.collect()).collect())
    }

    /// The people of a unit of area at a latitude and a longitude; nobody outside the geography.
    pub fn of_point(&mut self, (lat, lon): (f64, f64)) -> Footprint {
        self.people(Coord { x: lon, y: lat }).into_iter().collect()
    }

    /// The people of polygons in degrees.
    pub fn of_polygons(&mut self, polygons: &[Polygon]) -> Footprint {
        let (all, mut own) =
            (polygons.iter().map(Area::unsigned_area).sum::<f64>(), Footprint::new());
        for polygon in polygons.iter().filter(|it| it.unsigned_area() > 0.0 && all.is_finite()) {
            let points = points(polygon, POINTS / all);
            let each = polygon.unsigned_area() / points.iter().map(|_| 1.0).sum::<f64>();
            for (sector, people) in points.into_iter().filter_map(|it| self.people(it)) {
                *own.entry(sector).or_default() += each * people;
            }
        }
        own
    }

    fn people(&mut self, at: Coord) -> Option<(usize, f64)> {
        let is_on_globe = at.x.abs() <= 180.0 && at.y.abs() <= 90.0;
        let sector = is_on_globe.then(|| self.atlas.position(at.y, at.x))??;
        Some((
            sector,
            *self
                .densities
                .entry(sector)
                .or_insert_with(|| density(self.geography, &self.atlas, sector)),
        ))
    }
}

/// Points of a grid in a polygon, about so many for each square degree; at least one.
fn points(polygon: &Polygon, density: f64) -> Vec<Coord> {
    let Some(frame) = polygon.bounding_rect() else { return Vec::new() };
    let wanted = (frame.width() * frame.height() * density).sqrt();
    let side = (1..SIDE_MOST).find(|it| f64::from(*it) >= wanted).unwrap_or(SIDE_MOST);
    let part = |step: u16| (f64::from(step) + 0.5) / f64::from(side);
    let at = |it: u16| {
        frame.min()
            + Coord { x: frame.width() * part(it % side), y: frame.height() * part(it / side) }
    };
    let inside: Vec<Coord> = (0..side * side).map(at).filter(|it| polygon.intersects(it)).collect();
    if inside.is_empty() {
        polygon.interior_point().into_iter().map(|it| it.0).collect()
    } else {
        inside
    }
}

fn as_shares(own: &Footprint) -> impl Iterator<Item = (usize, f64)> {
    let all: f64 = own.values().sum();
    own.iter().map(move |(sector, people)| (*sector, people / all))
}

impl Network {
    /// The same masts, each with the sum of the footprints of its `cells`; one without has their mean, over the mast's tile.
    #[must_use]
    pub fn mapped<'maps>(&self, cells: impl Fn(u32) -> Vec<Option<&'maps Footprint>>) -> Self {
        let mut masts = self.masts().to_vec();
        for (mast, cells) in masts.iter_mut().zip((0..).map(cells)) {
            let cells: Vec<_> =
                cells.into_iter().map(|it| it.filter(|it| !it.is_empty())).collect();
            if cells.iter().all(Option::is_none) {
                continue;
            }
            let tile: Footprint = mast.sectors().map(|it| (it.0, it.1.into())).collect();
            let mut people = BTreeMap::<_, f64>::new();
            let masses = cells.iter().flatten().map(|it| it.values().sum::<f64>());
            let (all, mapped) = masses.fold((0.0, 0.0), |sum, it| (sum.0 + it, sum.1 + 1.0));
            let usual: Footprint = as_shares(&tile).map(|it| (it.0, it.1 * all / mapped)).collect();
            for (sector, own) in cells.iter().flat_map(|it| it.unwrap_or(&usual)) {
                *people.entry(*sector).or_default() += own;
            }
            mast.shares = shares_of_map(&people);
        }
        Self::new(masts)
    }
}

#[cfg(test)]
mod tests {
    use super::super::network::{Mast, SectorShare};
    use super::*;

    #[test]
    fn a_mast_has_the_people_of_all_its_cells_and_its_tile_for_those_without_a_map() {
        let shares = SectorShare::list([(9, 1_000)]);
        let tiles = Network::new(vec![Mast { lat: 53.0, lon: -2.0, near: Vec::new(), shares }]);
        let maps = [Footprint::from([(1, 10.0), (2, 20.0)]), Footprint::from([(2, 10.0)])];
        let of = |cells: &[Option<&Footprint>]| {
            tiles.mapped(|_| cells.to_vec()).masts()[0].sectors().collect::<Vec<_>>()
        };
        assert_eq!(of(&[Some(&maps[0]), Some(&maps[1])]), [(1, 250), (2, 750)]);
        assert_eq!(of(&[Some(&maps[1]), None]), [(2, 500), (9, 500)]);
        assert_eq!(of(&[None]), [(9, 1_000)]);
        // 1,200 faint sectors have a twentieth together, and no more.
        let tailed: Footprint =
            (0..=1_200).map(|it| (it, if it == 0 { 0.95 } else { 0.05 / 1_200.0 })).collect();
        let found = of(&[Some(&tailed)]);
        assert_eq!((found[0], found.iter().map(|it| it.1).sum::<u16>()), ((0, 950), 1_000));
    }
}
