//! A table as the catalogue describes it.

use arrow::datatypes::SchemaRef;

/// The schema of released tables.
pub const RELEASED: &str = "released";

/// A table that a statement may name.
#[derive(Clone, Debug)]
pub struct Described {
    /// Its schema.
    pub schema: &'static str,
    /// Its name.
    pub name: String,
    /// Its description.
    pub summary: String,
    /// Its columns.
    pub columns: SchemaRef,
    /// The description of each column.
    pub comments: Vec<String>,
}
