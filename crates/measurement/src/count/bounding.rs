//! Bounds each person's contribution, and adds it to the exact counters.

pub(super) mod bounded;
pub(super) mod counters;
pub(super) mod distinct_cells;
pub(crate) mod headcount;
pub(crate) mod learning;
pub(super) mod marginal;
pub(super) mod paged;
pub(super) mod tally;
