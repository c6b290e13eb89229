//! What the database is sent in place of a client's message.

use bytes::{Bytes, BytesMut};
use pgwire::error::ErrorInfo;

use crate::limits::Held;

/// The prefix of a name that represents one of our errors.
pub const REFUSED: &str = "quorate refuses ";

/// What is sent to PostgreSQL in place of a message.
#[derive(Default)]
pub struct Instead {
    /// Its messages.
    pub messages: BytesMut,
    /// How many of their parse and close acknowledgements are hidden from the client.
    pub unheard: usize,
    /// The notices for the client.
    pub notices: Vec<String>,
    /// Names in them that PostgreSQL rejects, each with the error that the client gets instead.
    pub refused: Vec<(String, ErrorInfo)>,
    /// Whether the client has already received an error for its text.
    pub is_over: bool,
    /// Their memory, until they are sent.
    pub held: Vec<Held>,
    /// Whether a question has failed for another cause than its SQL; something may have been charged.
    pub has_failed: bool,
}

/// A Query or Parse message with another text, if `rewrite` gives one; any other message as it is.
pub fn rewritten(kind: u8, message: Bytes, rewrite: impl FnOnce(&str) -> Option<String>) -> Bytes {
    /// The kind and the length come first.
    const HEAD: usize = 5;
    let end_of_text =
        |from: usize| Some(from + message.get(from..)?.iter().position(|it| *it == 0)?);
    let other = || {
        let start = match kind {
            b'Q' => HEAD,
            // The name of the statement comes before its text.
            b'P' => end_of_text(HEAD)? + 1,
            _ => return None,
        };
        let end = end_of_text(start)?;
        let text = rewrite(std::str::from_utf8(&message[start..end]).ok()?)?;
        let body = [&message[HEAD..start], text.as_bytes(), &message[end..]].concat();
        let length = u32::try_from(body.len() + size_of::<u32>()).ok()?.to_be_bytes();
        Some([&[kind][..], &length, &body].concat().into())
    };
    other().unwrap_or(message)
}
