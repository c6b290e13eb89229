//! `released.<product>__<level>`: one table of a product by itself, with the names of its places.
//!
//! The table of a product holds all its levels, which count the same people again. One of a level has the published
//! rows of that level, and only the keys that it is by.

use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};

/// What stands between product and level in a name.
pub(super) const SEPARATOR: &str = "__";

/// The longest name of a table in PostgreSQL.
pub(super) const NAME_MAX: usize = 63;

/// Whether a text sums over the table of a product, and neither chooses one level nor keeps the levels apart.
pub(super) fn are_summed(product: &str, sql: &str) -> bool {
    let (text, mut tokens) = (sql.to_ascii_lowercase(), Vec::new());
    if !text.contains("sum") {
        return false;
    }
    // The text may be a whole message of the protocol, whose head is no SQL.
    let text = &text[text.find("select").unwrap_or_default()..];
    drop(Tokenizer::new(&PostgreSqlDialect {}, text).tokenize_with_location_into_buf(&mut tokens));
    let words = tokens.into_iter().filter_map(|it| match it.token {
        Token::Whitespace(_) => None,
        Token::Word(word) => Some(word.value),
        other => Some(other.to_string()),
    });
    let words: Vec<String> = words.collect();
    let word = |at: usize| words.get(at).map_or("", String::as_str);
    let is_apart = |at: usize| match word(at + 1) {
        "in" => word(at + 4) == ")",
        next => !["<>", "!=", "not", "like", "ilike", "is", "~"].contains(&next),
    };
    words.iter().any(|it| it.strip_suffix(super::WHOLE).unwrap_or(it) == product)
        && words.array_windows().any(|it| *it == ["sum", "("])
        && !(0..words.len()).any(|at| word(at) == "level" && is_apart(at))
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_sum_across_levels_is_told_from_one_within_a_level() {
        for (rest, expected) in [
            ("residents", true),
            ("residents_all WHERE period = 'level'", true),
            ("residents WHERE level IN ('district', 'area')", true),
            ("residents WHERE level <> 'total'", true),
            ("residents WHERE level IN ('district')", false),
            ("residents r WHERE r.level = 'district'", false),
            ("residents GROUP BY level", false),
            ("residents__district", false),
        ] {
            let sql = format!("SELECT SUM (people) FROM released.{rest}");
            assert_eq!(super::are_summed("residents", &sql), expected, "{sql}");
        }
        assert!(!super::are_summed("residents", "SELECT people AS sum FROM residents"));
    }
}
