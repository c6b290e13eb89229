//! Settings of a session.

use std::sync::Arc;

use arrow::array::{ArrayRef, RecordBatch, StringArray};
use datafusion::common::Result;
use datafusion::datasource::MemTable;

use super::SERVER_VERSION;

/// Whether questions are measured again, each as a new charge, even if a stored answer exists.
pub const FRESH: &str = "quorate.fresh";

/// Whether intervals are added to numbers without an explicit request.
pub const INTERVALS: &str = "quorate.intervals";

/// Whether the bounds of numbers about stays are their ranges, which include the method's error.
pub const RANGES: &str = "quorate.ranges";

/// Whether counts and sums are of the adult population, and not of customers.
pub const WEIGHTED: &str = "quorate.weighted";

/// The month of questions that name no day; the newest of the agreement if it is empty.
pub const PERIOD: &str = "quorate.period";

/// The requested accuracy; the policy's default if it is empty.
pub const WITHIN: &str = "quorate.within";

/// Parses a boolean as PostgreSQL spells it; `None` for anything else.
#[must_use]
pub fn flag(text: &str) -> Option<bool> {
    match text.trim().to_ascii_lowercase().as_str() {
        "on" | "true" | "yes" | "1" | "t" | "y" => Some(true),
        "off" | "false" | "no" | "0" | "f" | "n" => Some(false),
        _ => None,
    }
}

/// The settings that clients may set and read, with their defaults; any other is refused.
pub const SETTINGS: [(&str, &str); 32] = [
    ("application_name", ""),
    ("bytea_output", "hex"),
    ("client_encoding", "UTF8"),
    ("client_min_messages", "notice"),
    ("datestyle", "ISO, YMD"),
    ("default_transaction_isolation", "repeatable read"),
    ("default_transaction_read_only", "on"),
    ("extra_float_digits", "1"),
    ("idle_in_transaction_session_timeout", "0"),
    ("integer_datetimes", "on"),
    ("intervalstyle", "postgres"),
    ("lock_timeout", "0"),
    ("max_identifier_length", "63"),
    ("max_index_keys", "32"),
    (FRESH, "off"),
    (INTERVALS, "off"),
    ("quorate.purpose", ""),
    (RANGES, "off"),
    (WEIGHTED, "off"),
    (PERIOD, ""),
    (WITHIN, ""),
    ("row_security", "on"),
    ("search_path", ""),
    ("server_encoding", "UTF8"),
    ("session_authorization", ""),
    ("server_version", SERVER_VERSION),
    ("server_version_num", "160006"),
    ("standard_conforming_strings", "on"),
    ("statement_timeout", "0"),
    ("timezone", "UTC"),
    ("transaction_isolation", "repeatable read"),
    ("transaction_read_only", "on"),
];

/// The settings and their defaults, as a table.
///
/// # Errors
/// None known.
pub fn table() -> Result<MemTable> {
    let names: ArrayRef = Arc::new(StringArray::from_iter_values(SETTINGS.iter().map(|it| it.0)));
    let first: ArrayRef = Arc::new(StringArray::from_iter_values(SETTINGS.iter().map(|it| it.1)));
    let rows = RecordBatch::try_from_iter([("name", names), ("setting", first)])?;
    MemTable::try_new(rows.schema(), vec![vec![rows]])
}
