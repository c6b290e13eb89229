//! The tokens of a statement, with their positions in the client's text.

use std::ops::Range;

use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::tokenizer::{Location, Token, Tokenizer};
use engine::{Error, Result};
use error::Code;
use query::check_text;

use crate::catalog::NO_SQL;

/// The tokens of a statement, each with its byte range.
///
/// # Errors
/// `Q02` for invalid SQL, `Q15` for text that is too large.
pub fn pieces(sql: &str) -> Result<Vec<(Token, Range<usize>)>> {
    check_text(sql)?;
    let dialect = PostgreSqlDialect {};
    let tokens = Tokenizer::new(&dialect, sql).with_unescape(false).tokenize_with_location();
    let tokens = tokens.map_err(|cause| Error::policy(Code::Q02, format!("{NO_SQL}: {cause}")))?;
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
