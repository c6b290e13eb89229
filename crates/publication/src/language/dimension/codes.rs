//! All code lists of one operator, made from the model, and their digests.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use reference::{Calendar, Geography, Level, Levels, OwnZone, Point, SECTORS_MAX, SiteList};

use super::code_list::{CodeList, NOWHERE};
use super::lists::{Lists, NamedList};
use super::{bands, web};
use crate::language::marker::ANY;
use crate::language::period::Period;
use crate::language::selection::Partition;
use crate::model::{Dimension, Field, Role, Values};
use crate::pools::ReleasePools;

/// All code lists of one operator: its geography cut to its coverage, and its site list.
#[derive(Clone, Debug)]
pub struct Codes {
    /// By the number of the dimension. That of days is empty where nothing is asked by day.
    lists: Vec<CodeList>,
    /// The own zones that the lists of zones are indexed by, each cut to the coverage.
    pub(super) zones: Arc<[OwnZone]>,
    /// The named lists of a product.
    named: Lists,
    /// The dimensions whose last label is [`ANY`].
    with_any: BTreeSet<Dimension>,
    /// The vault's district number of each sector.
    districts: Arc<[u16]>,
    /// In a wide geography, the first sector of each district; else none.
    firsts: Arc<[usize]>,
    levels: Arc<Levels>,
    calendar: Arc<Calendar>,
    /// The middle of each sector, and of each district.
    middles: [Arc<[Point]>; 2],
    /// The postcode areas that the lists are cut to; all when empty.
    covered: Arc<[String]>,
    /// Regions and local authorities that lie in them only in part.
    cut: Arc<[String]>,
    pools: Arc<ReleasePools>,
}

impl Dimension {
    /// Its labels, if they are the same for every operator; none for places, zones and sites.
    #[doc(hidden)]
    #[must_use]
    pub fn declared_labels(self) -> Vec<String> {
        if self.is_day_of_week() {
            return bands::DAYS_OF_WEEK.map(str::to_owned).into();
        }
        declared(self).labels.to_vec()
    }
}

/// The list of a dimension whose values the model declares; empty for any other.
fn declared(dimension: Dimension) -> CodeList {
    let owned = |words: &[&str]| words.iter().map(|&it| it.to_owned()).collect::<Vec<_>>();
    match dimension.facts().values {
        Values::Bands(own) if dimension.field() == Field::Hour => {
            let parts = (0..24).map(|hour| own.of(hour.into()).map(usize::from));
            CodeList::grouped(parts, &own.labels())
        }
        Values::Bands(own) => CodeList::whole(own.labels()),
        Values::Words(_) | Values::Listed(_) => CodeList::whole(owned(&dimension.words())),
        Values::Groups(words, of) => CodeList::grouped(of.iter().copied().map(Some), &owned(words)),
        Values::Numbers(from, to) => {
            CodeList::filtered((0..to).map(|it| (it >= from).then(|| it.to_string())))
        }
        Values::Places(_) | Values::Zones | Values::Given => CodeList::default(),
    }
}

