//! The truth about stays, trips and commuting: where people really were, whether or not their phones showed it.

use std::collections::BTreeMap;
use std::path::Path;

use reference::Sector;

use super::basis::Basis;
use super::habits::{Habits, PURPOSES};
use super::table::table;
use crate::error::SimulateError;
use crate::place::Trip;

const SEGMENTS: [&str; 3] = ["resident", "worker", "visitor"];

/// The parts of the day, each with its first hour.
const DAYPARTS: [(&str, u8); 5] =
    [("00-06", 0), ("06-10", 6), ("10-16", 10), ("16-20", 16), ("20-24", 20)];

/// Exact counts by numbers of places.
#[derive(Default)]
pub(super) struct Moves {
    /// People by district, segment and home area.
    stays: BTreeMap<(u16, usize, u16), u64>,
    /// Trips by authority of origin and destination, daypart, and whether they are commutes.
    trips: BTreeMap<(u16, u16, usize, bool), u64>,
    /// People by authority of home and work.
    commutes: BTreeMap<(u16, u16), u64>,
    habits: Habits,
    /// People by district and by category of sites; none stands for any.
    crossed: BTreeMap<(Option<u16>, Option<usize>), u64>,
}

impl Moves {
    /// Adds a person who lives at `home` on some days, with all their trips, and the categories of their sites.
    pub fn person(
        &mut self,
        basis: &Basis,
        (home, days): (u32, u16),
        trips: &[Trip],
        categories: &[usize],
    ) {
        self.habits.person(basis, home, trips);
        self.habits.stays(basis, (home, days), trips);
        self.habits.ways(basis, home, trips);
        let sector = |place: u32| basis.geography.sectors.get(usize::from(basis.sector(place)));
        let away = |it: &Trip| sector(if it.to == home { it.from } else { it.to });
        let work = trips.iter().find(|it| it.is_commute).and_then(away);
        let Some(own) = sector(home) else { return };
        let mut districts: Vec<u16> =
            trips.iter().filter_map(away).chain([own]).map(|it| it.district).collect();
        districts.sort_unstable();
        districts.dedup();
        let any = (!categories.is_empty()).then_some(None);
        for category in categories.iter().copied().map(Some).chain(any) {
            for district in districts.iter().copied().map(Some).chain([None]) {
                *self.crossed.entry((district, category)).or_default() += 1;
            }
        }
        for district in districts {
            let is_in = |it: Option<&Sector>| it.is_some_and(|it| it.district == district);
            let segment = [Some(own), work].into_iter().position(is_in).unwrap_or(2);
            *self.stays.entry((district, segment, own.area)).or_default() += 1;
        }
        if let Some(work) = work {
            *self.commutes.entry((own.lad, work.lad)).or_default() += 1;
        }
        for trip in trips.iter().filter(|trip| trip.is_made()) {
            let Some((from, to)) = sector(trip.from).zip(sector(trip.to)) else { continue };
            let daypart = DAYPARTS.iter().rposition(|it| it.1 <= trip.hour).unwrap_or_default();
            *self.trips.entry((from.lad, to.lad, daypart, trip.is_commute)).or_default() += 1;
        }
    }

    /// Adds what another worker counted.
    pub fn add(&mut self, other: &Self) {
        fn add<K: Ord + Copy>(all: &mut BTreeMap<K, u64>, own: &BTreeMap<K, u64>) {
            for (cell, count) in own {
                *all.entry(*cell).or_default() += count;
            }
        }
        self.habits.add(&other.habits);
        add(&mut self.stays, &other.stays);
        add(&mut self.trips, &other.trips);
        add(&mut self.commutes, &other.commutes);
        add(&mut self.crossed, &other.crossed);
    }

    /// Writes `stays.csv`, `trips.csv`, `commutes.csv` and `place_web.csv` to `dir`, and the files of habits.
    pub fn write(&self, basis: &Basis, dir: &Path) -> Result<(), SimulateError> {
        let land = basis.geography;
        let lad = |at: u16| land.lads.get(usize::from(at)).map_or("", |it| it.code.as_str());
        let stays = self.stays.iter().map(|(&(district, segment, area), people)| {
            let district = land.districts.get(usize::from(district)).map_or("", |it| &it.code);
            let area = land.areas.get(usize::from(area)).map_or("", |it| &it.code);
            format!("{district},{},{area},{people}", SEGMENTS[segment])
        });
        let trips = self.trips.iter().map(|(&(from, to, daypart, is_commute), trips)| {
            let purpose = PURPOSES[usize::from(is_commute)];
            format!("{},{},{},{purpose},{trips}", lad(from), lad(to), DAYPARTS[daypart].0)
        });
        let commutes = self.commutes.iter();
        let commutes =
            commutes.map(|(&(home, work), people)| format!("{},{},{people}", lad(home), lad(work)));
        let crossed = self.crossed.iter().map(|(&(district, category), people)| {
            let district = district.and_then(|it| land.districts.get(usize::from(it)));
            let category = category.and_then(|it| basis.list.categories.get(it));
            let [district, category] =
                [district.map(|it| &it.code), category].map(|it| it.map_or("any", String::as_str));
            format!("{district},\"{category}\",{people}")
        });
        table(&dir.join("place_web.csv"), "district,category,people", crossed)?;
        self.habits.write(basis, dir)?;
        table(&dir.join("stays.csv"), "district,segment,home_area,people", stays)?;
        table(&dir.join("trips.csv"), "from_lad,to_lad,daypart,purpose,trips", trips)?;
        table(&dir.join("commutes.csv"), "home_lad,work_lad,people", commutes)
    }
}
