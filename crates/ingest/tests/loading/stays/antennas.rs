//! Antennas, from the list of cells and its maps to the stored rows.

use ingest::rights;
use reference::{Antenna, Geography};

use super::{CELLS, EVENTS, ONE, World, cell, event, events, stays, world, write_day};

/// The sector of the mast, and two others that are far from it and from each other.
const HERE: usize = 0;
const OFFICES: usize = 2_000;
const STADIUM: usize = 4_000;

/// Lists cells at one mast, each with `azimuth,width,type`.
fn list(world: &World, cells: &[(&str, &str)]) {
    let rows = cells.iter().map(|(name, beam)| format!("{},{beam}", cell(name, HERE, "", "")));
    let header = format!("{CELLS},azimuth_angle,horizontal_beam_width,cell_type");
    world.write("cells.csv", &header, &rows.collect::<Vec<_>>());
}

fn map(world: &World, cells: &[(&str, usize, u32)]) {
    let code = |sector: usize| &Geography::built_in().sectors[sector].code;
    let rows =
        cells.iter().map(|(name, sector, people)| format!("{name},{},{people}", code(*sector)));
    world.write("coverage.csv", "cell_id,zone,share", &rows.collect::<Vec<_>>());
}

fn load_day(world: &World, day: u8, times: &str) {
    write_day(world, day, &events(ONE, day, times));
    world.ingest().unwrap();
}

/// The antenna of each stored row.
fn antennas_of_rows(world: &World) -> Vec<Antenna> {
    let antennas = world.snapshot().antennas().unwrap();
    let rows = world.stays().into_iter();
    rows.map(|(_, row)| antennas.get(row.mast, row.antenna).unwrap().clone()).collect()
}

fn azimuths_of_rows(world: &World) -> Vec<Option<f64>> {
    antennas_of_rows(world).iter().map(|antenna| antenna.azimuth).collect()
}

fn sectors_of_rows(world: &World) -> Vec<Vec<usize>> {
    let sectors = |antenna: &Antenna| antenna.sectors().map(|(sector, _)| sector).collect();
    antennas_of_rows(world).iter().map(sectors).collect()
}

#[test]
fn the_bands_of_one_direction_are_joined_and_the_directions_of_a_mast_are_not() {
    let world = world();
    let cells = [
        ("north-4g", "0,65,macrocell"),
        ("north-5g", "360,65,Macro"),
        ("south", "180,,"),
        ("around", "90,360,macrocell"),
        ("shop", ",,picocell"),
    ];
    list(&world, &cells);
    load_day(
        &world,
        2,
        "09:00@north-4g 09:09@north-5g 09:16@north-4g 09:21@south 09:26@around 09:31@shop",
    );
    assert_eq!(stays(&world), ["02 9:00-9:15@0.2", "02 9:20@0.3", "02 9:25@0", "02 9:30@0.1"]);
    let found = antennas_of_rows(&world);
    let found: Vec<_> =
        found.iter().map(|row| (row.azimuth, row.beam_width, row.is_small)).collect();
    let expected = [
        (Some(0.0), Some(65.0), false),
        (Some(180.0), None, false),
        (None, None, false),
        (None, None, true),
    ];
    assert_eq!(found, expected);

    let copy = serde_json::to_value(rights::export(&world.instance, ONE).unwrap()).unwrap();
    let (rows, mast) = (&copy[0]["periods"][0][1]["stay"], &Geography::built_in().sectors[HERE]);
    let first = serde_json::json!({
        "day": "2026-10-02", "from": "09:00", "minutes": 20, "kind": "stay", "mast": [mast.lat, mast.lon],
        "antenna": {
            "number": 2, "position": [mast.lat, mast.lon], "azimuth": 0.0, "beam_width": 65.0, "small_cell": false
        }
    });
    assert_eq!((&rows[0], rows[2].get("antenna")), (&first, None));
}

