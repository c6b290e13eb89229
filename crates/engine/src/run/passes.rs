//! Passes over the vault, on this machine or on the workers.

pub(super) mod compare;
pub(super) mod counting;
pub(super) mod incident;
