//! Pools: the small pairs of a place, joined by distance and direction and counted as one cell.
//!
//! A place has a *slot* for each partner that it keeps as a single pair, and one for each of its pools. Say that A keeps
//! itself and B, and pools the others at 5 km. Its slots are then `A`, `B`, `others within 5 km` and `others over 5 km`.
//! A pair of A with C, 3 km away, counts in the third. Every pair has one slot at most. Manual: docs/pools.md.

use std::collections::BTreeMap;
use std::fmt;
use std::sync::Arc;

use error::{Code, Error, Result};
use serde::{Deserialize, Serialize};

use crate::model::Dimension;

/// How the name of every pool begins.
const PREFIX: &str = "others ";

/// The units of a coordinate in one degree.
const UNITS_A_DEGREE: f64 = 1e5;

/// The kilometres in one unit of latitude.
const KM_A_UNIT: f64 = 111.2 / UNITS_A_DEGREE;

/// Whether a label in a column of places names a pool.
#[must_use]
pub fn is_pool(label: &str) -> bool {
    label.starts_with(PREFIX)
}

/// `pools.json`: the pools of a release.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ReleasePools {
    /// The month whose release they were chosen from; none in a product's first month.
    pub basis: Option<String>,
    /// By the name of the table.
    pub tables: BTreeMap<String, Arc<Pools>>,
}

/// The pools of one table.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pools {
    /// The column of the place that has the pools.
    pub near: Dimension,
    /// The column of its partners.
    pub far: Dimension,
    /// Whether both directions of a single pair are counted together.
    pub both_ways: bool,
    places: Vec<PlacePools>,
}

/// A place with its single pairs and its pools.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PlacePools {
    /// Its code.
    pub code: String,
    lat: i32,
    lon: i32,
    /// The length of a degree of longitude there, in the units of latitude.
    lon_length: i32,
    /// The positions of its single partners among all places, ascending.
    pub singles: Vec<usize>,
    /// Its pools, which hold all other partners.
    pub pools: Vec<Pool>,
    first_slot: usize,
}

/// The partners in a ring around a place, or in a half or a quarter of that ring.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Pool {
    /// The least distance between the middles of both places.
    pub from_km: u16,
    /// The distance at which the next ring begins; none for the last.
    pub to_km: Option<u16>,
    /// Only those to the north, or only those to the south.
    pub is_north: Option<bool>,
    /// Only those to the east, or only those to the west.
    pub is_east: Option<bool>,
}

/// Where a partner lies.
#[derive(Clone, Copy, Debug)]
pub struct Bearing {
    /// How far away.
    pub km: f64,
    /// Whether to the north.
    pub is_north: bool,
    /// Whether to the east.
    pub is_east: bool,
}

impl ReleasePools {
    /// The name of the file.
    pub const FILE: &str = "pools.json";

    /// The file.
    ///
    /// # Errors
    /// None known.
    pub fn to_json(&self) -> Result<Vec<u8>> {
        serde_json::to_vec(self).map_err(|cause| Error::fault_from(Code::F20, cause))
    }
}

impl PlacePools {
    /// A place that has no slots yet.
    #[must_use]
    #[expect(
        clippy::as_conversions,
        clippy::cast_possible_truncation,
        reason = "at most 180 degrees"
    )]
    pub fn at(code: &str, lat: f64, lon: f64) -> Self {
        let units = |degrees: f64| (degrees * UNITS_A_DEGREE).round() as i32;
        Self {
            code: code.to_owned(),
            lat: units(lat),
            lon: units(lon),
            lon_length: units(lat.to_radians().cos()),
            singles: Vec::new(),
            pools: Vec::new(),
            first_slot: 0,
        }
    }

    /// Where a partner lies, on a flat map around this place. Every machine rounds these operations alike.
    #[inline]
    #[must_use]
    pub fn bearing_of(&self, partner: &Self) -> Bearing {
        let north = f64::from(partner.lat) - f64::from(self.lat);
        let east = (f64::from(partner.lon) - f64::from(self.lon)) * f64::from(self.lon_length)
            / UNITS_A_DEGREE;
        Bearing {
            km: KM_A_UNIT * (north * north + east * east).sqrt(),
            is_north: north > 0.0,
            is_east: east > 0.0,
        }
    }

    /// Its slots: those of the single pairs, and then those of the pools.
    #[must_use]
    pub const fn slots(&self) -> std::ops::Range<usize> {
        self.first_slot..self.first_slot + self.singles.len() + self.pools.len()
    }
}

impl Pool {
    /// Whether it has a partner that lies there, unless that is a single pair.
    #[inline]
    #[must_use]
    pub fn holds(self, partner: Bearing) -> bool {
        partner.km >= f64::from(self.from_km)
            && self.to_km.is_none_or(|end| partner.km < f64::from(end))
            && self.is_north.is_none_or(|side| side == partner.is_north)
            && self.is_east.is_none_or(|side| side == partner.is_east)
    }
}

