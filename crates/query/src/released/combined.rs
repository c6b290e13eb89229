//! `released.<product>_combined`: the means of weeks, quarters and years, from the rows that a reader may see.

use std::borrow::Cow;

use publication::combined::{Combination, windows};
use publication::dimension::Dimension;
use publication::scan::TakeRow;

use super::columns::Columns;
use super::part::Part;
use crate::error::Result;

/// The end of the table's name.
pub(super) const SUFFIX: &str = "_combined";

/// Passes on some columns of the rows of one window.
pub(super) fn scan(
    parts: &[Part],
    window: &str,
    columns: &[Cow<'_, str>],
    take: TakeRow<'_>,
) -> Result<()> {
    let keys = Columns::of(parts).undated_keys();
    let key_positions: Vec<_> =
        columns.iter().map(|name| keys.iter().position(|key| key.name() == name)).collect();
    // A partner's own zones have releases beside the public ones, of the same months.
    for is_own in [false, true] {
        let mut combination = Combination::new(window, keys.clone());
        for part in parts.iter().rev().filter(|part| part.listed.is_own == is_own) {
            if windows(&part.files).iter().any(|own| own == window) {
                part.sight.filtered(|filter| combination.add(&part.files, filter))?;
            }
        }
        for figure in combination.figures() {
            let texts = columns.iter().zip(&key_positions).map(|(name, position)| {
                let whole = |number: f64| format!("{number:.0}");
                Some(match &**name {
                    "period" => window.to_owned(),
                    "level" => figure.level.to_owned(),
                    "measure" => figure.measure.to_owned(),
                    "mean" => whole(figure.mean.value),
                    "mean_lo" => whole(figure.mean.lo),
                    "mean_hi" => whole(figure.mean.hi),
                    "parts" => figure.parts.to_string(),
                    "hidden_parts" => figure.hidden_parts.to_string(),
                    hour if hour == Dimension::Hour.name() => {
                        figure.labels[(*position)?].parse::<u8>().ok()?.to_string()
                    }
                    _ => figure.labels[(*position)?].clone(),
                })
            });
            let texts: Vec<Option<String>> = texts.collect();
            take(&texts.iter().map(Option::as_deref).collect::<Vec<_>>())?;
        }
    }
    Ok(())
}
