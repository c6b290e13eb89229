//! What exactly is wrong with a statement, where one code covers several cases.
//!
//! The names follow PostgreSQL's condition names (PostgreSQL 16, appendix A). The server maps each to its SQLSTATE.

use serde::{Deserialize, Serialize};

/// Why a statement cannot be understood or computed, other than by its syntax.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Condition {
    /// There is no such table.
    UndefinedTable,
    /// There is no such column.
    UndefinedColumn,
    /// Several tables have the column.
    AmbiguousColumn,
    /// There is no such function or operator.
    UndefinedFunction,
    /// Two types do not match.
    DatatypeMismatch,
    /// A column is neither grouped nor aggregated.
    GroupingError,
    /// A position names no column.
    InvalidColumnReference,
    /// A number is divided by zero.
    DivisionByZero,
    /// A number does not fit its type.
    NumericValueOutOfRange,
    /// The logarithm of zero or of a negative number.
    InvalidArgumentForLog,
    /// The square root of a negative number.
    InvalidArgumentForPower,
    /// A value cannot be cast.
    InvalidTextRepresentation,
    /// A function refuses its argument.
    InvalidParameterValue,
}
