//! A header in another form gives the result of the clean file, under the same mapping and contract.

use super::{put, put_customers, put_day, town};

#[test]
fn separators_case_blanks_and_titles_change_nothing() {
    let world = town();
    put_day(&world);
    world.ingest().unwrap();
    let forms = [
        "CELL_ID,LATITUDE,LONGITUDE,Valid Date Start,valid-date-end~c2,45.019,9.001,,",
        "sep=;~cell_id;latitude;longitude;valid_date_start;valid_date_end~c3;45,019;9,001;;",
        "Cells, today~~cell_id \t latitude\tlongitude\tvalid_date_start\tvalid_date_end~c4\t45.019\t9.001\t\t",
    ];
    for (day, cells) in (3..).zip(forms) {
        put(&world, "cells.csv", cells);
        let noon = crate::loading::fixture::milliseconds(&format!("2026-10-0{day}T12:00:00Z"));
        let events = format!("Subscriber ID|Event Time|Cell ID~test-000000|{noon}|c{}", day - 1);
        put(&world, &format!("events/2026-10-0{day}.csv"), &events);
        world.ingest().unwrap();
    }
    let wards: Vec<u16> = world.presence().into_iter().map(|(_, _, ward, _)| ward).collect();
    assert_eq!(wards, [0, 1, 1, 1]);
}

#[test]
fn an_optional_column_may_have_blanks_too() {
    let world = town();
    put_day(&world);
    let noon = crate::loading::fixture::milliseconds("2026-10-02T12:00:07Z");
    let log = format!(
        "subscriber_id, time, host, duration_s, Bytes~test-000000,{noon},www.argos.co.uk,30,900000"
    );
    put(&world, "web/2026-10-02.csv", &log);
    let files = world.ingest().unwrap().files;
    assert!(files.iter().any(|file| file.columns.contains_key("bytes") && file.rows.kept == 1));
}

#[test]
fn an_objection_is_never_taken_for_a_title_and_no_column_is_guessed() {
    let world = town();
    put_customers(&world, &["01101"; 3]);
    for list in [
        "447700900001~SUBSCRIBER_ID~test-000001",
        "SUBSCRIBER_ID,Subscriber ID~test-000001,test-000002",
    ] {
        put(&world, "opt_out.csv", list);
        assert!(world.ingest().is_err(), "{list}");
    }
    put(&world, "opt_out.csv", "Objections~SUBSCRIBER_ID~test-000001");
    assert_eq!(world.ingest().unwrap().people.total, 2);
}
