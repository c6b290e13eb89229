//! Residents whose age is unknown, for the operator and for a partner of some places.

use std::collections::BTreeMap;

use publication::customers::{CustomerKind, Standing};
use publication::dimension::{Codes, Dimension as D};
use publication::{QualityRecord, Share};
use reference::{Geography, SiteList};

use super::operator::{DISTRICTS, Operator, Release};
use crate::measure::{RESIDENTS, VISITS};
use crate::{Request, unknown_age};

struct District {
    in_tables: f64,
    without_age: f64,
    is_named: bool,
}

/// About half of the districts have any number of customers without an age, and the others a tenth more than their tables.
fn districts(seed: u64) -> BTreeMap<&'static str, District> {
    let mut random = fastrand::Rng::with_seed(seed);
    let mut district = || {
        let (in_tables, is_named) = (f64::from(random.u32(1_000..9_000)), random.bool());
        let without_age =
            if is_named { f64::from(random.u32(400..9_000)) } else { in_tables / 10.0 };
        District { in_tables, without_age, is_named }
    };
    DISTRICTS.map(|code| (code, district())).into()
}

fn residents(districts: &BTreeMap<&'static str, District>) -> Release {
    let in_tables: f64 = districts.values().map(|district| district.in_tables).sum();
    let all = in_tables + districts.values().map(|district| district.without_age).sum::<f64>();
    let mut release = Release::new("residents", "2026-10", "1-7")
        .with(&[(D::District, &DISTRICTS)], &[], |home| districts[&*home[0]].in_tables)
        .with(&[(D::Area, &["LU"])], &[], |_| in_tables);
    let mut shares = BTreeMap::<String, f64>::new();
    for (code, district) in districts {
        let kind = CustomerKind::new(Standing::AtAddress, false);
        *shares.entry(kind.rows(district.is_named.then_some(code))).or_default() +=
            district.without_age / all;
    }
    release.manifest.quality.extend(shares.into_iter().map(|(rows, value)| QualityRecord {
        rows,
        coverage: Some(Share { value, lo: value, hi: value }),
        ..QualityRecord::default()
    }));
    let by_district = districts.iter().map(|(code, district)| (*code, district.in_tables));
    let published = [(D::District, by_district.collect()), (D::Area, [("LU", in_tables)].into())];
    let codes = Codes::new(Geography::built_in(), SiteList::built_in(), &["LU".to_owned()]);
    unknown_age::record_of_places(&codes, &published.into(), &mut release.manifest);
    release
}

#[test]
fn every_reader_gets_all_customers_of_a_place_wherever_those_of_unknown_age_live() {
    for (seed, sees_some_places_only) in (0..20).flat_map(|seed| [(seed, false), (seed, true)]) {
        let districts = districts(seed);
        let operator = Operator { sees_some_places_only, ..Operator::of([residents(&districts)]) };
        let customers = |district: &District| district.in_tables + district.without_age;
        let of_area = (D::Area, "LU", districts.values().map(customers).sum());
        let each =
            districts.iter().map(|(code, district)| (D::District, *code, customers(district)));
        for (level, code, truth) in each.chain([of_area]) {
            let found =
                operator.one(&Request::new(&RESIDENTS).only(level, [code])).value().unwrap();
            assert!(
                (found / truth - 1.0).abs() < 0.002,
                "seed {seed}, {code}: {found} for {truth}"
            );
        }
    }
}

#[test]
fn a_release_with_ages_gets_its_customers_of_unknown_age_and_none_who_live_elsewhere() {
    let request = Request::new(&VISITS).only(D::PresentIn, ["LU1"]);
    let visits = |footfall| Operator::of([footfall]).one(&request).value().unwrap();
    let truth = visits(Release::footfall("2026-10", "1-7", |_, _| 10_000.0));
    // A fifth have no age, and a table by home leaves out most customers.
    for (is_by_home, is_weighted, expected) in
        [(false, false, 1.0), (true, true, 1.0), (true, false, 0.8)]
    {
        let mut footfall = Release::footfall("2026-10", "1-7", |_, _| 8_000.0);
        let keys = [D::AgeBand].into_iter().chain(is_by_home.then_some(D::District));
        let manifest = &mut footfall.manifest;
        manifest.codes_hash.extend(keys.map(|key| (key.name().to_owned(), String::new())));
        if is_weighted {
            manifest.record(publication::facts::Fact::ShareOfUnknownAge(0.2));
        }
        let value = if is_by_home { 0.9 } else { 0.2 };
        let outside = Some(Share { value, lo: value, hi: value });
        manifest.quality.push(QualityRecord { outside, ..QualityRecord::default() });
        let found = visits(footfall) / truth;
        assert!((found - expected).abs() < 1e-6, "{is_by_home}, {is_weighted}: {found}");
    }
}
