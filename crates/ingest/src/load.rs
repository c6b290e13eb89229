//! Runs the other stages for one batch, from `batch.rs` through `attempt.rs` to `steps.rs`, and for its later corrections.

pub(crate) mod attempt;
pub(crate) mod batch;
pub(crate) mod corrected_days;
pub(crate) mod file_choice;
pub(crate) mod list_versions;
pub(crate) mod permissions;
pub(crate) mod reread;
pub mod site_updates;
pub(crate) mod steps;
