//! The client's side of a relay: each message waits for its turn, and a question is answered here.

use std::io;
use std::sync::{Arc, Mutex};
use std::time::Instant;

use bytes::{Bytes, BytesMut};
use error::{Code, Error, Result};
use pgwire::api::ConnectionHandle;
use pgwire::error::{ErrorInfo, PgWireError, PgWireResult};
use pgwire::messages::PgWireBackendMessage;
use pgwire::tokio::server::MaybeTls;
use postgres_protocol::message::frontend;
use query::Released;
use query::split::with_hidden_last;
use tokio::io::{AsyncWriteExt, BufWriter, ReadHalf, WriteHalf, split};
use tokio::net::UnixStream;
use tokio::sync::{Notify, watch};

use super::cursors::{self, Verdict};
use super::database::Database;
use super::opening::Begun;
use super::plans::Plans;
use super::{Busy, Relay, Reply};
use crate::guarded::{MESSAGE_MOST, SHORT};
use crate::limits::process::yields;
use crate::postgres::instead::{Instead, REFUSED, rewritten};
use crate::postgres::messages::{Messages, PIECE, in_time, statement_text, write};
use crate::postgres::questions::Questions;
use crate::postgres::wrong;
use crate::postmasters::Kept;
use crate::service::{Asker, Service};

