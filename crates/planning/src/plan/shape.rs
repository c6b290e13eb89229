//! Which tables may share a plan: the lattice must contain every sum that relates their cells.
//!
//! The lattice of `release/suppress.rs` knows that a cell is the sum of cells of a finer table. These are the only
//! constraints if the finest tables can be ordered so that each shares with its predecessors exactly the groups of one
//! other table of the plan: then any mutually consistent counts describe a possible population. Otherwise groups could
//! be derived from sums that suppression did not check.
//! Proof: ../../../measurement/src/release.md.

use std::collections::BTreeSet;

use publication::dimension::{ALL, Dimension};

use super::{Family, Marginal};

/// Why tables cannot be protected together by complementary suppression, for a policy's author.
pub struct Untied {
    /// What is wrong.
    pub what: String,
    /// What would be right.
    pub allowed: &'static str,
}

/// The first obstacle to complementary suppression of these families, the tables of one product; `None` if there is
/// none.
#[must_use]
pub fn untied(families: &[Family]) -> Option<Untied> {
    let of_people = |family: &'_ Family| -> Vec<BTreeSet<Dimension>> {
        let own = family.marginals.iter().filter(|it| !family.is_on_rows(it));
        let mut groups: Vec<_> = own.map(groups).collect();
        groups.sort();
        // The unclipped and the clipped version count as one table of people.
        groups.dedup();
        groups
    };
    let with_people: Vec<_> = families.iter().map(of_people).filter(|it| !it.is_empty()).collect();
    if with_people.windows(2).any(|pair| pair[0] != pair[1]) {
        return Some(Untied {
            what: "two families count people without rows by different attributes".to_owned(),
            allowed: "the same tables of people in each family, or in one only",
        });
    }
    // A person has one routine, so its cells add up to any table without them, and the lattice has no such sums.
    let is_routine = families.iter().flat_map(|it| &it.rows).any(|it| it.is_of_routine());
    if is_routine && (families.len() > 1 || !with_people.is_empty()) {
        return Some(Untied {
            what: "a hidden group of routines could be computed from the other tables".to_owned(),
            allowed: "the same columns of routine in every table",
        });
    }
    let rows = || families.iter().map(|it| &it.rows);
    let twice = |(at, own): &(usize, &Family)| {
        families[..*at].iter().any(|it| it.rows == own.rows && it.service() == own.service())
    };
    if families.iter().enumerate().any(|it| twice(&it)) {
        return Some(Untied {
            what: "two families have the same rows, and so count the same people twice".to_owned(),
            allowed: "each value of `rows` once in a product",
        });
    }
    if let Some(wrong) = of_bands(families, with_people.len()).or_else(|| of_banded_rows(families))
    {
        return Some(wrong);
    }
    let lacks_total = |rows: Dimension| {
        let own = families.iter().find(|it| it.rows == [rows]);
        own.is_some_and(|it| !it.marginals.iter().any(|of| it.is_on_rows(of) && of.by.is_empty()))
    };
    let levels = ALL.into_iter().filter(|it| it.is_of_sites() && rows().any(|of| *of == [*it]));
    if levels.clone().count() > 1 && levels.into_iter().any(lacks_total) {
        return Some(Untied {
            what: "the product has several of sites, brands and categories, but one of them has no table of totals"
                .to_owned(),
            allowed: "a table of all people at each site, at each brand and at each category",
        });
    }
    let by: BTreeSet<Dimension> =
        families.iter().flat_map(|it| &it.marginals).flat_map(|it| it.by.iter().copied()).collect();
    if by.contains(&Dimension::Gender) && by.contains(&Dimension::GenderPlus) {
        return Some(Untied {
            what: "F+ minus F would reveal the people of gender X".to_owned(),
            allowed: "tables by gender, or tables by gender_plus",
        });
    }
    families.iter().find_map(|family| {
        let (rows, people): (Vec<_>, Vec<_>) =
            family.marginals.iter().partition(|it| family.is_on_rows(it));
        let (clipped, whole) = people.into_iter().partition(|it| it.weights.is_some());
        [rows, clipped, whole].iter().find_map(|tables| {
            let across = |it: &&&Marginal| family.is_non_nested(it);
            let lattice: Vec<_> = tables.iter().copied().filter(|it| !across(&it)).collect();
            let beside = || tables.iter().copied().filter(|it| across(&it));
            beside().find_map(|it| not_of_sectors(it, tables)).or_else(|| among(&lattice))
        })
    })
}

