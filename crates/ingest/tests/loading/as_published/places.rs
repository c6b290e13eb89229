//! Nobody is moved into a regional geography, and no home or zone is lost to the way in which it is written.

use std::sync::Arc;

use arrow::array::{ArrayRef, BinaryArray, RecordBatch, StringArray};
use ingest::geography::Chosen;
use parquet::arrow::ArrowWriter;
use parquet::file::metadata::KeyValue;
use vault::Vault;

use super::{CELLS, EVENTS, World, event, put, put_customers, put_day, town, with_zones};

/// The sectors of those who have a home.
fn homes(world: &World) -> Vec<u16> {
    world.ingest().unwrap();
    world.people().into_iter().map(|(.., sector)| sector).filter(|it| *it != u16::MAX).collect()
}

#[test]
fn the_customers_of_the_next_town_have_no_home_here() {
    for list in [
        "pcds,tract,lat,long~A1,01102,45.01,9~B1,07101,45.03,9",
        "Postcodes~postcode;lat;lon~A1;45,01;9~B1;45,2;9",
        "postcode,sector~A1,1102~B1,07101",
    ] {
        let world = town();
        put(&world, "postcodes.csv", list);
        put(&world, "population.csv", "zone,people~01102,10");
        put_customers(&world, &[&["A1"][..], &["B1"; 120]].concat());
        assert_eq!(homes(&world), [1], "{list}");
        let census = Vault::open(&world.instance).unwrap().population().unwrap().unwrap();
        assert!(census.census(&world.snapshot().geography).is_regional());
    }
}

#[test]
fn events_at_the_masts_of_the_next_town_are_not_counted_here() {
    let world = town();
    put_day(&world);
    put(&world, "cells.csv", &format!("{CELLS}~c1,45.001,9.001,4G,,~c2,45.3,9.001,4G,,"));
    world.ingest().unwrap();
    world.write(
        "events/2026-10-03.csv",
        EVENTS,
        &[event("test-000000", "2026-10-03T12:00:00Z", "c2")],
    );
    assert_eq!(world.ingest().unwrap().rows["events"].dropped["elsewhere"], 1);
    assert_eq!(world.presence().len(), 1);
}

#[test]
fn a_postcode_is_the_same_with_any_blank() {
    let world = World::new();
    put_customers(
        &world,
        &["BL1 1AA", "BL1\u{a0}1AA", "bl1\u{202f}1aa", "\u{200b}BL1 1AA", "BL1-1AA"],
    );
    let found = homes(&world);
    assert_eq!(found, [found[0]; 5]);
}

#[test]
fn zones_with_lost_zeros_or_points_in_metres_are_refused_with_that_cause() {
    for (table, field, cause) in [
        ("id,lat,lon~1101,45,9~10101,45.1,9", "id", "leading zero"),
        ("GEOID,lat,lon~6001400100,37.8,-122.2", "GEOID", "leading zero"),
        ("id,x,y~A101,-172500,7130000", "id", "are not degrees"),
    ] {
        let refusal = with_zones(table, &[&format!("tract={field}"), &format!("state={field}:2")])
            .unwrap_err();
        assert!(refusal.to_string().contains(cause), "{refusal}");
    }
    let world = World::new();
    let path =
        put(&world, "z.csv", "lsoa,msoa,lad,x,y~E01011300,E02002400,E08000035,-172500,7130000");
    assert!(Chosen::census(&[path]).err().unwrap().to_string().contains("outside Great Britain"));
}

