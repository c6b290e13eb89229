//! Who pays for a plan: the residents of the areas that its conditions on the home leave.
//!
//! A stratum is an area of the geography; people without a known home are one more. Reads the plan and public lists, never rows.
//! Proof: ../../../measurement/src/release.md. Source: privacy model §8 (strata).

use std::collections::BTreeSet;

use privacy::Strata;
use publication::dimension::{CodeList, Codes, Dimension};
use reference::Geography;

use super::PrivatePlan;
use vault::Snapshot;

/// The stratum of people whose home is not known.
pub const NO_HOME: &str = "(unknown)";

impl PrivatePlan {
    /// The people on whom the plan can depend when it is counted over `snapshot`; `None` for everybody.
    #[must_use]
    pub fn strata(&self, snapshot: &Snapshot) -> Option<Strata> {
        let filter = self.filters.iter().find(|it| it.dimension.is_home())?;
        let (list, bins) = (self.codes.list(filter.dimension), self.labels_of(filter));
        let codes = areas(list, &bins.iter().map(String::as_str).collect(), &snapshot.geography);
        let codes: BTreeSet<String> = codes.into_iter().map(str::to_owned).collect();
        let is_confined = (1..=snapshot.geography.areas.len()).contains(&codes.len());
        // Vaults of earlier versions have no name for their homes, so two copies could differ under it.
        // A night home may change without a load, as when a mast is shut.
        (is_confined && !snapshot.homes.is_empty() && !snapshot.has_night_homes())
            .then(|| Strata { homes: snapshot.homes.clone(), codes })
    }
}

/// All bins of a home dimension that charge no more people than `bins` do: those in the same strata.
#[must_use]
pub fn beside(
    dimension: Dimension,
    bins: &BTreeSet<String>,
    codes: &Codes,
    geography: &Geography,
) -> BTreeSet<String> {
    let list = codes.list(dimension);
    let own = areas(list, &bins.iter().map(String::as_str).collect(), geography);
    let outside = homes(list, geography).filter(|it| !own.contains(it.1));
    let outside: BTreeSet<&str> = outside.map(|it| it.0).collect();
    list.labels().iter().filter(|it| !outside.contains(it.as_str())).cloned().collect()
}

/// The strata in which anybody of these bins can live.
fn areas<'land>(
    list: &'land CodeList,
    bins: &BTreeSet<&str>,
    geography: &'land Geography,
) -> BTreeSet<&'land str> {
    homes(list, geography).filter(|it| bins.contains(it.0)).map(|it| it.1).collect()
}

/// The bin and the stratum of each home that the vault can hold and the list has.
fn homes<'land>(
    list: &'land CodeList,
    geography: &'land Geography,
) -> impl Iterator<Item = (&'land str, &'land str)> {
    list.positions().iter().enumerate().filter_map(|(sector, position)| {
        let bin = list.labels().get(usize::try_from(*position).ok()?)?;
        let area =
            geography.sectors.get(sector).and_then(|it| geography.areas.get(usize::from(it.area)));
        Some((bin.as_str(), area.map_or(NO_HOME, |it| it.code.as_str())))
    })
}

#[cfg(test)]
mod tests {
    use publication::dimension::UNKNOWN;
    use reference::SiteList;

    use super::*;

    #[test]
    fn a_place_costs_the_areas_that_it_touches_and_brings_the_places_within_them() {
        let land = Geography::built_in();
        let lists = |coverage: &[String]| {
            Codes::new(land, SiteList::built_in(), coverage)
                .for_questions("2026-10".parse().unwrap())
        };
        let (all, leeds) = (lists(&[]), lists(&["LS".to_owned()]));
        let of = |codes: &Codes, dimension, bin: &str| -> Vec<String> {
            areas(codes.list(dimension), &[bin].into(), land)
                .into_iter()
                .map(str::to_owned)
                .collect()
        };
        assert_eq!(of(&all, Dimension::Sector, "LS1 1"), ["LS"]);
        assert_eq!(of(&all, Dimension::Area, UNKNOWN), [NO_HOME]);
        let city = &land.lads.iter().find(|it| it.name == "Leeds").unwrap().code;
        let touched = of(&all, Dimension::Lad, city);
        assert!(touched.len() > 1 && touched.contains(&"LS".to_owned()), "{touched:?}");
        // A person who lives outside the coverage has no known bin, and keeps the stratum of their home.
        assert_eq!(of(&leeds, Dimension::Area, UNKNOWN).len(), land.areas.len());
        let districts = beside(Dimension::District, &["LS1".to_owned()].into(), &all, land);
        assert!(
            districts.len() > 20 && districts.iter().all(|it| it.starts_with("LS")),
            "{districts:?}"
        );
    }
}
