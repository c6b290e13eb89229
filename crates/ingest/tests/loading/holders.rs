//! A copy never has the rows of another holder of the number, however alike the two are.

use std::fs;

use ingest::rights;
use vault::Vault;

use super::fixture::{CUSTOMERS, EVENTS, World, event, postcode};

const NUMBER: &str = "test-000001";
const SECOND: &str = "test-000002";

/// A contract of a woman of 1980, always at the same address.
fn row(number: &str, account: &str, start: &str) -> String {
    format!("{number},{account},F,1980,{},consumer,{start},,true,false,true,phone", postcode(0))
}

/// Loads each day with its customer record, and with an event of each number in it.
fn world(days: &[(&str, &[String])]) -> World {
    let world = World::with_one_of_each();
    for (day, record) in days {
        load(&world, day, record);
    }
    world
}

fn load(world: &World, day: &str, record: &[String]) {
    drop(fs::remove_dir_all(world.raw.join("events")));
    world.write("customers.csv", CUSTOMERS, record);
    let at = format!("{day}T12:00:00Z");
    let events: Vec<_> =
        record.iter().map(|it| event(&it[..NUMBER.len()], &at, "north-1")).collect();
    world.write(&format!("events/{day}.csv"), EVENTS, &events);
    world.ingest_as(&day[..7], Some(day)).unwrap();
}

/// The days that a copy names anywhere, and its note; `since` and `on` may be empty.
fn copy(
    world: &World,
    number: &str,
    (since, on): (&str, &str),
) -> (Vec<&'static str>, &'static str) {
    let copy = rights::export_since(&world.instance, number, since.parse().ok(), on.parse().ok());
    let copy = copy.unwrap().remove(0);
    let text = serde_json::to_string(&copy).unwrap();
    (DAYS.into_iter().filter(|it| text.contains(it)).collect(), copy.note.unwrap_or_default())
}

const DAYS: [&str; 4] = ["2026-10-02", "2026-10-20", "2026-11-02", "2026-11-20"];
const NOW: (&str, &str) = ("", "");

#[test]
fn months_are_joined_only_by_an_account_or_the_date_of_a_contract() {
    let user = |account, start| row(NUMBER, account, start).replace(",,true,", ",,false,");
    // October's record, November's, and whether they show one holder.
    for (before, after, is_same) in [
        (row(NUMBER, "A1", ""), row(NUMBER, "A1", ""), true),
        (row(NUMBER, "A1", ""), row(NUMBER, "B2", ""), false),
        (row(NUMBER, "A1", "2020-01-01"), row(NUMBER, "B2", "2020-01-01"), false),
        (row(NUMBER, "", "2020-01-01"), row(NUMBER, "", "2020-01-01"), true),
        (row(NUMBER, "", "2020-01-01"), row(NUMBER, "", "2021-05-05"), false),
        (row(NUMBER, "", "1900-01-01"), row(NUMBER, "", "1900-01-01"), false),
        (row(NUMBER, "", ""), row(NUMBER, "", ""), false),
        (row(NUMBER, NUMBER, ""), row(NUMBER, NUMBER, ""), false),
        (user("A1", ""), user("A1", ""), false),
        (user("A1", "2020-01-01"), user("A1", "2020-01-01"), true),
    ] {
        let told = format!("{before} {after}");
        let world = world(&[(DAYS[0], &[before]), (DAYS[2], &[after])]);
        for (asked, own) in [(NOW, DAYS[2]), (("", DAYS[0]), DAYS[0])] {
            let (days, note) = copy(&world, NUMBER, asked);
            assert_eq!(days, if is_same { vec![DAYS[0], DAYS[2]] } else { vec![own] }, "{told}");
            assert_eq!(note.contains("--since"), !is_same, "{told}");
        }
    }
}

