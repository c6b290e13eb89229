//! A statement as tokens: its words, names, clauses and brackets, each found by its position.

use std::ops::Range;

use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::tokenizer::{Location, Token, Tokenizer};
use error::{Code, Error, Result};

use crate::parse::size_limits::check_text;

/// 100: the most views that are searched for in one statement, which cannot have more tables.
pub const MOST: usize = 100;

/// The set operators that end a SELECT.
pub const SETS: [&str; 3] = ["UNION", "INTERSECT", "EXCEPT"];

/// What begins a clause.
pub const CLAUSES: [&str; 10] =
    ["SELECT", "FROM", "WHERE", "GROUP", "HAVING", "WINDOW", "ORDER", "LIMIT", "OFFSET", "VALUES"];

/// What `date_part` and `to_char` call the day of the week.
pub const WEEKDAY: [&str; 6] = ["dow", "isodow", "day", "dy", "d", "id"];

/// Marks a condition that `split/outer_days.rs` has copied into a question. Compared with itself, it lets every row pass.
pub const OUTER_DAYS: &str = "days of the outer query";

type Piece = (Token, Range<usize>);

/// The tokens of a statement, each with its byte range.
///
/// # Errors
/// `Q02` for invalid SQL, `Q15` for text that is too large.
pub fn pieces(sql: &str) -> Result<Vec<Piece>> {
    check_text(sql)?;
    pieces_of_any_size(sql)
}

/// The same for a text that is never parsed here, so that the limits of the parser do not matter.
fn pieces_of_any_size(sql: &str) -> Result<Vec<Piece>> {
    let dialect = PostgreSqlDialect {};
    let tokens = Tokenizer::new(&dialect, sql).with_unescape(false).tokenize_with_location();
    let tokens = tokens.map_err(|cause| {
        Error::policy(Code::Q02, format!("the statement is not valid SQL: {cause}"))
    })?;
    // Tokens come in order, so one pass over the characters finds all byte offsets.
    let mut letters = sql.char_indices().peekable();
    let (mut line, mut column) = (1, 1);
    let mut at = |place: Location| {
        while (line, column) < (place.line, place.column)
            && let Some((_, letter)) = letters.next()
        {
            (line, column) = if letter == '\n' { (line + 1, 1) } else { (line, column + 1) };
        }
        letters.peek().map_or(sql.len(), |it| it.0)
    };
    let starts: Vec<usize> = tokens.iter().map(|it| at(it.span.start)).collect();
    let ends = starts.iter().copied().skip(1).chain(std::iter::once(sql.len()));
    let ranges: Vec<Range<usize>> = starts.iter().copied().zip(ends).map(|it| it.0..it.1).collect();
    Ok(tokens.into_iter().map(|it| it.token).zip(ranges).collect())
}

/// A name as an identifier.
#[must_use]
pub fn quoted(name: &str) -> String {
    format!("\"{}\"", name.replace('"', "\"\""))
}

/// The significant tokens of a text.
#[must_use]
pub fn tokens(sql: &str) -> Option<Vec<Piece>> {
    let all = pieces(sql).ok()?.into_iter();
    Some(all.filter(|it| !matches!(it.0, Token::Whitespace(_))).collect())
}

/// The same of a text that only PostgreSQL parses, up to 256 kB: tokens take up to two hundred times its memory.
pub fn tokens_of_long_text(sql: &str) -> Option<Vec<Piece>> {
    const TEXT_MAX: usize = 256 << 10;
    let mut all = pieces_of_any_size(Some(sql).filter(|sql| sql.len() <= TEXT_MAX)?).ok()?;
    all.retain(|(token, _)| !matches!(token, Token::Whitespace(_)));
    Some(all)
}

/// A statement and its tokens.
pub struct Text<'sql> {
    /// Its text.
    pub sql: &'sql str,
    /// Its tokens, with their positions.
    pub all: &'sql [Piece],
    /// The names of the levels of places.
    pub levels: &'sql reference::Levels,
}

impl Text<'_> {
    /// The first word of the clause that contains a token; empty inside brackets that have no clause.
    pub fn clause(&self, at: usize) -> String {
        let mut depth = 0_usize;
        for before in (0..at).rev() {
            match self.token(before) {
                Token::RParen => depth += 1,
                Token::LParen if depth == 0 => break,
                Token::LParen => depth -= 1,
                _ if depth == 0 && CLAUSES.contains(&self.word(before).as_str()) => {
                    return self.word(before);
                }
                _ => {}
            }
        }
        String::new()
    }

    /// Where a token begins.
    pub fn start(&self, at: usize) -> usize {
        self.all.get(at).map_or(self.sql.len(), |it| it.1.start)
    }

    /// Where the token before `at` ends.
    pub fn end(&self, at: usize) -> usize {
        at.checked_sub(1).and_then(|it| self.all.get(it)).map_or(0, |it| it.1.end)
    }

    /// The characters of these tokens.
    pub fn text(&self, of: Range<usize>) -> &str {
        self.sql.get(self.start(of.start)..self.end(of.end)).unwrap_or_default().trim_end()
    }

    /// The token at a position; `EOF` after the last.
    pub fn token(&self, at: usize) -> &Token {
        self.all.get(at).map_or(&Token::EOF, |it| &it.0)
    }

    /// A word in upper case; empty if it is quoted.
    pub fn word(&self, at: usize) -> String {
        match self.token(at) {
            Token::Word(it) if it.quote_style.is_none() => it.value.to_ascii_uppercase(),
            _ => String::new(),
        }
    }

    /// A name as PostgreSQL folds it.
    pub fn name(&self, at: usize) -> Option<String> {
        match self.token(at) {
            Token::Word(it) if it.quote_style.is_some() => Some(it.value.clone()),
            Token::Word(it) => Some(it.value.to_ascii_lowercase()),
            _ => None,
        }
    }

    /// The words of a SELECT that are outside all brackets.
    pub fn clauses<'own>(&'own self, of: &Range<usize>) -> impl Iterator<Item = usize> + 'own {
        let mut depth = 0_usize;
        of.clone().filter(move |at| {
            match self.token(*at) {
                Token::LParen => depth += 1,
                Token::RParen => depth = depth.saturating_sub(1),
                Token::Word(_) => return depth == 0,
                _ => {}
            }
            false
        })
    }

    /// The ranges between top-level commas.
    pub fn items(&self, of: Range<usize>) -> Vec<Range<usize>> {
        let (mut items, mut depth, mut from) = (Vec::new(), 0_usize, of.start);
        for at in of.clone() {
            match self.token(at) {
                Token::LParen | Token::LBracket => depth += 1,
                Token::RParen | Token::RBracket => depth = depth.saturating_sub(1),
                Token::Comma if depth == 0 => {
                    items.push(from..at);
                    from = at + 1;
                }
                _ => {}
            }
        }
        items.push(from..of.end);
        items
    }

    /// The position after the bracket that closes the one at `open`.
    pub fn behind(&self, open: usize) -> usize {
        let mut depth = 0_usize;
        for at in open..self.all.len() {
            match self.token(at) {
                Token::LParen => depth += 1,
                Token::RParen => depth = depth.saturating_sub(1),
                _ => {}
            }
            if depth == 0 {
                return at + 1;
            }
        }
        self.all.len()
    }
}