#[test]
fn two_places_with_one_code_are_refused_and_the_parts_of_one_are_joined() {
    let zones = |names: [&str; 2], level: &str| {
        let feature = |(name, west): (&str, u8)| {
            let ring = format!("[[9.{west},45],[9.{west}5,45],[9.{west}5,45.1],[9.{west},45]]");
            format!(
                r#"{{"type":"Feature","properties":{{"code":"T1","name":"{name}"}},"geometry":{{"type":"Polygon","coordinates":[{ring}]}}}}"#
            )
        };
        let features: Vec<String> = names.into_iter().zip([1, 2]).map(feature).collect();
        let file = tempfile::NamedTempFile::with_suffix(".geojson").unwrap();
        let text = format!(r#"{{"type":"FeatureCollection","features":[{}]}}"#, features.join(","));
        std::fs::write(&file, text).unwrap();
        Chosen::hierarchy(&[file.path().to_owned()], &[level.parse().unwrap()], "Land")
            .map(|chosen| chosen.geography.sectors.len())
    };
    let refusal = zones(["Mill", "Harbour"], "tract=code").unwrap_err().to_string();
    assert!(refusal.contains("`T1` is both `Mill` and `Harbour`"), "{refusal}");
    assert_eq!(zones(["Mill", "Harbour"], "tract=code@code").unwrap(), 1);
    assert_eq!(zones(["Mill", "MILL"], "tract=code").unwrap(), 1);
}

#[test]
fn geoparquet_gives_zones_in_the_system_that_it_names() {
    // One polygon of one ring with five corners, with the lowest byte first: a square kilometre of Leeds.
    let mut shape = [&[1][..], &[3_u32, 1, 5].map(u32::to_le_bytes).concat()].concat();
    for (east, north) in [(0.0, 0.0), (1e3, 0.0), (1e3, 1e3), (0.0, 1e3), (0.0, 0.0)] {
        shape.extend([429_500.0 + east, 433_300.0 + north].map(f64::to_le_bytes).concat());
    }
    let columns: [(&str, ArrayRef); 2] = [
        ("code", Arc::new(StringArray::from(vec!["T1"]))),
        ("geom", Arc::new(BinaryArray::from_vec(vec![&shape]))),
    ];
    let (world, batch) = (World::new(), RecordBatch::try_from_iter(columns).unwrap());
    let path = world.raw.join("tracts.parquet");
    let mut file =
        ArrowWriter::try_new(std::fs::File::create(&path).unwrap(), batch.schema(), None).unwrap();
    let geo = r#"{"primary_column":"geom","columns":{"geom":{"encoding":"WKB","crs":{"id":{"authority":"EPSG","code":27700}}}}}"#;
    file.append_key_value_metadata(KeyValue::new("geo".to_owned(), geo.to_owned()));
    file.write(&batch).unwrap();
    file.close().unwrap();
    let land =
        Chosen::hierarchy(&[path], &["tract=code".parse().unwrap()], "Land").unwrap().geography;
    let tract = &land.sectors[0];
    assert!((tract.lat - 53.8).abs() < 0.005 && (tract.lon + 1.546).abs() < 0.005, "{tract:?}");
}

#[test]
fn geoparquet_is_limited_by_its_decoded_size() {
    use parquet::data_type::{ByteArray, ByteArrayType};
    use parquet::file::properties::{EnabledStatistics, WriterProperties};

    // Each of 1,100 rows has the same megabyte.
    let geo = r#"{"primary_column":"geometry","columns":{"geometry":{"encoding":"WKB"}}}"#;
    let notes = vec![parquet::file::metadata::KeyValue::new("geo".to_owned(), geo.to_owned())];
    let settings = WriterProperties::builder()
        .set_key_value_metadata(Some(notes))
        .set_statistics_enabled(EnabledStatistics::None);
    let schema =
        parquet::schema::parser::parse_message_type("message zones { required binary geometry; }")
            .unwrap();
    let file = tempfile::NamedTempFile::with_suffix(".parquet").unwrap();
    let mut table = parquet::file::writer::SerializedFileWriter::new(
        file.as_file(),
        schema.into(),
        settings.build().into(),
    )
    .unwrap();
    let mut group = table.next_row_group().unwrap();
    let mut column = group.next_column().unwrap().unwrap();
    let rows = vec![ByteArray::from(vec![0; 1_000_000]); 1_100];
    column.typed::<ByteArrayType>().write_batch(&rows, None, None).unwrap();
    column.close().unwrap();
    group.close().unwrap();
    table.close().unwrap();
    let refusal = ingest::shapes::Features::read(file.path(), None).err().unwrap();
    assert!(refusal.what().contains("larger than 1 GB"), "{refusal}");
}
