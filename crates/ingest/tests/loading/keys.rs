//! Keys of periods: made once, destroyed for good.

use std::fs;

use jiff::civil::date;
use vault::keys::Today;
use vault::keys::life::{Early, KeyState, destroy, list, rotate};

use super::fixture::{CUSTOMERS, EVENTS, World, adult, event};

const WITHIN: Today = Today::said(date(2026, 11, 7));
const AFTER: Today = Today::said(date(2026, 11, 8));

fn october() -> publication::Period {
    "2026-10".parse().unwrap()
}

#[test]
fn a_key_lives_through_its_late_rows_and_not_longer() {
    let world = World::with_one_of_each();
    world.ingest().unwrap();
    let refused = destroy(&world.instance, october(), WITHIN, Early::Refused).unwrap_err();
    assert_eq!(refused.code(), "P07");
    assert!(refused.to_string().contains("until 2026-11-07"), "{refused}");
    assert_eq!(list(&world.instance).unwrap()[0].state, KeyState::Live);
    destroy(&world.instance, october(), AFTER, Early::Refused).unwrap();
    let keys = list(&world.instance).unwrap();
    assert_eq!(keys.len(), 1);
    assert_eq!(
        (keys[0].state, keys[0].destroyed_on.as_deref()),
        (KeyState::Destroyed, Some("2026-11-08"))
    );
    assert!(!world.instance.keys_dir().unwrap().join("pseudonym-2026-10.key").exists());
    // Once more changes nothing.
    destroy(&world.instance, october(), Today::said(date(2026, 12, 1)), Early::Refused).unwrap();
    assert_eq!(list(&world.instance).unwrap(), keys);
}

#[test]
fn no_second_key_is_made_for_a_period_so_nobody_is_two() {
    let world = World::with_one_of_each();
    world.ingest().unwrap();
    let before = world.vault_files();
    destroy(&world.instance, october(), WITHIN, Early::Allowed).unwrap();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000002")]);
    world.write("events/1.csv", EVENTS, &[event("test-000001", "2026-10-02T12:00:00Z", "north-1")]);
    let refused = world.ingest().unwrap_err();
    assert_eq!(refused.code(), "I48");
    assert!(refused.to_string().contains("destroyed on 2026-11-07"), "{refused}");
    assert_eq!(world.vault_files(), before);
}

#[test]
fn a_crash_between_tombstone_and_key_is_finished_by_the_next_attempt() {
    let world = World::with_one_of_each();
    world.ingest().unwrap();
    let folder = world.instance.keys_dir().unwrap();
    fs::write(folder.join("pseudonym-2026-10.destroyed"), "2026-11-08\n").unwrap();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000002")]);
    assert_eq!(world.ingest().unwrap_err().code(), "I48");
    destroy(&world.instance, october(), AFTER, Early::Refused).unwrap();
    assert!(!folder.join("pseudonym-2026-10.key").exists());
}

#[test]
fn rotating_keeps_a_key_for_as_long_as_its_people_can_object() {
    let world = World::with_one_of_each();
    world.ingest().unwrap();
    let early = rotate(&world.instance, WITHIN).unwrap();
    assert_eq!((early.made.as_deref(), early.destroyed.len()), (Some("2026-11"), 0));
    // 92 days after the end of October.
    assert!(rotate(&world.instance, Today::said(date(2027, 1, 31))).unwrap().destroyed.is_empty());
    let over = Today::said(date(2027, 2, 1));
    assert_eq!(rotate(&world.instance, over).unwrap().destroyed, ["2026-10"]);
    assert_eq!(rotate(&world.instance, over).unwrap(), vault::keys::life::Rotation::default());
    let unknown = destroy(&world.instance, "2020-01".parse().unwrap(), AFTER, Early::Allowed);
    assert_eq!(unknown.unwrap_err().code(), "I48");
}

#[test]
fn a_folder_without_its_keys_takes_nobody_a_second_time() {
    let mut world = World::with_one_of_each();
    let report = world.ingest().unwrap();
    let keys = world.instance.config.keys_dir.clone();
    // The folder is moved, or the user has another home.
    world.instance.config.keys_dir = keys.with_file_name("other-keys");
    let again = |world: &World| {
        world.write("customers.csv", CUSTOMERS, &[adult("test-000002")]);
        world.ingest().unwrap_err()
    };
    let told = again(&world).to_string();
    assert!(told.contains("F19") && told.contains("keys_dir"), "{told}");
    assert!(vault::keys::check(&world.instance).is_err());
    // A key that another instance left there is not accepted either.
    let other = World::with_one_of_each();
    other.ingest().unwrap();
    world.instance.config.keys_dir.clone_from(&other.instance.config.keys_dir);
    assert_eq!(again(&world).code(), "F19");
    world.instance.config.keys_dir = keys;
    vault::keys::check(&world.instance).unwrap();
    assert_eq!(world.ingest().unwrap().people.total, report.people.total + 1);
}
