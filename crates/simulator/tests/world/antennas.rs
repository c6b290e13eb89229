//! Masts have three antennas, and the files show a phone mostly at the one that faces it.

use std::collections::BTreeMap;

use jiff::tz::TimeZone;
use simulator::score::Town;
use simulator::{World, simulate_with_addresses};
use tempfile::TempDir;

use super::fixture::{Row, calm, local, made, rows, table};

fn number(row: &Row, column: &str) -> f64 {
    row[column].parse().unwrap()
}

/// The degrees between a cell's direction and that from its mast to a latitude and longitude.
fn degrees_off(cell: &Row, (lat, lon): (f64, f64)) -> f64 {
    let north = lat - number(cell, "latitude");
    let east = (lon - number(cell, "longitude")) * lat.to_radians().cos();
    let turn = east.atan2(north).to_degrees() - number(cell, "azimuth_angle");
    ((turn + 180.0).rem_euclid(360.0) - 180.0).abs()
}

#[test]
fn each_mast_has_three_cells_that_point_a_third_of_a_turn_apart() {
    let (folder, _) = made(&World { days: 1, web_per_day: 0.0, ..calm() });
    let cells = rows(&folder.path().join("raw/cells.csv"));
    let mut masts = BTreeMap::<_, Vec<f64>>::new();
    for cell in &cells {
        assert_eq!((&*cell["horizontal_beam_width"], &*cell["cell_type"]), ("65.0", "macrocell"));
        let position = (&cell["latitude"], &cell["longitude"]);
        masts.entry(position).or_default().push(number(cell, "azimuth_angle"));
    }
    for azimuths in masts.values() {
        assert!((0.0..120.0).contains(&azimuths[0]), "{azimuths:?}");
        assert_eq!(azimuths[1..], [azimuths[0] + 120.0, azimuths[0] + 240.0]);
    }
}

/// Everybody is at home at night, and a postcode names the very spot of a home.
#[test]
fn sleepers_are_mostly_at_the_antenna_that_faces_their_home() {
    let mut world = World { events_per_day: 100.0, web_per_day: 0.0, ..calm() };
    for name in ["night_shift", "suspicious_jump", "same_time_elsewhere", "cell_not_valid"] {
        world.rates.scale(name, 0.0).unwrap();
    }
    let folder = TempDir::new().unwrap();
    simulate_with_addresses(&world, folder.path()).unwrap();
    let (raw, town) = (folder.path().join("raw"), Town::new(&world).unwrap());
    let by = |file: &str, key: &str| -> BTreeMap<String, Row> {
        rows(&raw.join(file)).into_iter().map(|row| (row[key].clone(), row)).collect()
    };
    let (cells, customers) = (by("cells.csv", "cell_id"), by("customers.csv", "subscriber_id"));
    let spots: BTreeMap<_, _> = town
        .addresses()
        .iter()
        .map(|it| (&it.postcode, (it.position.lat, it.position.lon)))
        .collect();
    let zone = TimeZone::get("Europe/London").unwrap();
    let at_night = |event: &Row| {
        local(&event["event_time"], &zone).filter(|time| (1..5).contains(&time.hour()))?;
        let home = spots.get(&customers.get(&event["subscriber_id"])?["postcode"])?;
        Some(degrees_off(cells.get(&event["cell_id"])?, *home))
    };
    let degrees: Vec<f64> = table(&raw, "events").iter().filter_map(at_night).collect();
    let percent =
        |most: f64| 100 * degrees.iter().filter(|it| **it <= most).count() / degrees.len();
    assert!(degrees.len() > 3_000, "{}", degrees.len());
    // Antennas that were chosen at random would give 33 and 50 %.
    assert!((87..96).contains(&percent(60.0)), "{}", percent(60.0));
    assert!(percent(90.0) >= 98, "{}", percent(90.0));
}
