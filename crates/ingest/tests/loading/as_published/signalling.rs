//! Events alone, with the positions of their masts.

use vault::masts;

use super::{CELLS, World, put, town};

/// The town with a day of events, under the mapping that is proposed for it.
fn proposed(events: &str) -> World {
    mapped(town(), events)
}

fn mapped(world: World, events: &str) -> World {
    let path = put(&world, "day-2026-10-02.csv", events);
    let proposal = ingest::infer(&[path], &world.instance.zone()).unwrap().remove(0);
    assert_eq!(proposal.class, Some("events"), "{}", proposal.text);
    let text =
        proposal.text.replace("# people", "people").replace("only = \"\"", "only = \"the test\"");
    world.instance.put_mapping("events", &text).unwrap();
    world
}

#[test]
fn the_layouts_of_public_samples_are_proposed_and_load() {
    for events in [
        "UID,DAYS,TIMES,LAT,LNG,SPEED,CELLLAT,CELLLNG~1,20261002,83418,45.02,9.1,6,45.001,9.001~1,20261002,213418,45.0,9.1,5,45.019,9.001",
        "user_id,stime,longitude,latitude,date~a1,202610020834,9.001,45.001,20261002~a1,202610022134,9.001,45.019,20261002",
        "imsi,d,t,cell_id,bts_lat,bts_lon~7,2026-10-02,08:34:18,5,45.001,9.001~7,2026-10-02,21:34:18,6,45.019,9.001",
        "start time,location(latitude/lontitude),user id~2026-10-02 08:34:18,45.001/9.001,a1~2026-10-02 21:34:18,45.019/9.001,a1",
        "msisdn,time,geometry~393000000001,2026-10-02 08:34:18,POINT (9.001 45.001)~393000000001,2026-10-02 21:34:18,POINT(9.001 45.019)",
        "IMEI_Caller,IMSI_Caller,Call_Start,CELL_ID,Lat,Lon~351234560000001,222010000000001,2026-10-02 08:34:18,5,45.001,9.001~351234560000001,222010000000001,2026-10-02 21:34:18,6,45.019,9.001",
        "A59432230,2026-10-02 08:34:18,5,45.0011,9.0011~A59432230,2026-10-02 21:34:18,54,45.0191,9.0011",
        "222010000000001,2026-10-02 08:34:18,45.0011,9.0011~222010000000001,2026-10-02 21:34:18,45.0191,9.0011",
    ] {
        let world = proposed(events);
        world.ingest().unwrap_or_else(|it| panic!("{events}: {it}"));
        let seen: Vec<_> =
            world.presence().into_iter().map(|(_, _, ward, hour)| (ward, hour)).collect();
        assert_eq!(seen, [(0, 8), (1, 21)], "{events}");
        assert!(world.snapshot().has_night_homes());
    }
}

#[test]
fn events_join_area_and_cell_where_the_list_does() {
    let world = town();
    let files = [
        put(
            &world,
            "masts.csv",
            "longitude,latitude,laci~9.001,45.001,16789-67567924~9.001,45.019,16789-67567931",
        ),
        put(
            &world,
            "raw.csv",
            "timestamp,imsi,lac_id,cell_id~1790920000000,222010000000001,16789,67567924",
        ),
    ];
    let proposals = ingest::infer(&files, &world.instance.zone()).unwrap();
    for line in ["cell_id = \"laci\"", "cell_id = [\"lac_id\", \"cell_id\"]"] {
        assert!(proposals.iter().any(|it| it.text.contains(line)), "{line}");
    }
}

#[test]
fn a_stray_time_hides_no_column_and_a_large_sector_keeps_its_masts_apart() {
    let world = super::with_zones("id,lat,lon~a,45,9~b,45.2,9", &["tract=id"]).unwrap();
    let row = |step: i64| {
        format!(
            "~u1,{},{},9.001",
            1_790_920_000 + 120 * step,
            if step < 60 { 45.001 } else { 45.031 }
        )
    };
    let world = mapped(
        world,
        &format!(
            "user_id,time,lat,lon~u1,-1,45.001,9.001{}",
            (0..120).map(row).collect::<String>()
        ),
    );
    world.ingest().unwrap();
    let masts: std::collections::BTreeSet<u32> =
        world.stays().iter().map(|(_, it)| it.mast).collect();
    assert_eq!(masts.len(), 2);
}

const ONE_PERSON: &str = "user_id,time,lat,lon~u1,2026-10-02T08:00:00Z,45.001,9.001~u1,2026-10-02T09:00:00Z,45.001,9.001";

#[test]
fn no_row_changes_the_masts_at_which_others_are_counted() {
    let network = |events: &str| {
        let world = proposed(events);
        world.ingest().unwrap();
        masts::read(&world.snapshot().stays.masts.unwrap()).unwrap()
    };
    assert_eq!(
        network(ONE_PERSON),
        network(&format!("{ONE_PERSON}~u2,2026-10-02T08:00:00Z,45.016,9.004"))
    );
}

#[test]
fn a_sensitive_place_shuts_the_unlisted_masts_around_it_and_no_list_is_mixed_in() {
    let world = proposed(ONE_PERSON);
    put(&world, "sensitive_places.csv", "latitude,longitude,radius_m~45.018,9,50");
    assert_eq!(world.ingest().unwrap().rows["events"].dropped["sensitive_place"], 2);
    put(&world, "cells.csv", &format!("{CELLS}~c1,45.001,9.001,4G,,"));
    assert_eq!(world.ingest().unwrap_err().code(), "I47");
}
