//! Files as programs, spreadsheets and other time zones leave them: read as they were meant, or refused with an
//! explanation.

use std::fs;
use std::sync::Arc;

use arrow::array::{
    ArrayRef, Date32Array, Float64Array, Int64Array, RecordBatch, StringArray, StructArray,
    Time32MillisecondArray,
};
use error::Result;
use ingest::IngestReport;
use jiff::tz::TimeZone;

use super::fixture::{CUSTOMERS, EVENTS, WEB, World, adult, event, milliseconds, web};

const ONE: &str = "test-000001";

fn load(world: &World) -> Result<IngestReport> {
    world.ingest_as("2026-10", None)
}

/// Hours in which somebody was seen, by day of the month.
fn seen(world: &World) -> Vec<(String, u8)> {
    world.presence().into_iter().map(|it| (it.0[8..].to_owned(), it.3)).collect()
}

fn parquet(world: &World, file: &str, columns: Vec<(&str, ArrayRef)>) {
    let batch = RecordBatch::try_from_iter(columns).unwrap();
    let path = world.raw.join(file);
    fs::create_dir_all(path.parent().unwrap()).unwrap();
    let out = fs::File::create(path).unwrap();
    let mut writer = parquet::arrow::ArrowWriter::try_new(out, batch.schema(), None).unwrap();
    writer.write(&batch).unwrap();
    writer.close().unwrap();
}

fn texts(values: &[&str]) -> ArrayRef {
    Arc::new(StringArray::from(values.to_vec()))
}

#[test]
fn a_table_in_folders_is_read_with_what_its_folders_say() {
    let world = World::with_one_of_each();
    let at = milliseconds("2026-10-05T12:00:00Z").parse::<i64>().unwrap();
    let time = || -> ArrayRef { Arc::new(Int64Array::from(vec![at])) };
    let own = || vec![("subscriber_id", texts(&[ONE])), ("event_time", time())];
    world.map("events", "cell_id = \"cell_id\"", "cell_id = \"mast\"");
    parquet(&world, "events/day=2026-10-05/mast=north-1/part-0.parquet", own());
    assert_eq!(load(&world).unwrap().days_sealed["presence"], ["2026-10-05"]);
    assert_eq!(seen(&world), [("05".to_owned(), 13)]);
    // The source may be the table itself, or one of its files.
    for source in ["events", "events/day=2026-10-05/mast=north-1/part-0.parquet"] {
        let twin = world.twin();
        twin.map("events", "cell_id = \"cell_id\"", "cell_id = \"mast\"");
        for file in ["customers.csv", "cells.csv"] {
            fs::copy(world.raw.join(file), twin.raw.join(file)).unwrap();
        }
        load(&twin).unwrap();
        fs::write(world.raw.join("events/_SUCCESS"), "").unwrap();
        let report = twin.ingest_from(&[world.raw.join(source)]).unwrap();
        assert_eq!(report.rows["events"].kept, 1, "{source}");
    }
}

#[test]
fn columns_within_columns_are_found_by_the_way_to_them() {
    let world = World::with_one_of_each();
    world.map("events", "\"subscriber_id\"", "\"who.msisdn\"");
    let who = StructArray::try_from(vec![("imsi", texts(&["1"])), ("msisdn", texts(&[ONE]))]);
    let at = milliseconds("2026-10-05T12:00:00Z");
    let time: ArrayRef = Arc::new(Int64Array::from(vec![at.parse::<i64>().unwrap()]));
    let who: ArrayRef = Arc::new(who.unwrap());
    let columns = vec![("cell_id", texts(&["north-1"])), ("who", who), ("event_time", time)];
    parquet(&world, "events/2026-10-05.parquet", columns);
    let line = format!(
        "{{\"who\":{{\"msisdn\":\"{ONE}\"}},\"event_time\":{at},\"cell_id\":\"north-1\"}}\n"
    );
    fs::write(world.raw.join("events/2026-10-05.jsonl"), line).unwrap();
    let report = load(&world).unwrap();
    assert_eq!((report.rows["events"].read, report.rows["events"].dropped["duplicate"]), (2, 1));
    // One long list has no rows, and the error says what to do.
    let world = World::with_one_of_each();
    fs::create_dir_all(world.raw.join("events")).unwrap();
    fs::write(world.raw.join("events/2026-10-05.jsonl"), "[{\"subscriber_id\":\"a\"},\n{}]\n")
        .unwrap();
    let error = load(&world).unwrap_err();
    assert!(error.code() == "I24" && error.to_string().contains("one object per line"), "{error}");
}

