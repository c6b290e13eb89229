//! Rejected rows are quarantined by number, and are read again where they are.

use std::fs;

use error::Result;
use ingest::{IngestOptions, IngestReport, Purpose, Quarantine, replay};
use vault::clock::SystemClock;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, event, files_below};

fn again(world: &World, batch: &str, period: Option<&str>) -> Result<IngestReport> {
    let period = period.map(|it| it.parse().unwrap());
    let options = IngestOptions { period, ..IngestOptions::default() };
    let sources = std::slice::from_ref(&world.raw);
    replay(&world.instance, batch, sources, &options, &SystemClock, &mut |_| ())
}

/// What [`again`] would do.
fn plan_again(world: &World, batch: &str) -> IngestReport {
    let options = IngestOptions { purpose: Purpose::Plan, ..IngestOptions::default() };
    let sources = std::slice::from_ref(&world.raw);
    replay(&world.instance, batch, sources, &options, &SystemClock, &mut |_| ()).unwrap()
}

fn waiting(world: &World) -> Vec<(String, u64)> {
    let batches = Quarantine::list(&world.instance).unwrap();
    let files = batches.into_iter().flat_map(|it| it.files);
    files.flat_map(|it| it.rows).collect()
}

/// One good row, one of a number that no record has yet, and one in a cell that none has.
fn world() -> (World, String) {
    let world = World::with_one_of_each();
    world.tolerate_wrong_rows();
    let noon = "2026-10-02T12:00:00Z";
    let rows = [
        event("test-000001", noon, "north-1"),
        event("test-000002", noon, "north-1"),
        event("test-000001", "2026-10-02T15:00:00Z", "nowhere"),
    ];
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let report = world.ingest().unwrap();
    (world, report.batch)
}

#[test]
fn mended_rows_get_into_their_day_though_it_is_sealed_and_the_others_wait_on() {
    let (world, batch) = world();
    let both = [("unknown_cell".to_owned(), 1), ("unknown_subscriber".to_owned(), 1)];
    assert_eq!(waiting(&world), both);
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001"), adult("test-000002")]);
    let _customers = world.ingest().unwrap();
    let before = (world.snapshot().id, world.presence());
    let planned = plan_again(&world, &batch);
    assert_eq!((world.snapshot().id, world.presence()), before, "a plan changes nothing");
    let report = again(&world, &batch, None).unwrap();
    let events = &report.rows["events"];
    assert_eq!((events.read, events.kept, events.quarantined["unknown_cell"]), (2, 1, 1));
    assert_eq!(report.days_sealed_anew["presence"], ["2026-10-02"]);
    assert_eq!(report.days_sealed["presence"], Vec::<String>::new());
    assert_eq!(
        (&planned.rows, &planned.days_sealed_anew),
        (&report.rows, &report.days_sealed_anew)
    );
    assert_eq!((&planned.refused, planned.files.len()), (&None, 1));
    // Merged with the existing rows, sorted, in a snapshot of its own.
    let after = world.presence();
    assert!(after.len() == 2 && after.is_sorted() && after.contains(&before.1[0]), "{after:?}");
    assert_ne!(world.snapshot().id, before.0);
    // The batch keeps its id for what still waits; once corrected, that is loaded too, exactly once.
    assert_eq!(report.batch, batch);
    assert_eq!(waiting(&world), [("unknown_cell".to_owned(), 1)]);
    world.write("cells.csv", CELLS, &[cell("nowhere", 1, "", "")]);
    world.ingest().unwrap();
    let report = again(&world, &batch, None).unwrap();
    assert_eq!((report.rows["events"].kept, waiting(&world)), (1, Vec::new()));
    assert_eq!(world.presence().len(), 3);
    assert_eq!(again(&world, &batch, None).unwrap_err().code(), "I55");
}

#[test]
fn rows_that_are_read_again_before_anything_is_mended_wait_on() {
    let world = World::with_one_of_each();
    world.tolerate_wrong_rows();
    let rows = ["north-1", "north-2"].map(|it| event("test-000001", "2026-10-02T12:00:00Z", it));
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let batch = world.ingest().unwrap().batch;
    for _ in 0..2 {
        assert_eq!(again(&world, &batch, None).unwrap().rows["events"].kept, 0);
        assert_eq!(waiting(&world), [("unknown_cell".to_owned(), 1)]);
    }
    world.write("cells.csv", CELLS, &[cell("north-2", 0, "", "")]);
    world.ingest().unwrap();
    assert_eq!(again(&world, &batch, None).unwrap().rows["events"].kept, 1);
    assert_eq!(waiting(&world), []);
}

#[test]
fn rows_that_say_what_is_stored_already_change_nothing() {
    let world = World::with_one_of_each();
    world.tolerate_wrong_rows();
    let row = |time: &str, cell: &str| event("test-000001", &format!("2026-10-02T{time}Z"), cell);
    let rows = [row("12:00:00", "north-1"), row("12:30:00", "north-2"), row("15:00:00", "north-2")];
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let batch = world.ingest().unwrap().batch;
    let before = world.presence();
    let cells = ["north-1", "north-2"].map(|it| cell(it, 0, "", ""));
    world.write("cells.csv", CELLS, &cells);
    world.ingest().unwrap();
    again(&world, &batch, None).unwrap();
    let after = world.presence();
    let hours: Vec<u8> = after.iter().map(|it| it.3).collect();
    assert_eq!((before.len(), hours), (1, vec![13, 16]), "local hours, each once");
}

