//! Maps each error to its SQLSTATE, HTTP status and gRPC status.
//!
//! All three protocols read this one table. Source: interfaces §7; PostgreSQL 16, appendix A.

use axum::http::StatusCode;
use error::{Code, Condition, Error, Kind};

/// How the three protocols report one class of errors.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Statuses {
    /// For PostgreSQL's protocol.
    pub sqlstate: &'static str,
    /// For HTTP.
    pub http: StatusCode,
    /// For Flight SQL.
    pub grpc: tonic::Code,
}

const fn row(sqlstate: &'static str, http: StatusCode, grpc: tonic::Code) -> Statuses {
    Statuses { sqlstate, http, grpc }
}

const UNSUPPORTED: Statuses =
    row(FEATURE_NOT_SUPPORTED, StatusCode::BAD_REQUEST, tonic::Code::Unimplemented);
const INVALID: Statuses =
    row(INVALID_PARAMETER_VALUE, StatusCode::BAD_REQUEST, tonic::Code::InvalidArgument);
const FORBIDDEN: Statuses =
    row(INSUFFICIENT_PRIVILEGE, StatusCode::FORBIDDEN, tonic::Code::PermissionDenied);
const BUDGET_SPENT: Statuses = row(
    CONFIGURATION_LIMIT_EXCEEDED,
    StatusCode::TOO_MANY_REQUESTS,
    tonic::Code::ResourceExhausted,
);
const TOO_LARGE: Statuses =
    row(INSUFFICIENT_RESOURCES, StatusCode::PAYLOAD_TOO_LARGE, tonic::Code::ResourceExhausted);
const UNAVAILABLE: Statuses =
    row(INSUFFICIENT_RESOURCES, StatusCode::SERVICE_UNAVAILABLE, tonic::Code::Unavailable);
const INTERNAL: Statuses =
    row(INTERNAL_ERROR, StatusCode::INTERNAL_SERVER_ERROR, tonic::Code::Internal);

/// The statuses of one of Quorate's errors.
pub fn of_error(cause: &Error) -> Statuses {
    match (cause.kind(), cause.code()) {
        (Kind::Budget, _) => BUDGET_SPENT,
        (Kind::Policy, Code::Q01) => UNSUPPORTED,
        (Kind::Policy, Code::Q02) => Statuses { sqlstate: of_q02(cause), ..INVALID },
        (Kind::Policy, Code::Q15) => Statuses { sqlstate: STATEMENT_TOO_COMPLEX, ..INVALID },
        (_, Code::F15) => TOO_LARGE,
        (_, Code::P17) => UNAVAILABLE,
        (Kind::Policy, _) => FORBIDDEN,
        (Kind::Input, _) => INVALID,
        (Kind::Fault | Kind::Check, _) => INTERNAL,
    }
}

/// The class of an error that a user's PostgreSQL reported. The error keeps its own SQLSTATE.
pub fn of_sqlstate(sqlstate: &str) -> Statuses {
    match sqlstate {
        FEATURE_NOT_SUPPORTED => UNSUPPORTED,
        INSUFFICIENT_PRIVILEGE => FORBIDDEN,
        CONFIGURATION_LIMIT_EXCEEDED => BUDGET_SPENT,
        QUERY_CANCELED | ENDED => TOO_LARGE,
        // Memory, disk and the like.
        other if other.starts_with("53") => TOO_LARGE,
        // Internal errors and connection exceptions.
        other if other.starts_with("XX") || other.starts_with("08") => INTERNAL,
        _ => INVALID,
    }
}

/// Refused by the policy or by a rule of questions.
const INSUFFICIENT_PRIVILEGE: &str = "42501";
/// The budget is spent.
pub const CONFIGURATION_LIMIT_EXCEEDED: &str = "53400";
/// It is recognised, but not supported here.
pub const FEATURE_NOT_SUPPORTED: &str = "0A000";
/// A resource limit is exceeded.
pub const INSUFFICIENT_RESOURCES: &str = "53000";
/// The text is not valid SQL.
pub const SYNTAX_ERROR: &str = "42601";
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
/// A setting or an argument is invalid.
pub const INVALID_PARAMETER_VALUE: &str = "22023";
/// The time for a statement is over, or somebody cancelled it.
pub const QUERY_CANCELED: &str = "57014";
/// The session is over.
const ENDED: &str = "57P01";
/// There is no such cursor.
pub const INVALID_CURSOR_NAME: &str = "34000";

/// The SQLSTATE of `Q02`; without a condition it is a syntax error.
const fn of_q02(cause: &Error) -> &'static str {
    match cause.condition() {
        Some(Condition::UndefinedTable) => UNDEFINED_TABLE,
        Some(Condition::UndefinedColumn) => UNDEFINED_COLUMN,
        Some(Condition::AmbiguousColumn) => AMBIGUOUS_COLUMN,
        Some(Condition::UndefinedFunction) => UNDEFINED_FUNCTION,
        Some(Condition::DatatypeMismatch) => DATATYPE_MISMATCH,
        Some(Condition::GroupingError) => GROUPING_ERROR,
        Some(Condition::InvalidColumnReference) => INVALID_COLUMN_REFERENCE,
        Some(Condition::DivisionByZero) => DIVISION_BY_ZERO,
        Some(Condition::NumericValueOutOfRange) => NUMERIC_VALUE_OUT_OF_RANGE,
        Some(Condition::InvalidArgumentForLog) => INVALID_ARGUMENT_FOR_LOG,
        Some(Condition::InvalidArgumentForPower) => INVALID_ARGUMENT_FOR_POWER,
        Some(Condition::InvalidTextRepresentation) => INVALID_TEXT_REPRESENTATION,
        Some(Condition::InvalidParameterValue) => INVALID_PARAMETER_VALUE,
        None => SYNTAX_ERROR,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_error_has_the_same_statuses_directly_and_through_postgresql() {
        for (cause, sqlstate, http, grpc) in [
            (Error::policy(Code::Q01, ""), "0A000", 400, tonic::Code::Unimplemented),
            (Error::policy(Code::Q02, ""), "42601", 400, tonic::Code::InvalidArgument),
            (
                Error::policy(Code::Q02, "").with_condition(Condition::UndefinedTable),
                "42P01",
                400,
                tonic::Code::InvalidArgument,
            ),
            (Error::policy(Code::Q15, ""), "54001", 400, tonic::Code::InvalidArgument),
            (Error::policy(Code::Q03, ""), "42501", 403, tonic::Code::PermissionDenied),
            (Error::input(Code::I68, ""), "22023", 400, tonic::Code::InvalidArgument),
            (Error::budget(Code::L06, ""), "53400", 429, tonic::Code::ResourceExhausted),
            (Error::fault(Code::F15, ""), "53000", 413, tonic::Code::ResourceExhausted),
            (Error::fault(Code::F03, ""), "XX000", 500, tonic::Code::Internal),
        ] {
            assert_eq!(of_error(&cause).sqlstate, sqlstate, "{cause}");
            for found in [of_error(&cause), of_sqlstate(sqlstate)] {
                assert_eq!((found.http.as_u16(), found.grpc), (http, grpc), "{cause}");
            }
        }
    }
}