impl Codes {
    /// The lists for the postcode areas in `coverage` (all when empty) and `sites`.
    ///
    /// Each is indexed by its dimension's [`Field`]; places by the number of a sector, unless they are
    /// [`Dimension::is_by_district`]. Sensitive sites are in no list.
    #[must_use]
    pub fn new(geography: &Geography, sites: &SiteList, coverage: &[String]) -> Self {
        let is_covered = |it: &reference::Place| coverage.is_empty() || coverage.contains(&it.code);
        let covered: Vec<bool> = geography.areas.iter().map(is_covered).collect();
        let inside = |area: u16| covered.get(usize::from(area)).copied().unwrap_or(false);
        let places = |level: Level, is_inside: bool| {
            let sectors = geography.sectors.iter().enumerate();
            let of = sectors.map(|(at, it)| {
                geography.number(at, level).filter(|_| inside(it.area) == is_inside)
            });
            CodeList::grouped(of, &geography.codes(level).map(str::to_owned).collect::<Vec<_>>())
        };
        let districts = CodeList::filtered(
            geography.districts.iter().map(|it| inside(it.area).then(|| it.code.clone())),
        );
        let (mut levels, mut cut) = (BTreeMap::new(), Vec::new());
        let mut lists = vec![CodeList::default(); Dimension::ALL.len()];
        for dimension in Dimension::ALL {
            lists[dimension.number()] = match dimension.level() {
                Some(_) if dimension.is_by_district() => districts.clone(),
                Some(level) => levels.entry(level).or_insert_with(|| places(level, true)).clone(),
                None => declared(dimension),
            };
        }
        for (level, list) in levels.into_iter().filter(|it| !it.0.is_within(Level::Area)) {
            let outside = places(level, false);
            let outside: BTreeSet<&String> = outside.labels.iter().collect();
            cut.extend(list.labels.iter().filter(|it| outside.contains(it)).cloned());
        }
        for (dimension, list) in web::lists(sites) {
            lists[dimension.number()] = list;
        }
        Self {
            lists,
            zones: Arc::default(),
            named: Lists::default(),
            with_any: BTreeSet::new(),
            districts: geography.sectors.iter().map(|it| it.district).collect(),
            middles: [
                geography.sectors.iter().map(|it| Point::new(it.lat, it.lon)).collect(),
                geography.districts.iter().map(|it| Point::new(it.lat, it.lon)).collect(),
            ],
            firsts: if geography.is_wide() {
                geography.members(Level::District).iter().map(|it| it[0]).collect()
            } else {
                Arc::default()
            },
            levels: Arc::new(geography.levels().clone()),
            calendar: Arc::new(geography.calendar().clone()),
            covered: coverage.into(),
            cut: cut.into(),
            pools: Arc::default(),
        }
    }

    /// The postcode areas that the lists are cut to; all when empty.
    #[must_use]
    pub fn coverage(&self) -> &[String] {
        &self.covered
    }

    /// The regions and local authorities that lie only partly in [`Self::coverage`].
    #[must_use]
    pub fn partly_covered(&self) -> &[String] {
        &self.cut
    }

    /// The vault's number of the district that a sector lies in.
    #[must_use]
    pub fn district_of(&self, sector: usize) -> Option<u16> {
        self.districts.get(sector).copied()
    }

    /// What the list of a dimension is indexed by, for the value in a derived row: a place there is a
    /// [`Geography::short`] number.
    #[must_use]
    pub fn of_row(&self, dimension: Dimension, stored: usize) -> usize {
        let is_short = dimension.level().is_some() && !self.firsts.is_empty();
        let sector =
            if is_short { self.firsts.get(stored).copied().unwrap_or(SECTORS_MAX) } else { stored };
        if dimension.is_by_district() {
            self.district_of(sector).unwrap_or(u16::MAX).into()
        } else {
            sector
        }
    }

    /// The calendar by which dates have their kinds of day.
    #[doc(hidden)]
    #[must_use]
    pub fn calendar(&self) -> &Calendar {
        &self.calendar
    }

    /// What the geography calls its levels.
    #[must_use]
    pub fn levels(&self) -> &Levels {
        &self.levels
    }

    /// The middle of a sector, by the vault's number.
    #[must_use]
    pub fn middle_of(&self, sector: usize) -> Option<Point> {
        self.middles[0].get(sector).copied()
    }

    /// The position of the ring around a district in which a sector lies; both are given by the vault's numbers.
    #[must_use]
    pub fn ring(&self, sector: usize, district: usize) -> Option<u8> {
        let [sectors, districts] = &self.middles;
        bands::ring(*sectors.get(sector)?, *districts.get(district)?)
    }

    /// The code list of `dimension`.
    #[must_use]
    pub fn list(&self, dimension: Dimension) -> &CodeList {
        &self.lists[dimension.number()]
    }

    pub(super) fn list_mut(&mut self, dimension: Dimension) -> &mut CodeList {
        &mut self.lists[dimension.number()]
    }

