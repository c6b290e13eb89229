//! Under `list_cells = "published"` a hidden cell has no line, and SQL returns it as under `"all"`.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::Value;
use tempfile::TempDir;

use super::{Serving, add_user, quorate};

/// The third day comes before the second.
const DAYS: [&str; 3] = ["2026-10-05", "2026-10-07", "2026-10-06"];

/// What does not depend on noise, in each kind of table.
const CELLS: [&str; 3] = [
    "SELECT level, sector, district, gender_plus, age_band FROM residents ORDER BY 1, 2, 3, 4, 5",
    "SELECT level, present_in, day_type, hour, status = '[x]', outage FROM presence ORDER BY 1, 2, 3, 4",
    "SELECT level, present_in, day, status = '[x]', count(*) FROM daily_presence GROUP BY 1, 2, 3, 4 ORDER BY 1, 2, 3",
];

const FIGURES: &str = "SELECT count(people), sum(people), sum(people_weighted) FROM daily_presence";

pub fn run(folder: &Path, words: &str) -> Value {
    let output = quorate(folder, &words.split(' ').chain(["--json"]).collect::<Vec<_>>());
    assert!(output.status.success(), "{words}: {}", String::from_utf8_lossy(&output.stderr));
    serde_json::from_slice(&output.stdout).unwrap()
}

pub fn edit(file: &Path, from: &str, to: &str) {
    let text = fs::read_to_string(file).unwrap();
    assert!(text.contains(from), "{from}");
    fs::write(file, text.replacen(from, to, 1)).unwrap();
}

/// A data folder with a release of the series for each day; the residents come after the first.
fn released(root: &Path, list_cells: &str) -> PathBuf {
    run(root, &format!("init {list_cells} --fixed-prices --keys {list_cells}-keys"));
    let data = root.join(list_cells);
    edit(
        &data.join("quorate.toml"),
        "rows = 92, stays = 40, people = 92",
        "rows = 36500, stays = 36500, people = 36500",
    );
    let policy = data.join("policy/policy.toml");
    edit(&policy, "coverage = []", &format!("coverage = [\"BL\"]\nlist_cells = \"{list_cells}\""));
    edit(
        &policy,
        "web_audience = \"web_audience.toml\"",
        "daily_presence = \"daily_presence.toml\"",
    );
    for day in DAYS {
        run(&data, &format!("ingest ../{day}/raw"));
        run(&data, "release run daily_presence --period 2026-10");
        run(&data, "release run residents --period 2026-10");
    }
    run(&data, "release run presence --period 2026-10");
    run(&data, "partner add town --kind research --purpose study --products all --areas BL1,BL2");
    run(
        &data,
        "partner add shop --kind research --purpose study --products presence --questions 0.1",
    );
    add_user(&data, "olga", &["officer"]);
    add_user(&data, "tom", &["buyer", "--partner", "town"]);
    add_user(&data, "sam", &["analyst", "--partner", "shop"]);
    data
}

fn rows(reply: &str) -> Vec<String> {
    reply.lines().filter(|it| it.contains('|')).map(str::to_owned).collect()
}

fn a_stored_answer_lists_only_figures_and_knows_its_hidden_groups(data: &Path) {
    let sql = "SELECT sector, COUNT(*) FROM subscriber GROUP BY 1 ORDER BY 1";
    let [first, again] = [(); 2].map(|()| quorate(data, &["query", sql]));
    assert!(first.status.success() && first.stdout == again.stdout, "{first:?}");
    let stored = fs::read_dir(data.join("answers")).unwrap().next().unwrap().unwrap().path();
    let file = fs::read_to_string(stored.join("data.csv")).unwrap();
    assert!(file.lines().all(|line| !line.ends_with(']')), "{file}");
    let codes: Value =
        serde_json::from_slice(&fs::read(stored.join("codes.json")).unwrap()).unwrap();
    let (listed, sectors) =
        (file.lines().count() - 1, codes["codes"]["sector"].as_array().unwrap().len());
    assert!(listed < sectors);
    for answer in [first, again] {
        let notices = String::from_utf8_lossy(&answer.stderr);
        assert!(notices.contains(&format!("{listed} of {sectors} groups")), "{notices}");
    }
}

