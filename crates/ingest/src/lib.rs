//! Loads source files into the vault and removes their identifiers.
//!
//! The modules are the stages of a record, in order, and each imports only those above it. ARCHITECTURE.md follows one
//! record through them. A load begins at [`ingest`]. Mappings: docs/mapping.md.

mod record;

mod store;

mod mapping;

mod sources;

mod readers;

mod places;

mod web;

mod people;

mod checks;

mod seal;

mod removal;

mod reports;

mod load;

mod interface;

pub use interface::*;
