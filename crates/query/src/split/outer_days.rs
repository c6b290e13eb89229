//! Tells a question by day which days the query around it wants, so that it is asked of their months.
//!
//! A question that names no days is of one month. But in
//! `SELECT SUM(n) FROM (SELECT day AS d, COUNT(*) AS n FROM visit GROUP BY 1) t WHERE d >= '2026-11-29'`, that would drop November.
//! So the question gets the condition `((day) >= '2026-11-29' OR 'mark' = 'mark')`. Every row passes it, and `analyse/months.rs`
//! reads the months from its first half. That half is `TRUE`, for all months, unless other months surely cannot change the result.
//! Works on tokens, since PostgreSQL may compute an outer query that the planner cannot read.

use std::collections::BTreeSet;
use std::ops::Range;

use datafusion::sql::sqlparser::tokenizer::Token;
use reference::Levels;

use super::selects::{LAST, Place};
use crate::parse::tokens::{CLAUSES, OUTER_DAYS, Text, WEEKDAY, tokens};

/// The words that a copied condition may have beside its column. With them it depends on the day alone.
const PLAIN_WORDS: [&str; 16] = [
    "AND",
    "OR",
    "NOT",
    "BETWEEN",
    "IN",
    "DATE",
    "TIMESTAMP",
    "INTERVAL",
    "CURRENT_DATE",
    "CAST",
    "AS",
    "DATE_TRUNC",
    "TO_CHAR",
    "EXTRACT",
    "MONTH",
    "FROM",
];

/// With these, a row of an answer depends on the rows of other days.
const ACROSS_ROWS: [&str; 7] = ["OVER", "LIMIT", "OFFSET", "FETCH", "ROLLUP", "CUBE", "SETS"];

/// What an outer query does with the days of an answer; a later one asks for more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum DayUse {
    /// Prints them, or sorts or groups by them.
    Shows,
    /// Makes weeks or months of them, which asks for all months unless the session has chosen one.
    Groups,
    /// Compares them.
    Selects,
}

struct Statement<'sql> {
    text: Text<'sql>,
    /// The SELECTs over people, in order.
    questions: Vec<Range<usize>>,
    /// The tables of its WITH that hold rows of people.
    cohorts: Vec<Range<usize>>,
    /// `day`, and the name of each column that is made of it.
    day_names: BTreeSet<String>,
}

/// The statement with a mark in each question whose days are used outside it; `None` if it has none.
pub fn with_outer_days(sql: &str) -> Option<String> {
    let lower = sql.to_ascii_lowercase();
    let is_nested = lower.matches("select").count() > 1 || lower.contains("having");
    if !(is_nested && lower.contains("day")) || sql.contains(OUTER_DAYS) {
        return None;
    }
    let (all, levels) = (tokens(sql)?, Levels::default());
    let statement = Statement::read(Text { sql, all: &all, levels: &levels })?;
    let (text, outside, mut insertions) = (&statement.text, statement.use_outside(), Vec::new());
    for question in &statement.questions {
        let Some(groups) = statement.clause(question, "GROUP") else { continue };
        let Some(days) = statement.wanted_days(question, outside) else { continue };
        let mark = format!("(({days}) OR '{OUTER_DAYS}' = '{OUTER_DAYS}')");
        match statement.clause(question, "WHERE") {
            Some(rows) => insertions.extend([
                (text.start(rows.start), " (".to_owned()),
                (text.end(rows.end), format!(") AND {mark} ")),
            ]),
            None => insertions.push((text.end(groups.start - 1), format!(" WHERE {mark} "))),
        }
    }
    insertions.sort();
    let mut marked = sql.to_owned();
    for (at, words) in insertions.iter().rev() {
        marked.insert_str(*at, words);
    }
    (!insertions.is_empty()).then_some(marked)
}

impl<'sql> Statement<'sql> {
    fn read(text: Text<'sql>) -> Option<Self> {
        let cohorts = text.tables_of_rows();
        let mut questions = text.over_people(&cohorts)?;
        questions.sort_by_key(|question| question.start);
        questions.dedup();
        let mut selects: Vec<_> = (0..text.all.len())
            .filter(|at| text.word(*at) == "SELECT")
            .filter_map(|at| text.select_of(at + 1))
            .collect();
        // A SELECT ends before those that read it.
        selects.sort_by_key(|select| select.end);
        let mut statement = Self { text, questions, cohorts, day_names: ["day".to_owned()].into() };
        for select in &selects {
            let columns = statement
                .columns(select)
                .into_iter()
                .enumerate()
                .filter(|(_, column)| statement.is_of_day(column));
            // Its alias, or else the function after which PostgreSQL names it.
            let names = columns.flat_map(|(position, column)| {
                let name = statement
                    .text
                    .name(column.end - 1)
                    .or_else(|| statement.text.name(column.start));
                name.into_iter().chain(statement.renamed(select, position))
            });
            let names: Vec<String> = names.collect();
            statement.day_names.extend(names);
        }
        Some(statement)
    }

