//! Thirty people are never a group: a feed whose ids change within a month is held.

use std::ops::RangeInclusive;

use error::Result;
use fastrand::Rng;
use ingest::{IngestOptions, IngestReport, Terms, ingest_on_terms};
use vault::Vault;
use vault::clock::SystemClock;

use super::fixture::{
    CELLS, CUSTOMERS, EVENTS, WEB, World, adult, cell, event, milliseconds, postcode, web,
};

const FROM_ROWS: &str = "people = { from = 'rows', adults_only = 'the test' }\n[columns]";

fn with_a_cell() -> World {
    let world = World::new();
    world.write("cells.csv", CELLS, &[cell("c1", 0, "", "")]);
    world
}

fn without_customers() -> World {
    let world = with_a_cell();
    world.map("events", "[columns]", FROM_ROWS);
    world
}

/// A row for each person in each hour of a day of October, made from the person, the hour and a seeded instant in it.
fn hourly(day: u32, people: u32, row: impl Fn(u32, u32, &str) -> String) -> Vec<String> {
    let mut rng = Rng::with_seed(day.into());
    let all = (0..people).flat_map(|person| (0..24).map(move |hour| (person, hour)));
    all.map(|(person, hour)| {
        row(person, hour, &format!("2026-10-{day:02}T{hour:02}:{:02}:07+01:00", rng.u8(..60)))
    })
    .collect()
}

/// Writes days of events; `key` takes the person and the hour of the month.
fn deliver(world: &World, days: RangeInclusive<u32>, people: u32, key: fn(u32, u32) -> u32) {
    for day in days {
        let rows = hourly(day, people, |person, hour, instant| {
            event(&format!("k{}-p{person}", key(person, 24 * day + hour)), instant, "c1")
        });
        world.write(&format!("events/2026-10-{day:02}.csv"), EVENTS, &rows);
    }
}

/// A customer, whose gender, age and home do not depend on the key.
fn customer(key: u32, person: u32) -> String {
    let mut rng = Rng::with_seed(person.into());
    let (gender, born) = (if rng.bool() { "F" } else { "M" }, rng.u32(1950..2000));
    let details = format!("{gender},{born},{}", postcode(rng.usize(..4)));
    adult(&format!("k{key}-p{person}")).replace(&format!("F,1980,{}", postcode(0)), &details)
}

#[track_caller]
fn assert_held(outcome: Result<IngestReport>, evidence: &str) {
    let error = outcome.map(|report| report.warnings).unwrap_err();
    let text = error.to_string();
    assert!(error.code() == "I33" && text.contains("do not come back"), "{text}");
    assert!(text.contains(evidence) && text.contains("--accept-changes"), "{text}");
}

#[test]
fn changing_keys_are_held_at_once_and_in_a_plan() {
    let keys: [fn(u32, u32) -> u32; 4] = [
        |_, hour| hour / 4,
        |_, hour| (hour - 1) / 24,
        |_, hour| hour / 72,
        |person, hour| person % 2 * (hour / 24),
    ];
    for key in keys {
        let world = without_customers();
        deliver(&world, 1..=4, 30, key);
        assert!(world.plan().unwrap().refused.unwrap().contains("do not come back"));
        assert_held(world.ingest(), "events: ");
        assert!(Vault::open(&world.instance).unwrap().periods().unwrap().is_empty());
    }
}

#[test]
fn a_held_day_loses_nothing_and_its_objections_apply() {
    let world = without_customers();
    deliver(&world, 5..=6, 30, |_, _| 0);
    world.ingest().unwrap();
    deliver(&world, 2..=2, 30, |_, _| 1);
    world.write("opt_out.csv", "subscriber_id", &["k0-p7".to_owned()]);
    assert_held(world.ingest(), "on 2026-10-05");
    let held = world.snapshot();
    assert_eq!((held.persons, held.excluded.len(), held.presence.len()), (30, 1, 2));

    deliver(&world, 2..=2, 30, |_, _| 0);
    let mended = world.ingest().unwrap();
    assert_eq!((mended.people.total, mended.rows["events"].kept), (30, 29 * 24));
}

