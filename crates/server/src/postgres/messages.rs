//! Messages of PostgreSQL's protocol as bytes: their frames, and the few that are read or changed.

use std::io;

use bytes::{Buf, BufMut, Bytes, BytesMut};
use error::{Code, Error};
use pgwire::error::ErrorInfo;
use pgwire::messages::PgWireBackendMessage;
use postgres_protocol::message::backend;
use query::view;
use tokio::io::{AsyncRead, AsyncReadExt, AsyncWrite, AsyncWriteExt};
use tokio_postgres::fallible_iterator::FallibleIterator;

use super::wrong::{self, UNDEFINED_TABLE};
use crate::guarded::{SHORT, STALLED};

/// 64 kB: what is read at a time.
pub(super) const PIECE: usize = 64_000;

/// What the database says in an error or a notice.
pub fn said(message: &Bytes) -> ErrorInfo {
    let mut info = wrong::info("FATAL", "08006", "the database sent an error that cannot be read");
    let message = backend::Message::parse(&mut BytesMut::from(&message[..]));
    let mut fields = match &message {
        Ok(Some(backend::Message::ErrorResponse(said))) => said.fields(),
        Ok(Some(backend::Message::NoticeResponse(said))) => said.fields(),
        _ => return info,
    };
    while let Ok(Some(field)) = fields.next() {
        let value = String::from_utf8_lossy(field.value_bytes()).into_owned();
        match field.type_() {
            b'C' => info.code = value,
            b'M' => info.message = value,
            b'D' => info.detail = Some(value),
            b'H' => info.hint = Some(value),
            b'S' => info.severity = value,
            _ => {}
        }
    }
    info
}

/// The SQL in a client's `Query` or `Parse`; `None` for any other message.
pub fn statement_text(kind: u8, message: &Bytes) -> Option<&[u8]> {
    // Its kind and its length come first, and then the name of a prepared statement.
    let mut texts = message.get(5..)?.split(|byte| *byte == 0);
    texts.nth(usize::from(kind == b'P')).filter(|_| matches!(kind, b'Q' | b'P'))
}

/// The values of a row, as texts.
pub(super) fn values(row: &Bytes) -> Vec<Option<String>> {
    let mut rest = row.slice(5.min(row.len())..);
    let count = if rest.len() < 2 { 0 } else { rest.get_u16() };
    let mut values = Vec::new();
    for _ in 0..count {
        let length = if rest.len() < 4 { -1 } else { rest.get_i32() };
        let length = usize::try_from(length).ok().filter(|it| *it <= rest.len());
        values.push(length.map(|it| String::from_utf8_lossy(&rest.split_to(it)).into_owned()));
    }
    values
}

/// Our error for too many temporary files: the database's own has the state that means a spent budget here.
pub(super) fn of_disk(said: &Bytes) -> Option<Bytes> {
    (self::said(said).code == wrong::CONFIGURATION_LIMIT_EXCEEDED).then(|| {
        let cause = Error::fault(Code::F15, "the statement needed too much disk space")
            .allowed("1 GB of temporary files")
            .remedy("sort or join fewer rows");
        let (cause, mut told) = (wrong::with_severity("ERROR", &cause), BytesMut::new());
        write(&mut told, &PgWireBackendMessage::ErrorResponse(cause.into()));
        told.freeze()
    })
}

/// An error of the database; if it concerns a view of people, with a hint on where to find those views.
pub(super) fn with_way(said: &Bytes) -> Bytes {
    let error = self::said(said);
    let is_view = |it: &&view::ViewSpec| error.message.contains(&format!("\"{}\"", it.name));
    let Some(view) =
        view::ALL.iter().copied().find(is_view).filter(|_| error.code == UNDEFINED_TABLE)
    else {
        return said.clone();
    };
    let hint = format!(
        "`{}` is a view of people: connect to dbname=protected to ask questions",
        view.name
    );
    let mut told = BytesMut::from(said.get(..said.len() - 1).unwrap_or_default());
    told.put_u8(b'H');
    told.put_slice(hint.as_bytes());
    told.put_slice(&[0, 0]);
    let length = u32::try_from(told.len() - 1).unwrap_or(u32::MAX);
    told[1..5].copy_from_slice(&length.to_be_bytes());
    told.freeze()
}

pub(super) fn write(into: &mut BytesMut, message: &PgWireBackendMessage) {
    // Messages of ours are short.
    drop(message.encode(into));
}

/// Ends a write to a client that reads nothing for a minute.
pub(super) async fn in_time(written: impl Future<Output = io::Result<()>>) -> io::Result<()> {
    tokio::time::timeout(STALLED, written).await?
}

/// The messages of a stream, each prefixed with its kind and length.
pub struct Messages<S> {
    /// The stream.
    pub from: S,
    read: BytesMut,
}

impl<S: AsyncRead + Unpin> Messages<S> {
    /// The messages of a stream, part of which may have been read already.
    pub const fn new(from: S, read: BytesMut) -> Self {
        Self { from, read }
    }

    /// The kind and the whole length of the next message, if they are read already.
    pub(super) fn known(&self) -> Option<(u8, usize)> {
        let kind = *self.read.first()?;
        let length = self.read.get(1..5)?.try_into().map(u32::from_be_bytes).ok()?;
        Some((kind, usize::try_from(length).ok()?.max(4).saturating_add(1)))
    }

    /// Reads more; nothing at the end.
    pub(super) async fn read(&mut self) -> io::Result<usize> {
        self.read.reserve(PIECE);
        self.from.read_buf(&mut self.read).await
    }

    /// The kind and the whole length of the next message; none at the end.
    pub(super) async fn head(&mut self) -> io::Result<Option<(u8, usize)>> {
        loop {
            if let Some(head) = self.known() {
                return Ok(Some(head));
            }
            if self.read().await? == 0 {
                return Ok(None);
            }
        }
    }

    /// Completes when the sender has left; reads little meanwhile.
    pub(super) async fn left(&mut self) {
        while self.read.len() < SHORT {
            if !matches!(self.read().await, Ok(1..)) {
                return;
            }
        }
        std::future::pending::<()>().await;
    }

    /// The next message; none at the end.
    pub async fn whole(&mut self) -> io::Result<Option<Bytes>> {
        let Some((_, length)) = self.head().await? else { return Ok(None) };
        while self.read.len() < length {
            if self.read().await? == 0 {
                return Ok(None);
            }
        }
        Ok(Some(self.read.split_to(length).freeze()))
    }

    /// Passes on so many bytes, piece by piece.
    pub(super) async fn pass(
        &mut self,
        mut length: usize,
        to: &mut (impl AsyncWrite + Unpin),
    ) -> io::Result<()> {
        loop {
            let piece = self.read.split_to(length.min(self.read.len()));
            in_time(to.write_all(&piece)).await?;
            length -= piece.len();
            if length == 0 {
                return Ok(());
            }
            if self.read().await? == 0 {
                return Err(io::ErrorKind::UnexpectedEof.into());
            }
        }
    }
}
