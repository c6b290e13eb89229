//! One question of a statement after pricing, with its stored answer if the session finds one.

use std::sync::OnceLock;

use arrow::datatypes::SchemaRef;
use publication::Publication;

use super::price::{Priced, Readings};
use super::question::{Asked, Question};

/// A question of a statement.
pub struct Planned {
    pub asked: Asked,
    pub priced: Priced,
    /// The columns that its answer has in what is free.
    pub columns: SchemaRef,
    /// What was priced: the question with its conditions in their canonical form.
    pub canonical: Question,
    /// What is told beside its answer, whatever that is.
    pub about: Vec<String>,
    /// Its answer, when it was found to stand: it stands from then on.
    pub stands: OnceLock<(Publication, Readings)>,
}
