//! Q09: people are joined on the person, and places and sites on their key.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q09,
    title: "Views are joined on subscriber_id, and public lists on their key; sums come from one view.",
    why: "Other joins multiply rows, or make a person's inclusion depend on other people's rows or on a \
          user-supplied table.",
    refused: "SELECT COUNT(*) FROM visit a JOIN visit b ON a.subscriber_id = b.subscriber_id",
    instead: "SELECT gender, COUNT(*) FROM visit JOIN subscriber USING (subscriber_id) GROUP BY gender",
    way: "count people, in at most 64 groups of a second view; to count rows, select the people with \
          subscriber_id IN (SELECT …); located_visit and stay_site pair places with sites",
};

/// A join of another kind; `found` says which.
#[must_use]
pub fn not_allowed(found: &str, sql: &str) -> Error {
    let error = refuse(&RULE, found).allowed(
        "JOIN of views ON a.subscriber_id = b.subscriber_id; JOIN dim_area on a column of places; JOIN dim_site USING (site)",
    );
    mark(error, sql, "join")
}
