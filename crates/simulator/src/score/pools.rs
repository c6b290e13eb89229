//! Reads `pools.json` as the manual describes it, and gives a pair of places the label that it has in a table.

use std::collections::BTreeMap;

use serde::Deserialize;

#[derive(Deserialize)]
pub(super) struct PoolsFile {
    pub tables: BTreeMap<String, TablePools>,
}

#[derive(Clone, Deserialize)]
pub(super) struct TablePools {
    pub near: String,
    pub far: String,
    pub both_ways: bool,
    /// Ascending by code.
    places: Vec<Place>,
}

#[derive(Clone, Deserialize)]
struct Place {
    code: String,
    lat: f64,
    lon: f64,
    lon_length: f64,
    singles: Vec<usize>,
    pools: Vec<Pool>,
}

#[derive(Clone, Deserialize)]
struct Pool {
    from_km: u16,
    to_km: Option<u16>,
    is_north: Option<bool>,
    is_east: Option<bool>,
}

impl TablePools {
    /// The name of the pool that has a pair; none for a single pair.
    pub fn pool_of(&self, near: &str, far: &str) -> Option<String> {
        let position =
            |code: &str| self.places.binary_search_by(|place| place.code.as_str().cmp(code)).ok();
        let (place, far) = (&self.places[position(near)?], position(far)?);
        let partner = &self.places[far];
        let (north, east) =
            (partner.lat - place.lat, (partner.lon - place.lon) * place.lon_length / 1e5);
        let km = north.hypot(east) * 111.2 / 1e5;
        let pool = place.pools.iter().find(|pool| {
            (f64::from(pool.from_km)..pool.to_km.map_or(f64::INFINITY, f64::from)).contains(&km)
                && pool.is_north != Some(north <= 0.0)
                && pool.is_east != Some(east <= 0.0)
        });
        pool.filter(|_| !place.singles.contains(&far)).map(Pool::name)
    }
}

impl Pool {
    fn name(&self) -> String {
        let ring = match self.to_km {
            Some(to) if self.from_km > 0 => format!("{}-{to} km", self.from_km),
            Some(to) => format!("within {to} km"),
            None if self.from_km > 0 => format!("over {} km", self.from_km),
            None => "anywhere".to_owned(),
        };
        let sides = [(self.is_north, ["south", "north"]), (self.is_east, ["west", "east"])];
        let sides: Vec<&str> =
            sides.into_iter().filter_map(|(side, words)| Some(words[usize::from(side?)])).collect();
        format!("others {ring} {}", sides.join("-")).trim_end().to_owned()
    }
}
