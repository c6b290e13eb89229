//! Finds the SELECTs over people among the tokens of a statement, with their columns and their place in it.

use std::ops::Range;

use datafusion::sql::sqlparser::ast::{SelectItem, SetExpr, Statement};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::Parser;
use datafusion::sql::sqlparser::tokenizer::Token;

use crate::parse::table_names::table_names;
use crate::parse::tokens::{MOST, SETS, Text};
use crate::postgres::column_names::names;
use crate::schema::view;

/// Aggregates, and functions that describe one: each is a number of the answer.
pub const AGGREGATES: [&str; 13] = [
    "count",
    "sum",
    "avg",
    "median",
    "percentile_cont",
    "percentile_disc",
    "min",
    "max",
    "stddev",
    "variance",
    "lo",
    "hi",
    "grouping",
];

/// The placeholder for an answer, after SELECT and with its number, until all questions are found.
pub const ANSWER: &str = "quorate_answer_";

/// The clauses after GROUP BY and HAVING.
pub const LAST: [&str; 5] = ["ORDER", "LIMIT", "OFFSET", "FETCH", "FOR"];

/// The position of a SELECT, which decides whether its answer may have more columns than it names.
#[derive(Debug, PartialEq, Eq)]
pub enum Place {
    /// It is the statement, or a branch of the set operation that the statement is.
    Result,
    /// It is a table of this name.
    Table(String),
    /// It is a value, a list or a branch of an inner set operation.
    Value,
}

