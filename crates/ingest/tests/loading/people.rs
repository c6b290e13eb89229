//! Who is one person, who is excluded, and that a pseudonym keeps its ordinal.

use std::collections::BTreeSet;
use std::fs;

use arrow::array::{AsArray, RecordBatch};
use arrow::datatypes::UInt32Type;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, district, event, postcode};

struct Row<'text> {
    id: &'text str,
    account: &'text str,
    birth_year: &'text str,
    holder: bool,
    opt_out: bool,
    role: &'text str,
}

const PHONE: Row<'_> = Row {
    id: "test-000001",
    account: "home-1",
    birth_year: "1980",
    holder: true,
    opt_out: false,
    role: "phone",
};

impl Row<'_> {
    fn text(&self) -> String {
        let Self { id, account, birth_year, holder, opt_out, role } = self;
        let postcode = postcode(0);
        format!(
            "{id},{account},M,{birth_year},{postcode},consumer,,,{holder},{opt_out},true,{role}"
        )
    }
}

/// Loads customers alone; returns people loaded and SIMs excluded by reason.
fn check(rows: &[Row<'_>], people: u32, excluded: &[(&str, u64)]) {
    let world = World::new();
    let rows: Vec<String> = rows.iter().map(Row::text).collect();
    world.write("customers.csv", CUSTOMERS, &rows);
    let report = world.ingest().unwrap();
    assert_eq!(report.people.new, people, "{rows:#?}");
    let reasons: Vec<_> = report.sims_excluded.iter().map(|(why, count)| (*why, *count)).collect();
    assert_eq!(reasons, excluded, "{rows:#?}");
}

#[test]
fn sims_of_an_account_holder_are_one_person() {
    let second = Row { id: "test-000002", ..PHONE };
    let tablet = Row { id: "test-000003", role: "tablet", birth_year: "", ..PHONE };
    check(&[PHONE, second, tablet], 1, &[]);
}

#[test]
fn another_user_is_a_person_only_with_a_birth_year() {
    let known = Row { id: "test-000002", holder: false, birth_year: "1990", ..PHONE };
    let unknown = Row { id: "test-000003", holder: false, birth_year: "", ..PHONE };
    check(&[PHONE, known, unknown], 2, &[("unknown_user", 1)]);
}

#[test]
fn machines_firms_children_and_objectors_are_out() {
    let of = |id, account| Row { id, account, ..PHONE };
    check(
        &[
            Row { role: "M2M", ..of("test-000001", "a") },
            Row { role: "business", ..of("test-000002", "b") },
            Row { role: "other", ..of("test-000003", "c") },
            // Born in 2008: perhaps 17 still.
            Row { birth_year: "2008", ..of("test-000004", "d") },
            Row { birth_year: "2007", ..of("test-000005", "e") },
            Row { birth_year: "", ..of("test-000006", "f") },
            Row { birth_year: "1880", ..of("test-000007", "g") },
            Row { opt_out: true, ..of("test-000008", "h") },
            Row { opt_out: false, ..of("test-000009", "h") },
        ],
        1,
        &[
            ("business_sim", 1),
            ("machine_sim", 1),
            ("opt_out", 2),
            ("under_18", 1),
            ("unknown_age", 2),
            ("unknown_role", 1),
        ],
    );
}

#[test]
fn a_placeholder_is_no_account_and_joins_nobody() {
    let ids: Vec<String> = (1..=12).map(|it| format!("test-{it:06}")).collect();
    for placeholder in
        ["", "0", "000000", "-", "N/A", "#N/A", "null", "unknown", " 0 ", "'0", "0.0"]
    {
        let rows: Vec<Row<'_>> =
            ids.iter().map(|id| Row { id, account: placeholder, ..PHONE }).collect();
        check(&rows, 12, &[]);
    }
}

#[test]
fn more_sims_than_a_person_can_have_are_of_nobody_and_told() {
    let world = |accounts: &str| {
        let world = World::new();
        world.map("customers", "[columns]", &format!("{accounts}\n[columns]"));
        let ids: Vec<String> = (1..=12).map(|it| format!("test-{it:06}")).collect();
        let crowd = ids.iter().map(|id| Row { id, account: "PREPAID", ..PHONE }.text());
        let rows: Vec<String> = crowd.chain([Row { id: "test-000099", ..PHONE }.text()]).collect();
        world.write("customers.csv", CUSTOMERS, &rows);
        world
    };
    let refused = world("").ingest().unwrap_err();
    let text = refused.to_string();
    assert!(refused.code() == "I41" && text.contains("crowded_account 12, of 13"), "{text}");
    assert!(text.contains("customers.csv row 1") && !text.contains("PREPAID"), "{text}");
    let tolerant = world("max_bad_share = 1.0");
    let report = tolerant.ingest().unwrap();
    assert_eq!((report.people.new, report.rows["customers"].kept), (1, 1));
    assert_eq!(report.rows["customers"].quarantined["crowded_account"], 12);
    let people = |accounts: &str| world(accounts).ingest().unwrap().people.new;
    assert_eq!(people("[accounts]\nnone = [\"prepaid\"]\n"), 13);
    assert_eq!(people("[accounts]\nmax_sims = 12\n"), 2);
}

#[test]
fn whoever_objects_among_too_many_sims_is_out_all_the_same() {
    let world = World::new();
    world.tolerate_wrong_rows();
    let first = Row { opt_out: false, ..PHONE };
    world.write("customers.csv", CUSTOMERS, &[first.text()]);
    world.ingest().unwrap();
    let ids: Vec<String> = (1..=12).map(|it| format!("test-{it:06}")).collect();
    let rows = ids.iter().map(|id| Row { id, opt_out: id == "test-000001", ..PHONE }.text());
    world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
    let report = world.ingest().unwrap();
    assert_eq!((report.sims_excluded["opt_out"], report.people.excluded), (1, 1));
}

#[test]
fn a_crowd_that_comes_load_by_load_is_a_crowd() {
    let world = World::new();
    world.tolerate_wrong_rows();
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    let load = |ids: std::ops::Range<u32>, day: u32| {
        let ids: Vec<String> = ids.map(|it| format!("test-{it:06}")).collect();
        let rows = ids.iter().map(|id| Row { id, account: "PREPAID", ..PHONE }.text());
        let rows = rows.chain([Row { id: "test-000099", ..PHONE }.text()]);
        world.write("customers.csv", CUSTOMERS, &rows.collect::<Vec<_>>());
        let events = [&ids[0], "test-000099"]
            .map(|it| event(it, &format!("2026-10-{day:02}T12:00:00Z"), "north-1"));
        world.write(&format!("events/2026-10-{day:02}.csv"), EVENTS, &events);
        world.ingest().unwrap()
    };
    // Six SIMs may be of one person; six more are not.
    assert_eq!(load(1..7, 2).people.new, 2);
    let report = load(7..13, 3);
    assert_eq!(report.rows["customers"].quarantined["crowded_account"], 6);
    assert_eq!((report.people.new, report.people.excluded), (0, 1));
    assert_eq!(report.rows["events"].quarantined["crowded_subscriber"], 1);
    assert_eq!(report.rows["events"].kept, 1);
    // One more is of the same crowd.
    assert_eq!(load(13..14, 4).rows["customers"].quarantined["crowded_account"], 1);
    // Once the mapping says that it is not an account, each is a person.
    world.map("customers", "[columns]", "[accounts]\nnone = [\"prepaid\"]\n\n[columns]");
    assert_eq!(load(7..14, 5).people.new, 7);
}

#[test]
fn accounts_that_share_a_number_are_one_person_whichever_row_comes_first() {
    let shared =
        [("test-000001", "a"), ("test-000001", "b"), ("test-000002", "b"), ("test-000003", "a")];
    let mut rows: Vec<String> =
        shared.iter().map(|(id, account)| Row { id, account, ..PHONE }.text()).collect();
    rows.push(Row { id: "test-000009", account: "c", ..PHONE }.text());
    for _ in 0..rows.len() {
        rows.rotate_left(1);
        let world = World::new();
        world.write("customers.csv", CUSTOMERS, &rows);
        world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
        let ids = ["test-000001", "test-000002", "test-000003", "test-000009"];
        let events = ids.map(|it| event(it, "2026-10-02T12:00:00Z", "north-1"));
        world.write("events/2026-10-02.csv", EVENTS, &events);
        let report = world.ingest().unwrap();
        assert_eq!((report.people.new, world.presence().len()), (2, 2));
        assert_eq!(report.rows["customers"].dropped["two_accounts"], 1);
    }
}

#[test]
fn one_number_that_a_spreadsheet_made_of_many_is_of_nobody() {
    let world = World::new();
    world.tolerate_wrong_rows();
    let of = |id, account| Row { id, account, ..PHONE }.text();
    let rows = [
        of("447701000000", "a"),
        of("447701000000", "b"),
        of("447702000000", "c"),
        of("4.477E+11", "d"),
    ];
    world.write("customers.csv", CUSTOMERS, &rows);
    let report = world.ingest().unwrap();
    assert_eq!(report.people.new, 1, "one account may well have a round number");
    assert_eq!(report.rows["customers"].quarantined["rounded_id"], 3);
}

#[test]
fn a_corrected_record_corrects_people_who_are_loaded_from_the_next_snapshot() {
    let world = World::with_one_of_each();
    let row = |id: &str, gender: &str, year: &str, sector: usize| {
        let (postcode, account) = (postcode(sector), format!("{id}-account"));
        format!("{id},{account},{gender},{year},{postcode},consumer,,,true,false,true,phone")
    };
    let people = |second: String| {
        [row("test-000001", "F", "1980", 0), second, row("test-000003", "M", "1950", 5)]
    };
    world.write("customers.csv", CUSTOMERS, &people(row("test-000002", "M", "1990", 3)));
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[event("test-000002", "2026-10-02T12:00:00Z", "north-1")],
    );
    world.ingest().unwrap();
    let (before, snapshot) = (world.people(), world.snapshot());
    let who = world.presence()[0].1;

    world.write("customers.csv", CUSTOMERS, &people(row("test-000002", "F", "1999", 9)));
    let report = world.ingest().unwrap();
    assert_eq!((report.people.new, report.people.corrected), (0, 1));
    let after = world.people();
    for (was, is) in before.iter().zip(&after) {
        let expected = if was.0 == who { (who, 0, 1, 9) } else { *was };
        assert_eq!(*is, expected);
    }
    assert_ne!(world.snapshot().id, snapshot.id);
    assert_eq!(world.presence()[0].1, who, "the same person");

    // An older record brings people and corrects nobody.
    let path = world.write("customers.csv", CUSTOMERS, &people(row("test-000002", "X", "1960", 1)));
    let written = fs::File::options().write(true).open(path).unwrap();
    let old = written.metadata().unwrap().modified().unwrap() - std::time::Duration::from_hours(1);
    written.set_modified(old).unwrap();
    let report = world.ingest().unwrap();
    assert!(report.older_record && report.people.corrected == 0);
    assert_eq!(world.people(), after);
}

