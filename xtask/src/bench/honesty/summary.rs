//! Generates docs/honesty.md and its plot from the committed results of `honesty`.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::fs;
use std::path::Path;

use serde_json::Value;

use super::super::machine_text;
use super::WORLDS;
use super::report::{NONE, PARTS, SIZES, held, is_miss, list, misses, share_held, word};
use crate::Outcome;

const PAGE: &str = "docs/honesty.md";

const PLOT: &str = "docs/honesty.svg";

/// All worlds, and one with more people, where noise is less and bounding shows.
const RESULTS: [&str; 3] =
    ["bench/honesty.json", "bench/honesty-real.json", "bench/honesty-large.json"];

/// A row with fewer intervals says too little to be plotted.
const PLOTTED_FROM: u32 = 30;

const HEAD: &str = "# How often intervals contain the truth

Written by `cargo xtask bench --page` from the results in [bench](../bench/README.md). Do not edit.

A 95 % interval should contain the number of people before contribution bounding. This benchmark loads two months of a known population,
releases `web_audience` and `presence`, asks questions, and compares every published number with DuckDB's count of the raw files.
The two products have the catalogue's tables and share ten times the default ρ. So small worlds publish many cells, and noise does not hide the error of bounding.
Errors of [inferring stays](place-accuracy.md) are not covered; [the rehearsal](rehearsal.md) scores the whole catalogue at the default budget.
";

const MISSES: &str = "
## Where it misses

A row is one table, month and size of cell in one world. A row misses if its coverage is clearly under 93 %, or if its median relative error (bias) exceeds 0.5 %
in cells of 1,000 people or more. The world `few` shows the method's limit: noise hides its very active people, so their clipping is not corrected.
";

/// Writes the page and its plot from the committed results.
pub(super) fn write(root: &Path) -> Outcome {
    let results = read(root)?;
    fs::write(root.join(PLOT), plot(&results))?;
    Ok(fs::write(root.join(PAGE), page(&results))?)
}

fn read(root: &Path) -> Result<Vec<Value>, Box<dyn std::error::Error>> {
    let read = |file| Ok(serde_json::from_str(&fs::read_to_string(root.join(file))?)?);
    RESULTS.into_iter().map(read).collect()
}

fn worlds(results: &[Value]) -> Vec<Value> {
    results.iter().flat_map(|it| list(&it["worlds"])).cloned().collect()
}

fn page(results: &[Value]) -> String {
    let worlds = worlds(results);
    let counts = worlds.iter().flat_map(|it| list(&it["rows"])).filter(|it| is_count(it));
    let mut text = format!(
        "{HEAD}\n**{} intervals of counts contain the truth.** By the true size of the cell:\n\n\
         | world | people | {} | shares and sums |\n|---|---|---|---|---|---|---|\n",
        coverage(counts),
        SIZES.join(" | ")
    );
    for world in &worlds {
        let (counts, others): (Vec<_>, Vec<_>) =
            list(&world["rows"]).iter().partition(|it| is_count(it));
        let of_size = |size| coverage(counts.iter().copied().filter(|it| word(it, "size") == size));
        let (sizes, others) = (SIZES.map(of_size).join(" | "), coverage(others.into_iter()));
        let (name, people) = (word(world, "world"), &world["people"]);
        let _ = writeln!(text, "| `{name}` | {people} | {sizes} | {others} |");
    }
    text.push('\n');
    for (name, what) in WORLDS {
        let _ = writeln!(text, "- `{name}`: {what}.");
    }
    text.push_str("\nThe real visits are [the Anonymous Microsoft Web Data](web.md#your-own-list-of-sites).\n");
    let _ = write!(
        text,
        "{MISSES}\n![Coverage of each row with {PLOTTED_FROM} intervals or more](honesty.svg)\n{}",
        misses(&worlds)
    );
    let refused = worlds.iter().flat_map(|it| list(&it["refused"])).filter_map(Value::as_str);
    for it in refused.collect::<BTreeSet<_>>() {
        let _ = writeln!(text, "\n**Not released**: {it}");
    }
    text.push_str("\n## Commands\n\nWithout `--json`, each prints every row.\n\n");
    for it in results {
        let (commit, again) = (word(it, "commit"), word(it, "again"));
        let _ = writeln!(text, "- {}, commit {commit}: `{again}`", machine_text(it));
    }
    text
}

/// Whether a row counts people, and is no share or sum.
fn is_count(row: &Value) -> bool {
    PARTS.iter().flat_map(|it| it.1).any(|it| word(row, "table").starts_with(it))
}

/// The share of the intervals of these rows that contain the truth, and their number.
fn coverage<'of>(rows: impl Iterator<Item = &'of Value>) -> String {
    let sum = rows.map(held).fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
    if sum.1 == 0 { NONE.to_owned() } else { format!("{} of {}", share_held(sum), sum.1) }
}

/// A funnel plot: the coverage of each row against the number of its intervals.
fn plot(results: &[Value]) -> String {
    let across = |intervals: u32| 70.0 + 215.0 * (f64::from(intervals) / 30.0).log10();
    // A row below the axis stays visible at its foot.
    let down = |percent: f64| 40.0 + 12.0 * (100.0 - percent.max(80.0));
    let mut svg = format!(
        "<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 640 330' width='640' font-family='sans-serif' font-size='12' text-anchor='middle'>\n\
         <rect width='640' height='330' fill='white'/>\n\
         <rect x='60' y='{}' width='560' height='{}' fill='#e3efe3'/>\n\
         <text x='340' y='20'>Coverage by row. The band is 93 to 97 %; large red dots miss in coverage or bias.</text>\n\
         <text x='340' y='320'>intervals in the row</text>\n",
        down(97.0),
        down(93.0) - down(97.0)
    );
    for percent in [80.0, 85.0, 90.0, 95.0, 100.0] {
        let y = down(percent);
        let _ = writeln!(
            svg,
            "<path d='M60 {y}h560' stroke='#bbb'/><text x='32' y='{y}' dy='4'>{percent} %</text>"
        );
    }
    for intervals in [30, 100, 300, 1_000, 3_000, 10_000] {
        let _ = writeln!(svg, "<text x='{:.0}' y='298'>{intervals}</text>", across(intervals));
    }
    for row in worlds(results).iter().flat_map(|it| list(&it["rows"])) {
        let (right, all) = held(row);
        if all >= PLOTTED_FROM {
            let (x, y) = (across(all), down(100.0 * f64::from(right) / f64::from(all)));
            let look = if is_miss(row) { "r='5' fill='#c22'" } else { "r='2' fill='#368'" };
            let _ = writeln!(svg, "<circle cx='{x:.1}' cy='{y:.1}' {look}/>");
        }
    }
    svg + "</svg>\n"
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_and_its_plot_are_what_the_committed_results_give() {
        let root = crate::root();
        let results = read(&root).unwrap();
        for (file, right) in [(PAGE, page(&results)), (PLOT, plot(&results))] {
            let found = fs::read_to_string(root.join(file)).unwrap();
            assert!(found == right, "{file} is old: cargo xtask bench --page");
        }
    }
}
