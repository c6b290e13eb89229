//! Parses the text of a statement, checks its size, and accepts only a single statement that reads.

use std::ops::ControlFlow;

use datafusion::sql::parser::Statement;
use datafusion::sql::sqlparser::ast::{Expr, Statement as Ast, TableFactor, Visitor};
use datafusion::sql::sqlparser::dialect::PostgreSqlDialect;
use datafusion::sql::sqlparser::parser::{Parser, ParserError};
use datafusion::sql::sqlparser::tokenizer::{Token, Tokenizer};

use crate::error::Result;
use crate::parse::size_limits;
use crate::postgres::column_names::{Names, name_all, names};
use crate::postgres::dialect::Postgres;
use crate::postgres::differing_syntax::{Unsupported, spell};
use crate::postgres::patterns;
use crate::postgres::walk::walk;
use crate::refusal::refuse;
use crate::refusal::rule;
use crate::refusal::rule::size::too_much;
use crate::refusal::rule::statement::{Kind, kind, not_one};
use crate::refusal::rule::{set_operation, unknown};

/// A statement that may be asked. Only [`parse`] builds one, so it has passed the limits on size and depth.
pub struct Parsed {
    /// Its text, in which refusals mark their position.
    pub(crate) sql: String,
    /// What is planned.
    pub(crate) query: Statement,
    /// The default names of its unnamed columns.
    pub(crate) names: Names,
    /// Whether the caller wants the plan and the cost instead of the answer.
    pub(crate) explain: bool,
}

/// Parses the statements of a text, and checks that each is small enough to plan.
///
/// # Errors
/// `Q02` for text that is not SQL; `Q15` for text that is too large.
pub fn read(sql: &str) -> Result<Vec<Ast>> {
    size_limits::check_text(sql)?;
    let dialect = Postgres::new();
    let statements = Parser::new(&dialect)
        .with_recursion_limit(100)
        .try_with_sql(sql)
        .and_then(|mut it| it.parse_statements());
    if dialect.is_exhausted() {
        return Err(too_much("nested functions, joins and queries", "a dozen"));
    }
    let mut statements = statements.map_err(|cause| not_sql(&cause))?;
    statements.iter().try_for_each(size_limits::check)?;
    for statement in &mut statements {
        if let Some(Unsupported { what, instead }) = spell(statement) {
            let error = refuse(&rule::statement::RULE, format!("not supported: {what}"));
            return Err(error.allowed(instead).remedy(format!("write {instead}")));
        }
    }
    Ok(statements)
}

/// A text and the statements read from it, so that routing and planning share one reading.
pub struct Text {
    sql: String,
    /// Whether it begins with `EXPLAIN PRIVACY`, which the parser does not know.
    explain: bool,
    /// Its statements, or why it cannot be read.
    statements: Result<Vec<Ast>>,
}

impl Text {
    /// Reads a text. [`Self::parse`] refuses one that is not SQL.
    #[must_use]
    pub fn read(sql: String) -> Self {
        let explained = without_explain_privacy(&sql);
        let statements = read(explained.as_deref().unwrap_or(&sql));
        Self { sql, explain: explained.is_some(), statements }
    }

    /// Its statement, if the whole text is exactly one statement of SQL.
    #[must_use]
    pub fn statement(&self) -> Option<&Ast> {
        match self.statements.as_deref() {
            Ok([statement]) if !self.explain => Some(statement),
            _ => None,
        }
    }

    /// The text as it was written.
    #[doc(hidden)]
    #[must_use]
    pub fn sql(&self) -> &str {
        &self.sql
    }

    /// The same, owned.
    #[must_use]
    pub fn into_sql(self) -> String {
        self.sql
    }

    /// The statement that it asks.
    ///
    /// # Errors
    /// As [`parse`].
    pub fn parse(self) -> Result<Parsed> {
        let statements = self.statements?;
        let [statement] = &statements[..] else { return Err(not_one(statements.len())) };
        accepted(&self.sql, statement, self.explain)
    }
}

/// Reads one statement.
///
/// # Errors
/// `Q01` for several, none or one of another kind; `Q02` for text that is not SQL; `Q08` for sampling; `Q15` for text
/// that is too large.
pub fn parse(sql: &str) -> Result<Parsed> {
    Text::read(sql.to_owned()).parse()
}

