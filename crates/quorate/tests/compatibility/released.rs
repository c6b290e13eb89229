//! Data folders that released versions wrote: what was paid for stays free and identical, unless it was wrong.

use std::collections::BTreeSet;
use std::fs;
use std::process::Command;

use serde_json::Value;

use super::World;
use super::surface::keys;

/// The first five hold statements `q1.sql`, … with what that version printed for them.
pub const ARCHIVES: [&str; 6] =
    ["6ff8d8f", "684ce8d6", "deb6cd6b", "968d546e", "fc7147c7", "684ce8d6-mixed-days"];

#[test]
fn answers_and_releases_of_released_versions_are_repeated_for_nothing() {
    for (archive, statements) in ARCHIVES.into_iter().zip([2, 4, 6, 6, 6]) {
        let world = World::older(archive);
        world.data(&["upgrade"]);
        let spent = world.spent();
        for number in 1..=statements {
            let [sql, csv, json] = ["sql", "csv", "json"]
                .map(|it| fs::read_to_string(world.path(&format!("q{number}.{it}"))).unwrap());
            assert_eq!(
                String::from_utf8(world.run(&["query", "--csv", &sql]).stdout).unwrap(),
                csv,
                "{archive}: {sql}"
            );
            let (then, now) =
                (keys(&serde_json::from_str(&json).unwrap()), keys(&world.data(&["query", &sql])));
            assert!(then.is_subset(&now), "{archive}: {:?}", then.difference(&now));
        }
        world.data(&["release", "run", "--all", "--period", "2026-10"]);
        assert_eq!(world.spent(), spent, "{archive}");
        world.data(&["ledger", "verify"]);
    }
}

/// The state in a month of the people whose numbers are in a file of the world.
fn states(world: &World, numbers: &str, month: &str) -> BTreeSet<String> {
    let mut status = Command::new(env!("CARGO_BIN_EXE_quorate"));
    status.args(["subject", "status", "--json"]).current_dir(world.path("data"));
    let output = status.stdin(fs::File::open(world.path(numbers)).unwrap()).output().unwrap();
    let people: Vec<Value> = serde_json::from_slice(&output.stdout).unwrap();
    let months = people.iter().flat_map(|person| person["periods"].as_array().unwrap());
    let of_month = months.filter(|entry| entry[0] == month);
    of_month.map(|entry| entry[1].as_str().unwrap().to_owned()).collect()
}

/// `archive.sh` says who they are. The lists of November name those of October's files again, and no others.
#[test]
fn objectors_of_each_kind_stay_out_after_an_upgrade() {
    let world = World::older("fc7147c7");
    world.data(&["upgrade"]);
    // A load takes only lists of the last 24 hours.
    for list in ["lists/customers.csv", "lists/opt_out.csv"].map(|name| world.path(name)) {
        fs::write(&list, fs::read(&list).unwrap()).unwrap();
    }
    fs::write(world.path("lists/_SUCCESS"), "").unwrap();
    world.data(&["ingest", "lists", "--period", "2026-11"]);
    fs::write(world.path("others.txt"), "001016364136223\n001019092408669\n").unwrap();
    for month in ["2026-10", "2026-11"] {
        assert!(states(&world, "others.txt", month).contains("counted"), "{month}");
        for kind in ["request", "erasure", "list", "column"] {
            let states = states(&world, &format!("objectors/{kind}.txt"), month);
            assert!(!states.is_empty() && !states.contains("counted"), "{kind}: {states:?}");
        }
    }
}

#[test]
fn an_upgrade_names_the_sites_that_have_become_sensitive() {
    let world = World::older("deb6cd6b");
    let said = String::from_utf8(world.run(&["upgrade", "--plan"]).stdout).unwrap();
    assert!(said.contains("huffingtonpost.co.uk, spectator.co.uk\n"), "{said}");
    let added = serde_json::json!(["huffingtonpost.co.uk", "spectator.co.uk"]);
    assert_eq!(world.data(&["upgrade"])["sensitive_sites_added"], added);
}

/// The folder has an answer about 1 October, and one about the month that was topped up from it.
#[test]
fn a_stored_answer_with_numbers_of_another_day_is_not_served_again() {
    let world = World::older("684ce8d6-mixed-days");
    world.data(&["upgrade"]);
    let is_charged = |days: &str, within: &str| {
        let sql = format!("SELECT COUNT(DISTINCT subscriber_id) FROM stay_site {days}");
        let spent = world.spent();
        world.data(&["query", "--within", within, &sql]);
        world.spent() != spent
    };
    assert_eq!(
        [is_charged("WHERE day = '2026-10-01'", "100"), is_charged("", "50"), is_charged("", "50")],
        [false, true, false]
    );
}

#[test]
fn each_level_has_a_table_with_names_and_a_sum_across_levels_gets_a_notice() {
    let world = World::older(ARCHIVES[1]);
    world.data(&["upgrade"]);
    let sum = |from: &str| {
        let output =
            world.run(&["query", "--csv", &format!("SELECT SUM(people) FROM released.{from}")]);
        assert!(output.status.success(), "{output:?}");
        (output.stdout, String::from_utf8(output.stderr).unwrap().contains("residents__"))
    };
    let (own, all) = (sum("residents__district"), sum("residents"));
    assert_eq!(own, sum("residents WHERE level = 'district'"));
    assert!(all.1 && !own.1 && all.0 != own.0);
    let named = world.data(&["query", "SELECT area_name FROM released.residents__area"]);
    assert_eq!(named["rows"][0]["area_name"], Value::from("Halifax"));
}

/// Ranges are computed when a table is read, and its file has those that its own version printed.
#[test]
fn stored_figures_keep_the_ranges_that_they_were_published_with() {
    let (world, mut compared) = (World::older(ARCHIVES[2]), 0);
    world.data(&["upgrade"]);
    for folder in fs::read_dir(world.path("data/releases")).unwrap().map(Result::unwrap) {
        let file = fs::read_to_string(folder.path().join("data.csv")).unwrap_or_default();
        let mut lines = file.lines().map(|line| line.split(',').collect::<Vec<_>>());
        let header = lines.next().unwrap_or_default();
        let Some(low) = header.iter().position(|column| *column == "people_range_lo") else {
            continue;
        };
        // Labels may have commas, so columns are counted from the end.
        let ends = lines.map(|line| {
            [0, 1].map(|end| line[line.len() - header.len() + low + end].parse::<i64>().ok())
        });
        let then: BTreeSet<_> = ends.filter(|[low, _]| low.is_some()).collect();
        let name = folder.file_name().into_string().unwrap();
        let sql = format!(
            "SELECT people_range_lo AS lo, people_range_hi AS hi FROM released.{} WHERE people > 0",
            name.split('-').next().unwrap()
        );
        let answer = world.data(&["query", &sql]);
        let now = answer["rows"]
            .as_array()
            .unwrap()
            .iter()
            .map(|row| ["lo", "hi"].map(|end| row[end].as_i64()));
        assert_eq!(now.collect::<BTreeSet<_>>(), then, "{name}");
        compared += then.len();
    }
    assert!(compared >= 5, "{compared}");
}