    /// The same lists for questions: the days of `period`, and everybody whose value is unknown or outside the
    /// coverage in a bin of their own, the last of each list, which is called [`super::UNKNOWN`]. Gender has none: whose
    /// gender is not known is X. Nor has the place of a stay, and people who only pass are no segment of stays.
    #[must_use]
    pub fn for_questions(mut self, period: Period) -> Self {
        let places = self.stored_places();
        let mut made: Vec<(CodeList, CodeList)> = Vec::new();
        for dimension in Dimension::ALL {
            // As many values as the vault's columns can hold.
            let values = match dimension.field() {
                Field::Attribute(_) if dimension.stored() != Dimension::Gender => 1 << 8,
                Field::Place(role) if role != Role::Present && !dimension.is_zone() => places,
                _ => continue,
            };
            // Roles share the list of a level.
            let list = self.list_mut(dimension);
            let same = made.iter().find(|it| Arc::ptr_eq(&it.0.positions, &list.positions));
            let new = same.map_or_else(|| list.clone().with_unknown(values), |it| it.1.clone());
            made.push((std::mem::replace(list, new.clone()), new));
        }
        self.confined(Dimension::Segment, &bands::STAYERS.map(str::to_owned).into())
            .with_days(period)
    }

    /// How many numbers of places the vault's columns can hold.
    fn stored_places(&self) -> usize {
        if self.firsts.is_empty() { 1 << 16 } else { SECTORS_MAX + 1 }
    }

    /// The same lists, one of places with a last label [`super::UNKNOWN`] for all that it lacked.
    #[doc(hidden)]
    #[must_use]
    pub fn with_unknown_place(mut self, dimension: Dimension) -> Self {
        let places = self.stored_places();
        let list = self.list_mut(dimension);
        *list = std::mem::take(list).with_unknown(places);
        self
    }

    /// The same lists, one of them with these labels alone.
    #[must_use]
    pub fn confined(mut self, dimension: Dimension, labels: &BTreeSet<String>) -> Self {
        let list = self.list_mut(dimension);
        *list = list.only(labels);
        self
    }

    /// The same lists with these sites alone, each of which can be the second of a pair too.
    #[doc(hidden)]
    #[must_use]
    pub fn with_paired_sites(self, sites: &BTreeSet<String>) -> Self {
        let mut codes = self.confined(Dimension::Site, sites);
        if let Some(second) = Dimension::ALSO_SITE {
            *codes.list_mut(second) = codes.list(Dimension::Site).clone();
        }
        codes
    }

    /// The same lists, one of them with a label for each group of its bins.
    #[must_use]
    pub fn merged(mut self, partition: &Partition) -> Self {
        let list = self.list_mut(partition.dimension);
        *list = list.merged(partition);
        self
    }

    /// The same lists, one of them with a last label [`ANY`], which no value of the vault has.
    #[must_use]
    pub fn and_any(mut self, dimension: Dimension) -> Self {
        if self.with_any.insert(dimension) {
            let list = self.list_mut(dimension);
            list.labels = list.labels.iter().cloned().chain([ANY.to_owned()]).collect();
        }
        self
    }

    /// The position of [`ANY`] in a list that has it.
    #[must_use]
    pub fn any(&self, dimension: Dimension) -> Option<usize> {
        let has_any = self.with_any.contains(&dimension)
            || matches!(dimension, Dimension::List | Dimension::Combination);
        self.list(dimension).labels.len().checked_sub(1).filter(|_| has_any)
    }

    /// The same lists with those that follow from named lists of sites.
    #[must_use]
    pub fn with_named(mut self, named: &[NamedList]) -> Self {
        self.named = Lists::of(named, |it| self.list(it));
        for (dimension, list) in self.named.code_lists() {
            *self.list_mut(dimension) = list;
        }
        self
    }

    /// The same lists, one of them replaced by these labels.
    #[doc(hidden)]
    #[must_use]
    pub fn with_labels(mut self, dimension: Dimension, labels: Vec<String>) -> Self {
        *self.list_mut(dimension) = CodeList::whole(labels);
        self
    }

