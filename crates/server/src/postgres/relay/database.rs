//! Sends messages to the database of a relayed session: the client's, and the relay's own out of the client's sight.

use std::io;

use bytes::{Bytes, BytesMut};
use pgwire::error::{ErrorInfo, PgWireResult};
use pgwire::messages::PgWireBackendMessage;
use pgwire::tokio::server::MaybeTls;
use postgres_protocol::IsNull;
use postgres_protocol::message::frontend;
use tokio::io::{AsyncWriteExt, ReadHalf, WriteHalf};
use tokio::net::UnixStream;

use super::Relay;
use super::protocol::{Block, Hears, Mode, Sent};
use crate::guarded::{MESSAGE_MOST, SHORT};
use crate::limits::Held;
use crate::postgres::messages::{Messages, write};
use crate::postgres::wrong;

/// A name that PostgreSQL does not know. A statement that reads it fails as any other does, and so carries one of our errors.
pub const REFUSED: &str = "quorate refuses";

/// The name of the relay's own statement, and of its portal.
const OWN: &str = "state of quorate";

const SYNC: &[u8] = b"S\0\0\0\x04";
const FLUSH: &[u8] = b"H\0\0\0\x04";

/// Binds a statement without parameters to a portal of the same name, whose rows are texts.
pub fn bind(name: &str, into: &mut BytesMut) -> io::Result<()> {
    let none = |(), _: &mut BytesMut| Ok(IsNull::Yes);
    frontend::bind(name, name, [], [], none, [], into)
        .map_err(|_| io::ErrorKind::InvalidInput.into())
}

pub(super) fn cancellation() -> ErrorInfo {
    wrong::info("ERROR", wrong::QUERY_CANCELED, "canceling statement due to user request")
}

/// A client's message.
pub(super) struct Request {
    pub kind: u8,
    pub message: Bytes,
    /// Its share of the user's memory, if it is long.
    _held: Option<Held>,
}

/// The way from a client to its database.
pub struct Database<'relay> {
    pub(super) relay: &'relay Relay,
    client: Messages<ReadHalf<MaybeTls>>,
    socket: WriteHalf<UnixStream>,
    /// Whether the client's current message is of the simple protocol, and so waits for a `ReadyForQuery` of its own.
    pub(super) is_simple: bool,
    /// What goes with the next message that is sent.
    notices: BytesMut,
    refusal: Option<ErrorInfo>,
}

impl<'relay> Database<'relay> {
    pub(super) fn new(
        relay: &'relay Relay,
        client: Messages<ReadHalf<MaybeTls>>,
        socket: WriteHalf<UnixStream>,
    ) -> Self {
        Self { relay, client, socket, is_simple: false, notices: BytesMut::new(), refusal: None }
    }

    /// The client's next message.
    pub(super) async fn request(&mut self) -> PgWireResult<Request> {
        let (kind, length) = self.client.head().await?.ok_or_else(left)?;
        if length > MESSAGE_MOST {
            return Err(wrong::fatal(
                "54000",
                format!("a message has {length} bytes, but at most {MESSAGE_MOST} are allowed"),
            ));
        }
        let user = self.relay.asker.user.name.as_str();
        let held = (length > SHORT).then(|| self.relay.service.limits.keep(user, length));
        let held = held.transpose().map_err(|cause| wrong::last(&cause))?;
        Ok(Request { kind, message: self.client.whole().await?.ok_or_else(left)?, _held: held })
    }

    /// Sends whole messages. Nothing else writes to the database, so the protocol knows of every one.
    pub async fn send(&mut self, messages: &[u8], hears: Hears) -> io::Result<()> {
        let mut rest = messages;
        while let Some(&[kind, ref length @ ..]) = rest.first_chunk::<5>() {
            let sent = Sent {
                kind,
                hears,
                notices: std::mem::take(&mut self.notices),
                refusal: self.refusal.take(),
            };
            self.relay.asked().protocol.sent(sent);
            rest = usize::try_from(u32::from_be_bytes(*length))
                .ok()
                .and_then(|length| rest[1..].get(length..))
                .unwrap_or_default();
        }
        self.socket.write_all(messages).await
    }

    /// Tells the client something before the replies to the next message, unless that is skipped.
    pub fn notify(&mut self, notices: Vec<String>) {
        for notice in notices {
            write(
                &mut self.notices,
                &PgWireBackendMessage::NoticeResponse(
                    wrong::info("NOTICE", "00000", notice).into(),
                ),
            );
        }
    }

    /// The same for an error that only the relay has heard.
    pub fn report(&mut self, error: ErrorInfo) {
        write(&mut self.notices, &PgWireBackendMessage::ErrorResponse(error.into()));
    }

    /// A statement that fails with our error, if it is sent next.
    pub fn refusing(&mut self, cause: ErrorInfo) -> String {
        self.refusal = Some(cause);
        format!("SELECT \"{REFUSED}\"")
    }

    /// Answers the client's current message with our error.
    pub async fn refuse(&mut self, cause: ErrorInfo) -> io::Result<()> {
        let (sql, mut message) = (self.refusing(cause), BytesMut::new());
        if self.is_simple {
            frontend::query(&sql, &mut message)?;
        } else {
            frontend::parse(REFUSED, &sql, [], &mut message)?;
        }
        self.send(&message, Hears::All).await
    }

    fn mode(&self) -> Mode {
        self.relay.asked().protocol.mode
    }

    /// The transaction block, as far as the database has answered.
    pub fn block(&self) -> Block {
        self.relay.asked().protocol.block
    }

