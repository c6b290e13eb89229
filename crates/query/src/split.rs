//! Splits a text into statements, and a statement into questions, which are charged, and a free part.
//!
//! `questions` decides what a question is, and every question passes it. Where PostgreSQL computes the free part, `around`
//! first cuts the questions out of the text, so that PostgreSQL reads the characters that the client wrote.

mod around;
mod interval_bounds;
mod order;
mod outer_days;
mod questions;
mod selects;
mod statements;
mod time_labels;

pub use crate::parse::tokens::{pieces, quoted, tokens};
pub use around::{Around, Question};
#[doc(hidden)]
pub use order::with_hidden_last;
pub(crate) use outer_days::with_outer_days;
pub(crate) use questions::{slot, split};
pub use statements::{question_in, statements};
#[doc(hidden)]
pub use time_labels::with_time_labels;
