//! Where people cannot have been, and where nobody is counted.

use std::collections::BTreeMap;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, cell, district, event};
use ingest::{IngestOptions, ingest, sensitive};
use jiff::civil::date;
use reference::Geography;
use vault::Vault;
use vault::clock::SystemClock;

/// Two sectors over 50 km apart.
const FAR: usize = 4_000;

fn world() -> World {
    let world = World::new();
    let ids = ["test-000001", "test-000002"];
    world.write("customers.csv", CUSTOMERS, &ids.map(adult));
    world.write("cells.csv", CELLS, &[cell("here", 0, "", ""), cell("far", FAR, "", "")]);
    world
}

fn load(world: &World, rows: &[(&str, &str, &str)]) -> BTreeMap<&'static str, u64> {
    let rows: Vec<_> = rows
        .iter()
        .map(|(id, time, cell)| event(id, &format!("2026-10-02T{time}Z"), cell))
        .collect();
    world.write("events/1.csv", EVENTS, &rows);
    let report = world.ingest().unwrap();
    assert_eq!(
        report.rows["events"].kept + report.rows["events"].dropped.values().sum::<u64>(),
        report.rows["events"].read
    );
    report.rows["events"].dropped.clone()
}

#[test]
fn a_jump_away_and_back_and_two_places_at_once_are_dropped_and_counted() {
    let world = world();
    let one = "test-000001";
    let dropped = load(
        &world,
        &[
            (one, "12:00:00", "here"),
            (one, "12:00:20", "far"),
            (one, "12:00:40", "here"),
            (one, "15:00:00", "here"),
            (one, "15:00:00", "far"),
            (one, "15:00:00", "far"),
            // Another person may well be there.
            ("test-000002", "12:00:20", "far"),
        ],
    );
    let expected = [("suspicious_jump", 1), ("same_time_elsewhere", 2), ("duplicate", 1)];
    assert_eq!(dropped, expected.into_iter().collect());
    let seen: Vec<_> = world.presence().iter().map(|it| (it.2, it.3)).collect();
    assert_eq!(seen.len(), 2);
    assert!(seen.contains(&(district(0), 13)) && seen.contains(&(district(FAR), 13)));
}

#[test]
fn a_tablet_at_home_is_no_jump_of_the_phone() {
    let world = world();
    let both = [
        adult("test-000001"),
        adult("test-000003")
            .replace("test-000003-account", "test-000001-account")
            .replace("phone", "tablet"),
    ];
    world.write("customers.csv", CUSTOMERS, &both);
    let dropped = load(
        &world,
        &[
            ("test-000001", "12:00:00", "far"),
            ("test-000003", "12:00:10", "here"),
            ("test-000001", "12:00:20", "far"),
            ("test-000003", "12:00:30", "here"),
        ],
    );
    assert_eq!(dropped, BTreeMap::new());
    assert_eq!(world.presence().len(), 2, "one person, in two places within the hour");
}

#[test]
fn nobody_is_counted_at_a_sensitive_place() {
    let world = world();
    let far = &Geography::built_in().sectors[FAR];
    let clinic = format!("Clinic 1,clinic,{},{},200", far.lat, far.lon + 0.001);
    world.write("sensitive_places.csv", "name,kind,latitude,longitude,radius_m", &[clinic]);
    let dropped =
        load(&world, &[("test-000001", "12:00:00", "here"), ("test-000001", "18:00:00", "far")]);
    assert_eq!(dropped, [("sensitive_place", 1)].into_iter().collect());
    assert_eq!(world.presence().len(), 1);
}

#[test]
fn an_area_most_of_whose_cells_see_sensitive_places_is_left_out_whole() {
    let world = world();
    let sector = &Geography::built_in().sectors[FAR];
    let cells = [
        cell("here", 0, "", ""),
        format!("a,{},{},4G,,", sector.lat, sector.lon),
        format!("b,{},{},4G,,", sector.lat + 0.0001, sector.lon),
        format!("c,{},{},4G,,", sector.lat, sector.lon + 0.004),
    ];
    world.write("cells.csv", CELLS, &cells);
    let prison = format!("Prison 1,prison,{},{},30", sector.lat, sector.lon);
    world.write("sensitive_places.csv", "name,kind,latitude,longitude,radius_m", &[prison]);
    world.write("events/1.csv", EVENTS, &[event("test-000001", "2026-10-02T12:00:00Z", "c")]);
    let report = world.ingest().unwrap();
    let code = &Geography::built_in().districts[usize::from(district(FAR))].code;
    assert_eq!(report.areas_left_out, std::slice::from_ref(code));
    assert_eq!(report.rows["events"].dropped["sensitive_place"], 1);
}