#[test]
fn attributes_are_those_of_the_first_phone() {
    let world = World::new();
    let tablet = Row { role: "tablet", birth_year: "", ..PHONE }.text();
    let phone = Row { id: "test-000002", ..PHONE }.text();
    world.write("customers.csv", CUSTOMERS, &[tablet, phone]);
    world.ingest().unwrap();
    // Born in 1980: 45 to 54, the fourth band; gender M, the second.
    assert_eq!(world.people(), [(0, 1, 3, 0)]);
}

#[test]
fn loading_customers_again_keeps_every_ordinal() {
    let world = World::new();
    let ids: Vec<String> = (1..=50).map(|it| format!("test-{it:06}")).collect();
    let rows: Vec<String> = ids.iter().map(|it| adult(it)).collect();
    world.write("customers.csv", CUSTOMERS, &rows);
    world.write("cells.csv", CELLS, &[cell("north-1", 0, "", "")]);
    let day = |day: u32| {
        let instant = format!("2026-10-{day:02}T12:00:00Z");
        let own: Vec<_> = ids.iter().map(|it| event(it, &instant, "north-1")).collect();
        world.write(&format!("events/2026-10-{day:02}.csv"), EVENTS, &own);
    };
    day(2);
    world.ingest().unwrap();
    // A second SIM joins the first account, and a new person comes.
    let mut again = rows;
    again.push(adult("test-000051"));
    again.push(adult("test-000052").replace("test-000052-account", "test-000001-account"));
    world.write("customers.csv", CUSTOMERS, &again);
    day(3);
    let second_sim = [event("test-000052", "2026-10-04T12:00:00Z", "north-1")];
    world.write("events/2026-10-04.csv", EVENTS, &second_sim);
    let first_sim = [event("test-000001", "2026-10-05T12:00:00Z", "north-1")];
    world.write("events/2026-10-05.csv", EVENTS, &first_sim);
    let report = world.ingest().unwrap();
    assert_eq!((report.people.new, report.people.total), (1, 51));
    let on = |day: &str| -> Vec<u32> {
        world.presence().into_iter().filter(|it| it.0 == day).map(|it| it.1).collect()
    };
    assert_eq!(on("2026-10-02"), on("2026-10-03"));
    assert_eq!(on("2026-10-04"), on("2026-10-05"));
    assert_eq!(
        world.people().iter().map(|it| it.0).collect::<Vec<_>>(),
        (0..51).collect::<Vec<_>>()
    );
}

