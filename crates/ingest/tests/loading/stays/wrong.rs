//! What wrong or extreme input does to stays; docs/place.md lists the cases that operators meet.

use ingest::IngestReport;

use super::{CELLS, CUSTOMERS, DAY, EVENTS, ONE, STAYS, World};
use super::{adult, cell, event, events, replace, stays, world, write_day};

fn quarantined(report: &IngestReport, class: &str) -> Vec<(&'static str, u64)> {
    report.rows[class].quarantined.clone().into_iter().collect()
}

/// A topology that lacks the third of October.
fn with_gap(world: &World) {
    let places = [("a-home", 0), ("b-work", 4_000)].into_iter();
    let rows = places.flat_map(|(name, at)| {
        [cell(name, at, "2026-01-01", "2026-10-02"), cell(name, at, "2026-10-04", "")]
    });
    world.write("cells.csv", CELLS, &rows.collect::<Vec<_>>());
    for day in 2..=4 {
        write_day(world, day, &events(ONE, day, DAY));
    }
}

#[test]
fn a_day_without_topology_refuses_the_load_or_stays_empty_until_it_is_replaced() {
    let strict = World::new();
    strict.write("customers.csv", CUSTOMERS, &[adult(ONE)]);
    with_gap(&strict);
    let refused = strict.ingest().unwrap_err();
    assert!(
        refused.code() == "I41" && refused.to_string().contains("cell_not_valid 4"),
        "{refused}"
    );

    let world = world();
    with_gap(&world);
    let report = world.ingest().unwrap();
    assert!(report.warnings.iter().any(|it| it.contains("2026-10-03 is sealed without any rows")));
    assert!(stays(&world).len() == 8 && stays(&world).iter().all(|it| !it.starts_with("03")));
    world.write("cells.csv", CELLS, &[cell("a-home", 0, "", ""), cell("b-work", 4_000, "", "")]);
    assert!(world.ingest().unwrap().warnings.iter().all(|it| !it.contains("earlier topology")));
    replace(&world, "2026-10-03");
    assert_eq!(stays(&world)[4..8], ["03 0:30@0", "03 7:00@0", "03 9:00@1", "03 10:30@1"]);
}

#[test]
fn a_cell_at_impossible_coordinates_makes_no_stay_and_interrupts_none() {
    let world = world();
    let wrong = [
        ("null-island", "0,0"),
        ("swapped", "-2.24,53.48"),
        ("atlantic", "50.0,-30.0"),
        ("off-the-globe", "95.0,200.0"),
        ("not-a-number", "NaN,inf"),
    ];
    let mut cells = vec![cell("a-home", 0, "", ""), cell("b-work", 4_000, "", "")];
    cells.extend(wrong.map(|(name, place)| format!("{name},{place},4G,,")));
    world.write("cells.csv", CELLS, &cells);
    let times = (1..).zip(wrong).map(|(hour, it)| format!("0{hour}:00@{}", it.0));
    write_day(
        &world,
        2,
        &events(ONE, 2, &format!("{DAY} {}", times.collect::<Vec<_>>().join(" "))),
    );
    let report = world.ingest().unwrap();
    assert_eq!(report.rows["cells"].kept, 2);
    assert_eq!(quarantined(&report, "events"), [("misplaced_cell", 5)]);
    assert_eq!(stays(&world), STAYS);
}

#[test]
fn steps_are_counted_through_a_clock_change() {
    for (period, day, from, to, hours) in [
        ("2026-10", 25, "00:00:00+01:00", "04:00:00+00:00", 5),
        ("2026-03", 29, "00:00:00+00:00", "04:00:00+01:00", 3),
    ] {
        let world = world();
        let rows = [from, to].map(|it| event(ONE, &format!("{period}-{day}T{it}"), "a-home"));
        world.write(&format!("events/{period}-{day}.csv"), EVENTS, &rows);
        world.ingest_as(period, None).unwrap();
        assert_eq!(stays(&world), [format!("{day} 0:00@0"), format!("{day} {hours}:00@0")]);
    }
}

#[test]
fn a_source_whose_clock_is_hours_off_is_reported() {
    for (shift, is_reported) in [(0, false), (9, true)] {
        let world = world();
        let awake = (7..24).flat_map(|hour| (0..600).map(move |it| ((hour + shift) % 24, it)));
        let rows = awake.map(|(hour, at)| {
            event(
                ONE,
                &format!("2026-10-02T{hour:02}:{:02}:{:02}+01:00", at / 10, at % 10),
                "a-home",
            )
        });
        write_day(&world, 2, &rows.collect::<Vec<_>>());
        let warnings = world.ingest().unwrap().warnings;
        assert_eq!(warnings.iter().any(|it| it.contains("when people are awake")), is_reported);
    }
}

#[test]
fn a_person_who_never_moves_has_one_sighting_a_day_if_events_are_under_ten_minutes_apart() {
    let world = world();
    let times: Vec<String> = (0..1_440)
        .step_by(9)
        .map(|minute| format!("{:02}:{:02}@a-home", minute / 60, minute % 60))
        .collect();
    for day in [2, 3] {
        write_day(&world, day, &events(ONE, day, &times.join(" ")));
    }
    world.ingest().unwrap();
    assert_eq!(stays(&world), ["02 0:00-23:50@0", "03 0:00-23:50@0"]);
}

#[test]
fn a_hundred_thousand_events_of_one_person_make_at_most_nine_rows_a_step_and_change_nobody_else() {
    let (world, mut rng) = (world(), fastrand::Rng::with_seed(1));
    world.write("customers.csv", CUSTOMERS, &[adult(ONE), adult("test-000003")]);
    let mut cells = vec![cell("a-home", 0, "", ""), cell("b-work", 4_000, "", "")];
    cells.extend((0..200).map(|it| cell(&format!("c-{it}"), 5_000 + it, "", "")));
    world.write("cells.csv", CELLS, &cells);
    let midnight = "2026-10-02T00:00:00+01:00".parse::<jiff::Timestamp>().unwrap().as_millisecond();
    let mut rows = events(ONE, 2, DAY);
    rows.extend((0..100_000).map(|_| {
        let at = midnight + rng.i64(0..86_400_000);
        format!("test-000003,{at},data_start,c-{},,1000", rng.u8(0..200))
    }));
    write_day(&world, 2, &rows);
    world.ingest().unwrap();
    let (calm, restless): (Vec<_>, Vec<_>) =
        world.stays().into_iter().partition(|it| it.1.mast < 2);
    let calm: Vec<_> = calm.iter().map(|it| it.1.first).collect();
    assert_eq!(calm, [6, 84, 108, 126]);
    assert!((1..=9 * 288).contains(&restless.len()), "{}", restless.len());
    assert!(restless.windows(2).all(|it| it[0].1.last <= it[1].1.first));
}