#[test]
fn neighbouring_masts_are_never_joined_and_a_plain_list_has_whole_masts() {
    let (world, here) = (world(), &Geography::built_in().sectors[HERE]);
    let next_door = format!("b,{},{},4G,,", here.lat + 0.003, here.lon);
    world.write("cells.csv", CELLS, &[cell("a", HERE, "", ""), next_door]);
    load_day(&world, 2, "09:00@a 09:06@b 09:12@a 09:18@b");
    assert_eq!(stays(&world), ["02 9:00@0", "02 9:05@1", "02 9:10@0", "02 9:15@1"]);
    let network = vault::masts::read(&world.snapshot().stays.masts.unwrap()).unwrap();
    assert!(network.are_near(0, 1));
    assert_eq!(world.snapshot().antennas().unwrap(), reference::Antennas::of_masts(&network));
}

#[test]
fn maps_apply_by_antenna_from_their_load_and_earlier_rows_keep_the_whole_mast() {
    let world = world();
    list(&world, &[("north", ",,"), ("south", ",,")]);
    load_day(&world, 2, "09:00@north");
    map(&world, &[("north", OFFICES, 80_000), ("south", STADIUM, 16_000)]);
    load_day(&world, 3, "09:00@north 15:00@south");
    assert_eq!(sectors_of_rows(&world), [vec![OFFICES, STADIUM], vec![OFFICES], vec![STADIUM]]);
    let used: Vec<bool> = antennas_of_rows(&world).iter().map(|antenna| antenna.is_used).collect();
    assert_eq!(used, [false, true, true]);

    // A corrected map applies to the stored rows of its antenna.
    map(&world, &[("north", HERE, 80_000)]);
    world.ingest().unwrap();
    assert_eq!(sectors_of_rows(&world)[1..], [[HERE], [STADIUM]]);
}

#[test]
fn a_later_list_changes_the_meaning_of_no_stored_or_waiting_row() {
    let world = world();
    list(&world, &[("b", "120,,"), ("c", "240,,")]);
    // The second row waits for its day, and its cell is listed again meanwhile.
    write_day(&world, 2, &[events(ONE, 2, "09:00@b"), events(ONE, 3, "00:10@c")].concat());
    world.ingest().unwrap();
    let copy = serde_json::to_value(rights::export(&world.instance, ONE).unwrap()).unwrap();
    assert_eq!(copy[0]["periods"][0][1]["waiting"][0]["cell"], "c");
    list(&world, &[("a", "0,,"), ("b", "30,,"), ("c", "240,,")]);
    load_day(&world, 3, "09:00@a 10:00@b");
    assert_eq!(azimuths_of_rows(&world), [120.0, 240.0, 0.0, 30.0].map(Some));
}

#[test]
fn a_corrected_azimuth_applies_to_stored_rows_even_if_their_files_are_gone() {
    let world = world();
    list(&world, &[("a", "20,,"), ("b", "240,,")]);
    load_day(&world, 2, "09:00@a 10:00@b");
    std::fs::remove_dir_all(world.raw.join("events")).unwrap();
    list(&world, &[("a", "120,,"), ("b", "240,,")]);
    world.ingest().unwrap();
    assert_eq!(azimuths_of_rows(&world), [120.0, 240.0].map(Some));
}

#[test]
fn a_cell_that_is_listed_with_two_directions_has_none() {
    let world = world();
    list(
        &world,
        &[("split", "0,65,"), ("split", "180,65,"), ("twice", "90,65,"), ("twice", "90,65,")],
    );
    load_day(&world, 2, "09:00@split 10:00@twice");
    assert_eq!(azimuths_of_rows(&world), [None, Some(90.0)]);
}

#[test]
fn events_of_one_second_give_the_same_rows_in_any_order() {
    let rows = |cells: [&str; 3]| {
        let world = world();
        list(&world, &[("a", "240,,"), ("b", "120,,"), ("c", "0,,")]);
        let together = cells.map(|cell| event(ONE, "2026-10-02T09:06:00+01:00", cell));
        world.write(
            "events/2026-10-02.csv",
            EVENTS,
            &[&together[..], &events(ONE, 2, "09:00@b")].concat(),
        );
        world.ingest().unwrap();
        stays(&world)
    };
    for order in [["a", "b", "c"], ["c", "a", "b"]] {
        assert_eq!(rows(order), ["02 9:00-9:05@0.2", "02 9:05@0.1", "02 9:05@0.3"]);
    }
}

