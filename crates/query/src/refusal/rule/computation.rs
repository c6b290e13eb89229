//! Q05: expressions are evaluated on public lists.

use super::Rule;
use crate::error::Error;
use crate::refusal::{mark, refuse};
use error::Code;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q05,
    title: "Expressions read public lists, and have the same value each time.",
    why: "An expression is evaluated on the lists of its columns before any row is read. One over a person's amounts \
          could fail or take long for one person only, and so reveal something about that person.",
    refused: "SELECT SUM(minutes * 60) FROM visit",
    instead: "SELECT SUM(minutes) * 60 FROM visit",
    way: "write its value into the statement, or calculate on the answer: SELECT … FROM (your question) AS answer",
};

/// An amount in an expression; `place` says where that stands.
#[must_use]
pub fn of_amount(column: &str, place: &str, sql: &str) -> Error {
    let rule = match place {
        "a condition" => &super::predicate::RULE,
        "GROUP BY" => &super::grouping::RULE,
        _ => &RULE,
    };
    let error = refuse(rule, format!("`{column}` is an amount and cannot be used in {place}"))
        .allowed("SUM, AVG and MEDIAN of the amount; any calculation with these")
        .remedy(format!("ask for SUM({column}), AVG({column}) or MEDIAN({column})"));
    mark(error, sql, column)
}

/// A part of an expression that cannot be evaluated on the lists.
#[must_use]
pub fn not_evaluated(word: &str, why: &str, sql: &str) -> Error {
    let error = refuse(&RULE, format!("`{word}` {why}"));
    mark(error.allowed("deterministic expressions over columns with public lists"), sql, word)
}

/// Expressions that would take too long or too much memory.
#[must_use]
pub fn too_much() -> Error {
    refuse(&RULE, "the expressions are too large to evaluate on the lists of their columns")
        .allowed("16 million combinations of values; fewer for long expressions and texts")
        .remedy("restrict each column by a condition of its own, or shorten the expressions")
}

/// An expression on rows.
#[must_use]
pub fn on_rows(expression: &str, sql: &str, needle: &str) -> Error {
    mark(refuse(&RULE, format!("`{expression}` is a calculation on rows of people")), sql, needle)
}
