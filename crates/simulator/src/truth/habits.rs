//! The truth about where people are at each full hour, how long they stay, how often and how far they go, and which
//! places they share or pass.

use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;

use reference::{Point, Sector};

use super::basis::Basis;
use super::table::table;
use crate::chance::whole;
use crate::error::SimulateError;
use crate::place::Trip;

/// Each file with its header.
const FILES: [(&str, &str); 9] = [
    ("present.csv", "district,day,hour,people_beyond_residents"),
    ("visit_days.csv", "district,home_sector,days,people"),
    ("pairs.csv", "lad,also_in_lad,people"),
    ("metres.csv", "from_lad,to_lad,metres"),
    ("mobility.csv", "home_lad,trips,people"),
    ("dwell.csv", "district,minutes,stays"),
    ("radii.csv", "home_lad,metres,people"),
    ("lengths.csv", "purpose,metres,trips"),
    ("passers.csv", "district,people"),
];

/// The purpose of a trip that is no commute, and of one that is.
pub(super) const PURPOSES: [&str; 2] = ["home_other", "home_work"];

const DAY_MINUTES: u16 = 24 * 60;

/// 100 m: radii and lengths are rounded down to multiples of it.
const UNIT_M: u32 = 100;

/// For each of [`FILES`], exact sums by numbers of places and by counts.
#[derive(Default)]
pub(super) struct Habits([BTreeMap<[u16; 3], i64>; 9]);

impl Habits {
    /// Adds a person who lives at `home`, with all their trips in order.
    pub fn person(&mut self, basis: &Basis, home: u32, trips: &[Trip]) {
        let sector = |place: u32| basis.geography.sectors.get(usize::from(basis.sector(place)));
        let Some(own) = sector(home) else { return };
        let [present, visit_days, pairs, metres, mobility, ..] = &mut self.0;
        let (mut days, mut lads) = (BTreeMap::<u16, u16>::new(), BTreeSet::from([own.lad]));
        for day in trips.chunk_by(|one, next| one.day == next.day) {
            let (out, until) = (day[0], day.get(1).map_or(24, |back| back.hour));
            let Some((from, to)) = sector(out.from).zip(sector(out.to)) else { continue };
            // At the full hour at which a trip begins, the person has not left yet.
            for hour in 0..24 {
                let there = if (out.hour + 1..=until).contains(&hour) { to } else { from };
                if there.district != own.district {
                    *present.entry([there.district, out.day, hour.into()]).or_default() += 1;
                    *present.entry([own.district, out.day, hour.into()]).or_default() -= 1;
                }
            }
            let away = if out.from == home { to } else { from };
            *days.entry(away.district).or_default() += 1;
            lads.insert(away.lad);
            let length = i64::from(whole(point(from).distance_m(point(to))));
            for ends in [[from.lad, to.lad, 0], [to.lad, from.lad, 0]].into_iter().take(day.len()) {
                *metres.entry(ends).or_default() += length;
            }
        }
        // People are in the district of their home on every day, which is written as 0.
        days.insert(own.district, 0);
        for (district, days) in days {
            *visit_days.entry([district, basis.sector(home), days]).or_default() += 1;
        }
        for pair in lads.iter().flat_map(|one| lads.iter().map(|other| [*one, *other, 0])) {
            *pairs.entry(pair).or_default() += 1;
        }
        *mobility
            .entry([
                own.lad,
                u16::try_from(trips.iter().filter(|trip| trip.is_made()).count())
                    .unwrap_or(u16::MAX),
                0,
            ])
            .or_default() += 1;
    }

