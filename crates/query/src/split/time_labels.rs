//! Makes PostgreSQL compare the texts of days and months in released tables as it would compare dates.
//!
//! `period >= $1` becomes `period >= month_label($1)`, and PostgreSQL works out that label once, so it still skips the
//! other months. An operator could not do this: between a text and an untyped literal, PostgreSQL takes its own.
//! The functions return any value unchanged that is no text, so a wrong guess about a name changes no result.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use datafusion::sql::sqlparser::keywords::Keyword;
use datafusion::sql::sqlparser::tokenizer::Token;

use reference::Levels;

use crate::parse::tokens::{CLAUSES, SETS, Text, tokens_of_long_text};
use crate::plan::catalog::text_columns;
use crate::schema::table_description::{ESTIMATES, FIGURES};
use crate::schema::time_texts::TimeText;

const COLUMNS: [&str; 3] = ["day", "period", "against"];

/// The words after which a condition or a value begins.
const BEGINNINGS: [&str; 12] = [
    "WHERE", "AND", "OR", "NOT", "ON", "WHEN", "THEN", "ELSE", "HAVING", "SELECT", "DISTINCT", "BY",
];

/// The words that end the operand of a comparison, beside those that begin a clause.
const ENDS: [&str; 23] = [
    "AND",
    "OR",
    "THEN",
    "WHEN",
    "ELSE",
    "END",
    "AS",
    "IS",
    "ISNULL",
    "NOTNULL",
    "ON",
    "JOIN",
    "INNER",
    "FULL",
    "CROSS",
    "NATURAL",
    "ASC",
    "DESC",
    "NULLS",
    "FETCH",
    "FOR",
    "RETURNING",
    "INTO",
];

/// The statements of a text with labels in these comparisons; `None` if that changes nothing.
#[must_use]
pub fn with_time_labels(sql: &str) -> Option<String> {
    let lower = sql.to_ascii_lowercase();
    let all =
        COLUMNS.iter().any(|name| lower.contains(name)).then(|| tokens_of_long_text(sql))??;
    let (levels, mut insertions) = (Levels::default(), Vec::new());
    for statement in all.split(|(token, _)| *token == Token::SemiColon) {
        insertions
            .extend(Statement::of(Text { sql, all: statement, levels: &levels }).insertions());
    }
    insertions.sort_by_key(|insertion| insertion.offset);
    let (mut rewritten, mut copied) = (String::new(), 0);
    for Insertion { offset, text } in &insertions {
        rewritten.extend([sql.get(copied..*offset)?, text]);
        copied = *offset;
    }
    (!insertions.is_empty()).then(|| rewritten + &sql[copied..])
}

struct Insertion {
    offset: usize,
    text: String,
}

struct Statement<'sql> {
    text: Text<'sql>,
    /// The names of its columns of that kind, and the aliases that it gives them.
    names: BTreeMap<String, TimeText>,
    /// What it calls the tables whose `day` is a date.
    dated_tables: BTreeSet<String>,
}

/// Such a column, or its `MIN` or `MAX`.
struct Operand {
    tokens: Range<usize>,
    kind: TimeText,
}

impl<'sql> Statement<'sql> {
    fn of(text: Text<'sql>) -> Self {
        let mut statement = Self { text, names: BTreeMap::new(), dated_tables: BTreeSet::new() };
        for table in statement.text.table_names() {
            for column in text_columns(&table) {
                let Some(kind) = TimeText::of(&table.name, column) else { continue };
                // Where two tables differ in a column, dates are refused for both.
                let known = statement.names.entry((*column).to_owned()).or_insert(kind);
                *known = kind.max(*known);
            }
            if matches!(table.schema.as_deref(), Some(ESTIMATES | FIGURES)) {
                statement.dated_tables.insert(table.called);
            }
        }
        // A subquery follows the query that reads it, and a WITH precedes it.
        let positions = 1..statement.text.all.len();
        for at in positions.clone().chain(positions.rev()) {
            let alias = statement.alias_at(at);
            statement.names.extend(alias);
        }
        statement
    }

