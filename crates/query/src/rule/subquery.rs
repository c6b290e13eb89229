//! Q07: no subquery decides which rows are counted.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q07,
    title: "Subqueries cannot select rows of people.",
    why: "Such a subquery would select people by what others did, and EXISTS would ask about a single person.",
    refused: "SELECT COUNT(*) FROM visit WHERE site IN (SELECT site FROM visit GROUP BY site)",
    instead: "SELECT site, COUNT(*) FROM visit WHERE site IN ('bbc.co.uk', 'gov.uk') GROUP BY site",
    way: "write the values of the inner query as a list. For people who did both of two things, add the counts of \
          each and subtract the count of either (IN with both values)",
};

/// A subquery that selects rows, or a correlated one.
#[must_use]
pub fn below(kind: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("{kind} cannot select rows of people"))
        .allowed("WHERE column IN ('value', …); subqueries over answers, outside the aggregate");
    mark(error, sql, needle)
}
