//! How a figure differs from another, as pages print it.

use estimator::{Break, Comparison};
use serde::Serialize;
use serde_json::{Value, json};

/// A change as templates take it.
#[derive(Serialize)]
pub struct Change {
    /// 1 for a clear rise, −1 for a clear fall, and else 0.
    sign: i8,
    /// In per cent, and the ends of its range in whole per cent.
    percent: f64,
    percent_low: f64,
    percent_high: f64,
    /// In the unit of the figure.
    value: f64,
    lo: f64,
    hi: Option<f64>,
}

impl Change {
    pub fn of(change: &estimator::Change) -> Self {
        let (percent, difference) = (change.percent, change.difference);
        Self {
            sign: if !change.is_clear() {
                0
            } else if percent.value > 0.0 {
                1
            } else {
                -1
            },
            percent: percent.value,
            // Adding zero takes the sign from −0.
            percent_low: percent.low.floor() + 0.0,
            percent_high: percent.high.unwrap_or(percent.value).ceil() + 0.0,
            value: difference.value,
            lo: difference.low,
            hi: difference.high,
        }
    }

    /// The change of a comparison, or the text that says why there is none.
    pub fn or_why_not(comparison: Option<&Comparison>) -> Value {
        match comparison {
            Some(Comparison::Change(change)) => {
                json!({ "change": Self::of(change), "days": change.days })
            }
            Some(Comparison::Break(obstacle)) => json!({ "why": obstacle.name() }),
            _ => json!({ "why": Break::OneHidden.name() }),
        }
    }
}
