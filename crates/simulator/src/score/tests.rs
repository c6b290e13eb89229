//! The counts that the simulator notes while it writes its files are published here as releases. They share no
//! counting with the replay, so they must score perfectly, and wrong numbers must not.

use std::fs;

use serde_json::json;
use tempfile::TempDir;

use super::*;
use crate::{Rates, Truth, World, simulate_with_addresses};

struct Simulation {
    folder: TempDir,
    town: Town,
}

/// The labels of a cell as CSV, with its value.
type Cells = BTreeMap<String, f64>;

impl Simulation {
    fn new() -> Self {
        let origin = "SG".to_owned();
        let world =
            World { subscribers: 2_000, days: 4, origin, is_varied: true, ..World::default() };
        let folder = TempDir::new().unwrap();
        simulate_with_addresses(&world, folder.path()).unwrap();
        Self { folder, town: Town::new(&world).unwrap() }
    }

    /// One column of a file, summed by its first `labels` columns.
    fn noted(&self, file: &str, labels: usize, column: &str) -> Cells {
        let mut reader = csv::Reader::from_path(self.folder.path().join(file)).unwrap();
        let at = reader.headers().unwrap().iter().position(|name| name == column).unwrap();
        let mut cells = Cells::new();
        for row in reader.records().map(Result::unwrap) {
            let key: Vec<String> =
                row.iter().take(labels).map(|label| format!("\"{label}\"")).collect();
            *cells.entry(key.join(",")).or_default() += row[at].parse::<f64>().unwrap();
        }
        cells
    }

    /// Scores a release of one table, whose intervals have no width.
    fn score(&self, product: &str, columns: &str, measure: &str, cells: &Cells) -> ProductScore {
        let folder = TempDir::new().unwrap();
        let write = |name: &str, text: &str| fs::write(folder.path().join(name), text).unwrap();
        let is_weighted = measure == "people_weighted";
        let sums =
            if measure.starts_with("people") { json!([]) } else { json!([{ "measure": measure }]) };
        let tables = json!([{ "name": "t", "threshold": 1, "sums": sums }]);
        write(
            "manifest.json",
            &json!({ "id": "r", "product": product, "marginals": tables }).to_string(),
        );
        write(&format!("{product}.toml"), "");
        let file = |people: &str| {
            let mut text = format!(
                "level,{columns},{people},{people}_lo,{people}_hi,{measure},{measure}_lo,{measure}_hi\n"
            );
            for (labels, value) in cells {
                text += &format!("t,{labels}{}\n", format!(",{value}").repeat(6));
            }
            text
        };
        write("data.csv", &file("people"));
        if is_weighted {
            write("weighted.csv", &file(measure));
        }
        let zoning = self.town.zoning(&|position| Some(Zones::of_postcodes(position))).unwrap();
        let choices =
            Choices { zoning: &zoning, own_zones: &BTreeMap::new(), policy_dir: folder.path() };
        score(&self.town, &choices, &[folder.path().to_owned()]).unwrap().remove(0)
    }
}

fn is_near(found: f64, expected: f64) -> bool {
    (found - expected).abs() < 1e-9
}

