//! `dim_area`: every place that a code can denote, with its name and its parent.
//!
//! The codes come from the operator's geography, restricted to its coverage. Each code appears once, even if levels
//! share it: as a place where people are observed (the join key of `presence`) if it is one, otherwise as the finest
//! place. Where geographies are not nested, as with authorities and districts, a place's parent is the one that
//! contains most of its sectors.

use std::collections::{BTreeMap, BTreeSet};

use publication::dimension::{Codes, Dimension};
use reference::{Geography, Level, Place};

/// A place of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Placed {
    /// Its code, as used in tables and views.
    pub code: String,
    /// Its geographic level.
    pub level: Level,
    /// Its name; its code where it has none.
    pub name: String,
    /// The code of the next coarser place; none for a country.
    pub parent: Option<String>,
    /// The code of its region; none for a country.
    pub region: Option<String>,
}

/// The levels in their order of precedence for a shared code, each with the dimension whose list gives the coverage.
const LEVELS: [(Level, Option<Dimension>); 6] = [
    (Level::District, Some(Dimension::PresentIn)),
    (Level::Sector, Some(Dimension::Sector)),
    (Level::Area, Some(Dimension::Area)),
    (Level::Region, Some(Dimension::Region)),
    (Level::Lad, Some(Dimension::Lad)),
    (Level::Country, None),
];

/// All places of a geography that are on the code lists, districts first, then by level and code.
#[must_use]
pub fn places(geography: &Geography, codes: &Codes) -> Vec<Placed> {
    let (mut known, mut all) = (BTreeSet::new(), Vec::new());
    for (level, dimension) in LEVELS {
        let listed = dimension.map(|it| codes.list(it).labels().iter().collect::<BTreeSet<_>>());
        let parents = within(geography, level, level.parent());
        let regions = within(geography, level, (level != Level::Country).then_some(Level::Region));
        let named = geography.places(level).to_vec();
        for (Place { code, name }, (parent, region)) in
            named.into_iter().zip(parents.into_iter().zip(regions))
        {
            let is_listed = listed.as_ref().is_none_or(|it| it.contains(&code));
            if is_listed && known.insert(code.clone()) {
                all.push(Placed { code, level, name, parent, region });
            }
        }
    }
    all
}

/// For each place of a level, the code of the place of `other` that contains most of its sectors; the first on a tie.
fn within(geography: &Geography, level: Level, other: Option<Level>) -> Vec<Option<String>> {
    let most = |sectors: Vec<usize>| {
        let mut counts = BTreeMap::<usize, u32>::new();
        for sector in sectors {
            *counts.entry(geography.number(sector, other?)?).or_default() += 1;
        }
        geography.code(other?, counts.into_iter().rev().max_by_key(|it| it.1)?.0).map(str::to_owned)
    };
    geography.members(level).into_iter().map(most).collect()
}

#[cfg(test)]
mod tests {
    use reference::SiteList;

    use super::*;

    #[test]
    fn every_place_has_its_name_and_what_it_lies_in_and_every_code_stands_once() {
        let geography = Geography::built_in();
        let codes = Codes::new(geography, SiteList::built_in(), &[]);
        let all = places(geography, &codes);
        let find = |code: &str| {
            let found: Vec<&Placed> = all.iter().filter(|it| it.code == code).collect();
            assert_eq!(found.len(), 1, "{code}");
            let it = found[0];
            (it.level, it.name.as_str(), it.parent.as_deref(), it.region.as_deref())
        };
        assert_eq!(find("AB10"), (Level::District, "AB10", Some("AB"), Some("S92000003")));
        assert_eq!(
            find("E12000007"),
            (Level::Region, "London", Some("E92000001"), Some("E12000007"))
        );
        assert_eq!(find("E08000003").1, "Manchester");
        assert_eq!(find("E92000001"), (Level::Country, "England", None, None));
        // Wales is a region and a country.
        assert_eq!(find("W92000004").0, Level::Region);
        let present = codes.list(Dimension::PresentIn).labels();
        assert!(present.iter().zip(&all).all(|(code, it)| *code == it.code));
    }
}
