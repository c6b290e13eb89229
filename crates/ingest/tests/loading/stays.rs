//! Sightings in the vault: what is stored, in whichever order it comes, and when it goes.

mod antennas;
mod at_rest;
mod roaming;
mod wrong;

use ingest::retention::{self, Mode};
use ingest::rights::{self, Request};
use ingest::{IngestOptions, ingest, replay};
use publication::View;
use reference::Geography;
use vault::clock::SystemClock;
use vault::keys::Today;
use vault::sighting::Sighting;
use vault::{Vault, masts};

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, event};

const ONE: &str = "test-000001";

/// The sector of the clinic: its mast is the third.
const CLINIC: usize = 2_000;

/// One adult with a phone and a tablet, and three masts far from each other.
fn world() -> World {
    with_places(World::new())
}

fn with_places(world: World) -> World {
    world.tolerate_wrong_rows();
    let tablet = adult(ONE).replacen(ONE, "test-000002", 1).replace("phone", "tablet");
    world.write("customers.csv", CUSTOMERS, &[adult(ONE), tablet]);
    let cells = [("a-home", 0), ("b-work", 4_000), ("c-clinic", CLINIC)];
    world.write("cells.csv", CELLS, &cells.map(|it| cell(it.0, it.1, "", "")));
    world
}

/// Events of a day of October at local times, `07:30@a-home`.
fn events(id: &str, day: u8, times: &str) -> Vec<String> {
    let offset = if day <= 25 { "+01" } else { "+00" };
    let row = |it: &str| {
        let (time, cell) = it.split_once('@').unwrap();
        event(id, &format!("2026-10-{day:02}T{time}:00{offset}:00"), cell)
    };
    times.split(' ').map(row).collect()
}

fn write_day(world: &World, day: u8, rows: &[String]) {
    world.write(&format!("events/2026-10-{day:02}.csv"), EVENTS, rows);
}

/// Each sighting as day, steps, mast and antenna: `02 9:00-9:15@1.2`, or `02 9:00@1` for one step at a whole mast.
fn stays(world: &World) -> Vec<String> {
    let time = |step: u16| format!("{}:{:02}", step / 12, step % 12 * 5);
    let text = |(day, row): (String, Sighting)| {
        let until =
            if row.last > row.first { format!("-{}", time(row.last)) } else { String::new() };
        let antenna = if row.antenna > 0 { format!(".{}", row.antenna) } else { String::new() };
        format!("{} {}{until}@{}{antenna}", &day[8..], time(row.first), row.mast)
    };
    world.stays().into_iter().map(text).collect()
}

const DAY: &str = "00:30@a-home 07:00@a-home 09:00@b-work 10:30@b-work";
const STAYS: [&str; 4] = ["02 0:30@0", "02 7:00@0", "02 9:00@1", "02 10:30@1"];

fn replace(world: &World, day: &str) {
    let options = IngestOptions { replace: Some(day.parse().unwrap()), ..IngestOptions::default() };
    let sources = std::slice::from_ref(&world.raw);
    ingest(&world.instance, sources, &options, &SystemClock, &mut |_| ()).unwrap();
}

#[test]
fn a_tablet_at_home_does_not_interrupt_a_day_at_work() {
    let world = world();
    let tablet = events(
        "test-000002",
        2,
        "08:00@a-home 09:15@a-home 09:45@a-home 10:00@a-home 11:00@a-home",
    );
    write_day(&world, 2, &[events(ONE, 2, DAY), tablet].concat());
    world.ingest().unwrap();
    assert_eq!((world.people().len(), stays(&world)), (1, STAYS.map(str::to_owned).to_vec()));
}

#[test]
fn the_order_of_days_and_rows_that_come_early_change_no_stay() {
    // The clocks go back on the 25th: 23:30 by summer time is 23 and a half hours after midnight.
    let days = [
        (25, "00:30@a-home 22:00@b-work 23:30@b-work"),
        (26, "01:00@b-work 02:00@b-work"),
        (2, DAY),
    ];
    let whole = world();
    for (day, times) in days {
        write_day(&whole, day, &events(ONE, day, times));
    }
    whole.ingest().unwrap();
    let rest = ["25 0:30@0", "25 22:00@1", "25 23:30@1", "26 1:00@1", "26 2:00@1"];
    assert_eq!(stays(&whole), [&STAYS[..], &rest].concat());
    let split = with_places(whole.twin());
    write_day(&split, 26, &[events(ONE, 26, days[1].1), events(ONE, 2, "09:00@b-work")].concat());
    split.ingest().unwrap();
    write_day(&split, 2, &events(ONE, 2, "10:30@b-work 07:00@a-home 00:30@a-home"));
    write_day(&split, 25, &events(ONE, 25, days[0].1));
    split.ingest().unwrap();
    assert_eq!(split.stays(), whole.stays());
}

