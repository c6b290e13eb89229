//! The built-in list as earlier programs had it. A vault knows that list by its length, and its plans by their digests.

use super::{Site, SiteList};

/// The length of the last list that had the labels of [`BEFORE_RELABELLING`].
const SITES_BEFORE_RELABELLING: usize = 1_749;

/// The lines of that list which have changed since: those of the sites with another category, name or brand today.
const BEFORE_RELABELLING: &str = include_str!("before_relabelling.csv");

/// The length of the last list that had no owners, and none of the [`ADDED_CATEGORIES`].
const UNGROUPED_SITES: usize = 1_741;

/// Each with the category that its sites had before.
const ADDED_CATEGORIES: [[&str; 2]; 3] =
    [["Search", "Technology & Computing"], ["Social Media", "Communication"], ["Weather", "News"]];

impl SiteList {
    /// The built-in list as it was when it had so many sites. Later changes are undone, the newest first.
    #[doc(hidden)]
    #[must_use]
    pub fn first(&self, count: usize) -> Self {
        let mut list = self.clone();
        if count <= SITES_BEFORE_RELABELLING {
            list.undo_relabelling();
        }
        if count <= UNGROUPED_SITES {
            list.undo_grouping();
        }
        let Self { mut sites, mut brands, owners, iab_codes, .. } = list;
        sites.truncate(count);
        brands.split_off(&u32::try_from(count).unwrap_or(u32::MAX));
        Self { brands, owners, iab_codes, ..Self::of(sites) }
    }

    fn undo_relabelling(&mut self) {
        let earlier = Self::from_csv(BEFORE_RELABELLING).unwrap_or_else(|_| Self::of(Vec::new()));
        for (line, Site { domain, category, label, .. }) in (0..).zip(earlier.sites) {
            let Some(site) = self.index_of(&domain).and_then(|position| self.site(position)) else {
                continue;
            };
            // Whether a site is sensitive is never undone.
            let position = self.put(Site { category, label, ..site.clone() });
            self.brands.extend(earlier.brands.get(&line).map(|brand| (position, brand.clone())));
        }
        self.owners.extend(earlier.owners);
        self.iab_codes.clear();
    }

    fn undo_grouping(&mut self) {
        self.owners.clear();
        for [added, before] in ADDED_CATEGORIES {
            for site in self.sites.iter_mut().filter(|site| site.category == added) {
                before.clone_into(&mut site.category);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn the_list_of_format_7_keeps_its_digest() {
        assert_eq!(&SiteList::built_in().first(UNGROUPED_SITES).hash()[..16], "30f8df4dd4a6b9be");
    }

    #[test]
    fn the_list_of_format_8_keeps_its_digest() {
        let list = SiteList::built_in().first(SITES_BEFORE_RELABELLING);
        assert_eq!(&list.hash()[..16], "fd4a9346e330a7d7");
    }

    /// The names that a policy or a statement may use.
    fn open_names(list: &SiteList) -> BTreeSet<[&str; 2]> {
        let mut names = BTreeSet::new();
        for (number, site) in (0..).zip(&list.sites).filter(|(_, site)| !site.sensitive) {
            names.extend([
                ["site", &site.domain],
                ["category", &site.category],
                ["brand", list.brand_of(number).unwrap()],
                ["owner", list.owner_of(number).unwrap()],
            ]);
        }
        names
    }

    #[test]
    fn no_name_is_lost_and_no_sensitive_site_opens_at_home_or_abroad() {
        for (country, abroad) in [("GB", None), ("ES", Some("ES")), ("CN", Some("CN"))] {
            let whole = SiteList::built_in_for(country);
            let earlier = whole.first(SITES_BEFORE_RELABELLING).used_in(abroad);
            let newest = whole.used_in(abroad);
            let (earlier_names, newest_names) = (open_names(&earlier), open_names(&newest));
            let lost: Vec<_> = earlier_names.difference(&newest_names).collect();
            assert!(lost.is_empty(), "{country}: {lost:?}");
            for site in newest.sites.iter().filter(|site| !site.sensitive) {
                let before = earlier.site_of(&site.domain).and_then(|number| earlier.site(number));
                assert!(before.is_none_or(|before| !before.sensitive), "{}", site.domain);
            }
        }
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
        assert_eq!(groups("iplayer.bbc.co.uk"), ["Television & Streaming", "BBC", "BBC"]);
        assert_eq!(groups("maps.google.com"), ["Maps & Navigation", "Google", "Alphabet"]);
        for (category, rivals) in [
            ("Television & Streaming", ["itv.com", "netflix.com"]),
            ("Music & Audio", ["spotify.com", "music.apple.com"]),
            ("Groceries", ["tesco.com", "costco.co.uk"]),
            ("Telecoms", ["o2.co.uk", "talktalk.co.uk"]),
            ("Utilities", ["octopus.energy", "thameswater.co.uk"]),
            ("Style & Fashion", ["next.co.uk", "asos.com"]),
            ("Home & Garden", ["ikea.com", "dunelm.com"]),
            ("Beauty", ["boots.com", "sephora.co.uk"]),
        ] {
            assert_eq!(rivals.map(|host| groups(host)[0]), [category; 2]);
        }
        // The car guide and the estate agent have only their name in common.
        assert_eq!(groups("parkers.co.uk")[1..], ["Parkers", "Bauer Media"]);
        assert_eq!(groups("parkersproperties.co.uk")[1..], ["Parkers Estate Agents"; 2]);
    }
}
