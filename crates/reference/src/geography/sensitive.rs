//! Decides which masts serve a sensitive place, and are shut for it.
//!
//! A place is a circle. A mast serves it if (1) one of its cells stands in the circle, (2) the coverage map of one of
//! its cells reaches the circle, or (3) its Voronoi tile does. Maps overrule the tile only if all cells of the mast have
//! one, and some map serves the place. (4) A district in which most cells are shut is shut whole.
//!
//! Example: masts stand 1 km apart, and a clinic of radius 300 m lies 350 m north of one. That mast's tile ends at
//! 500 m and the clinic at 650 m, so it and its northern neighbour are shut. With a radius of 100 m, only it is.
//! Reads no person's rows. Source: inputs §7.

use std::collections::{BTreeMap, BTreeSet};
use std::f64::consts::TAU;

use geo::{Distance, Euclidean, Polygon};
use rstar::RTree;
use rstar::primitives::GeomWithData;
use serde::{Deserialize, Serialize};

use super::antenna::Antenna;
use super::atlas::{Atlas, DEGREE_KM};
use super::beam::Beam;
use super::footprint::Footprint;
use super::model::Geography;
use super::network::Network;
use super::point::Point;
use super::tiles::{Offset, nearer, turn};

/// 10 km: how far a tile reaches where no other mast is nearer.
const REACH_M: f64 = 10_000.0;

/// A hundredth: a smaller part of a cell's people, or of a sector's service, is the faint tail of a radio model.
const FAINT_SHARE: f64 = 0.01;

/// 2 km: how far from a place the masts that serve it are taken to stand, where no list says where masts are.
const UNLISTED_REACH_M: f64 = 2_000.0;

/// A place where nobody is counted.
#[derive(Clone, Copy, Debug, PartialEq, PartialOrd, Serialize, Deserialize)]
#[non_exhaustive]
pub struct SensitivePlace {
    /// Of its centre, degrees.
    pub latitude: f64,
    /// Of its centre, degrees.
    pub longitude: f64,
    /// How far it reaches, metres.
    pub radius_m: f64,
}

impl SensitivePlace {
    /// The circle around a latitude and a longitude.
    #[must_use]
    pub const fn new((latitude, longitude): (f64, f64), radius_m: f64) -> Self {
        Self { latitude, longitude, radius_m }
    }

    /// Its centre.
    #[must_use]
    pub fn centre(&self) -> Point {
        Point::new(self.latitude, self.longitude)
    }

    /// Kilometres of a degree of longitude at its centre.
    fn east_km(&self) -> f64 {
        DEGREE_KM * self.latitude.to_radians().cos().max(0.001)
    }

    /// The latitudes and longitudes of its centre, and of 16 points on each of three rings.
    fn samples(&self) -> impl Iterator<Item = (f64, f64)> {
        (15..64).map(|step: i32| {
            let km = self.radius_m / 1_000.0 * f64::from(step / 16) / 3.0;
            let (north, east) = (TAU * f64::from(step) / 16.0).sin_cos();
            (
                self.latitude + km * north / DEGREE_KM,
                turn(self.longitude + km * east / self.east_km()),
            )
        })
    }
}

/// A radio cell at one position, on some days of a month.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct RadioCell {
    /// The operator's name of it.
    pub name: String,
    /// Degrees.
    pub lat: f64,
    /// Degrees.
    pub lon: f64,
    /// The number of its district.
    pub district: u16,
    /// The number of its mast; none if it was taken down before the month.
    pub mast: Option<u32>,
    /// The days on which it stands there; bit 0 is the first of the month.
    pub days: u32,
    /// Whether a later topology lists the cell again. Rows may still be stored at this position.
    pub is_superseded: bool,
    /// How it radiates.
    pub beam: Beam,
}

impl RadioCell {
    /// How the name of a point begins that stands in for the unlisted masts around it.
    pub const STAND_IN: &str = "masts near ";
}

/// The days of a mast.
#[derive(Clone, Copy, Default)]
struct MastDays {
    /// Those on which any topology says that it stands.
    possible: u32,
    /// Those on which the newest says so; only then does it take phones from its neighbours.
    certain: u32,
}

type PointIndex<T> = RTree<GeomWithData<[f64; 3], T>>;

fn index<T>(points: impl Iterator<Item = (Point, T)>) -> PointIndex<T> {
    RTree::bulk_load(points.map(|(point, data)| GeomWithData::new(point.metres(), data)).collect())
}

fn inside<T: Copy>(index: &PointIndex<T>, place: &SensitivePlace) -> impl Iterator<Item = T> {
    index.locate_within_distance(place.centre().metres(), place.radius_m.powi(2)).map(|it| it.data)
}

