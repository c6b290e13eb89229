//! The markers that a sheet prints in place of a label or a number.

/// The label of a dimension that a table does not have.
pub const ALL: &str = "all";
/// The label of the values of a dimension that a remainder combines.
pub const OTHER: &str = "other";
/// The label of the people who have any value of a dimension, in a table that has the single values too.
pub const ANY: &str = "any";
/// The marker in every measure of a hidden cell.
pub const HIDDEN: &str = "[c]";