#[test]
fn a_place_that_is_listed_later_shuts_every_antenna_of_its_mast() {
    let world = world();
    let cells =
        [("a", HERE, ",0"), ("b", HERE, ",180"), ("c", STADIUM, ",0"), ("d", HERE + 1, ",0")];
    let cells = cells.map(|(name, sector, azimuth)| cell(name, sector, "", "") + azimuth);
    world.write("cells.csv", &format!("{CELLS},azimuth_angle"), &cells);
    map(&world, &[("a", OFFICES, 10), ("b", HERE, 10), ("c", STADIUM, 10), ("d", HERE + 1, 10)]);
    load_day(&world, 2, "09:00@a 12:00@b 18:00@c");
    let clinic = &Geography::built_in().sectors[OFFICES];
    let place = format!("clinic,clinic,{},{},100", clinic.lat, clinic.lon);
    world.write("sensitive_places.csv", "name,kind,latitude,longitude,radius_m", &[place]);
    load_day(&world, 3, "09:00@a 12:00@b 18:00@c");
    let shut: Vec<bool> = antennas_of_rows(&world).iter().map(Antenna::is_shut).collect();
    assert_eq!(shut, [true, true, false, false]);
    assert_eq!(sectors_of_rows(&world), [vec![], vec![], vec![STADIUM], vec![STADIUM]]);
}

#[test]
fn a_wrong_angle_or_type_refuses_the_list_with_its_cause() {
    for (beam, cause) in [
        ("-1,65,", "degrees from 0 to 360"),
        ("120,650,", "bad_angle"),
        ("NE,65,", "azimuth_angle"),
        ("120,65,LTE", "cell_type"),
    ] {
        let world = World::with_one_of_each();
        list(&world, &[("a", "0,65,macrocell"), ("b", beam)]);
        let refused = world.ingest().unwrap_err();
        assert!(refused.code() == "I41" && refused.to_string().contains(cause), "{refused}");
    }
}

#[test]
fn the_operators_own_words_say_what_is_small_and_what_has_no_direction() {
    let world = world();
    let words = "[values]\nazimuth_angle = { absent = [\"-1\"] }\ncell_type = { picocell = [\"indoor\"] }\n\n[columns]";
    world.map("cells", "[columns]", words);
    list(&world, &[("a", "-1,,indoor")]);
    load_day(&world, 2, "09:00@a");
    let antenna = &antennas_of_rows(&world)[0];
    assert_eq!((antenna.azimuth, antenna.is_small), (None, true));
}

#[test]
fn a_mapping_that_does_not_ask_for_antennas_reads_none() {
    let world = world();
    world.map("cells", "\ncolumns_if_present", "\n# columns_if_present");
    list(&world, &[("a", "NE,wide,LTE")]);
    load_day(&world, 2, "09:00@a");
    assert_eq!(stays(&world), ["02 9:00@0"]);
}

#[test]
fn an_earlier_mapping_whose_list_gains_the_columns_is_told_what_to_add() {
    let world = world();
    world.map("cells", "\ncolumns_if_present", "\n# columns_if_present");
    load_day(&world, 2, "09:00@a-home");
    list(&world, &[("a-home", "90,65,")]);
    let refused = world.ingest().unwrap_err();
    assert!(
        refused.code() == "I36" && refused.to_string().contains("add columns_if_present = [\"az"),
        "{refused}"
    );
}

#[test]
fn a_list_may_gain_the_columns_and_is_doubted_if_all_its_azimuths_are_alike() {
    let world = world();
    load_day(&world, 2, "09:00@a-home");
    let names: Vec<String> = (0..20).map(|number| format!("c{number}")).collect();
    list(&world, &names.iter().map(|name| (name.as_str(), "0,,")).collect::<Vec<_>>());
    write_day(&world, 3, &events(ONE, 3, "09:00@c7"));
    let warnings = world.ingest().unwrap().warnings;
    assert!(
        warnings.iter().any(|warning| warning.contains("all azimuths lie from 0 to 0")),
        "{warnings:?}"
    );
    assert_eq!(stays(&world), ["02 9:00@0", "03 9:00@0.1"]);
}
