//! Formats errors for PostgreSQL clients: SQLSTATE, message, detail and hint.
//!
//! `statuses.rs` chooses the SQLSTATE. Source: interfaces §7.

use error::Error;
use pgwire::error::{ErrorInfo, PgWireError};
use serde_json::{Value, json};

use crate::statuses::{self, SYNTAX_ERROR};
pub use crate::statuses::{
    CONFIGURATION_LIMIT_EXCEEDED, FEATURE_NOT_SUPPORTED, INSUFFICIENT_RESOURCES,
    INVALID_CURSOR_NAME, INVALID_PARAMETER_VALUE, QUERY_CANCELED, UNDEFINED_TABLE,
};

/// Why a text is not an acceptable statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Wrong {
    /// It is not valid SQL.
    Syntax(String),
    /// It is recognised, but not supported here.
    Unsupported(String),
}

/// The parts of an error that are lines of its detail, each after its name.
const LABELS: [&str; 3] = ["where", "allowed", "reason"];

/// An error of the product on this wire.
pub fn of_ours(cause: &Error) -> PgWireError {
    let state = statuses::of_error(cause).sqlstate;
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
    let labelled =
        LABELS.into_iter().filter_map(|label| Some(format!("{label}: {}", part(label)?)));
    let detail: Vec<String> = part("place").into_iter().chain(labelled).collect();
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
    let part = |label| detail.lines().find_map(|line| after_label(line, label));
    let is_place = |line: &&str| LABELS.iter().all(|label| after_label(line, label).is_none());
    let place = detail.lines().filter(is_place).collect::<Vec<_>>().join("\n");
    let mut parts = json!({ "code": code, "what": what, "place": Some(place).filter(|it| !it.is_empty()),
        "where": part("where"), "allowed": part("allowed"), "do": said.hint });
    if let Some(reason) = part("reason") {
        parts["reason"] = reason.into();
    }
    parts
}

fn after_label<'line>(line: &'line str, label: &str) -> Option<&'line str> {
    line.strip_prefix(label)?.strip_prefix(": ")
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
        let cause =
            Error::policy(::error::Code::Q05, "too small: a group").excerpt("SELECT 1\n       ^");
        let cause = cause.at("visit").allowed("fifty").remedy("ask for more");
        let told = parts(&ErrorInfo::from(of_ours(&cause)));
        assert_eq!(told, cause.to_json()["error"]);
        let cause = cause.with_reason(::error::Reason::GroupsTooSmall);
        let said = ErrorInfo::from(of_ours(&cause));
        assert!(said.detail.as_ref().unwrap().ends_with("\nreason: groups_too_small"));
        assert_eq!(parts(&said), cause.to_json()["error"]);
        let told = parts(&info("ERROR", "22012", "division by zero"));
        assert_eq!((&told["code"], &told["what"]), (&json!("22012"), &json!("division by zero")));
    }
}
