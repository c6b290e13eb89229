//! Turns a SQL statement into a free part and paid questions, or refuses it.
//!
//! statement → (unoptimised) plan → split → price → stored answer, or charge, count, draw → free part.
//! One function decides for every caller ([`QuerySession::decide_parsed`]). Its result depends only on the statement,
//! the schema, the policy and the ledger. Questions and products both become a `PrivatePlan`; there is no other way to a release.
//! Source: privacy model §8, §9.
//!
//! The modules are the stages of a statement, in order, and each imports only those above it. ARCHITECTURE.md follows one
//! statement through them.

mod schema;

mod postgres;

mod refusal;

mod parse;

mod released;

mod plan;

mod analyse;

pub mod split;

mod price;

mod answer;

mod session;

#[doc(hidden)]
pub mod event;

mod interface;

#[cfg(test)]
mod tests;

// Makes `crate::error` refer to the error crate in every module.
use ::error;

pub use interface::*;
