//! The only way out of the vault: bounded counts, noise, suppression, and the resulting table.
//!
//! Counting and releasing share a crate, so that nothing outside it can open a [`count::Sealed`].

pub mod count;
pub mod release;
pub mod tabulate;