/// Its name, such as `others 2-5 km north-east`.
impl fmt::Display for Pool {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        match (self.from_km, self.to_km) {
            (0, None) => write!(out, "{PREFIX}anywhere"),
            (0, Some(to)) => write!(out, "{PREFIX}within {to} km"),
            (from, None) => write!(out, "{PREFIX}over {from} km"),
            (from, Some(to)) => write!(out, "{PREFIX}{from}-{to} km"),
        }?;
        let north = self.is_north.map(|is_north| if is_north { "north" } else { "south" });
        let east = self.is_east.map(|is_east| if is_east { "east" } else { "west" });
        north
            .iter()
            .chain(&east)
            .zip([" ", "-"])
            .try_for_each(|(side, before)| write!(out, "{before}{side}"))
    }
}

impl Pools {
    /// Numbers the slots of some places, which are in the order of the code list of `far`.
    #[must_use]
    pub fn new(
        near: Dimension,
        far: Dimension,
        both_ways: bool,
        mut places: Vec<PlacePools>,
    ) -> Self {
        let mut next = 0;
        for place in &mut places {
            place.first_slot = next;
            next = place.slots().end;
        }
        Self { near, far, both_ways, places }
    }

    /// All places.
    #[must_use]
    pub fn places(&self) -> &[PlacePools] {
        &self.places
    }

    /// The position of each place, by its code.
    #[must_use]
    pub fn positions(&self) -> BTreeMap<&str, usize> {
        self.places.iter().map(|place| place.code.as_str()).zip(0..).collect()
    }

    /// How many slots all places have.
    #[must_use]
    pub fn slots(&self) -> usize {
        self.places.last().map_or(0, |place| place.slots().end)
    }

    /// The slot that has a pair of places.
    #[inline]
    #[must_use]
    pub fn slot(&self, near: usize, far: usize) -> Option<usize> {
        let place = self.places.get(near)?;
        if let Ok(single) = place.singles.binary_search(&far) {
            return Some(place.first_slot + single);
        }
        let partner = place.bearing_of(self.places.get(far)?);
        let pool = place.pools.iter().position(|pool| pool.holds(partner))?;
        Some(place.first_slot + place.singles.len() + pool)
    }

    /// The slot in which a pair is counted: of two directions that go together, the first has both.
    #[inline]
    #[must_use]
    pub fn counted_in(&self, near: usize, far: usize) -> Option<usize> {
        let is_second = self.both_ways
            && far < near
            && self.places.get(near)?.singles.binary_search(&far).is_ok();
        if is_second { self.slot(far, near) } else { self.slot(near, far) }
    }

    /// The slot of the other direction, if both are counted together.
    #[must_use]
    pub fn way_back(&self, slot: usize) -> Option<usize> {
        let near = self.owner(slot);
        let place = self.places.get(near)?;
        let far = *place.singles.get(slot - place.first_slot)?;
        self.slot(far, near).filter(|_| self.both_ways && far != near)
    }

    /// The labels of a slot: its place, and the partner's code or the pool's name.
    #[must_use]
    pub fn labels(&self, slot: usize) -> Option<[String; 2]> {
        let place = self.places.get(self.owner(slot))?;
        let at = slot - place.first_slot;
        let far = match place.singles.get(at) {
            Some(partner) => self.places.get(*partner)?.code.clone(),
            None => place.pools.get(at - place.singles.len())?.to_string(),
        };
        Some([place.code.clone(), far])
    }

    /// The codes of the partners in each pool of a place, by the pool's name.
    #[must_use]
    pub fn members(&self, near: usize) -> BTreeMap<String, Vec<&str>> {
        let Some(place) = self.places.get(near) else { return BTreeMap::new() };
        let mut members = vec![Vec::new(); place.slots().len()];
        for (far, partner) in self.places.iter().enumerate() {
            if let Some(slot) = self.slot(near, far) {
                members[slot - place.first_slot].push(partner.code.as_str());
            }
        }
        place
            .pools
            .iter()
            .map(Pool::to_string)
            .zip(members.split_off(place.singles.len()))
            .collect()
    }

    fn owner(&self, slot: usize) -> usize {
        self.places.partition_point(|place| place.slots().end <= slot)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pair_is_single_or_in_the_pool_of_its_distance_and_side() {
        // Five places on a line from south to north, 2.2 km apart; B and C are a single pair.
        let mut places: Vec<_> = (0..)
            .zip(["A", "B", "C", "D", "E"])
            .map(|(at, code)| PlacePools::at(code, 53.0 + 0.02 * f64::from(at), 0.0))
            .collect();
        let far = |is_north| Pool { from_km: 3, is_north: Some(is_north), ..Pool::default() };
        for place in &mut places[1..3] {
            place.singles = vec![1, 2];
            place.pools = vec![Pool { to_km: Some(3), ..Pool::default() }, far(true), far(false)];
        }
        let pools = Pools::new(Dimension::Origin, Dimension::Destination, true, places);
        let from_c =
            (0..5).map(|far| pools.labels(pools.counted_in(2, far).unwrap()).unwrap().join(": "));
        assert_eq!(
            from_c.collect::<Vec<_>>(),
            [
                "C: others over 3 km south",
                "B: C",
                "C: C",
                "C: others within 3 km",
                "C: others over 3 km north"
            ]
        );
        assert_eq!(pools.members(1)["others over 3 km north"], ["D", "E"]);
        assert_eq!([0, 1, 2].map(|slot| pools.way_back(slot)), [None, Some(5), None]);
        assert_eq!(pools.slot(0, 1), None, "A has no slots");
    }
}
