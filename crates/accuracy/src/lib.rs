//! Holds the estimator against worlds whose truth is known, and fits its error model to them. Manual: docs/estimates.md.
//!
//! `world` reads releases and their true cells. `score` judges ranges, `statements` judges findings, and `fit` chooses the
//! numbers of the errors. `by_measure` scores each measure, and the manual's `page` is generated from a `record`.
//! It is not shipped.

#![doc(hidden)]

pub mod by_measure;
pub mod fit;
pub mod page;
pub mod record;
pub mod score;
pub mod statements;
mod world;

pub use self::world::World;

/// Any failure, with a message for the developer.
pub type Result<T> = std::result::Result<T, Box<dyn std::error::Error>>;
