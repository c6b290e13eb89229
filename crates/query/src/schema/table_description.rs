//! A table as the catalogue describes it.

use arrow::datatypes::{FieldRef, SchemaRef};
use estimator::tidy::TidyTable;
pub use estimator::tidy::{ESTIMATES, FIGURES};

use super::figure_lists::FigureList;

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

impl Described {
    /// The columns before its figures, which tell its rows apart.
    #[doc(hidden)]
    pub fn key_columns(&self) -> impl Iterator<Item = &FieldRef> {
        let first_figure = match TidyTable::named(self.schema, &self.name) {
            Some(table) => table.measure.name,
            None if self.schema == FIGURES => FigureList::first_fact(&self.name),
            None => "people",
        };
        self.columns.fields().iter().take_while(move |field| field.name() != first_figure)
    }
}
