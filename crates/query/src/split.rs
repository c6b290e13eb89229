//! Splits a text into statements, and a statement into questions, which are charged, and a free part.
//!
//! `plan` decides what a question is, and every question passes it. Where PostgreSQL computes the free part, `around`
//! first cuts the questions out of the text, so that PostgreSQL reads the characters that the client wrote.

mod around;
mod districts;
mod edges;
mod order;
mod plan;
mod statements;
mod text;

pub use around::{Around, Question};
pub(crate) use districts::with_districts;
#[doc(hidden)]
pub use order::with_hidden_last;
pub(crate) use plan::{slot, split};
pub use statements::{question_in, statements};
pub use text::{pieces, quoted, tokens};
