//! Every row that was read is somewhere in the counts: in every file, class and batch.

use ingest::{IngestReport, RowCount};
use reference::SiteList;
use vault::Vault;

use super::fixture::{CELLS, CUSTOMERS, EVENTS, WEB, World, adult, cell, event, web};

fn out(rows: &RowCount) -> u64 {
    rows.dropped.values().chain(rows.quarantined.values()).sum()
}

fn check(report: &IngestReport) {
    for file in &report.files {
        assert_eq!(file.rows.read, file.rows.kept + out(&file.rows), "{file:?}");
    }
    for (class, rows) in &report.rows {
        assert_eq!(rows.read + rows.waited, rows.kept + out(rows), "{class}: {rows:?}");
        let of_files = |of: fn(&RowCount) -> u64| {
            report.files.iter().filter(|it| it.class == *class).map(|it| of(&it.rows)).sum::<u64>()
        };
        assert_eq!(of_files(|it| it.read), rows.read, "{class}");
        let sorted_out = rows.sorted_out.values().sum::<u64>();
        assert_eq!(
            of_files(|it| it.kept) + rows.waited,
            rows.kept + sorted_out,
            "{class}: {rows:?}"
        );
    }
    let missed = &report.cells_missed;
    let events = &report.rows["events"].quarantined;
    let placeless = ["unknown_cell", "cell_not_valid", "misplaced_cell", "ambiguous_cell"]
        .map(|it| events.get(it).unwrap_or(&0));
    let told = missed.cells.iter().map(|it| it.events).sum::<u64>() + missed.others;
    assert_eq!(told, placeless.into_iter().sum::<u64>(), "{missed:?}");
}

/// One of `all`.
fn pick<'all>(rng: &mut fastrand::Rng, all: &[&'all str]) -> &'all str {
    all[rng.usize(..all.len())]
}

#[test]
fn rows_read_are_rows_kept_and_rows_out_whatever_comes() {
    let sites = SiteList::built_in();
    let site =
        |sensitive| &*sites.sites.iter().find(|it| it.sensitive == sensitive).unwrap().domain;
    for seed in 0..8 {
        let mut rng = fastrand::Rng::with_seed(seed);
        let world = World::new();
        world.tolerate_wrong_rows();
        let objector = adult("test-000003").replace("true,false,true", "true,true,true");
        let customers =
            [adult("test-000001"), adult("test-000002"), objector, adult("test-000001")];
        world.write("customers.csv", CUSTOMERS, &customers);
        let cells = [
            ("here", 0, ""),
            ("far", 4_000, ""),
            ("old", 0, "2026-10-01"),
            ("two", 0, ""),
            ("two", 4_000, ""),
        ]
        .map(|it| cell(it.0, it.1, "", it.2));
        world.write("cells.csv", CELLS, &cells);
        for day in 1..=3 {
            for part in 0..rng.u32(1..3) {
                let ids =
                    ["test-000001", "test-000002", "test-000001", "test-000003", "stranger", ""];
                // Rows of the days before and after are late, or wait.
                let at = |rng: &mut fastrand::Rng| {
                    let (day, hour) = (rng.u32(day - 1..=day + 1).max(1), rng.u32(10..12));
                    format!("2026-10-{day:02}T{hour}:{:02}:00Z", rng.u32(..3))
                };
                let noon = format!("2026-10-{day:02}T12:00:00Z");
                let mut events: Vec<String> = (0..rng.usize(1..60))
                    .map(|_| {
                        let named =
                            pick(&mut rng, &["here", "here", "far", "old", "two", "nowhere", ""]);
                        event(pick(&mut rng, &ids), &at(&mut rng), named)
                    })
                    .collect();
                // No file is without a row of its day.
                events.push(event("test-000002", &noon, "here"));
                world.write(&format!("events/2026-10-0{day}-{part}.csv"), EVENTS, &events);
                let mut records: Vec<String> = (0..rng.usize(1..60))
                    .map(|_| {
                        let hosts =
                            [site(false), site(false), "", "", site(true), "a/b", "other.example"];
                        web(pick(&mut rng, &ids), &at(&mut rng), pick(&mut rng, &hosts), 1)
                    })
                    .collect();
                records.push(web("test-000002", &noon, site(false), 1));
                world.write(&format!("web/2026-10-0{day}-{part}.csv"), WEB, &records);
            }
            check(&world.ingest().unwrap());
        }
    }
}

