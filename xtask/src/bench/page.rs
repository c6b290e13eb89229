//! Generates docs/performance.md from the committed results of W1 and of the scripts in `bench`.

use std::error::Error;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::{machine_text, table, whole};
use crate::Outcome;

const PAGE: &str = "docs/performance.md";

/// The page, with `{name}` in the place of each part that follows from a result.
const TEMPLATE: &str = include_str!("performance.md.in");

const QUESTIONS: [&str; 4] =
    ["a day of presence", "a day of stays", "the month of stays", "the first question about stays"];

pub(super) fn write(root: &Path) -> Outcome {
    Ok(fs::write(root.join(PAGE), page(root)?)?)
}

fn page(root: &Path) -> Result<String, Box<dyn Error>> {
    let read = |name: &str| -> Result<Value, Box<dyn Error>> {
        Ok(serde_json::from_slice(&fs::read(root.join(format!("bench/{name}.json")))?)?)
    };
    let months = [read("month-small")?, read("month-large")?];
    let (load, w1, statements) = (read("load")?, read("w1")?, read("statements")?);
    let history = read("history")?;
    let parts = [
        ("months", months.iter().map(month).collect()),
        ("questions", months.iter().map(questions).collect()),
        ("load", load["loads"].as_array().into_iter().flatten().map(loading).collect()),
        ("history", history["ages"].as_array().into_iter().flatten().map(age).collect()),
        (
            "statements",
            statements["quorate"].as_array().into_iter().flatten().map(statement).collect(),
        ),
        ("first steps", first_steps(&statements["first steps of quorate"])),
        ("people", whole(&w1["people"])),
        ("visits", whole(&w1["visits"])),
        ("w1", table::of(&w1["runs"])),
        (
            "commands",
            months.iter().chain([&statements, &load, &history, &w1]).map(command).collect(),
        ),
    ];
    Ok(parts.iter().fold(TEMPLATE.to_owned(), |page, (name, part)| {
        page.replace(&format!("{{{name}}}"), part.trim_end())
    }))
}

fn month(result: &Value) -> String {
    let all = &result["quorate"]["all products"];
    let [own, peer] = ["quorate", "duckdb"].map(|who| &result[who]["products without stays"]);
    row([
        whole(&result["sims"]),
        seconds(all),
        whole(&all["mb"]),
        seconds(own),
        seconds(peer),
        relative(own, peer),
    ])
}

fn questions(result: &Value) -> String {
    row([whole(&result["sims"])]
        .into_iter()
        .chain(QUESTIONS.map(|name| seconds(&result["quorate"][name]))))
}

fn loading(result: &Value) -> String {
    let size = ["sims", "events", "pages", "rows"].map(|key| whole(&result[key]));
    let format = result["format"].as_str().unwrap_or_default().to_owned();
    let beside = ["scan", "sort"].map(|peer| relative(&result["quorate"], &result[peer]));
    row(size.into_iter().chain([format, seconds(&result["quorate"])]).chain(beside))
}

fn age(result: &Value) -> String {
    row(["months", "releases", "bytes", "night", "idle", "status", "page"]
        .map(|key| whole(&result[key])))
}

fn statement(times: &Value) -> String {
    let names =
        ["statement", "protocol"].map(|key| times[key].as_str().unwrap_or_default().to_owned());
    row(names.into_iter().chain(["repeated", "new text"].map(|key| milliseconds(&times[key]))))
}

fn first_steps(times: &Value) -> String {
    row([
        whole(&times["connection"]),
        milliseconds(&times["first read"]),
        milliseconds(&times["later read"]),
    ])
}

fn milliseconds(time: &Value) -> String {
    format!("{:.1}", time.as_f64().unwrap_or_default())
}

fn command(result: &Value) -> String {
    let [commit, again] = ["commit", "again"].map(|key| result[key].as_str().unwrap_or_default());
    format!("- {}, commit {commit}: `{again}`\n", machine_text(result))
}

fn row(cells: impl IntoIterator<Item = String>) -> String {
    format!("| {} |\n", cells.into_iter().collect::<Vec<_>>().join(" | "))
}

fn seconds(run: &Value) -> String {
    let digits = |it: f64| usize::from(it < 100.0) + usize::from(it < 1.0);
    run["seconds"].as_f64().map_or_default(|it| format!("{it:.*}", digits(it)))
}

fn relative(own: &Value, peer: &Value) -> String {
    let both = own["seconds"].as_f64().zip(peer["seconds"].as_f64());
    both.map_or_default(|(own, peer)| format!("{:.2}", own / peer))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_what_the_committed_results_give() {
        let root = crate::root();
        let found = fs::read_to_string(root.join(PAGE)).unwrap();
        assert!(found == page(&root).unwrap(), "{PAGE} is old: cargo xtask bench --page");
    }
}
