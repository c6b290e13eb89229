//! A person who objects is gone from every later scan and load, and an erased one from the disk.

use ingest::retention::{self, Mode};
use ingest::rights::{self, Request, SubjectState};
use jiff::civil::date;
use vault::clock::SystemClock;
use vault::keys::Today;

use super::fixture::{EVENTS, World, adult, event, files_below};

const TODAY: Today = Today::said(date(2026, 11, 20));

const ONE: &str = "test-000001";

fn world() -> World {
    let world = World::with_one_of_each();
    let ids = [ONE, "test-000002"];
    world.write("customers.csv", super::fixture::CUSTOMERS, &ids.map(adult));
    let rows = ids.map(|it| event(it, "2026-10-02T12:00:00Z", "north-1"));
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    world.ingest().unwrap();
    world
}

/// Persons whom a scan counts, by day.
fn counted(world: &World) -> Vec<String> {
    let gone = world.snapshot().excluded;
    let rows = world.presence().into_iter().filter(|it| !gone.contains(&it.1));
    rows.map(|it| it.0).collect()
}

fn state(world: &World, period: &str) -> SubjectState {
    let status = rights::status(&world.instance, ONE).unwrap().remove(0);
    status.periods.iter().find(|it| it.0 == period).unwrap().1
}

#[test]
fn an_objection_holds_at_once_in_later_loads_and_in_later_periods() {
    let world = world();
    let before = world.snapshot();
    assert_eq!((counted(&world).len(), state(&world, "2026-10")), (2, SubjectState::Counted));
    let receipt =
        rights::leave_out(&world.instance, &format!(" {ONE}\n"), Request::Object, &SystemClock);
    let receipt = receipt.unwrap().remove(0);
    assert_eq!(receipt.periods, ["2026-10"]);
    assert_eq!((counted(&world).len(), state(&world, "2026-10")), (1, SubjectState::LeftOut));
    assert_ne!(world.snapshot().id, before.id, "another snapshot, paid for anew");

    let next = [ONE, "test-000002"].map(|it| event(it, "2026-10-03T12:00:00Z", "north-1"));
    world.write("events/2026-10-03.csv", EVENTS, &next);
    let report = world.ingest().unwrap();
    assert_eq!(report.rows["events"].dropped["excluded_subscriber"], 1);
    let november = [ONE, "test-000002"].map(|it| event(it, "2026-11-03T12:00:00Z", "north-1"));
    world.write("events/2026-11-03.csv", EVENTS, &november);
    world.tolerate_wrong_rows();
    let report = world.ingest_as("2026-11", None).unwrap();
    assert_eq!(report.sims_excluded["opt_out"], 1, "the record does not know; the list does");
    assert_eq!(state(&world, "2026-11"), SubjectState::LeftOut);
    assert_eq!(counted(&world), ["2026-11-03"]);
}

#[test]
fn whoever_objected_by_the_operators_list_is_told_so_and_whoever_left_otherwise_is_not() {
    let world = world();
    let said = |id: &str| {
        let status = rights::status(&world.instance, id).unwrap().remove(0);
        let copy = rights::export(&world.instance, id).unwrap().remove(0);
        assert_eq!(status.objected, copy.objected);
        (status.objected, status.periods[0].1, copy.note.is_some())
    };
    assert_eq!(said(ONE), (false, SubjectState::Counted, false));
    let objects = adult(ONE).replace("true,false,true", "true,true,true");
    let machine = adult("test-000002").replace("phone", "M2M");
    world.write("customers.csv", super::fixture::CUSTOMERS, &[objects, machine]);
    world.ingest().unwrap();
    assert_eq!(said(ONE), (true, SubjectState::LeftOut, true));
    assert_eq!(said("test-000002"), (false, SubjectState::Excluded, false));
    // Found to be a person after all; the objection stands.
    let records = [ONE, "test-000002", "test-000003"].map(adult);
    world.write("customers.csv", super::fixture::CUSTOMERS, &records);
    let report = world.ingest().unwrap();
    assert_eq!(report.sims_excluded, [("opt_out", 1)].into());
    assert_eq!(said("test-000002"), (false, SubjectState::Counted, false));
}

