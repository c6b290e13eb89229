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

use super::{Relay, Reply};
use crate::postgres::messages::{Messages, PIECE, in_time, of_disk, values, with_way, write};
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
                // Pools of connections send this between statements, and nobody is billed for it.
                let is_reset = database.is_next(b"C\0\0\0\x10DISCARD ALL\0");
                if !is_reset {
                    self.spoke(kind);
                }
                if let Some(own) = self.is_own(kind) {
                    let Some(said) = database.whole().await? else { break };
                    self.hears_own(own, &said);
                    continue;
                }
                if !is_reset {
                    self.count(kind);
                }
                let notices = std::mem::take(&mut self.asked().notices);
                in_time(client.write_all(&notices)).await?;
                match kind {
                    // A long one is the client's own text.
                    b'E' if length < PIECE => {
                        let Some(said) = database.whole().await? else { break };
                        let said = self
                            .refused(&said)
                            .or_else(|| of_disk(&said))
                            .unwrap_or_else(|| with_way(&said));
                        in_time(client.write_all(&said)).await?;
                    }
                    b'Z' => {
                        let Some(said) = database.whole().await? else { break };
                        in_time(client.write_all(&said)).await?;
                        self.answered(said.last().copied().unwrap_or(b'I'));
                    }
                    b'1' | b'3' if !self.is_told() => drop(database.whole().await?),
                    b'2' | b'n' if self.is_of_text() => drop(database.whole().await?),
                    _ => database.pass(length, &mut client).await?,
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
                    let Some(last) = self.asked().last.take() else { return Ok(()) };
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

    /// Records what a message of the database reveals of the session's state.
    fn spoke(&self, kind: u8) {
        let mut asked = self.asked();
        asked.state.has_succeeded = kind == b'C' || asked.state.has_succeeded && kind != b'Z';
        asked.state.copies =
            kind == b'G' || asked.state.copies && !matches!(kind, b'E' | b'C' | b'Z');
        if kind == b'E' {
            asked.state.went_wrong = true;
            asked.failed = Some(asked.done);
        }
        if let Some(busy) = &mut asked.busy {
            busy.spoke = Instant::now();
            if matches!(kind, b'D' | b'd') {
                busy.last_row = Some(busy.spoke);
            }
        }
    }

    /// The part of this server's own statement that a message answers, if any.
    fn is_own(&self, kind: u8) -> Option<u8> {
        let mut asked = self.asked();
        let asked = &mut *asked;
        let own = asked.own.as_mut()?;
        if !own.begun && kind == b'1' && asked.replies.front() == Some(&Reply::Own) {
            asked.replies.pop_front();
            own.begun = true;
            return Some(kind);
        }
        // It belongs to an earlier series.
        if kind == b'E' && !own.begun && asked.done < asked.sent {
            return None;
        }
        if kind == b'E' {
            // An error before the statement, or of the probe, goes to the client.
            asked.replies.retain(|it| *it != Reply::Own);
            drop(asked.own.take().and_then(|it| it.told).map(|it| it.send(None)));
            return None;
        }
        (own.begun && !matches!(kind, b'N' | b'S' | b'A')).then_some(kind)
    }

    /// Takes the answer of this server's own statement.
    fn hears_own(&self, kind: u8, said: &Bytes) {
        let mut asked = self.asked();
        let Some(own) = &mut asked.own else { return };
        match kind {
            b'D' if own.row.is_empty() => own.row = values(said),
            b'3' => own.closes = own.closes.saturating_sub(1),
            _ => {}
        }
        if own.closes == 0 && (kind == b'Z' || !own.is_alone) {
            let row = std::mem::take(&mut own.row);
            drop(asked.own.take().and_then(|it| it.told).map(|it| it.send(Some(row))));
        }
    }

    /// Whether the client is to receive a parse or close acknowledgement: it may not have sent the request.
    fn is_told(&self) -> bool {
        let mut asked = self.asked();
        match asked.replies.front() {
            Some(Reply::Done { is_told }) => {
                let is_told = *is_told;
                asked.replies.pop_front();
                is_told
            }
            _ => true,
        }
    }

    /// Whether the database answers a text whose statements are executed one by one.
    fn is_of_text(&self) -> bool {
        let asked = self.asked();
        asked.texts.contains(&asked.done)
    }

    /// Our error in place of the database's error about the unknown name that represents it.
    fn refused(&self, said: &Bytes) -> Option<Bytes> {
        let mut asked = self.asked();
        let text = String::from_utf8_lossy(said);
        let at = asked.refused.iter().position(|it| text.contains(&format!("\"{}\"", it.0)))?;
        let (_, cause) = asked.refused.swap_remove(at);
        let mut told = BytesMut::new();
        write(&mut told, &PgWireBackendMessage::ErrorResponse(cause.into()));
        Some(told.freeze())
    }

    /// Records that a series was completely answered, and its transaction status.
    fn answered(&self, transaction: u8) {
        let mut asked = self.asked();
        asked.state.transaction = transaction;
        let own = asked.done;
        asked.texts.remove(&own);
        asked.done = asked.done.saturating_add(1).min(asked.sent);
        asked.failed = None;
        // Messages that were skipped after an error get no reply.
        while asked.replies.pop_front().is_some_and(|it| it != Reply::End) {}
        if asked.replies.is_empty() {
            asked.refused.clear();
        }
        asked.whole = asked.whole.saturating_sub(1);
        // A message that waits has counted on this turn, and on the limits that come with it.
        if asked.whole == 0 && !asked.begun && !asked.waits {
            asked.busy = None;
        } else if let Some(busy) = &mut asked.busy {
            busy.cancelled = None;
        }
    }
}
