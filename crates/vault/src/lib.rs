//! An operator's data folder: its settings, its keys, and the encrypted rows of people.
//!
//! The crate `ingest` fills the vault, and only the crate `measurement` counts its rows.

#[doc(hidden)]
pub mod books;
pub mod clock;
pub mod instance;
pub mod keys;
pub mod requests;
mod vault;
pub mod workers;

pub use crate::vault::*;
