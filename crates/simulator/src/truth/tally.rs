//! Exact counts by number: one for each worker, added up at the end. Their size is that of the country.

use std::collections::BTreeMap;

use reference::{AgeBand, Gender};

use super::Browsing;
use super::adults::Adults;
use super::basis::Basis;
use super::moves::Moves;
use super::roaming::Roaming;

/// Hours of a weekday and of a weekend day.
pub(super) const HOURS: usize = 48;

/// A row of the truth about web use, by numbers.
pub(super) struct WebCell {
    pub gender: usize,
    pub band: usize,
    pub region: usize,
    pub name: Name,
    pub people: u64,
}

/// What a web cell counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Name {
    Base,
    Site(usize),
    Category(usize),
}

/// Exact counts.
pub(crate) struct Tally {
    pub people: u64,
    pub(super) residents: BTreeMap<(u16, u8, u8), u64>,
    /// For each district its hours.
    pub(super) presence: Vec<u64>,
    /// For each group its names.
    web: Vec<u64>,
    pub adults: Adults,
    pub browsing: Browsing,
    pub roaming: Roaming,
    pub(super) moves: Moves,
}

impl Tally {
    pub fn new(basis: &Basis) -> Self {
        let groups = Gender::ALL.len() * AgeBand::ALL.len() * basis.geography.regions.len();
        Self {
            people: 0,
            residents: BTreeMap::new(),
            presence: vec![0; basis.geography.districts.len() * HOURS],
            web: vec![0; groups * basis.names()],
            adults: Adults::default(),
            browsing: Browsing::default(),
            roaming: Roaming::default(),
            moves: Moves::default(),
        }
    }

    pub(super) fn resident(&mut self, sector: u16, gender: u8, band: u8) {
        self.people += 1;
        *self.residents.entry((sector, gender, band)).or_default() += 1;
    }

    pub(super) fn present(&mut self, district: u16, hours: u64) {
        let first = usize::from(district) * HOURS;
        if let Some(counts) = self.presence.get_mut(first..first + HOURS) {
            for_each_bit(hours, |hour| counts[hour] += 1);
        }
    }

    /// Counts a person at these sites, and returns their categories.
    pub(super) fn looked_at(
        &mut self,
        basis: &Basis,
        person: (u16, u8, u8),
        sites: &[u64],
    ) -> Vec<usize> {
        let first = basis.group(person) * basis.names();
        let Some(counts) = self.web.get_mut(first..first + basis.names()) else {
            return Vec::new();
        };
        let mut any = 0;
        for (word, (sites, open)) in sites.iter().zip(&basis.open).enumerate() {
            any |= sites & open;
            for_each_bit(sites & open, |site| counts[1 + word * 64 + site] += 1);
        }
        counts[0] += u64::from(any != 0);
        let categories = counts.get_mut(1 + basis.list.sites.len()..).unwrap_or_default();
        let mut seen = Vec::new();
        for (at, (count, of_category)) in categories.iter_mut().zip(&basis.categories).enumerate() {
            if sites.iter().zip(of_category).any(|(sites, own)| sites & own != 0) {
                *count += 1;
                seen.push(at);
            }
        }
        seen
    }

    /// Adds what another worker counted.
    pub fn add(&mut self, other: &Self) {
        self.people += other.people;
        for (&cell, people) in &other.residents {
            *self.residents.entry(cell).or_default() += people;
        }
        let add = |all: &mut [u64], own: &[u64]| {
            all.iter_mut().zip(own).for_each(|(all, own)| *all += own);
        };
        add(&mut self.presence, &other.presence);
        add(&mut self.web, &other.web);
        self.adults.add(&other.adults);
        self.browsing.add(&other.browsing);
        self.moves.add(&other.moves);
        self.roaming.add(&other.roaming);
    }

    /// The cells about web use in which there is anybody.
    pub(super) fn web_cells(&self, basis: &Basis) -> Vec<WebCell> {
        let (regions, sites) = (basis.geography.regions.len(), basis.list.sites.len());
        let counts = self.web.iter().enumerate().filter(|it| *it.1 > 0);
        let mut cells: Vec<WebCell> = counts
            .map(|(at, &people)| {
                let (group, name) = (at / basis.names(), at % basis.names());
                let by_region = group / regions;
                WebCell {
                    gender: by_region / AgeBand::ALL.len(),
                    band: by_region % AgeBand::ALL.len(),
                    region: group % regions,
                    name: match name {
                        0 => Name::Base,
                        name if name <= sites => Name::Site(name - 1),
                        name => Name::Category(name - 1 - sites),
                    },
                    people,
                }
            })
            .collect();
        cells.sort_by_key(|it| (it.name, it.gender, it.band, it.region));
        cells
    }
}

fn for_each_bit(mut bits: u64, mut seen: impl FnMut(usize)) {
    while bits != 0 {
        seen(usize::try_from(bits.trailing_zeros()).unwrap_or_default());
        bits &= bits - 1;
    }
}
