//! Relays a session to its user's PostgreSQL: the client's messages are passed on, and the responses come back
//! unchanged.
//!
//! The relay inspects only the kind and length of messages, to know when a statement begins and ends (`protocol.rs`).
//! In a statement's text it checks which products are named and, where questions are allowed, whether it is one (`questions.rs`). Before
//! each statement it checks the login and the agreement again, and adds what was published since. Source: PostgreSQL
//! 16, chapter 55.

mod cursors;
pub(super) mod database;
mod limits;
pub(super) mod opening;
mod plans;
pub(super) mod protocol;
mod replies;
pub(super) mod requests;

use std::io;
use std::sync::atomic::AtomicUsize;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use bytes::BytesMut;
use pgwire::error::PgWireError;
use tokio::sync::Notify;

use self::protocol::Protocol;
use crate::limits::Turn;
use crate::limits::process::{computed, end};
use crate::postmasters::StartedInstance;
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
    postmaster: StartedInstance,
    /// The backend process of the session, and its cancel key.
    process: (i32, i32),
    asked: Mutex<Asked>,
    /// Wakes the task that writes to the client, to send a final message or to notice that the session is idle.
    ends: Notify,
    /// Wakes the task that waits for the answer to a cancelled question.
    cancels: Notify,
    /// Wakes the task that waits for the database to answer all that it was sent.
    settles: Notify,
}

/// The requests in progress.
#[derive(Default)]
struct Asked {
    protocol: Protocol,
    /// Whether a client's message has arrived, and is not passed on yet.
    waits: bool,
    /// While there are any.
    busy: Option<Busy>,
    /// The notices to send to the client with the next reply.
    notices: BytesMut,
    last: Option<PgWireError>,
}

impl Asked {
    /// Gives up the turn once the client waits for nothing; whether it does not. A message that waits has counted on this turn.
    fn rests(&mut self) -> bool {
        let is_idle = self.protocol.is_idle() && !self.waits;
        self.busy.take_if(|_| is_idle);
        is_idle
    }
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