    /// The name that `(…) t (a, b)` or `WITH t (a, b) AS (…)` gives to a column of a SELECT.
    fn renamed(&self, select: &Range<usize>, position: usize) -> Option<String> {
        let text = &self.text;
        let in_with = text.tables_of_with().into_iter().find(|table| table.end == select.end + 1);
        let alias = in_with
            .map_or(select.end + 1 + usize::from(text.word(select.end + 1) == "AS"), |table| {
                table.start
            });
        (*text.token(alias + 1) == Token::LParen).then(|| text.name(alias + 2 + 2 * position))?
    }

    /// The tokens of a SELECT's clause, after its first word.
    fn clause(&self, select: &Range<usize>, first_word: &str) -> Option<Range<usize>> {
        let text = &self.text;
        let mut starts = text.clauses(select).filter(|at| {
            let word = text.word(*at);
            (CLAUSES.contains(&word.as_str()) || LAST.contains(&word.as_str()))
                && (*at == select.start
                    || !["WITHIN", "DISTINCT"].contains(&text.word(at - 1).as_str()))
        });
        let start = starts.find(|at| text.word(*at) == first_word)?;
        Some(start + 1..starts.next().unwrap_or(select.end))
    }

    fn columns(&self, select: &Range<usize>) -> Vec<Range<usize>> {
        self.clause(select, "SELECT").map_or_default(|list| self.text.items(list))
    }

    /// Whether a column is made of days, and is no number of people.
    fn is_of_day(&self, column: &Range<usize>) -> bool {
        self.has_day(column)
            && !column
                .clone()
                .any(|at| ["COUNT", "SUM", "AVG"].contains(&self.text.word(at).as_str()))
    }

    fn has_day(&self, tokens: &Range<usize>) -> bool {
        tokens.clone().any(|at| self.is_day(at))
    }

    /// Whether a token is a column of days, of which more than the day of the week is read.
    fn is_day(&self, at: usize) -> bool {
        let text = &self.text;
        let says = |at: usize, parts: &[&str]| {
            parts.contains(
                &text
                    .token(at)
                    .to_string()
                    .to_lowercase()
                    .trim_matches('\'')
                    .trim_start_matches("fm"),
            )
        };
        let (of_part, of_text) = WEEKDAY.split_at(2);
        let two_before = self.before(at).saturating_sub(1);
        text.name(at).is_some_and(|name| self.day_names.contains(&name))
            && !matches!(
                text.token(at + 1),
                Token::Period | Token::LParen | Token::SingleQuotedString(_)
            )
            && !(matches!(text.token(at.saturating_sub(1)), Token::DoubleColon | Token::RParen)
                || text.word(at.saturating_sub(1)) == "AS")
            && !(says(two_before, of_part) && *text.token(at + 1) == Token::RParen
                || text.word(two_before) == "TO_CHAR" && says(at + 2, of_text))
    }

    /// The token before a column and its table.
    fn before(&self, at: usize) -> usize {
        at.saturating_sub(if *self.text.token(at.saturating_sub(1)) == Token::Period {
            3
        } else {
            1
        })
    }

    /// The most that is done with days outside the questions.
    fn use_outside(&self) -> DayUse {
        let text = &self.text;
        let is_outside = |at: &usize| {
            !self.questions.iter().chain(&self.cohorts).any(|inner| inner.contains(at))
        };
        let outside: Vec<usize> = (0..text.all.len()).filter(is_outside).collect();
        let tables: Vec<_> =
            text.tables_of_with().iter().map(|table| text.name(table.start)).collect();
        let may_bring_days = |at: &usize| {
            matches!(text.token(*at), Token::SingleQuotedString(_) | Token::Placeholder(_))
                || matches!(text.token(*at), Token::Plus | Token::Minus)
                    && text.clause(*at) == "FROM"
                || ["CURRENT_DATE", "NOW", "MAKE_DATE"].contains(&text.word(*at).as_str())
                || ["FROM", "JOIN"].contains(&text.word(*at).as_str())
                    && *text.token(at + 1) != Token::LParen
                    && !tables.contains(&text.name(at + 1))
        };
        // Answers of one month lose nothing by a join with each other.
        let has_other_days = outside.iter().any(may_bring_days)
            || self.questions.iter().chain(&self.cohorts).any(|inner| self.is_dated(inner));
        let uses = outside.iter().filter(|at| self.is_day(**at) || text.word(**at) == "NATURAL");
        uses.map(|at| self.use_at(*at, has_other_days)).max().unwrap_or(DayUse::Shows)
    }

