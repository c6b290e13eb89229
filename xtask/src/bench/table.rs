//! A table that compares runs: seconds, memory, and the ratio of the first to each of the others.

use std::fmt::Write;

use serde_json::{Value, json};

use super::spread;

/// `runs` is a list of `{ of, runs: [{ seconds, megabytes }] }`, ours first; a round has the same index in each.
pub(super) fn of(runs: &Value) -> String {
    let mut text =
        "| | seconds | peak MB | Quorate's relative time |\n|---|---|---|---|\n".to_owned();
    for (index, it) in runs.as_array().into_iter().flatten().enumerate() {
        let seconds = ranged(spread(rounds(it), |run| figure(run, "seconds")));
        let memory = spread(rounds(it), |run| figure(run, "megabytes"))[1];
        let time = if index == 0 { String::new() } else { ratio(&runs[0], it, "seconds") };
        let name = it["of"].as_str().unwrap_or_default();
        let _ = writeln!(text, "| {name} | {seconds} | {memory:.0} | {time} |");
    }
    text
}

/// Our figure over the other's, round by round.
fn ratio(ours: &Value, other: &Value, name: &str) -> String {
    let pairs = rounds(ours).iter().zip(rounds(other));
    let ratios: Vec<_> = pairs.map(|it| json!(figure(it.0, name) / figure(it.1, name))).collect();
    ranged(spread(&ratios, |it| it.as_f64().unwrap_or(f64::NAN)))
}

fn rounds(of: &Value) -> &[Value] {
    of["runs"].as_array().map_or(&[], Vec::as_slice)
}

fn figure(run: &Value, name: &str) -> f64 {
    run[name].as_f64().unwrap_or(f64::NAN)
}

/// The median, with the range if there is one.
fn ranged([least, median, most]: [f64; 3]) -> String {
    if least < most {
        format!("{median:.2} ({least:.2} to {most:.2})")
    } else {
        format!("{median:.2}")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn ratios_are_of_the_same_round() {
        let run =
            |seconds: f64, megabytes: u32| json!({ "seconds": seconds, "megabytes": megabytes });
        let text = of(&json!([
            { "of": "ours", "runs": [run(1.0, 50), run(2.0, 50), run(3.0, 60)] },
            { "of": "theirs", "runs": [run(10.0, 500), run(10.0, 500), run(10.0, 600)] },
        ]));
        assert!(text.contains("| ours | 2.00 (1.00 to 3.00) | 50 |  |"), "{text}");
        assert!(text.contains("| theirs | 10.00 | 500 | 0.20 (0.10 to 0.30) |"), "{text}");
    }
}
