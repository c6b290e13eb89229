//! Customers abroad, and visitors from abroad.

use ingest::IngestReport;
use ingest::rights::{self, Request};
use vault::clock::SystemClock;

use super::{DAY, EVENTS, ONE, STAYS, World, events, stays, world};

fn roaming(keeps_visitors: bool) -> World {
    let world = world();
    let keys =
        format!("home_mcc = [234]\nkeep_visitors = {keeps_visitors}\n\n[columns]\nmcc = \"mcc\"");
    world.map("events", "[columns]", &keys);
    world
}

/// Loads a day of rows by id, country code and times.
fn load(world: &World, day: u8, rows: &[(&str, u16, &str)]) -> IngestReport {
    let rows = rows.iter().flat_map(|&(id, mcc, times)| {
        events(id, day, times).into_iter().map(move |it| format!("{it},{mcc}"))
    });
    let name = format!("events/2026-10-{day:02}.csv");
    world.write(&name, &format!("{EVENTS},mcc"), &rows.collect::<Vec<_>>());
    world.ingest().unwrap()
}

#[test]
fn a_customer_abroad_has_a_country_and_no_presence() {
    let world = roaming(false);
    let report = load(
        &world,
        2,
        &[
            (ONE, 234, "00:30@a-home 07:00@a-home"),
            (ONE, 208, "12:00@ 13:00@paris"),
            (ONE, 262, "18:00@ 19:00@"),
            (ONE, 100, "20:00@"),
            (
                "test-000002",
                234,
                "08:00@a-home 09:00@a-home 10:00@a-home 12:30@a-home 14:00@a-home 15:00@a-home",
            ),
        ],
    );
    let found = world.stays().into_iter().map(|(_, row)| (row.country(), row.first / 12));
    let (france, germany) = (Some(208), Some(262));
    let expected = [(None, 0), (None, 7), (france, 12), (france, 13), (germany, 18), (germany, 19)];
    assert_eq!(found.collect::<Vec<_>>(), expected);
    assert_eq!(report.rows["events"].quarantined, [("unknown_country", 1)].into());
    assert!(world.presence().iter().all(|it| it.3 < 18));
    let copy = serde_json::to_value(rights::export(&world.instance, ONE).unwrap()).unwrap();
    assert_eq!(copy[0]["periods"][0][1]["stay"][2]["country"], 208);
}

#[test]
fn nothing_is_stored_of_visitors_unless_the_mapping_asks() {
    let world = roaming(false);
    let report = load(&world, 2, &[(ONE, 234, DAY), ("guest-1", 208, DAY)]);
    assert_eq!(report.rows["events"].dropped["visitor_from_abroad"], 4);
    assert_eq!((world.snapshot().persons, stays(&world)), (1, STAYS.map(str::to_owned).to_vec()));
}

#[test]
fn a_visitor_has_stays_and_a_country_is_no_customer_and_can_be_erased() {
    let world = roaming(true);
    let elsewhere = ("guest-3", 208, "12:00@paris");
    let report = load(&world, 2, &[(ONE, 234, DAY), ("guest-1", 208, DAY), elsewhere]);
    assert_eq!((report.people.total, report.rows["events"].kept), (1, 8));
    load(&world, 3, &[("guest-1", 208, DAY), ("guest-2", 262, DAY)]);
    let persons = || world.stays().iter().map(|it| it.1.person).collect::<Vec<_>>();
    assert_eq!(persons(), [[0; 4], [1; 4], [1; 4], [2; 4]].concat());
    let snapshot = world.snapshot();
    assert_eq!((snapshot.stays.guests, snapshot.excluded), (vec![(1, 208), (2, 262)], vec![1, 2]));
    assert!(world.presence().iter().all(|it| it.1 == 0));

    rights::leave_out(&world.instance, "guest-1", Request::Erase, &SystemClock).unwrap();
    load(&world, 4, &[("guest-1", 208, DAY)]);
    assert_eq!(
        (persons(), world.snapshot().stays.guests),
        ([[0; 4], [2; 4]].concat(), vec![(2, 262)])
    );
}
