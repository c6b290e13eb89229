//! Nobody is loaded with an outdated source of objections.

use std::fs::{self, File};
use std::time::{Duration, SystemTime};

use error::Result;
use ingest::rights::{self, Request, SubjectState};
use ingest::{IngestOptions, Share, ingest};
use jiff::Timestamp;
use vault::clock::{Clock, SystemClock};

use super::fixture::{CUSTOMERS, EVENTS, World, adult, event};

const FEED: &str = "class = \"opt_out\"\nfiles = [\"objections.csv\"]\nlawful_basis = \
                    \"legal_obligation\"\ndocument = \"d\"\n\n[columns]\nsubscriber_id = \"id\"\n";

/// The clock of the machine, some hours later.
struct Later(i64);

impl Clock for Later {
    fn now(&self) -> Timestamp {
        SystemClock.now() + jiff::SignedDuration::from_hours(self.0)
    }
}

fn load(world: &World, hours: i64) -> Result<()> {
    let sources = std::slice::from_ref(&world.raw);
    let options = IngestOptions::default();
    ingest(&world.instance, sources, &options, &Later(hours), &mut |_| ()).map(drop)
}

fn world() -> World {
    let world = World::with_one_of_each();
    world.write(
        "events/2026-10-02.csv",
        EVENTS,
        &[event("test-000001", "2026-10-02T12:00:00Z", "north-1")],
    );
    world
}

#[test]
fn rows_are_refused_when_the_word_about_objections_is_more_than_a_day_old() {
    let world = world();
    let refused = load(&world, 25).unwrap_err();
    assert_eq!(refused.code(), "I51");
    assert!(refused.to_string().contains("25 hours old"), "{refused}");
    assert!(world.vault_files().is_empty());
    load(&world, 23).unwrap();
    assert_eq!(world.presence().len(), 1);
}

#[test]
fn an_empty_list_of_objections_is_a_fresh_word() {
    let world = world();
    fs::write(world.instance.mapping_dir().join("objections.toml"), FEED).unwrap();
    let seconds = u64::try_from(Later(-30).now().as_second()).unwrap();
    let age = SystemTime::UNIX_EPOCH + Duration::from_secs(seconds);
    let customers = File::options().write(true).open(world.raw.join("customers.csv")).unwrap();
    customers.set_modified(age).unwrap();
    assert_eq!(load(&world, 0).unwrap_err().code(), "I51");
    fs::write(world.raw.join("objections.csv"), "id\n").unwrap();
    load(&world, 0).unwrap();
    // The next day's rows need the next day's objections.
    world.write(
        "events/2026-10-03.csv",
        EVENTS,
        &[event("test-000001", "2026-10-03T12:00:00Z", "north-1")],
    );
    assert_eq!(load(&world, 25).unwrap_err().code(), "I51");
    load(&world, 0).unwrap();
    assert_eq!(world.presence().len(), 2);
}

/// A customer record of some numbers, and a list of objections as text.
fn listed(numbers: &[u64], list: &str) -> World {
    let world = World::new();
    let customers: Vec<String> = numbers.iter().map(|it| adult(&it.to_string())).collect();
    world.write("customers.csv", CUSTOMERS, &customers);
    fs::write(world.raw.join("opt_out.csv"), format!("subscriber_id\n{list}\n")).unwrap();
    world
}

const NUMBERS: [u64; 2] = [447_700_900_001, 447_700_900_002];

#[test]
fn an_objection_finds_its_customer_however_the_list_writes_it() {
    for written in [
        "447700900001",
        "+447700900001",
        "447700900001 ",
        "\u{a0}447700900001",
        "'447700900001",
        "\"=\"\"447700900001\"\"\"",
        "447700900001.0",
        "00447700900001",
        "07700 900001",
        "7700900001",
        "+44 (0)7700-900-001",
        "(+44) 7700 900001",
        "(+44)(0)7700 900001",
        "(0044) 7700 900001",
        "4477 0090 0001",
    ] {
        let world = listed(&NUMBERS, written);
        let report = world.ingest().unwrap();
        assert_eq!(report.sims_excluded["opt_out"], 1, "{written}");
        assert_eq!(report.objections_known, Some(Share { part: 1, of: 1 }), "{written}");
        assert_eq!(report.people.new, 1, "{written}");
    }
}

/// One person with a phone, and another number that nobody is counted by.
fn with_another(number: &str, role: &str, list: &str) -> World {
    let world = listed(&[447_700_900_003], list);
    let of_a1 = |id: &str| adult(id).replace(&format!("{id}-account"), "A1");
    let other = of_a1(number).replace(",phone", &format!(",{role}"));
    let rows = [of_a1("447700900001"), other, adult("447700900003")];
    world.write("customers.csv", CUSTOMERS, &rows);
    world
}

