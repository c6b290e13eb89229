//! What others connect to: published pages, and statements over the PostgreSQL protocol, Arrow Flight SQL and HTTP.
//!
//! A wire says what it was asked and how to write the answer down; what a statement comes to is decided in one
//! place for all of them (`service`). The catalog that client programs read holds no table of people.

mod agreed;
mod basic;
mod body;
mod catalog;
pub mod flight;
mod guarded;
mod headers;
pub mod http;
pub mod keeper;
mod limits;
mod listen;
mod literal;
mod metrics;
pub mod mirror;
mod numeric;
mod open_files;
mod pages;
mod pieces;
pub mod postgres;
mod postmasters;
mod route;
mod service;
mod statuses;
mod web;
pub mod worker;
mod workers;

pub use listen::{Port, Tls};
pub use open_files::allow as allow_files;
pub use pages::Pages;
pub use postmasters::Programs;
pub use service::{Service, pace};
pub use workers::Launch;
