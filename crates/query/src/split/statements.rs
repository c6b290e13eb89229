//! Where the statements of a text end, and where a question stands in one.

use std::ops::Range;

use datafusion::sql::sqlparser::tokenizer::Token;
use error::Result;
use reference::Levels;

use crate::parse::tokens::{Text, pieces};

/// The statements of a text, each as written.
///
/// # Errors
/// `Q02` for a text with an open quote, `Q15` for one that is too long.
pub fn statements(text: &str) -> Result<Vec<String>> {
    let pieces = pieces(text)?;
    // A comment alone is not a statement: programs send one to check that the server is alive.
    let all = pieces.split(|it| it.0 == Token::SemiColon);
    let own = all.filter(|it| it.iter().any(|it| !matches!(it.0, Token::Whitespace(_))));
    let written = own.filter_map(|it| text.get(it.first()?.1.start..it.last()?.1.end));
    Ok(written.map(|it| it.trim().to_owned()).collect())
}

/// The range of the question in a statement: all of it, or the query of a COPY, a cursor or a new table.
///
/// # Errors
/// As [`statements`].
pub fn question_in(sql: &str) -> Result<Range<usize>> {
    let mut all = pieces(sql)?;
    all.retain(|it| !matches!(it.0, Token::Whitespace(_)));
    let text = Text { sql, all: &all, levels: &Levels::default() };
    let end = all.iter().rev().find(|it| it.0 != Token::SemiColon).map_or(0, |it| it.1.end);
    let after = |word: &str| {
        let at = (1..all.len()).find(|at| text.word(*at) == word)?;
        Some(all.get(at + 1)?.1.start..end)
    };
    let says = |before, words: &[&str]| (1..before).any(|at| words.contains(&&*text.word(at)));
    let found = match text.word(0).as_str() {
        "COPY" if *text.token(1) == Token::LParen => {
            // Nobody may write to files: this is reported before any question is asked.
            let behind = text.behind(1);
            (text.word(behind + 1) == "STDOUT").then(|| text.start(2)..text.start(behind - 1))
        }
        "DECLARE" => after("FOR"),
        // Nobody may create permanent tables.
        "CREATE" if says(4, &["TEMP", "TEMPORARY"]) && says(5, &["TABLE"]) => after("AS"),
        _ => None,
    };
    Ok(found.unwrap_or(0..end))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_cut_where_its_statements_end_and_nowhere_else() {
        assert_eq!(
            statements("select 1; select ';' ;; -- ;\n select 2").unwrap(),
            ["select 1", "select ';'", "-- ;\n select 2"]
        );
        assert!(statements("select 'open").is_err());
        assert!(statements(" ;; -- ping\n; /* ; */").unwrap().is_empty());
    }

    #[test]
    fn a_question_is_found_where_it_stands() {
        let check = |text: &str, question: &str| {
            assert_eq!(text.get(question_in(text).unwrap()).unwrap(), question, "{text}");
        };
        let count = "SELECT COUNT(*) FROM visit WHERE site IN ('a')";
        check(count, count);
        check(&format!("COPY ({count}) TO STDOUT (FORMAT binary)"), count);
        check(&format!("DECLARE c BINARY CURSOR WITH HOLD FOR {count};"), count);
        check(&format!("create temp table t as {count}"), count);
        check("COPY visit TO STDOUT", "COPY visit TO STDOUT");
    }
}
