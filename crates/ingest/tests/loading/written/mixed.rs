//! What a source writes in two ways: two systems of codes, two units, two versions, two clocks, two holders.

use super::*;

/// Visits of all forty in files of some days, each with as many seconds as `lasted` says of the row.
fn visits(world: &World, files: &[(&str, &dyn Fn(usize) -> u32)]) {
    for (day, lasted) in files {
        let rows = ids().into_iter().enumerate();
        let rows =
            rows.map(|(at, id)| web(&id, &format!("{day}T12:00:00Z"), "www.bbc.co.uk", lasted(at)));
        world.write(&format!("web/{day}.csv"), WEB, &rows.collect::<Vec<_>>());
    }
}

#[test]
fn codes_of_two_systems_are_refused() {
    let load_with = |row: usize, gender: &str| {
        let world = forty();
        let rows = people(&|it| it.replacen(",F,", ",H,", 1)).into_iter().enumerate();
        let rows = rows.map(|(at, it)| match at {
            _ if at == row => it.replacen(",H,", gender, 1),
            _ if at % 2 == 0 => it.replacen(",H,", ",M,", 1),
            _ => it,
        });
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        world.tolerate_wrong_rows();
        say(&world, "customers", "values = { gender = { M = [\"H\"], F = [\"M\"] } }");
        load(&world)
    };
    assert_eq!(load_with(99, "").unwrap().people.new, 40);
    assert_eq!(load_with(7, ",?,").unwrap().people.new, 39, "a word that is of no system");
    let refused = load_with(7, ",F,").unwrap_err();
    assert!(
        refused.code() == "I33" && refused.to_string().contains("two coding systems"),
        "{refused}"
    );
}

#[test]
fn a_unit_that_changes_between_files_is_refused() {
    let load_with = |second: &dyn Fn(usize) -> u32| {
        let world = forty();
        visits(
            &world,
            &[("2026-10-02", &|at| 20 + u32::try_from(at).unwrap()), ("2026-10-03", second)],
        );
        world.ingest_as("2026-10", None)
    };
    assert_eq!(load_with(&|at| 90 + u32::try_from(at).unwrap()).unwrap().rows["web"].kept, 80);
    // Thousandths of a second: each below a day, all together hundreds of times as long.
    let refused = load_with(&|at| 1_000 * (20 + u32::try_from(at).unwrap())).unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("2026-10-03"), "{refused}");
    // Beyond a day none is read, however few there are.
    let refused = load_with(&|_| 120_000).unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("999999"), "{refused}");
}

#[test]
fn two_versions_of_a_file_are_refused_and_two_parts_are_not() {
    let load_with = |name: &str| {
        let world = forty();
        let rows = ids().into_iter().map(|it| event(&it, "2026-10-02T13:00:00Z", "north-1"));
        world.write(&format!("events/{name}.csv"), EVENTS, &rows.collect::<Vec<_>>());
        world.ingest_as("2026-10", None)
    };
    assert_eq!(load_with("2026-10-02_2").unwrap().rows["events"].kept, 80);
    for name in ["2026-10-02_corrected", "2026-10-02 (1)", "2026-10-02_v2"] {
        let refused = load_with(name).unwrap_err();
        assert!(refused.code() == "I27" && refused.to_string().contains(name), "{refused}");
    }
}

#[test]
fn clocks_that_stood_elsewhere_than_the_mapping_says_are_refused() {
    let load_with = |zone: &str, first_hour: usize| {
        let world = forty();
        let time = format!("time = \"%Y-%m-%d %H:%M:%S\"\nzone = \"{zone}\"");
        world.map("events", "time = \"epoch_ms\"", &time);
        // 24 hours from an hour of 2 October on, each row twice.
        let rows = (0..240).zip(ids().into_iter().cycle()).map(|(at, id)| {
            let hour = first_hour + at % 24;
            let (day, hour) = (2 + hour / 24, hour % 24);
            format!("{id},2026-10-{day:02} {hour:02}:45:00,data_start,north-1,,1000")
        });
        world.write("events/2026-10-02.csv", EVENTS, &rows.collect::<Vec<_>>());
        world.ingest_as("2026-10", None)
    };
    assert_eq!(load_with("local", 0).unwrap().rows["events"].kept, 120);
    // The operator is in London, an hour ahead of UTC in October.
    let refused = load_with("UTC", 0).unwrap_err();
    assert!(
        refused.code() == "I33" && refused.to_string().contains("zone = \"local\""),
        "{refused}"
    );
}

