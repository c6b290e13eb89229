//! Independent counts beside the estimates.

use std::fmt::Write;
use std::fs;

use jiff::civil::date;

use super::{World, load, world};

/// 600 people of Manchester spend a Saturday afternoon in Leeds, and their phones are seen in every hour.
fn released() -> World {
    let world = world("footfall");
    let day = |person| {
        let town = move |hour| usize::from(person < 600 && (12..17).contains(&hour));
        (0..24).map(move |hour| (person, hour, town(hour), "data_start,0,1"))
    };
    world.edit("data/policy/policy.toml", "rho = \"0.05\"", "rho = \"0.5\"");
    let policy = world.path("data/policy/footfall.toml");
    let prices = fs::read_to_string(&policy).unwrap();
    fs::write(policy, prices.replace("\"0.0006", "\"0.05").replace("\"0.0012", "\"0.05")).unwrap();
    load(&world, date(2026, 3, 7), 1_000, (0..1_000).flat_map(day));
    world.data(&["release", "run", "footfall", "--period", "2026-03"]);
    world
}

/// So many counters, each of which covers half of LS1 and counts two entries for a visitor.
fn load_doors(world: &World, doors: usize, entries: i64) -> serde_json::Value {
    let mut table = "Name;What;Place;Period;Count;entries_per_visitor;share\n".to_owned();
    for door in 0..doors {
        writeln!(table, "Door {door};entries;LS1;2026-03-07;{entries};2;0,5").unwrap();
    }
    fs::write(world.path("counts.csv"), table).unwrap();
    world.data(&["counts", "load", "counts.csv"])
}

#[test]
fn ten_counts_that_disagree_widen_the_ranges_and_nine_change_nothing() {
    let world = released();
    let figure = || {
        let request = ["estimate", "visits", "--place", "LS1", "--period", "2026-03-07"];
        let figure = world.data(&request)["estimates"][0].take();
        ["value", "low", "high"].map(|key| figure[key].as_i64().unwrap())
    };
    let [value, low, high] = figure();

    let first = load_doors(&world, 9, 600)["comparisons"][0].take();
    assert!(first["counted"] == 600.0 && (300..700).contains(&value), "{first}");
    assert_eq!(first["estimate"]["value"].to_string().trim_end_matches(".0"), value.to_string());
    // The range's width follows the calibration, which is mostly noise with so few people.
    let beyond_range = 2 * high;
    load_doors(&world, 9, beyond_range);
    assert_eq!(figure(), [value, low, high]);

    // These replace the nine.
    assert_eq!(load_doors(&world, 10, beyond_range)["comparisons"].as_array().unwrap().len(), 10);
    let [calibrated, _, higher] = figure();
    assert!(calibrated == value && higher > beyond_range, "{high} {higher}");

    // A file with one bad line changes nothing.
    let table = "name,what,place,period,count\nMall,visitors,LS1,2026-03-07,500\nGate,entries,LS1,2026-03-07,900\n";
    fs::write(world.path("counts.csv"), table).unwrap();
    let error = world.refused(&["counts", "load", "counts.csv"], 1, "I34");
    assert!(error.contains("line 3") && error.contains("entries and not people"), "{error}");
    assert_eq!(figure()[2], higher);

    world.data(&["counts", "remove", "Door 0"]);
    assert_eq!(figure(), [value, low, high]);

    // A counter's own export has hours, local dates, and a day on which it was out.
    let table = "Name,What,Place,Period,Hour,Count,Entries per visitor\nMall,entries,Leeds,07/03/2026,13:00,\"1,200\",2\n\
                 Mall,entries,Leeds,07/03/2026,14:00,0,2\nMall,entries,Leeds,07/03/2026,15:00,300,2\n\
                 Mall,entries,Leeds,08/03/2026,13:00,900,2\nMall,entries,Leeds,08/03/2026,14:00,,2\n";
    fs::write(world.path("counts.csv"), table).unwrap();
    assert!(
        world.refused(&["counts", "load", "counts.csv"], 1, "I34").contains("--dates day-first")
    );
    let check = world.data(&["counts", "load", "counts.csv", "--dates", "day-first"]);
    let [.., door, mall] = &check["comparisons"].as_array().unwrap()[..] else { panic!("{check}") };
    assert!(door["name"] == "Door 9" && mall["counted"] == 750.0, "{check}");
    assert!(mall["place"] == "E08000035" && mall["period"] == "2026-03-07", "{mall}");
}
