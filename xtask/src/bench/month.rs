//! The month and the load on docs/performance.md, from the results of `bench/month.py` and `bench/load.py`.

use std::fmt::Write;

use serde_json::Value;

const QUESTIONS: [&str; 4] =
    ["a day of presence", "a day of stays", "the month of stays", "the first question about stays"];

/// The sections of the month, its questions and its load.
pub(super) fn sections(month: &Value, load: &Value) -> String {
    let sizes = month["results"].as_array().map_or(&[][..], Vec::as_slice);
    let mut text = "
## The month

`release run --all` with the default catalogue: 18 products, since three need other data. The earlier program has no catalogue, and releases the same products with
fewer tables. DuckDB has only `residents`, `presence`, `web_audience` and `web_usage`, which need no inferred stays; Quorate releases these four alone beside it.
Target: a quarter of the earlier time in 2 GB, a tenth of it in 300 MB for 30,000 SIMs, and a tenth of DuckDB's.

| SIMs, days | processor seconds | peak MB | earlier | relative | four products | DuckDB | relative |
|---|---|---|---|---|---|---|---|
"
    .to_owned();
    for size in sizes {
        let [all, four] = ["all products", "products without stays"];
        let (own, earlier) = (&size["quorate"], &size["earlier"]);
        let _ = writeln!(
            text,
            "| {} | {} | {} | {} | {} | {} |",
            name(size),
            seconds(&own[all]),
            own[all]["mb"],
            beside(&own[all], &earlier[all]),
            seconds(&own[four]),
            beside(&own[four], &size["duckdb"][four])
        );
    }
    let flags = sizes.iter().filter_map(|it| {
        let flags: Vec<&str> = it["flags"].as_array()?.iter().filter_map(Value::as_str).collect();
        (!flags.is_empty()).then(|| format!(" For {} SIMs add `{}`.", it["sims"], flags.join(" ")))
    });
    let _ = writeln!(text, "\n{}{}", source(month), flags.collect::<String>());
    text + &questions(sizes) + &loads(load, sizes)
}

fn questions(sizes: &[Value]) -> String {
    let mut text = format!(
        "
## Questions

New questions about one district, each by `quorate query`, in the same runs: processor seconds, and their part of the earlier program's.
The first question about stays after a load by hand [derives and keeps the month](design/scale.md#counting).
Target: a twentieth of the earlier time for a day, and a quarter for the month.

| SIMs, days | {} |
|---|---|---|---|---|
",
        QUESTIONS.join(" | ")
    );
    for size in sizes.iter().filter(|it| !it["earlier"][QUESTIONS[0]].is_null()) {
        let cells = QUESTIONS.map(|it| {
            let own = &size["quorate"][it];
            format!("{} ({})", seconds(own), relative(own, &size["earlier"][it]))
        });
        let _ = writeln!(text, "| {} | {} |", name(size), cells.join(" | "));
    }
    text
}

fn loads(load: &Value, sizes: &[Value]) -> String {
    let own = &load["quorate"];
    let mut text = format!(
        "
## Loading

One day of {} SIMs, with {} events and web records in order of time. DuckDB only reads them, hashes the id and writes them sorted by it.
Target: no slower than either.

| processor seconds | peak MB | earlier | relative | DuckDB | relative |
|---|---|---|---|---|---|
| {} | {} | {} | {} |

{}
",
        load["sims"],
        load["rows"],
        seconds(own),
        own["mb"],
        beside(own, &load["earlier"]),
        beside(own, &load["duckdb"]),
        source(load)
    );
    for size in sizes.iter().filter(|it| !it["load"].is_null()) {
        let (own, name) = (&size["load"], name(size));
        let (seconds, mb) = (seconds(own), &own["mb"]);
        let _ = writeln!(
            text,
            "The month of {name} days, in order of person, loads in {seconds} processor seconds and {mb} MB."
        );
    }
    text
}

fn name(size: &Value) -> String {
    format!("{} x {}", size["sims"], size["days"])
}

fn source(result: &Value) -> String {
    let text = |key: &str| result[key].as_str().unwrap_or("?");
    let machine = super::machine_text(result);
    format!("{machine}, commit {} beside {}: `{}`.", text("commit"), text("before"), text("again"))
}

fn seconds(run: &Value) -> String {
    let digits = |it: f64| usize::from(it < 100.0) + usize::from(it < 1.0);
    run["seconds"].as_f64().map(|it| format!("{it:.*}", digits(it))).unwrap_or_default()
}

fn relative(own: &Value, other: &Value) -> String {
    let both = own["seconds"].as_f64().zip(other["seconds"].as_f64());
    both.map(|it| format!("{:.*}", 2 + usize::from(it.0 < it.1 / 10.0), it.0 / it.1))
        .unwrap_or_default()
}

/// Two cells: the other program's seconds, and ours over these.
fn beside(own: &Value, other: &Value) -> String {
    format!("{} | {}", seconds(other), relative(own, other))
}