/// The query that a statement stands for, if it may be asked.
fn accepted(sql: &str, statement: &Ast, mut explain: bool) -> Result<Parsed> {
    let about = |sql: String| parse(&sql).map(|it| it.query);
    let mut query = match kind(statement)? {
        Kind::Query => statement.clone(),
        Kind::Explain(inner) => {
            explain = true;
            *inner
        }
        Kind::Tables => {
            let columns = "table_schema, table_name, comment";
            let query = about(format!("SELECT {columns} FROM information_schema.tables"))?;
            return Ok(Parsed { sql: sql.to_owned(), query, names: None, explain });
        }
        Kind::Columns(table) => {
            let plain = table.replace(['\'', '"'], "");
            let columns = "information_schema.columns";
            // A view takes precedence over a released table of the same name, as in FROM.
            let first = || {
                format!("(SELECT MIN(table_schema) FROM {columns} WHERE table_name = '{plain}')")
            };
            let named = plain.rsplit_once('.');
            let schema = named.map_or_else(first, |it| format!("'{}'", it.0));
            let name = named.map_or(plain.as_str(), |it| it.1);
            let query = about(format!(
                "SELECT column_name, data_type, comment FROM {columns} \
                 WHERE table_schema = {schema} AND table_name = '{name}' ORDER BY ordinal_position"
            ))?;
            return Ok(Parsed { sql: sql.to_owned(), query, names: None, explain });
        }
    };
    if walk(&query, &mut Samples).is_break() {
        return Err(set_operation::below("TABLESAMPLE", sql, "tablesample"));
    }
    let names = names(&query);
    crate::parse::written_lists::rewrite(&mut query, sql);
    if walk(&query, &mut Computed).is_break() {
        return Err(refuse(&unknown::RULE, "a table function has a function as its argument")
            .allowed("plain values, as in generate_series(1, 24)"));
    }
    name_all(&mut query);
    patterns::rewrite(&mut query);
    crate::parse::percentiles::rewrite(&mut query);
    Ok(Parsed { sql: sql.to_owned(), query: Statement::Statement(Box::new(query)), names, explain })
}

/// The statement after `EXPLAIN PRIVACY`, if the text begins with that.
fn without_explain_privacy(sql: &str) -> Option<String> {
    let tokens = Tokenizer::new(&PostgreSqlDialect {}, sql).tokenize().ok()?;
    let is_word = |token: &Token, wanted: &str| matches!(token, Token::Word(word) if word.value.eq_ignore_ascii_case(wanted));
    let words = |it: &(usize, &Token)| !matches!(it.1, Token::Whitespace(_));
    let mut tokens_in_order = tokens.iter().enumerate().filter(words);
    let (first, second) = (tokens_in_order.next()?, tokens_in_order.next()?);
    if !is_word(first.1, "explain") || !is_word(second.1, "privacy") {
        return None;
    }
    Some(tokens.iter().skip(second.0 + 1).map(ToString::to_string).collect())
}

fn not_sql(cause: &ParserError) -> crate::error::Error {
    let text = match cause {
        ParserError::TokenizerError(text) | ParserError::ParserError(text) => text.clone(),
        ParserError::RecursionLimitExceeded => "it is nested too deeply".to_owned(),
    };
    refuse(&unknown::RULE, format!("the statement is not valid SQL: {text}"))
}

/// Whether a column is the person.
#[must_use]
pub fn is_person(name: &str) -> bool {
    ["subscriber_id", "id"].iter().any(|it| name.eq_ignore_ascii_case(it))
}

/// Finds a table that is sampled.
struct Samples;

impl Visitor for Samples {
    type Break = ();

    fn pre_visit_table_factor(&mut self, factor: &TableFactor) -> ControlFlow<()> {
        match factor {
            TableFactor::Table { sample: Some(_), .. } => ControlFlow::Break(()),
            _ => ControlFlow::Continue(()),
        }
    }
}

/// Finds a table function whose arguments would be evaluated during planning.
struct Computed;

impl Visitor for Computed {
    type Break = ();

    fn pre_visit_table_factor(&mut self, factor: &TableFactor) -> ControlFlow<()> {
        match factor {
            TableFactor::Table { args: Some(given), .. } => walk(&given.args, &mut Calls),
            TableFactor::Function { args, .. } => walk(args, &mut Calls),
            TableFactor::TableFunction { expr: Expr::Function(it), .. } => {
                walk(&it.args, &mut Calls)
            }
            _ => ControlFlow::Continue(()),
        }
    }
}

/// Finds a call of a function.
struct Calls;

impl Visitor for Calls {
    type Break = ();

    fn pre_visit_expr(&mut self, expression: &Expr) -> ControlFlow<()> {
        match expression {
            Expr::Function(_) => ControlFlow::Break(()),
            _ => ControlFlow::Continue(()),
        }
    }
}
