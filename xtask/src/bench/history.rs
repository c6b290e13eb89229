//! bench/history.jsonl: the main figures of every result that was ever committed, one result a line.
//!
//! A new measurement replaces the file of its workload. The history only grows, and recognises a result by the digest of its file.

use std::fs::{self, OpenOptions};
use std::io::Write;
use std::path::Path;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::{machine_text, spread};
use crate::Outcome;

const FILE: &str = "bench/history.jsonl";

/// One result.
#[derive(Deserialize, Serialize)]
pub(super) struct Entry {
    name: String,
    digest: String,
    commit: String,
    machine: String,
    again: String,
    figures: Vec<Figure>,
}

#[derive(Deserialize, Serialize)]
struct Figure {
    of: String,
    value: f64,
}

/// Appends the results among `names` that the history lacks.
pub(super) fn append(root: &Path, names: &[String]) -> Outcome {
    let mut file = OpenOptions::new().create(true).append(true).open(root.join(FILE))?;
    for entry in unseen(root, names)? {
        writeln!(file, "{}", serde_json::to_string(&entry)?)?;
    }
    Ok(())
}

/// The results among `names` that the history lacks.
pub(super) fn unseen(
    root: &Path,
    names: &[String],
) -> Result<Vec<Entry>, Box<dyn std::error::Error>> {
    let (seen, mut unseen) = (read(root)?, Vec::new());
    for name in names {
        let file = root.join(format!("bench/{name}.json"));
        if !file.exists() {
            continue;
        }
        let bytes = fs::read(file)?;
        let digest = blake3::hash(&bytes).to_hex()[..16].to_owned();
        if seen.iter().all(|it| it.digest != digest) {
            let result: Value = serde_json::from_slice(&bytes)?;
            let text = |key: &str| result[key].as_str().unwrap_or_default().to_owned();
            let (commit, again, machine) = (text("commit"), text("again"), machine_text(&result));
            let (name, figures) = (name.clone(), figures(&result));
            unseen.push(Entry { name, digest, commit, machine, again, figures });
        }
    }
    Ok(unseen)
}

fn read(root: &Path) -> Result<Vec<Entry>, Box<dyn std::error::Error>> {
    let text = fs::read_to_string(root.join(FILE))?;
    Ok(text.lines().map(serde_json::from_str).collect::<Result<_, _>>()?)
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn number(value: &Value) -> f64 {
    value.as_f64().unwrap_or(f64::NAN)
}

/// The main figures of a result of any workload, rounded to three digits.
fn figures(result: &Value) -> Vec<Figure> {
    let mut found = Vec::new();
    let mut add = |of: String, value: f64| {
        let rounded = format!("{value:.2e}").parse().ok().filter(|it: &f64| it.is_finite());
        found.extend(rounded.map(|value| Figure { of, value }));
    };
    let text = |it: &Value| it.as_str().unwrap_or_default().to_owned();
    for row in list(&result["rows"]) {
        add(format!("times OpenDP's draws at σ {}", text(&row["sigma"])), number(&row["ratio"]));
    }
    for row in list(&result["latencies"]) {
        let median = spread(list(&row["seconds"]), number)[1];
        add(format!("ms for {}", text(&row["of"])), median * 1e3);
    }
    if let Some(last) = list(&result["steps"]).last() {
        add("minutes".to_owned(), number(&last["seconds"]) / 60.0);
    }
    let median = |of: &Value, key: &str| spread(list(&of["runs"]), |it| number(&it[key]))[1];
    // Of several sizes, the options describe the one that takes longest.
    let seconds = |size: &Value| median(&size["runs"][0], "seconds");
    let sizes = list(&result["results"]).iter();
    let size = sizes.max_by(|one, other| seconds(one).total_cmp(&seconds(other))).unwrap_or(result);
    if let Some((ours, peers)) = list(&size["runs"]).split_first() {
        add("s".to_owned(), median(ours, "seconds"));
        add("MB".to_owned(), median(ours, "megabytes"));
        for peer in peers {
            let ratio = median(ours, "seconds") / median(peer, "seconds");
            add(format!("times the time of \"{}\"", text(&peer["of"])), ratio);
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_new_result_is_appended_once_and_the_old_one_stays() {
        let root = tempfile::tempdir().unwrap();
        let (root, names) = (root.path(), ["w9".to_owned(), "absent".to_owned()]);
        fs::create_dir_all(root.join("bench")).unwrap();
        for (commit, seconds) in [("a", 600), ("a", 600), ("b", 90)] {
            let result = serde_json::json!({ "commit": commit, "steps": [{ "seconds": seconds }] });
            fs::write(root.join("bench/w9.json"), result.to_string()).unwrap();
            append(root, &names).unwrap();
        }
        let entries = read(root).unwrap();
        let found = entries.iter().map(|it| format!("{} {}", it.commit, it.figures[0].value));
        assert_eq!(found.collect::<Vec<_>>(), ["a 10", "b 1.5"]);
    }
}
