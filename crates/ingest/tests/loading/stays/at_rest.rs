//! Stays are encrypted, and end with their key.

use std::fs;
use std::path::PathBuf;

use ingest::retention::{self, Mode};
use ingest::rights::{self, Request};
use vault::clock::SystemClock;
use vault::keys::Today;
use vault::keys::life::{self, Early};
use vault::{Vault, table};

use super::{CUSTOMERS, DAY, ONE, STAYS, World, adult, events, stays, world, write_day};

fn loaded() -> (World, PathBuf) {
    let world = world();
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    let key = world.instance.config.keys_dir.join("stays-2026-10.key");
    (world, key)
}

fn today(day: &str) -> Today {
    Today::said(day.parse().unwrap())
}

#[test]
fn a_file_of_stays_shows_nothing_without_its_key_even_after_an_erasure() {
    let world = world();
    world.write("customers.csv", CUSTOMERS, &[adult(ONE), adult("test-000003")]);
    write_day(&world, 2, &[events(ONE, 2, DAY), events("test-000003", 2, DAY)].concat());
    world.ingest().unwrap();
    let check = || {
        let path = world.snapshot().stays.days[0].1.clone();
        let bytes = fs::read(&path).unwrap();
        assert!(!bytes.windows(4).any(|it| it == b"PAR1" || it == b"mast"));
        assert_eq!(table::row_count(&path).unwrap_err().code(), "F10");
        path
    };
    let before = check();
    rights::leave_out(&world.instance, "test-000003", Request::Erase, &SystemClock).unwrap();
    assert_ne!(check(), before);
    assert_eq!(stays(&world), STAYS);
}

#[test]
fn a_lost_or_replaced_key_is_a_fault_and_no_second_one_is_made() {
    let (world, key) = loaded();
    let own = fs::read(&key).unwrap();
    write_day(&world, 3, &events(ONE, 3, DAY));
    let check = || Vault::open(&world.instance).unwrap().check().map_err(|it| it.code());
    fs::remove_file(&key).unwrap();
    assert!(world.ingest().unwrap_err().code() == "F19" && !key.exists());
    assert!(check().is_err_and(|it| it == "F19"));
    fs::write(&key, [1; 32]).unwrap();
    assert_eq!(world.ingest().unwrap_err().code(), "F19");
    fs::write(&key, own).unwrap();
    world.ingest().unwrap();
    assert!(check().is_ok() && stays(&world).len() == 8);
}

#[test]
fn the_key_is_destroyed_when_stays_expire_and_with_the_pseudonym_key() {
    let (world, key) = loaded();
    for (day, mode, is_kept) in [
        ("2026-12-10", Mode::Remove, true),
        ("2026-12-11", Mode::DryRun, true),
        ("2026-12-11", Mode::Remove, false),
    ] {
        retention::purge(&world.instance, today(day), mode).unwrap();
        assert_eq!(key.exists(), is_kept, "{day}");
    }
    let (world, key) = loaded();
    let (file, period) = (world.snapshot().stays.days[0].1.clone(), world.snapshot().period);
    life::destroy(&world.instance, period, today("2026-11-01"), Early::Allowed).unwrap();
    assert!(!key.exists() && stays(&world).is_empty());
    Vault::open(&world.instance).unwrap().check().unwrap();
    retention::purge(&world.instance, today("2026-11-01"), Mode::Remove).unwrap();
    assert!(!file.exists() && world.presence().len() == 4);
}
