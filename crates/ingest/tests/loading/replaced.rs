//! A loaded day whose files were wrong, or whose numbers were somebody else's: it is read again, whole.

use std::fs;
use std::path::PathBuf;

use error::Result;
use ingest::{IngestOptions, IngestReport, Purpose, Quarantine, ingest, ingest_months};
use vault::clock::SystemClock;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, district, event};

const TWO: [&str; 2] = ["test-000001", "test-000002"];

/// Two people in two places, loaded on the first two days of October, always at the first place.
fn world() -> World {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &TWO.map(adult));
    let cells = [cell("north-1", 0, "", ""), cell("south-1", 900, "", "")];
    world.write("cells.csv", CELLS, &cells);
    day(&world, "2026-10-01", "north-1", &TWO);
    day(&world, "2026-10-02", "north-1", &TWO);
    world.ingest().unwrap();
    world
}

fn day(world: &World, day: &str, cell: &str, ids: &[&str]) -> PathBuf {
    let rows: Vec<String> =
        ids.iter().map(|id| event(id, &format!("{day}T12:00:00Z"), cell)).collect();
    world.write(&format!("events/{day}.csv"), EVENTS, &rows)
}

fn replace(world: &World, days: &str, purpose: Purpose) -> Result<IngestReport> {
    let replace = Some(days.parse().unwrap());
    let options = IngestOptions { replace, purpose, ..IngestOptions::default() };
    let sources = std::slice::from_ref(&world.raw);
    ingest(&world.instance, sources, &options, &SystemClock, &mut |_| ())
}

/// The days, people and districts of the events.
fn seen(world: &World) -> Vec<(String, u32, u16)> {
    world.presence().into_iter().map(|it| (it.0, it.1, it.2)).collect()
}

#[test]
fn a_corrected_file_takes_the_place_of_its_day_and_of_no_other() {
    let world = world();
    let before = (seen(&world), world.snapshot().id);
    let wrong = fs::read(world.raw.join("events/2026-10-02.csv")).unwrap();
    day(&world, "2026-10-02", "south-1", &TWO);
    let planned = replace(&world, "2026-10-02", Purpose::Plan).unwrap();
    assert_eq!((seen(&world), world.snapshot().id), before, "a plan changes nothing");
    let report = replace(&world, "2026-10-02", Purpose::Load).unwrap();
    assert_eq!(planned.days_replaced, report.days_replaced);
    let days = &report.days_replaced["presence"];
    assert_eq!(
        days.iter().map(|it| (it.day.as_str(), it.rows_before, it.rows)).collect::<Vec<_>>(),
        [("2026-10-02", 2, 2)]
    );
    // Rows of the first of October are in the folder too, and are not this load's.
    assert_eq!(report.rows["events"].dropped["other_day"], 2);
    let after = seen(&world);
    assert_eq!(after[..2], before.0[..2]);
    assert!(after.len() == 4 && after[2..].iter().all(|it| it.2 == district(900)), "{after:?}");
    assert_ne!(world.snapshot().id, before.1);
    // The wrong file is known, and does not come back.
    fs::write(world.raw.join("events/2026-10-02.csv"), wrong).unwrap();
    assert!(world.ingest().unwrap().nothing_changed());
    assert_eq!(seen(&world), after);
}

#[test]
fn what_would_empty_a_day_or_was_never_loaded_is_refused_and_changes_nothing() {
    let world = world();
    let before = (world.vault_files(), world.snapshot().id);
    for (days, words) in [("2026-10-07", "loaded for events"), ("2026-10-02", "would be emptied")] {
        day(&world, "2026-10-02", "nowhere", &TWO);
        world.map("events", "[columns]", "max_bad_share = 1.0\n[columns]");
        let refused = replace(&world, days, Purpose::Load).unwrap_err();
        assert!(refused.code() == "I52" && refused.to_string().contains(words), "{refused}");
        world.map("events", "max_bad_share = 1.0\n[columns]", "[columns]");
    }
    assert_eq!((world.vault_files(), world.snapshot().id), before);
}

#[test]
fn rows_that_waited_for_a_day_do_not_come_back_once_it_is_replaced() {
    let world = world();
    // The corrected file was loaded as any other first: all of it is late, and waits.
    day(&world, "2026-10-02", "south-1", &TWO);
    let late = world.ingest().unwrap();
    let told = late.warnings.iter().any(|it| it.contains("--replace 2026-10-02"));
    assert!(told, "{:?}", late.warnings);
    replace(&world, "2026-10-02", Purpose::Load).unwrap();
    let after = seen(&world);
    let options = IngestOptions::default();
    let sources = std::slice::from_ref(&world.raw);
    let again =
        ingest::replay(&world.instance, &late.batch, sources, &options, &SystemClock, &mut |_| ());
    assert_eq!(again.unwrap().rows["events"].dropped["replaced_day"], 2);
    assert_eq!(seen(&world), after);
    assert_eq!(Quarantine::list(&world.instance).unwrap(), []);
}

