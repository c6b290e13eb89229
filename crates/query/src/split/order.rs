//! Makes PostgreSQL sort hidden figures last. They are NULL, which it takes for the largest value.
//!
//! `ORDER BY visits DESC LIMIT 5` becomes `ORDER BY visits DESC NULLS LAST LIMIT 5`, in windows and aggregates too. A
//! statement that says where NULL goes stays as it is, and so does one about the catalog. The built-in engine has a setting for this.

use datafusion::sql::sqlparser::tokenizer::Token;
use reference::Levels;

use crate::parse::tokens::{Text, tokens_of_long_text};
use crate::plan::catalog::may_be_table;

/// The statements of a text with NULL last in each descending order; `None` if that changes nothing.
#[must_use]
pub fn with_hidden_last(sql: &str) -> Option<String> {
    if !sql.as_bytes().windows(4).any(|it| it.eq_ignore_ascii_case(b"desc")) {
        return None;
    }
    let all = tokens_of_long_text(sql)?;
    let (levels, mut rewritten, mut copied) = (Levels::default(), String::new(), 0);
    for statement in all.split(|(token, _)| *token == Token::SemiColon) {
        let text = Text { sql, all: statement, levels: &levels };
        if is_about_catalog(&text) {
            continue;
        }
        for end in descending(&text) {
            rewritten.extend([sql.get(copied..end)?, " NULLS LAST"]);
            copied = end;
        }
    }
    (copied > 0).then(|| rewritten + &sql[copied..])
}

/// Where each `DESC` of an `ORDER BY` ends that no `NULLS` follows. Elsewhere the word may be a name.
fn descending(text: &Text<'_>) -> Vec<usize> {
    let (mut is_in_order, mut outside, mut ends) = (false, Vec::new(), Vec::new());
    for at in 0..text.all.len() {
        match (text.token(at), text.word(at).as_str()) {
            (Token::LParen, _) => outside.push(std::mem::take(&mut is_in_order)),
            (Token::RParen, _) => is_in_order = outside.pop().unwrap_or_default(),
            (_, "ORDER") if text.word(at + 1) == "BY" => is_in_order = true,
            (_, "RETURNING") => is_in_order = false,
            (_, "DESC")
                if is_in_order
                    && *text.token(at - 1) != Token::Period
                    && text.word(at + 1) != "NULLS" =>
            {
                ends.push(text.end(at + 1));
            }
            _ => {}
        }
    }
    ends
}

fn is_about_catalog(text: &Text<'_>) -> bool {
    let is_of_catalog =
        |name: String| name.starts_with("pg_") && name != "pg_temp" || name == "information_schema";
    let mut positions = 0..text.all.len();
    positions
        .clone()
        .any(|at| text.word(at) == "FROM" && text.name(at + 1).is_some_and(is_of_catalog))
        && !positions.any(|at| text.name(at).is_some_and(|it| may_be_table(&it)))
}

#[cfg(test)]
mod tests {
    #[test]
    fn each_descending_order_puts_null_last_unless_it_says_otherwise() {
        for marked in [
            "SELECT 'é' FROM t ORDER BY a desc#, abs(b) DESC#, c, d DESC NULLS FIRST LIMIT 5",
            "SELECT rank() OVER (ORDER BY n DESC#) desc, string_agg(a, '' ORDER BY n DESC#) FROM t",
            "SELECT 1 AS desc, 'ORDER BY a DESC' FROM t ORDER BY t.desc, \"desc\" DESC#-- desc",
            "SELECT 1 FROM pg_class ORDER BY 1 DESC; TABLE pg_temp.t ORDER BY 1 DESC#; SELECT 1 desc",
            "SELECT 1 FROM pg_class, released.residents__area ORDER BY people DESC#",
            "CREATE INDEX ON t (a DESC)",
        ] {
            let expected = marked.contains('#').then(|| marked.replace('#', " NULLS LAST"));
            assert_eq!(super::with_hidden_last(&marked.replace('#', "")), expected);
        }
    }
}
