//! Nights away and days out of people who live in Manchester.

use serde_json::Value;

use super::{Event, World, date, load, world};

const LEEDS: &str = "E08000035";
const BRISTOL: &str = "E06000023";

/// Where each thousand of people is at an hour of a day from Thursday on.
fn town(thousand: u32, day: i8, hour: i64) -> usize {
    match (thousand, day, hour) {
        // Two nights in Bristol, from Friday to Sunday.
        (0 | 1, 1, 16..) | (0 | 1, 2, _) | (0 | 1, 3, ..10) => 2,
        // A Saturday in Leeds, and commuters to Leeds.
        (2, 2, 9..16) | (3, 0 | 1, 9..16) => 1,
        _ => 0,
    }
}

/// Each phone is seen in every third hour.
fn load_day(world: &World, day: i8) {
    let of_person = move |person: u32| {
        (1..24).step_by(3).map(move |hour| -> Event {
            (person, hour, town(person / 1_000, day, hour), "data_start,0,1")
        })
    };
    load(world, date(2026, 3, 5 + day), 4_000, (0..4_000).flat_map(of_person));
}

fn estimates(world: &World, request: &str) -> Vec<Value> {
    let words: Vec<&str> = ["estimate"].into_iter().chain(request.split(' ')).collect();
    world.data(&words)["estimates"].as_array().unwrap().clone()
}

fn is_near(estimate: &Value, truth: f64) -> bool {
    estimate["value"].as_f64().is_some_and(|value| (value / truth - 1.0).abs() < 0.2)
}

#[test]
fn tourists_and_day_visitors_are_counted_at_their_destinations_and_commuters_are_not() {
    let world = world("tourism");
    let file = "data/policy/tourism.toml";
    world.edit(
        file,
        "rho = \"0.0006\", rows_rho = \"0.0005\", nights_rho = \"0.0005\"",
        "rho = \"0.008\", rows_rho = \"0.008\", nights_rho = \"0.008\"",
    );
    world.edit(file, "rho = \"0.0012\"", "rho = \"0.008\"");
    (0..4).for_each(|day| load_day(&world, day));
    world.data(&["release", "run", "tourism", "--period", "2026-03"]);

    for (measure, place, truth) in [
        ("overnight_visitors", BRISTOL, 2_000.0),
        ("nights", BRISTOL, 4_000.0),
        ("nights_per_visitor", BRISTOL, 2.0),
        ("day_visitors", LEEDS, 1_000.0),
    ] {
        let found = estimates(&world, &format!("{measure} --place {place}"));
        assert!(is_near(&found[0], truth), "{measure}: {found:?}");
    }
    assert!(
        estimates(&world, &format!("overnight_visitors --place {LEEDS}"))[0]["value"].is_null()
    );
    let nights = world.data(&[
        "query",
        "SELECT place, CAST(day AS text) AS day FROM figures.nights_by_day WHERE kind <> 'all' AND nights > 0 ORDER BY 2",
    ]);
    let nights: Vec<String> = nights["rows"]
        .as_array()
        .unwrap()
        .iter()
        .map(|row| format!("{} {}", row["place"], row["day"]).replace('"', ""))
        .collect();
    assert_eq!(nights, [6, 7].map(|day| format!("{BRISTOL} 2026-03-0{day}")));
}

#[test]
fn a_series_of_displacement_grows_day_by_day_for_one_charge() {
    let world = world("residents");
    assert!(world.refused(&["policy", "add", "displacement"], 3, "P03").contains("--place CODE"));
    world.data(&["policy", "add", "displacement", "--place", "M1,M2"]);
    let mut spent = Vec::new();
    for day in 0..4 {
        load_day(&world, day);
        world.data(&["release", "run", "displacement", "--period", "2026-03"]);
        spent.push(world.data(&["ledger", "budget"])[0]["spent"].take());
    }
    assert!(spent.iter().all(|later| *later == spent[0]), "{spent:?}");
    let by_day =
        estimates(&world, "sleeping_elsewhere --place M1 --by day --period 2026-03-05..2026-03-08");
    assert_eq!(
        by_day.iter().map(|night| is_near(night, 2_000.0)).collect::<Vec<_>>(),
        [false, false, true, true]
    );
    let sql = "SELECT DISTINCT value FROM figures.sleeping_elsewhere_by_day_and_group WHERE sleeping_elsewhere > 0";
    let refuges = world.data(&["query", sql])["rows"].take();
    // The rule of subtraction of a policy with fixed prices hides a refuge that has nearly all.
    assert!(refuges.as_array().unwrap().iter().all(|row| row["value"] == BRISTOL), "{refuges}");
}
