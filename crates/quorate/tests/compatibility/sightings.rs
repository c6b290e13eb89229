//! Days that earlier versions stored as segments are read as sightings of whole masts, and take late rows.

use std::fs;

use reference::Antennas;
use vault::instance::Instance;
use vault::sighting::Sighting;
use vault::{Snapshot, Vault, masts, table};

use super::World;

const CELL: &str = "00101-0000000";

fn october(world: &World) -> Snapshot {
    let vault = Vault::open(&Instance::open(&world.path("data")).unwrap()).unwrap();
    vault.snapshot("2026-10".parse().unwrap()).unwrap()
}

/// The sightings of each stored day.
fn days(snapshot: &Snapshot) -> Vec<Vec<Sighting>> {
    let of_day = |path| {
        let mut rows = Vec::new();
        for batch in table::batches(snapshot.table(path)).unwrap().map(Result::unwrap) {
            rows.extend(Sighting::rows(&batch, 0..batch.num_rows(), path).unwrap());
        }
        rows
    };
    snapshot.stays.days.iter().map(|(_, path)| of_day(path)).collect()
}

#[test]
fn the_days_of_each_earlier_format_are_ordered_sightings_of_known_masts() {
    for archive in ["last-of-format-4", "684ce8d6", "deb6cd6b", "968d546e", "fc7147c7"] {
        let world = World::older(archive);
        world.data(&["upgrade"]);
        let snapshot = october(&world);
        let antennas = snapshot.antennas().unwrap();
        let network = masts::read(snapshot.stays.masts.as_ref().unwrap()).unwrap();
        assert_eq!(antennas, Antennas::of_masts(&network), "{archive}");
        let days = days(&snapshot);
        assert!(days.concat().len() > 1_000, "{archive}");
        for row in days.concat() {
            let is_known = antennas.number(row.mast, row.antenna).is_some();
            assert!(is_known || row.country().is_some(), "{archive}: {row:?}");
            assert!(row.first <= row.last && row.last < 288, "{archive}: {row:?}");
        }
        for pair in days.iter().flat_map(|day| day.windows(2)) {
            let is_ordered = (pair[0].person, pair[0].last) <= (pair[1].person, pair[1].first);
            assert!(is_ordered, "{archive}: {pair:?}");
        }
    }
}

#[test]
fn a_day_of_segments_takes_a_late_file_and_keeps_everybody_elses_rows() {
    let world = World::older("fc7147c7");
    world.data(&["upgrade"]);
    let before = days(&october(&world));

    // A new customer, who is seen at 10:00 and 10:08 on 2 October at a cell that the archive has.
    let (id, ten_o_clock) = ("001015550001234", 1_790_931_600_000_u64);
    let customer = format!("{id},A555,F,1980,HX1 1LD,contract,2020-01-01,,true,false,true,phone\n");
    for (name, more) in [("lists/customers.csv", customer.as_str()), ("lists/opt_out.csv", "")] {
        fs::write(world.path(name), fs::read_to_string(world.path(name)).unwrap() + more).unwrap();
    }
    fs::write(world.path("lists/_SUCCESS"), "").unwrap();
    world.data(&["ingest", "lists", "--period", "2026-10"]);
    let events = [0, 480_000].map(|later| format!("{id},{},{CELL},234\n", ten_o_clock + later));
    let header = "subscriber_id,event_time,cell_id,mcc\n";
    fs::create_dir_all(world.path("late/events")).unwrap();
    fs::write(world.path("late/events/2026-10-02-late.csv"), header.to_owned() + &events.concat())
        .unwrap();
    fs::write(world.path("late/_SUCCESS"), "").unwrap();
    let report = world.data(&["ingest", "late"]);
    world.data(&["quarantine", "replay", report["batch"].as_str().unwrap(), "late"]);

    let snapshot = october(&world);
    let mut after = days(&snapshot);
    let late = after[1].pop().unwrap();
    assert_eq!((late.person, late.first, late.last), (snapshot.persons - 1, 120, 121));
    assert_eq!(after, before);
}