#[test]
fn dates_hours_and_cells_are_whole_numbers_in_any_type() {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &[adult("447700900001")]);
    world.write("cells.csv", "lac,ci,latitude,longitude", &["7,77,53.7965,-1.5479".to_owned()]);
    let topology =
        "cell_id = [\"lac\", \"ci\"]\nlatitude = \"latitude\"\nlongitude = \"longitude\"";
    world.map("cells", "cell_id = \"cell_id\"\nlatitude = \"latitude\"\nlongitude = \"longitude\"\nvalid_date_start = \"valid_date_start\"\nvalid_date_end = \"valid_date_end\"", topology);
    world.map("events", "cell_id = \"cell_id\"", "cell_id = [\"lac\", \"ci\"]");
    world.map("events", "time = \"epoch_ms\"", "time = \"rfc3339\"\nzone = \"local\"");
    world.map("events", "time = \"event_time\"", "time = [\"day\", \"hour\"]");
    let number = |it: f64| -> ArrayRef { Arc::new(Float64Array::from(vec![Some(it), None])) };
    let day: ArrayRef = Arc::new(Date32Array::from(vec![20_731; 2]));
    let hour: ArrayRef = Arc::new(Time32MillisecondArray::from(vec![47_100_000; 2]));
    let columns = vec![
        ("subscriber_id", number(447_700_900_001.0)),
        ("day", day),
        ("hour", hour),
        ("lac", number(7.0)),
        ("ci", number(77.0)),
    ];
    parquet(&world, "events/2026-10-05.parquet", columns);
    world.tolerate_wrong_rows();
    let report = load(&world).unwrap();
    assert_eq!((report.rows["events"].kept, report.rows["events"].quarantined["null_id"]), (1, 1));
    assert_eq!(seen(&world), [("05".to_owned(), 13)]);
}

#[test]
fn where_clocks_of_no_zone_make_another_day_the_zone_is_asked_for() {
    let world = World::with_one_of_each();
    world.map("events", "time = \"epoch_ms\"", "time = [\"rfc3339\", \"epoch_ms\"]");
    let row = event(ONE, "2026-10-05 22:00:00", "north-1");
    let path = world.write("events/2026-10-06.csv", EVENTS, &[row]);
    let error = load(&world).unwrap_err().to_string();
    assert!(error.contains("zone = \"local\"") && !error.contains("--days 2"), "{error}");
    std::fs::remove_file(path).unwrap();
    world.write("events/2026-10-06.csv", EVENTS, &[event(ONE, "2026-10-05T22:00:00Z", "north-1")]);
    let error = load(&world).unwrap_err().to_string();
    assert!(error.contains("--days 2026-10-05"), "{error}");
}

#[test]
fn a_name_that_nobody_can_read_a_day_of_seals_no_month() {
    let world = World::with_one_of_each();
    let row = event(ONE, "2026-10-05T12:00:00Z", "north-1");
    let path = world.write("events/cdr_05102026.csv", EVENTS, std::slice::from_ref(&row));
    let error = load(&world).unwrap_err();
    assert!(error.code() == "I52" && error.to_string().contains("--days"), "{error}");
    assert_eq!(world.ingest_as("2026-10", Some("2026-10-05")).unwrap().rows["events"].kept, 1);
    fs::remove_file(path).unwrap();
    let other = event(ONE, "2026-10-06T12:00:00Z", "north-1");
    world.write("events/year=2026/month=10/day=6/cdr.csv", EVENTS, &[other]);
    assert_eq!(load(&world).unwrap().days_sealed["presence"], ["2026-10-06"]);
}

/// Two days and a half of a person in New York, an event each hour and a visit that goes on past midnight.
fn in_new_york(cut: &[&str], keys: &str) -> World {
    let mut world = World::with_one_of_each();
    world.instance.config.timezone = TimeZone::get("America/New_York").unwrap();
    world.tolerate_wrong_rows();
    for mapping in ["events", "web"] {
        world.map(mapping, "[columns]", &format!("{keys}\n[columns]"));
    }
    let site = reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap();
    let all: Vec<String> = (4..6)
        .flat_map(|day| (0..24).map(move |hour| format!("2026-10-{day:02}T{hour:02}:10:00Z")))
        .chain((0..12).map(|hour| format!("2026-10-06T{hour:02}:10:00Z")))
        .collect();
    // A visit from 23:50 to 00:10 of New York's clocks, on 4 October.
    let visit = ["04T16:00", "05T03:50", "05T04:10", "05T16:00", "06T16:00"];
    let visit = visit.map(|it| format!("2026-10-{it}:00Z"));
    for day in cut {
        let own = |it: &&String| it.starts_with(day) || cut.len() == 1;
        let events: Vec<String> =
            all.iter().filter(own).map(|it| event(ONE, it, "north-1")).collect();
        let records: Vec<String> =
            visit.iter().filter(own).map(|it| web(ONE, it, &site.domain, 0)).collect();
        world.write(&format!("events/{day}.csv"), EVENTS, &events);
        world.write(&format!("web/{day}.csv"), WEB, &records);
        world.ingest_as("2026-10", (cut.len() == 1).then_some("2026-10-04..2026-10-05")).unwrap();
    }
    world
}

