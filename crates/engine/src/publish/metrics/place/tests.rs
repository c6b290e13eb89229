//! Hand-computed metrics, from the default tables of each product.

use publication::{Manifest, Sheet};
use reference::Geography;

use super::*;
use crate::publish::metrics;
use planning::policy::Policy;
use planning::product;

/// The metrics of a release with these keys and rows. A row ends with its people, stays and kilometres, each ± 10 or `-`; a
/// hidden cell may have 200 people.
fn derived(name: &str, keys: &str, rows: &[&str]) -> Vec<String> {
    derived_of(name, |_| (), keys, rows)
}

/// The same where the tables of the first family are changed.
fn derived_of(
    name: &str,
    change: fn(&mut Vec<Marginal>),
    keys: &str,
    rows: &[&str],
) -> Vec<String> {
    let folder = tempfile::TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    let policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
    let mut plan =
        policy.with_unlisted().unwrap().outline(name, "2026-10".parse().unwrap(), None).unwrap();
    change(&mut plan.families[0].marginals);
    let row = |text: &&str| {
        let (labels, figures) = text.split_once(": ").unwrap();
        let figure = |it: &str| {
            it.parse().map_or(",[c],[c],[c]".to_owned(), |it: i64| {
                format!(",{it},{},{}", it - 10, it + 10)
            })
        };
        let figures: String = figures.split(' ').chain(["-"; 2]).take(3).map(figure).collect();
        format!("{labels}{figures},A\n")
    };
    let header =
        ["people", "rows", "kilometres"].map(|it| format!("{it},{it}_lo,{it}_hi")).join(",");
    let data =
        format!("level,{keys},{header},status\n{}", rows.iter().map(row).collect::<String>());
    let table = |it: &Marginal| {
        serde_json::json!({
            "name": it.name, "l0": 1, "rho": "", "delta": "", "sigma": 5.0, "threshold": 190, "cells_released": 0,
            "cells_in_code_list": 0,
        })
    };
    let manifest: Manifest = serde_json::from_value(serde_json::json!({
        "id": "", "product": name, "period": "2026-10", "snapshot": "", "unit": "", "floor": 50, "rho": "", "delta": "",
        "epsilon": 0.0, "epsilon_delta": 0.0, "marginals": plan.marginals().map(|it| table(it.1)).collect::<Vec<_>>(),
        "cells_released": 0, "cells_in_code_list": 0, "plan_hash": "", "policy_hash": "", "code_hash": "",
        "ledger_entry": "", "created": "", "files": {},
    }))
    .unwrap();
    let announced: Vec<&str> =
        plan.marginals().flat_map(|it| derived_from(&plan, it.0, it.1)).collect();
    let found = metrics(&plan, &Sheet::from_csv(data.as_bytes()).unwrap(), &manifest).rows;
    let line = |it: &Metric| {
        let value = it.value.unwrap();
        assert!(
            announced.contains(&it.name.as_str())
                && value.lo <= value.value
                && value.value <= value.hi,
            "{it:?}"
        );
        let labels: Vec<&str> = it.labels.iter().map(|it| it.1.as_str()).collect();
        let partial = if it.is_partial { format!(" to {:.2}", value.hi) } else { String::new() };
        format!("{} {}: {}{partial}", it.name, labels.join(" "), value.value)
    };
    found.iter().map(line).collect()
}

#[test]
fn visitors_are_the_people_of_a_district_or_the_sum_of_its_frequencies() {
    let rows = [
        "district,M1,all: 1000 2500",
        "district,M2,all: 1100",
        "district,M3,all: -",
        "district_frequency,M1,new: 600 700",
        "district_frequency,M1,2-4 days: 300 900",
        "district_frequency,M1,5 days or more: 100 900",
        "district_frequency,M2,new: 1000 1000",
        "district_frequency,M2,2-4 days: -",
        "district_frequency,M3,new: 300 300",
        "district_frequency,M3,2-4 days: -",
        "district_frequency,M3,5 days or more: -",
        "district_frequency,M4,new: -",
        "district_frequency,M4,2-4 days: 1000 3000",
    ];
    let expected = [
        "unique_visitors M1: 1000",
        "unique_visitors M2: 1100",
        "visits M1: 2500",
        "visits_per_person M1: 2.5",
        "returning_share M1: 0.4",
    ];
    assert_eq!(derived("visitors", "present_in,visit_frequency", &rows), expected);
    // Without a table of districts, a hidden band widens the interval of the sum.
    let summed = ["M1: 1000", "M2: 1000 to 1210.00", "M4: 1000 to 1210.00"];
    let alone = |tables: &mut Vec<Marginal>| {
        let sums = tables[0].sums.clone();
        tables.retain(|it| it.name == "district_frequency");
        tables[0].sums = sums;
    };
    let found = derived_of("visitors", alone, "present_in,visit_frequency", &rows[3..]);
    assert_eq!(found[..3], summed.map(|it| format!("unique_visitors {it}")));
    assert_eq!(found[4..], expected[2..4]);
}

