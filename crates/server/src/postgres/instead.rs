//! What the database is sent in place of a client's message.

use bytes::BytesMut;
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
    /// Whether a question has failed for which something may have been charged.
    pub has_failed: bool,
}
