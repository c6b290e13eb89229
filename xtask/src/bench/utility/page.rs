//! Generates docs/utility.md from the committed result of `utility`.

use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::tables::TABLES;
use crate::Outcome;

const PAGE: &str = "docs/utility.md";

const RESULT: &str = "bench/utility.json";

/// Writes the page from the committed result.
pub(super) fn write(root: &Path) -> Outcome {
    let result = serde_json::from_str(&fs::read_to_string(root.join(RESULT))?)?;
    Ok(fs::write(root.join(PAGE), page(&result))?)
}

const HEAD: &str = "# What the same ε buys

Written by `cargo xtask bench --page` from [bench/utility.json](../bench/utility.json). Do not edit.

Every tool releases the same distinct (person, cell) pairs at ε = 1 and δ = 1e-9, and is scored against the counts before any bounding.
Figures are means over the repeats; the result file has further scores.

- *Published* is the share of cells with 50 people or more that appear. *Under 50* counts published smaller groups; only PipelineDP and Quorate have a floor.
- *Error* is the mean relative error over cells of at least that size, where a hidden cell counts 1. *Bias* is the median over published cells.
- *Coverage* is how often the 95 % interval contains the truth.
- `L` and `hard=L` keep at most L cells of a person. L was chosen with a look at such data, which an operator could not have. Sites by age also use half
  of it, which may suit Laplace noise better.
- `measured=K` is what releases do: they keep K cells, and spend 15 % of the budget to [measure the bound](design/contributions.md). That adds error, and keeps
  the coverage. `prior=K/M/N` adds noise factors for cells above N people in an earlier release with bound M, whose cells have since changed by up to a half.

For one table with one cell a person, Laplace noise is narrower. Gaussian noise gains when many tables share a budget, which is not measured here.
";

/// The page of one result.
pub(super) fn page(result: &Value) -> String {
    let mut page = HEAD.to_owned();
    let of =
        |name: &str| result[name].as_str().map_or_else(|| result[name].to_string(), str::to_owned);
    let _ = writeln!(
        page,
        "\nSimulated operator: {} SIMs, {} days, seed {}. Repeats: {}. Commit {}, {}, {} cores, {}.",
        of("subscribers"),
        of("days"),
        of("seed"),
        of("repeats"),
        of("commit"),
        result["machine"]["cpu"].as_str().unwrap_or("unknown processor"),
        result["machine"]["cores"],
        of("python"),
    );
    for table in result["tables"].as_array().into_iter().flatten() {
        page.push_str(&of_table(table));
    }
    page.push_str(&settings(result));
    page.push_str("\n## Command\n\n```console\n$ cargo xtask bench --workload utility --subscribers SIMS --repeats N --json [--real msweb_visits.csv.gz] > bench/utility.json\n$ cargo xtask bench --page\n```\n");
    page
}

fn of_table(table: &Value) -> String {
    let name = table["table"].as_str().unwrap_or_default();
    let title = TABLES.iter().find(|it| it.name == name).map_or(name, |it| it.title);
    let mut text = format!(
        "\n## {title}\n\n{} people, {} cells, {} pairs; a person is in a median of {} cells, and at most {}.\n\n\
         | tool | setting | published | under 50 | error ≥ 200 | error ≥ 1000 | bias | coverage |\n\
         |---|---|---|---|---|---|---|---|\n",
        table["people"], table["cells"], table["pairs"], table["median_cells"], table["most_cells"]
    );
    for run in table["runs"].as_array().into_iter().flatten() {
        let scores = run["scores"].as_array().map_or(&[][..], Vec::as_slice);
        let over = |figure: &dyn Fn(&Value) -> &Value| -> Vec<f64> {
            scores.iter().filter_map(|it| figure(it).as_f64()).collect()
        };
        let at = |name: &'static str, at: usize| mean(&over(&|it| &it[name][at]));
        let one = |name: &'static str| mean(&over(&|it| &it[name]));
        let _ = writeln!(
            text,
            "| {} | {} | {} | {} | {} | {} | {:+.3} | {} |",
            run["tool"].as_str().unwrap_or_default(),
            run["setting"].as_str().unwrap_or_default(),
            shown(at("shown", 0)),
            one("under_50").unwrap_or_default(),
            shown(at("error", 2)),
            shown(at("error", 3)),
            one("bias").unwrap_or_default(),
            shown(one("covers_truth")),
        );
    }
    text
}

/// The settings that each tool reports for the first table, and its packages.
fn settings(result: &Value) -> String {
    let mut text = "\n## Settings of the others\n\n".to_owned();
    for run in result["tables"][0]["runs"].as_array().into_iter().flatten() {
        let Some(told) = run["told"]["settings"].as_object() else { continue };
        let tool = run["tool"].as_str().unwrap_or_default();
        let told = told.iter().filter_map(|(name, it)| Some(format!("{name}: {}", it.as_str()?)));
        let packages = result["packages"][tool].as_str().unwrap_or_default();
        let told = told.collect::<Vec<_>>().join("; ");
        let _ = writeln!(text, "- **{tool}** (`{packages}`). {told}.");
    }
    text
}

fn mean(values: &[f64]) -> Option<f64> {
    let count = u32::try_from(values.len()).ok().filter(|&it| it > 0)?;
    Some(values.iter().sum::<f64>() / f64::from(count))
}

fn shown(figure: Option<f64>) -> String {
    figure.map_or_else(|| "–".to_owned(), |it| format!("{it:.3}"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_is_what_the_committed_result_gives() {
        let root = crate::root();
        let read = |file: &str| fs::read_to_string(root.join(file)).unwrap();
        let result: Value = serde_json::from_str(&read(RESULT)).unwrap();
        let again = "cargo xtask bench --page";
        assert!(read(PAGE) == page(&result), "{PAGE} is not what {RESULT} gives: {again}");
    }

    #[test]
    fn what_is_not_known_is_a_dash_and_not_a_number() {
        let score =
            serde_json::json!({ "said": 1, "shown": [1.0, 1.0, null, null], "covers_truth": null });
        let run = serde_json::json!({ "tool": "other", "setting": "L=1", "scores": [score] });
        let text = of_table(&serde_json::json!({ "table": "site", "runs": [run] }));
        assert!(text.contains("| other | L=1 | 1.000 | 0 | – | – |"), "{text}");
        assert!(!text.contains("NaN"), "{text}");
    }
}
