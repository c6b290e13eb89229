//! What a public authority may read of a release: no fine dimension, and no place that is small, whatever its level.
//!
//! Claim: a row that is allowed names only places with 10 km² or more within the release's coverage, or whole
//! authorities, areas and regions of the built-in geography. A wider place minus its allowed parts of one level is
//! nothing, or 10 km² too: `barred_zones` bars further parts until that holds. Both follow from public outlines alone.
//!
//! Example: a region has authorities of 2, 30 and 400 km². The first is small. The region minus the other two would
//! give it away, so the one of 30 km² is barred with it. Source: governance §2.

use std::collections::{BTreeMap, BTreeSet};

use publication::ALL;
use publication::dimension::Dimension;
use reference::{Geography, Level};

/// 10 km²: just below the smallest London borough, and twice a hexagon of resolution 7.
const AREA_KM2_MIN: f64 = 10.0;

/// The limit of public authorities in one release.
#[derive(Clone, Debug)]
pub struct AuthorityLimit {
    /// The codes of the places that are barred, in levels that are not barred whole.
    barred: BTreeMap<Level, BTreeSet<String>>,
    /// Whether all covered places together are small, and so a total is the figure of a small place too.
    bars_totals: bool,
}

impl AuthorityLimit {
    /// The limit in a release that covers these areas, or all if there is none.
    #[must_use]
    pub fn new(geography: &Geography, coverage: &[String]) -> Self {
        let mut limit = Self { barred: BTreeMap::new(), bars_totals: false };
        if geography.is_built_in() && coverage.is_empty() {
            return limit;
        }
        let is_covered = |code: &str| coverage.is_empty() || coverage.iter().any(|it| it == code);
        let covered: Vec<bool> = geography.codes(Level::Area).map(is_covered).collect();
        let areas = geography.sectors.iter().zip(geography.sector_areas_km2());
        let areas: Vec<Option<f64>> = areas
            .map(|(sector, km2)| {
                (covered.get(usize::from(sector.area)) != Some(&false)).then_some(km2)
            })
            .collect();
        limit.bars_totals =
            !geography.is_built_in() && areas.iter().flatten().sum::<f64>() < AREA_KM2_MIN;
        for level in Level::ALL.into_iter().filter(|it| !it.is_within(Level::District)) {
            let codes = barred_zones(geography, level, &areas)
                .into_iter()
                .filter_map(|it| geography.code(level, it));
            limit.barred.insert(level, codes.map(str::to_owned).collect());
        }
        limit
    }

    /// Whether a row may have this label.
    #[must_use]
    pub fn allows(&self, key: Dimension, label: &str) -> bool {
        let barred = key.level().and_then(|it| self.barred.get(&it));
        !self.bars_totals
            && (label == ALL || !key.is_fine() && barred.is_none_or(|it| !it.contains(label)))
    }
}

/// The numbers of a level's small zones, and of those that hide them; `areas` has the km² of each covered sector.
fn barred_zones(geography: &Geography, level: Level, areas: &[Option<f64>]) -> BTreeSet<usize> {
    let members = geography.members(level);
    let sizes: Vec<f64> =
        members.iter().map(|it| it.iter().filter_map(|sector| areas[*sector]).sum()).collect();
    let is_official = |zone: usize| {
        geography.is_built_in() && members[zone].iter().all(|it| areas[*it].is_some())
    };
    let mut zones: Vec<usize> = (0..members.len())
        .filter(|it| members[*it].iter().any(|it| areas[*it].is_some()))
        .collect();
    zones.sort_by(|one, other| sizes[*one].total_cmp(&sizes[*other]));
    let mut barred: BTreeSet<usize> =
        zones.iter().copied().filter(|it| sizes[*it] < AREA_KM2_MIN && !is_official(*it)).collect();
    for wider in [Some(Level::Area), Some(Level::Region), Some(Level::Country), None] {
        let mut siblings = BTreeMap::<Option<usize>, Vec<usize>>::new();
        for &zone in &zones {
            let sector = members[zone].iter().find(|it| areas[**it].is_some());
            let parent =
                wider.zip(sector).and_then(|(wider, sector)| geography.number(*sector, wider));
            siblings.entry(parent).or_default().push(zone);
        }
        for parts in siblings.into_values() {
            let (hidden, allowed): (Vec<usize>, Vec<usize>) =
                parts.into_iter().partition(|it| barred.contains(it));
            let mut rest: f64 = hidden.iter().map(|it| sizes[*it]).sum();
            for zone in allowed {
                if hidden.is_empty() || rest >= AREA_KM2_MIN {
                    break;
                }
                barred.insert(zone);
                rest += sizes[zone];
            }
        }
    }
    barred
}