#[test]
fn whoever_objects_with_the_number_of_a_machine_is_left_out_with_his_phone() {
    for role in ["m2m", "business", "other", "tablet"] {
        let world = with_another("447700900002", role, "447700900002");
        assert_eq!(world.ingest().unwrap().people.new, 1, "{role}");
        // The list comes when the person is there already, and the next record does not bring him back.
        let world = with_another("447700900002", role, "");
        let counted = || {
            let status = rights::status(&world.instance, "447700900001").unwrap();
            status[0].periods[0].1 == SubjectState::Counted
        };
        assert_eq!(world.ingest().unwrap().people.new, 2, "{role}");
        assert!(counted());
        rights::leave_out(&world.instance, "447700900002", Request::Object, &SystemClock).unwrap();
        assert!(!counted(), "{role}");
        let again =
            [adult("447700900001").replace("447700900001-account", "A1").replace(",F,", ",M,")];
        world.write("customers.csv", CUSTOMERS, &again);
        world.ingest().unwrap();
        assert!(!counted(), "{role}");
    }
}

#[test]
fn an_account_is_one_however_many_noughts_are_before_it() {
    let world = with_another("447700900002", "tablet", "447700900002");
    let text = fs::read_to_string(world.raw.join("customers.csv")).unwrap();
    let text = text.replacen(",A1,", ",0005000000,", 1).replacen(",A1,", ",5000000,", 1);
    fs::write(world.raw.join("customers.csv"), text).unwrap();
    assert_eq!(world.ingest().unwrap().people.new, 1);
}

#[test]
fn a_list_may_say_who_does_not_object_any_more() {
    let world = listed(&NUMBERS, "");
    let rows = ["447700900001,OPT_OUT", "447700900002,OPT_IN"].map(str::to_owned);
    world.write("opt_out.csv", "subscriber_id,status", &rows);
    let words = "values = { opt_out = { true = [\"OPT_OUT\"], false = [\"OPT_IN\"] } }\n\n[columns]\nopt_out = \"status\"";
    world.map("opt_out", "[columns]", words);
    let report = world.ingest().unwrap();
    assert_eq!((report.people.new, report.rows["opt_out"].dropped["no_objection"]), (1, 1));
}

#[test]
fn a_list_that_finds_nobody_refuses_its_batch_and_says_so() {
    let world = listed(&NUMBERS, "4477009000X1");
    let planned = world.plan().unwrap();
    assert_eq!(planned.objections_known, Some(Share { part: 0, of: 1 }));
    assert!(planned.refused.unwrap().contains("[I59]"));
    let refused = world.ingest().unwrap_err();
    let text = refused.to_string();
    assert!(refused.code() == "I59" && text.contains("known: 0 of 1"), "{text}");
    assert!(text.contains("opt_out.csv") && !text.contains("4477"), "{text}");
    assert!(world.vault_files().is_empty());
    // Half of a list may have left long ago, and more where the configuration says so.
    listed(&NUMBERS, "447700900001\n447700900099").ingest().unwrap();
    let mut world = listed(&NUMBERS, "gone-for-long-1\ngone-for-long-2");
    world.instance.config.unknown_objections_max = 1.0;
    let report = world.ingest().unwrap();
    assert_eq!(report.objections_known, Some(Share { part: 0, of: 2 }));
    let page = world.instance.reports_dir().join(format!("ingest-{}.html", report.batch));
    assert!(fs::read_to_string(page).unwrap().contains("match a customer<td class=n>0 of 2"));
}

#[test]
fn rounded_numbers_on_a_list_are_refused_and_never_stored() {
    for list in ["4.477E+11", "447701000000\n447701000000\n447701000000"] {
        let refused = listed(&NUMBERS, list).ingest().unwrap_err();
        assert!(refused.code() == "I41" && refused.to_string().contains("rounded_id"), "{refused}");
    }
}

#[test]
fn a_list_that_comes_before_any_customer_is_held_against_the_first_ones() {
    for (list, found) in [("447700900001", true), ("somebody-else", false)] {
        let world = listed(&NUMBERS, list);
        let customers = world.raw.join("customers.csv");
        let away = world.instance.root.join("customers.csv");
        fs::rename(&customers, &away).unwrap();
        assert_eq!(world.ingest().unwrap().objections_known, None, "nobody can tell yet");
        fs::rename(&away, &customers).unwrap();
        match world.ingest() {
            Ok(report) => assert!(found && report.sims_excluded["opt_out"] == 1, "{list}"),
            Err(refused) => assert!(!found && refused.code() == "I59", "{list}: {refused}"),
        }
    }
}