#[test]
fn a_receipt_and_the_list_of_objectors_name_nobody() {
    let world = world();
    let receipt = rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    let text = serde_json::to_string(&receipt).unwrap();
    assert!(!text.contains("test-"), "{text}");
    for file in files_below(&world.instance.root) {
        let bytes = std::fs::read(&file).unwrap();
        let found = bytes.windows(ONE.len()).any(|it| it == ONE.as_bytes());
        assert!(!found, "{}", file.display());
    }
    assert_eq!(rights::status(&world.instance, " ").unwrap_err().code(), "I54");
}

#[test]
fn a_purge_takes_the_rows_of_somebody_who_objected_and_nobody_elses() {
    let world = world();
    let copy = rights::export(&world.instance, ONE).unwrap().remove(0);
    let stored = serde_json::to_string(&copy).unwrap();
    assert!(stored.contains("\"45-54\"") && stored.contains("\"hour\":13"), "{stored}");
    rights::leave_out(&world.instance, ONE, Request::Object, &SystemClock).unwrap();
    let before = world.snapshot();
    let [person] = before.excluded[..] else { panic!("{:?}", before.excluded) };
    let purge = |mode| retention::purge(&world.instance, TODAY, mode).unwrap();
    let files = world.vault_files();
    assert_eq!(purge(Mode::DryRun).rows["2026-10"], 2, "one of presence, one of stays");
    assert_eq!(world.vault_files(), files, "a dry run removes nothing");
    assert_eq!(purge(Mode::Remove).rows["2026-10"], 2);
    assert_eq!(purge(Mode::Remove), retention::Purged::default(), "once is enough");
    assert_eq!(world.presence().iter().filter(|it| it.1 == person).count(), 0);
    assert_eq!(world.presence().len(), 1);
    let blank = (person, 255, 255, 65_535);
    assert!(world.people().contains(&blank) && world.people().len() == 2);
    let after = world.snapshot();
    assert_eq!((after.id, after.excluded), (before.id, before.excluded), "the same scan");
    let copy = rights::export(&world.instance, ONE).unwrap().remove(0);
    assert!(copy.objected && copy.periods.is_empty());
    // What was there before is nowhere: neither the old tables nor anything that names them.
    for (file, bytes) in files.iter().filter(|it| !world.vault_files().contains_key(it.0)) {
        assert!(!world.vault_files().values().any(|it| it == bytes), "{}", file.display());
    }
    // A load goes on with the same ordinals.
    let next = [event("test-000002", "2026-10-03T12:00:00Z", "north-1")];
    world.write("events/2026-10-03.csv", EVENTS, &next);
    world.ingest().unwrap();
    let persons: Vec<u32> = world.presence().iter().map(|it| it.1).collect();
    assert_eq!(persons[0], persons[1]);
}

#[test]
fn an_erasure_deletes_the_rows_at_once() {
    let world = world();
    rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    assert_eq!(world.presence().len(), 1);
    let purged = retention::purge(&world.instance, TODAY, Mode::DryRun).unwrap();
    assert_eq!(purged, retention::Purged::default());
}

#[test]
fn rows_that_wait_for_their_day_are_in_a_copy_and_go_with_a_purge() {
    let world = world();
    let sites = &reference::SiteList::built_in().sites;
    let host = &sites.iter().find(|it| !it.sensitive).unwrap().domain;
    // Files of the third that hold the first hour of the fourth, which nothing declares.
    let row = |hour: u8| event(ONE, &format!("2026-10-03T{hour:02}:30:00Z"), "north-1");
    world.write("events/2026-10-03.csv", EVENTS, &[row(12), row(23)]);
    let visit = super::fixture::web(ONE, "2026-10-03T23:15:00Z", host, 60);
    world.write("web/2026-10-03.csv", super::fixture::WEB, &[visit]);
    let days = Some("2026-10-03..2026-10-03");
    assert_eq!(world.ingest_as("2026-10", days).unwrap().rows_held["presence"], 1);
    let copy = rights::export(&world.instance, ONE).unwrap().remove(0);
    let waiting = serde_json::to_value(&copy.periods[0].1.waiting).unwrap();
    let district = serde_json::to_value(&copy).unwrap()["periods"][0][1]["presence"][0]["district"]
        .as_str()
        .unwrap()
        .to_owned();
    let expected = serde_json::json!([
        { "day": "2026-10-04", "second": 1_800, "what": district, "cell": "north-1" },
        { "day": "2026-10-04", "second": 900, "what": host },
    ]);
    assert_eq!(waiting, expected);
    let other = rights::export(&world.instance, "test-000002").unwrap().remove(0);
    assert!(other.periods[0].1.waiting.is_empty(), "nobody else's");
    rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    retention::purge(&world.instance, TODAY, Mode::Remove).unwrap();
    assert!(rights::export(&world.instance, ONE).unwrap()[0].periods.is_empty());
}

