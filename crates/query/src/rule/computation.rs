//! Q05: columns of people are used as they are.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q05,
    title: "Columns of a view are used as they are, without calculations.",
    why: "A function, cast or CASE can fail or take long for the row of one person only, and so reveal something \
          about that person. Patterns can narrow a group down to a single value.",
    refused: "SELECT substr(site, 1, 3), COUNT(*) FROM visit GROUP BY 1",
    instead: "SELECT site, COUNT(*) FROM visit GROUP BY site",
    way: "use the plain column, and calculate on the answer: SELECT … FROM (your question) AS answer. To count \
          people over several values of a column, choose them with IN (…): a sum of their counts may contain people \
          more than once",
};

/// An expression on rows.
#[must_use]
pub fn on_rows(expression: &str, sql: &str, needle: &str) -> Error {
    let error = refuse(&RULE, format!("`{expression}` is a calculation on rows of people"))
        .allowed("plain columns; any calculation on the answer: SELECT … FROM (SELECT … GROUP BY …) AS answer");
    mark(error, sql, needle)
}
