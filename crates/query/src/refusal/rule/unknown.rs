//! Q02: names and grammar must be known.
//!
//! DataFusion reports most failures as text alone. Only this file reads that text; the refusal carries a [`Condition`].

use datafusion::common::{DataFusionError, SchemaError};
use error::{Code, Condition};

use super::Rule;
use crate::error::Error;
use crate::error::nearest;
use crate::refusal::{allowed_functions, remedy};
use crate::refusal::{mark, refuse};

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
            .with_condition(Condition::UndefinedColumn)
            .allowed(names.join(", "))
            .remedy(remedy::column_of(sql, &field.name, &names));
        return mark(error, sql, &field.name);
    }
    if let DataFusionError::SchemaError(schema, _) = cause.find_root()
        && let SchemaError::AmbiguousReference { field } = schema.as_ref()
    {
        let name = &field.name;
        let error =
            refuse(&RULE, format!("`{name}` is ambiguous: several tables have this column"))
                .with_condition(Condition::AmbiguousColumn)
                .allowed(format!("the column with its table: table.{name}"))
                .remedy(remedy::one_of_several(sql, name));
        return mark(error, sql, name);
    }
    let text = cause.find_root().strip_backtrace();
    if let Some(refusal) = no_function(&text) {
        return refusal;
    }
    if let Some(NoValue { what, way, condition }) = no_value(&text) {
        return refuse(&RULE, format!("a value cannot be computed: {what}"))
            .with_condition(condition)
            .remedy(way);
    }
    let line = text.lines().next().unwrap_or_default();
    let line = line.split_once(": ").map_or(line, |it| it.1);
    // The planner's context does not help the user.
    let text = line.split(": While expanding").next().unwrap_or(line);
    let name = first_name(line);
    let found = match name.filter(|_| text.contains("failed to match any signature")) {
        Some(name) => format!("`{name}` cannot take arguments of these types"),
        None => as_written(text),
    };
    let error = refuse(&RULE, format!("the statement cannot be understood: {found}"))
        .with_condition(condition_of(text))
        .allowed(format!("tables: {}", tables.join(", ")));
    mark(error, sql, name.unwrap_or_default())
}

/// The function or column with which the first quotation in a message of DataFusion begins.
fn first_name(said: &str) -> Option<&str> {
    let quoted = said.split_once(['\'', '"'])?.1;
    let path = quoted.split(|it: char| !(it.is_alphanumeric() || "_.".contains(it))).next()?;
    path.rsplit('.').next()
}

/// A message of DataFusion with its literals as SQL has them: `'month'` for `Utf8("month")`.
fn as_written(said: &str) -> String {
    let forms = [("Utf8(\"", "\")", "'"), ("Int64(", ")", ""), ("Float64(", ")", "")];
    forms.into_iter().fold(said.to_owned(), |said, (start, end, quote)| {
        let mut parts = said.split(start);
        let first = parts.next().unwrap_or_default().to_owned();
        parts.fold(first, |text, it| text + quote + &it.replacen(end, quote, 1))
    })
}

/// Why a value cannot be computed, and what to write instead.
struct NoValue {
    what: String,
    way: &'static str,
    condition: Condition,
}

/// Recognises a failed computation in the message of DataFusion.
fn no_value(said: &str) -> Option<NoValue> {
    let lower = said.to_lowercase();
    let line = said.lines().next()?;
    let known = [
        ("divide by zero", Condition::DivisionByZero, "division by zero", "divide by NULLIF(…, 0)"),
        (
            "logarithm",
            Condition::InvalidArgumentForLog,
            "logarithm of zero or a negative number",
            "exclude values of 0 or less, for example with NULLIF(…, 0)",
        ),
        (
            "square root",
            Condition::InvalidArgumentForPower,
            "square root of a negative number",
            "exclude negative values",
        ),
        (
            "overflow",
            Condition::NumericValueOutOfRange,
            "out of range",
            "cast to double precision before the calculation",
        ),
    ];
    if let Some((_, condition, what, way)) = known.into_iter().find(|it| lower.contains(it.0)) {
        return Some(NoValue { what: what.to_owned(), way, condition });
    }
    if lower.contains("cannot cast") || lower.contains("cast error") {
        return Some(NoValue {
            what: format!("invalid input: {line}"),
            way: "compare with a value of the column's type",
            condition: condition_of(line).unwrap_or(Condition::InvalidTextRepresentation),
        });
    }
    // What a function says of what it was given.
    let said = line.rsplit_once("Execution error: ")?.1;
    let by_zero = condition_of(said).filter(|it| *it == Condition::DivisionByZero);
    Some(NoValue {
        what: format!("invalid argument: {said}"),
        way: "check the arguments of the function",
        condition: by_zero.unwrap_or(Condition::InvalidParameterValue),
    })
}

