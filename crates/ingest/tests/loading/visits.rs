//! From web records to visits: which records qualify, and under which site and brand they are stored.

use std::fs;

use error::Result;
use ingest::IngestReport;

use super::fixture::{CUSTOMERS, WEB, World, adult, milliseconds};

/// One adult, under these keys of `[visits]` and with these files next to the mapping.
fn world(keys: &str, files: &[(&str, &str)]) -> World {
    let world = World::new();
    world.map("web", "[columns]", &format!("[visits]\n{keys}\n[columns]\nbytes = \"bytes\""));
    for (name, text) in files {
        fs::write(world.instance.mapping_dir().join(name), text).unwrap();
    }
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    world
}

/// Loads one day of October: local time, host, seconds and bytes.
fn load(world: &World, day: u8, records: &[(&str, &str, &str, &str)]) -> Result<IngestReport> {
    let row = |(time, host, seconds, bytes): &(&str, &str, &str, &str)| {
        let time = milliseconds(&format!("2026-10-{day:02}T{time}:00+01:00"));
        format!("{time},test-000001,{host},sni,{bytes},{seconds},")
    };
    world.write(
        &format!("web/2026-10-{day:02}.csv"),
        WEB,
        &records.iter().map(row).collect::<Vec<_>>(),
    );
    world.ingest()
}

/// Site, brand, hour and minutes of each visit, in order of time.
fn visits(world: &World) -> Vec<String> {
    let (list, mut all) = (world.snapshot().sites, world.visits());
    all.sort_by_key(|it| (it.0.clone(), it.3));
    let text = |&(_, _, site, hour, minutes): &(String, u32, u32, u8, u16)| {
        format!(
            "{} {} {hour} {minutes}",
            list.site(site).unwrap().domain,
            list.brand_of(site).unwrap()
        )
    };
    all.iter().map(text).collect()
}

fn dropped(report: &IngestReport) -> Vec<(&str, u64)> {
    report.rows["web"].dropped.iter().map(|it| (*it.0, *it.1)).collect()
}

#[test]
fn a_day_counted_by_hand() {
    let keys = "seconds_at_least = 2\nbytes_at_least = 2000\nbackground_hours = [2, 3]\nbackground_seconds = 10\n";
    let world = world(keys, &[]);
    let records = [
        ("02:10", "spotify.com", "9", "900000"),
        ("03:10", "reddit.com", "120", "9000"),
        // One visit under two names: 5 and 60 seconds, and 30 for reading. The pauses are no use.
        ("08:00", "www.youtube.com", "5", "3000"),
        ("08:20", "r1.googlevideo.com", "60", "9000000"),
        ("08:45", "m.youtube.com", "", "3000"),
        // Too short, so it does not join the visits around it.
        ("09:10", "youtube.com", "1", "1999"),
        ("09:30", "r2.googlevideo.com", "200", ""),
        ("10:00", "bbc.co.uk", "", ""),
        ("11:00", "pixel.facebook.com", "60", "9000"),
        ("12:00", "mtalk.google.com", "600", "9000"),
        ("13:00", "cloudflare-ech.com", "60", "9000"),
        ("14:00", "www.nhs.uk", "1", "1"),
    ];
    let report = load(&world, 2, &records).unwrap();
    let expected = ["reddit.com Reddit 3 2", "youtube.com YouTube 8 2", "youtube.com YouTube 9 3"];
    assert_eq!(visits(&world), expected);
    let reasons = [
        ("background_host", 1),
        ("background_hour", 1),
        ("host_not_visible", 1),
        ("sensitive_site", 1),
        ("short_record", 2),
        ("third_party_host", 1),
    ];
    assert_eq!(dropped(&report), reasons);
    assert_eq!(world.records(), (10, 1));
}

