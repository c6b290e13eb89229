//! Footfall by the day of the week and the part of the day.

use super::{Date, Event, World, date, load, release, world};

const LEEDS: &str = "E08000035";
const PEOPLE: u32 = 4_000;

/// Who is in Leeds at an hour of a day from Thursday, 5 March. Each person is in one cell, so that nobody is clipped.
fn is_in_leeds(person: u32, day: i8, hour: i64) -> bool {
    match (day, hour) {
        // Both Thursdays.
        (0 | 7, 11..15) => person < 1_500,
        // Only the first of two Fridays.
        (1, 20..23) => (1_500..3_000).contains(&person),
        // The one Saturday.
        (2, 11..15) => person >= 3_000,
        _ => false,
    }
}

fn load_day(world: &World, on: Date, like_day: i8) {
    let of_person = move |person: u32| {
        (0..23).map(move |hour| -> Event {
            (person, hour, usize::from(is_in_leeds(person, like_day, hour)), "data_start,0,1")
        })
    };
    load(world, on, PEOPLE, (0..PEOPLE).flat_map(of_person));
}

#[test]
fn each_day_of_the_week_is_averaged_over_its_own_loaded_days() {
    let world = world("footfall_week");
    let policy = "data/policy/footfall_week.toml";
    world.edit(policy, "every = \"quarter\"\nstarts = 3", "");
    world.edit(
        policy,
        "rho = \"0.0012\", average_day_rho = \"0.0012\"",
        "rho = \"0.01\", average_day_rho = \"0.02\"",
    );
    // One mast serves all of Leeds, so the people there lie in several of its districts.
    world.edit(policy, "\"present_in\"", "\"present_lad\"");
    for day in [0, 1, 2, 7, 8] {
        load_day(&world, date(2026, 3, 5 + day), day);
    }
    let rows = release(&world, ("footfall_week", "2026-03"), "data.csv");
    assert!(rows.iter().all(|row| ["4", "5", "6"].contains(&row["day_of_week"].as_str())));
    for (day, part, truth) in
        [("4", "10-16", 1_500.0), ("5", "20-24", 750.0), ("6", "10-16", 1_000.0)]
    {
        let is_cell = |row: &&std::collections::BTreeMap<String, String>| {
            [&row["present_lad"], &row["day_of_week"], &row["daypart"]] == [LEEDS, day, part]
        };
        let measured: f64 = rows.iter().find(is_cell).unwrap()["average_day"].parse().unwrap();
        assert!((measured / truth - 1.0).abs() < 0.2, "{day} {part}: {measured}");
        let sql = format!(
            "SELECT daily_visitors FROM figures.daily_visitors_by_day_of_week_and_daypart \
             WHERE place = '{LEEDS}' AND day_of_week = {day} AND daypart = '{part}'"
        );
        let found = &world.data(&["query", &sql])["rows"][0]["daily_visitors"];
        assert!((found.as_f64().unwrap() / truth - 1.0).abs() < 0.2, "{day} {part}: {found}");
    }

    // The next month has other days of the week, and is of the same series.
    load_day(&world, date(2026, 4, 13), 0);
    world.data(&["days", "accept", "2026-04-13"]);
    let rows = release(&world, ("footfall_week", "2026-04"), "data.csv");
    assert!(!rows.is_empty() && rows.iter().all(|row| row["day_of_week"] == "1"));
}
