//! Q01: exactly one read-only statement.

use datafusion::sql::sqlparser::ast::Statement;
use error::Code;

use super::Rule;
use crate::error::{Error, Result};
use crate::refusal::refuse;

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q01,
    title: "A question is a single SELECT statement.",
    why: "Statements that write, change settings or report execution statistics could reach the rows of people \
          in another way, or change the meaning of the next question.",
    refused: "EXPLAIN ANALYZE SELECT COUNT(*) FROM visit",
    instead: "EXPLAIN PRIVACY SELECT COUNT(*) FROM visit",
    way: "write one SELECT; put EXPLAIN PRIVACY in front of it to see the price",
};

/// The kinds of allowed statement.
pub enum Kind {
    /// A `SELECT`, `WITH` or `VALUES`.
    Query,
    /// The plan and the cost of one.
    Explain(Box<Statement>),
    /// The list of tables.
    Tables,
    /// The columns of a table.
    Columns(String),
}

/// Classifies a statement, and accepts only those that read.
///
/// # Errors
/// `Q01` for everything else.
pub fn kind(statement: &Statement) -> Result<Kind> {
    match statement {
        Statement::Query(query) if query.locks.is_empty() => Ok(Kind::Query),
        Statement::Explain { statement, analyze: false, .. } => match kind(statement)? {
            Kind::Query => Ok(Kind::Explain(statement.clone())),
            _ => Err(other(statement)),
        },
        Statement::ShowTables { .. } => Ok(Kind::Tables),
        Statement::ShowColumns { show_options, .. } => match &show_options.show_in {
            Some(of) => {
                Ok(Kind::Columns(of.parent_name.as_ref().map_or_default(ToString::to_string)))
            }
            None => Err(other(statement)),
        },
        Statement::ExplainTable { table_name, .. } => Ok(Kind::Columns(table_name.to_string())),
        _ => Err(other(statement)),
    }
}

fn other(statement: &Statement) -> Error {
    if let Statement::Explain { analyze: true, statement: asked, .. } = statement {
        return refuse(
            &RULE,
            "EXPLAIN ANALYZE is not allowed, because its measurements depend on the rows",
        )
        .allowed("EXPLAIN PRIVACY")
        .remedy(format!("write  EXPLAIN PRIVACY {asked}"));
    }
    let text = statement.to_string();
    let words: Vec<&str> = text.split_whitespace().take(2).collect();
    refuse(&RULE, format!("`{} …` is not allowed", words.join(" ")))
        .allowed("SELECT, WITH … SELECT, EXPLAIN PRIVACY SELECT, SHOW TABLES, DESCRIBE table")
}

/// Refuses a text with several statements or none.
#[must_use]
pub fn not_one(count: usize) -> Error {
    refuse(&RULE, format!("the text contains {count} statements"))
        .allowed("one statement at a time")
}