    /// The named lists of sites.
    #[must_use]
    pub const fn named(&self) -> &Lists {
        &self.named
    }

    /// The same lists, with pools for some tables of pairs.
    #[doc(hidden)]
    #[must_use]
    pub fn with_pools(self, pools: ReleasePools) -> Self {
        Self { pools: Arc::new(pools), ..self }
    }

    /// The pools of tables of pairs.
    #[doc(hidden)]
    #[must_use]
    pub fn pools(&self) -> &ReleasePools {
        &self.pools
    }

    /// If two levels of homes have the same places, the position on the second list of each place of the first.
    #[doc(hidden)]
    #[must_use]
    pub fn same_places(&self, one: Dimension, other: Dimension) -> Option<Vec<u32>> {
        let [one, other] = [one, other].map(|level| self.list(level));
        if one.labels.len() != other.labels.len() {
            return None;
        }
        let sectors = one.positions.iter().copied().zip(other.positions.iter().copied());
        let pairs: BTreeSet<(u32, u32)> =
            sectors.filter(|pair| *pair != (NOWHERE, NOWHERE)).collect();
        (pairs.len() == one.labels.len())
            .then(|| pairs.into_iter().map(|(_, other)| other).collect())
    }

    /// The same lists with the days of another month.
    #[must_use]
    pub fn with_days(mut self, period: Period) -> Self {
        *self.list_mut(Dimension::Day) = CodeList::whole(period.days().map(|it| it.to_string()));
        self
    }

    /// A digest of the lists, so that a plan names the cells that it is about.
    ///
    /// The lists that are not part of it are constant, or follow from the others and the plan's filters; a plan adds
    /// the digests of brands and of zones itself.
    #[must_use]
    pub fn hash(&self) -> String {
        let mut hasher = blake3::Hasher::new();
        let is_listed = |it: &Dimension| *it != Dimension::Day || !self.list(*it).labels.is_empty();
        self.named.hash(&mut hasher);
        for dimension in
            Dimension::ALL.into_iter().filter(|it| it.facts().is_hashed).filter(is_listed)
        {
            hasher.update(dimension.name().as_bytes());
            for label in self.list(dimension).labels() {
                hasher.update(b"\0");
                hasher.update(label.as_bytes());
            }
            hasher.update(b"\n");
        }
        hasher.finalize().to_hex().to_string()
    }

