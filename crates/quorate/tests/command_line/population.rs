//! Population figures of a simulated operator whose share of the market is 15 to 60 %, against the whole population.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};

use publication::dimension::bands::{DAYPART_HOURS, DAYPARTS};

use crate::World;

type Record = BTreeMap<String, String>;

/// True customers and adults, by the labels of a cell.
type Truth = BTreeMap<Vec<String>, [f64; 2]>;

fn read(path: &Path) -> Vec<Record> {
    csv::Reader::from_path(path).unwrap().deserialize().map(Result::unwrap).collect()
}

/// The rows of a true table, summed by the labels that `key` gives them.
fn truth(world: &World, file: &str, key: impl Fn(&Record) -> Option<Vec<&str>>) -> Truth {
    let mut all = Truth::new();
    for row in read(&world.path("operator/truth").join(file)) {
        let Some(key) = key(&row) else { continue };
        let own = all.entry(key.into_iter().map(str::to_owned).collect()).or_default();
        own[0] += row["customers"].parse::<f64>().unwrap();
        own[1] += row["adults"].parse::<f64>().unwrap();
    }
    all
}

/// How far the true customers of a table's cells, times their weights, are from the true adults, as a share of these;
/// and the same with one weight for all cells.
///
/// The true customers include those whose phones left no event, whom no table counts. So both are scaled to the true
/// total, and [`present_over_true`] checks the level.
fn errors(folder: &Path, (level, keys): (&str, &[&str]), truth: &Truth) -> [f64; 2] {
    let rows = read(&folder.join("weighted.csv"));
    let cell = |row: &Record| {
        let labels: Vec<String> = keys.iter().map(|it| row[*it].clone()).collect();
        Some((row["weight"].parse::<f64>().ok()?, *truth.get(&labels)?))
    };
    let cells: Vec<(f64, [f64; 2])> =
        rows.iter().filter(|it| it["level"] == level).filter_map(cell).collect();
    assert!(cells.len() >= 5, "{level}: {cells:?}");
    let [customers, adults] = [0, 1].map(|at| cells.iter().map(|it| it.1[at]).sum::<f64>());
    let level = adults / cells.iter().map(|(weight, truth)| weight * truth[0]).sum::<f64>();
    [None, Some(adults / customers)].map(|one| {
        let error = |(weight, [customers, adults]): &(f64, [f64; 2])| {
            (one.unwrap_or(level * weight) * customers - adults).abs()
        };
        cells.iter().map(error).sum::<f64>() / adults
    })
}

/// The published adults of an average day over the true ones, whose table is a sum of two days.
fn present_over_true(folder: &Path, by_hour: &Truth) -> f64 {
    let (mut published, mut adults) = (0.0, 0.0);
    for row in read(&folder.join("weighted.csv")) {
        let truth = by_hour.get(&vec![row["present_in"].clone(), row["hour"].clone()]);
        if let (Some(truth), Ok(figure)) = (truth, row["average_day_weighted"].parse::<f64>()) {
            published += figure;
            adults += truth[1] / 2.0;
        }
    }
    published / adults
}

fn release(world: &World, product: &str) -> PathBuf {
    let released = world.data(&["release", "run", product, "--period", "2026-10", "--partial"]);
    world.path("data/releases").join(released[0]["id"].as_str().unwrap())
}

fn daypart(row: &Record) -> &'static str {
    DAYPARTS.label(row["hour"].parse().unwrap()).unwrap()
}

