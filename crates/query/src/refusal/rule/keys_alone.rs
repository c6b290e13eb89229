//! Q11: keys come with a count of people.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q11,
    title: "Groups are returned together with a count.",
    why: "A group that appears because one person belongs to it would reveal that person, even without a number.",
    refused: "SELECT DISTINCT site FROM visit",
    instead: "SELECT site, COUNT(DISTINCT subscriber_id) FROM visit GROUP BY site",
    way: "add COUNT(DISTINCT subscriber_id); dim_site and dim_area list all sites and places for nothing",
};

/// Groups and no aggregate.
#[must_use]
pub fn alone(sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, "the statement asks for groups without a count")
        .allowed("groups with an aggregate, such as COUNT(DISTINCT subscriber_id) or COUNT(*)");
    mark(error, sql, needle)
}
