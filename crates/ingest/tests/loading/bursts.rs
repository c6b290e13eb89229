//! Which calls of a phone are use, under the default mapping.

use publication::{LogLack, VisitRule};

use super::fixture::{CUSTOMERS, World, adult, milliseconds};

/// Milliseconds after 09:00, host and kilobytes.
type Record = (i64, &'static str, u32);

const PUSH: Record = (-600_000, "mtalk.google.com", 1);

#[derive(Clone, Copy, PartialEq)]
enum Log {
    WithBytes,
    WithoutBytes,
}

/// One person, with the records of each day from 2 October on.
fn delivered(days: &[&[Record]], log: Log) -> World {
    let world = World::new();
    world.write("customers.csv", CUSTOMERS, &[adult("test-000001")]);
    let mut rows = Vec::new();
    for (day, records) in (2..).zip(days) {
        let morning: i64 = milliseconds(&format!("2026-10-{day:02}T09:00:00Z")).parse().unwrap();
        rows.extend(
            records.iter().map(|(at, host, size)| {
                format!("test-000001,{},{host},20,{size}000", morning + at)
            }),
        );
    }
    let last = if log == Log::WithBytes { "bytes" } else { "other" };
    world.write("web/part.csv", &format!("subscriber_id,time,host,duration_s,{last}"), &rows);
    world
}

fn loaded(days: &[&[Record]], log: Log) -> World {
    let world = delivered(days, log);
    world
        .ingest_as("2026-10", Some(&format!("2026-10-02..2026-10-{:02}", days.len() + 1)))
        .unwrap();
    world
}

/// Each case is a day, with the sites that were used on it.
fn check(log: Log, cases: &[(&[Record], &str)]) -> World {
    let world = loaded(&cases.iter().map(|(records, _)| *records).collect::<Vec<_>>(), log);
    let (list, visits) = (world.snapshot().sites, world.visits());
    for (day, (records, expected)) in (2..).zip(cases) {
        let own = visits.iter().filter(|(date, ..)| *date == format!("2026-10-{day:02}"));
        let mut sites: Vec<&str> =
            own.map(|(_, _, site, ..)| &*list.site(*site).unwrap().domain).collect();
        sites.sort_unstable();
        assert_eq!(sites.join(" "), *expected, "{records:?}");
    }
    world
}

#[test]
fn pages_and_apps_count_and_what_they_call_does_not() {
    let cases: &[(&[Record], &str)] = &[
        (
            &[
                (0, "www.argos.co.uk", 900),
                (400, "connect.facebook.net", 90),
                (900, "www.facebook.com", 4),
            ],
            "argos.co.uk",
        ),
        (&[(0, "www.argos.co.uk", 900), (900, "www.youtube.com", 800)], "argos.co.uk"),
        (&[PUSH, (0, "www.argos.co.uk", 900), (8_000, "www.facebook.com", 4)], "argos.co.uk"),
        (
            &[
                (0, "www.unlisted.org", 90),
                (300, "www.youtube.com", 800),
                (900, "r1.googlevideo.com", 900),
            ],
            "",
        ),
        (&[(0, "api.puzzle.example.org", 300), (2_000, "graph.facebook.com", 10)], ""),
        (&[(0, "graph.facebook.com", 10), (200, "gql.reddit.com", 200)], "reddit.com"),
        (&[(0, "static.whatsapp.net", 7), (2_000, "pps.whatsapp.net", 370)], "whatsapp.com"),
        (&[(0, "www.facebook.com", 900), (300, "scontent.xx.fbcdn.net", 8_000)], "facebook.com"),
        (&[(0, "www.google.fr", 600), (200, "www.gstatic.com", 60)], "google.com"),
        (&[(0, "www.lloydsbank.com", 600)], "lloydsbank.co.uk"),
        (&[PUSH, (0, "iphone-ld.apple.com", 90), (60_000, "www.google.com", 6)], ""),
        // Chatter does not join two uses.
        (
            &[
                (0, "gql.reddit.com", 200),
                (4_000, "a.sync.org", 1),
                (8_000, "a.sync.org", 1),
                (12_000, "pps.whatsapp.net", 90),
            ],
            "reddit.com whatsapp.com",
        ),
        // Page views, with times in whole minutes.
        (
            &[(0, "www.google.com", 300), (0, "www.facebook.com", 300), (0, "www.tesco.com", 300)],
            "facebook.com google.com tesco.com",
        ),
    ];
    for log in [Log::WithBytes, Log::WithoutBytes] {
        let world = check(log, cases);
        let (vault, month) = (vault::Vault::open(&world.instance).unwrap(), world.snapshot());
        let method = vault.web_method(month.period, &month.sites);
        assert_eq!(method.rule, VisitRule::Bursts);
        assert_eq!(method.lacks.contains(&LogLack::Bytes), log == Log::WithoutBytes);
        assert_eq!(method.quality().contains("lacks bytes"), log == Log::WithoutBytes);
    }
}

#[test]
fn bytes_tell_use_from_keeping_in_touch() {
    check(
        Log::WithBytes,
        &[
            (&[(0, "gql.reddit.com", 2)], ""),
            (&[(0, "gql.reddit.com", 3)], "reddit.com"),
            (&[(0, "graph.facebook.com", 49)], ""),
            (&[(0, "graph.facebook.com", 50)], "facebook.com"),
            (
                &[PUSH, (0, "www.argos.co.uk", 900), (4_000, "www.tesco.com", 900)],
                "argos.co.uk tesco.com",
            ),
        ],
    );
}

const CLINIC: [Record; 6] = [
    (0, "www.nhs.uk", 9),
    (200, "www.googletagmanager.com", 90),
    (300, "www.youtube.com", 900),
    (400, "-", 9),
    (8_000, "r1.googlevideo.com", 9_000),
    (9_000, "a.sync.org", 1),
];

#[test]
fn a_sensitive_site_and_all_that_it_loads_leave_no_row() {
    let shop = [(60_000, "www.tesco.com", 900), (60_100, "fonts.gstatic.com", 20)];
    let dating = [(0, "graph.facebook.com", 90), (100, "api.gotinder.com", 9)];
    for log in [Log::WithBytes, Log::WithoutBytes] {
        let with = loaded(
            &[&[&CLINIC[..], &shop].concat(), &CLINIC, &dating, &[CLINIC[0], CLINIC[2]]],
            log,
        );
        assert_eq!(with.web_rows(), loaded(&[&shop], log).web_rows());
        assert_eq!(with.visits().len(), 1);
    }
}

#[test]
fn rows_that_wait_for_their_day_are_decided_before_they_are_stored() {
    let next_day =
        [&CLINIC[..], &[(60_000, "www.tesco.com", 900), (60_100, "graph.facebook.com", 9)]]
            .concat();
    let world = delivered(&[&[(0, "www.argos.co.uk", 900)], &next_day], Log::WithBytes);
    let report = world.ingest_as("2026-10", Some("2026-10-02..2026-10-02")).unwrap();
    // The shop's record, and one count of other records.
    assert_eq!(report.rows_held["visit"], 2);
    assert_eq!(report.rows["web"].dropped["not_used"], 3);
}

#[test]
fn duplicates_links_and_the_pixels_of_a_hidden_page_make_no_audience() {
    let keeping_in_touch =
        [PUSH, (0, "gql.reddit.com", 2), (60_000, "www.google.com", 9)].repeat(10);
    let hidden_page = [(0, "-", 900), (900, "www.facebook.com", 5), (950, "alb.reddit.com", 5)];
    let after_it = [PUSH, (0, "-", 900), (3_000, "www.tesco.com", 900)];
    check(
        Log::WithBytes,
        &[
            (&keeping_in_touch, ""),
            (&hidden_page, ""),
            (&hidden_page[..2], ""),
            (&after_it, "tesco.com"),
        ],
    );
    let links =
        ["www.theguardian.com", "www.argos.co.uk", "www.tesco.com"].map(|host| (7_000, host, 0));
    let with_its_files = [&links[..], &[(7_000, "assets.theguardian.com", 0)]].concat();
    let page_first = [&links[..], &[(6_800, "www.currys.co.uk", 0)]].concat();
    check(
        Log::WithoutBytes,
        &[(&links, ""), (&with_its_files, "theguardian.com"), (&page_first, "currys.co.uk")],
    );
}

#[test]
fn a_few_odd_hosts_leave_a_log_of_page_views_what_it_is() {
    let pages = (0..8).map(|page| {
        (61_000 * page, if page < 4 { "www.google.com" } else { "www.facebook.com" }, 0)
    });
    let day: Vec<Record> = pages
        .chain([(900_000, "webmail.example.org", 0), (990_000, "ad.doubleclick.net", 0)])
        .collect();
    check(Log::WithoutBytes, &[(&day, "facebook.com google.com")]);
}

#[test]
fn the_mapping_says_what_a_log_is() {
    let day = [
        (0, "www.argos.co.uk", 1),
        (1_500, "www.facebook.com", 1),
        (600_000, "www.google.com", 900),
    ];
    for (log, expected) in [
        ("page_views", "argos.co.uk facebook.com google.com"),
        ("flows", "google.com"),
        ("dns", "argos.co.uk"),
    ] {
        let world = delivered(&[&day], Log::WithBytes);
        world.map("web", "# log = \"flows\"", &format!("log = \"{log}\""));
        world.ingest_as("2026-10", Some("2026-10-02..2026-10-02")).unwrap();
        let list = world.snapshot().sites;
        let mut sites: Vec<&str> = world
            .visits()
            .iter()
            .map(|(_, _, site, ..)| &*list.site(*site).unwrap().domain)
            .collect();
        sites.sort_unstable();
        assert_eq!(sites.join(" "), expected, "{log}");
    }
}

#[test]
fn the_kind_of_a_log_is_proposed_from_its_hosts_and_columns() {
    let world = World::new();
    for (other_host, column, value, expected) in [
        ("webmail.example.org", "bytes", "9000", "page_views"),
        ("stats.g.doubleclick.net:443", "bytes", "9000", "flows"),
        ("www.tesco.com", "type", "AAAA", "dns"),
    ] {
        let hosts = ["www.bbc.co.uk", other_host, "-"].into_iter().cycle();
        let rows = (10..90)
            .zip(hosts)
            .map(|(row, host)| format!("test-00000{},17909316{row}123,{host},{value}", row % 9));
        let file = world.write(
            "log.csv",
            &format!("subscriber_id,time,host,{column}"),
            &rows.collect::<Vec<_>>(),
        );
        let text = ingest::infer(&[file], &world.instance.zone()).unwrap().remove(0).text;
        assert!(text.contains(&format!("\nlog = \"{expected}\"")), "{text}");
    }
}

#[test]
fn time_at_an_unlisted_page_is_nobodys() {
    // Each record claims 20 seconds, and is left after 10.
    let turns = (0..60).map(|turn| {
        (10_000 * turn, if turn % 2 == 0 { "www.bbc.co.uk" } else { "www.unlisted.org" }, 900)
    });
    let visits = loaded(&[&turns.collect::<Vec<_>>()], Log::WithBytes).visits();
    assert_eq!(visits.iter().map(|(.., minutes)| *minutes).collect::<Vec<_>>(), [5]);
}
