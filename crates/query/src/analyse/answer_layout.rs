//! The keys and grouping sets of a question's answer.

use std::collections::BTreeSet;
use std::sync::Arc;

use publication::dimension::Dimension;

use crate::analyse::expression::Tabulated;

/// How the value of a key follows from the bins of a cell.
#[derive(Clone, Debug)]
pub enum Key {
    Bin(Dimension),
    Computed(Arc<Tabulated>),
}

/// How the keys of an aggregate follow from the cells of a question.
#[derive(Clone, Debug)]
pub struct Layout {
    pub keys: Vec<Key>,
    /// Each grouping set: the positions of its keys, and the dimensions of its table.
    pub sets: Vec<(BTreeSet<usize>, Vec<Dimension>)>,
}
