//! docs/performance.md: the committed results of the workloads, as a reader sees them.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{history, machine_text, spread, table};
use crate::Outcome;

const PAGE: &str = "docs/performance.md";

/// A workload: its result's name, what it does, and what it is to reach.
const WORKLOADS: [(&str, &str, &str); 9] = [
    (
        "w1",
        "A release of web audience by site, from the encrypted vault to the published folder; the others read the same rows unencrypted",
        "at most 1/10 of DuckDB's exact distinct count and 1/6 of ClickHouse's, twice the plain decode of the \
         two columns, and 500 MB",
    ),
    (
        "w2",
        "The same by site, gender, age band and region, 1.5 million cells and more",
        "at most 1/12 of DuckDB, and 1 GB",
    ),
    (
        "w3",
        "The release of W1 over four times the visits",
        "at most 4.2 times W1, and 1.2 times its memory",
    ),
    (
        "w4",
        "A load: raw files are read, pseudonymised, filtered, joined with the customer file, sorted and sealed",
        "at most DuckDB's time to read the same files, hash the id and write them sorted by it; 4 GB",
    ),
    (
        "w5",
        "A load of events alone. Quorate has 500 MB, or 2.5 GB without a peer; DuckDB has 2 GB, and neither hashes nor cleans",
        "4 million events a second on two cores at 27 million SIMs, in the memory that is given",
    ),
    (
        "w6",
        "Questions in SQL, in process: from the text of a statement to the rows of its answer, with its charge",
        "a 95th percentile under 20 ms for released tables, 10 ms for a stored answer and 3 s for a new question",
    ),
    (
        "wires",
        "Questions in SQL over each protocol, timed by one client on loopback. PostgreSQL's protocol goes through the relay to a private PostgreSQL.\n\
         The measured program had neither an optimised server nor a memory of [repeated statements](design/scale.md#statements)",
        "a 95th percentile under 20 ms for released tables, 10 ms for a stored answer and 3 s for a new question; new answers and failures arrive at multiples of 250 ms",
    ),
    ("w7", "Exact discrete Gaussian draws, one core, beside OpenDP", "3 million a second"),
    (
        "w9",
        "A fresh clone, no downloaded crates and nothing built, and README's first command until it has shown its result",
        "12 minutes on two cores",
    ),
];

const HEAD: &str = "# Performance

Written by `cargo xtask bench --page` from the results in [bench](../bench). Do not edit.

The data are simulated. A relative time is Quorate's over the other program's, on the same machine and data; below 1, Quorate is faster. DuckDB counts exactly and protects nobody.
All programs were built as `cargo install` builds them. Each figure is of one run, or a median with its range. The machine was shared, the programs of one row ran at different times, and the same work varied by up to a half.
[limits.md](limits.md) extrapolates from them.

These targets are missed: the month at 27 million SIMs, a tenth of DuckDB's time in the month and in W1, those of questions where the vault is small or has one day, and the latencies of WIRES.
";

/// The names of all results: each workload with its peer, and alone.
fn names() -> Vec<String> {
    WORKLOADS.iter().flat_map(|it| [it.0.to_owned(), format!("{}-alone", it.0)]).collect()
}

/// Appends new results to the history, and writes the page from the committed results.
pub(super) fn write(root: &Path) -> Outcome {
    history::append(root, &names())?;
    Ok(fs::write(root.join(PAGE), page(root)?)?)
}

