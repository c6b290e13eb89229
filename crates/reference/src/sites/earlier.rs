//! The built-in list as earlier programs had it. A vault knows that list by its length, and its plans by their digests.

use super::{Site, SiteList};

/// The length of the last list that had no owners, and none of the [`ADDED_CATEGORIES`].
const UNGROUPED_SITES: usize = 1_741;

/// Each with the category that its sites had before.
const ADDED_CATEGORIES: [[&str; 2]; 3] =
    [["Search", "Technology & Computing"], ["Social Media", "Communication"], ["Weather", "News"]];

impl SiteList {
    /// The built-in list as it was when it had so many sites.
    #[doc(hidden)]
    #[must_use]
    pub fn first(&self, count: usize) -> Self {
        let mut sites: Vec<Site> = self.sites.iter().take(count).cloned().collect();
        let mut owners = self.owners.clone();
        if count <= UNGROUPED_SITES {
            owners.clear();
            for [added, before] in ADDED_CATEGORIES {
                for site in sites.iter_mut().filter(|site| site.category == added) {
                    before.clone_into(&mut site.category);
                }
            }
        }
        let brands = self.brands.range(..u32::try_from(count).unwrap_or(u32::MAX));
        let brands = brands.map(|(site, brand)| (*site, brand.clone())).collect();
        Self { brands, owners, iab_codes: self.iab_codes.clone(), ..Self::of(sites) }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_of_format_7_keeps_its_digest() {
        assert_eq!(&SiteList::built_in().first(UNGROUPED_SITES).hash()[..16], "30f8df4dd4a6b9be");
    }

    #[test]
    fn the_newest_list_groups_sites_as_planners_do() {
        let list = SiteList::built_in();
        let groups = |host: &str| {
            let number = list.site_of(host).unwrap();
            [
                &list.site(number).unwrap().category,
                list.brand_of(number).unwrap(),
                list.owner_of(number).unwrap(),
            ]
        };
        assert_eq!(groups("news.sky.com"), ["News", "Sky", "Comcast"]);
        assert_eq!(groups("www.google.co.uk"), ["Search", "Google", "Alphabet"]);
        assert_eq!(groups("www.instagram.com"), ["Social Media", "Instagram", "Meta"]);
        assert_eq!(groups("www.metoffice.gov.uk"), ["Weather", "Met Office", "Met Office"]);
    }
}
