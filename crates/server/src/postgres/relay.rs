//! Relays a session to its user's PostgreSQL: the client's messages are passed on, and the responses come back
//! unchanged.
//!
//! The relay inspects only the kind and length of messages, to know when a statement begins and ends. In a statement's
//! text it checks which products are named and, where questions are allowed, whether it is one (`questions.rs`). Before
//! each statement it checks the login and the agreement again, and adds what was published since. Source: PostgreSQL
//! 16, chapter 55.

mod cursors;
pub(super) mod database;
mod limits;
pub(super) mod opening;
mod plans;
mod replies;
pub(super) mod requests;

use std::collections::{BTreeSet, VecDeque};
use std::io;
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use bytes::BytesMut;
use pgwire::error::{ErrorInfo, PgWireError};
use pgwire::messages::PgWireBackendMessage;

use tokio::sync::{Notify, oneshot};

use super::instead::Instead;
use super::messages::write;
use super::wrong;
use crate::limits::Turn;
use crate::limits::process::{computed, end};
use crate::postmasters::Kept;
use crate::service::{Asker, Reader, Service};

/// 5 s: for a statement that was cancelled to end.
const ENDING: Duration = Duration::from_secs(5);

/// The user and the database of a relayed session.
pub struct Relay {
    service: &'static Service,
    asker: Asker,
    reader: Reader,
    /// No withdrawal among so many entries of the ledger concerns an open cursor.
    cursors_since: AtomicUsize,
    postmaster: Kept,
    /// The backend process of the session, and its cancel key.
    process: (i32, i32),
    asked: Mutex<Asked>,
    /// Wakes the task that writes to the client, to send a final message.
    ends: Notify,
    /// Wakes the task that waits for the answer to a cancelled question.
    cancels: Notify,
}

/// The requests in progress.
#[derive(Default)]
struct Asked {
    /// Complete series of messages that are not fully answered yet.
    whole: u32,
    /// Whether another has begun.
    begun: bool,
    /// Whether the newest is a text of the simple protocol.
    simple: bool,
    /// Whether a message has arrived, and waits for its turn.
    waits: bool,
    /// While there are any.
    busy: Option<Busy>,
    /// The notices to send to the client with its answer.
    notices: BytesMut,
    last: Option<PgWireError>,
    /// The replies that the database still owes, if some of them must be hidden from the client.
    replies: VecDeque<Reply>,
    /// The series that the client has completely sent, those that were completely answered, and the one that failed.
    sent: u64,
    done: u64,
    failed: Option<u64>,
    /// Those that are texts whose statements are executed one by one.
    texts: BTreeSet<u64>,
    /// Names that the database will reject, each with the error that the client gets instead.
    refused: Vec<(String, ErrorInfo)>,
    /// What went wrong, and whether rows are copied into a table.
    state: State,
    /// This server's own query to the database.
    own: Option<Own>,
}

/// The session's state, as the database's messages reveal it.
#[derive(Default)]
struct State {
    /// The client's transaction status from the database: `T`, or `E` when it has failed; anything else for none.
    transaction: u8,
    /// Whether a statement has succeeded since the database told that status.
    has_succeeded: bool,
    /// Whether anything failed since the last check.
    went_wrong: bool,
    /// Whether rows are copied into a table.
    copies: bool,
}

/// A statement of this server's own, whose answer is not for the client.
struct Own {
    /// Whether its answer has begun.
    begun: bool,
    /// Whether its series ends with it.
    is_alone: bool,
    /// The number of close messages that follow it.
    closes: u8,
    row: Vec<Option<String>>,
    told: Option<oneshot::Sender<Option<Vec<Option<String>>>>>,
}

/// The database's reply to a message.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Reply {
    /// A statement was parsed, or something was closed.
    Done { is_told: bool },
    /// A series was completely answered.
    End,
    /// One of this server's own statements was parsed.
    Own,
}

/// A statement that is being answered.
struct Busy {
    turn: Turn,
    since: Instant,
    /// When the database last sent something.
    spoke: Instant,
    /// When it last sent a row.
    last_row: Option<Instant>,
    checked: Instant,
    computed: Duration,
    /// Its processor time at the last check, and whether it was waiting then.
    looked: Duration,
    is_beside: bool,
    /// Whether it has given up its slot because it was waiting.
    waited: bool,
    /// Whether this server answers a question for it.
    asks: bool,
    /// Its place among the statements in progress, except while its question has one.
    counted: Option<Arc<()>>,
    cancelled: Option<Instant>,
}

impl Relay {
    fn asked(&self) -> MutexGuard<'_, Asked> {
        self.asked.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Records which replies to these messages the client is to receive.
    fn heeds(&self, instead: &mut Instead) {
        let mut asked = self.asked();
        let unheard = std::mem::take(&mut instead.unheard);
        asked.replies.extend((0..unheard).map(|_| Reply::Done { is_told: false }));
        for notice in std::mem::take(&mut instead.notices) {
            let notice = wrong::info("NOTICE", "00000", notice);
            write(&mut asked.notices, &PgWireBackendMessage::NoticeResponse(notice.into()));
        }
        asked.refused.append(&mut instead.refused);
    }

    /// If a question was answered here, waits until the database may compute with the answer: the question no longer
    /// holds a turn.
    async fn goes_on(&self) {
        if !self.asked().busy.as_ref().is_some_and(|it| it.asks) {
            return;
        }
        let turn = self.service.limits.worker(self.asker.user.name.as_str()).await;
        if let Some(busy) = &mut self.asked().busy {
            let now = Instant::now();
            (busy.turn, busy.since, busy.spoke) = (turn, now, now);
            (busy.asks, busy.is_beside) = (false, false);
            busy.counted = Some(self.service.limits.relayed());
        }
    }

    /// Whether the client's current series has failed: nothing is executed until it ends.
    fn has_failed(&self) -> bool {
        let asked = self.asked();
        asked.failed == Some(asked.sent)
    }

    /// Whether the client's transaction has failed, as far as the database has answered. Only a statement that ends
    /// the failure can succeed in it.
    fn is_in_failed_transaction(&self) -> bool {
        let state = &self.asked().state;
        state.transaction == b'E' && !state.has_succeeded
    }

    fn computed(&self) -> Duration {
        u32::try_from(self.process.0).ok().and_then(computed).unwrap_or_default()
    }

    /// Sends the client a final message as soon as it can receive one.
    async fn end(&self, last: PgWireError) -> io::Result<()> {
        self.asked().last = Some(last);
        self.ends.notify_one();
        tokio::time::sleep(ENDING).await;
        Ok(())
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        // Nobody needs a running computation any more; an idle session ends by itself.
        if self.asked().busy.is_some() {
            end(u32::try_from(self.process.0).unwrap_or_default());
        }
    }
}
