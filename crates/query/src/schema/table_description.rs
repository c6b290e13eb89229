//! A table as the catalogue describes it.

use arrow::datatypes::{FieldRef, SchemaRef};
use estimator::tidy::TidyTable;

/// The schema of released tables.
pub const RELEASED: &str = "released";

/// The schema of the estimates that are made from them.
#[doc(hidden)]
pub const ESTIMATES: &str = "estimates";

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

impl Described {
    /// The columns before its figures, which tell its rows apart.
    #[doc(hidden)]
    pub fn key_columns(&self) -> impl Iterator<Item = &FieldRef> {
        let tidy = TidyTable::named(&self.name).filter(|_| self.schema == ESTIMATES);
        let first_figure = tidy.map_or("people", |table| table.measure.name);
        self.columns.fields().iter().take_while(move |field| field.name() != first_figure)
    }
}
