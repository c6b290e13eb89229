//! Every row of one result of `honesty`, with its verdict.

use std::collections::BTreeSet;
use std::fmt::Write;

use serde_json::Value;

use super::super::machine_text;

const HEAD: &str = "# How often intervals contain the truth

- *Shown*: of the cells of 50 people and more, the share that was printed, over all draws.
- *Held*: the share of printed intervals that hold the truth. 93 to 97 % are wanted.
- *Bias*: the median relative error. Less than half a percent is wanted from 1,000 people on.
- *Noise*: how far draws of one cell are from one another. *Bounding*: how far their mean is from the truth. Both are relative
  standard deviations. Where few cells are shown they are those to which noise was kind, and bias and bounding are of that.
- *Verdict*: `within chance` where honest intervals would miss as far once in a hundred times or more often, since there are few
  numbers; `wide` where intervals hold the truth more often than they need to. Numbers of one draw lean on one another, as
  parts do on their sum and shares on their people, so verdicts are rather too strict.
";

/// The groups of tables in the summary: shares come from the same noise draws as their counts.
pub(super) const PARTS: [(&str, &[&str]); 3] = [
    ("web_audience", &["base", "site", "category"]),
    ("presence", &["district", "average_day"]),
    ("questions", &["people by", "women of"]),
];

pub(super) const SIZES: [&str; 4] = ["50 to 200", "200 to 1,000", "1,000 to 10,000", "over 10,000"];

/// The report of one result.
pub(super) fn of(result: &Value) -> String {
    let worlds = list(&result["worlds"]);
    let mut text = format!(
        "{HEAD}\n## {} people a world and month\n\n{} draws with ten times the default ρ. Commit {}, {}: `{}`\n\n",
        worlds
            .first()
            .map_or(&result["people"], |it| it.get("people").unwrap_or(&result["people"])),
        result["draws"],
        word(result, "commit"),
        machine_text(result),
        word(result, "again"),
    );
    text.push_str(&summary(worlds));
    text.push_str(&misses(worlds));
    text.extend(worlds.iter().map(of_world));
    text
}

/// Whether a row misses a target by more than chance explains.
pub(super) fn is_miss(row: &Value) -> bool {
    verdict(row).contains("**")
}

/// The rows that miss.
pub(super) fn misses(worlds: &[Value]) -> String {
    let mut text = String::new();
    let rows = || worlds.iter().flat_map(|it| list(&it["rows"]).iter().map(move |row| (it, row)));
    if rows().all(|it| !is_miss(it.1)) {
        let _ = writeln!(text, "\nNone of {} rows misses.", rows().count());
    } else {
        let _ = writeln!(
            text,
            "\nOf {} rows, these miss; chance alone would make one or two in a hundred do so:\n\n\
             | world | month | table | people of a cell | intervals | coverage | bias | verdict |\n|---|---|---|---|---|---|---|---|",
            rows().count()
        );
    }
    for (world, row) in rows() {
        if is_miss(row) {
            let verdict = verdict(row);
            let [month, table, size] = ["month", "table", "size"].map(|it| word(row, it));
            let _ = writeln!(
                text,
                "| {} | {month} | {table} | {size} | {} | {} | {} | {verdict} |",
                word(world, "world"),
                held(row).1,
                share_held(held(row)),
                percent(row, "bias", 2),
            );
        }
    }

    text
}

/// The coverage of the intervals over all tables of a product.
fn summary(worlds: &[Value]) -> String {
    let mut text = format!(
        "Held, of how many numbers:\n\n| world | month | | {} |\n|---|---|---|---|---|---|---|\n",
        SIZES.join(" | ")
    );
    for world in worlds {
        let rows = list(&world["rows"]);
        let months: BTreeSet<&str> = rows.iter().map(|it| word(it, "month")).collect();
        for (month, (part, tables)) in months.iter().flat_map(|month| PARTS.map(|it| (month, it))) {
            let is_own = |row: &&Value| {
                word(row, "month") == *month
                    && tables.iter().any(|it| word(row, "table").starts_with(it))
            };
            let own: Vec<&Value> = rows.iter().filter(is_own).collect();
            if own.is_empty() {
                continue;
            }
            let _ = write!(text, "| {} | {month} | {part} |", word(world, "world"));
            for size in SIZES {
                let of_size = own.iter().filter(|it| word(it, "size") == size).map(|it| held(it));
                let (held, printed) = of_size.fold((0, 0), |sum, it| (sum.0 + it.0, sum.1 + it.1));
                let _ = if printed == 0 {
                    write!(text, " – |")
                } else {
                    write!(text, " {} of {printed} |", share_held((held, printed)))
                };
            }
            text.push('\n');
        }
    }
    text
}

