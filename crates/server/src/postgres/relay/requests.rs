//! The client's side of a relay: each message waits for its turn, and a question is answered here.

use std::io;
use std::sync::{Arc, Mutex};
use std::time::Instant;

use bytes::{Bytes, BytesMut};
use error::{Code, Error, Result};
use pgwire::api::ConnectionHandle;
use pgwire::error::{ErrorInfo, PgWireError, PgWireResult};
use pgwire::tokio::server::MaybeTls;
use query::Released;

use tokio::io::{AsyncWriteExt, BufWriter, split};
use tokio::sync::{Notify, watch};

use super::database::{Database, cancellation};
use super::opening::Begun;
use super::plans::Plans;
use super::protocol::Hears;
use super::{Busy, Relay, cursors};
use crate::limits::process::yields;
use crate::postgres::instead::rewritten;
use crate::postgres::messages::{Messages, PIECE, in_time, statement_text};
use crate::postgres::questions::Questions;
use crate::postgres::rewrites::for_postgres;
use crate::postgres::wrong;
use crate::postmasters::StartedInstance;
use crate::service::{Asker, Service};

impl Relay {
    /// Relays everything until the client leaves or causes a fatal error, or the server stops.
    pub async fn run(
        (service, asker, questions): Who,
        (postmaster, begun): (StartedInstance, Begun),
        (client, read): (MaybeTls, BytesMut),
        cancels: &ConnectionHandle,
        (stopping, leaving): (watch::Receiver<bool>, impl Future<Output = ()>),
    ) {
        let Begun { stream, settings, process } = begun;
        yields(u32::try_from(process.0).unwrap_or_default());
        let relay = Self {
            service,
            reader: service.reader(&asker),
            cursors_since: service.ledger_entries().into(),
            asker,
            postmaster,
            process,
            asked: Mutex::default(),
            ends: Notify::new(),
            cancels: Notify::new(),
            settles: Notify::new(),
        };
        let (from_client, to_client) = split(client);
        let (from_database, to_database) = split(stream);
        let mut client = BufWriter::with_capacity(PIECE, to_client);
        if in_time(client.write_all(&settings)).await.is_err() {
            return;
        }
        tokio::select! {
            // A client that has left needs nothing more.
            _ = relay.say(Database::new(&relay, Messages::new(from_client, read), to_database), questions) => {}
            _ = relay.tell(Messages::new(from_database, BytesMut::new()), client, stopping) => {}
            () = relay.watch(cancels) => {}
            () = leaving => {}
        }
    }

    /// Relays the client's messages.
    async fn say(
        &self,
        mut database: Database<'_>,
        questions: Option<Questions>,
    ) -> io::Result<()> {
        let mut conversation = Conversation { questions, ..Conversation::default() };
        loop {
            match self.pass_on_next(&mut database, &mut conversation).await {
                Ok(()) => {}
                // A client that has left gets no message.
                Err(PgWireError::IoError(cause)) => return Err(cause),
                Err(cause) => return self.end(cause).await,
            }
            let mut asked = self.asked();
            asked.waits = false;
            if asked.rests() {
                self.ends.notify_one();
            }
        }
    }

    /// Passes on one message, or what stands for it. An error ends the session.
    async fn pass_on_next(
        &self,
        database: &mut Database<'_>,
        conversation: &mut Conversation,
    ) -> PgWireResult<()> {
        let request = database.request().await?;
        let (kind, message) = (request.kind, &request.message);
        match kind {
            b'X' => {
                // What came before it is still answered; then the database hangs up.
                database.send(message, Hears::All).await?;
                return std::future::pending().await;
            }
            // The rest of a copy that has failed.
            b'd' | b'c' | b'f' => return Ok(()),
            _ => {}
        }
        let text = statement_text(kind, message).unwrap_or_default();
        // PostgreSQL takes minutes to parse nested comments, and cannot be cancelled meanwhile.
        if text.windows(2).filter(|letters| *letters == b"/*").count() > REMARKS {
            return Err(wrong::fatal(
                "54001",
                format!("the query has more than {REMARKS} comments"),
            ));
        }
        (self.asked().waits, database.is_simple) = (true, matches!(kind, b'Q' | b'F'));
        // A `Bind` right after a `Parse` belongs to the same statement.
        let previous_kind = std::mem::replace(&mut conversation.previous_kind, kind);
        let is_new_statement =
            matches!(kind, b'Q' | b'P' | b'F') || kind == b'B' && previous_kind != b'P';
        let entries = is_new_statement.then(|| self.service.ledger_entries());
        let (released, failure) = self
            .begins(kind, message, is_new_statement)
            .await
            .map_err(|cause| wrong::last(&cause))?;
        if let Some(cause) = failure.filter(|_| matches!(kind, b'Q' | b'P' | b'B' | b'D' | b'E')) {
            return Ok(database.refuse(cause).await?);
        }
        if let Some(entries) = entries {
            if !(cursors::close_withdrawn(database, entries).await?
                && conversation.plans.renew(database, kind, message).await?)
            {
                return Ok(database.end().await?);
            }
        } else if kind == b'E' {
            // It may go on with an old portal, or name a cursor.
            self.check_cursors().map_err(|cause| wrong::last(&cause))?;
        }
        if let Some(released) = released.as_ref().filter(|_| !text.is_empty()) {
            let default_schema = self.asker.database.default_schema();
            database.notify(released.notices_in(&String::from_utf8_lossy(text), default_schema));
        }
        let may_copy = text.windows(4).any(|letters| letters.eq_ignore_ascii_case(b"copy"));
        conversation.has_prepared_copy |= may_copy && kind == b'P';
        let released = released.filter(|_| self.asker.database.has_releases());
        let message =
            rewritten(kind, message.clone(), |sql| released.as_ref()?.with_districts(sql));
        if let Some(questions) = &mut conversation.questions
            && questions.take_over(kind, &message, database).await?
        {
            return Ok(());
        }
        let message = rewritten(kind, message, |sql| for_postgres(self.asker.database, sql));
        database.send(&message, Hears::All).await?;
        // What the next message means depends on whether a copy begins.
        if may_copy && kind == b'Q' || conversation.has_prepared_copy && kind == b'E' {
            database.settle().await?;
        }
        Ok(())
    }