#[test]
fn late_rows_get_into_their_own_month_by_a_replay() {
    let world = World::with_one_of_each();
    let row = |instant: &str| event("test-000001", instant, "north-1");
    world.write("events/2026-10-02.csv", EVENTS, &[row("2026-10-02T12:00:00Z")]);
    world.ingest().unwrap();
    // One comes with the next day, one with the next month.
    let late = [row("2026-10-02T15:00:00Z"), row("2026-10-03T12:00:00Z")];
    world.write("events/2026-10-03.csv", EVENTS, &late);
    let first = world.ingest().unwrap().batch;
    assert_eq!(waiting(&world), [("late_row".to_owned(), 1)]);
    let late = [row("2026-10-02T18:00:00Z"), row("2026-11-01T12:00:00Z")];
    world.write("events/2026-11-01.csv", EVENTS, &late);
    world.tolerate_wrong_rows();
    let second = world.ingest_as("2026-11", None).unwrap().batch;
    for (batch, period) in [(first, None), (second, Some("2026-10"))] {
        let report = again(&world, &batch, period).unwrap();
        assert_eq!(report.days_sealed_anew["presence"], ["2026-10-02"], "{period:?}");
        assert_eq!(Quarantine::read(&world.instance, &batch).unwrap(), None);
        assert_eq!(again(&world, &batch, period).unwrap_err().code(), "I55");
    }
}

#[test]
fn a_replay_is_held_to_the_share_of_the_whole_file() {
    let world = World::new();
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    let ids: Vec<String> = (0..1_000).map(|it| format!("test-{it:06}")).collect();
    let customers: Vec<String> = ids.iter().map(|it| adult(it)).collect();
    world.write("customers.csv", CUSTOMERS, &customers[10..]);
    // One row in a hundred of a number that no record has yet, and half as many without any.
    let rows = ids.iter().map(String::as_str).chain([""; 5]);
    let rows: Vec<String> = rows.map(|it| event(it, "2026-10-02T12:00:00Z", "north-1")).collect();
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let batch = world.ingest().unwrap().batch;
    world.write("customers.csv", CUSTOMERS, &customers);
    world.ingest().unwrap();
    assert_eq!(plan_again(&world, &batch).refused, None);
    let report = again(&world, &batch, None).unwrap();
    assert_eq!(report.rows["events"].kept, 10);
    assert_eq!((world.presence().len(), waiting(&world)), (1_000, vec![("null_id".to_owned(), 5)]));
}

#[test]
fn nothing_but_numbers_of_rows_is_kept() {
    let (world, _) = world();
    for file in files_below(&world.instance.quarantine_dir()) {
        let bytes = fs::read(&file).unwrap();
        assert!(!bytes.windows(7).any(|it| it == b"test-00"), "{}", file.display());
    }
}

#[test]
fn a_file_that_is_not_as_it_was_loaded_is_not_read_again() {
    let (world, batch) = world();
    assert_eq!(again(&world, "nothing", None).unwrap_err().code(), "I55");
    let rows = [event("test-000002", "2026-10-02T12:00:00Z", "north-1")];
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    let refused = again(&world, &batch, None).unwrap_err();
    assert_eq!(refused.code(), "I55");
    assert!(refused.to_string().contains("events/2026-10-02.csv"), "{refused}");
    assert_eq!(waiting(&world).len(), 2);
}

#[test]
fn the_quality_report_says_what_could_be_read_placed_and_seen() {
    let (world, batch) = world();
    let path = world.instance.reports_dir().join(format!("ingest-{batch}.html"));
    let page = fs::read_to_string(path).unwrap();
    assert!(page.contains("Events that can be placed on the map<td class=n>50.00 %"), "{page}");
    let basis = "legitimate_interests, event-records, privacy-notice-2026-01";
    assert!(page.contains(basis), "{page}");
    let manifest = fs::read_to_string(world.instance.vault_dir().join("manifest.json")).unwrap();
    assert!(manifest.contains("privacy-notice-2026-01"), "{manifest}");
    assert!(!page.contains("test-00") && !page.contains("http"), "{page}");
    let rows = [event("test-000001", "2026-10-03T12:00:00Z", "north-1"), event("", "", "")];
    world.write("events/2026-10-03.csv", EVENTS, &rows);
    let quality = world.ingest().unwrap().quality;
    let day = &quality.days["presence"][0];
    assert_eq!((day.day.as_str(), day.rows, day.change), ("2026-10-03", 1, Some(0.0)));
    assert!((quality.nulls["events"]["time"] - 0.5).abs() < 1e-9);
    assert_eq!(quality.placed, Some(1.0));
}

#[test]
fn rows_of_a_list_that_are_read_again_do_not_replace_the_list() {
    let world = World::new();
    world.map("postcodes", "[columns]", "max_bad_share = 1.0\n\n[columns]");
    let sector = &reference::Geography::built_in().sectors[7];
    let rows = [format!("ZZ1 1AA,{}", sector.code), "ZZ2 2BB,nowhere".to_owned()];
    world.write("postcodes.csv", "postcode,sector", &rows);
    let batch = world.ingest().unwrap().batch;
    assert_eq!(waiting(&world), [("unknown_zone".to_owned(), 1)]);
    again(&world, &batch, None).unwrap();
    let person = adult("test-000001").replace(&super::fixture::postcode(0), "ZZ1 1AA");
    world.write("customers.csv", CUSTOMERS, &[person]);
    world.ingest().unwrap();
    assert_eq!(world.people()[0].3, 7, "the postcode is still known");
}
