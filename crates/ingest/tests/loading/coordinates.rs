//! Cells whose coordinates are one of the usual mistakes, and outlines that cells lie in.

use reference::Geography;
use vault::Vault;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, World, adult, event};

const NOON: &str = "2026-10-02T12:00:00Z";

/// One person with one event, seen by cell `north-1` of these rows.
fn world(cells: &[&str]) -> World {
    let world = World::with_one_of_each();
    world.write("cells.csv", CELLS, &cells.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>());
    world.write("events/2026-10-02.csv", EVENTS, &[event("test-000001", NOON, "north-1")]);
    world
}

fn check_refused(world: &World, code: &str, words: &[&str]) {
    for error in [world.plan().unwrap_err(), world.ingest().unwrap_err()] {
        let text = error.to_string();
        assert_eq!(error.code().as_str(), code, "{text}");
        for word in words {
            assert!(text.contains(word), "no `{word}` in: {text}");
        }
    }
    assert!(world.vault_files().is_empty());
}

#[test]
fn a_topology_without_a_cell_that_can_be_placed_says_why() {
    let cells = ["north-1,-1.5479,53.7965,4G,,", "north-2,0,0,4G,,", "north-3,10.0,60.0,4G,,"];
    let reasons = ["swapped_coordinates 1", "zero_coordinates 1", "outside_geography 1"];
    check_refused(&world(&cells), "I47", &reasons);
    check_refused(&world(&cells), "I47", &["3 rows", "cells.csv row 1"]);
}

#[test]
fn one_cell_id_at_two_places_on_one_day_is_nowhere() {
    let cells = ["north-1,53.7965,-1.5479,4G,,", "north-1,51.5074,-0.1278,4G,,"];
    check_refused(&world(&cells), "I47", &["ambiguous_cell 2"]);
    // Others are as they were, and the same mast twice is one.
    let cells =
        [&cells[..], &["north-2,53.7965,-1.5479,4G,,", "north-2,53.7966,-1.5479,4G,,"]].concat();
    let world = world(&cells);
    world.tolerate_wrong_rows();
    let report = world.ingest().unwrap();
    assert_eq!(
        (report.rows["cells"].kept, report.rows["cells"].quarantined["ambiguous_cell"]),
        (2, 2)
    );
    assert_eq!(report.rows["events"].quarantined["ambiguous_cell"], 1);
}

#[test]
fn a_cell_that_moved_ends_at_its_old_place_where_it_begins_at_the_new_one() {
    let leeds = "53.7965,-1.5479";
    let london = "51.5074,-0.1278";
    let moved = |on: &str| {
        let (old, new) =
            (format!("north-1,{leeds},4G,2020-01-01,"), format!("north-1,{london},4G,{on},"));
        // The order of the rows says nothing.
        let world = world(&[&new, &old]);
        world.ingest().unwrap();
        let land = Geography::built_in();
        land.districts[usize::from(world.presence()[0].2)].code.clone()
    };
    assert_eq!(moved("2026-10-03"), "LS1");
    assert_ne!(moved("2026-10-02"), "LS1");
    assert_ne!(moved("2021-01-01"), "LS1");
    assert_eq!(moved("2027-01-01"), "LS1");
}

#[test]
fn a_customer_record_that_lets_nobody_in_says_why() {
    let world = world(&["north-1,53.7965,-1.5479,4G,,"]);
    let ended = adult("test-000001").replace("2020-01-01,,", "2020-01-01,2021-01-01,");
    let fleet = adult("test-000002").replace(",phone", ",business");
    world.write("customers.csv", CUSTOMERS, &[ended, fleet]);
    check_refused(&world, "I42", &["2 rows", "not_active 1", "business_sim 1"]);
}

#[test]
fn a_sensitive_place_with_swapped_coordinates_protects_nobody_and_is_wrong() {
    let world = world(&["north-1,53.7965,-1.5479,4G,,"]);
    let places = ["Clinic,clinic,-1.5479,53.7965,200", "Prison,prison,0,0,200"];
    world.write(
        "sensitive_places.csv",
        "name,kind,latitude,longitude,radius_m",
        &places.map(str::to_owned),
    );
    let error = world.ingest().unwrap_err().to_string();
    assert!(error.contains("[I41]") && error.contains("swapped_coordinates 1"), "{error}");
    assert!(error.contains("zero_coordinates 1"), "{error}");
}

#[test]
fn a_cell_inside_an_outline_is_of_that_zone_whatever_centre_is_nearer() {
    let zones = [
        "ES,country,,,,,,",
        "R,region,,ES,,,,",
        "A,area,,R,,,,",
        "BIG,district,,A,,,,",
        "SMALL,district,,A,,,,",
        "big,sector,,BIG,,,,\"POLYGON ((-3 40, -2.8 40, -2.8 40.2, -3 40.2, -3 40))\"",
        "small,sector,,SMALL,,,,\"POLYGON ((-2.8 40.09, -2.78 40.09, -2.78 40.11, -2.8 40.11, -2.8 40.09))\"",
    ];
    let world = world(&["north-1,40.1,-2.81,4G,,"]);
    world.write(
        "zones.csv",
        "id,level,name,parent,lad,latitude,longitude,geometry",
        &zones.map(str::to_owned),
    );
    world.ingest().unwrap();
    let land = Vault::open(&world.instance).unwrap().geography().unwrap();
    let seen = world.presence()[0].2;
    assert_eq!(land.districts[usize::from(seen)].code, "BIG");
    assert_ne!(land.hash(), Geography::built_in().hash());
}
