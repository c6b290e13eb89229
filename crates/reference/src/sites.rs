//! The public list of sites: the only names that a web release may carry.
//!
//! The built-in list and its weights are the project's own estimate of what is much visited in Great Britain; they are
//! not based on any panel, ranking or traffic. Categories, owners and sensitivity are model-labelled. New sites go to its end,
//! and `earlier.rs` undoes every other change for the vaults that began before it.

mod csv;
mod earlier;
mod hosts;
mod national;
mod revealing;
pub mod roles;
mod site;
mod taxonomy;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use crate::pack;

pub use self::csv::SiteListError;
pub use hosts::{HostKind, domains_of, known_hosts};
pub use national::roles_for;
pub use revealing::revealing_sites;
pub use site::{BrandChange, Site};
pub use taxonomy::{Category, Taxonomy, TaxonomyError};

/// 30 minutes: the gap after which a visit is another one.
pub const VISIT_GAP_SECONDS: u32 = 30 * 60;

/// 30 seconds: the reading time after the last record of a visit, if that record has no duration.
pub const VISIT_TAIL_SECONDS: u32 = 30;

/// A list of sites, with their categories and brands.
///
/// The position of a site is its number in the vault. Each change of brand has a further number, after those of the
/// sites, which the site's visits carry from that day on. So a number has one site, one category and one brand.
#[derive(Clone, Debug, PartialEq)]
pub struct SiteList {
    /// The sites, in the order of the list.
    pub sites: Vec<Site>,
    /// The categories, sorted.
    pub categories: Vec<String>,
    index: BTreeMap<String, u32>,
    /// The first brand of each site that states one.
    brands: BTreeMap<u32, String>,
    /// The owner of each brand that states one.
    owners: BTreeMap<String, String>,
    changes: Vec<BrandChange>,
    /// The number of each change, by site and day.
    numbers: BTreeMap<u32, BTreeMap<String, u32>>,
    /// The IAB codes that the list states, by category.
    iab_codes: BTreeMap<String, String>,
    /// The domains that became sensitive after the list was frozen. They keep their numbers and their place in code
    /// lists, so that plans keep their digests, but no count reads their rows.
    withheld: BTreeSet<String>,
}

static BUILT_IN: LazyLock<SiteList> = LazyLock::new(|| SiteList::built_in_for("GB"));

static PACKED: LazyLock<SiteList> =
    LazyLock::new(|| SiteList::from_csv(pack::SITES).unwrap_or_else(|_| SiteList::of(Vec::new())));

