//! An event in SQL. Its plan is allowed where these questions would be, and format 7 stored their answers.

use error::Result;
use jiff::civil::Date;
use planning::policy::{Policy, Within};

use super::request::EventRequest;
use crate::session::QuerySession;
use crate::session::planner::Decision;

/// What questions group by. Age has three bands, since a crowd seldom fills all seven.
pub const HOURS: &str = "p.hour";
pub const HOMES: &str = "s.lad";
pub const GENDERS: &str = "s.gender";
pub const AGES: &str = "CASE WHEN s.age_band IN ('18-24', '25-34') THEN '18-34' WHEN s.age_band IN ('35-44', '45-54') THEN '35-54' \
    WHEN s.age_band IN ('55-64', '65-74', '75+') THEN '55+' END";

/// The conditions of who was seen at the venue, outside their own district.
pub fn at_venue(event: &EventRequest, day: Date, hours: &[u8]) -> Vec<String> {
    let visiting = event.districts.iter().map(|district| {
        let code = literals([district]);
        format!("p.district = {code} AND (s.district <> {code} OR s.district IS NULL)")
    });
    vec![during(day, hours), format!("({})", visiting.collect::<Vec<_>>().join(" OR "))]
}

/// Those of the covered customers who were seen anywhere in these hours of a day; without hours, in the session's month.
pub fn anywhere(policy: &Policy, day: Date, hours: &[u8]) -> Vec<String> {
    let homes = (!policy.coverage.is_empty())
        .then(|| format!("s.area IN ({})", literals(&policy.coverage)));
    homes.into_iter().chain((!hours.is_empty()).then(|| during(day, hours))).collect()
}

/// Decides a count of people; nothing is charged.
pub fn decide(
    session: &mut QuerySession<'_>,
    by: Option<&str>,
    conditions: &[String],
    within: Within,
) -> Result<Decision> {
    let (label, grouping) =
        by.map_or_default(|column| (format!("{column} AS label,"), "GROUP BY 1"));
    let filter = if conditions.is_empty() {
        String::new()
    } else {
        format!("WHERE {}", conditions.join(" AND "))
    };
    session.planner.within = Some(within);
    session.decide(&format!(
        "SELECT {label} COUNT(DISTINCT subscriber_id) AS people FROM presence p JOIN subscriber s USING (subscriber_id) {filter} {grouping}"
    ))
}

fn during(day: Date, hours: &[u8]) -> String {
    let hours: Vec<String> = hours.iter().map(u8::to_string).collect();
    format!("p.day = DATE '{day}' AND p.hour IN ({})", hours.join(", "))
}

fn literals<'code>(codes: impl IntoIterator<Item = &'code String>) -> String {
    let quoted = codes.into_iter().map(|code| format!("'{}'", code.replace('\'', "''")));
    quoted.collect::<Vec<_>>().join(", ")
}
