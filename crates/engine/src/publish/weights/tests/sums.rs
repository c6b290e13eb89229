//! The population figures of residents add up to the census, whatever the geography and whichever zones it omits.

use reference::{Hexagons, Levels, Shape, System};
use vault::population::Population;

use super::*;

const HOMES: [Dimension; 5] =
    [Dimension::Sector, Dimension::District, Dimension::Lad, Dimension::Area, Dimension::Region];
/// The smallest cell that is published.
const SHOWN_FROM: u32 = 600;

/// Each geography with its covered areas.
fn geographies() -> Vec<(std::sync::Arc<Geography>, Vec<String>)> {
    let town = Shape::circle((53.7, -1.9), 5_000.0).unwrap();
    let mut all = vec![(Geography::built_in().clone(), vec!["SG".to_owned()])];
    let grid = Hexagons::new(&[9]).unwrap();
    for (levels, zones) in [
        (grid.levels(), grid.cover(&town, "Land").unwrap()),
        (Levels::new(System::Census, []), tree(5)),
        (Levels::new(System::Hierarchy, []), tree(20)),
    ] {
        all.push((Geography::of_system(levels, &zones).unwrap().into(), Vec::new()));
    }
    all
}

/// 240 sectors in districts of a size, four authorities and one region.
fn tree(district: u8) -> Vec<reference::Zone> {
    let sizes = [
        (Level::Sector, 1),
        (Level::District, district),
        (Level::Area, 60),
        (Level::Region, 240),
        (Level::Country, 240),
    ];
    let code = |(level, size): (Level, u8), sector: u8| format!("{level}{}", sector / size);
    let mut zones = Vec::new();
    for (depth, own @ (level, size)) in sizes.into_iter().chain([(Level::Lad, 60)]).enumerate() {
        for sector in (0..240).step_by(size.into()) {
            let mut zone = reference::Zone::new(level, code(own, sector));
            zone.parent = sizes.get(depth + 1).map(|it| code(*it, sector));
            if level == Level::Sector {
                zone.lad = Some(code((Level::Lad, 60), sector));
                zone.point = Some((9.0, 45.0 + f64::from(sector) / 100.0));
            }
            zones.push(zone);
        }
    }
    zones
}

#[test]
fn the_residents_of_every_published_place_weigh_as_much_as_its_census() {
    for (land, coverage) in geographies() {
        let codes = Codes::new(&land, SiteList::built_in(), &coverage);
        let plan = PrivatePlan {
            subject: "residents".into(),
            view: View::Subscriber,
            codes: codes.clone(),
            ..plan()
        };
        let places = HOMES.map(|it| weights::sectors_by_label(&codes, it));
        for seed in 0..12 {
            let mut random = fastrand::Rng::with_seed(seed);
            let (mut customers, mut adults) =
                (vec![0_u32; land.sectors.len()], vec![0_u32; land.sectors.len()]);
            let (inhabited, mut census) = (0.1 + 0.9 * random.f64(), Population::default());
            for authority in places[2].values() {
                let mut last = None;
                for &sector in authority {
                    if random.f64() > inhabited {
                        continue;
                    }
                    customers[sector] = random.u32(50..900);
                    // A census by points counts some people in the zone next door.
                    let counted = last.filter(|_| random.u8(..10) == 0).unwrap_or(sector);
                    adults[counted] += customers[sector] * random.u32(2..6);
                    last = Some(counted);
                }
            }
            for (sector, own) in land.sectors.iter().zip(&adults).filter(|(_, own)| **own > 0) {
                census.groups.insert((sector.code.clone(), None, None), u64::from(*own));
            }
            let (mut rows, mut expected) = (Vec::new(), Vec::new());
            for (at, (dimension, zones)) in HOMES.iter().zip(&places).enumerate() {
                for (code, sectors) in zones {
                    let sum = |of: &[u32]| sectors.iter().map(|it| of[*it]).sum::<u32>();
                    let (mut labels, people) = ([ALL; 5], sum(&customers) + random.u32(..9));
                    labels[at] = code;
                    if people >= SHOWN_FROM {
                        rows.push(row(dimension.name(), &labels, Some(people.into())));
                        expected.push((code, f64::from(people), f64::from(sum(&adults))));
                    }
                }
            }
            let residents = sheet(&HOMES, rows);
            let weighted = Weigher::new(&codes, &residents, &manifest(0.0), &census.census(&land))
                .weigh(&plan, &residents);
            assert!(expected.len() > 2, "seed {seed}");
            for (at, (code, people, adults)) in expected.into_iter().enumerate() {
                // A weight has three digits after the point.
                let found = weighted.weight(at).map_or(0.0, |it| it[0] * people);
                assert!(
                    (found - adults).abs() <= 0.001 * adults + 0.0005 * people,
                    "seed {seed}, {code}: {found} for {adults}"
                );
            }
        }
    }
}