/// The masts that serve any of the places, by rules (1) to (3). No mast of `network` is shut yet.
#[must_use]
pub fn serving_masts(
    places: &[SensitivePlace],
    cells: &[RadioCell],
    network: &Network,
    maps: &BTreeMap<String, Footprint>,
    geography: &Geography,
) -> BTreeSet<u32> {
    let standing =
        index(cells.iter().filter_map(|it| Some((Point::new(it.lat, it.lon), it.mast?))));
    let tiles = Tiles::new(cells, network);
    let coverage = (!maps.is_empty()).then(|| Coverage::new(cells, network, maps, geography));
    let mut serving = BTreeSet::new();
    let has_stand_ins = cells.iter().any(|it| it.name.starts_with(RadioCell::STAND_IN));
    let margin_m = if has_stand_ins { UNLISTED_REACH_M } else { 0.0 };
    for place in places {
        let place = &SensitivePlace { radius_m: place.radius_m + margin_m, ..*place };
        serving.extend(inside(&standing, place));
        let mut by_tile = tiles.serving(place);
        if let Some(coverage) = &coverage {
            let by_map = coverage.serving(place);
            by_tile.retain(|mast| by_map.is_empty() || coverage.lacking_maps.contains(mast));
            serving.extend(by_map);
        }
        serving.extend(by_tile);
    }
    serving
}

/// Rule (2) for the stored maps of antennas, by which a month is counted even after newer maps have replaced them.
/// Returns the masts of those that have more than a faint part of their people in the sectors of a place.
#[must_use]
pub fn serving_antennas<'month>(
    places: &[SensitivePlace],
    antennas: impl Iterator<Item = &'month Antenna>,
    geography: &Geography,
) -> BTreeSet<u32> {
    let mapped: Vec<&Antenna> = antennas.filter(|antenna| !antenna.map.is_empty()).collect();
    if mapped.is_empty() {
        return BTreeSet::new();
    }
    // For each sector, the antennas that serve it: the position in `mapped`, and the share of its people.
    let mut served = BTreeMap::<usize, Vec<(usize, f64)>>::new();
    for (position, antenna) in mapped.iter().enumerate() {
        let all: f64 = antenna.sectors().map(|(_, weight)| f64::from(weight)).sum();
        for (sector, weight) in antenna.sectors() {
            served.entry(sector).or_default().push((position, f64::from(weight) / all));
        }
    }
    let (finder, mut serving) = (SectorFinder::new(geography), BTreeSet::new());
    for place in places {
        let mut shares = BTreeMap::<usize, f64>::new();
        let sectors = finder.sectors_of(place);
        for (position, share) in sectors.iter().filter_map(|sector| served.get(sector)).flatten() {
            *shares.entry(*position).or_default() += share;
        }
        shares.retain(|_, share| *share > FAINT_SHARE);
        serving.extend(shares.keys().map(|position| mapped[*position].mast));
    }
    serving
}

/// Rule (4): adds the masts of each district in which most cells are `shut`, and returns these districts.
pub fn shut_whole_districts(cells: &[RadioCell], shut: &mut BTreeSet<u32>) -> BTreeSet<u16> {
    let mut shut_minus_open = BTreeMap::<u16, i64>::new();
    for cell in cells.iter().filter(|it| !it.is_superseded) {
        if let Some(mast) = cell.mast {
            *shut_minus_open.entry(cell.district).or_default() +=
                if shut.contains(&mast) { 1 } else { -1 };
        }
    }
    shut_minus_open.retain(|_, lead| *lead > 0);
    shut.extend(
        cells
            .iter()
            .filter(|it| shut_minus_open.contains_key(&it.district))
            .filter_map(|it| it.mast),
    );
    shut_minus_open.into_keys().collect()
}

/// The Voronoi tiles of a month's masts.
struct Tiles<'network> {
    network: &'network Network,
    masts: PointIndex<(u32, MastDays)>,
    all_days: u32,
}

impl<'network> Tiles<'network> {
    fn new(cells: &[RadioCell], network: &'network Network) -> Self {
        let mut days = BTreeMap::<u32, MastDays>::new();
        for cell in cells {
            let Some(mast) = cell.mast else { continue };
            let own = days.entry(mast).or_default();
            own.possible |= cell.days;
            own.certain |= if cell.is_superseded { 0 } else { cell.days };
        }
        let all_days = days.values().fold(0, |all, it| all | it.possible);
        let masts =
            days.into_iter().filter_map(|(mast, days)| Some((network.point(mast)?, (mast, days))));
        Self { network, masts: index(masts), all_days }
    }

    /// The masts that are the nearest to some point of a place, on some day.
    fn serving(&self, place: &SensitivePlace) -> Vec<u32> {
        let (mut candidates, mut farthest) = (Vec::new(), REACH_M + place.radius_m);
        for (entry, squared) in
            self.masts.nearest_neighbor_iter_with_distance_2(place.centre().metres())
        {
            let ((number, days), metres) = (entry.data, squared.sqrt());
            if metres > farthest {
                break;
            }
            // A mast that is a diameter farther than one that always stands is nowhere the nearest.
            if days.certain == self.all_days {
                farthest = farthest.min(metres + 2.0 * place.radius_m);
            }
            candidates.extend(self.network.mast(number).map(|mast| {
                let east = turn(mast.lon - place.longitude) * place.east_km();
                (number, days, [east, (mast.lat - place.latitude) * DEGREE_KM])
            }));
        }
        let serves = |(number, days, position): &(u32, MastDays, Offset)| {
            let rivals = candidates.iter().filter_map(|(other, other_days, at)| {
                (other != number && days.possible & !other_days.certain == 0).then_some(*at)
            });
            (days.possible != 0 && tile_meets_circle(*position, rivals, place.radius_m / 1_000.0))
                .then_some(*number)
        };
        candidates.iter().filter_map(serves).collect()
    }
}

