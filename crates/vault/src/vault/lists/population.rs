//! Residents by zone, gender and age band, as a census counted them.
//!
//! A load checks the customer record against it: a region with more customers than residents has a wrong list, postcode
//! or file.

use std::collections::BTreeMap;
use std::path::Path;

use reference::{AgeBand, Gender, Geography, Level, Sector, paged};
use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::batch::Batch;
use crate::vault::manifest::Stored;
use error::Result;
use support::float;

/// What a stored list of postcodes is called if much of it lies outside the geography.
#[doc(hidden)]
pub const WIDER_POSTCODES: &str = "wider-postcodes";

/// Residents of a zone as the vault keeps them.
#[derive(Serialize, Deserialize)]
struct StoredResidents {
    zone: String,
    gender: Option<String>,
    age_band: Option<String>,
    people: u64,
    /// Absent in tables of earlier versions: the finest level with the code is meant then.
    #[serde(default)]
    level: Option<String>,
}

/// Which residents: the zone, and any other known attributes.
pub type Group = (String, Option<Gender>, Option<AgeBand>);

/// Adult residents of zones of one level: two levels would count them twice.
#[derive(Clone, Debug, Default)]
pub struct Population {
    /// The level, once a zone has determined it.
    pub level: Option<Level>,
    /// How many live there.
    pub groups: BTreeMap<Group, u64>,
    /// Digest of the stored table; empty while rows are taken.
    hash: String,
    /// Whether the operator also has customers outside the geography.
    is_regional: bool,
}

/// A census by sector.
#[derive(Clone, Debug, Default)]
pub struct Census {
    /// Digest of the stored table.
    pub hash: String,
    /// Its zones. One without sectors and groups stands for the rest of the country.
    pub zones: Vec<Zone>,
}

/// A zone of a census.
#[derive(Clone, Debug)]
pub struct Zone {
    /// Its sectors by number, each with its share of the zone's postcodes. The list is [`paged`]: read it with
    /// [`Self::members`].
    pub sectors: Vec<(u16, f64)>,
    /// Adult residents of each group; an attribute that the census lacks is `None`.
    pub groups: Vec<(Option<Gender>, Option<AgeBand>, f64)>,
}

impl Census {
    /// Whether the geography is only a part of the country in which customers live.
    #[doc(hidden)]
    #[must_use]
    pub fn is_regional(&self) -> bool {
        self.zones.last().is_some_and(|it| it.sectors.is_empty() && it.groups.is_empty())
    }
}

impl Zone {
    /// The positions of its sectors, each with its share.
    pub fn members(&self) -> impl Iterator<Item = (usize, f64)> {
        paged::read(self.sectors.iter().copied())
    }

    fn of<'land>(members: impl Iterator<Item = (usize, &'land Sector)>) -> Self {
        let members: Vec<_> = members.collect();
        let whole: f64 = members.iter().map(|it| f64::from(it.1.postcodes)).sum();
        let share = |it: &Sector| f64::from(it.postcodes) / whole.max(1.0);
        let sectors = paged::write(members.into_iter().map(|(at, it)| (at, share(it))));
        Self { sectors, groups: Vec::new() }
    }
}

impl Population {
    /// A stored table with this digest.
    ///
    /// # Errors
    /// `F10` when the file is damaged.
    pub fn read(path: &Path, hash: &str) -> Result<Self> {
        let group = |it: StoredResidents| {
            let gender = it.gender.as_deref().and_then(Gender::parse);
            let band = it.age_band.as_deref().and_then(AgeBand::parse);
            ((it.zone, gender, band), it.people)
        };
        let kept: Vec<StoredResidents> = facts::read(path)?;
        let named = kept.first().and_then(|it| it.level.as_deref());
        let level = Level::ALL.into_iter().find(|it| Some(it.name()) == named);
        Ok(Self {
            level,
            groups: kept.into_iter().map(group).collect(),
            hash: hash.to_owned(),
            is_regional: false,
        })
    }

    /// The same for customers whose homes come from this list.
    pub(crate) fn beside(self, postcodes: Option<&Stored>) -> Self {
        Self { is_regional: postcodes.is_some_and(|it| it.file.contains(WIDER_POSTCODES)), ..self }
    }