/// The condition that a message of DataFusion describes; the first phrase that it contains decides.
#[must_use]
pub fn condition_of(said: &str) -> Option<Condition> {
    let known = [
        ("division by zero", Condition::DivisionByZero),
        ("divide by zero", Condition::DivisionByZero),
        ("logarithm", Condition::InvalidArgumentForLog),
        ("square root", Condition::InvalidArgumentForPower),
        ("invalid argument", Condition::InvalidParameterValue),
        ("out of range", Condition::NumericValueOutOfRange),
        ("overflow", Condition::NumericValueOutOfRange),
        ("invalid input", Condition::InvalidTextRepresentation),
        ("cannot cast", Condition::InvalidTextRepresentation),
        ("cast error", Condition::InvalidTextRepresentation),
        ("must be in group by", Condition::GroupingError),
        ("column with position", Condition::InvalidColumnReference),
        ("no table", Condition::UndefinedTable),
        ("table '", Condition::UndefinedTable),
        ("no column", Condition::UndefinedColumn),
        ("no field", Condition::UndefinedColumn),
        ("several tables", Condition::AmbiguousColumn),
        ("no function", Condition::UndefinedFunction),
        ("no operator", Condition::UndefinedFunction),
        ("cannot be matched", Condition::DatatypeMismatch),
    ];
    let lower = said.to_lowercase();
    known.into_iter().find(|it| lower.contains(it.0)).map(|it| it.1)
}

/// The refusal of a function that is not allowed, if that is what the planner says.
#[must_use]
pub fn no_function(said: &str) -> Option<Error> {
    let name = said.split_once("Invalid function '")?.1.split_once('\'')?.0;
    let known: Vec<&str> =
        allowed_functions::SCALAR.iter().chain(allowed_functions::AGGREGATE).copied().collect();
    let error = refuse(&RULE, format!("there is no function `{name}` here"));
    let error = error.with_condition(Condition::UndefinedFunction);
    let error = error.allowed("the functions listed in docs/functions.md");
    Some(match nearest(name, &known) {
        _ if name.starts_with("st_") => error.remedy(
            "ask the operator for an own zone (`quorate zones add NAME --circle LAT,LON,METRES`), and use the view `zone_presence`",
        ),
        Some(guess) => error.remedy(format!("write `{guess}` instead of `{name}`")),
        None => error.remedy("compute it in your own program, from the answer"),
    })
}

/// A table that is not in the catalog.
#[must_use]
pub fn no_table(name: &str, sql: &str, tables: &[String]) -> Error {
    let names: Vec<&str> = tables.iter().map(String::as_str).collect();
    let error = refuse(&RULE, format!("there is no table `{name}`")).allowed(tables.join(", "));
    let error = error.with_condition(Condition::UndefinedTable);
    let error = match nearest(name, &names) {
        Some(guess) => error.remedy(remedy::with(sql, name, guess)),
        None => error,
    };
    mark(error, sql, name)
}

#[cfg(test)]
mod tests {
    use arrow::error::ArrowError;

    use super::*;

    #[test]
    fn a_failure_of_datafusion_has_its_condition() {
        let check = |cause: DataFusionError, expected: Option<Condition>| {
            assert_eq!(not_understood(&cause, "SELECT 1", &[]).condition(), expected, "{cause}");
        };
        let planned = |text: &str| DataFusionError::Plan(text.to_owned());
        let computed = |text: &str| DataFusionError::Execution(text.to_owned());
        let cast = |text: &str| DataFusionError::from(ArrowError::CastError(text.to_owned()));
        check(ArrowError::DivideByZero.into(), Some(Condition::DivisionByZero));
        check(computed("division by zero"), Some(Condition::DivisionByZero));
        check(computed("cannot take logarithm of zero"), Some(Condition::InvalidArgumentForLog));
        check(computed("negative length"), Some(Condition::InvalidParameterValue));
        check(cast("Cannot cast string 'x'"), Some(Condition::InvalidTextRepresentation));
        check(cast("300 is out of range"), Some(Condition::NumericValueOutOfRange));
        check(planned("Invalid function 'f'"), Some(Condition::UndefinedFunction));
        check(planned("Column in SELECT must be in GROUP BY"), Some(Condition::GroupingError));
        check(planned("something else"), None);
    }

    #[test]
    fn a_refusal_quotes_literals_as_sql_and_marks_the_expression() {
        let said = r#"not boolean: 'date_trunc(Utf8("month"), visit.day + Int64(1))'"#;
        let sql = "WHERE date_trunc('month', day + 1)";
        let refusal = not_understood(&DataFusionError::Plan(said.to_owned()), sql, &[]).to_string();
        assert!(refusal.contains("date_trunc('month', visit.day + 1)"), "{refusal}");
        assert!(refusal.contains("|       ^^^^^^^^^^\n"), "{refusal}");
    }

    #[test]
    fn a_name_does_not_choose_the_condition() {
        let refusal = no_table("overflow", "SELECT * FROM overflow", &[]);
        assert_eq!(refusal.condition(), Some(Condition::UndefinedTable));
    }
}
