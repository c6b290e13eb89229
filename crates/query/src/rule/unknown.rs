//! Q02: names and grammar must be known.

use datafusion::common::{DataFusionError, SchemaError};
use error::Code;

use super::Rule;
use crate::error::Error;
use crate::error::nearest;
use crate::refusal::{mark, refuse};
use crate::{allowed, hint};

/// See the head of this file.
pub const RULE: Rule = Rule {
    code: Code::Q02,
    title: "Statements refer to tables, columns and functions that exist.",
    why: "Files, settings and tables outside the catalog could contain rows of people.",
    refused: "SELECT COUNT(*) FROM 'file:///data/raw/visit.parquet'",
    instead: "SELECT COUNT(*) FROM visit",
    way: "SHOW TABLES lists the tables; DESCRIBE with the name of a table lists its columns",
};

/// Reports what the planner did not understand; its message depends only on the statement and the schema.
#[must_use]
pub fn not_understood(cause: &DataFusionError, sql: &str, tables: &[String]) -> Error {
    if let DataFusionError::SchemaError(schema, _) = cause.find_root()
        && let SchemaError::FieldNotFound { field, valid_fields } = schema.as_ref()
    {
        let names: Vec<String> = valid_fields.iter().map(|it| it.name.clone()).collect();
        let error = refuse(&RULE, format!("there is no column `{field}` here"))
            .allowed(names.join(", "))
            .remedy(hint::column_of(sql, &field.name, &names));
        return mark(error, sql, &field.name);
    }
    if let DataFusionError::SchemaError(schema, _) = cause.find_root()
        && let SchemaError::AmbiguousReference { field } = schema.as_ref()
    {
        let name = &field.name;
        let error =
            refuse(&RULE, format!("`{name}` is ambiguous: several tables have this column"))
                .allowed(format!("the column with its table: table.{name}"))
                .remedy(hint::one_of_several(sql, name));
        return mark(error, sql, name);
    }
    let text = cause.find_root().strip_backtrace();
    if let Some(refusal) = no_function(&text) {
        return refusal;
    }
    if let Some(NoValue { what, way }) = no_value(&text) {
        return refuse(&RULE, format!("a value cannot be computed: {what}")).remedy(way);
    }
    let text = text.lines().next().unwrap_or_default();
    let text = text.split_once(": ").map_or(text, |it| it.1);
    // The planner's context does not help the user.
    let text = text.split(": While expanding").next().unwrap_or(text);
    refuse(&RULE, format!("the statement cannot be understood: {text}"))
        .allowed(format!("tables: {}", tables.join(", ")))
}

/// Why a value cannot be computed, and what to write instead.
struct NoValue {
    what: String,
    way: &'static str,
}

/// Recognises a failed computation in the message of DataFusion.
fn no_value(said: &str) -> Option<NoValue> {
    let lower = said.to_lowercase();
    let known = [
        ("divide by zero", "division by zero", "divide by NULLIF(…, 0)"),
        (
            "logarithm",
            "logarithm of zero or a negative number",
            "exclude values of 0 or less, for example with NULLIF(…, 0)",
        ),
        ("square root", "square root of a negative number", "exclude negative values"),
        ("overflow", "out of range", "cast to double precision before the calculation"),
        ("cannot cast", "invalid input", "compare with a value of the column's type"),
        ("cast error", "invalid input", "compare with a value of the column's type"),
    ];
    let Some((_, what, way)) = known.into_iter().find(|it| lower.contains(it.0)) else {
        // A function's message about its arguments.
        let said = said.lines().next()?.rsplit_once("Execution error: ")?.1;
        return Some(NoValue {
            what: format!("invalid argument: {said}"),
            way: "check the arguments of the function",
        });
    };
    let detail = said.lines().next().unwrap_or_default();
    let what = if what == "invalid input" { format!("{what}: {detail}") } else { what.to_owned() };
    Some(NoValue { what, way })
}

/// The refusal of a function that is not allowed, if that is what the planner says.
#[must_use]
pub fn no_function(said: &str) -> Option<Error> {
    let name = said.split_once("Invalid function '")?.1.split_once('\'')?.0;
    let known: Vec<&str> = allowed::SCALAR.iter().chain(allowed::AGGREGATE).copied().collect();
    let error = refuse(&RULE, format!("there is no function `{name}` here"));
    let error = error.allowed("the functions listed in docs/functions.md");
    Some(match nearest(name, &known) {
        Some(guess) => error.remedy(format!("write `{guess}` instead of `{name}`")),
        None => error.remedy("compute it in your own program, from the answer"),
    })
}

/// A table that is not in the catalog.
#[must_use]
pub fn no_table(name: &str, sql: &str, tables: &[String]) -> Error {
    let names: Vec<&str> = tables.iter().map(String::as_str).collect();
    let error = refuse(&RULE, format!("there is no table `{name}`")).allowed(tables.join(", "));
    let error = match nearest(name, &names) {
        Some(guess) => error.remedy(hint::with(sql, name, guess)),
        None => error,
    };
    mark(error, sql, name)
}