/// Bands of districts that the lattice cannot hold; `with_people` families have tables of people without rows.
fn of_bands(families: &[Family], with_people: usize) -> Option<Untied> {
    let wrong = |what: String, allowed| Some(Untied { what, allowed });
    let family = families.iter().find(|it| !it.bands().is_empty())?;
    let tables = families.iter().flat_map(|it| it.marginals.iter().map(move |of| (it, of)));
    let mut banded = tables.filter_map(|(own, it)| Some((own, it, it.band()?)));
    let is_right = |own: &Family, it: &Marginal| {
        own.rows == [Dimension::PresentIn] && it.rows && it.by.len() == 1
    };
    if let Some((_, table, band)) = banded.find(|it| !is_right(it.0, it.1)) {
        return wrong(
            format!("table `{}` cannot use {band} in this way", table.name),
            "segment, visit_frequency or home_distance alone in `by`, in a table on rows = [\"present_in\"]",
        );
    }
    let divides = |it: &&Family| {
        it.rows != family.rows
            && it.rows.iter().filter(|it| !it.divides_districts()).eq(&family.rows)
    };
    if let Some(table) = families.iter().filter(divides).flat_map(|it| &it.marginals).next() {
        return wrong(
            format!("table `{}` divides the people of a district in a second family", table.name),
            "all of segment, visit_frequency and home_distance in `by` of one family, or each in `rows` of its own",
        );
    }
    // Passers and people without a ring would be in the base of one family, and not in that of the other.
    (with_people > 1).then(|| Untied {
        what: "two families count people without rows, and one of them has bands".to_owned(),
        allowed: "tables with rows = false in one family only",
    })
}

/// Bands in rows that add up to something which `release/bands.rs` does not compare them with.
fn of_banded_rows(families: &[Family]) -> Option<Untied> {
    let is_band = |it: &&Dimension| it.is_band_of_place();
    let place = |it: &Family| it.rows.iter().filter(|it| !is_band(it)).copied().collect::<Vec<_>>();
    families.iter().find_map(|own| {
        let band = own.rows.iter().find(is_band)?;
        if own.marginals.iter().any(|it| !own.is_on_rows(it)) {
            return Some(Untied {
                what: format!("a hidden group could be computed from a total of all values of {band}"),
                allowed: "the same columns of segment, frequency and ring in every table",
            });
        }
        let is_plain = own.rows.iter().filter(is_band).count() == 1
            && own.marginals.iter().all(|it| it.by.is_empty());
        let has_sibling = families.iter().any(|it| it.rows != own.rows && place(it) == place(own));
        (has_sibling && !is_plain).then(|| Untied {
            what: format!("a hidden group could be computed from the tables by {band} and those of another family"),
            allowed: "one band and no `by` in a family, if another one counts the people of the same places",
        })
    })
}

/// A table by a non-nested geography whose groups no table has by sector, so that its relations to other tables are
/// unknown.
fn not_of_sectors(table: &Marginal, all: &[&Marginal]) -> Option<Untied> {
    let own = |it: &Marginal, place: Dimension| -> BTreeSet<Dimension> {
        it.by.iter().map(|&it| if it.is_home() { place } else { it }).collect()
    };
    let places = table.by.iter().filter(|it| it.is_home()).count();
    let of_sectors = own(table, Dimension::Sector);
    let has = all.iter().any(|it| it.by.iter().copied().collect::<BTreeSet<_>>() == of_sectors);
    let what = match places {
        1 if has => return None,
        1 => format!("the places of table `{}` cut across those of other tables", table.name),
        _ => format!("table `{}` is grouped by more than one level of home geography", table.name),
    };
    let allowed = "a table by sector with the same other attributes as well; or only places that do not cut across each other";
    Some(Untied { what, allowed })
}

/// A dimension and all that its values lie inside.
fn groups(table: &Marginal) -> BTreeSet<Dimension> {
    ALL.into_iter().filter(|it| table.by.iter().any(|own| own.is_within(*it))).collect()
}

/// The same for tables that count the same people.
fn among(tables: &[&Marginal]) -> Option<Untied> {
    let named = |what: &str, one: &Marginal, other: &Marginal| {
        format!("tables `{}` and `{}` {what}", one.name, other.name)
    };
    for (at, one) in tables.iter().enumerate() {
        if one.by.iter().filter(|it| it.is_home()).count() > 1 {
            let what =
                format!("table `{}` is grouped by more than one level of home geography", one.name);
            return Some(Untied { what, allowed: "one of sector, district, area, region, lad" });
        }
        for other in &tables[..at] {
            if groups(one) == groups(other) {
                let what = named("have the same cells", other, one);
                return Some(Untied { what, allowed: "each table once" });
            }
            let places = [one, other].map(|it| it.by.iter().find(|it| it.is_home()));
            if let [Some(one_place), Some(place)] = places
                && one_place.cuts(*place)
            {
                let what = named("have places that cut across each other", other, one);
                return Some(Untied {
                    what,
                    allowed: "nested geographies, where one contains the other",
                });
            }
        }
    }
    in_a_row(tables)
}

