//! Valid but unusual files: each is read as it is, or once the mapping describes it.

use std::fs;

use super::super::fixture::milliseconds;
use super::{
    CELLS, CUSTOMERS, EVENTS, NOON, World, adult, cell, event, events, forty, load, people,
    postcode, provinces, refused, say,
};

#[test]
fn quotes_are_read_with_blanks_before_them_and_with_an_escape() {
    let world = forty();
    let quoted = |text: &str| {
        let lines = text.lines().map(|it| format!("\"{}\"\n", it.replace(',', "\", \"")));
        lines.collect::<String>()
    };
    let path = world.raw.join("events/2026-10-02.csv");
    fs::write(&path, quoted(&fs::read_to_string(&path).unwrap())).unwrap();
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
    let world = forty();
    // `contract_type` has a text with quotes and a comma.
    let rows = people(&|it| it.replace("consumer", "\"Urb. \\\"La Paz\\\", 5\""));
    world.write("customers.csv", CUSTOMERS, &rows);
    refused(&world, "I41", &["malformed_row", "escape"]);
    say(&world, "customers", "csv = { escape = \"\\\\\" }");
    assert_eq!(load(&world).unwrap().rows["customers"].kept, 40);
}

#[test]
fn a_code_may_stand_in_two_columns_and_a_flag_may_be_a_day() {
    let world = forty();
    // Whether it is a machine, and whether a firm pays: `role` and `contract_type`.
    let rows: Vec<String> = people(&|it| it.replace("consumer", "N").replace(",phone", ",N"))
        .into_iter()
        .enumerate()
        .map(|(at, it)| match at {
            0 => it.replace(",N,", ",S,"),
            1 => it.strip_suffix(",N").unwrap().to_owned() + ",S",
            _ => it,
        })
        .collect();
    world.write("customers.csv", CUSTOMERS, &rows);
    world.map(
        "customers",
        "sim_role = \"sim_role\"",
        "sim_role = [\"sim_role\", \"contract_type\"]",
    );
    say(
        &world,
        "customers",
        "values = { sim_role = { phone = [\"N-N\"], m2m = [\"S-N\", \"S-S\"], business = [\"N-S\"] } }",
    );
    let out = load(&world).unwrap().sims_excluded;
    assert_eq!((out["machine_sim"], out["business_sim"]), (1, 1));
    let world = forty();
    let rows = people(&|it| {
        let since = if it.starts_with("test-000007") { "2026-05-03 10:11:12" } else { "" };
        it.replace(",true,false,true,", &format!(",true,{since},true,"))
    });
    world.write("customers.csv", CUSTOMERS, &rows);
    say(&world, "customers", "values = { opt_out = { true = [\"*\"], false = [\"\"] } }");
    assert_eq!(load(&world).unwrap().sims_excluded["opt_out"], 1);
}

#[test]
fn visitors_are_told_by_their_numbers_where_the_mapping_says_so() {
    let world = World::new();
    let own: Vec<String> = (0..20).map(|it| format!("4477009000{it:02}")).collect();
    world.write("customers.csv", CUSTOMERS, &own.iter().map(|it| adult(it)).collect::<Vec<_>>());
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    let others = ["34600100037", "4915112345678", "447700900999"].map(str::to_owned);
    let rows: Vec<String> =
        own.iter().chain(&others).map(|it| event(it, NOON, "north-1")).collect();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    refused(&world, "I41", &["unknown_subscriber 3", "visitors = \"by_number\""]);
    say(&world, "events", "visitors = \"by_number\"");
    let events = load(&world).unwrap().rows["events"].clone();
    assert_eq!(
        (events.dropped["visitor_from_abroad"], events.quarantined["unknown_subscriber"]),
        (2, 1)
    );
}