#[test]
fn whoever_objects_later_is_excluded_at_once() {
    let world = World::with_one_of_each();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001"), adult("test-000002")]);
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[event("test-000001", "2026-10-02T12:00:00Z", "north-1")],
    );
    world.ingest().unwrap();
    let before = world.snapshot();
    assert!(before.excluded.is_empty());
    let person = world.presence()[0].1;

    let mapping = "class = \"opt_out\"\nfiles = [\"objections.csv\"]\nlawful_basis = \
                   \"legal_obligation\"\ndocument = \"x\"\n[columns]\nsubscriber_id = \"id\"\n";
    fs::write(world.instance.mapping_dir().join("objections.toml"), mapping).unwrap();
    world.write("objections.csv", "id", &["test-000001".to_owned()]);
    let next = [event("test-000001", "2026-10-03T12:00:00Z", "north-1")];
    world.write("events/2026-10-03.csv", EVENTS, &next);
    let report = world.ingest().unwrap();
    assert_eq!(report.people.excluded, 1);
    assert_eq!(report.rows["events"].dropped["excluded_subscriber"], 1);
    let after = world.snapshot();
    assert_eq!(after.excluded, [person]);
    assert_ne!(after.id, before.id);

    // The customer record says otherwise: the person stays out for the period.
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    let report = world.ingest().unwrap();
    assert_eq!(report.sims_excluded["opt_out"], 1);
    assert_eq!((report.people.new, report.people.total), (0, 2));
}