/// Repeatedly removes a finest table whose overlap with all the others is itself one of the tables.
fn in_a_row(tables: &[&Marginal]) -> Option<Untied> {
    let all: Vec<BTreeSet<Dimension>> = tables.iter().map(|it| groups(it)).collect();
    let finest = |it: &&BTreeSet<Dimension>| !all.iter().any(|of| of != *it && of.is_superset(it));
    let mut left: Vec<&BTreeSet<Dimension>> = all.iter().filter(finest).collect();
    while left.len() > 1 {
        let last = left.iter().position(|own| {
            let others = || left.iter().filter(|it| *it != own);
            let shared: BTreeSet<Dimension> =
                own.iter().copied().filter(|it| others().any(|of| of.contains(it))).collect();
            all.contains(&shared) && others().any(|it| it.is_superset(&shared))
        });
        let Some(last) = last else {
            let names: Vec<String> = left
                .iter()
                .filter_map(|it| all.iter().position(|of| of == *it))
                .filter_map(|at| tables.get(at).map(|it| format!("`{}`", it.name)))
                .collect();
            return Some(Untied {
                what: format!(
                    "totals connect the tables {} in a way that no table shows",
                    names.join(", ")
                ),
                allowed: "a table by the attributes that two of them share (the total of all people, if they share none); or one table by all their attributes",
            });
        };
        left.remove(last);
    }
    None
}

#[cfg(test)]
mod tests {
    use privacy::CellLimit;

    use super::*;
    use Dimension::{AgeBand, Area, District, Gender, GenderPlus, Lad, Region, Sector, Site};

    fn family(rows: &[Dimension], tables: &[(bool, &[Dimension])]) -> Family {
        let table = |(at, (rows, by)): (usize, &(bool, &[Dimension]))| Marginal {
            name: format!("t{at}"),
            rows: *rows,
            by: by.to_vec(),
            rho: "0.001".parse().unwrap(),
            delta: "1e-12".parse().unwrap(),
            weights: None,
            sums: Vec::new(),
            quantiles: None,
        };
        Family {
            rows: rows.to_vec(),
            limit: CellLimit::ONE,
            quality: None,
            marginals: tables.iter().enumerate().map(table).collect(),
            remainders: Vec::new(),
        }
    }

    fn check(tables: &[&[Dimension]], expected: Option<&str>) {
        let tables: Vec<(bool, &[Dimension])> = tables.iter().map(|it| (true, *it)).collect();
        let found = untied(&[family(&[], &tables)]).map(|it| it.what);
        match expected {
            None => assert_eq!(found, None, "{tables:?}"),
            Some(part) => assert!(found.is_some_and(|it| it.contains(part)), "{tables:?}"),
        }
    }

    #[test]
    fn tables_that_share_what_is_a_table_itself_may_stand_together() {
        check(&[], None);
        check(&[&[Sector, Gender, AgeBand], &[Region], &[]], None);
        check(&[&[], &[Gender], &[AgeBand], &[Region]], None);
        check(&[&[Gender], &[AgeBand]], Some("no table shows"));
        check(&[&[Sector, AgeBand], &[District, AgeBand], &[District, Gender, AgeBand]], None);
        check(
            &[&[Sector, AgeBand], &[District], &[District, Gender, AgeBand]],
            Some("no table shows"),
        );
        check(&[&[], &[Sector], &[Sector, AgeBand], &[Sector, Gender]], None);
    }

    #[test]
    fn three_that_share_in_a_ring_may_not() {
        let pairs: [&[Dimension]; 3] = [&[Area, Gender], &[Area, AgeBand], &[Gender, AgeBand]];
        let margins: [&[Dimension]; 4] = [&[], &[Area], &[Gender], &[AgeBand]];
        check(&[&pairs[..], &margins[..]].concat(), Some("`t0`, `t1`, `t2`"));
        let cube: [&[Dimension]; 1] = [&[Area, Gender, AgeBand]];
        check(&[&pairs[..], &margins[..], &cube[..]].concat(), None);
    }