    fn use_at(&self, at: usize, has_other_days: bool) -> DayUse {
        let text = &self.text;
        let Some(select) = text.select_of(at).filter(|select| select.contains(&at)) else {
            return DayUse::Shows;
        };
        let within = |word: &str| self.clause(&select, word).filter(|clause| clause.contains(&at));
        if within("FROM").is_some() {
            return if has_other_days { DayUse::Selects } else { DayUse::Shows };
        }
        let list = ["SELECT", "GROUP", "ORDER", "WINDOW"].into_iter().find_map(within);
        let Some(item) =
            list.and_then(|list| text.items(list).into_iter().find(|item| item.contains(&at)))
        else {
            return DayUse::Selects;
        };
        let has_word =
            |words: &[&str]| item.clone().any(|at| words.contains(&text.word(at).as_str()));
        if text.word(self.before(at)) == "BY" && !is_comparison(text.token(at + 1)) {
            DayUse::Shows
        } else if has_word(&["WHEN", "WHERE", "BETWEEN", "IN"])
            || item.clone().any(|at| is_comparison(text.token(at)))
        {
            DayUse::Selects
        } else if has_word(&[
            "DATE_TRUNC",
            "DATE_PART",
            "DATE_BIN",
            "EXTRACT",
            "TO_CHAR",
            "LEFT",
            "SUBSTR",
            "SUBSTRING",
        ]) {
            DayUse::Groups
        } else {
            DayUse::Shows
        }
    }

    /// Whether a condition within some tokens reads days.
    fn is_dated(&self, tokens: &Range<usize>) -> bool {
        let selects = tokens
            .clone()
            .filter(|at| self.text.word(*at) == "SELECT")
            .filter_map(|at| self.text.select_of(at + 1));
        let mut conditions = selects
            .flat_map(|select| ["WHERE", "HAVING"].map(|word| self.clause(&select, word)))
            .flatten();
        conditions.any(|condition| self.has_day(&condition))
    }

    /// The first half of a question's mark, if it needs one. The planner ignores it where the question names days itself.
    fn wanted_days(&self, question: &Range<usize>, outside: DayUse) -> Option<String> {
        let shows_day = self.columns(question).iter().any(|column| self.is_of_day(column));
        let is_by_day = shows_day || self.has_day(&self.clause(question, "GROUP")?);
        let having =
            self.clause(question, "HAVING").filter(|having| is_by_day && self.has_day(having));
        let is_read = shows_day && self.text.place(question) != Place::Result;
        let copied = match having {
            Some(having) => self.copied(&having, "day", None),
            None if is_read && outside == DayUse::Selects => self.condition_of_reader(question),
            None => return (is_read && outside == DayUse::Groups).then(|| "NULL".to_owned()),
        };
        let is_across =
            question.clone().any(|at| ACROSS_ROWS.contains(&self.text.word(at).as_str()))
                || self.text.word(question.start + 1) == "DISTINCT";
        Some(copied.filter(|_| !is_across).unwrap_or_else(|| "TRUE".to_owned()))
    }

    /// What the WHERE of a question's only reader asks of its days, if that reads no other table.
    fn condition_of_reader(&self, question: &Range<usize>) -> Option<String> {
        let text = &self.text;
        let Place::Table(name) = text.place(question) else { return None };
        let is_table = |at: &usize| {
            text.name(*at).as_ref() == Some(&name) && *text.token(at + 1) != Token::Period
        };
        let read_at = match (0..text.all.len()).filter(is_table).collect::<Vec<_>>()[..] {
            [alias] if alias > question.end => alias,
            [defined, read] if defined < question.start && read > question.end => read,
            _ => return None,
        };
        let reader = text.select_of(read_at)?;
        let from = self.clause(&reader, "FROM").filter(|from| from.contains(&read_at))?;
        if text.items(from.clone()).len() > 1
            || text.clauses(&from).any(|at| text.word(at) == "JOIN")
            || *text.token(from.end - 1) == Token::RParen
        {
            return None;
        }
        let (condition, columns) = (self.clause(&reader, "WHERE")?, self.columns(question));
        let named = columns.iter().zip(text.named(question, columns.len())?);
        named
            .filter(|(column, _)| self.is_of_day(column) && !text.aggregates((*column).clone()))
            .find_map(|(column, (name, is_given))| {
                self.copied(
                    &condition,
                    &name,
                    Some(text.text(column.start..column.end - text.given(column, is_given))),
                )
            })
    }