    /// The name in `day AS first`.
    fn alias_at(&self, at: usize) -> Option<(String, TimeText)> {
        let Operand { tokens, kind } = self.operand_at(at).filter(|_| self.begins_value(at))?;
        let is_written = self.text.word(tokens.end) == "AS";
        let name = tokens.end + usize::from(is_written);
        let is_name = match self.text.token(name) {
            Token::Word(word) => is_written || word.keyword == Keyword::NoKeyword,
            _ => false,
        };
        // `CAST(day AS date)` gives no name.
        let is_cast = self.text.word(at.saturating_sub(2)) == "CAST";
        Some((self.text.name(name).filter(|_| is_name && !is_cast)?, kind))
    }

    fn operand_at(&self, start: usize) -> Option<Operand> {
        let text = &self.text;
        let is_extreme = ["MIN", "MAX"].contains(&text.word(start).as_str())
            && *text.token(start + 1) == Token::LParen;
        let first = if is_extreme { start + 2 } else { start };
        let last = (first..first + 5).step_by(2).find(|at| *text.token(at + 1) != Token::Period)?;
        let kind = *self.names.get(&text.name(last)?)?;
        let table = (last > first).then(|| text.name(last - 2)).flatten();
        let is_date =
            kind == TimeText::Day && table.is_some_and(|it| self.dated_tables.contains(&it));
        let is_whole = !is_extreme || *text.token(last + 1) == Token::RParen;
        (is_whole && !is_date)
            .then(|| Operand { tokens: start..last + 1 + usize::from(is_extreme), kind })
    }

    fn begins_value(&self, at: usize) -> bool {
        let Some(before) = at.checked_sub(1) else { return false };
        matches!(self.text.token(before), Token::LParen | Token::Comma)
            || BEGINNINGS.contains(&self.text.word(before).as_str())
    }

    fn insertions(&self) -> Vec<Insertion> {
        let (mut insertions, mut is_assignment) = (Vec::new(), false);
        for at in (1..self.text.all.len()).filter(|_| !self.names.is_empty()) {
            // In the SET of an UPDATE, `=` compares nothing.
            let word = self.text.word(at);
            is_assignment = word == "SET" || is_assignment && !CLAUSES.contains(&word.as_str());
            let Some(column) = self.operand_at(at).filter(|_| !is_assignment) else { continue };
            if self.begins_value(at) {
                self.rewrite_after(&column, &mut insertions);
            } else {
                self.rewrite_before(&column, &mut insertions);
            }
        }
        insertions
    }

    /// Rewrites a comparison that begins with the column.
    fn rewrite_after(&self, column: &Operand, insertions: &mut Vec<Insertion>) {
        let text = &self.text;
        let operator = column.tokens.end + usize::from(text.word(column.tokens.end) == "NOT");
        let (word, next) = (text.word(operator), operator + 1);
        let is_query = |open: usize| ["SELECT", "WITH"].contains(&text.word(open + 1).as_str());
        let values = if word == "BETWEEN" {
            let low = self.value_from(next + usize::from(text.word(next) == "SYMMETRIC"));
            vec![low.clone(), self.value_from(low.end + 1)]
        } else if word == "IN" && *text.token(next) == Token::LParen && !is_query(next) {
            text.items(next + 1..text.behind(next) - 1)
        } else if !is_comparison(text.token(operator)) {
            return;
        } else if ["ANY", "ALL", "SOME"].contains(&text.word(next).as_str()) {
            if *text.token(next + 1) == Token::LParen && !is_query(next + 1) {
                // The second argument makes PostgreSQL take an untyped array for one of texts.
                let (function, end) =
                    (format!("{}_labels", column.kind.name()), text.behind(next + 1) - 1);
                insertions.push(Insertion { offset: text.end(end), text: ", 0".to_owned() });
                self.call(&function, next + 2..end, insertions);
            }
            Vec::new()
        } else {
            vec![self.value_from(next)]
        };
        let is_ordered = word == "BETWEEN" || is_order(text.token(operator));
        self.label(column, values, is_ordered, insertions);
    }

    /// Rewrites a comparison of a literal or a parameter with the column.
    fn rewrite_before(&self, column: &Operand, insertions: &mut Vec<Insertion>) {
        let (text, operator) = (&self.text, column.tokens.start - 1);
        let Some(value) = operator.checked_sub(1).filter(|at| self.begins_value(*at)) else {
            return;
        };
        let is_value =
            matches!(text.token(value), Token::SingleQuotedString(_) | Token::Placeholder(_));
        if is_value
            && is_comparison(text.token(operator))
            && self.value_from(column.tokens.start) == column.tokens
        {
            let values = std::iter::once(value..operator).collect();
            self.label(column, values, is_order(text.token(operator)), insertions);
        }
    }

