//! Finds districts by postcode, code or the name of a town, and names places. It uses public geography only.

mod postcodes;

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use planning::policy::Policy;
use publication::dimension::Dimension;
pub use reference::searchable as plain;
use reference::{District, Geography, Level, Place, Sector};
use serde::Serialize;
use serde_json::{Value, json};
use vault::Vault;
use vault::names::PlaceName;

use self::postcodes::Postcodes;
use crate::map::base::BaseMap;

/// Longitude and latitude in degrees.
pub type Point = (f64, f64);

/// The districts of the operator's coverage.
pub struct Gazetteer {
    pub geography: Arc<Geography>,
    /// Differs whenever the outlines or the coverage do.
    pub edition: String,
    /// In the order of the geography.
    entries: Vec<Entry>,
    /// The largest first.
    pub towns: Vec<Town>,
    /// Smaller places, which are found by their name and label nothing.
    villages: Vec<Town>,
    postcodes: Postcodes,
    pub base_map: Option<BaseMap>,
    /// The time zone of all hours, if some places lie in another.
    pub clock: Option<String>,
    /// The roads and places that the operator brought, by their plain names.
    roads: BTreeMap<String, Vec<PlaceName>>,
}

/// A town, and the position of the sector of its centre.
pub struct Town {
    pub name: &'static str,
    words: Vec<String>,
    pub sector: usize,
}

/// A result of a search.
#[derive(Serialize)]
pub struct Found<'all> {
    pub entry: &'all Entry,
    /// The town that was searched for, if the district holds its centre.
    pub town: Option<&'all str>,
    /// The road or place that was searched for, if the district has one of that name.
    pub road: Option<&'all str>,
    /// Whether it holds the postcode that was searched for, or a part of that sector.
    pub has_postcode: bool,
}

/// A district, and where it lies.
#[derive(Serialize)]
pub struct Entry {
    pub code: String,
    /// Its own name, or else that of its local authority.
    pub name: String,
    /// What pages call it: the largest town whose centre it holds, or else its name; an operator's own name stands.
    pub called: String,
    /// The name of its postcode area.
    pub area: String,
    /// The codes of its area, of the local authority with most of its postcodes, and of its region.
    #[serde(skip)]
    around: [(Level, String); 3],
    #[serde(skip)]
    pub is_covered: bool,
}

impl Entry {
    /// The code of the place of a level that it is, or lies in.
    pub fn within(&self, level: Level) -> Option<&str> {
        let around = self.around.iter().find(|it| it.0 == level).map(|it| it.1.as_str());
        around.or((level == Level::District).then_some(&self.code))
    }
}

impl Gazetteer {
    pub fn new(policy: &Policy, vault: &Vault, base_map: Option<BaseMap>) -> error::Result<Self> {
        let mut all = Self { base_map, ..Self::of(&policy.geography, &policy.coverage) };
        all.postcodes.read_list(vault)?;
        for it in vault.names()? {
            all.roads.entry(plain(&it.name)).or_default().push(it);
        }
        Ok(all)
    }

    fn of(geography: &Arc<Geography>, coverage: &[String]) -> Self {
        let mut lads = BTreeMap::<u16, BTreeMap<u16, u32>>::new();
        for it in &geography.sectors {
            *lads.entry(it.district).or_default().entry(it.lad).or_default() += it.postcodes.max(1);
        }
        let mut centres = BTreeMap::new();
        let postcodes = geography.around_postcodes();
        let towns = geography.town_centres().into_iter();
        let towns: Vec<Town> =
            towns.map(|(name, sector)| Town { name, words: words(name), sector }).collect();
        for town in &towns {
            let district = geography.sectors.get(town.sector).map(|it| it.district);
            centres.entry(district).or_insert(town.name);
        }
        let entry = |(number, district): (u16, &District)| {
            let lad = lads.get(&number).and_then(|it| it.iter().max_by_key(|it| it.1));
            let lad = lad.and_then(|it| geography.lads.get(usize::from(*it.0)));
            let area = geography.areas.get(usize::from(district.area));
            let region = geography.regions.get(usize::from(district.region));
            let own = Some(&district.name).filter(|it| **it != district.code);
            let around = [(Level::Area, area), (Level::Lad, lad), (Level::Region, region)];
            let name = own.or(lad.or(area).map(|it| &it.name)).cloned().unwrap_or_default();
            Entry {
                code: district.code.clone(),
                called: centres
                    .get(&Some(number))
                    .filter(|_| own.is_none() || geography.is_built_in())
                    .filter(|_| geography.made_up_name(&district.code).is_none())
                    .map_or_else(
                        || geography.made_up_name(&district.code).unwrap_or(&name).to_owned(),
                        |it| (*it).to_owned(),
                    ),
                name,
                area: area.map_or_default(|it| {
                    geography.made_up_name(&it.code).unwrap_or(&it.name).to_owned()
                }),
                around: around.map(|(level, it)| (level, it.map_or_default(|it| it.code.clone()))),
                is_covered: coverage.is_empty()
                    || area.is_some_and(|it| coverage.contains(&it.code)),
            }
        };
        let entries = (0..).zip(&geography.districts).map(entry).collect();
        let edition = format!(
            "{} {coverage:?} {:?} {}",
            geography.hash(),
            geography.locale().towns,
            crate::assets::version()
        );
        let edition = blake3::hash(edition.as_bytes()).to_hex().chars().take(12).collect();
        Self {
            geography: Arc::clone(geography),
            edition,
            entries,
            towns,
            villages: reference::Town::villages_in(&postcodes)
                .into_iter()
                .map(|(name, sector)| Town { name, words: words(name), sector })
                .collect(),
            postcodes: Postcodes::new(postcodes),
            base_map: None,
            clock: geography.clock_to_name().map(str::to_owned),
            roads: BTreeMap::new(),
        }
    }

