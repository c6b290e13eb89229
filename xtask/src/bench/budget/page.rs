//! Generates docs/budget.md from the committed results of `budget`.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::super::{machine_text, whole};
use super::Found;
use crate::Outcome;

const PAGE: &str = "docs/budget.md";

const RESULTS: [&str; 3] =
    ["bench/budget-small.json", "bench/budget-medium.json", "bench/budget-large.json"];

/// The reserve of the default policy, in ρ.
const RESERVE: f64 = 0.0045;

const HEAD: &str = "# What a month's privacy budget pays for

Written by `cargo xtask bench --page` from the results in [bench](../bench/README.md). Do not edit.

The default policy reserves ρ = 0.0045 of each month's privacy budget for questions. The tables show what that buys for three
simulated operators with customers all over Great Britain. Each entry is one noisy answer. LS is the postcode area of Leeds.

For example, `1,591 (from 273, ± 80); 9 a month` says that 1,591 groups were published, that the smallest had 273 people, and that the median 95 % interval was ± 80 people.
The reserve pays for 9 such questions a month. Each postcode area has that many for questions about its own residents.

- *Accuracy* is what the question asked for (`quorate.within`). [The default](default-accuracy.md) pays only for what its groups need, and refuses a statement if all of it is expected to publish nothing.
- Nothing was released before. A question that a release answers is free.
- Near the threshold, intervals are wider than requested. They may also be wider in tables by site or place, because the price assumes a number of table cells for each person, whereas the noise follows the measured number.

One day was loaded, with two events and one page view per SIM. Over a full month people visit more sites and places, so tables by site or place would
have larger groups and more noise than shown here.
";

/// Writes the page from the committed results.
pub(in super::super) fn write(root: &Path) -> Outcome {
    Ok(fs::write(root.join(PAGE), page(&read(root)?))?)
}

fn read(root: &Path) -> Found<Vec<Value>> {
    let read = |file| Ok(serde_json::from_str(&fs::read_to_string(root.join(file))?)?);
    RESULTS.into_iter().map(read).collect()
}

/// The page of these results.
pub(super) fn page(results: &[Value]) -> String {
    let sizes: Vec<_> = results.iter().map(|it| format!("{} SIMs", whole(&it["people"]))).collect();
    let mut text = HEAD.to_owned();
    for (name, _) in super::QUESTIONS {
        let columns: Vec<_> = results.iter().map(|it| answers(it, name)).collect();
        let Some(first) = columns.first().filter(|it| !it.is_empty()) else { continue };
        let _ = writeln!(
            text,
            "\n**{name}**, {} groups:\n\n| accuracy | {} |\n|---|{}",
            whole(columns.iter().flatten().find_map(|it| it.get("groups")).unwrap_or_default()),
            sizes.join(" | "),
            "---|".repeat(sizes.len())
        );
        for row in first.iter().map(|it| accuracy(it)) {
            let found = columns.iter().map(|all| all.iter().find(|it| accuracy(it) == row));
            let cells: Vec<_> = found.map(|it| it.map_or_default(|it| outcome(it))).collect();
            let _ = writeln!(text, "| {row} | {} |", cells.join(" | "));
        }
    }
    text.push_str("\n## Commands\n\n");
    for result in results {
        let [commit, again] = ["commit", "again"].map(|it| result[it].as_str().unwrap_or_default());
        let _ = writeln!(text, "- {}, commit {commit}: `{again}`", machine_text(result));
    }
    text
}

fn answers<'of>(result: &'of Value, question: &str) -> Vec<&'of Value> {
    let all = result["answers"].as_array().into_iter().flatten();
    all.filter(|it| it["question"] == question).collect()
}

fn accuracy(answer: &Value) -> String {
    answer["within"].as_str().map_or_else(|| "default".to_owned(), |within| format!("± {within}"))
}

/// What an answer published, and how many like it a month pays for.
fn outcome(answer: &Value) -> String {
    let Some(rho) = answer["rho"].as_str().and_then(|it| it.parse::<f64>().ok()) else {
        return "refused".to_owned();
    };
    if answer["published"] == 0 {
        return "none".to_owned();
    }
    let [published, smallest, half] =
        ["published", "smallest", "half_width"].map(|it| whole(&answer[it]));
    let month = whole(&(RESERVE / rho + 1e-9).floor().into());
    format!("{published} (from {smallest}, ± {half}); {month} a month")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_what_the_committed_results_give() {
        let root = crate::root();
        let found = fs::read_to_string(root.join(PAGE)).unwrap();
        assert!(found == page(&read(&root).unwrap()), "{PAGE} is old: cargo xtask bench --page");
    }
}