/// Whether some point within `radius_km` of the origin is nearer to `mast` than to all its rivals.
fn tile_meets_circle(mast: Offset, rivals: impl Iterator<Item = Offset>, radius_km: f64) -> bool {
    let from_mast = |[east, north]: Offset| [east - mast[0], north - mast[1]];
    let square = [[-1.0, -1.0], [1.0, -1.0], [1.0, 1.0], [-1.0, 1.0]];
    let mut corners = square.map(|corner| from_mast(corner.map(|it| it * radius_km))).to_vec();
    for rival in rivals {
        corners = nearer(&corners, from_mast(rival));
        if corners.len() < 3 {
            return false;
        }
    }
    let centre = geo::Point::from(from_mast([0.0; 2]));
    Euclidean.distance(&centre, &Polygon::new(corners.into(), Vec::new())) <= radius_km
}

/// Finds the sectors that places reach into.
struct SectorFinder {
    atlas: Atlas,
    centres: PointIndex<usize>,
}

impl SectorFinder {
    fn new(geography: &Geography) -> Self {
        let centres = geography.sectors.iter().map(|sector| Point::new(sector.lat, sector.lon));
        Self { atlas: Atlas::new(geography), centres: index(centres.zip(0..)) }
    }

    fn sectors_of(&self, place: &SensitivePlace) -> BTreeSet<usize> {
        let sampled = place.samples().filter_map(|(lat, lon)| self.atlas.position(lat, lon));
        sampled.chain(inside(&self.centres, place)).collect()
    }
}

/// The operator's coverage maps, by sector: they are stored no finer.
struct Coverage {
    finder: SectorFinder,
    parts: BTreeMap<usize, Vec<MapPart>>,
    /// The masts with a cell that has no map.
    lacking_maps: BTreeSet<u32>,
}

/// What one map says of one sector.
struct MapPart {
    mast: u32,
    /// The number of the cell; none for the shares by which the mast's stays are divided.
    cell: Option<usize>,
    /// In the operator's unit.
    people: f64,
    /// Of all people of the map.
    share: f64,
}

impl Coverage {
    fn new(
        cells: &[RadioCell],
        network: &Network,
        maps: &BTreeMap<String, Footprint>,
        geography: &Geography,
    ) -> Self {
        let (mut parts, mut lacking_maps) =
            (BTreeMap::<usize, Vec<MapPart>>::new(), BTreeSet::new());
        let mut seen = BTreeSet::new();
        for (number, cell) in cells.iter().enumerate() {
            let Some(mast) = cell.mast.filter(|it| seen.insert((*it, &cell.name))) else {
                continue;
            };
            let Some(map) = maps.get(&cell.name).filter(|it| !it.is_empty()) else {
                lacking_maps.insert(mast);
                continue;
            };
            let all: f64 = map.values().sum();
            for (&sector, &people) in map {
                parts.entry(sector).or_default().push(MapPart {
                    mast,
                    cell: Some(number),
                    people,
                    share: people / all,
                });
            }
        }
        // An earlier month is still counted by the maps or tiles that it was loaded with.
        for (mast, own) in
            (0..).zip(network.masts()).filter(|(mast, _)| !lacking_maps.contains(mast))
        {
            let all: f64 = own.sectors().map(|(_, weight)| f64::from(weight)).sum();
            for (sector, weight) in own.sectors() {
                let share = f64::from(weight) / all;
                parts.entry(sector).or_default().push(MapPart {
                    mast,
                    cell: None,
                    people: 0.0,
                    share,
                });
            }
        }
        Self { finder: SectorFinder::new(geography), parts, lacking_maps }
    }

    /// The masts that have more than a faint part of their people in the sectors of a place, or of the service of one.
    fn serving(&self, place: &SensitivePlace) -> BTreeSet<u32> {
        let sectors = self.finder.sectors_of(place);
        let (mut serving, mut shares) = (BTreeSet::new(), BTreeMap::<_, f64>::new());
        for parts in sectors.iter().filter_map(|it| self.parts.get(it)) {
            let service: f64 = parts.iter().map(|it| it.people).sum();
            for part in parts {
                let share = shares.entry((part.mast, part.cell)).or_default();
                *share += part.share;
                if *share > FAINT_SHARE || part.people > FAINT_SHARE * service {
                    serving.insert(part.mast);
                }
            }
        }
        serving
    }
}

#[cfg(test)]
mod tests;