#[test]
fn nothing_more_of_a_person_is_stored_whichever_sim_it_comes_from() {
    let world = World::with_one_of_each();
    let second = adult("test-000002").replace("test-000002-account", "test-000001-account");
    world.write("customers.csv", super::fixture::CUSTOMERS, &[adult(ONE), second]);
    let row = |id: &str, day: u8| event(id, &format!("2026-10-{day:02}T12:00:00Z"), "north-1");
    world.write("events/2026-10-02.csv", EVENTS, &[row("test-000002", 2)]);
    world.ingest().unwrap();
    rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    retention::purge(&world.instance, TODAY, Mode::Remove).unwrap();
    world.write("events/2026-10-03.csv", EVENTS, &[row("test-000002", 3)]);
    let report = world.ingest().unwrap();
    assert_eq!(report.rows["events"].dropped["excluded_subscriber"], 1);
    assert!(world.presence().is_empty());
}

#[test]
fn many_numbers_are_asked_for_at_once_in_any_spelling() {
    let world = World::with_one_of_each();
    let ids = ["447700900001", "447700900002", "447700900003"];
    world.write("customers.csv", super::fixture::CUSTOMERS, &ids.map(adult));
    let rows = ids.map(|it| event(it, "2026-10-02T12:00:00Z", "north-1"));
    world.write("events/2026-10-02.csv", EVENTS, &rows);
    world.ingest().unwrap();
    let lines = "07700 900001\r\n\n+44 7700 900002\r\n07700 900009\r\n";
    let receipts =
        rights::leave_out(&world.instance, lines, Request::Object, &SystemClock).unwrap();
    let held: Vec<bool> = receipts.iter().map(|it| it.held && it.receipt.is_some()).collect();
    assert_eq!((held, counted(&world).len()), (vec![true, true, false], 1));
    let last = receipts.last().unwrap();
    assert!(last.receipt.is_none() && last.periods.is_empty());
    assert!(last.remaining.starts_with("we hold nothing of this number"));
    let status = rights::status(&world.instance, lines).unwrap();
    assert_eq!(status.iter().map(|it| it.held).collect::<Vec<_>>(), [true, true, false]);
    assert!(status.iter().all(|it| it.objected), "also of somebody who may come yet");
    let snapshot = world.snapshot().id;
    rights::leave_out(&world.instance, lines, Request::Object, &SystemClock).unwrap();
    assert_eq!(world.snapshot().id, snapshot, "nobody left: nothing is measured anew");
    assert!(!rights::export(&world.instance, "07700900009").unwrap()[0].held);

    // The number comes; the objection holds.
    world.write("customers.csv", super::fixture::CUSTOMERS, &[adult("447700900009")]);
    assert_eq!(world.ingest().unwrap().sims_excluded["opt_out"], 1);
}

#[test]
fn a_line_that_lost_its_digits_stops_everything_that_was_asked_for() {
    let world = world();
    let lines = format!("{ONE}\n4.477E+11\n");
    let refused = rights::leave_out(&world.instance, &lines, Request::Erase, &SystemClock);
    let text = refused.unwrap_err().to_string();
    assert!(text.contains("[I54]") && text.contains("line 2") && !text.contains("4.477"), "{text}");
    assert_eq!(state(&world, "2026-10"), SubjectState::Counted);
}

