//! A small rehearsal (docs/rehearsal.md). The people are seeded and the noise is not, so each bound is many standard
//! errors wide, and none is about time.

#![expect(clippy::print_stdout, reason = "a failure shows the scoreboard")]

use std::collections::BTreeSet;
use std::path::Path;

use rehearsal::{Geography, Month, Scoreboard, Settings, rehearse, render};

/// The people whom the world's SIMs belong to, about.
const PEOPLE: f64 = 5_200.0;

#[test]
fn an_operator_lives_through_two_month_ends_with_the_default_settings() {
    if !["faketime", "psql", "curl"].into_iter().all(testkit::has) {
        return;
    }
    let (program, folder) =
        (Path::new(env!("CARGO_BIN_EXE_quorate")), tempfile::tempdir().unwrap());
    let settings = Settings {
        sims: 6_000,
        events: 6,
        pages: 1,
        seed: 1,
        few_nights: true,
        abroad: false,
        whole_days: true,
    };
    let board =
        rehearse(program, Geography::Census, &settings, &folder.path().join("life"), &|_| ())
            .unwrap();
    println!("{}", render(&board, None));

    assert_eq!(board.broken_promises(), [""; 0]);
    // On a busy machine, the built-in engine answers until the partner's PostgreSQL has started.
    assert!(board.failures.iter().all(|failure| failure.starts_with("psql: temporary table")));
    // One decision follows the restore, and no file is edited.
    assert!(board.interventions.len() <= 1);
    assert!(board.interventions.iter().all(|it| it.action.starts_with("quorate ")));
    assert!(board.alerts.values().flatten().any(|matter| matter.contains("missing: 2026-11-09")));
    for step in ["restore", "export", "psql: charged question", "portal: flows"] {
        assert!(board.timings.contains_key(step), "{step}");
    }
    board.months[..2].iter().for_each(is_published_and_near_the_truth);

    // A scoreboard is read back from its JSON, and a comparison shows what has changed.
    let mut later: Scoreboard = serde_json::from_value(serde_json::json!(board)).unwrap();
    later.sizes_mb.insert("disk: export".to_owned(), 1_000_000);
    let change = format!("1000000 ({})", board.sizes_mb["disk: export"]);
    assert!(render(&later, Some(&board)).contains(&change));
}

fn is_published_and_near_the_truth(month: &Month) {
    // The default mapping keeps neither the types of events nor foreign SIMs.
    assert_eq!(month.unpublished.keys().collect::<Vec<_>>(), ["activity", "inbound"]);
    assert!(month.rho_planned.is_some_and(|planned| month.rho_charged <= planned + 1e-9));
    assert!(month.residents_in_sql.is_some_and(|found| (found / PEOPLE - 1.0).abs() < 0.25));

    let unscored = month.products.iter().filter(|own| own.figures.is_empty());
    let unscored: BTreeSet<&str> = unscored.map(|own| own.product.as_str()).collect();
    assert_eq!(unscored, ["home_agreement"].into());

    // These products infer nothing, so about 95 in 100 of their intervals hold.
    let counted = ["residents", "web_audience", "web_usage", "web_reach", "web_overlap"];
    let (mut cells, mut held) = (0, 0);
    for own in month.products.iter().filter(|own| counted.contains(&own.product.as_str())) {
        for figure in own.figures.iter().filter(|figure| !figure.is_population) {
            cells += figure.cells;
            held += figure.ranges_held;
        }
    }
    assert!(cells >= 20 && 2 * held > cells, "{held} of {cells}");
}