fn of_world(world: &Value) -> String {
    let mut text =
        format!("\n### World `{}`\n\n{}.\n\n", word(world, "world"), word(world, "what"));
    for it in list(&world["refused"]).iter().filter_map(Value::as_str) {
        let _ = writeln!(text, "- **Not released**: {it}");
    }
    for it in list(&world["limits"]) {
        let all = |name: &str, scale: f64, digits: usize| {
            let each = list(&it[name]).iter().filter_map(Value::as_f64);
            each.map(|it| format!("{:.digits$}", it * scale)).collect::<Vec<_>>().join(", ")
        };
        let (month, rows, limits) = (word(it, "month"), word(it, "rows"), all("limit", 1.0, 0));
        let _ = writeln!(
            text,
            "- {month}, rows by {rows}: L = {limits}, which takes {} % of people's cells",
            all("taken", 100.0, 2)
        );
    }
    text.push_str(
        "\n| month | table | people of a cell | cells | shown | numbers | held | bias | noise | bounding | verdict |\n\
         |---|---|---|---|---|---|---|---|---|---|---|\n",
    );
    for row in list(&world["rows"]) {
        let [month, table, size] = ["month", "table", "size"].map(|it| word(row, it));
        let cells = row["cells"].as_u64().map_or_else(|| NONE.to_owned(), |it| it.to_string());
        let [bias, noise, bounding] = ["bias", "noise", "bounding"].map(|it| percent(row, it, 2));
        let (shown, numbers) = (percent(row, "shown", 0), held(row).1);
        let _ = writeln!(
            text,
            "| {month} | {table} | {size} | {cells} | {shown} | {numbers} | {} | {bias} | {noise} | {bounding} | {} |",
            share_held(held(row)),
            verdict(row)
        );
    }
    text
}

pub(super) const NONE: &str = "–";

pub(super) fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

pub(super) fn word<'of>(row: &'of Value, name: &str) -> &'of str {
    row[name].as_str().unwrap_or_default()
}

fn percent(row: &Value, name: &str, digits: usize) -> String {
    row[name].as_f64().map_or_else(|| NONE.to_owned(), |it| format!("{:.digits$} %", it * 100.0))
}

pub(super) fn share_held((held, printed): (u32, u32)) -> String {
    format!("{:.1} %", 100.0 * f64::from(held) / f64::from(printed.max(1)))
}

/// How many intervals contain the truth, and how many there are.
pub(super) fn held(row: &Value) -> (u32, u32) {
    let count =
        |name: &str| row[name].as_u64().and_then(|it| u32::try_from(it).ok()).unwrap_or_default();
    (count("held"), count("printed"))
}

/// One in a hundred: the significance level for rejecting that the intervals are valid.
const RARE: f64 = 0.01;

/// The verdict on a row; in bold if it fails.
fn verdict(row: &Value) -> String {
    if word(row, "size") == "under 50" {
        return "**printed under 50**".to_owned();
    }
    let (held, printed) = held(row);
    let mut text = match f64::from(held) / f64::from(printed.max(1)) {
        0.93..=0.97 => "holds",
        _ if chance(held, printed) >= RARE => "within chance",
        ..0.93 => "**too seldom**",
        _ => "wide",
    }
    .to_owned();
    let figure = |name: &str| row[name].as_f64().unwrap_or_default();
    // The standard error of a median is 1.25 standard deviations over the root of the count; three times that is
    // significant.
    let off = 3.75 * figure("noise") / f64::from(printed.max(1)).sqrt();
    let is_large = SIZES[2..].contains(&word(row, "size"));
    // If much is suppressed, the bias is that of the published cells; a few numbers say little about their noise.
    if is_large && printed >= 10 && figure("shown") > 0.9 && figure("bias").abs() > off.max(0.005) {
        text.push_str(", **biased**");
    }
    text
}

/// The probability that valid intervals contain the truth at most `held` of `printed` times, or at least that often,
/// whichever is smaller.
fn chance(held: u32, printed: u32) -> f64 {
    let (right, wrong) = (0.95_f64, 0.05_f64);
    let mut log = f64::from(printed) * right.ln();
    let (mut up_to, mut from) = (0.0, 0.0);
    for of in (0..=printed).rev() {
        if of <= held {
            up_to += log.exp();
        }
        if of >= held {
            from += log.exp();
        }
        log += (f64::from(of) / f64::from(printed - of + 1) * wrong / right).ln();
    }
    up_to.min(from)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_verdict_says_what_chance_cannot() {
        let said = |held: u32, printed: u32, bias: f64, size: &str| {
            verdict(
                &json!({ "held": held, "printed": printed, "bias": bias, "noise": 0.01, "shown": 1.0, "size": size }),
            )
        };
        let small = "50 to 200";
        assert_eq!(said(95, 100, 0.1, small), "holds");
        assert_eq!(
            [said(3, 3, 0.0, small), said(17, 20, 0.0, small)],
            ["within chance", "within chance"]
        );
        assert_eq!(
            [said(80, 100, 0.0, small), said(1_000, 1_000, 0.0, small)],
            ["**too seldom**", "wide"]
        );
        assert_eq!(said(950, 1_000, -0.02, "over 10,000"), "holds, **biased**");
        assert_eq!(said(5, 5, 0.0, "under 50"), "**printed under 50**");
        // 0.95² and 1 - 0.95².
        assert!((chance(2, 2) - 0.9025).abs() < 1e-9 && (chance(1, 2) - 0.0975).abs() < 1e-9);
    }
}