#[test]
fn an_objection_holds_for_the_other_numbers_of_the_person_and_for_new_ones() {
    let of_one = |id: &str| adult(id).replace(&format!("{id}-account"), "A1");
    let world = World::with_one_of_each();
    let others = ["test-000003", "test-000004"].map(adult);
    let record = |own: &[&str]| {
        let rows = own.iter().map(|it| of_one(it)).chain(others.clone());
        world.write("customers.csv", super::fixture::CUSTOMERS, &rows.collect::<Vec<_>>());
    };
    record(&[ONE, "test-000002"]);
    assert_eq!(world.ingest().unwrap().people.new, 3);
    rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    // The number that was named is gone, one is left, and one is new.
    record(&["test-000002", "test-000005"]);
    let rows =
        ["test-000002", "test-000003"].map(|it| event(it, "2026-11-03T12:00:00Z", "north-1"));
    world.write("events/2026-11-03.csv", EVENTS, &rows);
    world.tolerate_wrong_rows();
    let report = world.ingest_as("2026-11", None).unwrap();
    assert_eq!((report.people.new, report.sims_excluded["opt_out"]), (2, 2));
}

#[test]
fn a_line_that_is_no_whole_id_is_refused_and_nothing_is_done() {
    let world = world();
    for line in
        ["test-000001,test-000002", "447700 900107 (Mrs Smith)", "44770090010", "subscriber_id"]
    {
        let lines = format!("{ONE}\n{line}");
        let refused = rights::leave_out(&world.instance, &lines, Request::Object, &SystemClock);
        let refused = refused.unwrap_err();
        assert!(refused.code() == "I54" && refused.to_string().contains("number 2"), "{refused}");
        assert_eq!(state(&world, "2026-10"), SubjectState::Counted, "{line}");
    }
}

#[test]
fn a_copy_has_the_months_of_one_holder() {
    // The later month, what its record changes, and the months of the copy.
    let cases: [(&str, (&str, &str), &[&str]); 9] = [
        ("2026-11", ("", ""), &["2026-10", "2026-11"]),
        ("2026-12", ("", ""), &["2026-10", "2026-12"]),
        ("2026-11", ("2020-01-01", "2026-11-01"), &["2026-11"]),
        ("2026-11", ("2020-01-01", "2026-10-20"), &["2026-11"]),
        ("2026-12", ("2020-01-01", "2026-11-28"), &["2026-12"]),
        ("2026-11", ("-account,F", "-other,M"), &["2026-11"]),
        ("2026-11", ("-account,F,1980", "-other,F,1970"), &["2026-11"]),
        // A child has the number now; or the next holder is in no record yet.
        ("2026-11", ("-account,F,1980", "-other,F,2015"), &[]),
        ("2026-11", ("2020-01-01,", "2020-01-01,2026-10-25"), &[]),
    ];
    for (month, (from, to), expected) in cases {
        let world = world();
        let record = [adult(ONE).replace(from, to), adult("test-000002")];
        world.write("customers.csv", super::fixture::CUSTOMERS, &record);
        std::fs::remove_dir_all(world.raw.join("events")).unwrap();
        world.ingest_as(month, None).unwrap();
        let months = |day| {
            let copy = rights::export_on(&world.instance, ONE, day).unwrap().remove(0);
            assert_eq!(
                copy.note.is_some(),
                expected.len() < 2 && (day.is_none() || !expected.is_empty()),
                "{to}"
            );
            copy.periods.into_iter().map(|it| it.0).collect::<Vec<_>>()
        };
        assert_eq!(months(None), expected, "{month} {to}");
        let former = if expected.len() == 2 { expected } else { &["2026-10"] };
        assert_eq!(months(Some(date(2026, 10, 2))), former, "{month} {to}");
    }
}

#[test]
fn an_objection_that_begins_like_a_comment_holds() {
    for end in ["\n", "\r\n"] {
        let world = World::with_one_of_each();
        world.write(
            "customers.csv",
            super::fixture::CUSTOMERS,
            &[ONE, "test-000002", "test-000003"].map(adult),
        );
        world.map("opt_out", "class = ", "csv = { comment = \"#\" }\nclass = ");
        let lines = [
            "\u{feff}# list, of today",
            "ticket,subscriber_id",
            "#7,test-000002",
            "# a \"note",
            "# 8,test-000003",
            "# end",
        ];
        std::fs::write(world.raw.join("opt_out.csv"), lines.join(end)).unwrap();
        assert_eq!(world.ingest().unwrap().sims_excluded["opt_out"], 2);
    }
}