impl Relay {
    /// Relays everything until the client leaves or causes a fatal error, or the server stops.
    pub async fn run(
        (service, asker, questions): Who,
        (postmaster, begun): (Kept, Begun),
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
        };
        let (from_client, to_client) = split(client);
        let (from_database, to_database) = split(stream);
        let mut client = BufWriter::with_capacity(PIECE, to_client);
        if in_time(client.write_all(&settings)).await.is_err() {
            return;
        }
        tokio::select! {
            // A client that has left needs nothing more.
            _ = relay.say(Messages::new(from_client, read), to_database, questions) => {}
            _ = relay.tell(Messages::new(from_database, BytesMut::new()), client, stopping) => {}
            () = relay.watch(cancels) => {}
            () = leaving => {}
        }
    }

    /// Relays the client's messages.
    async fn say(
        &self,
        mut client: Messages<ReadHalf<MaybeTls>>,
        mut database: WriteHalf<UnixStream>,
        mut questions: Option<Questions>,
    ) -> io::Result<()> {
        let mut tables: Option<Arc<Released>> = None;
        let mut plans = Plans::default();
        let mut previous_kind = 0;
        while let Some((kind, length)) = client.head().await? {
            // A `Bind` right after a `Parse` belongs to the same statement.
            let is_new_statement =
                matches!(kind, b'Q' | b'P' | b'F') || kind == b'B' && previous_kind != b'P';
            previous_kind = kind;
            if length > MESSAGE_MOST {
                let what =
                    format!("a message has {length} bytes, but at most {MESSAGE_MOST} are allowed");
                return self.end(wrong::fatal("54000", what)).await;
            }
            let user = self.asker.user.name.as_str();
            let held = (length > SHORT).then(|| self.service.limits.keep(user, length));
            let _held = match held.transpose() {
                Ok(held) => held,
                Err(cause) => return self.end(wrong::last(&cause)).await,
            };
            let Some(message) = client.whole().await? else { break };
            if kind == b'X' {
                // What came before it is still answered; then the database hangs up.
                database.write_all(&message).await?;
                return std::future::pending().await;
            }
            // PostgreSQL takes minutes to parse nested comments, and cannot be cancelled meanwhile.
            if matches!(kind, b'Q' | b'P')
                && message.windows(2).filter(|it| *it == b"/*").count() > REMARKS
            {
                let what = format!("the query has more than {REMARKS} comments");
                return self.end(wrong::fatal("54001", what)).await;
            }
            // After an error, PostgreSQL skips everything up to the end of the series, even a simple query.
            let is_whole_series = matches!(kind, b'Q' | b'F');
            let mut own = Database { relay: self, says: &mut database };
            if is_whole_series && self.asked().begun && !own.catch_up(false).await? {
                continue;
            }
            self.asked().waits = true;
            let entries = is_new_statement.then(|| self.service.ledger_entries());
            let (released, failure) = match self.begins(kind, &message, is_new_statement).await {
                Ok(begun) => begun,
                Err(cause) => return self.end(wrong::last(&cause)).await,
            };
            let (kind, message) = match failure {
                Some(cause) => self.failing(kind, message, cause)?,
                None => (kind, message),
            };
            self.hears(kind, &message, released.as_deref());
            let verdict = match entries {
                Some(entries) => cursors::close_withdrawn(&mut own, kind, entries).await?,
                // An `Execute` may go on with an old portal, or name a cursor.
                None if kind == b'E' => {
                    self.check_cursors().err().map_or(Verdict::Pass, Verdict::EndSession)
                }
                None => Verdict::Pass,
            };
            match verdict {
                Verdict::Pass => {}
                Verdict::Answered => continue,
                Verdict::EndSession(cause) => return self.end(wrong::last(&cause)).await,
            }
            if is_new_statement && !plans.renew(&mut own, kind, &message).await? && is_whole_series
            {
                continue;
            }
            tables = released.or(tables);
            let message = rewritten(kind, message, |sql| tables.as_ref()?.with_districts(sql));
            let instead = match &mut questions {
                Some(own) => {
                    match self.instead(own, (kind, &message), (&mut client, &mut database)).await {
                        Ok(instead) => instead,
                        // A client that has left gets no message.
                        Err(PgWireError::IoError(cause)) => return Err(cause),
                        Err(cause) => return self.end(cause).await,
                    }
                }
                None => None,
            };
            if !instead.as_ref().is_some_and(|it| it.is_over) {
                self.expect_reply(kind);
            }
            match instead {
                // Nothing remains of a text for which the client has already received an error.
                Some(instead) => database.write_all(&instead.messages).await?,
                None => database.write_all(&rewritten(kind, message, with_hidden_last)).await?,
            }
        }
        Ok(())
    }

    /// What is sent to the database in place of a message that contains a question.
    async fn instead(
        &self,
        questions: &mut Questions,
        (kind, message): (u8, &Bytes),
        (client, says): (&mut Messages<ReadHalf<MaybeTls>>, &mut WriteHalf<UnixStream>),
    ) -> PgWireResult<Option<Instead>> {
        // In a failed transaction nothing is executed or charged.
        let has_failed = self.asked().state.transaction == b'E';
        let instead = if has_failed && matches!(kind, b'Q' | b'B') {
            None
        } else {
            let database = Database { relay: self, says };
            match self.answered_here(questions, (kind, message), (client, database)).await {
                Some(instead) => instead?,
                None => questions.cancelled(kind, message).map(Some)?,
            }
        };
        let mut instead = instead;
        if let Some(instead) = &mut instead {
            self.heeds(instead);
        }
        Ok(instead)
    }

    /// Records the reply that a client's message gets, to tell it from those to this server's own statements.
    fn expect_reply(&self, kind: u8) {
        let mut asked = self.asked();
        match kind {
            b'P' | b'C' => asked.replies.push_back(Reply::Done { is_told: true }),
            b'Q' | b'S' | b'F' => {
                asked.replies.push_back(Reply::End);
                asked.sent += 1;
            }
            _ => {}
        }
    }

    /// The answer to a message, if it is a question; `None` when it is cancelled.
    async fn answered_here(
        &self,
        questions: &mut Questions,
        (kind, message): (u8, &Bytes),
        (client, mut database): (&mut Messages<ReadHalf<MaybeTls>>, Database<'_>),
    ) -> Option<PgWireResult<Option<Instead>>> {
        let answered = {
            let answering = questions.instead(kind, message, &mut database);
            tokio::select! {
                biased;
                instead = answering => Some(instead),
                () = self.cancels.notified() => None,
                () = client.left() => Some(Err(io::Error::from(io::ErrorKind::UnexpectedEof).into())),
            }
        };
        self.goes_on().await;
        answered
    }

    /// What is sent in place of a message that is cancelled or refused before the database sees it: a statement that fails.
    fn failing(&self, kind: u8, message: Bytes, cause: ErrorInfo) -> io::Result<(u8, Bytes)> {
        let (name, mut failing) =
            (format!("{REFUSED}what failed with {}", cause.code), BytesMut::new());
        let text = format!("SELECT \"{name}\"");
        let kind = match kind {
            b'Q' => frontend::query(&text, &mut failing).map(|()| b'Q')?,
            b'P' | b'B' | b'D' | b'E' => {
                frontend::parse(&name, &text, [], &mut failing).map(|()| b'P')?
            }
            _ => return Ok((kind, message)),
        };
        self.asked().refused.push((name, cause));
        Ok((kind, failing.freeze()))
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
        let cancellation = (waited || cancelled.enable()).then(|| {
            wrong::info("ERROR", wrong::QUERY_CANCELED, "canceling statement due to user request")
        });
        Ok((Some(released), cancellation.or(refusal)))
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

    /// Records a client's message, and any warning about comparing months of the products that it names.
    fn hears(&self, kind: u8, message: &Bytes, released: Option<&Released>) {
        let mut asked = self.asked();
        asked.waits = false;
        match kind {
            b'Q' | b'S' | b'F' => {
                (asked.simple, asked.begun) = (kind == b'Q', false);
                asked.whole = asked.whole.saturating_add(1);
            }
            // The end of a copy into a table, until which nothing else is answered; outside a copy these messages mean
            // nothing.
            b'c' | b'f' if std::mem::take(&mut asked.state.copies) && !asked.simple => {
                (asked.whole, asked.begun) = (0, true);
                // PostgreSQL ignores ends of series while it copies.
                asked.replies.clear();
                asked.sent = asked.done;
            }
            b'd' | b'c' | b'f' => {}
            _ => asked.begun = true,
        }
        if let (b'Q' | b'P', Some(released)) = (kind, released) {
            for notice in released.warnings_in(&String::from_utf8_lossy(message)) {
                let notice = wrong::info("NOTICE", "00000", notice);
                write(&mut asked.notices, &PgWireBackendMessage::NoticeResponse(notice.into()));
            }
        }
    }
}

/// 1,000: the maximum number of comments in one text.
const REMARKS: usize = 1_000;

/// The user, and the handler of the user's questions where they are allowed.
pub type Who = (&'static Service, Asker, Option<Questions>);