impl Text<'_> {
    /// The SELECT that counts each use of a view, or of one of the `cohorts` of the statement's WITH.
    pub(super) fn over_people(&self, cohorts: &[Range<usize>]) -> Option<Vec<Range<usize>>> {
        let reads_people = |at: &usize| {
            self.reads_rows(*at, cohorts) && !cohorts.iter().any(|cohort| cohort.contains(at))
        };
        let views: Vec<usize> = (0..self.all.len()).filter(reads_people).take(MOST + 1).collect();
        (views.len() <= MOST).then(|| views.into_iter().map(|at| self.counting(at)).collect())?
    }

    /// The position of a SELECT in the statement.
    pub(super) fn place(&self, own: &Range<usize>) -> Place {
        if self.clauses(&(0..self.all.len())).any(|at| at == own.start) {
            return Place::Result;
        }
        let Some(open) = own.start.checked_sub(1).filter(|it| *self.token(*it) == Token::LParen)
        else {
            return Place::Value;
        };
        let table = if *self.token(own.end) == Token::RParen {
            self.table(open, own.end + 1)
        } else {
            None
        };
        table.map_or(Place::Value, Place::Table)
    }

    /// The alias of a table in brackets, unless the alias renames its columns.
    pub(super) fn table(&self, open: usize, behind: usize) -> Option<String> {
        let mut before = open.checked_sub(1)?;
        if ["AS", "MATERIALIZED"].contains(&self.word(before).as_str()) {
            while ["AS", "NOT", "MATERIALIZED"].contains(&self.word(before).as_str()) {
                before = before.checked_sub(1)?;
            }
            return self.name(before);
        }
        let is_first =
            self.word(before) == "FROM" && self.word(before.saturating_sub(1)) != "DISTINCT";
        let is_next = ["JOIN", "LATERAL"].contains(&self.word(before).as_str())
            || *self.token(before) == Token::Comma && self.clause(before) == "FROM";
        if !is_first && !is_next {
            return None;
        }
        let name = behind + usize::from(self.word(behind) == "AS");
        self.name(name).filter(|_| *self.token(name + 1) != Token::LParen)
    }

    /// Whether the first SELECT in some tokens has the person as a column, so that its rows are still those of people.
    pub(super) fn lists_people(&self, mut of: Range<usize>) -> bool {
        let Some(own) =
            of.find(|at| self.word(*at) == "SELECT").and_then(|at| self.select_of(at + 1))
        else {
            return false;
        };
        let mut list = self.clauses(&own).take_while(|at| self.word(*at) != "FROM");
        list.any(|at| {
            self.name(at).as_deref() == Some("subscriber_id")
                && (*self.token(at + 1) == Token::Comma
                    || ["AS", "FROM"].contains(&self.word(at + 1).as_str()))
        })
    }

    /// Whether some tokens call an aggregate over many people, or read an answer.
    pub(super) fn aggregates(&self, mut of: Range<usize>) -> bool {
        !self.lists_people(of.clone())
            && of.any(|at| {
                let (name, is_call) =
                    (self.name(at).unwrap_or_default(), *self.token(at + 1) == Token::LParen);
                is_call && AGGREGATES.contains(&name.as_str()) || name.starts_with(ANSWER)
            })
    }

    /// The tables of the statement's WITH that hold rows of people, such as a cohort: each is part of the questions.
    pub(super) fn tables_of_rows(&self) -> Vec<Range<usize>> {
        let mut found = Vec::new();
        for table in self.tables_of_with() {
            if !self.aggregates(table.clone())
                && table.clone().any(|at| self.reads_rows(at, &found))
            {
                found.push(table);
            }
        }
        found
    }

    /// Each table of the statement's WITH, from its name on.
    pub(super) fn tables_of_with(&self) -> Vec<Range<usize>> {
        let body = self.clauses(&(0..self.all.len())).find(|at| self.word(*at) == "SELECT");
        body.filter(|_| self.word(0) == "WITH").map_or_default(|it| self.items(1..it))
    }

    /// The tables of the WITH that hold constants or facts of the calendar, and that are named between themselves and the end of a SELECT.
    pub(super) fn constant_tables(&self, select: &Range<usize>) -> Vec<Range<usize>> {
        let mut tables = self.tables_of_with();
        tables.retain(|table| {
            let is_named =
                (table.end..select.end).any(|at| self.name(at) == self.name(table.start));
            let is_written = table.clone().all(|at| self.word(at) != "FROM");
            // The SELECT follows `name AS (`.
            is_named
                && (is_written || self.is_of_calendar(table.start + 3))
                && !self.text(table.clone()).contains(ANSWER)
        });
        tables
    }

    /// The tables of the WITH without people that a question reads, itself, through its `cohorts` or through each other.
    pub(super) fn lists_for(&self, question: &str, cohorts: &[Range<usize>]) -> Vec<Range<usize>> {
        let (mut read, mut lists) = (table_names(question), Vec::new());
        for table in self.tables_of_with().into_iter().rev() {
            let text = self.text(table.clone());
            let name = self.name(table.start);
            if read.iter().any(|other| other.schema.is_none() && Some(&other.name) == name.as_ref())
            {
                read.extend(table_names(text));
                let has_people = table.clone().any(|at| self.reads_rows(at, cohorts));
                lists.extend((!has_people && !text.contains(ANSWER)).then_some(table));
            }
        }
        lists
    }

    /// Whether the SELECT at a token begins with the first or last day.
    pub(super) fn is_of_calendar(&self, select: usize) -> bool {
        let column = select + if *self.token(select + 4) == Token::Period { 5 } else { 3 };
        ["MIN", "MAX"].contains(&self.word(select + 1).as_str()) && self.word(column) == "DAY"
    }

    /// The SELECT that counts the rows which are read at a token: its own, or one around it that has the aggregates.
    pub(super) fn counting(&self, at: usize) -> Option<Range<usize>> {
        let own = self.select_of(at)?;
        let around = |inner: &Range<usize>| self.select_of(inner.start);
        let mut all = std::iter::successors(Some(own.clone()), around).take(MOST);
        Some(all.find(|it| it.contains(&at) && self.aggregates(it.clone())).unwrap_or(own))
    }

    /// Whether a view of people is read here, or one of the `tables` of a WITH.
    pub(super) fn reads_rows(&self, at: usize, tables: &[Range<usize>]) -> bool {
        let Some(name) = self.name(at) else { return false };
        let is_known = view::ALL.iter().any(|it| it.name == name)
            || tables.iter().any(|it| self.name(it.start).as_ref() == Some(&name));
        let before = at.checked_sub(1);
        let is_read = before.is_some_and(|before| match self.token(before) {
            Token::Comma => true,
            Token::Period => {
                before.checked_sub(1).and_then(|it| self.name(it)).as_deref() == Some("protected")
            }
            _ => ["FROM", "JOIN", "ONLY"].contains(&self.word(before).as_str()),
        });
        is_known && is_read && *self.token(at + 1) != Token::Period
    }

    /// The SELECT that contains a token, up to the enclosing bracket or a set operator.
    pub(super) fn select_of(&self, at: usize) -> Option<Range<usize>> {
        let (mut depth, mut start) = (0_usize, None);
        for before in (0..at).rev() {
            match self.token(before) {
                Token::RParen => depth += 1,
                Token::LParen if depth == 0 => {}
                Token::LParen => depth -= 1,
                _ if depth == 0 && self.word(before) == "SELECT" => {
                    start = Some(before);
                    break;
                }
                _ => {}
            }
        }
        let start = start?;
        let mut depth = 0_usize;
        let mut end = self.all.len();
        for after in start..self.all.len() {
            match self.token(after) {
                Token::LParen => depth += 1,
                Token::RParen if depth == 0 => {
                    end = after;
                    break;
                }
                Token::RParen => depth -= 1,
                Token::SemiColon => {
                    end = after;
                    break;
                }
                _ if depth == 0 && SETS.contains(&self.word(after).as_str()) => {
                    end = after;
                    break;
                }
                _ => {}
            }
        }
        // The ORDER BY of a set operation does not belong to its last SELECT.
        let is_of_set = start > 0
            && (SETS.contains(&self.word(start - 1).as_str())
                || ["ALL", "DISTINCT"].contains(&self.word(start - 1).as_str()));
        let last = self.clauses(&(start..end)).find(|it| LAST.contains(&self.word(*it).as_str()));
        Some(start..last.filter(|_| is_of_set).unwrap_or(end))
    }

    /// The name of each column, and whether the statement gives it explicitly.
    pub(super) fn named(&self, own: &Range<usize>, items: usize) -> Option<Vec<(String, bool)>> {
        let text = self.text(own.clone());
        let statements = Parser::parse_sql(&PostgreSqlDialect {}, text).ok()?;
        let [statement] = statements.as_slice() else { return None };
        let Statement::Query(query) = statement else { return None };
        let SetExpr::Select(select) = query.body.as_ref() else { return None };
        let headings = names(statement)?;
        let names = select.projection.iter().zip(headings).map(|(item, heading)| match item {
            SelectItem::ExprWithAlias { .. } => Some((heading?, true)),
            SelectItem::UnnamedExpr(expression) => {
                let own = || {
                    let text = expression.to_string();
                    let last = text.rsplit('.').next().unwrap_or_default();
                    last.trim_matches('"').to_lowercase()
                };
                Some((heading.unwrap_or_else(own), false))
            }
            _ => None,
        });
        names.collect::<Option<Vec<_>>>().filter(|it| it.len() == items)
    }

    /// The number of tokens in an item's alias.
    pub(super) fn given(&self, item: &Range<usize>, is_given: bool) -> usize {
        if is_given { 1 + usize::from(self.word(item.end.saturating_sub(2)) == "AS") } else { 0 }
    }
}
