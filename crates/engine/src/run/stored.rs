//! Stored answers, and whether one serves a new question as it is, extended or topped up.

pub(super) mod answers;
pub(super) mod extension;
pub(super) mod reuse;
pub(super) mod top_up;
pub(super) mod wanted_rows;