    /// Waits for the turn of a new statement, then adds what has been published by then; also returns its error if its client
    /// has cancelled it meanwhile, or its tables cannot serve it.
    async fn begins(
        &self,
        kind: u8,
        message: &Bytes,
        is_new_statement: bool,
    ) -> Result<(Option<Arc<Released>>, Option<ErrorInfo>)> {
        // The series has its turn. But it may have been open for hours: drivers leave one with a `Flush`.
        if self.asked().busy.is_some() {
            if is_new_statement || kind == b'E' {
                self.reader.check_access()?;
            }
            let released = if is_new_statement { Some(self.follow().await?) } else { None };
            return Ok((released, self.prepare(kind, message).await?));
        }
        let (user, limits) = (self.asker.user.name.as_str(), &self.service.limits);
        let mut cancelled = std::pin::pin!(self.cancels.notified());
        let turn = tokio::select! {
            turn = limits.worker(user) => Some(turn),
            () = &mut cancelled => None,
        };
        self.reader.check_access()?;
        let released = self.follow().await?;
        let refusal = self.prepare(kind, message).await?;
        // Without a turn it is like one that sleeps: whatever follows it needs a slot to compute.
        let (now, computed, waited) = (Instant::now(), self.computed(), turn.is_none());
        self.asked().busy = Some(Busy {
            turn: turn.unwrap_or_else(|| limits.no_turn()),
            since: now,
            spoke: now,
            last_row: None,
            checked: now,
            computed,
            looked: computed,
            is_beside: waited,
            waited,
            asks: false,
            counted: Some(self.service.limits.relayed()),
            cancelled: None,
        });
        Ok((Some(released), (waited || cancelled.enable()).then(cancellation).or(refusal)))
    }

    /// Brings the database up to what is published now.
    async fn follow(&self) -> Result<Arc<Released>> {
        let ended = || {
            Error::fault(Code::F18, "your PostgreSQL instance has ended").remedy("connect again")
        };
        let postmaster = self.postmaster.get().filter(|it| it.lives()).ok_or_else(ended)?;
        self.service.follow(postmaster, &self.asker, &self.reader, self.process.0).await
    }

    /// Gets the released tables ready that a message names.
    async fn prepare(&self, kind: u8, message: &Bytes) -> Result<Option<ErrorInfo>> {
        let Some((postmaster, text)) = self.postmaster.get().zip(statement_text(kind, message))
        else {
            return Ok(None);
        };
        let text = String::from_utf8_lossy(text);
        let refusal = postmaster.prepare(self.asker.database, text.into_owned()).await?;
        Ok(refusal.map(|what| wrong::info("ERROR", wrong::FEATURE_NOT_SUPPORTED, what)))
    }
}

/// What the relay keeps from one message of a client to the next.
#[derive(Default)]
struct Conversation {
    questions: Option<Questions>,
    plans: Plans,
    previous_kind: u8,
    has_prepared_copy: bool,
}

/// 1,000: the maximum number of comments in one text.
const REMARKS: usize = 1_000;

/// The user, and the handler of the user's questions where they are allowed.
pub type Who = (&'static Service, Asker, Option<Questions>);
