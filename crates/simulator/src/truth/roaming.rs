//! The truth about customers abroad and visitors from abroad, within the simulated days.

use std::collections::BTreeMap;
use std::path::Path;

use super::basis::Basis;
use super::table::table;
use crate::error::SimulateError;
use crate::variety::Visit;

/// Exact counts by the code of a country.
#[derive(Default)]
pub(crate) struct Roaming {
    /// People and their days, by the country that they went to.
    abroad: BTreeMap<u32, [u64; 2]>,
    /// People and their nights, by their country and the district that they stayed in.
    visitors: BTreeMap<(u32, u16), [u64; 2]>,
}

impl Roaming {
    /// Adds a person who spent some days in a country.
    pub fn traveller(&mut self, country: u32, days: usize) {
        if days > 0 {
            add(&mut self.abroad, country, [1, u64::try_from(days).unwrap_or_default()]);
        }
    }

    /// Adds a visitor.
    pub fn visitor(&mut self, basis: &Basis, visit: &Visit) {
        let sector = basis.geography.sectors.get(usize::from(basis.sector(visit.place)));
        let nights = visit.days.end - visit.days.start - 1;
        add(
            &mut self.visitors,
            (visit.country, sector.map_or(0, |it| it.district)),
            [1, nights.into()],
        );
    }

    /// Adds what another worker counted.
    pub fn add(&mut self, other: &Self) {
        other.abroad.iter().for_each(|it| add(&mut self.abroad, *it.0, *it.1));
        other.visitors.iter().for_each(|it| add(&mut self.visitors, *it.0, *it.1));
    }

    /// Writes `abroad.csv` and `visitors.csv` to `dir`.
    pub fn write(&self, basis: &Basis, dir: &Path) -> Result<(), SimulateError> {
        let abroad = self.abroad.iter();
        let abroad = abroad.map(|(country, [people, days])| format!("{country},{people},{days}"));
        let visitors = self.visitors.iter().map(|((country, district), [people, nights])| {
            let district = basis.geography.districts.get(usize::from(*district));
            format!("{country},{},{people},{nights}", district.map_or("", |it| &it.code))
        });
        table(&dir.join("abroad.csv"), "country,people,days", abroad)?;
        table(&dir.join("visitors.csv"), "country,district,people,nights", visitors)
    }
}

fn add<K: Ord>(all: &mut BTreeMap<K, [u64; 2]>, cell: K, more: [u64; 2]) {
    let own = all.entry(cell).or_default();
    *own = [own[0] + more[0], own[1] + more[1]];
}
