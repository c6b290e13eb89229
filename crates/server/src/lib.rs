//! The network interfaces: published pages, and statements over the PostgreSQL protocol, Arrow Flight SQL and HTTP.
//!
//! Each protocol only decodes requests and encodes answers; one module (`service`) decides the outcome of a statement
//! for all of them. The catalog that client programs read contains no table of people.

mod agreed;
mod basic;
mod body;
mod catalog;
pub mod flight;
mod guarded;
mod headers;
pub mod http;
mod limits;
mod listen;
mod literal;
mod metrics;
pub mod mirror;
mod numeric;
mod open_files;
mod pages;
pub mod postgres;
mod postmasters;
mod route;
mod service;
mod statuses;
pub mod supervisor;
mod time_texts;
mod web;
pub mod worker;
mod workers;

#[doc(hidden)]
pub use limits::Held;
pub use limits::places::Visitor;
pub use listen::{Port, Tls};
pub use open_files::allow as allow_files;
pub use pages::Pages;
pub use postmasters::Programs;
pub use service::rows::Answer as Answered;
pub use service::{Asker, Login, Refused, Service, pace};
pub use workers::Launch;

/// The name under which [`supervisor`] was released.
pub use supervisor as keeper;
