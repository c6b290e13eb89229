//! A number on a page is the one that a program gets for the same thing.

use std::collections::BTreeMap;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use publication::dimension::Dimension;
use serde_json::Value;

use crate::served::{PASSWORD, Served, encoded};

/// The rows of each file that are asked for again.
const SAMPLE: usize = 3;

/// The measure and the form of a panel's numbers, as a program names them; none for a panel that sums or ranks others.
fn asked_as(panel: &str, column: &str) -> Option<&'static str> {
    Some(match (panel, column) {
        ("footfall" | "peers", _) => "measure=daily_visitors",
        ("non_residents", _) => "measure=visitors",
        ("week" | "footfall_days", _) => "measure=visits",
        ("present" | "hours" | "nearby", "average_day") => "measure=present",
        ("audience" | "age" | "gender", "people") => "measure=audience",
        ("reach", _) => "measure=reach",
        ("age", "composition_percent") => "measure=audience&form=share&by=age_band",
        ("gender", "composition_percent") => "measure=audience&form=share&by=gender_plus",
        _ => return None,
    })
}

/// Downloads every table of a page, and asks `/v1/estimate` for some of its rows. Returns how many were compared.
pub fn every_table_has_the_numbers_of_the_route(
    served: &Served,
    user: &str,
    address: &str,
) -> usize {
    let mut browser = served.signed_in(user);
    assert!(crate::links::presets_open_in_the_explorer(&mut browser, address) > 0, "{address}");
    let page = browser.get(address).body;
    let linked = page.split("csv=").skip(1).filter_map(|rest| rest.split('"').next());
    let credentials =
        format!("Authorization: Basic {}\r\n", STANDARD.encode(format!("{user}:{PASSWORD}")));
    let mut compared = 0;
    for panel in linked.chain(["footfall", "non_residents", "present", "audience", "reach"]) {
        let file = browser.get(&format!("{address}&csv={panel}"));
        assert!([200, 404].contains(&file.status), "{panel}: {}", file.body);
        let mut reader = csv::Reader::from_reader(file.body.as_bytes());
        let header = reader.headers().unwrap().clone();
        let Some(position) = header.iter().position(|name| name == "range_low") else { continue };
        let column = &header[position - 1];
        let Some(asked) = asked_as(panel, column) else { continue };
        let rows = reader.deserialize::<BTreeMap<String, String>>().map(Result::unwrap);
        for row in rows.filter(|row| !row[column].is_empty()).take(SAMPLE) {
            let keys =
                row.iter().filter(|(name, _)| Dimension::named(name).is_some() && *name != "day");
            let fields: String = keys
                .map(|(name, label)| format!("&{name}={}", encoded(label)))
                .collect::<Vec<_>>()
                .concat();
            let period = match (row.get("week"), row.get("weekday")) {
                (Some(monday), Some(day)) => {
                    let later = jiff::Span::new().days(day.parse::<i64>().unwrap() - 1);
                    monday.parse::<jiff::civil::Date>().unwrap().saturating_add(later).to_string()
                }
                _ => row.get("day").unwrap_or(&row["month"]).clone(),
            };
            let query = format!("GET /v1/estimate?{asked}&period={period}{fields}");
            let reply = served.stranger().send(&query, &credentials, "");
            let answer: Value = serde_json::from_str(&reply.body).unwrap();
            // A page has one decimal of a percentage, and a program two.
            let tolerance = if column.ends_with("_percent") { 0.051 } else { 0.0 };
            for (printed, key) in [(column, "value"), ("range_low", "low"), ("range_high", "high")]
            {
                let (shown, given) =
                    (row[printed].parse::<f64>().ok(), answer["estimates"][0][key].as_f64());
                let is_same = shown
                    .zip(given)
                    .map_or(shown.is_none() && given.is_none(), |(shown, given)| {
                        (shown - given).abs() <= tolerance
                    });
                assert!(is_same, "{panel} has {row:?}, and {query} gives {answer}");
            }
            compared += 1;
        }
    }
    compared
}
