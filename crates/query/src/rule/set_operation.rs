//! Q08: only filters and joins may come between a view and its aggregate.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q08,
    title: "LIMIT, DISTINCT, UNION, window functions and sampling apply to answers, not to rows of people.",
    why: "If they were applied to rows of people, whether one person's rows are included would depend on \
          other people's rows.",
    refused: "SELECT COUNT(*) FROM (SELECT * FROM visit LIMIT 100)",
    instead: "SELECT site, COUNT(*) AS n FROM visit GROUP BY site ORDER BY n DESC LIMIT 100",
    way: "apply it to the answer: SELECT … FROM (your question) AS answer …",
};

/// A node that chooses rows by other rows.
#[must_use]
pub fn below(node: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("{node} is not allowed below the aggregate"))
        .allowed("WHERE and JOIN below the aggregate; ORDER BY, LIMIT, DISTINCT, UNION and window functions above it");
    mark(error, sql, needle)
}

/// Refuses a DISTINCT over people that is counted further up; COUNT can do both.
#[must_use]
pub fn people_first(sql: &str) -> Error {
    below("DISTINCT", sql, "distinct")
        .allowed("COUNT(DISTINCT subscriber_id)")
        .remedy("count people in one step: SELECT COUNT(DISTINCT subscriber_id) FROM …, with the same conditions")
}