    /// Those parts of an AND that read only the column `name`, with `expression` in its place.
    fn copied(
        &self,
        condition: &Range<usize>,
        name: &str,
        expression: Option<&str>,
    ) -> Option<String> {
        let text = &self.text;
        let (mut parts, mut start, mut is_in_between) = (Vec::new(), condition.start, false);
        for at in text.clauses(condition) {
            match text.word(at).as_str() {
                "OR" | "CASE" => return None,
                "BETWEEN" => is_in_between = true,
                "AND" if !std::mem::take(&mut is_in_between) => {
                    parts.push(std::mem::replace(&mut start, at + 1)..at);
                }
                _ => {}
            }
        }
        parts.push(start..condition.end);
        let is_column = |at: usize| {
            self.is_day(at) && text.name(at).as_deref() == Some(name) && text.word(at + 1) != "FROM"
        };
        let word = |at: usize| match text.token(at) {
            _ if is_column(at) => {
                Some(format!("({})", expression.unwrap_or(text.text(self.before(at) + 1..at + 1))))
            }
            token if *token == Token::Period || *text.token(at + 1) == Token::Period => {
                Some(String::new())
            }
            Token::Word(_) if self.is_day(at) || !PLAIN_WORDS.contains(&text.word(at).as_str()) => {
                None
            }
            _ => Some(text.text(at..at + 1).to_owned()),
        };
        let of_column = parts.into_iter().filter(|part| part.clone().any(is_column));
        let copies: Vec<String> = of_column
            .filter_map(|part| Some(part.map(word).collect::<Option<Vec<_>>>()?.join(" ")))
            .collect();
        (!copies.is_empty()).then(|| copies.join(" AND "))
    }
}

const fn is_comparison(token: &Token) -> bool {
    matches!(token, Token::Eq | Token::Neq | Token::Lt | Token::LtEq | Token::Gt | Token::GtEq)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_condition_is_copied_only_where_other_months_cannot_matter() {
        for (sql, expected) in [
            (
                "SELECT SUM(n) FROM (#) t WHERE n > 5 AND t.d BETWEEN $1 AND $2",
                Some("(day) BETWEEN $1 AND $2"),
            ),
            (
                "WITH t AS (#) SELECT * FROM t WHERE d = DATE '2026-11-29'",
                Some("(day) = DATE '2026-11-29'"),
            ),
            ("# HAVING day < $1", Some("(day) < $1")),
            ("SELECT * FROM (#) t WHERE d = $1 OR n > 5", Some("TRUE")),
            ("SELECT * FROM (# ORDER BY 2 LIMIT 3) t WHERE d > $1", Some("TRUE")),
            ("SELECT * FROM (#) t (a, b) WHERE a > $1", Some("TRUE")),
            ("WITH t AS (#) SELECT n / (SELECT AVG(n) FROM t) FROM t WHERE d = $1", Some("TRUE")),
            (
                "WITH t AS (#), u AS (SELECT d AS e, lag(n) OVER (ORDER BY d) FROM t) SELECT * FROM u WHERE e = $1",
                Some("TRUE"),
            ),
            ("SELECT * FROM (#) t JOIN campaigns USING (d)", Some("TRUE")),
            ("SELECT SUM(n) FILTER (WHERE d < $1) FROM (#) t", Some("TRUE")),
            ("SELECT date_trunc('month', d), AVG(n) FROM (#) t GROUP BY 1", Some("NULL")),
            ("SELECT d, n - lag(n) OVER (ORDER BY d) FROM (#) t ORDER BY d", None),
            ("SELECT AVG(n) FROM (#) t WHERE extract(dow FROM d) = 6", None),
            ("WITH a AS (#), b AS (#) SELECT * FROM a JOIN b USING (d)", None),
        ] {
            let marked = with_outer_days(
                &sql.replace('#', "SELECT day AS d, COUNT(*) AS n FROM visit GROUP BY 1"),
            );
            let days = marked.as_ref().map(|sql| {
                sql.split_once("WHERE ((").unwrap().1.split_once(") OR 'days").unwrap().0.trim()
            });
            assert_eq!(days, expected, "{sql}");
        }
    }
}