#[test]
fn the_hours_in_which_people_sleep_tell_right_clocks_from_wrong_ones() {
    // A day of UTC, of an operator an hour ahead, with few rows around one hour of the clocks.
    let load_with = |quiet: usize| {
        let world = forty();
        let time = "time = \"%Y-%m-%d %H:%M:%S\"\nzone = \"UTC\"";
        world.map("events", "time = \"epoch_ms\"", time);
        world.tolerate_wrong_rows();
        let ids = ids();
        let of_hour = |hour: usize| {
            let is_quiet = (hour + 25 - quiet) % 24 < 3;
            let rows = if !is_quiet {
                60
            } else if hour == 23 {
                20
            } else {
                5
            };
            let id = |at: usize| &ids[(hour + at) % ids.len()];
            let row = |at| {
                format!(
                    "{},2026-10-02 {hour:02}:{:02}:00,data_start,north-1,,1000",
                    id(at),
                    59 - at
                )
            };
            (0..rows).map(row).collect::<Vec<_>>()
        };
        let rows: Vec<_> = (0..24).flat_map(of_hour).collect();
        world.write("events/2026-10-02.csv", EVENTS, &rows);
        world.ingest_as("2026-10", None).map_err(|it| it.to_string())
    };
    assert!(load_with(0).unwrap().rows["events"].kept > 1_000, "quietest at one o'clock");
    let refused = load_with(6).unwrap_err();
    assert!(
        refused.contains("at 7 o'clock") && refused.contains("at 6 if they are read as local"),
        "{refused}"
    );
    let refused = load_with(3).unwrap_err();
    assert!(refused.contains("If the times are read correctly"), "both are nights: {refused}");
}

#[test]
fn a_number_with_another_account_and_holder_is_somebody_elses_since_an_unknown_day() {
    let load_with = |change: &dyn Fn(String) -> String| {
        let world = forty();
        world.ingest_as("2026-10", None).unwrap();
        let rows = people(&|it| it).into_iter().enumerate();
        let rows = rows.map(|(at, it)| if at == 7 { change(it) } else { it });
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        let report = world.ingest_as("2026-10", None).unwrap();
        let told = report.warnings.iter().filter(|it| it.contains("another account")).count();
        (report.people.corrected, report.people.excluded, told)
    };
    let moved = |it: String| it.replace("-account", "-other");
    assert_eq!(load_with(&|it| it.replace(",1980,", ",1960,")), (1, 0, 0), "corrected");
    assert_eq!(load_with(&moved), (0, 0, 0), "the same person under another account");
    assert_eq!(load_with(&|it| moved(it).replace(",1980,", ",1960,")), (0, 1, 1), "another person");
}

#[test]
fn places_that_are_rounded_or_stand_for_none_are_told() {
    let told = |place: &dyn Fn(u32) -> (f64, f64)| {
        let world = forty();
        let rows = (1..=60).map(|at| {
            let (lat, lon) = place(at);
            format!("north-{at},{lat:.5},{lon:.5},4G,,")
        });
        world.write("cells.csv", CELLS, &rows.collect::<Vec<_>>());
        load(&world).unwrap().warnings.join("\n")
    };
    let exact = |at: u32| (53.79651 + 0.00123 * f64::from(at), -1.54791);
    let rounded = |at: u32| (53.79 + 0.01 * f64::from(at / 10), -1.54);
    let placeless = |at: u32| if at > 20 { (53.79651, -1.54791) } else { exact(at) };
    assert!(!told(&exact).contains("cells:"), "{}", told(&exact));
    assert!(told(&rounded).contains("two decimals"), "{}", told(&rounded));
    assert!(
        told(&placeless).contains("40 of 60 have the same coordinates"),
        "{}",
        told(&placeless)
    );
}