    /// Waits until the database has answered all that it was sent. False if it will skip the next message.
    pub async fn settle(&mut self) -> PgWireResult<bool> {
        while !self.relay.asked().protocol.is_settled() || self.mode() == Mode::CopyingIn {
            self.socket.write_all(FLUSH).await?;
            while !self.relay.asked().protocol.is_settled() {
                tokio::select! {
                    () = self.relay.settles.notified() => {}
                    () = self.client.left() => return Err(left().into()),
                }
            }
            self.copy_in().await?;
        }
        Ok(self.mode() != Mode::Skipping)
    }

    /// Passes on the rows of a `COPY` while it lasts.
    ///
    /// PostgreSQL ignores a `Sync` while it copies, but answers it once a row has failed. The relay would not know which
    /// happened. So it keeps each back, and sends those after the last rows if the copy fails by itself.
    async fn copy_in(&mut self) -> PgWireResult<()> {
        let mut syncs_after_rows: Option<usize> = None;
        while self.mode() == Mode::CopyingIn {
            let (kind, _) = tokio::select! {
                () = self.relay.settles.notified() => continue,
                head = self.client.head() => head?.ok_or_else(left)?,
            };
            if !matches!(kind, b'd' | b'c' | b'f' | b'S' | b'H') {
                let mut failure = BytesMut::new();
                frontend::copy_fail(
                    "another message came before the end of the rows",
                    &mut failure,
                )?;
                self.send(&failure, Hears::All).await?;
                break;
            }
            let request = self.request().await?;
            match kind {
                b'S' => syncs_after_rows = syncs_after_rows.map(|count| count + 1),
                b'H' => {}
                _ => {
                    syncs_after_rows = (kind == b'd').then_some(0);
                    self.send(&request.message, Hears::All).await?;
                }
            }
        }
        for _ in 0..syncs_after_rows.unwrap_or(0) {
            self.send(SYNC, Hears::All).await?;
        }
        Ok(())
    }

    /// Sends messages to a settled database and waits for their replies; returns their error, if they have one.
    async fn exchange(&mut self, messages: &[u8], hears: Hears) -> PgWireResult<Option<ErrorInfo>> {
        self.relay.asked().protocol.error = None;
        self.send(messages, hears).await?;
        self.settle().await?;
        Ok(self.relay.asked().protocol.error.take())
    }

    /// Runs a text of the simple protocol in a settled database; returns its error, if it has one.
    pub async fn query(&mut self, sql: &str, hears: Hears) -> PgWireResult<Option<ErrorInfo>> {
        let mut message = BytesMut::new();
        frontend::query(sql, &mut message)?;
        self.exchange(&message, hears).await
    }

    /// Ends an open series out of the client's sight, so that the database says which block it is in.
    pub async fn sync(&mut self) -> PgWireResult<()> {
        if self.relay.asked().protocol.is_series_open {
            self.exchange(SYNC, Hears::Errors).await?;
        }
        Ok(())
    }

    /// Sends extended messages of the relay's own to a settled database, ahead of the client's current message.
    ///
    /// False if they fail. The client has then heard the error as that of its message, which only needs [`Self::end`].
    pub async fn probe(&mut self, mut messages: BytesMut) -> PgWireResult<bool> {
        // They must neither open a transaction around a simple query, nor end that of the client's series.
        if self.is_simple && !self.relay.asked().protocol.is_series_open {
            messages.extend_from_slice(SYNC);
        }
        let has_failed = self.exchange(&messages, Hears::Errors).await?.is_some();
        if has_failed && self.is_simple {
            self.sync().await?;
        }
        Ok(!has_failed)
    }

    /// Runs a statement as a [`Self::probe`], after some others; returns its row unless one fails.
    pub async fn execute(
        &mut self,
        mut messages: BytesMut,
        sql: &str,
    ) -> PgWireResult<Option<Vec<Option<String>>>> {
        let close = |messages: &mut BytesMut| {
            frontend::close(b'P', OWN, messages).and_then(|()| frontend::close(b'S', OWN, messages))
        };
        // An earlier statement of ours that failed has left its names behind.
        close(&mut messages)?;
        frontend::parse(OWN, sql, [], &mut messages)?;
        bind(OWN, &mut messages)?;
        frontend::execute(OWN, 0, &mut messages)?;
        close(&mut messages)?;
        Ok(self
            .probe(messages)
            .await?
            .then(|| std::mem::take(&mut self.relay.asked().protocol.row)))
    }

    /// Ends the client's current message, whose results or error it has heard. An empty text discards the unnamed statement, as
    /// its own would have.
    pub async fn end(&mut self) -> io::Result<()> {
        if self.is_simple { self.send(b"Q\0\0\0\x05\0", Hears::End).await } else { Ok(()) }
    }

    /// Lets this server work on a question until its client cancels or leaves. PostgreSQL is idle meanwhile, and then takes a new turn.
    pub async fn answering<T>(
        &mut self,
        work: impl Future<Output = PgWireResult<T>>,
    ) -> io::Result<Result<T, ErrorInfo>> {
        if let Some(busy) = &mut self.relay.asked().busy {
            if busy.cancelled.is_some() {
                return Ok(Err(cancellation()));
            }
            (busy.asks, busy.counted) = (true, None);
            busy.turn.waits();
        }
        let outcome = tokio::select! {
            biased;
            outcome = work => outcome.map_err(ErrorInfo::from),
            () = self.relay.cancels.notified() => Err(cancellation()),
            () = self.client.left() => return Err(left()),
        };
        self.relay.goes_on().await;
        Ok(outcome)
    }
}

fn left() -> io::Error {
    io::ErrorKind::UnexpectedEof.into()
}