#[test]
fn an_objection_of_nobody_yet_holds_when_the_number_comes() {
    let world = listed(&NUMBERS[..1], "447700900001\n447700900002");
    world.write("customers.csv", CUSTOMERS, &[adult("447700900001"), adult("447700900003")]);
    world.ingest().unwrap();
    let later = [adult("447700900002"), adult("447700900003")];
    world.write("customers.csv", CUSTOMERS, &later);
    let report = world.ingest().unwrap();
    assert_eq!((report.people.new, report.sims_excluded["opt_out"]), (0, 1));
}

#[test]
fn a_list_of_changes_does_not_bring_objectors_back_with_a_new_month() {
    let list = |ids: &[u64]| ids.iter().map(u64::to_string).collect::<Vec<_>>().join("\n");
    let numbers: Vec<u64> = (1..=4).map(|it| 447_700_900_000 + it).collect();
    let world = listed(&numbers, &list(&numbers[..3]));
    assert_eq!(world.ingest_as("2026-10", None).unwrap().objections_known.unwrap().part, 3);
    let deliver = |ids: &[u64]| {
        fs::write(world.raw.join("opt_out.csv"), format!("subscriber_id\n{}\n", list(ids)))
            .unwrap();
        world.ingest_as("2026-11", None)
    };
    // A list that was cut off after its header is refused too.
    let error = deliver(&[]).unwrap_err();
    assert!(error.code() == "I59" && error.to_string().contains("has 0 ids"), "{error}");
    let error = deliver(&numbers[3..]).unwrap_err();
    assert!(error.code() == "I59" && error.to_string().contains("has 1 ids"), "{error}");
    assert_eq!(deliver(&numbers[1..]).unwrap().objections_known.unwrap().part, 3);
}

#[test]
fn a_month_without_a_list_is_refused_where_the_month_before_had_one() {
    let mut world = World::with_one_of_each();
    fs::write(world.raw.join("opt_out.csv"), "subscriber_id\n").unwrap();
    world.ingest().unwrap();
    fs::remove_file(world.raw.join("opt_out.csv")).unwrap();
    let rows = [event("test-000001", "2026-11-03T12:00:00Z", "north-1")];
    world.write("events/2026-11-03.csv", EVENTS, &rows);
    world.tolerate_wrong_rows();
    let refused = world.ingest_as("2026-11", None).unwrap_err();
    assert!(refused.code() == "I59" && refused.to_string().contains("no list"), "{refused}");
    world.instance.config.objections_kept_min = 0.0;
    world.ingest_as("2026-11", None).unwrap();
}

#[test]
fn whoever_is_in_no_record_is_told_and_one_who_is_written_otherwise_there_is_refused() {
    let of = |id: &str, list: &str| {
        let world = World::new();
        world.write("customers.csv", CUSTOMERS, &[adult(id), adult("C-7"), adult("C-8")]);
        fs::write(world.raw.join("opt_out.csv"), format!("subscriber_id\nC-7\n{list}\n")).unwrap();
        world.ingest()
    };
    for (id, list) in [("00128", "128"), ("128", "000128"), ("ab-12", "AB-12")] {
        let refused = of(id, list).unwrap_err();
        assert!(refused.code() == "I59" && refused.to_string().contains("rows 2"), "{refused}");
    }
    let told = of("00128", "129").unwrap().warnings;
    assert!(
        told.iter().any(|it| it.starts_with("1 of 2 entries in the list") && it.contains("rows 2")),
        "{told:?}"
    );
    // An object or a list of JSON is not an id.
    let refused = of("C-9", "\"{\"\"id\"\":\"\"C-9\"\"}\"").unwrap_err();
    assert!(refused.to_string().contains("unreadable_value"), "{refused}");
}

#[test]
fn a_list_without_line_ends_is_none() {
    let world = listed(&NUMBERS, "");
    let line = "subscriber_id,asked\u{1e}447700900001,2026-03-15\u{1e}447700900002,2026-03-16\n";
    fs::write(world.raw.join("opt_out.csv"), line).unwrap();
    let refused = world.ingest().unwrap_err();
    assert!(refused.code() == "I33" && refused.to_string().contains("long numbers"), "{refused}");
}