#[test]
fn the_repeated_hour_of_a_clock_change_is_one_presence() {
    let world = World::with_one_of_each();
    let at = |instant| event("test-000001", instant, "north-1");
    let rows = [at("2026-10-25T00:30:00Z"), at("2026-10-25T01:30:00Z"), at("2026-10-25T02:30:00Z")];
    world.write("events/1.csv", EVENTS, &rows);
    world.ingest().unwrap();
    let day = "2026-10-25".to_owned();
    let district = district(0);
    assert_eq!(world.presence(), [(day.clone(), 0, district, 1), (day, 0, district, 2)]);
}

#[test]
fn a_token_depends_on_its_person_alone() {
    let tokens = |world: &World, ids: &[&str]| -> BTreeSet<u32> {
        let rows: Vec<_> = ids.iter().map(|it| adult(it)).collect();
        world.write("customers.csv", CUSTOMERS, &rows);
        world.ingest().unwrap();
        let batches = world.batches(&world.snapshot().people[0]);
        let column = |it: &RecordBatch| it.column(1).as_primitive::<UInt32Type>().values().to_vec();
        batches.iter().flat_map(column).collect()
    };
    let world = World::new();
    let twin = world.twin();
    let all = tokens(&world, &["test-000001", "test-000002", "test-000003"]);
    let fewer = tokens(&twin, &["test-000003", "test-000001"]);
    assert_eq!((all.len(), fewer.len()), (3, 2));
    assert!(fewer.is_subset(&all));
}

#[test]
fn a_record_without_any_home_is_loaded_only_by_a_mapping_that_says_so() {
    let world = World::new();
    let homeless = |it: usize| adult(&format!("test-{it:06}")).replace(&postcode(0), "");
    world.write("customers.csv", CUSTOMERS, &(0..100).map(homeless).collect::<Vec<_>>());
    assert!(
        world.ingest().unwrap_err().to_string().contains("none of 100 customers has a postcode")
    );
    world.map("customers", "postcode = \"postcode\"", "");
    assert_eq!(world.ingest().unwrap().people.new, 100);
}

#[test]
fn midnight_at_any_offset_is_the_date_of_birth_that_is_written() {
    let world = World::new();
    let child = adult("test-000002").replace("1980", "2008-01-01T00:00:00+03:00");
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001"), child]);
    assert_eq!(world.ingest_as("2026-10", None).unwrap().sims_excluded["under_18"], 1);
}

#[test]
fn a_list_whose_accounts_stop_joining_sims_waits_however_they_are_written() {
    // 45 people have three SIMs each, among 1,000 SIMs.
    let list = |account_of: &dyn Fn(usize) -> String| -> Vec<String> {
        let row = |sim: usize| {
            let id = format!("test-{sim:06}");
            if sim < 135 {
                adult(&id).replace(&format!("{id}-account"), &account_of(sim))
            } else {
                adult(&id)
            }
        };
        (0..1_000).map(row).collect()
    };
    let (world, sound) = (World::new(), list(&|sim| format!("holder-{}", sim / 3)));
    let load = |rows: &[String], month: &str| {
        world.write("customers.csv", CUSTOMERS, rows);
        world.ingest_as(month, None).map(|report| report.people.total).map_err(|cause| cause.code())
    };
    assert_eq!(load(&sound, "2026-10"), Ok(910));
    for spoilt in
        [list(&|_| "0".to_owned()), list(&|_| String::new()), list(&|sim| format!("line-{sim}"))]
    {
        assert_eq!(load(&spoilt, "2026-11"), Err(error::Code::I27));
    }
    assert_eq!(load(&sound, "2026-11"), Ok(910));
}