#[cfg(test)]
mod tests {
    use reference::Zone;

    use super::*;

    /// One region, whose sectors `Z0`, `Z1`, … have these areas; each is also its own district, area and authority.
    fn strips(areas_km2: &[f64]) -> Geography {
        let zone = |level, id: &str, parent: &str| Zone {
            parent: Some(parent.to_owned()),
            ..Zone::new(level, id.to_owned())
        };
        let mut zones =
            vec![Zone::new(Level::Country, "C".to_owned()), zone(Level::Region, "R", "C")];
        let (mut west, north) = (1.0, 1.0 / 111.2);
        for (number, km2) in areas_km2.iter().enumerate() {
            let (id, east) = (format!("Z{number}"), west + km2 / 111.2);
            let outline =
                vec![vec![(west, 0.0), (east, 0.0), (east, north), (west, north), (west, 0.0)]];
            zones.extend([
                zone(Level::Area, &id, "R"),
                zone(Level::Lad, &id, "R"),
                zone(Level::District, &id, &id),
            ]);
            zones.push(Zone { outline, lad: Some(id.clone()), ..zone(Level::Sector, &id, &id) });
            west = east;
        }
        Geography::of_zones(&zones).unwrap()
    }

    fn allowed(geography: &Geography, coverage: &[&str]) -> String {
        let limit = AuthorityLimit::new(
            geography,
            &coverage.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>(),
        );
        let lads = geography.codes(Level::Lad).map(|it| (Dimension::PresentLad, it));
        let all = lads.chain([
            (Dimension::Region, "R"),
            (Dimension::District, "Z0"),
            (Dimension::Gender, "F"),
        ]);
        all.filter_map(|(key, label)| limit.allows(key, label).then_some(label))
            .collect::<Vec<_>>()
            .join(" ")
    }

    publication::with_additions! {
        #[test]
        fn no_night_of_displacement_is_allowed() {
            let limit = AuthorityLimit::new(Geography::built_in(), &[]);
            for keys in planning::product::named("displacement").unwrap().rows {
                assert!(keys.iter().any(|key| !limit.allows(*key, "any")), "{keys:?}");
            }
        }
    }

    #[test]
    fn a_small_place_is_barred_under_any_name_and_no_difference_gives_it() {
        assert_eq!(allowed(&strips(&[11.0, 30.0]), &[]), "Z0 Z1 R F");
        assert_eq!(allowed(&strips(&[9.0, 9.0, 30.0]), &[]), "Z2 R F");
        assert_eq!(allowed(&strips(&[2.0, 400.0, 30.0]), &[]), "Z1 R F");
        assert_eq!(allowed(&strips(&[0.04; 4]), &[]), "");
        assert_eq!(allowed(&strips(&[2.0, 400.0]), &["Z0"]), "");
    }

    #[test]
    fn a_british_authority_stays_readable_under_a_coverage() {
        let limit = AuthorityLimit::new(Geography::built_in(), &["LS".to_owned()]);
        assert!(limit.allows(Dimension::Lad, "E08000035") && limit.allows(Dimension::Area, "LS"));
    }
}
