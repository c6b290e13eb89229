//! Routes a statement to the catalog or to the planner, by the relations that it names and not by its text.
//!
//! A wrong route gives an empty answer, never a person's row: the catalog contains none. Source: interfaces §9.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use datafusion::sql::sqlparser::ast::{Expr, ObjectName, Query, Statement, TableFactor, Visitor};
use datafusion::sql::sqlparser::tokenizer::Token;
use query::split::pieces;
use query::{PROTECTED, RELEASED, Text, may_be_table, read, view};

/// Whether a text is one statement that reads only the catalog, or nothing.
pub fn is_of_catalog(text: &Text) -> bool {
    // The planner reports invalid SQL with its own message.
    let Some(statement) = text.statement() else { return false };
    let asks = matches!(statement, Statement::Query(_));
    let mut others = Others::default();
    // A table function is not a catalog query unless the statement also reads a catalog relation.
    asks && !query::walk(statement, &mut others).is_break()
        && (others.of_catalog || !others.makes_rows)
}

/// Whether a text reads people or calls one of our functions, which a PostgreSQL with only published data cannot
/// answer.
///
/// A wrong route gives an error: no person's rows can be read there.
pub fn is_of_people(sql: &str) -> bool {
    let lower = sql.to_ascii_lowercase();
    let mut words = lower.split_whitespace();
    match (words.next(), words.next()) {
        (Some("describe"), _)
        | (Some("explain"), Some("privacy"))
        | (Some("show"), Some("tables")) => {
            return true;
        }
        _ => {}
    }
    if !lower.contains(OURS) && !view::ALL.iter().any(|it| lower.contains(it.name)) {
        return false;
    }
    // COPY names a table outside of any query.
    if let Ok([statement]) = read(sql).as_deref()
        && !matches!(statement, Statement::Copy { .. })
    {
        return query::walk(statement, &mut People).is_break();
    }
    // The parser rejects this syntax, but its tokens still show the names.
    let Ok(pieces) = pieces(sql) else { return false };
    let names = pieces.iter().filter(|it| !matches!(it.0, Token::Whitespace(_) | Token::Period));
    let names: Vec<String> = names.map(|it| it.0.to_string().to_ascii_lowercase()).collect();
    let is_view = |it: &str| view::ALL.iter().any(|of| of.name == it.trim_matches('"'));
    let before = std::iter::once("").chain(names.iter().map(String::as_str));
    before.zip(&names).any(|(before, it)| is_view(it) && before != RELEASED)
}

/// The prefix of our function names.
const OURS: &str = "dp_";

/// Finds views of people and functions of ours.
struct People;

impl Visitor for People {
    type Break = ();

    fn pre_visit_relation(&mut self, relation: &ObjectName) -> ControlFlow<()> {
        let parts = relation.0.iter().filter_map(|it| it.as_ident());
        let parts: Vec<String> = parts.map(|it| it.value.to_ascii_lowercase()).collect();
        let is_view = match parts.as_slice() {
            [.., schema, name] => schema == PROTECTED && view::ALL.iter().any(|it| it.name == name),
            [name] => view::ALL.iter().any(|it| it.name == name),
            [] => false,
        };
        if is_view { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }

    fn pre_visit_expr(&mut self, expression: &Expr) -> ControlFlow<()> {
        match expression {
            Expr::Function(it) if it.name.to_string().to_ascii_lowercase().starts_with(OURS) => {
                ControlFlow::Break(())
            }
            _ => ControlFlow::Continue(()),
        }
    }
}

/// Finds what the planner is for: a relation outside the catalog, or a function of its own.
///
/// A name defined by WITH is neither, unless it could also be a table: the planner decides its scope.
#[derive(Default)]
struct Others {
    given: BTreeSet<String>,
    of_catalog: bool,
    makes_rows: bool,
}

impl Visitor for Others {
    type Break = ();

    fn pre_visit_table_factor(&mut self, factor: &TableFactor) -> ControlFlow<()> {
        // A function in the place of a relation.
        if let TableFactor::Table { name, args: Some(_), .. } = factor
            && let Some(name) = name.0.last().and_then(|it| it.as_ident())
        {
            self.makes_rows = true;
            self.given.insert(name.value.to_ascii_lowercase());
        }
        ControlFlow::Continue(())
    }

