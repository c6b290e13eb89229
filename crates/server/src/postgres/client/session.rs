//! A session that this server opens in a user's PostgreSQL, and keeps for that user's next statement.
//!
//! A new session costs a process, which is most of a quick statement's time.
//! Guarantee: a session serves only one login with one set of settings, and is reset after each statement that ran. The relay
//! checks login and agreement before every statement, as in any session. Source: PostgreSQL 16, DISCARD.

use std::io;
use std::sync::Arc;

use arrow::datatypes::SchemaRef;
use bytes::{Bytes, BytesMut};
use error::{Code, Error, Result};
use pgwire::api::ConnectionManager;
use pgwire::error::ErrorInfo;
use pgwire::messages::startup::SecretKey;
use pgwire::tokio::server::MaybeTls;
use postgres_protocol::IsNull;
use postgres_protocol::message::backend::Message;
use postgres_protocol::message::frontend;
use query::Database;
use tokio::io::AsyncWriteExt;
use tokio::net::UnixStream;
use tokio::sync::watch;
use tokio_postgres::fallible_iterator::FallibleIterator;

use super::{Part, Wrong, schema};
use crate::catalog::{FRESH, INTERVALS, PERIOD, RANGES, WEIGHTED, WITHIN};
use crate::postgres::connection::found;
use crate::postgres::messages::{Messages, said};
use crate::postgres::questions::Questions;
use crate::postgres::relay::{Relay, opening};
use crate::postgres::session;
use crate::postgres::wrong::{INSUFFICIENT_RESOURCES, QUERY_CANCELED};
use crate::postmasters::role;
use crate::service::{Call, Service, StatementResult};

/// The number of rows in one batch.
const PART: usize = 8_192;

/// A statement that was parsed and has not run.
pub(super) struct Prepared {
    pub session: Session,
    pub columns: SchemaRef,
    /// The type of each parameter.
    pub parameters: Vec<u32>,
}

impl Prepared {
    /// Prepares a statement in the caller's idle session, or else in a new one; `None` if no PostgreSQL is available.
    pub async fn of(
        service: &'static Service,
        call: &Call,
        sql: &str,
    ) -> Result<Option<Self>, Wrong> {
        let idle = service.idle_sessions.take::<Session>(&call.asker.user.name);
        if let Some(mut session) = idle.filter(|idle| idle.call == *call) {
            let described = session.prepare(sql).await;
            // A changed agreement, for one, ends a session. Nothing is charged so far, so a new one may try again.
            if session.is_ready {
                return Self::unless_refused(service, session, described).map(Some);
            }
        }
        let Some(mut session) = Session::begin(service, call).await? else { return Ok(None) };
        let described = session.prepare(sql).await;
        Self::unless_refused(service, session, described).map(Some)
    }

    fn unless_refused(
        service: &Service,
        session: Session,
        described: Result<(SchemaRef, Vec<u32>), Wrong>,
    ) -> Result<Self, Wrong> {
        match described {
            Ok((columns, parameters)) => Ok(Self { session, columns, parameters }),
            Err(refusal) => {
                session.leave(service);
                Err(refusal)
            }
        }
    }

    /// Runs it.
    pub async fn rows(
        mut self,
        service: &'static Service,
        user: &str,
    ) -> Result<StatementResult, Wrong> {
        let told = self.session.rows(self.columns, service, user).await?;
        if self.session.reset().await.is_ok() {
            self.session.leave(service);
        }
        Ok(told)
    }
}

/// An open session, which ends when this value is dropped.
pub(super) struct Session {
    /// Whom it was opened for.
    call: Call,
    /// Whether all that was sent has been answered.
    is_ready: bool,
    messages: Messages<UnixStream>,
    /// The notices that came with the answer.
    notices: Vec<String>,
    /// Why a statement was cancelled, if it exceeded a limit.
    spent: Option<ErrorInfo>,
    /// The error of the current series of messages.
    failed: Option<Wrong>,
}

impl Session {
    /// Opens a session as the caller; `None` if no PostgreSQL is available.
    async fn begin(service: &'static Service, call: &Call) -> Result<Option<Self>, Wrong> {
        let Some(postmasters) = &service.postmasters else { return Ok(None) };
        let asker = service.still(&call.asker)?;
        let period = call.period.map_or_default(|month| month.to_string());
        let Some(kept) = found(service, postmasters, &asker).await? else { return Ok(None) };
        let ended = || Error::fault(Code::F18, "the PostgreSQL instance of this user has ended");
        let socket = kept.get().ok_or_else(ended)?.socket();
        let (user, within) = (role(asker.user.name.as_str()), asker.within);
        let within = within.map_or_default(|it| it.to_string());
        let is_on = |it: bool| if it { "on" } else { "off" };
        // The parser here relies on these output formats, whatever is set for the user.
        let given = [
            ("user", user.as_str()),
            ("database", asker.database.name()),
            ("client_encoding", "UTF8"),
            ("datestyle", "ISO"),
            ("timezone", "UTC"),
            ("extra_float_digits", "1"),
            ("quorate.purpose", asker.purpose.as_str()),
            (FRESH, is_on(asker.fresh)),
            (INTERVALS, is_on(asker.intervals)),
            (RANGES, is_on(asker.ranges)),
            (WEIGHTED, is_on(asker.weighted)),
            (PERIOD, period.as_str()),
            (WITHIN, within.as_str()),
        ];
        let begun = opening::begin(&socket, given.into_iter()).await?;
        let questions = match asker.database {
            Database::Protected => Some(Questions::new(service, session::Session::new(&asker)?)),
            _ => None,
        };
        let (own, other) = UnixStream::pair()?;
        let who = (service, asker.clone(), questions);
        tokio::spawn(async move {
            // The session ends when its client leaves: nobody else cancels its statements.
            let (cancels, _registered) =
                Arc::new(ConnectionManager::new()).register(0, SecretKey::default());
            let (_stop, stopping) = watch::channel(false);
            let at = (Arc::clone(&kept), begun);
            let client = (MaybeTls::Unix(other), BytesMut::new());
            Relay::run(who, at, client, &cancels, (stopping, std::future::pending())).await;
            if let Some(postmaster) = kept.get() {
                postmaster.touch();
            }
        });
        let messages = Messages::new(own, BytesMut::new());
        Ok(Some(Self {
            call: Call { asker, period: call.period },
            is_ready: true,
            messages,
            notices: Vec::new(),
            spent: None,
            failed: None,
        }))
    }