#[test]
fn weights_add_at_most_five_per_cent_of_error_to_present_people_and_to_flows() {
    let world = World::new();
    let size = "--subscribers 60000 --days 2 --seed 1 --origin SG --pages 0 --events 4";
    world.json(&[vec!["simulate", "--dir", "operator"], size.split(' ').collect()].concat());
    world.json(&["init", "data", "--fixed-prices"]);
    world.keep_everything();
    let policy = "data/policy/policy.toml";
    world.edit(policy, "coverage = []", "coverage = [\"SG\"]");
    world.edit(
        policy,
        "presence = \"presence.toml\"",
        "present_population = \"present_population.toml\"",
    );
    world.edit(policy, "web_audience = \"web_audience.toml\"", "trips = \"trips.toml\"");
    world.edit("data/policy/trips.toml", "starts = 3", "starts = 1");
    world.data(&["ingest", "operator/raw"]);
    let sql = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM subscriber";
    assert!(
        world.refused(&["query", "--weighted", sql], 1, "I53").contains("release residents first")
    );
    let [_, present, trips] =
        ["residents", "present_population", "trips"].map(|it| release(&world, it));

    // Both days are working days.
    let by_hour = truth(&world, "adults_present.csv", |it| {
        Some(vec![it["district"].as_str(), it["hour"].as_str()])
    });
    let at_noon: Truth = by_hour.clone().into_iter().filter(|it| it.0[1] == "13").collect();
    let by_part = truth(&world, "adults_present.csv", |it| {
        let is_middle = DAYPART_HOURS.contains(&it["hour"].parse().unwrap());
        is_middle.then(|| vec![it["district"].as_str(), daypart(it)])
    });
    let flows = |is_by_part: bool| {
        truth(&world, "adults_trips.csv", |it| {
            let key = [it["from_lad"].as_str(), it["to_lad"].as_str(), daypart(it)];
            (key[0] != key[1]).then(|| key[..2 + usize::from(is_by_part)].to_vec())
        })
    };
    let hourly = ("district_hour_day_type", &["present_in", "hour"][..]);
    let found = [
        errors(&present, hourly, &by_hour),
        errors(&present, hourly, &at_noon),
        errors(&present, ("district_daypart_home_area", &["present_in", "daypart"]), &by_part),
        errors(&trips, ("flow", &["origin_lad", "destination_lad"]), &flows(false)),
        errors(
            &trips,
            ("flow_daypart", &["origin_lad", "destination_lad", "daypart"]),
            &flows(true),
        ),
    ];
    assert!(found.iter().all(|it| it[0] < 0.05) && found[0][1] > 0.15, "{found:?}");
    // A fifth of the phones leave no event in these two days.
    let level = present_over_true(&present, &by_hour);
    assert!((0.9..1.1).contains(&level), "{level}");

    // SQL and exports have the figures of the file.
    let rows = read(&trips.join("weighted.csv"));
    let rows = rows.iter().filter(|it| it["level"] == "flow");
    let most = rows.filter_map(|it| it["rows_weighted"].parse::<i64>().ok()).max().unwrap();
    let asked = world.data(&["query", "SELECT MAX(rows_weighted) AS n FROM released.trips__flow"]);
    assert_eq!(asked["rows"][0]["n"], most);
    let id = trips.file_name().unwrap().to_str().unwrap();
    let licence = ["--licence", "CC0", "--licence-url", "https://example.org/licence"];
    world.data(&[&["release", "export", id, "--to", "out"][..], &licence].concat());
    let text = |path: PathBuf| fs::read_to_string(path).unwrap();
    let observed = format!("ROWS_WEIGHTED,2026-10,{most},");
    assert!(text(world.path("out/sdmx/flow.csv")).to_uppercase().contains(&observed));
    assert!(text(world.path("out/viajes.csv")).contains(&format!("|{most}|")));
    // The page has the estimates, which add the short trips.
    let estimated = world.data(&["estimate", "trips", "--by", "origin_lad,destination_lad"]);
    let flows = estimated["estimates"].as_array().unwrap();
    let most = flows.iter().filter_map(|flow| flow["value"].as_i64()).max().unwrap();
    let page = text(trips.join("report.html"));
    assert!(
        page.contains("weighted to the adult population") && page.contains(&format!("[{most}.0,"))
    );

    // So have the matrices for transport models.
    let matrices = crate::contents(&world.path("out/flows/estimates/flow"));
    let has_most = |bytes: &[u8]| {
        String::from_utf8_lossy(bytes).split([',', '\r', '\n']).any(|cell| cell == most.to_string())
    };
    assert!(matrices.iter().any(|(_, bytes)| has_most(bytes)), "{most}");

    // A question about everybody finds the census, and is paid for once.
    let census = read(&world.path("operator/raw/population.csv"));
    let adults: f64 = census.iter().map(|it| it["people"].parse::<f64>().unwrap()).sum();
    let customers = world.data(&["query", sql])["rows"][0]["n"].as_f64().unwrap();
    let spent = world.data(&["ledger", "budget"]);
    let found = world.data(&["query", "--weighted", sql])["rows"][0]["n"].as_f64().unwrap();
    assert!((found / adults - 1.0).abs() < 0.01 && found > 2.0 * customers, "{found} {adults}");
    assert_eq!(world.data(&["ledger", "budget"]), spent);

    // Most visits of such quiet phones leave no trace, so a seen visitor stands for far more than the census's weight.
    let sql = "SELECT COUNT(DISTINCT subscriber_id) AS n FROM stay WHERE district = 'SG1' AND segment IN ('worker', 'visitor')";
    let [seen, estimated] = [&["query", sql][..], &["query", "--weighted", sql]]
        .map(|words| world.data(words)["rows"][0]["n"].as_f64().unwrap());
    let correction = estimated / seen / (found / customers);
    assert!((1.5..4.0).contains(&correction), "{seen} {estimated} {correction}");
}