#[test]
fn the_lists_of_an_operator_come_in_the_usual_forms_and_a_listed_site_overrides_them() {
    let keys = "built_in_hosts = false\nthird_party = [\"ads.txt\"]\nbackground = [\"own.txt\"]\naliases = \"names.csv\"\n";
    let ads = "[Adblock Plus 2.0]\n! a list\n||ads.bbc.co.uk^\n||reddit.com^$third-party\n/banner/*\n0.0.0.0 t.itv.com # one\n";
    let files = [
        ("ads.txt", ads),
        ("own.txt", "sync.sky.com\n"),
        ("names.csv", "host;site\ntv.example;itv.com\n"),
    ];
    let world = world(keys, &files);
    let hosts = [
        "eu.ads.bbc.co.uk",
        "t.itv.com",
        "sync.sky.com",
        "reddit.com",
        "a.tv.example",
        "mtalk.google.com",
    ];
    let times = ["01:00", "02:00", "03:00", "04:00", "05:00", "06:00"];
    let records: Vec<_> = times.into_iter().zip(hosts).map(|it| (it.0, it.1, "60", "")).collect();
    let report = load(&world, 2, &records).unwrap();
    assert_eq!(
        visits(&world),
        ["reddit.com Reddit 4 1", "itv.com ITV 5 1", "google.com Google 6 1"]
    );
    assert_eq!(dropped(&report), [("background_host", 1), ("third_party_host", 2)]);
    let said = "1 lines name no whole host and are not used; the first is line 5";
    assert!(report.warnings.iter().any(|it| it.contains(said)), "{:?}", report.warnings);
}

#[test]
fn a_site_changes_its_brand_at_midnight_and_loaded_days_keep_theirs() {
    let brands = |lines: &str| format!("site,brand,from\nitv.com,Third,2026-10-20\n{lines}");
    let world = world("brands = \"brands.csv\"\n", &[("brands.csv", &brands(""))]);
    let state =
        |text: &str| fs::write(world.instance.mapping_dir().join("brands.csv"), text).unwrap();
    load(&world, 14, &[("23:59", "itv.com", "600", "")]).unwrap();
    let first = [("00:00", "itv.com", "60", "")];
    for (text, words) in [
        (
            brands("itv.com,Second,2026-10-14\n"),
            "[I44]: `itv.com` becomes Second on 2026-10-14, but visits are loaded until",
        ),
        ("site,brand,from\n".to_owned(), "[I44]: the list of sites differs"),
        (brands("itv.com,Renamed,\n"), "[I44]: the list of sites differs"),
        (
            brands("www.itv.com,Second,2026-10-20\n"),
            "line 3: `itv.com` has a brand from the same day in line 2",
        ),
        (brands("itv.com,Second,15/10/2026\n"), "line 3: `15/10/2026` is not a day"),
        (brands("itv.example,Second,2026-10-15\n"), "line 3: `itv.example` is not on the list"),
    ] {
        state(&text);
        let said = load(&world, 15, &first).unwrap_err().to_string();
        assert!(said.contains(words), "{said}");
    }
    state(&brands("itv.com,Second,2026-10-15\n"));
    load(&world, 15, &first).unwrap();
    load(&world, 20, &first).unwrap();
    assert_eq!(visits(&world), ["itv.com ITV 23 1", "itv.com Second 0 1", "itv.com Third 0 1"]);
}

#[test]
fn rules_that_cannot_work_are_refused_before_a_row_is_read() {
    for (keys, words) in [
        ("bytes_at_least = 1", "bytes_at_least needs the column bytes"),
        ("background_hours = [2]", "background_seconds = 10"),
        ("background_hours = [24]\nbackground_seconds = 5", "from 0 to 23"),
        ("second_at_least = 2", "seconds_at_least"),
    ] {
        let world = World::with_one_of_each();
        world.map("web", "[columns]", &format!("[visits]\n{keys}\n[columns]"));
        let said = world.ingest().unwrap_err().to_string();
        assert!(said.contains("[I30]") && said.contains(words), "{said}");
    }
}
