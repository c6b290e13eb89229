//! Q03: rows of people are counted, never shown.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use crate::schema::view::named;
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q03,
    title: "Rows of people can only be aggregated.",
    why: "A row describes one person. Only aggregates of 50 people or more, with noise, may be returned.",
    refused: "SELECT * FROM visit",
    instead: "SELECT site, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY site",
    way: "count people, or group by a column and count",
};

/// A view whose rows would reach the answer; `node` is what reads them.
#[must_use]
pub fn shown(view: &str, node: &str, sql: &str) -> Error {
    let way = format!(
        "write  SELECT COUNT(DISTINCT subscriber_id) FROM {view}, with the same conditions"
    );
    let error = refuse(&RULE, format!("{node} would return rows of `{view}`"))
        .remedy(if named(view).is_some() { &way } else { RULE.way })
        .allowed("COUNT, SUM or AVG directly over the view; any outer query over these");
    mark(error, sql, view)
}
