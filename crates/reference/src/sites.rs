//! The public list of sites: the only names that a web release may carry.
//!
//! The built-in list and its weights are the project's own estimate of what is much visited in Great Britain; they are
//! not based on any panel, ranking or traffic.

mod csv;
mod site;

use std::collections::BTreeMap;
use std::sync::LazyLock;

use crate::pack;

pub use self::csv::SiteListError;
pub use site::Site;

/// A list of sites; the position of a site is its number in the vault.
#[derive(Clone, Debug)]
pub struct SiteList {
    /// The sites, in the order of the list.
    pub sites: Vec<Site>,
    /// The categories, sorted.
    pub categories: Vec<String>,
    index: BTreeMap<String, u32>,
}

static BUILT_IN: LazyLock<SiteList> =
    LazyLock::new(|| SiteList::from_csv(pack::SITES).unwrap_or_else(|_| SiteList::of(Vec::new())));

impl SiteList {
    /// The list that the product ships.
    #[must_use]
    pub fn built_in() -> &'static Self {
        &BUILT_IN
    }

    /// A list of these sites.
    #[must_use]
    pub fn of(sites: Vec<Site>) -> Self {
        let mut categories: Vec<String> = sites.iter().map(|it| it.category.clone()).collect();
        categories.sort();
        categories.dedup();
        let index = (0..).zip(&sites).map(|(at, site)| (site.domain.clone(), at)).collect();
        Self { sites, categories, index }
    }

    /// Reads a table with the columns `domain`, `category`, `sensitive` and, if wanted, `weight` and `label`, in any
    /// order; a field with a comma is quoted.
    ///
    /// # Errors
    /// [`SiteListError`] naming line and column: a column unknown, twice or missing, a field that cannot be read, a
    /// domain that occurs twice, or no site at all.
    pub fn from_csv(text: &str) -> Result<Self, SiteListError> {
        csv::read(text).map(Self::of)
    }

    /// The list as [`Self::from_csv`] reads it.
    #[must_use]
    pub fn to_csv(&self) -> String {
        csv::write(&self.sites)
    }

    /// The number of a site by its domain.
    #[must_use]
    pub fn index_of(&self, domain: &str) -> Option<u32> {
        self.index.get(domain).copied()
    }

    /// The number of the site that a host belongs to: the longest domain that it is or lies under.
    #[must_use]
    pub fn site_of(&self, host: &str) -> Option<u32> {
        let mut names = std::iter::successors(Some(host), |it| Some(it.split_once('.')?.1));
        names.find_map(|it| self.index_of(it))
    }

    /// The position of a site's category; `u16::MAX` for a number that is not there.
    #[must_use]
    pub fn category_index(&self, site: u32) -> u16 {
        let site = usize::try_from(site).ok().and_then(|it| self.sites.get(it));
        let at = site.and_then(|it| self.categories.binary_search(&it.category).ok());
        at.and_then(|it| u16::try_from(it).ok()).unwrap_or(u16::MAX)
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
        assert_eq!((list.sites.len(), list.categories.len()), (220, 23));
        assert!(list.sites.iter().filter(|it| it.sensitive).count() >= 38);
        let again = SiteList::from_csv(&list.to_csv()).unwrap();
        assert_eq!(again.sites, list.sites);
        assert_eq!(again.hash(), list.hash());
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
