//! Opens the session that is relayed.

use std::io;
use std::path::Path;

use bytes::{Buf, BytesMut};
use pgwire::error::PgWireError;
use postgres_protocol::message::frontend;
use tokio::io::AsyncWriteExt;
use tokio::net::UnixStream;

use crate::postgres::messages::{Messages, said};

/// An open session: its start-up messages for the client, and the stream to it.
pub struct Begun {
    pub(super) stream: UnixStream,
    pub(super) settings: BytesMut,
    pub(super) process: (i32, i32),
}

/// Opens a session with the client's start-up parameters.
///
/// # Errors
/// An I/O error, which includes the database's message if it refuses.
pub async fn begin<'client>(
    socket: &Path,
    given: impl Iterator<Item = (&'client str, &'client str)>,
) -> std::result::Result<Begun, PgWireError> {
    let mut stream = UnixStream::connect(socket).await?;
    let mut startup = BytesMut::new();
    frontend::startup_message(given, &mut startup)?;
    stream.write_all(&startup).await?;
    let mut messages = Messages::new(stream, BytesMut::new());
    let (mut settings, mut process) = (BytesMut::new(), (0, 0));
    loop {
        let message = messages.whole().await?;
        let message = message.ok_or_else(|| io::Error::from(io::ErrorKind::UnexpectedEof))?;
        match message.first() {
            Some(b'S') => settings.extend_from_slice(&message),
            Some(b'K') if message.len() >= 13 => {
                let mut numbers = message.slice(5..);
                process = (numbers.get_i32(), numbers.get_i32());
            }
            Some(b'E') => return Err(PgWireError::UserError(Box::new(said(&message)))),
            Some(b'Z') => return Ok(Begun { stream: messages.from, settings, process }),
            _ => {}
        }
    }
}
