//! Coverage maps and outages mean what they say, and hold up no day.

use std::io::{Cursor, Write};

use rust_xlsxwriter::{Format, Workbook};
use vault::{Vault, masts};

use super::{CELLS, World, put, put_day, put_workbook, town, with_zones};

/// The thousandths of the first mast's people in each sector.
fn shares(world: &World) -> Vec<(usize, u16)> {
    world.ingest().unwrap();
    masts::read(&world.snapshot().stays.masts.unwrap()).unwrap().masts()[0].sectors().collect()
}

#[test]
fn shares_of_zones_and_polygons_divide_a_mast() {
    let square = |lat: f64, share: f64| {
        let ring = [[9.0, lat], [9.001, lat], [9.001, lat + 0.001], [9.0, lat + 0.001], [9.0, lat]];
        serde_json::json!({
            "type": "Feature", "properties": { "cell_id": "c1", "SHARE": share },
            "geometry": { "type": "Polygon", "coordinates": [ring] },
        })
    };
    let polygons = serde_json::json!({ "type": "FeatureCollection", "features": [square(45.0, 0.9), square(45.01, 0.1)] });
    for (file, text) in [
        ("coverage.csv", "cell_id,zone,share~c1,01101,0.9~c1,01102,0.1~c1,01201,"),
        ("coverage.csv", "cell_id,zone,share~c1,01101,~c1,01102,0.1"),
        ("coverage.csv", "cell_id,zone,share~c1,1101,90~c1,1102,10~c1,1201,"),
        ("coverage.geojson", &polygons.to_string()),
    ] {
        let world = town();
        put_day(&world);
        put(&world, file, text);
        assert_eq!(shares(&world), [(0, 900), (1, 100)], "{text}");
    }
}

#[test]
fn a_code_of_two_levels_is_the_zone_near_its_cell_or_is_asked_about() {
    let mapped = |lat: f64, zone: u8| {
        let world =
            with_zones("t,w,lat,lon~1,1,45,9~2,1,45.1,9~3,2,45.2,9", &["tract=t", "ward=w"])
                .unwrap();
        put(&world, "cells.csv", &format!("{CELLS}~c1,{lat},9,4G,,"));
        put(&world, "coverage.csv", &format!("cell_id,zone,share~c1,{zone},1"));
        world
    };
    assert_eq!(shares(&mapped(45.2, 2)), [(2, 1_000)]);
    let world = mapped(45.0, 1);
    assert!(world.ingest().unwrap_err().to_string().contains("fit two levels"));
    world.map("coverage", "[columns]", "constants = { level = \"ward\" }\n[columns]");
    assert_eq!(shares(&world), [(0, 500), (1, 500)]);
}

/// The hours of each stored outage, if it has ended.
fn outages(world: &World) -> Vec<Option<i64>> {
    world.ingest().unwrap();
    let all = Vault::open(&world.instance).unwrap().outages().unwrap();
    all.iter().map(|it| it.end.map(|end| (end - it.start) / 3_600_000)).collect()
}

#[test]
fn an_outage_may_be_open_or_end_at_midnight() {
    let world = town();
    put_day(&world);
    let ends = ["9999-12-31T23:59:59Z", "31/12/9999", "1900-01-01T00:00:00Z", "open"];
    let rows: Vec<String> =
        (1..).zip(ends).map(|(hour, end)| format!("c1,2026-10-02T0{hour}:00:00Z,{end}")).collect();
    world.write("outages.csv", "cell_id,start,end", &rows);
    put(&world, "outages/unknown.csv", "cell_id,start,end~c9,2026-10-02T01:00:00Z,");
    let (mut book, instant) = (Workbook::new(), Format::new().set_num_format("yyyy-mm-dd hh:mm"));
    let sheet = book.add_worksheet().write_row(0, 0, ["cell_id", "start", "end"]).unwrap();
    sheet
        .write(1, 0, "c1")
        .unwrap()
        .write_row_with_format(1, 1, [46_300.75, 46_301.0], &instant)
        .unwrap();
    book.save(world.raw.join("outages.xlsx")).unwrap();
    assert_eq!(outages(&world), [None, None, None, None, Some(6)]);
}

#[test]
fn the_last_minute_of_the_calendar_is_an_open_end_in_local_time_too() {
    let world = town();
    put_day(&world);
    world.map("outages", "time = \"rfc3339\"", "time = \"%d/%m/%Y %H:%M\"\nzone = \"local\"");
    put(&world, "outages.csv", "cell_id,start,end~c1,02/10/2026 06:10,31/12/9999 23:59");
    assert_eq!(outages(&world), [None]);
}

#[test]
fn a_sheet_that_is_not_read_may_have_any_size() {
    let world = town();
    put_day(&world);
    put_workbook(&world, "outages.xlsx", &[("List", "cell_id,start,end~c1,2026-10-02T01:00:00Z,")]);
    let path = world.raw.join("outages.xlsx");
    let mut book = zip::ZipWriter::new_append(Cursor::new(std::fs::read(&path).unwrap())).unwrap();
    book.start_file("xl/worksheets/sheet2.xml", zip::write::SimpleFileOptions::default()).unwrap();
    book.write_all(b"<worksheet/>").unwrap();
    let mut bytes = book.finish().unwrap().into_inner();
    // The last entry of the directory states its unpacked size 24 bytes in.
    let size = bytes.windows(4).rposition(|it| it == b"PK\x01\x02").unwrap() + 24;
    bytes[size..size + 4].copy_from_slice(&900_000_000_u32.to_le_bytes());
    std::fs::write(path, bytes).unwrap();
    assert_eq!(outages(&world), [None]);
}

#[test]
fn a_side_file_holds_up_no_day_and_can_be_given_again() {
    for (file, text, is_set_aside) in [
        ("outages.csv", "cell_id,start,end", false),
        ("outages.csv", "", false),
        ("outages.csv", "cell,from~c1,today", true),
        ("outages.xlsx", "no workbook", true),
        ("coverage.csv", "cell_id,zone,share~c1,nowhere,1", true),
        ("population.csv", "code,% 18+~01101,80", true),
        ("holidays.csv", "date~\0\0\0", true),
    ] {
        let world = town();
        put_day(&world);
        put(&world, file, text);
        let report = world.ingest().unwrap();
        assert_eq!(world.presence().len(), 1, "{text}");
        assert_eq!(
            report.warnings.iter().any(|it| it.contains("set aside")),
            is_set_aside,
            "{text}"
        );
        assert!(!report.files_loaded.iter().any(|it| it == file), "{text}");
        assert!(world.ingest().unwrap().nothing_changed(), "{text}");
    }
    for (file, text) in [
        ("opt_out.csv", "number~1"),
        ("sensitive_places.csv", "latitude,longitude,radius_m~45,9,100~x,9,100"),
    ] {
        let world = town();
        put_day(&world);
        put(&world, file, text);
        assert!(world.ingest().is_err(), "{file}");
    }
}

#[test]
fn no_release_waits_for_a_delivery_of_side_files() {
    let world = town();
    let is_dispensable = || {
        ingest::deliveries(&world.raw).unwrap().deliveries[0].has_only_side_files(&world.instance)
    };
    put(&world, "outages.csv", "cell,from~c1,today");
    assert!(is_dispensable());
    put(&world, "sensitive_places.csv", "latitude,longitude");
    assert!(!is_dispensable());
}
