//! The districts around a district, whose masts may serve it too.

use std::collections::{BTreeSet, HashMap};

use reference::{Geography, Level, Point};

/// A district borders on about six others.
const NEIGHBOURS: usize = 6;

/// No degree of latitude is shorter.
const METRES_A_DEGREE: f64 = 110_000.0;

/// A district near another.
pub(super) struct Neighbour<'map> {
    pub code: &'map str,
    /// 1 for the three nearest, which surely border on it, and from there falling with the square of the distance.
    pub nearness: f64,
}

struct District {
    code: String,
    latitude: f64,
    /// The mean of its sectors.
    middle: Point,
}

/// Where the districts lie.
pub(super) struct DistrictMap {
    /// From south to north.
    districts: Vec<District>,
    positions: HashMap<String, usize>,
}

impl DistrictMap {
    pub fn of(geography: &Geography) -> Self {
        let district = |(code, sectors): (&str, Vec<usize>)| {
            let sectors = sectors.iter().filter_map(|sector| geography.sectors.get(*sector));
            let [lat, lon, all] = sectors.fold([0.0; 3], |[lat, lon, all], sector| {
                let weight = f64::from(sector.postcodes.max(1));
                [lat + weight * sector.lat, lon + weight * sector.lon, all + weight]
            });
            (all > 0.0).then(|| District {
                code: code.to_owned(),
                latitude: lat / all,
                middle: Point::new(lat / all, lon / all),
            })
        };
        let members = geography.codes(Level::District).zip(geography.members(Level::District));
        let mut districts: Vec<District> = members.filter_map(district).collect();
        districts.sort_by(|first, second| first.latitude.total_cmp(&second.latitude));
        let positions = districts.iter().map(|district| district.code.clone()).zip(0..).collect();
        Self { districts, positions }
    }

    /// Between the middles of two districts.
    pub fn distance_m(&self, one: &str, other: &str) -> Option<f64> {
        let middle = |code: &str| Some(self.districts[*self.positions.get(code)?].middle);
        Some(middle(one)?.distance_m(middle(other)?))
    }

    /// The nearest first.
    pub fn neighbours(&self, code: &str) -> Vec<Neighbour<'_>> {
        let Some(&position) = self.positions.get(code) else { return Vec::new() };
        let (district, mut nearest) = (&self.districts[position], Vec::<(f64, &str)>::new());
        // Districts are tried southwards and northwards in turn, until their latitude alone puts them too far away.
        for step in 1.. {
            let reach = nearest.get(NEIGHBOURS - 1).map_or(f64::INFINITY, |(metres, _)| *metres);
            let next = [position.checked_sub(step), Some(position + step)].map(|other| {
                self.districts.get(other?).filter(|other| {
                    METRES_A_DEGREE * (other.latitude - district.latitude).abs() < reach
                })
            });
            if next.iter().all(Option::is_none) {
                break;
            }
            for other in next.into_iter().flatten() {
                let metres = district.middle.distance_m(other.middle).max(1.0);
                nearest.insert(
                    nearest.partition_point(|(nearer, _)| *nearer <= metres),
                    (metres, &other.code),
                );
            }
            nearest.truncate(NEIGHBOURS);
        }
        let bordering = nearest.get(2).or(nearest.last()).map_or(0.0, |(metres, _)| *metres);
        nearest
            .into_iter()
            .map(|(metres, code)| Neighbour {
                code,
                nearness: (bordering / metres).min(1.0).powi(2),
            })
            .collect()
    }

    /// The neighbours of some districts that are not among them, each once.
    pub fn around(&self, members: &[String]) -> Vec<Neighbour<'_>> {
        let mut neighbours: Vec<Neighbour<'_>> =
            members.iter().flat_map(|code| self.neighbours(code)).collect();
        neighbours.sort_by(|first, second| second.nearness.total_cmp(&first.nearness));
        let mut known: BTreeSet<&str> = members.iter().map(String::as_str).collect();
        neighbours.retain(|neighbour| known.insert(neighbour.code));
        neighbours
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_district_is_nearer_than_the_neighbours() {
        let map = DistrictMap::of(Geography::built_in());
        for district in map.districts.iter().step_by(97) {
            let metres = |other: &District| district.middle.distance_m(other.middle).max(1.0);
            let last =
                &map.districts[map.positions[map.neighbours(&district.code)[NEIGHBOURS - 1].code]];
            let nearer = map.districts.iter().filter(|other| metres(other) < metres(last)).count();
            assert!(nearer <= NEIGHBOURS, "{}: {nearer}", district.code);
        }
    }
}
