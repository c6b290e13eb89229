//! Errors as PostgreSQL clients read them: SQLSTATE, what, detail and hint.
//!
//! Source: interfaces §7, PostgreSQL 16, appendix A.

use engine::{Error, Kind};
use pgwire::error::{ErrorInfo, PgWireError};
use serde_json::{Value, json};

use super::statement::Wrong;
use crate::catalog::NO_SQL;

/// Refused by the policy or by a rule of questions.
const INSUFFICIENT_PRIVILEGE: &str = "42501";
/// The budget is spent.
const CONFIGURATION_LIMIT_EXCEEDED: &str = "53400";
/// Known, and not done here.
pub const FEATURE_NOT_SUPPORTED: &str = "0A000";
/// It takes more than one may.
pub const INSUFFICIENT_RESOURCES: &str = "53000";
const SYNTAX_ERROR: &str = "42601";
/// There is no such table.
pub const UNDEFINED_TABLE: &str = "42P01";
const UNDEFINED_COLUMN: &str = "42703";
const AMBIGUOUS_COLUMN: &str = "42702";
const UNDEFINED_FUNCTION: &str = "42883";
const DATATYPE_MISMATCH: &str = "42804";
const GROUPING_ERROR: &str = "42803";
const INVALID_COLUMN_REFERENCE: &str = "42P10";
const STATEMENT_TOO_COMPLEX: &str = "54001";
const INTERNAL_ERROR: &str = "XX000";
const DIVISION_BY_ZERO: &str = "22012";
const NUMERIC_VALUE_OUT_OF_RANGE: &str = "22003";
const INVALID_ARGUMENT_FOR_LOG: &str = "2201E";
const INVALID_ARGUMENT_FOR_POWER: &str = "2201F";
const INVALID_TEXT_REPRESENTATION: &str = "22P02";
/// What was given is none.
pub const INVALID_PARAMETER_VALUE: &str = "22023";
/// The time for a statement is over, or somebody cancelled it.
pub const QUERY_CANCELED: &str = "57014";
/// The session is over.
pub const ENDED: &str = "57P01";
/// There is no such cursor.
pub const INVALID_CURSOR_NAME: &str = "34000";

/// Whether an error says this of a value, in either case.
fn says(cause: &Error, what: &str) -> bool {
    let told = cause.to_json();
    told["error"]["what"].as_str().is_some_and(|it| it.to_lowercase().contains(what))
}

/// What of a statement is not known, by how it is said.
fn unknown(cause: &Error) -> &'static str {
    let known = [
        ("division by zero", DIVISION_BY_ZERO),
        ("divide by zero", DIVISION_BY_ZERO),
        ("logarithm", INVALID_ARGUMENT_FOR_LOG),
        ("square root", INVALID_ARGUMENT_FOR_POWER),
        ("invalid argument", INVALID_PARAMETER_VALUE),
        ("out of range", NUMERIC_VALUE_OUT_OF_RANGE),
        ("overflow", NUMERIC_VALUE_OUT_OF_RANGE),
        ("invalid input", INVALID_TEXT_REPRESENTATION),
        ("cannot cast", INVALID_TEXT_REPRESENTATION),
        ("cast error", INVALID_TEXT_REPRESENTATION),
        ("must be in group by", GROUPING_ERROR),
        ("column with position", INVALID_COLUMN_REFERENCE),
        ("no table", UNDEFINED_TABLE),
        ("table '", UNDEFINED_TABLE),
        ("no column", UNDEFINED_COLUMN),
        ("no field", UNDEFINED_COLUMN),
        ("several tables", AMBIGUOUS_COLUMN),
        ("no function", UNDEFINED_FUNCTION),
        ("no operator", UNDEFINED_FUNCTION),
        ("cannot be matched", DATATYPE_MISMATCH),
    ];
    known.into_iter().find(|it| says(cause, it.0)).map_or(SYNTAX_ERROR, |it| it.1)
}

