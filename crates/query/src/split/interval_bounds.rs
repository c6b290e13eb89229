//! Interval bounds in the SQL around a question: `lo(n)` and `hi(n)` become columns of its answer, and a number that is
//! passed through is followed by its bounds.
//!
//! A SELECT passes bounds through if it selects a number of a question in its FROM and changes no rows; `*` includes
//! them anyway.

use std::collections::BTreeSet;

use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::tokenizer::Token;

use crate::parse::tokens::{CLAUSES, MOST, SETS, Text, quoted};

/// A table that is the answer of a question.
#[derive(Debug, PartialEq, Eq)]
pub struct Given {
    /// Its name.
    pub table: String,
    /// Its numbers that have bounds, as `n` has `n_lo` and `n_hi`.
    pub numbers: Vec<String>,
}

const EDGES: [&str; 2] = ["lo", "hi"];

/// Whether a statement calls `lo` or `hi`.
pub fn names_edges(text: &Text<'_>) -> bool {
    let is_edge = |at: usize| text.name(at).is_some_and(|it| EDGES.contains(&it.as_str()));
    (0..text.all.len()).any(|at| is_edge(at) && *text.token(at + 1) == Token::LParen)
}

/// Replaces `lo(n)` and `hi(n)` with their columns; `None` if the statement has neither.
pub fn named(text: &Text<'_>) -> Option<String> {
    let (mut own, mut from) = (String::new(), 0);
    for at in 0..text.all.len() {
        let Some(edge) = text.name(at).filter(|it| EDGES.contains(&it.as_str())) else { continue };
        let is_call = *text.token(at + 1) == Token::LParen
            && at.checked_sub(1).is_none_or(|it| *text.token(it) != Token::Period);
        let last = if *text.token(at + 3) == Token::Period { at + 4 } else { at + 2 };
        let is_call = is_call && *text.token(last + 1) == Token::RParen;
        let Some(number) = text.name(last).filter(|_| is_call) else { continue };
        own += text.sql.get(from..text.start(at))?;
        own += text.sql.get(text.start(at + 2)..text.start(last))?;
        own += &quoted(&format!("{number}_{edge}"));
        if is_item(text, at, last + 2) {
            own += &format!(" AS {edge}");
        }
        from = text.end(last + 2);
    }
    own += text.sql.get(from..)?;
    (from > 0).then_some(own)
}

/// Whether tokens from `at` are a column that has no name of its own.
fn is_item(text: &Text<'_>, at: usize, end: usize) -> bool {
    let before = at.saturating_sub(1);
    let begins = *text.token(before) == Token::Comma
        || ["SELECT", "DISTINCT", "ALL"].contains(&text.word(before).as_str());
    let ends =
        matches!(text.token(end), Token::Comma | Token::EOF | Token::SemiColon | Token::RParen)
            || text.word(end) == "FROM";
    begins && ends && text.clause(at) == "SELECT"
}

/// Whether a statement selects all columns of a table, including those that it does not name.
pub fn has_every_column(text: &Text<'_>) -> bool {
    stars(text).next().is_some()
}

/// The positions at which `*` expands to columns.
fn stars<'own>(text: &'own Text<'_>) -> impl Iterator<Item = usize> + 'own {
    (1..text.all.len()).filter(|at| {
        *text.token(*at) == Token::Mul
            && (matches!(text.token(at - 1), Token::Comma | Token::Period)
                || ["SELECT", "DISTINCT", "ALL"].contains(&text.word(at - 1).as_str())
                || text.word(at + 1) == "FROM"
                || *text.token(at + 1) == Token::Comma)
    })
}

/// Whether further columns in these tables could change what a statement means: it takes columns by position, or whole rows.
pub fn counts_columns(text: &Text<'_>, given: &[Given]) -> bool {
    let all = 0..text.all.len();
    let has = |words: &[&str]| all.clone().any(|at| words.contains(&text.word(at).as_str()));
    let first = text.clauses(&all).find(|at| ["BY", "DISTINCT"].contains(&text.word(*at).as_str()));
    let is_position = |at: usize| {
        matches!(text.token(at), Token::Number(..))
            && (text.word(at - 1) == "BY"
                || matches!(text.token(at - 1), Token::Comma | Token::LParen))
    };
    let stars: BTreeSet<usize> = stars(text).collect();
    let mut depth = 0_i32;
    let has_inner_star = all.clone().any(|at| {
        depth += i32::from(*text.token(at) == Token::LParen)
            - i32::from(*text.token(at) == Token::RParen);
        depth > 0 && stars.contains(&at)
    });
    let shifts = has_inner_star
        || !stars.is_empty()
            && (has(&SETS) || (first.unwrap_or(all.end)..all.end).any(is_position));
    shifts || has(&["NATURAL", "TABLE"]) || names_rows(text, given)
}

