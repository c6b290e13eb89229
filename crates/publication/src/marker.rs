//! The markers that a sheet prints in place of a label or a number.

/// The label of a dimension that a table does not have.
pub const ALL: &str = "all";
/// The label of the values of a dimension that a remainder combines.
pub const OTHER: &str = "other";
/// The marker in every measure of a hidden cell.
pub const HIDDEN: &str = "[c]";
