//! The markers that a sheet prints in place of a label or a number.

/// What stands for a dimension that a table does not have.
pub const ALL: &str = "all";
/// What stands for the values of a dimension that a remainder takes together.
pub const OTHER: &str = "other";
/// What stands in every measure of a hidden cell.
pub const HIDDEN: &str = "[c]";