    /// Adds the stays of that person on all days, cut at midnight, and their radius of gyration.
    pub fn stays(&mut self, basis: &Basis, (home, days): (u32, u16), trips: &[Trip]) {
        let sector = |place: u32| basis.geography.sectors.get(usize::from(basis.sector(place)));
        let Some(own) = sector(home).filter(|_| days > 0) else { return };
        let [.., dwell, radii, _, _] = &mut self.0;
        let outings: Vec<&[Trip]> = trips.chunk_by(|one, next| one.day == next.day).collect();
        let at_home = usize::from(days).saturating_sub(outings.len());
        let mut stays = vec![(own, DAY_MINUTES); at_home];
        if at_home > 0 {
            *dwell.entry([own.district, DAY_MINUTES, 0]).or_default() +=
                i64::try_from(at_home).unwrap_or_default();
        }
        for outing in outings {
            let out = outing[0];
            let Some((from, to)) = sector(out.from).zip(sector(out.to)) else { continue };
            let [left, returned] = [0, 1].map(|turn| {
                outing
                    .get(turn)
                    .map_or(DAY_MINUTES, |trip| 60 * u16::from(trip.hour) + u16::from(trip.minute))
            });
            let way = u16::try_from(out.way_ms.div_ceil(60_000)).unwrap_or(u16::MAX);
            let [there, after] = [returned - left, DAY_MINUTES - returned];
            let day =
                [(from, left), (to, there.saturating_sub(way)), (from, after.saturating_sub(way))];
            stays.extend(day);
            // Whoever does not leave a district has one stay in it.
            let whole_day = [(from, DAY_MINUTES)];
            for (place, minutes) in
                if from.district == to.district { &whole_day[..] } else { &day[..=outing.len()] }
            {
                *dwell.entry([place.district, *minutes, 0]).or_default() += 1;
            }
        }
        let mean = |of: &dyn Fn(&Sector) -> f64| {
            let [sum, minutes] = stays.iter().fold([0.0; 2], |[sum, all], (place, minutes)| {
                [sum + of(place) * f64::from(*minutes), all + f64::from(*minutes)]
            });
            sum / minutes
        };
        let centre = Point::new(mean(&|it| it.lat), mean(&|it| it.lon));
        let radius = mean(&|it| point(it).distance_m(centre).powi(2)).sqrt();
        *radii.entry([own.lad, units(radius), 0]).or_default() += 1;
    }

    /// Adds the lengths of that person's trips, and the districts that they cross without ever staying there.
    pub fn ways(&mut self, basis: &Basis, home: u32, trips: &[Trip]) {
        let sector = |place: u32| basis.geography.sectors.get(usize::from(basis.sector(place)));
        let [.., lengths, passers] = &mut self.0;
        for trip in trips.iter().filter(|trip| trip.is_made()) {
            let length = units(basis.land.distance_m(trip.from, trip.to));
            *lengths.entry([trip.is_commute.into(), length, 0]).or_default() += 1;
        }
        let others: BTreeSet<u32> = trips.iter().map(|it| it.to).filter(|it| *it != home).collect();
        let ways = others.iter().filter(|_| basis.has_passers).flat_map(|&to| {
            (0..basis.land.steps(home, to)).map(move |it| basis.land.on_the_way(home, to, it))
        });
        let mut crossed: BTreeSet<u16> = ways.filter_map(sector).map(|it| it.district).collect();
        for stayed in others.into_iter().chain([home]).filter_map(sector) {
            crossed.remove(&stayed.district);
        }
        for district in crossed {
            *passers.entry([district, 0, 0]).or_default() += 1;
        }
    }

    /// Adds what another worker counted.
    pub fn add(&mut self, other: &Self) {
        for (all, own) in self.0.iter_mut().zip(&other.0) {
            for (cell, count) in own {
                *all.entry(*cell).or_default() += count;
            }
        }
    }

    /// Writes [`FILES`] to `dir`; days are numbered from 1.
    pub fn write(&self, basis: &Basis, dir: &Path) -> Result<(), SimulateError> {
        let land = basis.geography;
        let district = |at: u16| land.districts.get(usize::from(at)).map_or("", |it| &it.code);
        let sector = |at: u16| land.sectors.get(usize::from(at)).map_or("", |it| &it.code);
        let lad = |at: u16| land.lads.get(usize::from(at)).map_or("", |it| &it.code);
        let labels: [&dyn Fn([u16; 3]) -> String; 9] = [
            &|[place, day, hour]| format!("{},{},{hour}", district(place), day + 1),
            &|[place, home, days]| format!("{},{},{days}", district(place), sector(home)),
            &|[one, other, _]| format!("{},{}", lad(one), lad(other)),
            &|[from, to, _]| format!("{},{}", lad(from), lad(to)),
            &|[home, trips, _]| format!("{},{trips}", lad(home)),
            &|[place, minutes, _]| format!("{},{minutes}", district(place)),
            &|[home, radius, _]| format!("{},{}", lad(home), u32::from(radius) * UNIT_M),
            &|[purpose, length, _]| {
                format!("{},{}", PURPOSES[usize::from(purpose)], u32::from(length) * UNIT_M)
            },
            &|[place, ..]| district(place).to_owned(),
        ];
        FILES.into_iter().zip(labels).zip(&self.0).try_for_each(
            |(((name, header), labels), all)| {
                table(
                    &dir.join(name),
                    header,
                    all.iter().map(|it| format!("{},{}", labels(*it.0), it.1)),
                )
            },
        )
    }
}

fn point(sector: &Sector) -> Point {
    Point::new(sector.lat, sector.lon)
}

/// Metres in whole [`UNIT_M`].
fn units(metres: f64) -> u16 {
    u16::try_from(whole(metres) / UNIT_M).unwrap_or(u16::MAX)
}