    /// Each district with its entry.
    pub fn districts(&self) -> impl Iterator<Item = (&District, &Entry)> {
        self.geography.districts.iter().zip(&self.entries)
    }

    pub fn district(&self, code: &str) -> Option<&Entry> {
        self.entries.get(usize::from(self.geography.zone_in(Level::District, code)?))
    }

    /// The sectors of a postcode, or of all postcodes with a start.
    fn sectors_of(&self, postcode: &str) -> Vec<&Sector> {
        let positions = self.postcodes.sectors(&self.geography, postcode);
        positions.into_iter().filter_map(|it| self.geography.sectors.get(it)).collect()
    }

    /// The covered districts that a text names, the best matches first: a postcode, the centres of towns with that name,
    /// the other districts of that name, those with such a road, and then parts of names.
    pub fn search(&self, text: &str) -> Vec<Found<'_>> {
        self.search_everywhere(text).into_iter().filter(|it| it.entry.is_covered).collect()
    }

    /// The same with the districts beyond the operator's coverage.
    pub fn search_everywhere(&self, text: &str) -> Vec<Found<'_>> {
        let (wanted, outward, mut sectors) =
            (plain(text), postcodes::outward_part(text), self.sectors_of(text));
        let (is_postcode, is_known) = (outward.is_some(), !sectors.is_empty());
        // New sectors, and those of large offices, are on no list.
        if let Some(outward) = outward.filter(|_| !is_known) {
            sectors = self.sectors_of(&outward);
        }
        let mut postcodes = BTreeMap::<u16, usize>::new();
        for sector in sectors {
            *postcodes.entry(sector.district).or_default() += 1;
        }
        // The best town of each district: whether it has another name than the text, and its rank by size.
        let mut towns = BTreeMap::<u16, ((bool, usize), &str)>::new();
        let typed = words(text);
        for (size, town @ Town { words: name, .. }) in
            self.towns.iter().chain(&self.villages).enumerate()
        {
            // `Hull` finds Kingston upon Hull.
            if typed.is_empty() || name.windows(typed.len()).all(|it| it != typed) {
                continue;
            }
            let own = ((*name != typed, size), town.name);
            if let Some(sector) = self.geography.sectors.get(town.sector) {
                towns.entry(sector.district).and_modify(|it| *it = own.min(*it)).or_insert(own);
            }
        }
        let roads = self.roads.get(&wanted).map_or(&[][..], Vec::as_slice);
        let road = |district: u16| {
            roads.iter().find(|it| it.district == district).map(|it| it.name.as_str())
        };
        let rank = |number: u16, it: &Entry| {
            let (name, area, town) = (plain(&it.name), plain(&it.area), towns.get(&number));
            let matches = [
                postcodes.contains_key(&number) || !is_postcode && plain(&it.code) == wanted,
                town.is_some_and(|it| !it.0.0),
                // A postcode district only borrows its name.
                name == wanted && !self.geography.is_built_in(),
                town.is_some(),
                name == wanted || plain(&it.called) == wanted,
                road(number).is_some(),
                name.contains(&wanted),
                area.contains(&wanted)
                    || it.within(Level::Area).map(plain).as_ref() == Some(&wanted),
            ];
            let rank = matches.iter().position(|it| *it)?;
            Some((
                rank,
                Reverse(postcodes.get(&number)),
                town.map(|it| it.0),
                !area.contains(&wanted),
            ))
        };
        let all = (0..).zip(&self.entries).filter(|_| !wanted.is_empty());
        let mut found: Vec<_> = all.filter_map(|(at, it)| Some((rank(at, it)?, at, it))).collect();
        found.sort_by_key(|&(rank, _, it)| (rank, it.within(Level::Area), it.code.len(), &it.code));
        let found = found.into_iter();
        found
            .map(|(_, at, entry)| Found {
                entry,
                town: towns.get(&at).map(|it| it.1),
                road: road(at),
                has_postcode: is_known
                    && postcodes.contains_key(&at)
                    && (is_postcode || plain(&entry.code) != wanted),
            })
            .collect()
    }

    /// The largest covered town of a name, and its districts: that of its centre, and those of its authority to which it is nearest.
    pub fn town(&self, text: &str) -> Option<(&'static str, Vec<String>)> {
        /// A district whose middle lies farther from any town's centre is countryside.
        const REACH_M: f64 = 5_000.0;
        let (typed, centre) = (words(text), |town: &Town| &self.geography.sectors[town.sector]);
        let central = |town: &Town| &self.entries[usize::from(centre(town).district)];
        let town =
            self.towns.iter().find(|town| town.words == typed && central(town).is_covered)?;
        let is_of_town = |district: &District| {
            let middle = reference::Point::new(district.lat, district.lon);
            let away = |town: &Town| {
                reference::Point::new(centre(town).lat, centre(town).lon).distance_m(middle)
            };
            district.code == central(town).code
                || away(town) <= REACH_M && self.towns.iter().all(|other| away(other) >= away(town))
        };
        let districts = self.districts().filter(|(district, entry)| {
            entry.is_covered
                && entry.within(Level::Lad) == central(town).within(Level::Lad)
                && is_of_town(district)
        });
        let codes: Vec<String> = districts.map(|(_, entry)| entry.code.clone()).collect();
        // A single place of the operator's own may be a whole county. It is found under its own name.
        (codes.len() > 1 || self.geography.is_built_in()).then_some((town.name, codes))
    }

    /// The codes of the local authorities with a covered district that a text names, the shortest names first.
    pub fn authorities(&self, text: &str) -> Vec<&str> {
        let covered = self.entries.iter().filter(|it| it.is_covered);
        let covered: BTreeSet<&str> = covered.filter_map(|it| it.within(Level::Lad)).collect();
        let (wanted, all) = (plain(text), self.geography.lads.iter());
        let is_named = |it: &&Place| plain(&it.name).contains(&wanted) || plain(&it.code) == wanted;
        let all = all.filter(|it| !wanted.is_empty() && covered.contains(it.code.as_str()));
        let mut found: Vec<&Place> = all.filter(is_named).collect();
        found.sort_by_key(|it| it.name.len());
        found.into_iter().map(|it| it.code.as_str()).collect()
    }

    /// The middle of a place: the mean of its sectors.
    pub fn centre(&self, level: Level, code: &str) -> Option<Point> {
        let sectors = self.geography.within(level, self.geography.position(level, code)?);
        mean(sectors.map(|(_, sector)| sector))
    }

    /// The point of `latitude, longitude`, of a postcode's sector, of a town's centre, or of the district that a text names best.
    pub fn locate(&self, text: &str) -> Option<Point> {
        if let Some(point) = coordinates(text) {
            return Some(point);
        }
        let best = self.search(text).into_iter().next()?;
        let towns = self.towns.iter().chain(&self.villages).filter(|it| Some(it.name) == best.town);
        let towns = towns.filter_map(|it| self.geography.sectors.get(it.sector));
        let own = self.geography.zone_in(Level::District, &best.entry.code);
        mean(self.sectors_of(text).into_iter())
            .or_else(|| mean(towns.filter(|it| Some(it.district) == own).take(1)))
            .or_else(|| self.centre(Level::District, &best.entry.code))
    }

    /// What one place of a level is called, and several.
    pub fn level(&self, level: Level) -> Value {
        let levels = self.geography.levels();
        json!({ "label": levels.label(level), "plural": levels.plural(level) })
    }

    /// The name of a value of a key, if the key holds places and the place has a name.
    pub fn name(&self, key: Dimension, code: &str) -> Option<&str> {
        if key == Dimension::Mcc {
            return reference::country_of_mcc(code);
        }
        match key.level()? {
            Level::District => self.district(code).map(|it| it.called.as_str()),
            level => self.geography.label_of(level, code),
        }
    }
}