#[test]
fn an_account_is_one_however_its_letters_and_points_are_written() {
    let world = with_another("447700900002", "tablet", "447700900002");
    let text = fs::read_to_string(world.raw.join("customers.csv")).unwrap();
    let text = text.replacen(",A1,", ",16.327.485-K,", 1).replacen(",A1,", ",16327485-k,", 1);
    fs::write(world.raw.join("customers.csv"), text).unwrap();
    assert_eq!(world.ingest().unwrap().people.new, 1);
}

/// Partners can read the metrics, so that an exact share would reveal each objection.
#[test]
fn the_match_rate_of_the_metrics_is_in_tenths_and_of_fifty_or_more() {
    let customers: Vec<u64> = (1..=100).map(|it| 447_700_900_000 + it).collect();
    let rate = |known: usize, unknown: u64| {
        let ids =
            customers[..known].iter().copied().chain((0..unknown).map(|it| 447_700_900_500 + it));
        let world =
            listed(&customers, &ids.map(|it| it.to_string()).collect::<Vec<_>>().join("\n"));
        world.ingest_as("2026-10", None).unwrap();
        vault::Vault::open(&world.instance).unwrap().objections_known().to_string()
    };
    assert_eq!([rate(48, 12), rate(49, 12), rate(8, 2)], ["0.8", "0.8", "1"]);
}

fn state(world: &World, number: u64) -> SubjectState {
    rights::status(&world.instance, &number.to_string()).unwrap()[0].periods[0].1
}

#[test]
fn an_objection_holds_whatever_else_is_wrong_with_its_row() {
    let [first, second] =
        NUMBERS.map(|it| adult(&it.to_string()).replace(&format!("{it}-account"), "shared"));
    let other = adult("447700900003");
    for (right, wrong) in [("2020-01-01", "2020-02-30"), (",F,", ",?,"), ("1980", "2031")] {
        for (is_loaded, is_listed) in [(false, false), (false, true), (true, false), (true, true)] {
            let world = World::new();
            world.tolerate_wrong_rows();
            if is_loaded {
                world.write("customers.csv", CUSTOMERS, &[first.clone(), other.clone()]);
                world.ingest_as("2026-10", None).unwrap();
            }
            let mut second = second.replace(right, wrong);
            if is_listed {
                world.write("opt_out.csv", "subscriber_id", &[NUMBERS[1].to_string()]);
            } else {
                second = second.replace("true,false", "true,true");
            }
            world.write("customers.csv", CUSTOMERS, &[first.clone(), second, other.clone()]);
            world.ingest_as("2026-10", None).unwrap();
            assert_eq!(
                NUMBERS.map(|it| state(&world, it)),
                [SubjectState::LeftOut; 2],
                "{wrong} {is_loaded} {is_listed}"
            );
            assert_eq!(state(&world, 447_700_900_003), SubjectState::Counted);
        }
    }
}

#[test]
fn a_flag_that_is_named_for_the_opposite_needs_its_values() {
    let world = listed(&NUMBERS, "");
    world.write(
        "opt_out.csv",
        "subscriber_id,opt_in",
        &[format!("{},Y", NUMBERS[0]), format!("{},N", NUMBERS[1])],
    );
    world.map("opt_out", "[columns]", "[columns]\nopt_out = \"opt_in\"");
    assert!(world.ingest().unwrap_err().to_string().contains("suggests the opposite of opt_out"));
    world.map(
        "opt_out",
        "[columns]",
        "values.opt_out = { true = [\"N\"], false = [\"Y\"] }\n[columns]",
    );
    world.ingest().unwrap();
    assert_eq!(NUMBERS.map(|it| state(&world, it)), [SubjectState::Counted, SubjectState::LeftOut]);
}

#[test]
fn a_request_with_text_around_the_number_is_refused() {
    let world = listed(&NUMBERS, "");
    world.ingest().unwrap();
    for line in ["447700900001F", "sip:+447700900001@ims.example", "msisdn=07700900001"] {
        let refused = rights::leave_out(&world.instance, line, Request::Object, &SystemClock);
        assert_eq!(refused.unwrap_err().code(), "I54", "{line}");
    }
}

#[test]
fn lines_whose_objection_cannot_be_read_are_said() {
    let world = World::new();
    world.tolerate_wrong_rows();
    let [first, second] = NUMBERS.map(|it| adult(&it.to_string()));
    world.write(
        "customers.csv",
        CUSTOMERS,
        &[adult("447700900003"), first + ",x", second.replace("true,false", "true,?")],
    );
    let warnings = world.ingest().unwrap().warnings.concat();
    assert!(warnings.contains("2 lines may contain an objection"), "{warnings}");
}
