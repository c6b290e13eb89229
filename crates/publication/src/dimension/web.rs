//! The code lists of sites, brands and categories, each indexed by the number of a site in the vault.

use std::collections::BTreeSet;

use reference::SiteList;

use super::code_list::CodeList;
use crate::model::Dimension;

/// The lists of sites, brands and categories. Sensitive sites are in none.
pub(super) fn lists(list: &SiteList) -> [(Dimension, CodeList); 3] {
    let is_open = |number: u32| list.site(number).is_some_and(|it| !it.sensitive);
    let numbers = || (0..).zip(list.positions());
    let grouped = |parent: &dyn Fn(u32, u32) -> Option<usize>, labels: &[String]| {
        let of = |(number, site)| parent(number, site).filter(|_| is_open(number));
        CodeList::grouped(numbers().map(of), labels)
    };
    let domains: Vec<String> = list.sites.iter().map(|it| it.domain.clone()).collect();
    let brands: BTreeSet<&str> = numbers().filter_map(|it| list.brand_of(it.0)).collect();
    let brands: Vec<String> = brands.into_iter().map(str::to_owned).collect();
    let brand = |number: u32, _: u32| {
        let own = list.brand_of(number)?;
        brands.binary_search_by(|it| it.as_str().cmp(own)).ok()
    };
    let category = |number: u32, _: u32| Some(list.category_index(number).into());
    [
        (Dimension::Site, grouped(&|_, site| usize::try_from(site).ok(), &domains)),
        (Dimension::Brand, grouped(&brand, &brands)),
        (Dimension::Category, grouped(&category, &list.categories)),
    ]
}
