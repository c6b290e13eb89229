//! A figure in earlier months. Months that were measured differently are never put side by side.

use error::Result;
use estimator::{Against, Break, Comparison, When};
use serde::Serialize;
use serde_json::{Value, json};

use super::panel::{Form, Label, Panel, Series, hidden};
use super::shelf::{Cut, Shelf, origin};
use crate::cells::Cell;

/// 13: a trend reaches the same month of the year before.
const MONTHS: usize = 13;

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

impl Shelf<'_> {
    /// How a figure differs from that of the month before, or why that cannot be said; null without such a month.
    pub fn change(&self, cut: &Cut<'_>) -> Result<Value> {
        let answer = self.estimator.estimate(&cut.request.clone().against(Against::Before))?;
        let Some((answer, month)) =
            answer.as_ref().and_then(|answer| Some((answer, answer.against.as_ref()?)))
        else {
            return Ok(Value::Null);
        };
        let mut change = Change::or_why_not(
            answer.estimates.first().and_then(|estimate| estimate.comparison.as_ref()),
        );
        change["month"] = json!(month);
        Ok(change)
    }

    /// Figures month by month; `None` if there is only one month.
    pub fn trend(&self, cuts: &[(usize, Cut<'_>)]) -> Result<Option<Panel>> {
        let Some((_, first)) = cuts.first() else { return Ok(None) };
        let mut panel = Panel { by: "month", ..self.panel(("trend", Form::Columns), first) };
        for (subject, cut) in cuts {
            let mut series =
                Series { origins: Vec::new(), cells: Vec::new(), ..self.series(*subject, cut) };
            let months = self.estimator.months(cut.request.measure).into_iter();
            for month in months.filter(|month| month.to_string() <= cut.release.period).take(MONTHS)
            {
                let Some(then) = self.run(cut.request.clone().during(When::Month(month)))? else {
                    continue;
                };
                if Break::between(cut.release, then.release, cut.request.basis).is_none()
                    && self.estimator.have_like_calendars(&cut.request, cut.release, then.release)
                {
                    let code = month.to_string();
                    series.cells.push(
                        then.cells().pop().map_or_else(
                            || hidden(&code),
                            |cell| Cell { code: code.clone(), ..cell },
                        ),
                    );
                    series.origins.push(origin(then.release));
                }
            }
            panel.add(series, |code| Label {
                key: "month",
                code: code.to_owned(),
                ..Label::default()
            });
        }
        let mut order: Vec<usize> = (0..panel.rows.len()).collect();
        order.sort_by_key(|it| &panel.rows[*it].code);
        panel.arrange(&order);
        Ok((panel.rows.len() > 1).then_some(panel))
    }
}