#[test]
fn visitors_from_abroad_are_counted_apart_from_unknown_numbers() {
    let world = world();
    world.map(
        "events",
        "[columns]",
        "home_mcc = [1]\nmax_bad_share = 1.0\n\n[columns]\nmcc = \"mcc\"",
    );
    let row = |id: &str, mcc: &str| format!("{},{mcc}", event(id, "2026-10-02T12:00:00Z", "here"));
    let rows =
        [row("test-000001", "001"), row("visitor-1", "262"), row("visitor-2", "001"), row("x", "")];
    world.write("events/1.csv", &format!("{EVENTS},mcc"), &rows);
    let events = world.ingest().unwrap().rows["events"].clone();
    assert_eq!(events.dropped, [("visitor_from_abroad", 1)].into_iter().collect());
    assert_eq!(events.quarantined, [("unknown_subscriber", 2)].into_iter().collect());
}

#[test]
fn a_clinic_is_one_in_the_next_month_too_and_one_that_lost_its_sign_is_refused() {
    let world = world();
    let far = &Geography::built_in().sectors[FAR];
    let list = |lat: f64, lon: f64| {
        let clinic = format!("{lat},{lon},200");
        world.write("sensitive_places.csv", "latitude,longitude,radius_m", &[clinic]);
    };
    let (october, november) = (
        event("test-000001", "2026-10-02T12:00:00Z", "far"),
        event("test-000001", "2026-11-02T12:00:00Z", "far"),
    );
    world.write("events/1.csv", EVENTS, &[october]);
    // East of Greenwich as far as it is west of it, and at sea.
    let west = Geography::built_in().sectors.iter().find(|it| it.lon < -4.0).unwrap();
    list(west.lat, -west.lon);
    let refused = world.ingest().unwrap_err();
    assert!(refused.to_string().contains("outside_geography"), "{refused}");
    list(far.lat, far.lon);
    assert_eq!(world.ingest().unwrap().rows["events"].dropped["sensitive_place"], 1);
    std::fs::remove_file(world.raw.join("sensitive_places.csv")).unwrap();
    world.write("events/1.csv", EVENTS, &[november]);
    let report = world.ingest_as("2026-11", None).unwrap();
    assert_eq!(report.rows["events"].dropped["sensitive_place"], 1);
    assert!(
        report.warnings.iter().any(|it| it.contains("shut 1 of 2 masts in 2026-11, 50.0 %")),
        "{report:?}"
    );
}

/// Loads a day on which one person is at the far cell at these instants, and another stays away from it.
fn load_far(world: &World, day: &str, instants: &[&str]) {
    let mut rows: Vec<_> = instants.iter().map(|it| event("test-000001", it, "far")).collect();
    rows.push(event("test-000002", instants[0], "here"));
    world.write(&format!("events/{day}.csv"), EVENTS, &rows);
    world.ingest_as(&day[..7], None).unwrap();
}

fn far_centre() -> (f64, f64) {
    let far = &Geography::built_in().sectors[FAR];
    (far.lat + 0.004, far.lon)
}

#[test]
fn a_later_sensitive_place_withholds_the_days_that_hold_its_rows_until_they_are_replaced() {
    for stays in [0, 40] {
        let mut world = world();
        world.instance.config.retention.stays = stays;
        let withheld = || {
            let masts = Vault::open(&world.instance)
                .unwrap()
                .month_masts("2026-10".parse().unwrap())
                .unwrap();
            [2, 3].map(|day| masts.withheld_districts(date(2026, 10, day)).contains(&district(FAR)))
        };
        // The second event waits for its day, and was read before the place was listed.
        load_far(&world, "2026-10-02", &["2026-10-02T12:00:00Z", "2026-10-02T23:10:00Z"]);
        let told = sensitive::add(&world.instance, far_centre(), None).unwrap().concat();
        assert!(told.contains("withheld on 2026-10-02"), "{told}");
        load_far(&world, "2026-10-03", &["2026-10-03T12:00:00Z"]);
        assert_eq!((withheld(), world.presence().len()), ([true, false], 3));

        sensitive::remove(&world.instance, far_centre()).unwrap();
        assert_eq!(withheld(), [false; 2]);
        assert_eq!(sensitive::remove(&world.instance, far_centre()).unwrap_err().code(), "I91");
        sensitive::add(&world.instance, far_centre(), None).unwrap();
        assert_eq!(withheld(), [true, false]);

        let options = IngestOptions {
            replace: "2026-10-02..2026-10-02".parse().ok(),
            ..IngestOptions::default()
        };
        ingest(
            &world.instance,
            std::slice::from_ref(&world.raw),
            &options,
            &SystemClock,
            &mut |_| (),
        )
        .unwrap();
        assert_eq!((withheld(), world.presence().len()), ([false; 2], 2));
    }
}

#[test]
fn a_new_mast_nearer_to_a_sensitive_place_does_not_open_the_rows_of_the_old_one() {
    let world = world();
    load_far(&world, "2026-10-02", &["2026-10-02T12:00:00Z"]);
    let (lat, lon) = far_centre();
    sensitive::add(&world.instance, (lat, lon), Some(20.0)).unwrap();
    world.write("cells.csv", CELLS, &[format!("new,{lat},{lon},4G,,")]);
    world.ingest().unwrap();
    let masts =
        Vault::open(&world.instance).unwrap().month_masts("2026-10".parse().unwrap()).unwrap();
    assert_eq!(masts.shut().count(), 2);
}
