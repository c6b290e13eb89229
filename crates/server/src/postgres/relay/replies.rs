//! The database's side of a relay: which replies the client receives.

use std::io;
use std::time::Instant;

use bytes::{Bytes, BytesMut};
use pgwire::error::ErrorInfo;
use pgwire::messages::PgWireBackendMessage;
use pgwire::tokio::server::MaybeTls;
use tokio::io::{AsyncWriteExt, BufWriter, ReadHalf, WriteHalf};
use tokio::net::UnixStream;
use tokio::sync::watch;

use super::Relay;
use super::database::REFUSED;
use super::protocol::Delivery;
use crate::postgres::messages::{Messages, PIECE, in_time, of_disk, said, with_way, write};
use crate::postgres::wrong;
use crate::postmasters::Postmaster;

impl Relay {
    /// Relays the database's responses, and sends the final message if there is one.
    pub(super) async fn tell(
        &self,
        mut database: Messages<ReadHalf<UnixStream>>,
        mut client: BufWriter<WriteHalf<MaybeTls>>,
        mut stopping: watch::Receiver<bool>,
    ) -> io::Result<()> {
        let last = loop {
            while let Some((kind, length)) = database.known() {
                // Rows are passed on piece by piece, and so is a long error, which quotes the client's own text.
                let is_read = matches!(kind, b'E' | b'C' | b'Z') && length < PIECE
                    || self.asked().protocol.reads(kind);
                let reply = if is_read {
                    Some(database.whole().await?.ok_or(io::ErrorKind::UnexpectedEof)?)
                } else {
                    None
                };
                let Delivery { notices, is_hidden, refusal } = self.received(kind, reply.as_ref());
                if !notices.is_empty() {
                    in_time(client.write_all(&notices)).await?;
                }
                match reply {
                    None => database.pass(length, &mut client).await?,
                    Some(_) if is_hidden => {}
                    Some(error) if kind == b'E' => {
                        in_time(client.write_all(&reworded(&error, refusal))).await?;
                    }
                    Some(reply) => in_time(client.write_all(&reply)).await?,
                }
            }
            in_time(client.flush()).await?;
            let is_idle = self.is_idle();
            tokio::select! {
                read = database.read() => if read? == 0 {
                    if self.postmaster.get().is_some_and(Postmaster::lives) {
                        // It has said why.
                        break None;
                    }
                    let what = "your PostgreSQL instance has ended because a statement exceeded its limits; connect \
                                again";
                    break Some(wrong::fatal("57P01", what));
                },
                () = self.ends.notified() => {
                    let Some(last) = self.asked().last.take() else { continue };
                    break Some(last);
                }
                _ = stopping.wait_for(|it| *it), if is_idle => {
                    // A statement may have begun meanwhile.
                    if self.is_idle() {
                        break Some(wrong::fatal("57P01", "the server is stopping"));
                    }
                }
            }
        };
        if let Some(last) = last {
            let mut told = BytesMut::new();
            write(&mut told, &PgWireBackendMessage::ErrorResponse(ErrorInfo::from(last).into()));
            in_time(client.write_all(&told)).await?;
        }
        in_time(client.shutdown()).await
    }

    /// Whether the client waits for nothing.
    fn is_idle(&self) -> bool {
        let asked = self.asked();
        asked.busy.is_none() && !asked.waits
    }

    /// Counts the outcome of a client's statement.
    fn count(&self, kind: u8) {
        match kind {
            b'C' => {
                self.service.metrics.passed(true);
                self.service.count_use(&self.asker.user, access::UseKind::Statement);
            }
            b'E' => self.service.metrics.passed(false),
            _ => {}
        }
    }

    /// Records a reply for the protocol, the limits and the bill.
    fn received(&self, kind: u8, reply: Option<&Bytes>) -> Delivery {
        let mut asked = self.asked();
        let mut delivery = asked.protocol.received(kind, reply);
        delivery.notices.unsplit(std::mem::take(&mut asked.notices));
        if let Some(busy) = &mut asked.busy {
            busy.spoke = Instant::now();
            match kind {
                _ if delivery.is_hidden => {}
                b'D' | b'd' => busy.last_row = Some(busy.spoke),
                b'Z' => busy.cancelled = None,
                _ => {}
            }
        }
        if asked.protocol.is_settled() {
            asked.rests();
            self.settles.notify_one();
        }
        drop(asked);
        // Pools of connections send this between statements, and nobody is billed for it.
        if !(delivery.is_hidden || reply.is_some_and(|tag| tag.ends_with(b"DISCARD ALL\0"))) {
            self.count(kind);
        }
        delivery
    }
}

/// An error as the client gets it: a `refusal` takes the place of that about the unknown name which represents it.
fn reworded(error: &Bytes, refusal: Option<ErrorInfo>) -> Bytes {
    let Some(refusal) = refusal.filter(|_| said(error).message.contains(REFUSED)) else {
        return of_disk(error).unwrap_or_else(|| with_way(error));
    };
    let mut reworded = BytesMut::new();
    write(&mut reworded, &PgWireBackendMessage::ErrorResponse(refusal.into()));
    reworded.freeze()
}
