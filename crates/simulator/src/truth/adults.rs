//! The whole adult population, of which the customers are a share: its census, where it is, and its trips.

use std::collections::BTreeMap;
use std::path::Path;

use reference::{AgeBand, Gender};

use super::basis::Basis;
use super::table::table;
use crate::customers::Market;
use crate::error::SimulateError;
use crate::place::Trip;

/// Counted customers, and the thousandths of adults that they stand for, by numbers.
type Sums<const N: usize> = BTreeMap<[u16; N], [i64; 2]>;

#[derive(Default)]
pub(crate) struct Adults {
    /// By sector, gender and age band.
    residents: Sums<3>,
    /// By district, day and hour: those who are there, less its residents.
    beyond: Sums<3>,
    /// By authority of origin and destination, and hour.
    trips: Sums<3>,
}

fn add<const N: usize>(all: &mut Sums<N>, key: [u16; N], more: [i64; 2]) {
    let own = all.entry(key).or_default();
    *own = [own[0] + more[0], own[1] + more[1]];
}

impl Adults {
    /// Adds a customer with a home, a gender and an age band, and all their trips in order.
    pub(super) fn person(
        &mut self,
        basis: &Basis,
        (home, gender, band): (u32, u8, u8),
        trips: &[Trip],
    ) {
        let sector = |place: u32| basis.geography.sectors.get(usize::from(basis.sector(place)));
        let Some(own) = sector(home) else { return };
        let one = [1, basis.market.adults(home, band)];
        add(&mut self.residents, [basis.sector(home), gender.into(), band.into()], one);
        for day in trips.chunk_by(|one, other| one.day == other.day) {
            for hour in 0..24 {
                // At the full hour at which a trip begins, the person has not left yet.
                let place = day.iter().rfind(|it| it.hour < hour).map_or(day[0].from, |it| it.to);
                if let Some(there) = sector(place).filter(|it| it.district != own.district) {
                    let key = |district| [district, day[0].day, hour.into()];
                    add(&mut self.beyond, key(there.district), one);
                    add(&mut self.beyond, key(own.district), one.map(|it| -it));
                }
            }
        }
        for trip in trips.iter().filter(|trip| trip.is_made()) {
            if let Some((from, to)) = sector(trip.from).zip(sector(trip.to)) {
                add(&mut self.trips, [from.lad, to.lad, trip.hour.into()], one);
            }
        }
    }

    /// Adds a customer who lives beyond the land, with the two trips of each day in town.
    pub(super) fn outsider(&mut self, basis: &Basis, (entry, band): (u32, u8), trips: &[Trip]) {
        let one = [1, basis.market.adults(entry, band)];
        for [there, back] in trips.as_chunks().0 {
            for hour in there.hour + 1..=back.hour {
                add(
                    &mut self.beyond,
                    [basis.land.district_of(there.to), there.day, hour.into()],
                    one,
                );
            }
        }
    }

    /// Adds what another worker counted.
    pub(super) fn add(&mut self, other: &Self) {
        let own = [&mut self.residents, &mut self.beyond, &mut self.trips];
        for (all, more) in own.into_iter().zip([&other.residents, &other.beyond, &other.trips]) {
            for (key, sums) in more {
                add(all, *key, *sums);
            }
        }
    }

    /// Writes the census to `raw`, as the default mapping reads it.
    pub fn write_census(&self, basis: &Basis, raw: &Path) -> Result<(), SimulateError> {
        // A load refuses a file without rows.
        if self.residents.is_empty() {
            return Ok(());
        }
        let rows = self.residents.iter().map(|(key, sums)| {
            let [sector, gender, band] = key.map(usize::from);
            let sector = basis.geography.sectors.get(sector).map_or("", |it| &it.code);
            let (gender, band) = (Gender::ALL[gender].code(), AgeBand::ALL[band].label());
            format!("{sector},{gender},{band},{}", Market::rounded(sums[1]))
        });
        table(&raw.join("population.csv"), "zone,gender,age_band,people", rows)
    }

    /// Writes `adults_present.csv` and `adults_trips.csv` to `dir`; days are numbered from 1.
    pub(super) fn write(&self, basis: &Basis, dir: &Path) -> Result<(), SimulateError> {
        let land = basis.geography;
        let mut present = self.beyond.clone();
        let mut districts = Sums::<1>::new();
        for (key, sums) in &self.residents {
            let district = land.sectors.get(usize::from(key[0])).map_or(0, |it| it.district);
            add(&mut districts, [district], *sums);
        }
        for ([district], sums) in districts {
            for day in 0..basis.days {
                (0..24).for_each(|hour| add(&mut present, [district, day, hour], sums));
            }
        }
        let both = |sums: &[i64; 2]| format!("{},{}", sums[0], Market::rounded(sums[1]));
        let present = present.iter().map(|([district, day, hour], sums)| {
            let district = land.districts.get(usize::from(*district)).map_or("", |it| &it.code);
            format!("{district},{},{hour},{}", day + 1, both(sums))
        });
        let lad = |at: u16| land.lads.get(usize::from(at)).map_or("", |it| &it.code);
        let trips = self.trips.iter();
        let trips = trips.map(|(&[from, to, hour], sums)| {
            format!("{},{},{hour},{}", lad(from), lad(to), both(sums))
        });
        table(&dir.join("adults_present.csv"), "district,day,hour,customers,adults", present)?;
        table(&dir.join("adults_trips.csv"), "from_lad,to_lad,hour,customers,adults", trips)
    }
}
