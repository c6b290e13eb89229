//! The crates of all releases. Generated; never edit it.

mod access;
mod allocator;
mod backup;
mod cluster;
mod engine;
mod error;
mod formats;
mod ingest;
mod lab;
mod ledger;
mod measurement;
mod pages;
mod planning;
mod portal;
mod privacy;
mod publication;
mod query;
mod reference;
mod register;
mod server;
mod simulator;
mod twin;
mod validation;
mod vault;
mod witness;