impl SiteList {
    /// The list that the product ships, for an operator in Great Britain.
    #[must_use]
    pub fn built_in() -> &'static Self {
        &BUILT_IN
    }

    /// The same for an operator in a country, by its code of ISO 3166: which sites show ethnic origin depends on it.
    #[must_use]
    pub fn built_in_for(country: &str) -> Self {
        PACKED.clone().with_sensitive(revealing_sites(country))
    }

    /// The pack's list, whose sensitive sites are so in every country and in every vault.
    #[doc(hidden)]
    #[must_use]
    pub fn as_packed() -> &'static Self {
        &PACKED
    }

    /// The list with these of its sites marked as sensitive too.
    #[doc(hidden)]
    #[must_use]
    pub fn with_sensitive(mut self, domains: impl IntoIterator<Item = impl AsRef<str>>) -> Self {
        for domain in domains {
            let position = self.index_of(domain.as_ref()).and_then(|at| usize::try_from(at).ok());
            if let Some(site) = position.and_then(|at| self.sites.get_mut(at)) {
                site.sensitive = true;
            }
        }
        self
    }

    /// A list of these sites, each its own brand.
    #[must_use]
    pub fn of(sites: Vec<Site>) -> Self {
        let mut categories: Vec<String> = sites.iter().map(|it| it.category.clone()).collect();
        categories.sort();
        categories.dedup();
        let index = (0..).zip(&sites).map(|(at, site)| (site.domain.clone(), at)).collect();
        let (brands, owners, numbers, iab_codes, withheld) = Default::default();
        Self {
            sites,
            categories,
            index,
            brands,
            owners,
            changes: Vec::new(),
            numbers,
            iab_codes,
            withheld,
        }
    }

    /// States the first brand of the site at a position.
    pub fn set_brand(&mut self, site: u32, brand: String) {
        self.brands.insert(site, brand);
    }

    /// States who owns a brand.
    pub fn set_owner(&mut self, brand: String, owner: String) {
        self.owners.insert(brand, owner);
    }

    /// Gives a change of brand the next number.
    pub fn add_change(&mut self, change: BrandChange) {
        let number = u32::try_from(self.number_count()).unwrap_or(u32::MAX);
        self.numbers.entry(change.site).or_default().insert(change.from.clone(), number);
        self.changes.push(change);
    }

    /// States the id of a category in the IAB Content Taxonomy.
    pub fn set_iab_code(&mut self, category: String, code: String) {
        self.iab_codes.insert(category, code);
    }

    /// The same list without its changes of brand.
    #[must_use]
    pub fn without_changes(&self) -> Self {
        Self { changes: Vec::new(), numbers: BTreeMap::new(), ..self.clone() }
    }

    /// Whether another list has the same sites, brands and codes.
    #[doc(hidden)]
    #[must_use]
    pub fn is_same_as(&self, other: &Self) -> bool {
        self.sites == other.sites
            && self.brands == other.brands
            && self.positions().all(|site| self.owner_of(site) == other.owner_of(site))
            && self.changes == other.changes
            && self.iab_codes == other.iab_codes
    }

    /// Adds a site to a list that has no changes of brand, or replaces the one of its domain. Returns its position.
    #[doc(hidden)]
    pub fn put(&mut self, site: Site) -> u32 {
        if let Err(at) = self.categories.binary_search(&site.category) {
            self.categories.insert(at, site.category.clone());
        }
        let next = u32::try_from(self.sites.len()).unwrap_or(u32::MAX);
        let position = *self.index.entry(site.domain.clone()).or_insert(next);
        match usize::try_from(position).ok().and_then(|at| self.sites.get_mut(at)) {
            Some(listed) => *listed = site,
            None => self.sites.push(site),
        }
        position
    }

    /// Reads a table with the columns `domain`, `category`, `sensitive` and, if wanted, `weight`, `label`, `brand`,
    /// `from`, `iab_code` and `owner`, in any order; a field with a comma is quoted. A line with `from` repeats an earlier site,
    /// and changes its brand.
    ///
    /// # Errors
    /// [`SiteListError`] naming line and column: a column unknown, twice or missing, a field that cannot be read, a
    /// domain that occurs twice, or no site at all.
    pub fn from_csv(text: &str) -> Result<Self, SiteListError> {
        csv::read(text)
    }

    /// The list as [`Self::from_csv`] reads it: one line for each number.
    #[must_use]
    pub fn to_csv(&self) -> String {
        csv::write(self)
    }

    /// The position of a site by its domain.
    #[must_use]
    pub fn index_of(&self, domain: &str) -> Option<u32> {
        self.index.get(domain).copied()
    }

    /// The position of the site that a host belongs to: the longest domain that it is or lies under.
    #[must_use]
    pub fn site_of(&self, host: &str) -> Option<u32> {
        domains_of(host).find_map(|it| self.index_of(it))
    }

    /// How many numbers the list has: its sites, and its changes of brand.
    #[must_use]
    pub const fn number_count(&self) -> usize {
        self.sites.len() + self.changes.len()
    }

    /// The position of the site of each number.
    pub fn positions(&self) -> impl Iterator<Item = u32> {
        (0..).take(self.sites.len()).chain(self.changes.iter().map(|it| it.site))
    }

    /// The number of a visit to the site at a position on a local day, written as `2026-10-15`.
    #[must_use]
    pub fn number_on(&self, site: u32, day: &str) -> u32 {
        let changes = self.numbers.get(&site).into_iter().flatten();
        changes.take_while(|it| it.0.as_str() <= day).last().map_or(site, |it| *it.1)
    }

    /// The site of a number.
    #[must_use]
    pub fn site(&self, number: u32) -> Option<&Site> {
        let position = self.change(number).map_or(number, |it| it.site);
        self.sites.get(usize::try_from(position).ok()?)
    }

    /// The brand of a number; a site that states none is its own brand, named by its domain.
    #[must_use]
    pub fn brand_of(&self, number: u32) -> Option<&str> {
        let stated = self.change(number).map(|it| &it.brand).or_else(|| self.brands.get(&number));
        stated.or_else(|| Some(&self.site(number)?.domain)).map(String::as_str)
    }

    /// The owner of a number's brand; a brand that states none is its own owner.
    #[must_use]
    pub fn owner_of(&self, number: u32) -> Option<&str> {
        let brand = self.brand_of(number)?;
        Some(self.owners.get(brand).map_or(brand, String::as_str))
    }

    /// The brands of the site at a position, as `Old; New from 2026-10-15`.
    #[must_use]
    pub fn brand_history(&self, site: u32) -> String {
        let brand = |number: u32| self.brand_of(number).unwrap_or_default();
        let changes = self.numbers.get(&site).into_iter().flatten();
        let later = changes.map(|(from, number)| format!("{} from {from}", brand(*number)));
        std::iter::once(brand(site).to_owned()).chain(later).collect::<Vec<_>>().join("; ")
    }

    /// Whether any site states a first brand.
    #[must_use]
    pub fn has_brands(&self) -> bool {
        !self.brands.is_empty()
    }

    /// The changes of brand, in the order of their numbers.
    #[must_use]
    pub fn changes(&self) -> &[BrandChange] {
        &self.changes
    }

    fn change(&self, number: u32) -> Option<&BrandChange> {
        self.changes.get(usize::try_from(number).ok()?.checked_sub(self.sites.len())?)
    }

    /// The id of a category in the IAB Content Taxonomy 3.1: the one that the list states, or that of the same name.
    #[must_use]
    pub fn iab_code(&self, category: &str) -> Option<&str> {
        let stated = self.iab_codes.get(category).map(String::as_str);
        stated.or_else(|| Taxonomy::iab().key_of(category))
    }

    /// The position of a number's category; `u16::MAX` for a number that is not there.
    #[must_use]
    pub fn category_index(&self, number: u32) -> u16 {
        let at = self.site(number).and_then(|it| self.categories.binary_search(&it.category).ok());
        at.and_then(|it| u16::try_from(it).ok()).unwrap_or(u16::MAX)
    }

    /// The same list, of which the sites with these domains are not counted.
    #[doc(hidden)]
    #[must_use]
    pub fn withholding(self, withheld: BTreeSet<String>) -> Self {
        Self { withheld, ..self }
    }

    /// The domains that are not counted, although the list has them as open.
    #[doc(hidden)]
    #[must_use]
    pub const fn withheld(&self) -> &BTreeSet<String> {
        &self.withheld
    }

    /// Their numbers, with those of their changes of brand.
    #[doc(hidden)]
    pub fn withheld_numbers(&self) -> impl Iterator<Item = u32> {
        (0..).take(self.number_count()).filter(|number| {
            self.site(*number).is_some_and(|site| self.withheld.contains(&site.domain))
        })
    }

    /// Digest of the list, in hexadecimal.
    #[must_use]
    pub fn hash(&self) -> String {
        blake3::hash(self.to_csv().as_bytes()).to_hex().to_string()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_built_in_list_is_whole_and_survives_a_round_trip() {
        let list = SiteList::built_in();
        assert_eq!((list.sites.len(), list.categories.len()), (1_764, 36));
        assert!(list.sites.iter().filter(|it| it.sensitive).count() >= 214);
        let again = SiteList::from_csv(&list.to_csv()).unwrap();
        assert_eq!(again.sites, list.sites);
        assert_eq!(again.hash(), list.hash());
    }

    #[test]
    fn every_built_in_category_but_two_has_an_iab_code() {
        let list = SiteList::built_in();
        let without: Vec<_> =
            list.categories.iter().filter(|it| list.iab_code(it).is_none()).collect();
        assert_eq!(without, ["News", "Social Media"]);
        assert_eq!(list.iab_code("Shopping"), Some("473"));
    }

    #[test]
    fn a_site_has_a_number_for_each_of_its_brands() {
        let text = "domain,category,sensitive,weight,label,brand,from,iab_code\n\
                    a.uk,Cars,false,1,a.uk,Old,,1\nb.uk,Food,false,1,b.uk,,,\n\
                    a.uk,Cars,false,1,a.uk,Newest,2026-12-01,1\na.uk,Cars,false,1,a.uk,New,2026-10-15,1\n";
        let list = SiteList::from_csv(text).unwrap();
        assert_eq!(list.to_csv(), text);
        let days = ["2026-10-14", "2026-10-15", "2026-11-30", "2027-01-01"];
        let brands = days.map(|it| list.brand_of(list.number_on(0, it)).unwrap());
        assert_eq!(brands, ["Old", "New", "New", "Newest"]);
        assert_eq!(list.brand_history(0), "Old; New from 2026-10-15; Newest from 2026-12-01");
        assert_eq!(list.positions().collect::<Vec<_>>(), [0, 1, 0, 0]);
        assert_eq!((list.brand_of(1), list.brand_of(4)), (Some("b.uk"), None));
        assert_eq!((list.category_index(3), list.iab_code("Cars")), (0, Some("1")));
    }

    #[test]
    fn a_host_belongs_to_the_longest_domain_that_it_lies_under() {
        let list = "domain,category,sensitive\nshop.example,A,false\nmaps.shop.example,A,false\n";
        let list = SiteList::from_csv(list).unwrap();
        for (host, expected) in [
            ("shop.example", Some(0)),
            ("m.shop.example", Some(0)),
            ("maps.shop.example", Some(1)),
            ("old.maps.shop.example", Some(1)),
            ("workshop.example", None),
            ("example", None),
            ("", None),
        ] {
            assert_eq!(list.site_of(host), expected, "{host}");
        }
    }

    #[test]
    fn a_site_is_found_by_its_domain_and_leads_to_its_category() {
        let list = SiteList::built_in();
        for (index, site) in (0..).zip(&list.sites) {
            assert_eq!(list.index_of(&site.domain), Some(index));
            let category = usize::from(list.category_index(index));
            assert_eq!(list.categories[category], site.category);
        }
        assert_eq!(list.index_of("nowhere.example"), None);
        assert_eq!(list.category_index(u32::MAX), u16::MAX);
    }
}