#[test]
fn stays_and_visits_are_the_same_however_files_are_cut_by_day() {
    let whole = in_new_york(&["2026-10-04..2026-10-06"], "");
    let expected = (whole.presence(), whole.visits());
    // Nothing crosses a local midnight, whatever file it is in: the visit is one on each day.
    // A day's two glances of 30 seconds make one minute.
    assert_eq!(
        expected.1.iter().map(|it| (it.3, it.4)).collect::<Vec<_>>(),
        [(12, 1), (23, 0), (0, 1), (12, 0)]
    );
    let cut = in_new_york(&["2026-10-04", "2026-10-05", "2026-10-06"], "cut = \"UTC\"");
    let days = ["2026-10-04", "2026-10-05"];
    let own = |day: &String| days.contains(&day.as_str());
    let presence: Vec<_> = cut.presence().into_iter().filter(|it| own(&it.0)).collect();
    let visits: Vec<_> = cut.visits().into_iter().filter(|it| own(&it.0)).collect();
    assert_eq!((presence, visits), expected);
    // Without that setting the evening is late, and the report says what to do.
    let world = in_new_york(&["2026-10-04"], "");
    let evening = event(ONE, "2026-10-06T01:10:00Z", "north-1");
    let next = event(ONE, "2026-10-06T12:10:00Z", "north-1");
    world.write("events/2026-10-06.csv", EVENTS, &[evening, next]);
    let report = world.ingest_as("2026-10", None).unwrap();
    assert!(report.warnings.iter().any(|it| it.contains("cut = \"UTC\"")), "{:?}", report.warnings);
}

#[test]
fn a_letter_or_a_unit_that_may_mean_two_things_is_asked_for() {
    let world = World::with_one_of_each();
    let of = |id: &str, consent: &str| {
        adult(id).replace("true,false,true", &format!("true,false,{consent}"))
    };
    world.write("customers.csv", CUSTOMERS, &[of(ONE, "Y"), of("test-000002", "T")]);
    let error = load(&world).unwrap_err();
    assert!(error.code() == "I33" && error.to_string().contains("both T and Y"), "{error}");
    let words = "values = { consent_vas = { true = [\"Y\"], false = [\"T\"] } }\n\n[columns]";
    world.map("customers", "[columns]", words);
    load(&world).unwrap();

    let world = World::with_one_of_each();
    let site = reference::SiteList::built_in().sites.iter().find(|it| !it.sensitive).unwrap();
    let record = |it: u32| web(ONE, "2026-10-05T12:00:00Z", &site.domain, 20_000 + it);
    world.write("web/2026-10-05.csv", WEB, &(0..100).map(record).collect::<Vec<_>>());
    let error = load(&world).unwrap_err();
    assert!(error.code() == "I33" && error.to_string().contains("milliseconds"), "{error}");
    world.map("web", "[columns]", "duration = \"milliseconds\"\n\n[columns]");
    load(&world).unwrap();
    assert_eq!(world.visits()[0].4, 0, "20 seconds are no whole minute");
}

#[test]
fn dates_radii_and_postcodes_that_cannot_be_meant_are_told() {
    let world = World::with_one_of_each();
    world.tolerate_wrong_rows();
    let ends = |date: &str| adult(ONE).replacen("2020-01-01,,", &format!("2020-01-01,{date},"), 1);
    for (date, people) in
        [("1900-01-01", 0), ("2019-06-01", 0), ("2019-12-31", 0), ("2027-01-01", 1)]
    {
        let world = World::with_one_of_each();
        world.tolerate_wrong_rows();
        world.write("customers.csv", CUSTOMERS, &[ends(date)]);
        let report = world.ingest().unwrap();
        let told = report.rows["customers"].quarantined.contains_key("ends_too_early");
        assert_eq!((report.people.new, told), (people, date < "2019-12-31"), "{date}");
    }
    // A list in kilometres would disable nothing.
    let place = "53.7965,-1.5479,0.3".to_owned();
    world.write("sensitive_places.csv", "latitude,longitude,radius_m", &[place]);
    let report = world.ingest().unwrap();
    assert_eq!(report.rows["sensitive_places"].quarantined["bad_radius"], 1);
}
