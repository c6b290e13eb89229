//! Generates docs/budget.md from the committed results of `budget`.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::super::machine_text;
use super::Found;
use crate::Outcome;

const PAGE: &str = "docs/budget.md";

const RESULTS: [&str; 3] =
    ["bench/budget-small.json", "bench/budget-medium.json", "bench/budget-large.json"];

/// The reserve of the default policy, in ρ.
const RESERVE: f64 = 0.0045;

const HEAD: &str = "# What a month's privacy budget pays for

Written by `cargo xtask bench --page` from the results in [bench](../bench). Do not edit.

The default policy reserves ρ = 0.0045 of each month's privacy budget for questions. The tables show what that buys for three
simulated operators with customers all over Great Britain. Each entry is one noisy answer. LS is the postcode area of Leeds.
They have fixed prices; under a new policy, [the default costs less](default-accuracy.md) for large groups.

- *Accuracy* is what the question asked for (`quorate.within`). *After a release* means the default ρ, with the noise redistributed from small to
  large groups using a release of the same day's data.
- *Questions per month* is how many such questions the reserve pays for. Each postcode area has that many for questions about its own residents.
- An entry has the number of published groups, the smallest published count, and the median half-width of the 95 % confidence intervals, in people. Near the
  threshold, intervals are wider than requested. They may also be wider in tables by site or place, because ρ is set from an assumed number of table
  cells per person, whereas the noise is scaled to the measured number.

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
            "\n**{name}**, {} groups:\n\n| accuracy | ρ | questions per month | {} |\n|---|---|---|{}",
            whole(&first[0]["groups"]),
            sizes.join(" | "),
            "---|".repeat(sizes.len())
        );
        for row in first.iter().map(|it| price(it)) {
            let found = columns.iter().map(|all| all.iter().find(|it| price(it) == row));
            let cells: Vec<_> =
                found.map(|it| it.map(|it| outcome(it)).unwrap_or_default()).collect();
            let _ = writeln!(text, "| {row} | {} |", cells.join(" | "));
        }
    }
    text.extend(results.iter().filter_map(|it| it.get("exhausted")).map(exhausted));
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

/// The accuracy of an answer, its ρ, and how many of them a month pays for.
fn price(answer: &Value) -> String {
    let accuracy = match answer["within"].as_str() {
        Some(within) => format!("± {within}"),
        None if answer["after_release"] == true => "after a release".to_owned(),
        None => "default".to_owned(),
    };
    let rho = answer["rho"].as_str().unwrap_or_default();
    let month = Value::from((RESERVE / rho.parse().unwrap_or(f64::NAN) + 1e-9).floor());
    format!("{accuracy} | {rho} | {}", whole(&month))
}

fn outcome(answer: &Value) -> String {
    if answer["published"] == 0 {
        return "none".to_owned();
    }
    let [published, smallest, half] =
        ["published", "smallest", "half_width"].map(|it| whole(&answer[it]));
    format!("{published} (from {smallest}, ± {half})")
}

fn exhausted(found: &Value) -> String {
    let end = if found["refused"] == true {
        "the reserve refused the next"
    } else {
        "the reserve had not ended"
    };
    let spent = |area: &str| found["strata"][area].as_str().unwrap_or_default();
    format!(
        "\n{} different questions of ± 500 about everybody were answered and charged; {end}. With an empty ledger, {} questions of ± 1,000 about \
         residents of LS cost that area ρ {}, and all other areas {}.\n",
        whole(&found["national"]),
        whole(&found["local"]),
        spent("LS"),
        spent("elsewhere")
    )
}

/// A number with thousands separators; a dash for none.
fn whole(number: &Value) -> String {
    let Some(digits) = number.as_f64().map(|it| format!("{it:.0}")) else {
        return "–".to_owned();
    };
    let groups = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy);
    groups.collect::<Vec<_>>().join(",")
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