#[test]
fn one_town_weighs_as_much_as_its_own_census_whatever_else_the_census_has() {
    let land: std::sync::Arc<Geography> =
        Geography::of_system(Levels::new(System::Census, []), &tree(5)).unwrap().into();
    let codes = Codes::new(&land, SiteList::built_in(), &[]);
    let plan = PrivatePlan {
        subject: "residents".into(),
        view: View::Subscriber,
        codes: codes.clone(),
        ..plan()
    };
    let mut census = Population::default();
    census.groups.extend(land.sectors.iter().map(|it| ((it.code.clone(), None, None), 2_000)));
    let keys = [Dimension::Lad, Dimension::Region, Dimension::GenderPlus];
    let [town, region, _] = keys.map(|it| codes.list(it).labels()[0].as_str());
    // With their noise, neither the parts nor the region agree with the town.
    let rows = vec![
        row("lad", &[town, ALL, ALL], Some(20_000)),
        row("region", &[ALL, region, ALL], Some(20_010)),
        row("lad_gender_plus", &[town, ALL, "F+"], Some(9_800)),
        row("lad_gender_plus", &[town, ALL, "M+"], Some(9_800)),
    ];
    let residents = sheet(&keys, rows);
    let weighted = Weigher::new(&codes, &residents, &manifest(0.0), &census.census(&land))
        .weigh(&plan, &residents);
    for (at, customers) in [20_000.0, 20_010.0].into_iter().enumerate() {
        let adults = weighted.weight(at).unwrap()[0] * customers;
        assert!((adults - 120_000.0).abs() < 50.0, "{at}: {adults}");
    }
}

#[test]
fn a_region_with_unserved_towns_has_the_residents_of_its_census_and_lower_bounds_of_all_else() {
    let land: std::sync::Arc<Geography> =
        Geography::of_system(Levels::new(System::Census, []), &tree(5)).unwrap().into();
    let codes = Codes::new(&land, SiteList::built_in(), &[]);
    let plan = |product: &str, view| PrivatePlan {
        subject: product.into(),
        view,
        codes: codes.clone(),
        ..plan()
    };
    let mut census = Population::default();
    census.groups.extend(land.sectors.iter().map(|it| ((it.code.clone(), None, None), 2_000)));
    let keys = [Dimension::Lad, Dimension::Region];
    let [towns, regions] = keys.map(|key| codes.list(key).labels());
    for served in 1..=towns.len() {
        let customers = 20_000 * i64::try_from(served).unwrap();
        let mut rows = vec![row("region", &[ALL, &regions[0]], Some(customers))];
        rows.extend(towns[..served].iter().map(|town| row("lad", &[town, ALL], Some(20_000))));
        let cells = sheet(&keys, rows);
        let mut weigher = Weigher::new(&codes, &cells, &manifest(0.0), &census.census(&land));
        weigher.inherits_mixes = true;

        let residents = weigher.weigh(&plan("residents", View::Subscriber), &cells).rows;
        let adults = [0, 1].map(|row| residents[&row].people.unwrap().value);
        assert_eq!(adults, [480_000, 120_000], "{served} towns");
        assert!(residents.values().all(|row| row.ranges[0][1].is_some()));

        let audience = weigher.weigh(&plan("web_audience", View::Visit), &cells).rows;
        assert_eq!(audience[&0].people.unwrap().value, 6 * customers);
        let has_upper_end = [0, 1].map(|row| audience[&row].ranges[0][1].is_some());
        assert_eq!(has_upper_end, [served == towns.len(), true], "{served} towns");
    }
}

