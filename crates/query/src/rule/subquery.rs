//! Q07: no subquery decides which rows are counted.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q07,
    title: "Subqueries cannot select rows of people.",
    why: "With such a subquery, whether a person is counted would depend on other people's records. EXISTS \
          would ask about a single person.",
    refused: "SELECT COUNT(*) FROM visit WHERE site IN (SELECT site FROM visit GROUP BY site)",
    instead: "SELECT site, COUNT(*) FROM visit WHERE site IN ('bbc.co.uk', 'gov.uk') GROUP BY site",
    way: "write the values of the inner query as a list. To count people who did both A and B, calculate \
          count(A) + count(B) - count(A or B); for the last, use IN with both values",
};

/// A subquery that selects rows, or a correlated one.
#[must_use]
pub fn below(kind: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("{kind} cannot select rows of people"))
        .allowed("WHERE column IN ('value', …); subqueries over answers, outside the aggregate");
    mark(error, sql, needle)
}