fn hidden_rows_are_stored_only_on_demand(serving: &Serving) {
    let ask = |sql: &str| rows(&serving.ask("olga", sql));
    let stored = "SELECT pg_relation_size('residents') > 0, pg_relation_size('presence') > 0";
    assert_eq!(ask(stored), ["f|f"]);
    let correlated = "SELECT count(*), sum((SELECT count(*) FROM residents b WHERE b.level = a.level)) FROM residents a";
    let grouped = "SELECT sum(n), sum(n * n) FROM (SELECT count(*) AS n FROM residents GROUP BY level) AS levels";
    assert_eq!(ask(grouped), ask(correlated));
    assert_eq!(ask(stored), ["t|f"]);
    // A stream would keep all rows.
    let sample = "SELECT count(*), 0 FROM presence TABLESAMPLE BERNOULLI (0)";
    let held = ["-c", "BEGIN; SELECT count(*) FROM presence", "-c", sample, "-c", "ROLLBACK"];
    let held = serving.psql("olga").args(held).output().unwrap();
    assert!(
        String::from_utf8_lossy(&held.stderr).contains("presence cannot be sampled"),
        "{held:?}"
    );
    assert_eq!(ask(sample), ["0|0"]);

    let (stored, streamed) =
        ("SELECT pg_relation_size('residents') > 0, 0", serving.ask("tom", CELLS[0]));
    assert_eq!(rows(&serving.ask("tom", stored)), ["f|0"]);
    for _ in 0..4 {
        assert_eq!(serving.ask("tom", CELLS[0]), streamed);
    }
    assert_eq!(rows(&serving.ask("tom", stored)), ["t|0"], "it is read often");
}

#[test]
fn hidden_cells_take_no_room_and_are_rows_in_sql_all_the_same() {
    let Some(programs) = super::Postgres::start().map(|it| it.programs.clone()) else { return };
    let root = TempDir::new().unwrap();
    for day in DAYS {
        run(
            root.path(),
            &format!(
                "simulate --dir {day} --first-day {day} --days 1 --subscribers 6000 --pages 0 --seed 7"
            ),
        );
    }
    let (all, published) = (released(root.path(), "all"), released(root.path(), "published"));

    let mut folders: Vec<PathBuf> =
        fs::read_dir(published.join("releases")).unwrap().map(|it| it.unwrap().path()).collect();
    folders.sort();
    let files: Vec<String> =
        folders.iter().map(|it| fs::read_to_string(it.join("data.csv")).unwrap()).collect();
    assert!(files.iter().flat_map(|it| it.lines()).all(|line| !line.ends_with(']')));
    // The second release repeats the first day to give it population figures. The third adds only its own.
    let days = [0, 1, 2].map(|at| DAYS.map(|day| files[at].contains(day)));
    assert_eq!(days, [[true, false, false], [true, true, false], [false, false, true]]);
    let column = |file: &str, name: &str| -> Vec<u64> {
        let of = |folder: &PathBuf| {
            let mut reader = csv::Reader::from_path(folder.join(file)).unwrap();
            let at = reader.headers().unwrap().iter().position(|it| it == name).unwrap();
            reader.into_records().filter_map(move |row| row.unwrap()[at].parse::<u64>().ok())
        };
        folders[1..3].iter().flat_map(of).collect()
    };
    let (people, adults) =
        (column("data.csv", "people"), column("weighted.csv", "people_weighted"));
    let figures =
        format!("{}|{}|{}", people.len(), people.iter().sum::<u64>(), adults.iter().sum::<u64>());

    a_stored_answer_lists_only_figures_and_knows_its_hidden_groups(&published);
    let listing = Serving::start(&all, programs.clone(), false);
    let expected = ["olga", "tom"].map(|user| CELLS.map(|sql| listing.ask(user, sql)));
    for (whole, limited) in expected[0].iter().zip(&expected[1]) {
        assert!(
            limited.lines().count() > 50 && whole.contains("BL3") && !limited.contains("BL3"),
            "{limited}"
        );
    }
    for has_postgresql in [false, true] {
        let serving = Serving::start(&published, programs.clone(), has_postgresql);
        if has_postgresql {
            serving.until_ready("olga");
            serving.until_ready("tom");
            // Named only in a literal, the table is read in its first layout.
            let unnamed =
                "SELECT query_to_xml('SELECT count(people) FROM daily_presence', false, true, '')";
            assert!(serving.ask("olga", unnamed).contains(&format!(">{}<", people.len())));
        }
        for (user, expected) in ["olga", "tom"].into_iter().zip(&expected) {
            for (sql, expected) in CELLS.into_iter().zip(expected) {
                assert_eq!(rows(&serving.ask(user, sql)), rows(expected), "{user}: {sql}");
            }
        }
        assert_eq!(rows(&serving.ask("olga", FIGURES)), [figures.as_str()]);
        // The search path leads to no product outside the agreement.
        let outside = serving
            .psql("sam")
            .args(["-d", "protected", "-c", "SELECT people FROM residents"])
            .output()
            .unwrap();
        assert!(!outside.status.success() && outside.stdout.is_empty());
        if has_postgresql {
            hidden_rows_are_stored_only_on_demand(&serving);
            // A changed file fails the statement: rows are never left out in silence.
            fs::write(folders[2].join("data.csv"), files[2].clone() + "\n").unwrap();
            assert!(serving.ask("olga", "TABLE daily_presence_all").contains("ERROR"));
        }
    }
}