#[test]
fn a_record_that_comes_later_says_whose_rows_are_wrong_and_reading_again_mends_them() {
    let world = world();
    // The second number had no contract from the second of October on; the first is of somebody of another age.
    let left = adult(TWO[1]).replace("2020-01-01,,", "2020-01-01,2026-10-02,");
    let rows = [adult(TWO[0]).replace(",1980,", ",1950,"), left];
    world.write("customers.csv", CUSTOMERS, &rows);
    let report = world.ingest().unwrap();
    assert_eq!(report.people.corrected, 1);
    let told = report.warnings.iter().find(|it| it.contains("1 people have rows"));
    assert!(told.is_some_and(|it| it.contains("--replace 2026-10-02 ")), "{:?}", report.warnings);
    assert_eq!(seen(&world).len(), 4);
    let report = replace(&world, "2026-10-02", Purpose::Load).unwrap();
    assert_eq!(report.rows["events"].dropped["no_contract"], 1);
    let days: Vec<(String, u32)> = seen(&world).into_iter().map(|it| (it.0, it.1)).collect();
    assert_eq!(days.iter().filter(|it| it.0 == "2026-10-02").count(), 1);
}

/// Loads whatever is there, month by month; the months and how many rows of events each kept.
fn by_month(world: &World) -> Vec<(String, u64)> {
    let mut months = Vec::new();
    let sources = std::slice::from_ref(&world.raw);
    let options = IngestOptions::default();
    ingest_months(&world.instance, sources, &options, &SystemClock, &mut |_| (), &mut |report| {
        months.push((report.period.clone(), report.rows.get("events").map_or(0, |it| it.kept)));
        Ok(())
    })
    .unwrap();
    months
}

#[test]
fn a_folder_of_two_months_is_loaded_month_by_month() {
    let world = world();
    day(&world, "2026-10-31", "north-1", &TWO);
    day(&world, "2026-11-01", "north-1", &TWO[..1]);
    let month = |name: &str, rows| (name.to_owned(), rows);
    assert_eq!(by_month(&world), [month("2026-10", 2), month("2026-11", 1)]);
    assert_eq!(by_month(&world), [month("2026-11", 0)], "nothing is new");
    // If the month is given, the files of the next one are skipped.
    day(&world, "2026-10-30", "north-1", &TWO);
    day(&world, "2026-11-02", "north-1", &TWO);
    let report = world.ingest().unwrap();
    assert_eq!(report.rows["events"].kept, 2);
    assert_eq!(report.files_of_other_months, ["events/2026-11-01.csv", "events/2026-11-02.csv"]);
}

#[test]
fn the_first_hours_of_a_month_come_from_the_last_file_of_the_month_before() {
    let mut world = World::with_one_of_each();
    world.instance.config.timezone = jiff::tz::TimeZone::get("Asia/Ho_Chi_Minh").unwrap();
    world.map("events", "[columns]", "cut = \"UTC\"\n\n[columns]");
    let hours = |day: &str| {
        let rows =
            ["01", "09", "20"].map(|it| event(TWO[0], &format!("{day}T{it}:10:00Z"), "north-1"));
        world.write(&format!("events/{day}.csv"), EVENTS, &rows)
    };
    hours("2026-10-30");
    hours("2026-10-31");
    assert_eq!(by_month(&world), [("2026-10".to_owned(), 5)]);
    // The file of the first of November alone has not all of that day.
    let first = hours("2026-11-01");
    let last = world.raw.join("events/2026-10-31.csv");
    let sources = [world.raw.join("customers.csv"), world.raw.join("cells.csv"), first];
    let report = world.ingest_from(&sources).unwrap();
    assert!(
        report.warnings.iter().any(|it| it.contains("is waiting for the file of 2026-10-31")),
        "{:?}",
        report.warnings
    );
    assert_eq!(report.days_sealed["presence"], Vec::<String>::new());
    let options =
        IngestOptions { period: Some("2026-11".parse().unwrap()), ..IngestOptions::default() };
    let report = ingest(&world.instance, &[last], &options, &SystemClock, &mut |_| ()).unwrap();
    assert_eq!(report.days_sealed["presence"], ["2026-11-01"]);
    let seen: Vec<(String, u8)> = world.presence().into_iter().map(|it| (it.0, it.3)).collect();
    assert_eq!(seen, [3, 8, 16].map(|it| ("2026-11-01".to_owned(), it)));
    assert_eq!(Quarantine::list(&world.instance).unwrap(), []);
}
