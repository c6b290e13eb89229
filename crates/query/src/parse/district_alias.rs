//! Lets a statement call the `present_in` of a released table `district`, as the views do.
//!
//! `FROM released.visitors v WHERE district = 'LS1'` reads `(SELECT *, present_in AS district FROM released.visitors) v`.
//! A real column would make `district` ambiguous beside `residents`, so only a statement in which the name means nothing
//! else is rewritten. Both engines get the same text.

use std::ops::Range;

use arrow::datatypes::SchemaRef;
use datafusion::sql::sqlparser::keywords::RESERVED_FOR_TABLE_ALIAS;
use datafusion::sql::sqlparser::tokenizer::Token;
use reference::Levels;

use crate::parse::tokens::{MOST, Text, quoted, tokens};
use crate::schema::table_description::{ESTIMATES, FIGURES};

const PLACE: &str = "present_in";

/// A table in a FROM.
struct Source {
    /// The tokens of its name.
    tokens: Range<usize>,
    name: String,
    alias: Option<String>,
    columns: SchemaRef,
}

impl Source {
    fn at(
        text: &Text<'_>,
        start: usize,
        columns_of: &dyn Fn(&str) -> Option<SchemaRef>,
    ) -> Option<Self> {
        let is_listed = *text.token(start - 1) == Token::Comma;
        if !is_listed && !["FROM", "JOIN"].contains(&text.word(start - 1).as_str()) {
            return None;
        }
        let last =
            (start..text.all.len()).step_by(2).find(|at| *text.token(at + 1) != Token::Period)?;
        // Some tables of estimates have the name of a released one, but not its columns.
        if last > start && matches!(text.name(last - 2).as_deref(), Some(ESTIMATES | FIGURES)) {
            return None;
        }
        let name = text.name(last)?;
        let columns = columns_of(&name).filter(|_| !is_listed || text.clause(start) == "FROM")?;
        let next = last + 1 + usize::from(text.word(last + 1) == "AS");
        let is_alias = matches!(text.token(next), Token::Word(it) if !RESERVED_FOR_TABLE_ALIAS.contains(&it.keyword));
        Some(Self {
            tokens: start..last + 1,
            name,
            alias: text.name(next).filter(|_| is_alias),
            columns,
        })
    }

    fn has(&self, column: &str) -> bool {
        self.columns.column_with_name(column).is_some()
    }
}

/// The text with the names of a district that it uses; `words` are what the geography calls one. `None` if it needs none.
pub fn with_districts(
    sql: &str,
    words: &[String],
    columns_of: &dyn Fn(&str) -> Option<SchemaRef>,
) -> Option<String> {
    let lower = sql.to_ascii_lowercase();
    let all = words.iter().any(|it| lower.contains(it)).then(|| tokens(sql))??;
    let text = Text { sql, all: &all, levels: &Levels::default() };
    let uses = |name: &str| -> Vec<usize> {
        (1..all.len()).filter(|at| text.name(*at).as_deref() == Some(name)).collect()
    };
    let names = words.iter().flat_map(|word| {
        ["", "_name"].map(|end| (format!("{word}{end}"), format!("{PLACE}{end}")))
    });
    let mut names: Vec<_> = names.map(|(name, column)| (uses(&name), name, column)).collect();
    names.retain(|(uses, ..)| !uses.is_empty());
    names.sort();
    names.dedup();
    // Whoever writes `present_in` knows that name, and means something else by a bare `district`.
    let knows_place = lower.contains(PLACE);
    let starts = (1..all.len()).filter(|_| !names.is_empty());
    let sources: Vec<Source> =
        starts.filter_map(|at| Source::at(&text, at, columns_of)).take(MOST).collect();
    let (mut rewritten, mut copied) = (String::new(), 0);
    for source in &sources {
        let called = source.alias.as_ref().unwrap_or(&source.name);
        let mut added = String::new();
        for (uses, name, column) in &names {
            let is_taken = knows_place
                || sources.iter().any(|it| it.has(name))
                || uses.iter().any(|at| text.word(at - 1) == "AS");
            let is_meant = |at: &usize| match text.token(at - 1) {
                Token::Period if text.name(at.saturating_sub(2)).as_ref() == Some(called) => true,
                Token::LParen if text.word(at.saturating_sub(2)) == "USING" => !knows_place,
                _ => !is_taken,
            };
            if source.has(column) && !source.has(name) && uses.iter().any(is_meant) {
                added += &format!(", {column} AS {}", quoted(name));
            }
        }
        if !added.is_empty() {
            rewritten += sql.get(copied..text.start(source.tokens.start))?;
            rewritten += &format!("(SELECT *{added} FROM {})", text.text(source.tokens.clone()));
            if source.alias.is_none() {
                rewritten += &format!(" AS {}", quoted(called));
            }
            copied = text.end(source.tokens.end);
        }
    }
    (copied > 0).then(|| rewritten + &sql[copied..])
}

#[cfg(test)]
mod tests {
    use arrow::datatypes::{DataType, Field, Schema};

    #[test]
    fn a_place_is_called_district_only_where_that_means_nothing_else() {
        let columns_of = |table: &str| {
            let column = if table == "seen" { "present_in" } else { "district" };
            Some(Schema::new(vec![Field::new(column, DataType::Utf8, true)]).into())
        };
        for (sql, alias) in [
            ("SELECT 1, 2 FROM # WHERE district = 'A'", Some(" AS \"seen\"")),
            ("SELECT 1 FROM homes h, # s WHERE s.district = h.district", Some("")),
            ("SELECT 1 FROM homes JOIN # AS s USING (district)", Some("")),
            ("SELECT 1 FROM homes JOIN # ON present_in = district", None),
            ("SELECT present_in AS district FROM # GROUP BY district", None),
            ("SELECT * FROM # WHERE level = 'district'", None),
        ] {
            let table = "(SELECT *, present_in AS \"district\" FROM released.seen)";
            let found = super::with_districts(
                &sql.replace('#', "released.seen"),
                &["district".to_owned()],
                &columns_of,
            );
            assert_eq!(found, alias.map(|alias| sql.replace('#', &format!("{table}{alias}"))));
        }
    }
}
