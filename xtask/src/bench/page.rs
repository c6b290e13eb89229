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

const MONTHS: [&str; 4] = ["month-small", "month-large", "month-dense-small", "month-dense-large"];

const QUESTIONS: [&str; 5] = [
    "a day of presence",
    "a day of stays",
    "the month of stays",
    "the month's routines",
    "the first question about stays",
];

pub(super) fn write(root: &Path) -> Outcome {
    Ok(fs::write(root.join(PAGE), page(root)?)?)
}

fn page(root: &Path) -> Result<String, Box<dyn Error>> {
    let read = |name: &str| -> Result<Value, Box<dyn Error>> {
        Ok(serde_json::from_slice(&fs::read(root.join(format!("bench/{name}.json")))?)?)
    };
    let months = MONTHS.into_iter().map(read).collect::<Result<Vec<_>, _>>()?;
    let (load, w1, statements) = (read("load")?, read("w1")?, read("statements")?);
    let (history, nights) = (read("history")?, read("nights")?);
    let parts = [
        ("months", months.iter().map(month).collect()),
        ("four products", months.iter().map(four_products).collect()),
        ("storage", months.iter().map(storage).collect()),
        ("nights", nights["quorate"].as_array().into_iter().flatten().map(night).collect()),
        ("night sims", whole(&nights["sims"])),
        ("night events", whole(&nights["events"])),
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
            months
                .iter()
                .chain([&nights, &statements, &load, &history, &w1])
                .map(command)
                .collect(),
        ),
    ];
    Ok(parts.iter().fold(TEMPLATE.to_owned(), |page, (name, part)| {
        page.replace(&format!("{{{name}}}"), part.trim_end())
    }))
}

/// A row about one month, which begins with its size.
fn row_of_month(result: &Value, cells: impl IntoIterator<Item = String>) -> String {
    row(["sims", "events"].map(|key| whole(&result[key])).into_iter().chain(cells))
}

fn month(result: &Value) -> String {
    const STEPS: [&str; 2] = ["load", "all products"];
    let both_steps = |program: &str| -> f64 {
        STEPS.iter().filter_map(|step| result[program][step]["seconds"].as_f64()).sum()
    };
    let steps = STEPS.map(|step| &result["quorate"][step]);
    let used = steps.into_iter().flat_map(|step| [seconds(step), whole(&step["mb"])]);
    row_of_month(
        result,
        used.chain([format!("{:.2}", both_steps("quorate") / both_steps("other"))]),
    )
}

fn four_products(result: &Value) -> String {
    let [quorate, peer] = ["quorate", "duckdb"].map(|who| &result[who]["products without stays"]);
    row_of_month(result, [seconds(quorate), seconds(peer), relative(quorate, peer)])
}

fn storage(result: &Value) -> String {
    let bytes = |part: &str| {
        result["quorate"]["bytes a SIM and day"][part]
            .as_f64()
            .map_or_default(|bytes| format!("{bytes:.0}"))
    };
    row_of_month(result, ["sightings", "loaded", "with stays"].map(bytes))
}

fn questions(result: &Value) -> String {
    let beside = |name: &str| {
        format!("{} ({})", seconds(&result["quorate"][name]), seconds(&result["other"][name]))
    };
    row_of_month(result, QUESTIONS.map(beside))
}

fn night(used: &Value) -> String {
    row([whole(&used["day"]), seconds(used), whole(&used["mb"])])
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
