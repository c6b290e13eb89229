//! The code lists of sites, brands, owners and categories, each indexed by the number of a site in the vault.

use std::collections::BTreeSet;

use reference::SiteList;

use super::code_list::CodeList;
use crate::model::Dimension;

/// The lists of sites, brands, owners and categories. Sensitive sites are in none.
pub(super) fn lists(list: &SiteList) -> Vec<(Dimension, CodeList)> {
    let is_open = |number: u32| list.site(number).is_some_and(|it| !it.sensitive);
    let numbers = || (0..).zip(list.positions());
    let grouped = |parent: &dyn Fn(u32, u32) -> Option<usize>, labels: &[String]| {
        let of = |(number, site)| parent(number, site).filter(|_| is_open(number));
        CodeList::grouped(numbers().map(of), labels)
    };
    let domains: Vec<String> = list.sites.iter().map(|it| it.domain.clone()).collect();
    let category = |number: u32, _: u32| Some(list.category_index(number).into());
    let mut lists = vec![
        (Dimension::Site, grouped(&|_, site| usize::try_from(site).ok(), &domains)),
        (Dimension::Category, grouped(&category, &list.categories)),
    ];
    for key in Dimension::of_sites().filter(|key| key.is_of_brands()) {
        let names: BTreeSet<&str> =
            numbers().filter_map(|(number, _)| key.name_of_site(list, number)).collect();
        let names: Vec<String> = names.into_iter().map(str::to_owned).collect();
        let position = |number: u32, _: u32| {
            let name = key.name_of_site(list, number)?;
            names.binary_search_by(|other| other.as_str().cmp(name)).ok()
        };
        lists.push((key, grouped(&position, &names)));
    }
    lists
}