/// The middle of some sectors, by their postcodes.
pub fn mean<'all>(sectors: impl Iterator<Item = &'all Sector>) -> Option<Point> {
    let (lon, lat, all) = sectors.fold((0.0, 0.0, 0.0), |(lon, lat, all), it| {
        let weight = f64::from(it.postcodes.max(1));
        (lon + weight * it.lon, lat + weight * it.lat, all + weight)
    });
    (all > 0.0).then_some((lon / all, lat / all))
}

/// A point as maps give it to be copied: `51.8787, -0.4200`.
pub fn coordinates(text: &str) -> Option<Point> {
    let (lat, lon) = text.split_once(',')?;
    let degrees =
        |text: &str, most: f64| text.trim().parse().ok().filter(|it: &f64| it.abs() <= most);
    degrees(lon, 180.0).zip(degrees(lat, 90.0))
}

pub fn words(text: &str) -> Vec<String> {
    text.split([' ', '-']).map(plain).filter(|it| !it.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_town_leads_to_its_centre_and_a_postcode_to_its_district() {
        let all = Gazetteer::of(Geography::built_in(), &[]);
        let first =
            |text: &str| all.search(text).first().map_or_default(|it| it.entry.code.clone());
        for (text, district) in [
            ("Leeds", "LS1"),
            ("stevenage", "SG1"),
            ("Sheffield", "S1"),
            ("Aberdeen", "AB10"),
            ("Bradford", "BD1"),
            ("Watford", "WD17"),
            ("Cardiff", "CF10"),
            ("milton keynes", "MK9"),
            ("Hull", "HU1"),
            ("Loughborough", "LE11"),
            ("Stoke on Trent", "ST4"),
            ("Newport", "NP20"),
            ("Newcastle", "NE1"),
            ("m1 1ae", "M1"),
            ("ab10", "AB10"),
            ("SG1 1", "SG1"),
            (" sg1\u{a0} 1a", "SG1"),
            ("SG11AA", "SG1"),
            ("SG11", "SG11"),
            ("sg 11", "SG11"),
            ("SG111", "SG11"),
            ("SG11 1AA", "SG11"),
            ("EC1A 1", "EC1A"),
            ("SG1 8", "SG1"),
            ("ß1 1é", "SS1"),
            ("ж1 1я", ""),
            ("Atlantis", ""),
            (" ", ""),
        ] {
            assert_eq!(first(text), district, "{text}");
        }
        assert!(Gazetteer::of(Geography::built_in(), &["M".to_owned()]).search("Leeds").is_empty());
    }

    #[test]
    fn british_towns_and_postcodes_are_found_among_hexagons() {
        let grid = reference::Hexagons::new(&[9]).unwrap();
        let shape = reference::Shape::circle((53.8, -1.55), 6_000.0).unwrap();
        let zones = grid.cover(&shape, "Yorkshire").unwrap();
        let all =
            Gazetteer::of(&Arc::new(Geography::of_system(grid.levels(), &zones).unwrap()), &[]);
        for text in ["Leeds", "LS1 4AP", "ls1 4", "LS1", "53.797, -1.549"] {
            let (lon, lat) = all.locate(text).unwrap();
            assert!(
                (lon + 1.549).abs() < 0.012 && (lat - 53.797).abs() < 0.007,
                "{text}: {lon} {lat}"
            );
        }
        assert!(all.search("Sheffield").is_empty() && all.search("M1 1AE").is_empty());
    }

    #[test]
    fn the_operators_list_places_each_postcode_and_each_start_of_one() {
        let check = |centre, [first, second, third]: [&str; 3], searches: &[(&str, &[usize])]| {
            let grid = reference::Hexagons::new(&[9]).unwrap();
            let zones =
                grid.cover(&reference::Shape::circle(centre, 4_000.0).unwrap(), "Land").unwrap();
            let land = Arc::new(Geography::of_system(grid.levels(), &zones).unwrap());
            let [one, two, three] = [0, 100, 200].map(|at| &land.sectors[at].code);
            let mut all = Gazetteer::of(&land, &[]);
            all.postcodes.take_list(&format!(
                "postcode,sector\n{first},{one}\n{second},{two}\n{third},{three}\nZZ11ZZ,\n"
            ));
            for (text, sectors) in
                searches.iter().chain(&[(two.as_str(), &[100][..]), ("ZZ1 1ZZ", &[]), ("", &[])])
            {
                let found: Vec<&str> =
                    all.search(text).iter().map(|it| it.entry.code.as_str()).collect();
                let district = |at: &usize| {
                    land.districts[usize::from(land.sectors[*at].district)].code.as_str()
                };
                assert_eq!(found, sectors.iter().map(district).collect::<Vec<_>>(), "{text}");
            }
        };
        check(
            (53.8, -1.55),
            ["LS115AA", "LS11AA", "LS11BB"],
            &[("ls1 1bb", &[200]), ("LS1 1", &[100, 200]), ("LS11", &[0]), ("LS11 5ZZ", &[0])],
        );
        check(
            (52.37, 4.9),
            ["1012AB", "1012XY", "8001"],
            &[("1012 xy", &[100]), ("1012", &[0, 100]), ("08001", &[200]), ("1013", &[])],
        );
    }
}