#[test]
fn without_an_account_or_a_date_a_copy_has_the_days_that_the_operator_names() {
    let record = [row(NUMBER, "", "")];
    let world = world(&DAYS.map(|it| (it, &record[..])));
    assert_eq!(copy(&world, NUMBER, NOW).0, DAYS[3..]);
    assert_eq!(copy(&world, NUMBER, ("2026-10-10", "")).0, DAYS[1..]);
    assert_eq!(copy(&world, NUMBER, ("2026-10-10", "2026-11-05")).0, DAYS[1..3]);
    assert_eq!(copy(&world, NUMBER, ("2019-01-01", "")), (DAYS.to_vec(), ""));
    let [since, on] = [DAYS[1], DAYS[0]].map(|it| it.parse().ok());
    assert_eq!(rights::export_since(&world.instance, NUMBER, since, on).unwrap_err().code(), "I01");
    let former = rights::export_on(&world.instance, NUMBER, on).unwrap().remove(0);
    assert!(former.periods[0].1.sealed.people.is_empty(), "the address may be the next holder's");
}

#[test]
fn the_operators_word_does_not_overrule_another_account() {
    let world = world(&[(DAYS[0], &[row(NUMBER, "A1", "")]), (DAYS[2], &[row(NUMBER, "B2", "")])]);
    assert_eq!(copy(&world, NUMBER, ("2019-01-01", "")).0, [DAYS[2]]);
}

#[test]
fn two_holders_who_became_one_person_get_nothing_of_that_month_by_any_number() {
    let first = [row(NUMBER, "A1", ""), row(SECOND, "A1", "")];
    let ended = row(NUMBER, "", "2020-01-01").replace(",,true,", ",2026-10-10,true,");
    let other_birth = row(NUMBER, "", "").replace("1980", "1979");
    let worlds = [
        world(&[(DAYS[0], &first), (DAYS[1], &[row(NUMBER, "B2", "")])]),
        world(&[(DAYS[0], &[first[0].clone(), first[1].clone(), row(NUMBER, "B2", "")])]),
        world(&[(DAYS[0], &[ended, row(NUMBER, "", "2026-10-15")])]),
        world(&[(DAYS[0], &[row(NUMBER, "", "")]), (DAYS[1], &[other_birth])]),
    ];
    for (at, world) in worlds.iter().enumerate() {
        for number in &[NUMBER, SECOND][..if at < 2 { 2 } else { 1 }] {
            for asked in [NOW, ("", DAYS[0]), ("2019-01-01", "")] {
                let (days, note) = copy(world, number, asked);
                assert!(days.is_empty() && note.contains("cannot be told apart"), "{at} {days:?}");
            }
        }
    }
    load(&worlds[0], DAYS[2], &[row(NUMBER, "B2", "")]);
    assert_eq!(copy(&worlds[0], NUMBER, NOW).0, [DAYS[2]]);
}

#[test]
fn days_that_were_loaded_before_the_record_named_the_next_holder_go_to_neither() {
    let first = [row(NUMBER, "A1", "2020-01-01")];
    let next = [row(NUMBER, "B2", "2026-10-15")];
    let world = world(&[(DAYS[0], &first), (DAYS[1], &first), ("2026-10-21", &next)]);
    assert_eq!(copy(&world, NUMBER, ("", DAYS[0])).0, [DAYS[0]]);
    assert!(copy(&world, NUMBER, NOW).0.is_empty());
}

#[test]
fn a_month_of_an_earlier_version_is_whole_only_for_one_account_with_one_number() {
    let own = row("test-000003", "C3", "");
    let (first, next) = ([row(NUMBER, "A1", ""), own.clone()], [row(NUMBER, "B2", ""), own]);
    let world = world(&[(DAYS[0], &first), (DAYS[2], &first), (DAYS[3], &next)]);
    let mut manifest = Vault::open(&world.instance).unwrap().manifest().clone();
    manifest.periods.values_mut().for_each(|it| it.holders.clear());
    manifest.replace(&world.instance.vault_dir()).unwrap();
    assert_eq!(copy(&world, NUMBER, NOW).0, DAYS[3..]);
    assert_eq!(copy(&world, "test-000003", NOW).0, DAYS[2..]);
    assert_eq!(copy(&world, "test-000003", ("2019-01-01", "")).0, [DAYS[0], DAYS[2], DAYS[3]]);
}

#[test]
fn the_stored_marks_of_one_person_differ_from_month_to_month() {
    let record = [row(NUMBER, "A1", "")];
    let files = world(&[(DAYS[0], &record), (DAYS[2], &record)]).vault_files();
    let [one, other] = ["2026-10", "2026-11"]
        .map(|it| &files[&std::path::Path::new(it).join("holders-0.parquet.enc")]);
    assert_ne!(one, other);
}
