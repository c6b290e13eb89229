//! Q13: nobody is counted across two months.

use error::Code;
use jiff::civil::Date;
use publication::Period;

use super::Rule;
use crate::error::Error;
use crate::refusal::refuse;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q13,
    title: "A person is counted within one calendar month.",
    why: "Each month has its own privacy budget and its own set of people. Only sums and averages of rows add up over months.",
    refused: "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE day >= DATE '2000-01-01'",
    instead: "SELECT COUNT(DISTINCT subscriber_id) FROM visit WHERE day BETWEEN DATE '2026-10-01' AND DATE '2026-10-31'",
    way: "restrict `day` to one of these months",
};

/// Days of several months.
#[must_use]
pub fn several(first: Date, last: Date, held: &[Period]) -> Error {
    let month = if held.contains(&Period::of(last)) { Period::of(last) } else { Period::of(first) };
    let end = month.days().last().unwrap_or(last);
    refuse(&RULE, format!("the days from {first} to {last} belong to several months, and people, medians and cohorts are of one"))
        .allowed(months(held))
        .remedy(format!(
            "nobody can be followed from one month to the next: group by day or date_trunc('month', day), or ask about one month, e.g. day BETWEEN DATE '{}' AND DATE '{end}'",
            month.first_day()
        ))
}

/// A range of days that begins or ends at `edge`, outside the months in the vault.
#[must_use]
pub fn outside(edge: &str, held: &[Period]) -> Error {
    if held.is_empty() {
        return none_held();
    }
    refuse(&RULE, format!("{edge} is outside the loaded months")).allowed(months(held))
}

/// A month that the vault does not hold.
#[must_use]
pub fn not_held(period: Period, held: &[Period]) -> Error {
    refuse(&RULE, format!("no data are loaded for {period}")).allowed(months(held))
}

/// A vault without any month.
#[must_use]
pub fn none_held() -> Error {
    refuse(&RULE, "no data are loaded yet").remedy("load files with `quorate ingest`")
}

fn months(held: &[Period]) -> String {
    let held: Vec<String> = held.iter().map(ToString::to_string).collect();
    format!("days of one month: {}", held.join(", "))
}
