//! Writes docs/accuracy.md: a row for each measure, from the recorded scores of worlds.

use std::fmt::Write;

use estimator::measure;
use serde::Deserialize;

use crate::by_measure::MeasureScore;
use crate::fit::{Fit, LeftOut};
use crate::record::Record;
use crate::score::Score;
use crate::statements::{TRUE_RISE, Tally};

const TEMPLATE: &str = include_str!("accuracy.md.in");

/// One figure of `bench/traces.json`, as found over true.
#[derive(Deserialize)]
struct OnRealPhones {
    world: String,
    figure: String,
    quorate: f64,
    trackintel: Option<f64>,
}

/// The page of a record, and of the text of `bench/traces.json`.
///
/// # Errors
/// Another text than that file's.
pub fn render(record: &Record, fit: &Fit, traces: &str) -> crate::Result<String> {
    let [mut of_diaries, mut of_phones, mut of_simulator] = [const { String::new() }; 3];
    let mut unscored = Vec::new();
    for name in measure::ALL.iter().map(|measure| measure.name) {
        of_phones.extend(record.phones.get(name).map(|score| row(name, score)));
        match (record.diaries.get(name), record.simulator.get(name)) {
            (Some(score), _) => of_diaries += &row(name, score),
            (None, Some(score)) => of_simulator += &row(name, score),
            (None, None) => unscored.push(format!("`{name}`")),
        }
    }
    let mut on_real_phones = String::new();
    for OnRealPhones { world, figure, quorate, trackintel } in
        serde_json::from_str::<Vec<_>>(traces)?
    {
        let peer = trackintel.map_or(String::new(), |found| format!("{found:.2} "));
        writeln!(on_real_phones, "| {world} | {figure} | {quorate:.2} | {peer}|")?;
    }
    let (mut findings, mut rises) = (String::new(), String::new());
    for (kind, Tally { stated, right }) in &record.statements {
        match kind.strip_prefix(TRUE_RISE) {
            Some(periods) => writeln!(rises, "| {periods} | {stated} | {right} |")?,
            None => writeln!(findings, "| {kind} | {stated} | {right} |")?,
        }
    }
    let ranges = row_of_ranges("as released", &record.ranges.released)
        + &row_of_ranges("estimated", &record.ranges.estimated);
    let mut families = String::new();
    for (family, LeftOut { cells, hold, width, score }) in &fit.left_out {
        writeln!(
            families,
            "| {family} | {} | {} | {score:.2} | {cells} |",
            percent(*hold),
            percent(*width)
        )?;
    }
    if unscored.is_empty() {
        unscored.push("none".to_owned());
    }
    Ok(TEMPLATE
        .replace("{diaries}\n", &of_diaries)
        .replace("{phones}\n", &of_phones)
        .replace("{simulator}\n", &of_simulator)
        .replace("{unscored}", &unscored.join(", "))
        .replace("{real phones}\n", &on_real_phones)
        .replace("{families}\n", &families)
        .replace("{ranges}\n", &ranges)
        .replace("{findings}\n", &findings)
        .replace("{rises}\n", &rises)
        .replace("{worlds}", &record.worlds.join(" ")))
}

fn percent(share: f64) -> String {
    format!("{:.0} %", 100.0 * share)
}

fn row_of_ranges(name: &str, score: &Score) -> String {
    let Score { cells, score, hold, width, found_over_true } = *score;
    let [width, hold] = [width, hold].map(percent);
    format!("| {name} | {score:.2} | {found_over_true:.2} | {width} | {hold} | {cells} |\n")
}

fn row(name: &str, score: &MeasureScore) -> String {
    let MeasureScore { figures, error, found_over_true, width, hold, published } = *score;
    let [error, width, hold] = [error, width, hold].map(percent);
    let published = published.map_or("as its parts".to_owned(), percent);
    format!(
        "| `{name}` | {error} | {found_over_true:.2} | {width} | {hold} | {published} | {figures} |\n"
    )
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_page_is_what_the_records_say() {
        let record = serde_json::from_str(include_str!("../../../bench/accuracy.json")).unwrap();
        let fit: super::Fit =
            serde_json::from_str(include_str!("../../../bench/error-model.json")).unwrap();
        assert_eq!(fit.model, publication::uncertainty::ErrorModel::BUILT_IN);
        let page =
            super::render(&record, &fit, include_str!("../../../bench/traces.json")).unwrap();
        let is_current = page == include_str!("../../../docs/accuracy.md");
        assert!(is_current, "docs/accuracy.md is out of date; run  cargo xtask estimates page");
    }
}