    fn label(
        &self,
        column: &Operand,
        values: Vec<Range<usize>>,
        is_ordered: bool,
        insertions: &mut Vec<Insertion>,
    ) {
        // The rows that are not by day lie in no range of days.
        if is_ordered && column.kind == TimeText::Day {
            self.call("single_day", column.tokens.clone(), insertions);
        }
        let function = format!("{}_label", column.kind.name());
        for value in values.into_iter().filter(|value| !self.is_label(value, column.kind)) {
            self.call(&function, value, insertions);
        }
    }

    /// Whether a value is written as the column's own are, or is a column of the same kind.
    fn is_label(&self, value: &Range<usize>, kind: TimeText) -> bool {
        if let Token::SingleQuotedString(text) = self.text.token(value.start) {
            return value.len() == 1 && kind.label(text) == Some(text);
        }
        self.operand_at(value.start)
            .is_some_and(|other| other.tokens == *value && other.kind == kind)
    }

    fn call(&self, function: &str, argument: Range<usize>, insertions: &mut Vec<Insertion>) {
        if !argument.is_empty() && argument.end <= self.text.all.len() {
            let (start, end) = (self.text.start(argument.start), self.text.end(argument.end));
            insertions.push(Insertion { offset: start, text: format!(" pg_catalog.{function}(") });
            insertions.push(Insertion { offset: end, text: ")".to_owned() });
        }
    }

    /// The operand of a comparison that begins at a token.
    fn value_from(&self, start: usize) -> Range<usize> {
        let mut depth = 0_usize;
        for at in start..self.text.all.len() {
            let (token, word) = (self.text.token(at), self.text.word(at));
            if matches!(token, Token::LParen | Token::LBracket) || word == "CASE" {
                depth += 1;
            } else if depth > 0 {
                depth -=
                    usize::from(matches!(token, Token::RParen | Token::RBracket) || word == "END");
            } else if self.ends_value(at) {
                return start..at;
            }
        }
        start..self.text.all.len()
    }

    fn ends_value(&self, at: usize) -> bool {
        let (text, word) = (&self.text, self.text.word(at));
        let is_qualified = *text.token(at - 1) == Token::Period;
        let follows_value = matches!(
            text.token(at - 1),
            Token::SingleQuotedString(_) | Token::Placeholder(_) | Token::RParen
        );
        match (text.token(at), word.as_str()) {
            (Token::RParen | Token::RBracket | Token::Comma, _) => true,
            (Token::Word(_), _) if is_qualified => false,
            (_, "LEFT" | "RIGHT") => *text.token(at + 1) != Token::LParen,
            (_, "WITH") => text.word(at + 1) != "TIME",
            (Token::Word(name), word) => {
                let is_alias = follows_value && name.keyword == Keyword::NoKeyword;
                is_alias || ENDS.iter().chain(&CLAUSES).chain(&SETS).any(|end| *end == word)
            }
            (token, _) => is_comparison(token),
        }
    }
}

const fn is_order(token: &Token) -> bool {
    matches!(token, Token::Lt | Token::LtEq | Token::Gt | Token::GtEq)
}

const fn is_comparison(token: &Token) -> bool {
    is_order(token) || matches!(token, Token::Eq | Token::Neq)
}

#[cfg(test)]
mod tests {
    use super::with_time_labels;

    #[test]
    fn only_comparisons_that_could_sort_wrongly_are_rewritten() {
        for unchanged in [
            "SELECT * FROM released.footfall WHERE period = '2026-10' AND day IN ('all', '2026-10-05')",
            "SELECT * FROM trips a JOIN footfall b ON a.period = b.period",
            "SELECT * FROM mine WHERE period >= '2026-10-01'",
            "SELECT * FROM estimates.visits_by_day WHERE day >= $1",
            "UPDATE mine SET n = 1, day = $1 FROM released.footfall",
        ] {
            assert_eq!(with_time_labels(unchanged), None, "{unchanged}");
        }
        let sql = "SELECT m FROM (SELECT f.period AS m FROM footfall f) t WHERE m BETWEEN $1 AND 'a' || 'b' LIMIT 1";
        assert_eq!(
            with_time_labels(sql).unwrap().split_once("BETWEEN").unwrap().1,
            "  pg_catalog.month_label($1) AND  pg_catalog.month_label('a' || 'b') LIMIT 1"
        );
    }
}