/// Whether one of these tables, by its name or an alias, is used as a value.
fn names_rows(text: &Text<'_>, given: &[Given]) -> bool {
    let mut names: BTreeSet<String> = given.iter().map(|it| it.table.clone()).collect();
    let mut as_tables = BTreeSet::new();
    let is_given = |at: &usize| {
        *text.token(at + 1) != Token::Period && text.name(*at).is_some_and(|it| names.contains(&it))
    };
    // Any further one counts as a value.
    let uses: Vec<usize> = (1..text.all.len()).filter(is_given).take(2 * MOST).collect();
    for at in uses {
        let is_table = ["FROM", "JOIN", "AS", "WITH", "RECURSIVE"]
            .contains(&text.word(at - 1).as_str())
            || *text.token(at - 1) == Token::RParen
            || *text.token(at - 1) == Token::Comma && text.clause(at) == "FROM"
            || text.word(at + 1) == "AS" && *text.token(at + 2) == Token::LParen;
        if is_table {
            as_tables.insert(at);
            as_tables.extend(alias(text, at));
            names.extend(alias(text, at).and_then(|it| text.name(it)));
        }
    }
    let is_bare = |at: usize| [at - 1, at + 1].iter().all(|it| *text.token(*it) != Token::Period);
    (1..text.all.len()).any(|at| {
        !as_tables.contains(&at)
            && is_bare(at)
            && text.name(at).is_some_and(|it| names.contains(&it))
    })
}

/// The position of the alias of the table at `at`.
fn alias(text: &Text<'_>, at: usize) -> Option<usize> {
    let next = at + 1 + usize::from(text.word(at + 1) == "AS");
    matches!(text.token(next), Token::Word(it) if it.keyword == Keyword::NoKeyword).then_some(next)
}

/// Adds the bounds after the numbers that a statement passes through; `None` if there are none.
pub fn handed_on(text: &Text<'_>, given: &[Given]) -> Option<String> {
    let all = 0..text.all.len();
    let place = |word: &str| text.clauses(&all).find(|at| text.word(*at) == word);
    let (select, from) = (place("SELECT")?, place("FROM")?);
    let other_rows = ["GROUP", "HAVING", "UNION", "INTERSECT", "EXCEPT"];
    if text.word(select + 1) == "DISTINCT" || other_rows.iter().any(|it| place(it).is_some()) {
        return None;
    }
    let items = text.items(select + 1..from);
    if items.iter().any(|it| *text.token(it.end - 1) == Token::Mul) {
        return None;
    }
    let tables = tables(text, from + 1, given);
    let mut more = String::new();
    for item in items {
        let is_of_table = *text.token(item.start + 1) == Token::Period;
        let at = if is_of_table { item.start + 2 } else { item.start };
        let (Some(number), table) = (text.name(at), text.name(item.start)) else { continue };
        let name = at + 1 + usize::from(text.word(at + 1) == "AS");
        let called = match item.end {
            end if end == at + 1 => number.clone(),
            end if end == name + 1 => text.name(name)?,
            _ => continue,
        };
        let is_meant = |it: &&(String, &Given)| {
            it.1.numbers.contains(&number) && (!is_of_table || table.as_ref() == Some(&it.0))
        };
        let mut of = tables.iter().filter(is_meant);
        let (Some((table, _)), None) = (of.next(), of.next()) else { continue };
        for edge in EDGES {
            let [own, called] = [&number, &called].map(|it| quoted(&format!("{it}_{edge}")));
            more += &format!(", {}.{own} AS {called}", quoted(table));
        }
    }
    let end = text.end(from);
    (!more.is_empty()).then(|| [&text.sql[..end], &more, &text.sql[end..]].concat())
}

/// The answers that a FROM reads, each by the name that it has there.
fn tables<'given>(
    text: &Text<'_>,
    from: usize,
    given: &'given [Given],
) -> Vec<(String, &'given Given)> {
    let rest = from..text.all.len();
    let ends = text.clauses(&rest).find(|at| CLAUSES.contains(&text.word(*at).as_str()));
    let found = text.clauses(&(from..ends.unwrap_or(rest.end))).filter_map(|at| {
        let name = text.name(at)?;
        let own = given.iter().find(|it| it.table == name)?;
        if [at - 1, at + 1].iter().any(|it| *text.token(*it) == Token::Period) {
            return None;
        }
        Some((alias(text, at).and_then(|it| text.name(it)).unwrap_or(name), own))
    });
    found.collect()
}
