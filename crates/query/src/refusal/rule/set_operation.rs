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

/// Refuses a count of distinct rows that may have one person several times in a group.
#[must_use]
pub fn people_first(sql: &str) -> Error {
    let error = refuse(&RULE, "a group may have several of a person's distinct rows")
        .allowed("one row of a person in each group")
        .remedy("group by every column that stands beside subscriber_id in the subquery, and calculate on the answer");
    mark(mark(error, sql, "group by"), sql, "distinct")
}