/// Districts of the built-in geography reach across the borders of authorities.
#[test]
fn a_place_that_the_census_covers_in_part_has_the_adults_of_all_its_customers() {
    let land = Geography::built_in();
    let codes = Codes::new(land, SiteList::built_in(), &["SG".to_owned(), "SN".to_owned()]);
    let plan = PrivatePlan {
        subject: "residents".into(),
        view: View::Subscriber,
        codes: codes.clone(),
        ..plan()
    };
    let keys = [Dimension::District, Dimension::Lad, Dimension::Area];
    let places = keys.map(|key| weights::sectors_by_label(&codes, key));
    let mut of_corrections = manifest(0.0);
    of_corrections.record(publication::facts::Fact::Corrections(2));
    let mut partly_covered = 0;
    for seed in 0..20 {
        let (mut random, mut census) = (fastrand::Rng::with_seed(seed), Population::default());
        let (mut customers, mut adults) = (BTreeMap::new(), BTreeMap::new());
        let mut is_counted = BTreeMap::new();
        for authority in places[1].values() {
            // An operator has few customers beyond the town whose census it loads, or as many as there.
            let has_census = random.u8(..3) > 0;
            let usual = if has_census { 1_000 } else { random.u32(200..1_000) };
            let weight = if has_census { 4.0 } else { 3.0 + 2.0 * random.f64() };
            for &sector in authority {
                let people = random.u32(usual * 8 / 10..usual * 12 / 10);
                customers.insert(sector, people);
                adults.insert(sector, weight * f64::from(people));
                is_counted.insert(sector, has_census);
                if has_census {
                    let code = land.sectors[sector].code.clone();
                    census.groups.insert((code, None, None), 4 * u64::from(people));
                }
            }
        }
        let (mut rows, mut all_sectors) = (Vec::new(), Vec::new());
        for (column, (key, zones)) in keys.iter().zip(&places).enumerate() {
            for (code, sectors) in zones {
                let mut labels = [ALL; 3];
                labels[column] = code;
                let people: u32 = sectors.iter().map(|sector| customers[sector]).sum();
                rows.push(row(key.name(), &labels, Some(people.into())));
                all_sectors.push((code, sectors));
            }
        }
        let residents = sheet(&keys, rows);
        let weighted = Weigher::new(&codes, &residents, &of_corrections, &census.census(land))
            .weigh(&plan, &residents);
        for (position, (code, sectors)) in all_sectors.into_iter().enumerate() {
            let counted = sectors.iter().filter(|sector| is_counted[*sector]).count();
            let Some(found) = weighted.rows.get(&position) else {
                assert_eq!(counted, 0, "seed {seed}: {code} has no figure");
                continue;
            };
            let truth: f64 = sectors.iter().map(|sector| adults[sector]).sum();
            let number = |figure: i64| f64::from(i32::try_from(figure).unwrap());
            let [low, high] = found.ranges[0].map(|end| number(end.unwrap()));
            let value = number(found.people.unwrap().value);
            let said = format!("seed {seed}, {code}: {value} ({low} to {high}) for {truth}");
            assert!(low <= truth && truth <= high, "{said}");
            assert!((value / truth - 1.0).abs() < 0.35, "{said}");
            if counted == sectors.len() {
                assert!((value / truth - 1.0).abs() < 0.002 && high < 1.05 * value, "{said}");
            }
            partly_covered += usize::from(counted < sectors.len());
        }
    }
    assert!(partly_covered > 100, "{partly_covered}");
}
