//! Turns the bytes of a file into rows of canonical columns, or into shapes, and counts what cannot be read.

pub(crate) mod by_header;
pub(crate) mod header;
pub(crate) mod infer;
pub(crate) mod rows;
pub mod shapes;
pub(crate) mod tally;
pub(crate) mod unlocated_cells;
pub(crate) mod unreadable_values;