#[test]
fn workers_and_visitors_are_set_against_residents_and_passers_are_not() {
    let rows = [
        "district_segment,M1,resident: 2000",
        "district_segment,M1,worker: 1000 4000",
        "district_segment,M1,visitor: 5000",
        "district_segment,M1,passer: -",
        "district_segment,M2,resident: -",
        "district_segment,M2,visitor: 900",
    ];
    let expected = ["visitor_to_resident_ratio M1: 3", "visits_per_person M1 worker: 4"];
    assert_eq!(derived("visitors", "present_in,segment", &rows), expected);
}

#[test]
fn the_median_stay_lies_where_half_of_all_stays_are_reached() {
    let bands = DWELL.edges().iter().zip([100, 200, 400, 100, 100, 100]);
    let rows: Vec<String> =
        bands.map(|it| format!("district_dwell,M1,{}: 90 {}", it.0.0, it.1)).collect();
    let found = derived(
        "visitors",
        "present_in,dwell",
        &rows.iter().map(String::as_str).collect::<Vec<_>>(),
    );
    // 300 stays are shorter than an hour, and 200 of the 400 up to two hours complete the half.
    assert_eq!([&found[2], &found[6]], ["dwell_share M1 1-2 h: 0.4", "median_dwell M1: 90"]);
}

#[test]
fn hidden_lengths_widen_the_median_by_the_stays_that_the_district_has_left() {
    let found = |all: u32| {
        let total = format!("district,M1,all: 900 {all}");
        let stays = DWELL.edges().iter().zip(["-", "500 600", "300 400", "-", "-", "-"]);
        let rows = stays.map(|it| format!("district_dwell,M1,{}: {}", it.0.0, it.1));
        let rows: Vec<String> = rows.chain([total]).collect();
        let found = derived(
            "visitors",
            "present_in,dwell",
            &rows.iter().map(String::as_str).collect::<Vec<_>>(),
        );
        found.into_iter().filter(|it| it.contains("dwell")).collect::<Vec<_>>()
    };
    // 500 of the 600 stays of 30 to 60 minutes are half of all; about 100 more in longer bands could move it into the next.
    let [share, _, median] = &found(1_100)[..] else { panic!() };
    assert!(share.starts_with("dwell_share M1 30-60 min: 0.6 to"), "{share}");
    assert_eq!(median, "median_dwell M1: 55 to 120.00");
    assert!(found(1_300).is_empty());
}

#[test]
fn shares_of_rings_pairs_and_mobility_and_the_length_of_a_trip() {
    let rings = [
        "district,M1,all: 1250",
        "district_ring,M1,under 2 km: 750",
        "district_ring,M1,2-5 km: 250",
    ];
    let expected = ["catchment_share M1 under 2 km: 0.6", "catchment_share M1 2-5 km: 0.2"];
    assert_eq!(derived("catchment", "present_in,home_distance", &rings), expected);
    let expected = ["catchment_share M1 under 2 km: 0.75", "catchment_share M1 2-5 km: 0.25"];
    let alone = |tables: &mut Vec<Marginal>| tables.retain(|it| it.name == "district_ring");
    assert_eq!(derived_of("catchment", alone, "present_in,home_distance", &rings[1..]), expected);
    let pairs = ["pair,A,A: 4000", "pair,A,B: 1000", "pair,B,A: 1000", "pair,B,B: 2000"];
    let expected = ["cross_visit_share A B: 0.25", "cross_visit_share B A: 0.5"];
    assert_eq!(derived("cross_visit", "present_lad,also_in_lad", &pairs), expected);
    let trips = derived("trips", "origin_lad,destination_lad", &["flow,A,B: 500 2000 15000"]);
    assert_eq!(trips, ["kilometres_per_trip A B: 7.5"]);
    let people = ["none,under 1 km,A: 500", "two,under 1 km,A: 300", "two,2-5 km,A: 200"];
    let people = people.map(|it| format!("trips_radius_home_lad,{it}"));
    let expected = [
        "trips_a_day_share A none: 0.5",
        "trips_a_day_share A two: 0.5",
        "radius_share A under 1 km: 0.8",
        "radius_share A 2-5 km: 0.2",
    ];
    assert_eq!(
        derived("mobility", "trips_a_day,radius,lad", &people.each_ref().map(String::as_str)),
        expected
    );
}

#[test]
fn no_band_has_a_share_of_everybody() {
    let rows = ["agreement,same sector: 8000", "agreement,elsewhere: -"];
    let shares = derived("home_agreement", "home_agreement", &rows);
    assert!(shares.iter().all(|it| !it.contains("same sector")), "{shares:?}");
}

#[test]
fn a_week_of_footfall_needs_all_its_days() {
    // 5 and 12 October are Mondays.
    let day = |day: u8| {
        format!("district_day,M1,2026-10-{day:02}: 500 {}", if day == 15 { "-" } else { "1000" })
    };
    let days: Vec<String> = (1..=20).map(day).collect();
    let rows: Vec<&str> = days.iter().map(String::as_str).collect();
    assert_eq!(
        derived("footfall", "present_in,day", &rows),
        ["weekly_footfall M1 2026-10-05: 7000"]
    );
}

#[test]
fn a_week_of_clipped_days_has_noise_below_its_value() {
    let days = [Ratio { value: 100.0, lo: 90.0, hi: 150.0 }; 4];
    assert_eq!(sum_of_days(&days).rounded(0), Ratio { value: 400.0, lo: 380.0, hi: 580.0 });
}
