//! Builds refusals. A refusal names its rule, marks the place in the statement and suggests a remedy.
//!
//! [`carry`] and [`uncarry`] pass a refusal through DataFusion unchanged.

pub mod allowed_functions;
pub(crate) mod remedy;
pub mod rule;

use datafusion::common::DataFusionError;
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};
use error::Code;

use crate::error::Error;

/// One rule.
#[derive(Debug)]
pub struct Rule {
    /// Its stable code, e.g. `Q04`.
    pub code: Code,
    /// What it asks for, in a sentence.
    pub title: &'static str,
    /// What would leak without it.
    pub why: &'static str,
    /// A statement that it refuses.
    pub refused: &'static str,
    /// What to write instead of that statement.
    pub instead: &'static str,
    /// What to do about any other, in words.
    pub way: &'static str,
}

/// A refusal by `rule`; `found` describes the offending part of the statement.
#[must_use]
pub fn refuse(rule: &Rule, found: impl Into<String>) -> Error {
    Error::policy(rule.code, found).remedy(rule.way)
}

/// Marks the first occurrence of `needle` in the statement with a caret. An occurrence after DISTINCT is allowed, so it
/// is marked only if there is no other. Returns the error unchanged if there is none.
#[must_use]
pub fn mark(error: Error, sql: &str, needle: &str) -> Error {
    match excerpt(sql, needle) {
        Some(excerpt) => error.excerpt(excerpt),
        None => error,
    }
}

/// The line in which the words of `needle` occur as consecutive tokens, with carets under them.
fn excerpt(sql: &str, needle: &str) -> Option<String> {
    let words = |text: &str| -> Option<Vec<(String, u64, u64, u64)>> {
        let tokens = Tokenizer::new(&PostgreSqlDialect {}, text).tokenize_with_location().ok()?;
        let tokens = tokens.into_iter().filter(|it| !matches!(it.token, Token::Whitespace(_)));
        let word = |it: Token| match it {
            Token::Word(word) => word.value.to_lowercase(),
            other => other.to_string().to_lowercase(),
        };
        Some(
            tokens
                .map(|it| {
                    let (start, end) = (it.span.start, it.span.end);
                    (word(it.token), start.line, start.column, end.column)
                })
                .collect(),
        )
    };
    let (all, wanted) = (words(sql)?, words(needle)?);
    if wanted.is_empty() {
        return None;
    }
    let matches = |at: &usize| {
        let here = all.iter().skip(*at);
        here.clone().count() >= wanted.len() && here.zip(&wanted).all(|(a, b)| a.0 == b.0)
    };
    // `DISTINCT id`, or `DISTINCT s.id`.
    let is_counted = |at: &usize| {
        let word = |back: usize| at.checked_sub(back).and_then(|it| all.get(it)).map(|it| &*it.0);
        word(1) == Some("distinct") || (word(1) == Some(".") && word(3) == Some("distinct"))
    };
    let mut places = (0..all.len()).filter(matches);
    let at = places.clone().find(|it| !is_counted(it)).or_else(|| places.next())?;
    let found = all.get(at..at.checked_add(wanted.len())?)?;
    let (first, last) = (found.first()?, found.last()?);
    let line = usize::try_from(first.1).ok()?;
    let text = sql.lines().nth(line.checked_sub(1)?)?;
    let (from, mut to) = (usize::try_from(first.2).ok()?, usize::try_from(last.3).ok()?);
    if last.1 != first.1 {
        to = text.chars().count() + 1;
    }
    let number = line.to_string();
    let margin = " ".repeat(number.len());
    let under = " ".repeat(from.checked_sub(1)?) + &"^".repeat(to.saturating_sub(from).max(1));
    Some(format!(" {number} | {text}\n {margin} | {under}"))
}

/// Carries our error through the planner.
pub fn carry(error: Error) -> DataFusionError {
    DataFusionError::External(Box::new(error))
}

/// The error that was carried, or the planner's own as a fault.
#[must_use]
pub fn uncarry(cause: &DataFusionError) -> Error {
    if let DataFusionError::External(inner) = cause.find_root()
        && let Some(error) = inner.downcast_ref::<Error>()
    {
        return error.clone();
    }
    Error::fault(Code::F03, format!("the plan cannot be rewritten: {}", cause.strip_backtrace()))
}

#[cfg(test)]
mod tests {
    use super::excerpt;

    fn check(sql: &str, needle: &str, expected: Option<&str>) {
        assert_eq!(excerpt(sql, needle).as_deref(), expected, "{sql}");
    }

    #[test]
    fn the_place_is_marked_in_any_case_and_on_any_line() {
        check(
            "SELECT id FROM subscriber",
            "ID",
            Some(" 1 | SELECT id FROM subscriber\n   |        ^^"),
        );
        check(
            "SELECT 1\nFROM visit  LIMIT 5",
            "limit",
            Some(" 2 | FROM visit  LIMIT 5\n   |             ^^^^^"),
        );
        check(
            "SELECT lower ( site )",
            "lower(site)",
            Some(" 1 | SELECT lower ( site )\n   |        ^^^^^^^^^^^^^^"),
        );
        check(
            "SELECT COUNT(DISTINCT s.id) FROM subscriber s WHERE s.id = 1",
            "id",
            Some(
                " 1 | SELECT COUNT(DISTINCT s.id) FROM subscriber s WHERE s.id = 1\n   |                                                       ^^",
            ),
        );
        check(
            "SELECT DISTINCT site",
            "site",
            Some(" 1 | SELECT DISTINCT site\n   |                 ^^^^"),
        );
        check("SELECT 1", "visit", None);
        check("SELECT 'open", "visit", None);
    }
}