    /// Each code of its zones with their sectors; levels may share a code.
    fn sectors(&self, geography: &Geography) -> BTreeMap<&str, Vec<usize>> {
        let (mut members, mut all) = (BTreeMap::new(), BTreeMap::new());
        for (code, ..) in self.groups.keys() {
            all.entry(code.as_str()).or_insert_with(|| {
                let mut levels = self.level.into_iter().chain(Level::ALL);
                let zone = levels.find_map(|it| Some((it, geography.position(it, code)?)));
                let own = |(level, at): (Level, usize)| {
                    members.entry(level).or_insert_with(|| geography.members(level))[at].clone()
                };
                zone.map_or_default(own)
            });
        }
        all
    }

    /// The census as public facts by sector: each zone with its sectors and groups.
    #[must_use]
    pub fn census(&self, geography: &Geography) -> Census {
        let sector = |at: usize| Some((at, geography.sectors.get(at)?));
        let zones = self.sectors(geography).into_iter();
        let mut zones: BTreeMap<&str, Zone> =
            zones.map(|it| (it.0, Zone::of(it.1.into_iter().filter_map(sector)))).collect();
        for ((code, gender, band), people) in &self.groups {
            if let Some(zone) = zones.get_mut(code.as_str()) {
                zone.groups.push((*gender, *band, float(*people)));
            }
        }
        let elsewhere = self.is_regional.then(|| Zone::of(std::iter::empty()));
        Census { hash: self.hash.clone(), zones: zones.into_values().chain(elsewhere).collect() }
    }

    /// Adult residents of each sector, by its number, spread over the sectors of a zone as its postcodes are.
    #[must_use]
    pub fn by_sector(&self, geography: &Geography) -> Vec<f64> {
        let mut sectors = vec![0.0; geography.sectors.len()];
        for zone in self.census(geography).zones {
            let people: f64 = zone.groups.iter().map(|it| it.2).sum();
            for (at, share) in zone.members() {
                if let Some(sector) = sectors.get_mut(at) {
                    *sector += people * share;
                }
            }
        }
        sectors
    }

    /// The share of each gender and age band among adult residents; absent where the census does not have both.
    #[must_use]
    pub fn shares(&self) -> BTreeMap<(Gender, AgeBand), f64> {
        let mut shares = BTreeMap::new();
        let mut whole = 0.0;
        for ((_, gender, band), people) in &self.groups {
            if let Some(group) = gender.zip(*band) {
                *shares.entry(group).or_default() += float(*people);
                whole += float(*people);
            }
        }
        for share in shares.values_mut() {
            *share /= f64::max(whole, 1.0);
        }
        shares
    }

    /// Adult residents of each region, by its number.
    #[must_use]
    pub fn by_region(&self, geography: &Geography) -> BTreeMap<u16, u64> {
        let (mut regions, sectors) = (BTreeMap::new(), self.sectors(geography));
        for ((code, ..), people) in &self.groups {
            if let Some(sector) =
                sectors[code.as_str()].first().and_then(|it| geography.sectors.get(*it))
            {
                *regions.entry(sector.region).or_default() += people;
            }
        }
        regions
    }

    /// Writes the table into a batch.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    pub fn seal(&self, batch: &Batch) -> Result<Stored> {
        let kept = self.groups.iter().map(|((zone, gender, age_band), people)| StoredResidents {
            zone: zone.clone(),
            gender: gender.map(|it| it.code().to_owned()),
            age_band: age_band.map(|it| it.label().to_owned()),
            people: *people,
            level: self.level.map(|it| it.name().to_owned()),
        });
        facts::write(batch, "population", kept)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_census_by_sector_has_everybody_of_each_zone() {
        let folder = tempfile::tempdir().unwrap();
        let path = folder.path().join("population.csv");
        let text = "zone,gender,age_band,people\nSG,F,18-24,600\nSG,,18-24,400\nAL1,,,50\n";
        std::fs::write(&path, text).unwrap();
        let population = Population::read(&path, "digest").unwrap();
        let land = Geography::built_in();
        let census = population.census(land);
        assert_eq!((census.hash.as_str(), census.zones.len()), ("digest", 2));
        for zone in &census.zones {
            let whole: f64 = zone.sectors.iter().map(|it| it.1).sum();
            assert!((whole - 1.0).abs() < 1e-9, "{whole}");
        }
        assert_eq!(census.zones[0].groups, [(None, None, 50.0)]);
        assert_eq!(census.zones[1].groups.len(), 2);
        let people: f64 = population.by_sector(land).iter().sum();
        assert!((people - 1_050.0).abs() < 1e-6, "{people}");
    }
}