    /// A digest of the values of `dimension` and of what each takes together (a place its sectors, a category
    /// its sites), whatever their order: another digest, other cells under the same name.
    #[must_use]
    pub fn hash_of(&self, dimension: Dimension) -> String {
        let list = self.list(dimension);
        let parts = match dimension {
            group if group == Dimension::Category || group.is_of_brands() => {
                Some(self.list(Dimension::Site))
            }
            place if place.is_home() => Some(self.list(Dimension::Sector)),
            _ => None,
        };
        let mut values: Vec<(&str, Vec<&str>)> =
            list.labels.iter().map(|it| (it.as_str(), Vec::new())).collect();
        for (own, part) in list.positions.iter().zip(parts.map_or(&[][..], CodeList::positions)) {
            let at = |position: &u32| usize::try_from(*position).unwrap_or(usize::MAX);
            let part = parts.and_then(|it| it.labels.get(at(part)));
            if let (Some(value), Some(part)) = (values.get_mut(at(own)), part) {
                value.1.push(part);
            }
        }
        for it in &mut values {
            it.1.sort_unstable();
            // A site has several numbers if its brand changes.
            it.1.dedup();
        }
        values.sort_unstable();
        let mut hasher = blake3::Hasher::new();
        if dimension == Dimension::List {
            self.named.hash(&mut hasher);
        }
        for (label, parts) in values {
            for text in std::iter::once(label).chain(parts) {
                hasher.update(text.as_bytes());
                hasher.update(b"\0");
            }
            hasher.update(b"\n");
        }
        hasher.finalize().to_hex().to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::dimension::NOWHERE;

    #[test]
    fn the_digest_of_a_list_is_of_its_values_and_their_parts_in_any_order() {
        let site = |domain: &str, category: &str| reference::Site {
            domain: domain.to_owned(),
            category: category.to_owned(),
            sensitive: false,
            weight: 1.0,
            label: String::new(),
        };
        let hashes = |sites: &[(&str, &str)]| {
            let sites = sites.iter().map(|(domain, category)| site(domain, category)).collect();
            let codes = Codes::new(Geography::built_in(), &SiteList::of(sites), &[]);
            [Dimension::Site, Dimension::Category, Dimension::District].map(|it| codes.hash_of(it))
        };
        let one = hashes(&[("a.example", "News"), ("b.example", "News"), ("c.example", "Food")]);
        let turned = hashes(&[("c.example", "Food"), ("b.example", "News"), ("a.example", "News")]);
        assert_eq!(one, turned);
        let moved = hashes(&[("a.example", "News"), ("b.example", "Food"), ("c.example", "Food")]);
        assert_eq!((&one[0], &one[2]), (&moved[0], &moved[2]));
        assert_ne!(one[1], moved[1], "a site went to another category");
        let fewer = hashes(&[("a.example", "News"), ("c.example", "Food")]);
        assert!(one[0] != fewer[0] && one[1] != fewer[1]);
        let codes =
            |coverage: &[String]| Codes::new(Geography::built_in(), SiteList::built_in(), coverage);
        let (all, some) = (codes(&[]), codes(&["SG".to_owned()]));
        assert_ne!(all.hash_of(Dimension::Region), some.hash_of(Dimension::Region));
        assert_eq!(all.hash_of(Dimension::AgeBand), some.hash_of(Dimension::AgeBand));
    }

    #[test]
    fn regions_that_are_covered_in_part_are_known_as_such() {
        let land = Geography::built_in();
        let lists = |coverage: &[String]| Codes::new(land, SiteList::built_in(), coverage);
        // Shetland is a local authority of its own, and a part of Scotland.
        let shetland = lists(&["ZE".to_owned()]);
        let lad = land.lads.iter().find(|it| it.name.contains("Shetland")).unwrap();
        let (covered, cut) = (shetland.coverage(), shetland.partly_covered());
        assert_eq!((covered, cut.len()), (&["ZE".to_owned()][..], 1), "{cut:?}");
        assert!(!cut.contains(&lad.code) && land.regions.iter().any(|it| it.code == cut[0]));
        let all = lists(&[]);
        assert!(all.coverage().is_empty() && all.partly_covered().is_empty());
    }

    #[test]
    fn a_value_that_is_said_to_lie_inside_another_does_for_every_sector_and_coverage() {
        for coverage in [&[][..], &["BL".to_owned(), "ZE".to_owned()]] {
            let codes = Codes::new(Geography::built_in(), SiteList::built_in(), coverage);
            let homes = || Dimension::ALL.into_iter().filter(|it| it.is_home());
            for own in homes() {
                for of in homes().filter(|of| own.is_within(*of)) {
                    let (from, to) = (codes.list(own).positions(), codes.list(of).positions());
                    let mut inside = BTreeMap::new();
                    for (own, of) in from.iter().zip(to) {
                        assert_eq!(*own == NOWHERE, *of == NOWHERE, "the same sectors are covered");
                        assert_eq!(inside.entry(own).or_insert(of), &of, "one {own} in two");
                    }
                }
            }
        }
    }

    #[test]
    fn an_hour_is_in_its_part_of_the_day() {
        let dayparts = declared(Dimension::Daypart);
        assert_eq!([5, 6, 9, 10, 23].map(|it| dayparts.positions()[it]), [0, 1, 1, 2, 4]);
        let middles = bands::DAYPART_HOURS.map(|it| dayparts.positions()[usize::from(it)]);
        assert_eq!(middles, [0, 1, 2, 3, 4]);
    }
}
