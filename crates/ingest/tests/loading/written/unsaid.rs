//! What files leave to be guessed: half a day, a placeholder for a birth, what an empty flag means, whose a number was.

use ingest::rights::{self, Request};
use vault::clock::SystemClock;

use super::*;

/// Events at noon of so many days of October, whose clocks show what `clock` makes of a row.
fn clocks(clock: &dyn Fn(usize) -> String) -> Result<IngestReport> {
    let world = forty();
    world.map("events", "time = \"epoch_ms\"", "time = \"%Y-%m-%d %H:%M:%S\"\nzone = \"local\"");
    let rows = (0..240).zip(ids().into_iter().cycle());
    let rows =
        rows.map(|(at, id)| format!("{id},2026-10-02 {},data_start,north-1,,1000", clock(at)));
    world.write("events/2026-10-02.csv", EVENTS, &rows.collect::<Vec<_>>());
    load(&world)
}

#[test]
fn a_clock_of_twelve_hours_without_a_half_of_the_day_is_refused() {
    assert_eq!(clocks(&|at| format!("{:02}:00:00", at % 24)).unwrap().rows["events"].read, 240);
    let refused = clocks(&|at| format!("{:02}:00:00", at % 12 + 1)).unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("HH24"), "{refused}");
}

#[test]
fn a_date_of_birth_that_many_share_is_a_placeholder() {
    let world = forty();
    let born = |it: usize| match it % 5 {
        0 | 1 => "1970-01-01".to_owned(),
        _ => format!("1980-{:02}-{:02}", it % 12 + 1, it % 28 + 1),
    };
    let rows = (0..150)
        .map(|it| adult(&format!("test-{it:06}")).replace(",1980,", &format!(",{},", born(it))));
    world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
    refused(&world, "I33", &["60 of the first 150 customers were born on 1970-01-01", "absent"]);
    say(&world, "customers", "values = { birth_year = { absent = [\"1970-01-01\"] } }");
    assert_eq!(load(&world).unwrap().sims_excluded["unknown_age"], 60);
}

#[test]
fn an_empty_flag_means_what_the_mapping_says() {
    let list = |keys: &str| {
        let world = forty();
        let mark = |at: usize| if at < 4 { ",Ja," } else { ",," };
        let rows = people(&|it| it).into_iter().enumerate();
        let rows =
            rows.map(|(at, it)| it.replacen(",false,true,", &format!("{}true,", mark(at)), 1));
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        say(&world, "customers", keys);
        load(&world)
    };
    let refused = list("values = { opt_out = { true = [\"Ja\"] } }").unwrap_err();
    assert_eq!(refused.code(), "I42", "whoever is not said not to object objects");
    let report = list("values = { opt_out = { true = [\"Ja\"], false = [\"\"] } }").unwrap();
    assert_eq!((report.people.new, report.sims_excluded["opt_out"]), (36, 4));
}

#[test]
fn rows_without_any_value_are_none() {
    let world = forty();
    let empty = ",".repeat(CUSTOMERS.matches(',').count());
    let rows: Vec<String> = people(&|it| it).into_iter().chain(vec![empty; 30]).collect();
    world.write("customers.csv", CUSTOMERS, &rows);
    world.write(
        "opt_out.csv",
        "subscriber_id,name",
        &["test-000001,Ann", ",", ","].map(str::to_owned),
    );
    let report = load(&world).unwrap();
    assert_eq!((report.people.new, report.rows["customers"].dropped["empty_row"]), (39, 30));
    // This row names somebody, but has no id.
    world.write(
        "opt_out.csv",
        "subscriber_id,name",
        &["test-000001,Ann", ",Bob"].map(str::to_owned),
    );
    assert_eq!(load(&world).unwrap_err().code(), "I41");
}

#[test]
fn snapshots_of_the_topology_hold_since_their_days() {
    let world = forty();
    world.map("cells", "valid_date_start = \"valid_date_start\"\n", "");
    world.map("cells", "valid_date_end = \"valid_date_end\"\n", "");
    world.map("cells", "files = [\"", "files = [\"cells_*.csv\", \"");
    fs::remove_file(world.raw.join("cells.csv")).unwrap();
    world.write("cells_20261001.csv", CELLS, &[cell("north-1", 0, "", "")]);
    world.write("cells_20261003.csv", CELLS, &[cell("north-1", 40, "", "")]);
    let at = |day: &str| event("test-000001", &format!("{day}T12:00:00Z"), "north-1");
    for day in ["2026-10-02", "2026-10-03"] {
        world.write(&format!("events/{day}.csv"), EVENTS, &[at(day)]);
    }
    world.ingest_as("2026-10", Some("2026-10-02..2026-10-03")).unwrap();
    let seen: Vec<u16> = world.presence().into_iter().map(|it| it.2).collect();
    assert_eq!(seen, [super::super::fixture::district(0), super::super::fixture::district(40)]);
}

#[test]
fn a_place_ends_where_the_next_begins_though_both_rows_have_the_day() {
    let world = forty();
    let rows = [
        cell("north-1", 0, "2020-01-01", "2026-10-02"),
        cell("north-1", 40, "2026-10-02", "9999-12-31"),
    ];
    world.write("cells.csv", CELLS, &rows);
    load(&world).unwrap();
    assert!(world.presence().iter().all(|it| it.2 == super::super::fixture::district(40)));
}

