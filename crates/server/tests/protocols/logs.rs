//! The statements that client programs sent to a PostgreSQL, read from its logs.

use std::fs;
use std::path::{Path, PathBuf};

/// Each log with its statements in order; reports a skip if the logs are not there.
pub fn all() -> Vec<(PathBuf, Vec<String>)> {
    let Some(folder) = testkit::public_data("fixtures/client-queries") else { return Vec::new() };
    let entries = fs::read_dir(folder).unwrap();
    let mut logs: Vec<PathBuf> = entries.map(|it| it.unwrap().path()).collect();
    logs.sort();
    let read = |it: &Path| statements(&String::from_utf8_lossy(&fs::read(it).unwrap()));
    logs.iter().map(|it| (it.clone(), read(it))).collect()
}

/// Statements of a log of a server: `statement: …` and `execute NAME: …`, with the lines that follow.
fn statements(log: &str) -> Vec<String> {
    let mut found: Vec<(String, Vec<String>)> = Vec::new();
    for line in log.lines() {
        let entry = line.split_once("| ").filter(|it| !it.0.contains('\t')).map(|it| it.1);
        if let Some(entry) = entry.and_then(|it| it.strip_prefix("LOG:  ")) {
            let sql = entry.split_once(": ").map_or("", |it| it.1);
            found.push((sql.to_owned(), Vec::new()));
        } else if let (Some(entry), Some(last)) = (entry, found.last_mut()) {
            let values = entry.split_once("parameters: ").map_or("", |it| it.1);
            last.1 = values
                .split(", $")
                .filter_map(|it| it.split_once(" = "))
                .map(|it| it.1.to_owned())
                .collect();
        } else if let Some(last) = found.last_mut() {
            last.0 += &format!("\n{line}");
        }
    }
    found
        .into_iter()
        .map(|(mut sql, values)| {
            for (at, value) in values.iter().enumerate().rev() {
                sql = sql.replace(&format!("${}", at + 1), value);
            }
            sql
        })
        .collect()
}