#[test]
fn cells_that_events_name_in_vain_are_told_by_days_and_nobody_s_number_is() {
    let world = World::new();
    world.tolerate_wrong_rows();
    let ids: Vec<String> = (0..12).map(|it| format!("test-{it:06}")).collect();
    world.write("customers.csv", CUSTOMERS, &ids.iter().map(|it| adult(it)).collect::<Vec<_>>());
    world.write("cells.csv", CELLS, &[cell("old", 0, "", "2026-09-30"), cell("here", 0, "", "")]);
    let mut rows = vec![event(&ids[0], "2026-10-02T12:00:00Z", "old")];
    for id in &ids {
        rows.push(event(id, "2026-10-02T12:00:00Z", "new-mast"));
        rows.push(event(id, "2026-10-03T12:00:00Z", "new-mast"));
        // A subscriber's number in the wrong column, and somebody else's that few people share.
        rows.push(event(id, "2026-10-02T12:00:00Z", "test-000007"));
    }
    rows.push(event(&ids[0], "2026-10-02T12:00:00Z", "447700900001"));
    rows.extend(
        ["2026-10-02T13:00:00Z", "2026-10-03T13:00:00Z"].map(|it| event(&ids[0], it, "here")),
    );
    world.write("events/2026-10-02..2026-10-03.csv", EVENTS, &rows);
    let report = world.ingest().unwrap();
    check(&report);
    let told: Vec<_> = report
        .cells_missed
        .cells
        .iter()
        .map(|it| (it.cell.as_deref(), it.events, &it.first_day[8..], &it.last_day[8..]))
        .collect();
    let expected = [
        (Some("new-mast"), 24, "02", "03"),
        (None, 12, "02", "02"),
        (None, 1, "02", "02"),
        (Some("old"), 1, "02", "02"),
    ];
    assert_eq!(told, expected);
    assert!(report.cells_missed.cells[1].first_row.ends_with(".csv row 4"));
}

#[test]
fn the_vault_says_which_days_it_holds_and_nothing_of_few_people() {
    let world = World::new();
    let ids: Vec<String> = (0..50).map(|it| format!("test-{it:06}")).collect();
    world.write("customers.csv", CUSTOMERS, &ids.iter().map(|it| adult(it)).collect::<Vec<_>>());
    world.write("cells.csv", CELLS, &[cell("here", 0, "", "")]);
    let all = |time: &str| ids.iter().map(|it| event(it, time, "here")).collect::<Vec<_>>();
    let early = event(&ids[0], "2026-10-01T03:00:00Z", "here");
    let rows = [all("2026-10-01T08:00:00Z"), all("2026-10-01T19:00:00Z"), vec![early]].concat();
    world.write("events/2026-10-01.csv", EVENTS, &rows);
    world.write("events/2026-10-03.csv", EVENTS, &[event(&ids[0], "2026-10-03T08:00:00Z", "here")]);
    world.ingest().unwrap();
    let holdings = Vault::open(&world.instance).unwrap().holdings().unwrap();
    let [october] = &holdings[..] else { panic!("{holdings:?}") };
    assert_eq!((october.people, october.files["events"]), (Some(50), 2));
    let [events, web] = &october.classes[..] else { panic!("{october:?}") };
    assert_eq!((events.class, events.days_in_period, web.days.len()), ("events", 31, 0));
    assert_eq!(events.missing, ["2026-10-02", "2026-10-04..2026-10-31"]);
    let days: Vec<_> =
        events.days.iter().map(|it| (it.rows, it.first_hour.zip(it.last_hour))).collect();
    assert_eq!(days, [(Some(101), Some((9, 20))), (None, None)]);
}