    /// Leaves it for the next statement; nothing has run in it since its last reset.
    pub fn leave(mut self, service: &Service) {
        self.notices.clear();
        if self.is_ready && self.spent.is_none() {
            service.idle_sessions.keep(self.call.asker.user.name.clone(), self);
        }
    }

    async fn send(&mut self, series: &[u8]) -> io::Result<()> {
        self.is_ready = false;
        self.messages.from.write_all(series).await
    }

    /// Undoes whatever a statement may have left: settings, locks and temporary tables.
    async fn reset(&mut self) -> Result<(), Wrong> {
        let mut text = BytesMut::new();
        frontend::query("DISCARD ALL", &mut text)?;
        self.send(&text).await?;
        while self.next().await?.is_some() {}
        Ok(())
    }

    /// The next message of a series; none at its end.
    async fn next(&mut self) -> Result<Option<Message>, Wrong> {
        loop {
            let Some(message) = self.messages.whole().await? else {
                let ended = io::Error::from(io::ErrorKind::UnexpectedEof);
                return Err(self.failed.take().unwrap_or_else(|| ended.into()));
            };
            match Message::parse(&mut BytesMut::from(&message[..]))? {
                Some(Message::ReadyForQuery(_)) => {
                    self.is_ready = true;
                    return self.failed.take().map_or(Ok(None), Err);
                }
                Some(Message::ErrorResponse(_)) => self.fails(&message),
                Some(Message::NoticeResponse(_)) => {
                    let notice = said(&message);
                    if notice.code == INSUFFICIENT_RESOURCES {
                        self.spent = Some(notice);
                    } else {
                        self.notices.push(notice.message);
                    }
                }
                message => return Ok(message),
            }
        }
    }

    fn fails(&mut self, message: &Bytes) {
        let cause = said(message);
        let spent = self.spent.take().filter(|_| cause.code == QUERY_CANCELED);
        self.failed = Some(Wrong::Said(Box::new(spent.unwrap_or(cause))));
    }

    /// Prepares a statement without executing it; returns its columns and parameter types.
    async fn prepare(&mut self, sql: &str) -> Result<(SchemaRef, Vec<u32>), Wrong> {
        let mut text = BytesMut::new();
        frontend::parse("", sql, [], &mut text)?;
        frontend::describe(b'S', "", &mut text)?;
        frontend::sync(&mut text);
        self.send(&text).await?;
        let (mut columns, mut parameters) = (None, Vec::new());
        while let Some(message) = self.next().await? {
            match message {
                Message::ParameterDescription(it) => parameters = it.parameters().collect()?,
                Message::RowDescription(it) => columns = Some(schema(&it)?),
                _ => {}
            }
        }
        let columns = columns.ok_or_else(|| {
            Error::policy(
                Code::Q01,
                "this statement returns no rows, and its effects would not be kept",
            )
            .allowed("SELECT, WITH, VALUES, TABLE, SHOW, EXPLAIN")
            .remedy("to create your own tables, connect with the PostgreSQL protocol")
        })?;
        Ok((columns, parameters))
    }

    /// The rows of the statement that was prepared last.
    async fn rows(
        &mut self,
        schema: SchemaRef,
        service: &'static Service,
        user: &str,
    ) -> Result<StatementResult, Wrong> {
        let mut text = BytesMut::new();
        let none = |(), _: &mut BytesMut| Ok(IsNull::Yes);
        let bound = frontend::bind("", "", [], [], none, [], &mut text);
        bound.map_err(|_| io::Error::from(io::ErrorKind::InvalidInput))?;
        frontend::execute("", 0, &mut text)?;
        frontend::sync(&mut text);
        self.send(&text).await?;
        let (mut rows, mut held) = service.limits.hold(user, Vec::new())?;
        let mut part = Part::new(&schema);
        loop {
            let message = self.next().await?;
            if let Some(Message::DataRow(row)) = &message {
                part.push(row)?;
            }
            if part.count == PART || message.is_none() && part.count > 0 {
                let batch = std::mem::replace(&mut part, Part::new(&schema)).batch(&schema)?;
                let (more, memory) = service.limits.hold(user, vec![batch])?;
                rows.extend(more);
                held.join(memory);
            }
            if message.is_none() {
                let notices = std::mem::take(&mut self.notices);
                return Ok(StatementResult { schema, rows, notices, charged: false, held });
            }
        }
    }
}