#[test]
fn late_rows_leave_a_stored_day_of_stays_as_it_is_until_it_is_replaced() {
    let world = world();
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    write_day(
        &world,
        3,
        &[events(ONE, 2, "11:30@b-work"), events(ONE, 3, "12:00@a-home")].concat(),
    );
    let batch = world.ingest().unwrap().batch;
    let before = stays(&world);
    let sources = [world.raw.clone()];
    let again = replay(
        &world.instance,
        &batch,
        &sources,
        &IngestOptions::default(),
        &SystemClock,
        &mut |_| (),
    );
    assert!(again.unwrap().warnings.iter().any(|it| it.contains("--replace")));
    assert_eq!(stays(&world), before);
    replace(&world, "2026-10-02");
    assert_eq!(stays(&world)[..5], [&STAYS[..], &["02 11:30@1"]].concat());
}

#[test]
fn a_cell_that_moves_is_another_mast_and_renumbers_none() {
    let world = world();
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    world.write("cells.csv", CELLS, &[cell("a-home", 700, "", ""), cell("b-work", 4_000, "", "")]);
    write_day(&world, 3, &events(ONE, 3, DAY));
    let warnings = world.ingest().unwrap().warnings;
    assert!(warnings.iter().any(|it| it.contains("1 of 2 are over 500 m from")), "{warnings:?}");
    assert_eq!(
        stays(&world),
        [STAYS, ["03 0:30@3", "03 7:00@3", "03 9:00@1", "03 10:30@1"]].concat()
    );
}

#[test]
fn no_sighting_and_no_share_is_at_a_sensitive_place() {
    let world = world();
    let clinic = &Geography::built_in().sectors[CLINIC];
    let place = format!("clinic,clinic,{},{},300", clinic.lat, clinic.lon);
    world.write("sensitive_places.csv", "name,kind,latitude,longitude,radius_m", &[place]);
    write_day(&world, 2, &events(ONE, 2, &format!("{DAY} 14:00@c-clinic 15:00@c-clinic")));
    world.ingest().unwrap();
    assert_eq!(stays(&world), STAYS);
    let network = masts::read(&world.snapshot().stays.masts.unwrap()).unwrap();
    let served: Vec<bool> = network.masts().iter().map(|it| !it.shares.is_empty()).collect();
    assert_eq!(served, [true, true, false]);
}

#[test]
fn a_person_can_see_their_stays_and_have_them_erased() {
    let world = world();
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    let copy = serde_json::to_value(rights::export(&world.instance, ONE).unwrap()).unwrap();
    let work = &Geography::built_in().sectors[4_000];
    let third = serde_json::json!({
        "day": "2026-10-02", "from": "09:00", "minutes": 5, "kind": "undetermined", "mast": [work.lat, work.lon]
    });
    assert_eq!(copy[0]["periods"][0][1]["stay"][2], third);
    let before = world.snapshot().stays.days[0].1.clone();
    rights::leave_out(&world.instance, ONE, Request::Erase, &SystemClock).unwrap();
    assert!(stays(&world).is_empty() && !before.exists());
}

#[test]
fn stays_go_forty_days_after_their_month_and_presence_remains() {
    let world = world();
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    let purge = |day: &str| {
        retention::purge(&world.instance, Today::said(day.parse().unwrap()), Mode::Remove)
            .unwrap()
            .tables
    };
    assert!(purge("2026-12-10").is_empty());
    assert_eq!(purge("2026-12-11")["2026-10"], ["stay"]);
    assert!(!world.vault_files().keys().any(|it| it.starts_with("2026-10/stay")));
    assert_eq!(world.presence().len(), 4);
}

#[test]
fn a_day_that_was_loaded_without_stays_says_so_and_gets_them_when_it_is_replaced() {
    let mut world = world();
    world.instance.config.retention.stays = 0;
    write_day(&world, 2, &events(ONE, 2, DAY));
    world.ingest().unwrap();
    let manifest =
        std::fs::read_to_string(world.instance.vault_dir().join("manifest.json")).unwrap();
    assert!(!manifest.contains("stay") && !manifest.contains("masts"));
    assert!(world.snapshot().without_stays(View::Trip).unwrap().contains("--replace"));
    assert_eq!(
        Vault::open(&world.instance).unwrap().holdings().unwrap()[0].without_stays,
        ["2026-10-02"]
    );
    world.instance.config.retention.stays = 40;
    replace(&world, "2026-10-02");
    assert_eq!(
        (stays(&world), world.snapshot().without_stays(View::Trip)),
        (STAYS.map(str::to_owned).to_vec(), None)
    );
}