#[test]
fn a_number_that_changed_hands_is_copied_for_one_holder_and_erased_for_both() {
    let world = forty();
    load(&world).unwrap();
    let mut rows = people(&|it| it);
    rows[0] = rows[0].replace("-account", "-other").replace("2020-01-01", "2026-10-03");
    world.write("customers.csv", CUSTOMERS, &rows);
    let next: Vec<String> =
        ids().iter().map(|it| event(it, "2026-10-03T12:00:00Z", "north-1")).collect();
    world.write("events/2026-10-03.csv", EVENTS, &next);
    let report = world.ingest_as("2026-10", Some("2026-10-03")).unwrap();
    assert_eq!(report.people.new, 1);
    let has = |day| {
        let copy = rights::export_on(&world.instance, "test-000001", day).unwrap();
        let text = serde_json::to_string(&copy).unwrap();
        ["2026-10-02", "2026-10-03", "several holders"].map(|it| text.contains(it))
    };
    assert_eq!(has(None), [false, true, true]);
    assert_eq!(has("2026-10-02".parse().ok()), [true, false, true]);
    rights::leave_out(&world.instance, "test-000001", Request::Erase, &SystemClock).unwrap();
    assert_eq!(world.snapshot().excluded.len(), 2);
}

#[test]
fn a_zone_that_may_be_meant_in_two_ways_is_asked_for() {
    let zone =
        |name: &str| hour("2026-10-02 12:00:00", &format!("time = \"rfc3339\"\nzone = \"{name}\""));
    assert_eq!(zone("+01:00").unwrap().1, 12);
    assert_eq!(zone("Europe/Madrid").unwrap().1, 11);
    for name in ["CET", "EST", "MST", "Etc/GMT+1", "UTC+1"] {
        let refused = zone(name).unwrap_err();
        assert!(
            refused.code() == "I30" && refused.to_string().contains("+01:00"),
            "{name}: {refused}"
        );
    }
}

#[test]
fn a_value_that_all_rows_have_says_nothing_of_who_objects() {
    let world = forty();
    world.map("customers", "opt_out = \"opt_out\"\n", "");
    let path = world.instance.mapping_dir().join("customers.toml");
    let text = fs::read_to_string(&path).unwrap();
    fs::write(path, format!("{text}\n[constants]\nopt_out = false\n")).unwrap();
    refused(&world, "I51", &["there is no list of objections"]);
    world.write("opt_out.csv", "subscriber_id", &["test-000001".to_owned()]);
    assert_eq!(load(&world).unwrap().people.new, 39);
}

#[test]
fn lists_of_changes_are_no_whole_list_of_the_next_month() {
    let world = forty();
    for (day, ids) in [("02", 1..=6), ("03", 7..=12), ("04", 13..=18)] {
        let rows: Vec<String> = ids.map(|it| format!("test-{it:06}")).collect();
        world.write("opt_out.csv", "subscriber_id", &rows);
        let noon = format!("2026-10-{day}T12:00:00Z");
        let rows: Vec<String> = self::ids().iter().map(|it| event(it, &noon, "north-1")).collect();
        world.write(&format!("events/2026-10-{day}.csv"), EVENTS, &rows);
        world.ingest_as("2026-10", Some(&format!("2026-10-{day}"))).unwrap();
    }
    let rows: Vec<String> = (19..=24).map(|it| format!("test-{it:06}")).collect();
    world.write("opt_out.csv", "subscriber_id", &rows);
    let rows: Vec<String> =
        ids().iter().map(|it| event(it, "2026-11-01T12:00:00Z", "north-1")).collect();
    world.write("events/2026-11-01.csv", EVENTS, &rows);
    let refused = world.ingest_as("2026-11", Some("2026-11-01")).unwrap_err();
    assert!(refused.code() == "I59" && refused.to_string().contains("had 18"), "{refused}");
}

#[test]
fn the_day_in_its_name_says_how_old_a_record_is() {
    let world = forty();
    fs::remove_file(world.raw.join("customers.csv")).unwrap();
    world.map("customers", "files = [\"", "files = [\"customers_*.csv\", \"");
    world.write("customers_20261008.csv", CUSTOMERS, &people(&|it| it.replacen(",F,", ",M,", 1)));
    load(&world).unwrap();
    // It comes late, and was copied today.
    world.write("customers_20261001.csv", CUSTOMERS, &people(&|it| it));
    let report = load(&world).unwrap();
    assert!(report.older_record && report.people.corrected == 0, "{report:?}");
}

#[test]
fn a_host_that_is_none_was_not_seen() {
    for host in ["-", "186.192.10.20", "186.192.10.20:443", "[2001:db8::1]:443"] {
        let world = World::with_one_of_each();
        world.write("web/2026-10-02.csv", WEB, &[web("test-000001", NOON, host, 60)]);
        let report = load(&world).unwrap();
        assert_eq!(report.rows["web"].dropped["host_not_visible"], 1, "{host}");
    }
}