#[test]
fn instants_that_are_cut_to_the_hour_say_nothing_of_speed() {
    let place = |keys: &str| {
        let world = forty();
        world.write(
            "cells.csv",
            CELLS,
            &[cell("north-1", 0, "", ""), cell("south-1", 900, "", "")],
        );
        let there = ["north-1", "south-1"].map(|it| event("test-000001", NOON, it));
        world.write("events/2026-10-02.csv", EVENTS, &there);
        say(&world, "events", keys);
        load(&world).unwrap();
        world.presence().len()
    };
    assert_eq!((place(""), place("resolution = \"1h\"")), (0, 2));
}

#[test]
fn a_town_is_one_however_its_name_is_written_and_a_postcode_may_name_its_country() {
    let world = forty();
    provinces(&world);
    let places = [
        "28001,San José,40.42,-3.69",
        "28002,San Jose\u{301},40.45,-3.67",
        "28003,San\u{a0} José,40.46,-3.66",
        "41001,Sevilla,37.39,-5.99",
    ];
    world.write("zones.csv", "cp,provincia,lat,lon", &places.map(str::to_owned));
    world.write("customers.csv", CUSTOMERS, &people(&|it| it.replace(&postcode(0), "GB-41001")));
    load(&world).unwrap();
    let land = vault::Vault::open(&world.instance).unwrap().geography().unwrap();
    let regions: Vec<&str> = land.regions.iter().map(|it| it.code.as_str()).collect();
    assert_eq!(regions, ["San José", "Sevilla"]);
    assert!(world.people().iter().all(|it| Some(it.3) == land.sector_index("41001")));
}

#[test]
fn a_folder_may_have_an_escape_in_its_value() {
    let world = forty();
    fs::remove_file(world.raw.join("events/2026-10-02.csv")).unwrap();
    world.write("cells.csv", CELLS, &[cell("c/1", 0, "", "")]);
    world.write("events/day=2026-10-02/cell=c%2F1/part-0.csv", EVENTS, &events());
    world.map("events", "cell_id = \"cell_id\"", "cell_id = \"cell\"");
    assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
}

#[test]
fn landlines_on_a_list_are_told_and_a_lost_digit_is_refused_where_numbers_have_several_lengths() {
    let croatian = |last: &str| {
        let mut world = World::new();
        world.instance.config.numbering = reference::Numbering::of("HR");
        let ids: Vec<String> = (0..20).map(|it| format!("3859770000{it:02}")).collect();
        world.write(
            "customers.csv",
            CUSTOMERS,
            &ids.iter().map(|it| adult(it)).collect::<Vec<_>>(),
        );
        let list =
            ids.iter().take(5).map(String::as_str).chain([last]).collect::<Vec<_>>().join("\n");
        fs::write(world.raw.join("opt_out.csv"), format!("subscriber_id\n{list}\n")).unwrap();
        world.ingest()
    };
    for told in ["01/4567-890", "021/345-678", "098/234-567"] {
        let report = croatian(told).unwrap();
        assert!(
            report.warnings.iter().any(|it| it.contains("rows 6")),
            "{told}: {:?}",
            report.warnings
        );
    }
    assert_eq!(croatian("097700005").unwrap_err().code(), "I59");
}

#[test]
fn months_and_durations_are_read_as_the_mapping_has_them() {
    let rows: Vec<String> =
        events().iter().map(|it| it.replace(&milliseconds(NOON), "02-OCT-26 12.00.00")).collect();
    let spanish: Vec<String> = rows.iter().map(|it| it.replace("OCT", "Octubre")).collect();
    for own in [rows, spanish] {
        let world = forty();
        world.write("events/2026-10-02.csv", EVENTS, &own);
        world.map("events", "time = \"epoch_ms\"", "time = \"%d-%b-%y %H.%M.%S\"\nzone = \"UTC\"\nmonths = [\"ENE\", \"FEB\", \"MAR\", \"ABR\", \"MAY\", \"JUN\", \"JUL\", \"AGO\", \"SEP\", \"OCT\", \"NOV\", \"DIC\"]");
        assert_eq!(load(&world).unwrap().rows["events"].kept, 40);
    }
}