#[test]
fn a_replay_gives_the_counts_that_were_noted_while_the_files_were_written() {
    let simulation = Simulation::new();
    for (product, columns, measure, file, column) in [
        ("residents", "sector,gender,age_band", "people", "residents", "people"),
        ("presence", "present_in,hour,day_type", "people", "presence", "people"),
        // The notes' segments differ: their workers include those of the night.
        ("visitors", "present_in", "people", "stays", "people"),
        ("visitors", "present_in", "rows", "dwell", "stays"),
        ("cross_visit", "present_lad,also_in_lad", "people", "pairs", "people"),
        ("web_usage", "site", "rows", "visits", "visits"),
        ("web_usage", "site", "minutes", "visits", "minutes"),
        ("place_web", "present_in,category", "people", "place_web", "people"),
        ("inbound", "mcc,present_in", "nights", "visitors", "nights"),
        ("trips", "origin_lad,destination_lad", "rows", "trips", "trips"),
    ] {
        let cells =
            simulation.noted(&format!("truth/{file}.csv"), columns.split(',').count(), column);
        let figure = simulation.score(product, columns, measure, &cells).figures.pop().unwrap();
        let tolerance = match product {
            // The notes leave people at home while they are abroad.
            "visitors" | "cross_visit" | "place_web" => 0.02,
            // They lack the moves at midnight, and have the ways under 500 m.
            "trips" => 0.05,
            // They round the minutes of each site.
            _ if measure == "minutes" => 1e-3,
            _ => 1e-9,
        };
        assert!((figure.found_over_true.unwrap() - 1.0).abs() < tolerance, "{product}: {figure:?}");
        assert!(figure.within_tenth > 1.0 - 2.0 * tolerance, "{product}: {figure:?}");
    }
    // The notes have whoever went to work at any hour. Of them, about two thirds went 1 km or more, and were there by day on both
    // working days.
    let noted = simulation.noted("truth/commutes.csv", 2, "people");
    let scored = simulation.score("commuting", "night_home_lad,workplace_lad", "people", &noted);
    assert!((1.4..1.7).contains(&scored.figures[0].found_over_true.unwrap()), "{scored:?}");
}

#[test]
fn population_figures_are_held_against_the_census() {
    let simulation = Simulation::new();
    let census = simulation.noted("raw/population.csv", 1, "people");
    let scored = simulation.score("residents", "sector", "people_weighted", &census);
    assert!((scored.population.unwrap().found_over_true.unwrap() - 1.0).abs() < 0.01);
    assert!(scored.customers.found_over_true.unwrap() > 2.0);
}

#[test]
fn a_wrong_cell_and_a_hidden_one_lower_the_scores() {
    let simulation = Simulation::new();
    let mut truth = simulation.noted("truth/residents.csv", 1, "people");
    let everybody: f64 = truth.values().sum();
    let (exact_cell, exact) = truth.pop_first().unwrap();
    let (doubled_cell, doubled) = truth.pop_first().unwrap();
    let published = Cells::from([(exact_cell, exact), (doubled_cell, 2.0 * doubled)]);
    let overall = simulation.score("residents", "sector", "people", &published).customers;
    assert!(is_near(overall.found_over_true.unwrap(), (exact + 2.0 * doubled) / (exact + doubled)));
    assert!(is_near(overall.within_tenth.unwrap(), exact / everybody));
    assert!(is_near(overall.ranges_hold.unwrap(), 0.5));
    let hidden = simulation.score("residents", "sector", "people", &Cells::new()).customers;
    assert_eq!((hidden.cells, hidden.found_over_true, hidden.within_tenth), (0, None, Some(0.0)));
}

#[test]
fn an_unknown_product_column_or_measure_is_named_and_not_scored() {
    let simulation = Simulation::new();
    let cells = Cells::from([("SG".to_owned(), 100.0)]);
    for (product, column, measure, named, figures) in [
        ("migration", "area", "people", "table t", 0),
        ("residents", "income", "people", "table t (by income)", 0),
        ("residents", "area", "pets", "pets of t", 1),
    ] {
        let scored = simulation.score(product, column, measure, &cells);
        assert_eq!((scored.without_truth, scored.figures.len()), (vec![named.to_owned()], figures));
    }
}

#[test]
fn the_files_of_other_people_or_masts_are_recognised() {
    let Simulation { folder, town } = Simulation::new();
    let truth = Truth::read(&folder.path().join("truth")).unwrap();
    let known =
        |world: World| ["trips", "presence"].map(Town::new(&world).unwrap().knows_truth_of(&truth));
    let rates = Rates { sensitive_place: 0.0, ..Rates::default() };
    assert_eq!(known(town.world.clone()), [true, true]);
    assert_eq!(known(World { rates, ..town.world.clone() }), [true, false]);
    assert_eq!(known(World { seed: 2, ..town.world }), [false, false]);
}