    fn pre_visit_query(&mut self, query: &Query) -> ControlFlow<()> {
        let with = query.with.iter().flat_map(|it| &it.cte_tables);
        let names = with.map(|it| it.alias.name.value.to_ascii_lowercase());
        self.given.extend(names.filter(|it| !may_be_table(it)));
        ControlFlow::Continue(())
    }

    fn pre_visit_relation(&mut self, relation: &ObjectName) -> ControlFlow<()> {
        let parts: Vec<String> = relation
            .0
            .iter()
            .filter_map(|it| it.as_ident())
            .map(|it| it.value.to_ascii_lowercase())
            .collect();
        let of_catalog = match parts.as_slice() {
            // The engine's settings are not exposed.
            [.., schema, name] if schema == "information_schema" => !name.starts_with("df_"),
            [.., schema, _] => schema == "pg_catalog",
            [name] => name.starts_with("pg_"),
            [] => false,
        };
        let given = matches!(parts.as_slice(), [it] if self.given.contains(it));
        self.of_catalog |= of_catalog;
        if of_catalog || given { ControlFlow::Continue(()) } else { ControlFlow::Break(()) }
    }

    fn pre_visit_expr(&mut self, expression: &Expr) -> ControlFlow<()> {
        match expression {
            Expr::Function(it) if it.name.to_string().to_ascii_lowercase().starts_with("dp_") => {
                ControlFlow::Break(())
            }
            _ => ControlFlow::Continue(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_names_people_and_not_what_was_published_of_them() {
        for text in [
            "SELECT COUNT(*) FROM visit",
            "select * from (select count(*) from \"presence\") as p",
            "SELECT 1 WHERE EXISTS (SELECT 1 FROM protected.subscriber)",
            "COPY (SELECT COUNT(*) FROM visit) TO STDOUT",
            "COPY visit TO STDOUT",
            "DECLARE c CURSOR FOR SELECT COUNT(*) FROM visit",
            "SELECT dp_budget()",
            "EXPLAIN PRIVACY SELECT 1",
            "describe visit",
            "SELECT COUNT(*) FROM visit WHERE nonsense nonsense nonsense",
        ] {
            assert!(is_of_people(text), "{text}");
        }
        for text in [
            "SELECT * FROM released.presence presence",
            "SELECT 'visit', relname FROM pg_class WHERE relname = 'visit'",
            "SELECT visit.a FROM (SELECT 1 AS a) visit",
            "SELECT * FROM dim_area",
            "CREATE TEMP TABLE own AS SELECT * FROM web_audience",
            "SHOW quorate.purpose",
            "COPY released.presence TO STDOUT",
            "SELECT people FROM released.presence FOR nonsense",
        ] {
            assert!(!is_of_people(text), "{text}");
        }
    }

    #[test]
    fn statements_go_by_the_relations_that_they_name() {
        for text in [
            "SELECT 1",
            "select version()",
            "SELECT * FROM pg_catalog.pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace",
            "SELECT table_name FROM information_schema.tables",
            "WITH t AS (SELECT oid FROM pg_class), u AS (SELECT * FROM t) SELECT * FROM u",
        ] {
            assert!(is_of_catalog(&Text::read(text.to_owned())), "{text}");
        }
        for text in [
            "SELECT * FROM released.presence",
            "SELECT * FROM visit",
            "SELECT 1 WHERE EXISTS (SELECT 1 FROM visit)",
            "SELECT * FROM pg_class, subscriber",
            "WITH pg_class AS (SELECT * FROM visit) SELECT * FROM pg_class",
            "SELECT dp_budget()",
            "TABLE visit",
            "WITH t AS (SELECT * FROM visit) SELECT * FROM t",
            "WITH visit AS (SELECT 1) SELECT * FROM visit",
            "SELECT * FROM visit, (WITH visit AS (SELECT 1) SELECT 1) AS v",
            "SELECT * FROM information_schema.df_settings",
            "EXPLAIN PRIVACY SELECT COUNT(*) FROM visit",
            "SELECT (SELECT COUNT(*) FROM visit)",
            "nonsense",
        ] {
            assert!(!is_of_catalog(&Text::read(text.to_owned())), "{text}");
        }
    }
}