fn page(root: &Path) -> Result<String, Box<dyn std::error::Error>> {
    let mut page = HEAD.to_owned();
    if let Some((month, load)) = read(root, "month")?.zip(read(root, "load")?) {
        page += &super::month::sections(&month, &load);
    }
    for (name, what, target) in WORKLOADS {
        // Beside its peer, and alone where the disk holds no peer.
        let results = [name.to_owned(), format!("{name}-alone")];
        let mut results = results.iter().filter_map(|it| read(root, it).transpose()).peekable();
        if results.peek().is_some() {
            let title = name.to_uppercase();
            let _ = write!(page, "\n## {title}\n\n{what}.\nTarget: {target}.\n");
        }
        for result in results {
            let result = result?;
            let again = &result["again"].as_str().unwrap_or_default();
            let _ = writeln!(
                page,
                "\n{}\n{}, commit {}: `{again}`",
                if name == "w3" { growth(&result["runs"]) } else { measured(&result) },
                machine_text(&result),
                result["commit"].as_str().unwrap_or("?")
            );
        }
    }
    Ok(page)
}

/// A committed result, if there is one.
fn read(root: &Path, name: &str) -> Result<Option<Value>, Box<dyn std::error::Error>> {
    let file = root.join(format!("bench/{name}.json"));
    if !file.exists() {
        return Ok(None);
    }
    Ok(Some(serde_json::from_str(&fs::read_to_string(file)?)?))
}

fn measured(result: &Value) -> String {
    if let Some(rows) = result["rows"].as_array() {
        return draws(rows);
    }
    if !result["latencies"].is_null() {
        return super::w6::table(result);
    }
    if let Some(steps) = result["steps"].as_array() {
        return taken(steps);
    }
    let sizes = result["results"].as_array().cloned().unwrap_or_else(|| vec![result.clone()]);
    let parts = sizes.iter().map(|it| {
        let size = it["size"].as_str().unwrap_or_default();
        format!("{size}:\n\n{}{}", table::of(&it["runs"]), rate(&it["runs"][0]))
    });
    parts.collect::<Vec<_>>().join("\n")
}

/// W3 as ratios to its own baseline, which would otherwise be a second figure for W1.
fn growth(runs: &Value) -> String {
    let [time, memory] = ["seconds", "megabytes"].map(|it| table::ratio(&runs[0], &runs[1], it));
    format!("It takes {time} times as long, and {memory} times the memory.\n")
}

/// What one step after the other took; the last is what is measured.
fn taken(steps: &[Value]) -> String {
    let mut text = "| step | minutes |\n|---|---|\n".to_owned();
    for step in steps {
        let minutes = step["seconds"].as_f64().unwrap_or(f64::NAN) / 60.0;
        let _ = writeln!(text, "| `{}` | {minutes:.1} |", step["of"].as_str().unwrap_or_default());
    }
    text
}

/// How many rows ours reads a second, where its runs tell rows.
fn rate(ours: &Value) -> String {
    let runs = ours["runs"].as_array().map_or(&[][..], Vec::as_slice);
    if runs.iter().any(|it| it["rows"].is_null()) {
        return String::new();
    }
    let figure = |run: &Value, name: &str| run[name].as_f64().unwrap_or(f64::NAN);
    let [_, middle, _] = spread(runs, |it| figure(it, "rows") / figure(it, "seconds") / 1e6);
    format!("\nQuorate reads {middle:.1} million rows a second.\n")
}

fn draws(rows: &[Value]) -> String {
    let mut text = "| σ | draws a second | OpenDP | ratio |\n|---|---|---|---|\n".to_owned();
    for row in rows {
        let figure = |name: &str| row[name].as_f64().unwrap_or(f64::NAN);
        let _ = writeln!(
            text,
            "| {} | {:.0} | {:.0} | {:.1} |",
            row["sigma"].as_str().unwrap_or_default(),
            figure("ours"),
            figure("opendp"),
            figure("ratio")
        );
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_what_the_committed_results_give() {
        let root = crate::root();
        let unseen = history::unseen(&root, &names()).unwrap();
        assert!(unseen.is_empty(), "the history lacks a result: cargo xtask bench --page");
        let found = fs::read_to_string(root.join(PAGE)).unwrap();
        assert!(found == page(&root).unwrap(), "{PAGE} is old: cargo xtask bench --page");
    }
}
