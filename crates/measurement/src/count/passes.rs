//! Runs all other stages over a range of people, here or on a worker.

pub(super) mod bound_and_count;
pub(super) mod consent;
pub(super) mod homes;
pub(super) mod placements;
pub(super) mod ranges;
pub(super) mod recall;
pub(super) mod settings;
pub(super) mod time_limit;