/// An error of the product on this wire.
pub fn of_ours(cause: &Error) -> PgWireError {
    let state = match (cause.kind(), cause.code()) {
        (Kind::Budget, _) => CONFIGURATION_LIMIT_EXCEEDED,
        (Kind::Policy, "Q01") => FEATURE_NOT_SUPPORTED,
        (Kind::Policy, "Q02") if cause.to_string().contains(NO_SQL) => SYNTAX_ERROR,
        (Kind::Policy, "Q02") => unknown(cause),
        (Kind::Policy, "Q15") => STATEMENT_TOO_COMPLEX,
        (_, "F15") => INSUFFICIENT_RESOURCES,
        (Kind::Policy, _) => INSUFFICIENT_PRIVILEGE,
        (Kind::Input, _) => INVALID_PARAMETER_VALUE,
        (Kind::Fault | Kind::Check, _) => INTERNAL_ERROR,
    };
    if !cause.is_for_clients() {
        return error(
            state,
            format!("{}: the service cannot answer now; tell the operator this code", cause.code()),
        );
    }
    let parts = cause.to_json();
    let part = |name: &str| parts["error"][name].as_str().map(str::to_owned);
    let what = part("what").unwrap_or_default();
    let mut info = info("ERROR", state, format!("{}: {what}", cause.code()));
    let [place, allowed] = [("where", "where"), ("allowed", "allowed")]
        .map(|(name, label)| part(name).map(|it| format!("{label}: {it}")));
    let detail: Vec<String> = [part("place"), place, allowed].into_iter().flatten().collect();
    info.detail = Some(detail.join("\n")).filter(|it| !it.is_empty());
    info.hint = part("do");
    PgWireError::UserError(Box::new(info))
}

/// An error as other wires tell it, in the parts of [`Error::to_json`]; what is PostgreSQL's own has its state for a code.
pub fn parts(said: &ErrorInfo) -> Value {
    let is_code = |it: &str| {
        it.len() == 3
            && it.starts_with(|it: char| it.is_ascii_uppercase())
            && it.ends_with(|it: char| it.is_ascii_digit())
    };
    let ours = said.message.split_once(": ").filter(|it| is_code(it.0));
    let (code, what) = ours.unwrap_or((&said.code, &said.message));
    let detail = said.detail.as_deref().unwrap_or_default();
    let part = |label: &str| detail.lines().find_map(|it| it.strip_prefix(label));
    let is_place = |it: &&str| !it.starts_with("where: ") && !it.starts_with("allowed: ");
    let place = detail.lines().filter(is_place).collect::<Vec<_>>().join("\n");
    json!({ "code": code, "what": what, "place": Some(place).filter(|it| !it.is_empty()), "where": part("where: "),
            "allowed": part("allowed: "), "do": said.hint })
}

/// An error of the product as a notice, or whatever else it is.
pub fn with_severity(severity: &str, cause: &Error) -> ErrorInfo {
    let mut info = ErrorInfo::from(of_ours(cause));
    severity.clone_into(&mut info.severity);
    info
}

/// An error of the product that ends the connection.
pub fn last(cause: &Error) -> PgWireError {
    PgWireError::UserError(Box::new(with_severity("FATAL", cause)))
}

/// What a client sent and is not done.
pub fn of_statement(cause: &Wrong) -> PgWireError {
    match cause {
        Wrong::Syntax(what) => error(SYNTAX_ERROR, what.clone()),
        Wrong::Unsupported(what) => error(FEATURE_NOT_SUPPORTED, format!("not supported: {what}")),
    }
}

/// An error with this state.
pub fn error(state: &str, what: impl Into<String>) -> PgWireError {
    PgWireError::UserError(Box::new(info("ERROR", state, what)))
}

/// One that ends the connection.
pub fn fatal(state: &str, what: impl Into<String>) -> PgWireError {
    PgWireError::UserError(Box::new(info("FATAL", state, what)))
}

/// The fields of an error or a notice.
pub fn info(severity: &str, state: &str, what: impl Into<String>) -> ErrorInfo {
    ErrorInfo::new(severity.to_owned(), state.to_owned(), what.into())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn other_wires_tell_an_error_in_the_same_parts() {
        let cause = Error::policy("Q05", "too small: a group").excerpt("SELECT 1\n       ^");
        let cause = cause.at("visit").allowed("fifty").remedy("ask for more");
        let told = parts(&ErrorInfo::from(of_ours(&cause)));
        assert_eq!(told, cause.to_json()["error"]);
        let told = parts(&info("ERROR", "22012", "division by zero"));
        assert_eq!((&told["code"], &told["what"]), (&json!("22012"), &json!("division by zero")));
    }
}
