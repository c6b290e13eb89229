//! Phones are bursty and unsteady between masts: smooth ones would flatter every estimate.

use std::collections::{BTreeMap, BTreeSet};

use simulator::World;

use super::fixture::{calm, made, rows, table};

fn float(count: usize) -> f64 {
    u32::try_from(count).unwrap().into()
}

/// The expected figures are those of another program with the same model of events, on real travel diaries.
#[test]
fn events_come_in_bursts_from_changing_masts() {
    let mut world = World { subscribers: 4_000, days: 5, web_per_day: 0.0, ..calm() };
    world.first_day = jiff::civil::date(2026, 11, 2);
    world.rates.scale("tablet", 0.0).unwrap();
    let (folder, _) = made(&world);
    let raw = folder.path().join("raw");
    let customers = rows(&raw.join("customers.csv")).into_iter();
    let mut phones: BTreeMap<String, BTreeSet<(i64, String)>> =
        customers.map(|it| (it["subscriber_id"].clone(), BTreeSet::new())).collect();
    let cells = rows(&raw.join("cells.csv"));
    let masts: BTreeMap<_, _> =
        cells.iter().map(|it| (&it["cell_id"], (&it["latitude"], &it["longitude"]))).collect();
    for row in table(&raw, "events") {
        let time = row["event_time"].parse::<i64>().ok().filter(|it| *it > 0);
        if let Some((own, time)) = phones.get_mut(&row["subscriber_id"]).zip(time) {
            own.insert((time / 1_000, row["cell_id"].clone()));
        }
    }
    let counts = || phones.values().map(|it| float(it.len()));
    let mean = counts().sum::<f64>() / 4_000.0;
    let spread = (counts().map(|it| (it - mean).powi(2)).sum::<f64>() / 4_000.0).sqrt() / mean;
    let with_events = |seconds: i64| {
        let spans = phones.values().map(|own| own.iter().map(|it| it.0 / seconds).collect());
        float(spans.map(|it: BTreeSet<i64>| it.len()).sum()) / 20_000.0
    };
    let steps: Vec<_> = phones.values().flat_map(|it| it.iter().zip(it.iter().skip(1))).collect();
    let quick: Vec<_> = steps.iter().filter(|(one, next)| next.0 - one.0 < 300).collect();
    let changes =
        quick.iter().filter(|(one, next)| masts.get(&one.1) != masts.get(&next.1)).count();
    for (what, found, expected, within) in [
        ("events a day", mean / 5.0, 12.0, 0.05),
        ("spread among people", spread, 1.18, 0.12),
        ("silent days", 1.0 - with_events(86_400), 0.136, 0.15),
        ("hours of a day with events", with_events(3_600), 4.04, 0.06),
        ("gaps under five minutes", float(quick.len()) / float(steps.len()), 0.505, 0.05),
        ("changes of mast in these", float(changes) / float(quick.len()), 0.155, 0.2),
    ] {
        assert!((found / expected - 1.0).abs() < within, "{what}: {found}");
    }
}
