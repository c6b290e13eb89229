//! The tables that a text names, found among its tokens. It need not parse, since PostgreSQL may know more syntax.

use std::ops::Range;

use datafusion::sql::sqlparser::keywords::RESERVED_FOR_TABLE_ALIAS;
use datafusion::sql::sqlparser::tokenizer::Token;
use reference::Levels;

use super::tokens::{CLAUSES, Text, tokens_of_long_text};

/// The words after which a table is named.
const BEFORE_A_TABLE: [&str; 5] = ["FROM", "JOIN", "ONLY", "TABLE", "COPY"];

/// A table as a statement names it. It may be one of its `WITH`.
#[doc(hidden)]
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TableName {
    /// Its schema, if that is written.
    pub schema: Option<String>,
    /// Its name.
    pub name: String,
    /// Its alias, or else its name.
    pub called: String,
    /// The bytes of its name and its alias.
    pub span: Range<usize>,
}

/// The tables of a text, in order. A column, an alias or a function of such a name is none.
#[doc(hidden)]
#[must_use]
pub fn table_names(sql: &str) -> Vec<TableName> {
    let all = tokens_of_long_text(sql).unwrap_or_default();
    Text { sql, all: &all, levels: &Levels::default() }.table_names()
}

impl Text<'_> {
    pub(crate) fn table_names(&self) -> Vec<TableName> {
        let (mut names, mut outside) = (Vec::new(), Vec::new());
        let (mut is_in_from, mut expects_table) = (false, false);
        for at in 0..self.all.len() {
            let word = self.word(at);
            let is_expected = std::mem::take(&mut expects_table);
            match self.token(at) {
                // A bracket in the place of a table holds a join, or a query that begins its own clauses.
                Token::LParen => {
                    outside.push(std::mem::replace(&mut is_in_from, is_expected));
                    expects_table = is_expected;
                }
                Token::RParen => is_in_from = outside.pop().unwrap_or_default(),
                Token::Comma => expects_table = is_in_from,
                Token::SemiColon => is_in_from = false,
                _ if BEFORE_A_TABLE.contains(&word.as_str()) => {
                    is_in_from |= word == "FROM";
                    expects_table = true;
                }
                _ if word == "WITH" || CLAUSES.contains(&word.as_str()) => is_in_from = false,
                _ if is_expected => names.extend(self.table_name(at)),
                _ => {}
            }
        }
        names
    }

    fn table_name(&self, start: usize) -> Option<TableName> {
        let mut parts = (start..self.all.len()).step_by(2);
        let last = parts.find(|at| *self.token(at + 1) != Token::Period)?;
        if *self.token(last + 1) == Token::LParen && self.word(start - 1) != "COPY" {
            return None;
        }
        let name = self.name(last)?;
        let next = last + 1 + usize::from(self.word(last + 1) == "AS");
        let is_alias = matches!(self.token(next), Token::Word(word) if !RESERVED_FOR_TABLE_ALIAS.contains(&word.keyword));
        Some(TableName {
            schema: (last > start).then(|| self.name(last - 2)).flatten(),
            called: self.name(next).filter(|_| is_alias).unwrap_or_else(|| name.clone()),
            name,
            span: self.start(start)..self.end(if is_alias { next + 1 } else { last + 1 }),
        })
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn tables_are_found_in_joins_lists_and_subqueries_and_columns_are_not() {
        let sql = r#"WITH w AS (SELECT a, visits FROM "figures".visits v) SELECT f(x, y), trips
            FROM (w JOIN db.released.trips AS t ON g(a, b)), unnest(z), mine WHERE x IN (SELECT 1 FROM Other)"#;
        let found = super::table_names(sql).into_iter();
        let found: Vec<String> = found
            .map(|it| format!("{} {} {}", it.schema.unwrap_or_default(), it.name, it.called))
            .collect();
        assert_eq!(
            found,
            ["figures visits v", " w w", "released trips t", " mine mine", " other other"]
        );
    }
}