    #[test]
    fn what_cuts_or_repeats_is_refused() {
        check(&[&[Sector], &[District], &[Region], &[Lad]], None);
        check(&[&[Sector], &[District], &[Lad, AgeBand]], Some("cut across those of other tables"));
        check(&[&[Sector, AgeBand], &[Sector], &[District], &[Lad, AgeBand]], None);
        check(&[&[District], &[Region]], Some("cut across those of other tables"));
        check(&[&[Sector], &[District], &[Region, Lad]], Some("more than one level"));
        check(&[&[Sector], &[Lad]], None);
        check(&[&[Sector], &[Region]], None);
        check(&[&[Sector, District]], Some("more than one level"));
        check(&[&[Gender, AgeBand], &[AgeBand, Gender]], Some("the same cells"));
        check(&[&[Gender], &[GenderPlus], &[]], Some("F+ minus F"));
    }

    #[test]
    fn bands_stand_beside_the_total_of_their_district_in_one_family() {
        use Dimension::{Dwell, HomeDistance, PresentIn, PresentLad, Segment, VisitFrequency};
        let what = |families: &[Family]| untied(families).map_or_default(|it| it.what);
        let parts = [(true, &[Segment][..]), (true, &[HomeDistance]), (true, &[Area])];
        let shared = family(&[PresentIn], &[&parts[..], &[(true, &[]), (false, &[])]].concat());
        let dwell = family(&[PresentIn, Dwell], &[(true, &[])]);
        assert_eq!(what(&[shared.clone(), dwell]), "");
        assert!(what(&[family(&[PresentIn], &parts)]).contains("no table shows"));
        let second = family(&[PresentIn, VisitFrequency], &[(true, &[])]);
        assert!(what(&[shared.clone(), second]).contains("in a second family"));
        let bases = family(&[PresentLad], &[(true, &[]), (false, &[])]);
        assert!(what(&[shared, bases]).contains("one of them has bands"));
        let wrong = [
            family(&[PresentLad], &[(true, &[Segment])]),
            family(&[PresentIn], &[(false, &[Segment])]),
            family(&[PresentIn], &[(true, &[Segment, Area])]),
        ];
        assert!(wrong.into_iter().all(|it| what(&[it]).contains("cannot use segment in this way")));
    }

    #[test]
    fn bands_in_rows_have_no_total_or_attribute_that_another_table_has() {
        use Dimension::{PresentIn, Segment, VisitFrequency};
        let plain = |rows: &[Dimension]| family(rows, &[(true, &[])]);
        let (total, segments) = (plain(&[PresentIn]), plain(&[PresentIn, Segment]));
        let by_gender = family(&[PresentIn, Segment], &[(true, &[Gender])]);
        assert!(untied(&[total.clone(), segments.clone()]).is_none());
        assert!(untied(std::slice::from_ref(&by_gender)).is_none());
        assert!(untied(&[total, by_gender]).is_some());
        assert!(untied(&[segments, plain(&[PresentIn, Segment, VisitFrequency])]).is_some());
        assert!(untied(&[family(&[Segment], &[(true, &[]), (false, &[])])]).is_some());
    }

    #[test]
    fn routines_have_no_total_beside_them() {
        let table = [(true, &[][..])];
        let work = family(&[Dimension::WorkplaceLad], &table);
        assert!(untied(std::slice::from_ref(&work)).is_none());
        assert!(untied(&[work, family(&[Dimension::Radius], &table)]).is_some());
        assert!(untied(&[family(&[Dimension::Radius], &[(true, &[]), (false, &[])])]).is_some());
    }

    #[test]
    fn families_count_the_same_people_alike() {
        let sites = family(&[Site], &[(true, &[]), (false, &[]), (false, &[Gender])]);
        let twice = untied(&[sites.clone(), sites.clone()]).map(|it| it.what);
        assert!(twice.is_some_and(|it| it.contains("the same rows")));
        let by_gender = [(true, &[Gender][..]), (false, &[]), (false, &[Gender])];
        let without = family(&[Dimension::Category], &by_gender);
        let lacks = untied(&[sites.clone(), without]).map(|it| it.what);
        assert!(lacks.is_some_and(|it| it.contains("no table of totals")));
        let same = family(&[Dimension::Category], &[(false, &[Gender]), (false, &[]), (true, &[])]);
        let other = family(&[Dimension::Category], &[(false, &[]), (true, &[])]);
        let none = family(&[Dimension::Category], &[(true, &[])]);
        assert!(untied(&[sites.clone(), same]).is_none());
        assert!(untied(&[sites.clone(), none]).is_none());
        assert!(untied(&[sites, other]).is_some());
    }
}
