//! Q04: the person column may only be counted or joined on.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q04,
    title: "subscriber_id can only be counted or joined on.",
    why: "Anybody who can group by, compare or list ids can ask about a single person.",
    refused: "SELECT subscriber_id, COUNT(*) FROM visit GROUP BY subscriber_id",
    instead: "SELECT COUNT(*), COUNT(DISTINCT subscriber_id) FROM visit",
    way: "count people with COUNT(DISTINCT subscriber_id); ids are never returned",
};

/// The person in an expression.
#[must_use]
pub fn used(place: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("subscriber_id is not allowed in {place}"))
        .allowed("COUNT(DISTINCT subscriber_id); JOIN … ON a.subscriber_id = b.subscriber_id");
    mark(error, sql, needle)
}

/// A total of each person that is not summed, averaged or ranked as a whole.
#[must_use]
pub fn total(sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, "a total of each person cannot be used in this way")
        .allowed("SUM and AVG of each person's COUNT(*) or SUM(minutes); MEDIAN of the minutes; a comparison of one total with numbers below 10,000; MAX(CASE WHEN … THEN 1 ELSE 0 END)")
        .remedy("select people with one subscriber_id IN (SELECT …) for each thing that they did, with GROUP BY subscriber_id HAVING COUNT(*) >= 5 for how often; group by least(n, 10) of a total n, or by `visit_frequency` of `stay`");
    mark(error, sql, needle)
}