#[test]
fn an_accepted_turnover_is_recorded_and_covers_no_later_one() {
    let world = without_customers();
    deliver(&world, 1..=2, 30, |_, hour| hour / 24);
    let terms = Terms { accepted: Some("another panel"), ..IngestOptions::default().into() };
    let sources = [world.raw.clone()];
    ingest_on_terms(&world.instance, &sources, terms, &SystemClock, &mut |_| (), &mut |_| Ok(()))
        .unwrap();
    let vault = Vault::open(&world.instance).unwrap();
    assert_eq!(vault.manifest().lists["2026-10"].accepted[0].reason, "another panel");

    deliver(&world, 3..=10, 30, |_, _| 2);
    assert_eq!(world.ingest().unwrap().people.total, 60);
    deliver(&world, 11..=11, 30, |_, _| 3);
    assert_held(world.ingest(), "on 2026-10-11");
    world.map("events", "[columns]", "ids_are_people = 'the publisher'\n[columns]");
    assert!(world.ingest().unwrap().warnings.concat().contains("as people by the publisher"));
}

#[test]
fn web_records_are_held_with_the_customers_who_are_hashed_anew() {
    let world = World::new();
    let mut customers = Vec::new();
    for day in 1..=2 {
        customers.extend((0..30).map(|person| customer(day, person)));
        let rows = hourly(day, 30, |person, _, instant| {
            web(&format!("k{day}-p{person}"), instant, "www.bbc.co.uk", 60)
        });
        world.write(&format!("web/2026-10-0{day}.csv"), WEB, &rows);
    }
    world.write("customers.csv", CUSTOMERS, &customers);
    assert_held(world.ingest(), "web: ");
}

#[test]
fn visitors_are_judged_by_themselves() {
    let load = |key: fn(u32, u32) -> u32| {
        let world = without_customers();
        let keeps = "keep_visitors = true\nhome_mcc = [234]\n[columns]\nmcc = 'mcc'";
        world.map("events", "[columns]", keeps);
        for day in 1..=4 {
            let rows = hourly(day, 90, |person, hour, instant| {
                let (key, mcc) =
                    if person < 30 { (key(person, 24 * day + hour), 208) } else { (0, 234) };
                format!("{},{mcc}", event(&format!("k{key}-p{person}"), instant, "c1"))
            });
            world.write(&format!("events/2026-10-0{day}.csv"), &format!("{EVENTS},mcc"), &rows);
        }
        world.ingest()
    };
    assert_held(load(|_, hour| (hour - 1) / 24), "visitors from abroad");
    // Each of 30 beds gets another guest every second day.
    assert_eq!(load(|bed, hour| (hour / 24 + bed).div_ceil(2)).unwrap().people.total, 60);
}

#[test]
fn a_list_of_the_same_customers_under_other_ids_is_held_and_one_of_others_is_not() {
    let second_list = |row: fn(u32) -> String| {
        let world = World::new();
        let first: Vec<String> = (0..400).map(|person| customer(0, person)).collect();
        world.write("customers.csv", CUSTOMERS, &first);
        world.ingest().unwrap();
        world.write("customers.csv", CUSTOMERS, &(0..400).map(row).collect::<Vec<_>>());
        world.ingest()
    };
    assert_held(second_list(|person| customer(1, person + 8)), "lacks 400 known");
    assert_held(second_list(|person| customer(u32::from(person < 80), person)), "lacks 80 known");
    assert_eq!(second_list(|person| customer(0, person + 400)).unwrap().people.total, 800);
    assert_eq!(second_list(|person| customer(0, person + 80)).unwrap().people.total, 480);
}

#[test]
fn a_sample_of_a_large_feed_has_the_ids_of_every_night() {
    // More people than the sample; in the long run, two row groups.
    let (world, people) = (without_customers(), testkit::cases(17_000, 140_000));
    let night = |day: u32, key: u32| {
        let noon = milliseconds(&format!("2026-10-0{day}T12:00:07Z"));
        let row = |person| format!("k{key}-p{person},{noon},data_start,c1,,1000");
        let rows: Vec<String> = (0..people).map(row).collect();
        world.write(&format!("events/2026-10-0{day}.csv"), EVENTS, &rows);
        world.ingest()
    };
    night(1, 0).unwrap();
    assert_held(night(2, 1), "on 2026-10-02");
    assert_eq!(night(2, 0).unwrap().people.total, people);
}
