//! One question of a statement after pricing, with its stored answer if the session finds one.

use std::sync::OnceLock;

use publication::Publication;

use crate::analyse::question::{Asked, Question};
use crate::price::{Priced, Readings};

/// A question of a statement.
pub struct Planned {
    pub asked: Asked,
    pub priced: Priced,
    /// The position of the slot that its answer goes into.
    pub slot: usize,
    /// What was priced: the question with its conditions in their canonical form.
    pub canonical: Question,
    /// The notices that accompany its answer, whatever the answer is.
    pub about: Vec<String>,
    /// Whether no group is expected to be published at its default price.
    pub is_hopeless: bool,
    /// What a session recognises its repeats by.
    pub identity: Option<blake3::Hash>,
    /// Its stored answer, once found; it does not change afterwards.
    pub stands: OnceLock<(Publication, Readings)>,
}
