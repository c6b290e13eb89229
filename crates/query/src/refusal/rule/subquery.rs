//! Q07: no subquery makes a person's rows depend on those of others.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q07,
    title: "A subquery selects people by their own rows, or codes of a public list.",
    why: "With any other subquery, whether a person is counted would depend on other people's records.",
    refused: "SELECT COUNT(*) FROM visit WHERE site IN (SELECT site FROM visit GROUP BY site)",
    instead: "SELECT category, COUNT(DISTINCT subscriber_id) FROM visit\n\
              WHERE subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk') GROUP BY category",
    way: "ask the inner query first, and write its values as a list",
};

const ALLOWED: &str = "subscriber_id [NOT] IN (SELECT subscriber_id FROM …) and [NOT] EXISTS, joined by AND; site IN \
                       (SELECT site FROM dim_site WHERE …), and so of dim_area; subqueries over answers";

/// A subquery that selects rows, or a correlated one.
#[must_use]
pub fn below(kind: &str, sql: &str, needle: &str) -> Error {
    let found = format!("{kind} cannot select rows of people in this way");
    mark(refuse(&RULE, found).allowed(ALLOWED), sql, needle)
}

/// A cohort within a negated one.
#[must_use]
pub fn within(kind: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("{kind} about people is not allowed within a negated one"))
        .allowed(ALLOWED)
        .remedy("write the subqueries beside each other, joined by AND");
    mark(error, sql, needle)
}

/// A group that has people with a row of a subquery or left join, and people without.
#[must_use]
pub fn mixed(sql: &str) -> Error {
    let error = refuse(&RULE, "one number adds up people inside and outside a cohort")
        .allowed("cohorts and left joins that are joined by AND, or told apart by GROUP BY")
        .remedy("put OR inside one subquery, or give each combination of cohorts its own group or FILTER (WHERE …)");
    mark(mark(error, sql, "in (select"), sql, "left join")
}
