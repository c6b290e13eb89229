//! This server's own statements in a relayed session: its state, dry runs, and what it does out of the client's sight.

use std::io;

use bytes::BytesMut;
use pgwire::error::PgWireResult;
use pgwire::messages::Message;
use pgwire::messages::extendedquery::Bind;
use postgres_protocol::IsNull;
use postgres_protocol::message::frontend;
use tokio::io::{AsyncWriteExt, WriteHalf};
use tokio::net::UnixStream;
use tokio::sync::oneshot;

use super::{Own, Relay, Reply};
use crate::postgres::answers::dollars;
use crate::postgres::instead::Instead;

/// The query for a session's state, which only the database knows; the names of all views replace `VIEWS`.
const STATE: &str = "SELECT pg_catalog.current_setting('quorate.purpose', true), \
     pg_catalog.current_setting('quorate.fresh', true), pg_catalog.current_setting('quorate.within', true), \
     pg_catalog.current_setting('quorate.intervals', true), pg_catalog.current_setting('quorate.ranges', true), \
     pg_catalog.current_setting('quorate.weighted', true), pg_catalog.current_setting('statement_timeout'), \
     pg_catalog.current_setting('client_encoding') || \
     CASE pg_catalog.current_setting('array_nulls') WHEN 'on' THEN '' ELSE ' without array_nulls' END, \
     (SELECT pg_catalog.string_agg(v, ', ') FROM pg_catalog.unnest('{VIEWS}'::pg_catalog.text[]) v \
      WHERE pg_catalog.to_regclass(v) IS DISTINCT FROM pg_catalog.to_regclass('protected.' || v))";

/// The object that a message names or creates, whose state is also queried.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Names {
    /// Nothing.
    Nothing,
    /// A prepared statement that is bound, the portal that is made of it, and what that makes.
    Prepared(String, String, Box<Self>),
    /// A cursor that is declared, and whether it outlives its transaction.
    Cursor(String, bool),
    /// A temporary table that is made.
    Table(String),
}

impl Names {
    /// Two more columns: the text of the prepared statement; whether PostgreSQL refuses to create the rest, or skips
    /// it.
    fn asked(&self) -> String {
        let is_there = |name: &str| {
            format!(
                "EXISTS (SELECT FROM pg_catalog.pg_cursors WHERE name <> '' AND name = {})",
                dollars(name)
            )
        };
        match self {
            Self::Nothing => "NULL, false".to_owned(),
            Self::Prepared(name, portal, made) => format!(
                "(SELECT statement FROM pg_catalog.pg_prepared_statements WHERE name = {}), {} OR {}",
                dollars(name),
                is_there(portal),
                made.asked().trim_start_matches("NULL, ")
            ),
            Self::Cursor(name, _) => format!("NULL, {}", is_there(name)),
            Self::Table(name) => format!(
                "NULL, pg_catalog.current_setting('transaction_read_only')::pg_catalog.bool OR EXISTS \
                 (SELECT FROM pg_catalog.pg_class WHERE relname = {} AND relnamespace = pg_catalog.pg_my_temp_schema())",
                dollars(name)
            ),
        }
    }
}

/// A dry run before any question is asked: if the database refuses it, the client gets the reason.
#[derive(Default)]
pub struct Probe {
    messages: BytesMut,
    /// The number of close messages that follow it.
    closes: u8,
}

impl Probe {
    /// Parses and plans a statement without executing it.
    ///
    /// # Errors
    /// A text that contains a NUL character.
    pub fn of_text(sql: &str) -> PgWireResult<Self> {
        let mut messages = BytesMut::new();
        // An unnamed statement leaves nothing behind, even if it cannot be planned.
        frontend::parse("", sql, [], &mut messages)?;
        bind(("", ""), &mut messages)?;
        frontend::close(b'P', "", &mut messages)?;
        Ok(Self { messages, closes: 1 })
    }

    /// Parses a text of several statements as a whole, without executing any.
    ///
    /// # Errors
    /// As [`Self::of_text`].
    pub fn of_texts(sql: &str) -> PgWireResult<Self> {
        let mut messages = BytesMut::new();
        frontend::parse("", &format!("SELECT people.read({})", dollars(sql)), [], &mut messages)?;
        bind(("", ""), &mut messages)?;
        frontend::execute("", 0, &mut messages)?;
        frontend::close(b'P', "", &mut messages)?;
        Ok(Self { messages, closes: 1 })
    }

    /// Binds a prepared statement to its values without executing it.
    ///
    /// # Errors
    /// None known: it was decoded from a message.
    pub fn of_bound(message: &mut Bind) -> PgWireResult<Self> {
        let mut messages = BytesMut::new();
        let portal = message.portal_name.replace(PROBE.to_owned());
        message.encode(&mut messages)?;
        message.portal_name = portal;
        frontend::close(b'P', PROBE, &mut messages)?;
        Ok(Self { messages, closes: 1 })
    }
}

/// Binds a statement without parameters to a portal, whose rows are texts.
pub fn bind((portal, statement): (&str, &str), into: &mut BytesMut) -> io::Result<()> {
    let none = |(), _: &mut BytesMut| Ok(IsNull::Yes);
    let bound = frontend::bind(portal, statement, [], [], none, [], into);
    bound.map_err(|_| io::Error::from(io::ErrorKind::InvalidInput))
}

/// The name of this server's own statement, and of a portal that is created as a test.
const OWN: &str = "state of quorate";

const PROBE: &str = "probe of quorate";

/// The database as a question sees it before it is answered.
pub struct Database<'own> {
    pub(super) relay: &'own Relay,
    pub(super) says: &'own mut WriteHalf<UnixStream>,
}

impl Database<'_> {
    /// The session's state, and that of the object that a message names; `None` after an earlier failure in the series.
    ///
    /// If a `probe` is refused, the client gets the reason and the result is also `None`. The probe may be alone in its
    /// series, which has then ended.
    ///
    /// # Errors
    /// An I/O error.
    pub async fn state(
        &mut self,
        names: &Names,
        (probe, is_alone): (Probe, bool),
    ) -> PgWireResult<Option<Vec<Option<String>>>> {
        let views = query::view::ALL.map(|it| it.name).join(",");
        let sql = format!("{}, {}", STATE.replace("VIEWS", &views), names.asked());
        Ok(self.run(&sql, probe, is_alone).await?)
    }

    /// Runs a statement. False if that fails, of which the client hears as in [`Self::state`].
    pub(super) async fn execute(&mut self, sql: &str, is_alone: bool) -> io::Result<bool> {
        Ok(self.run(sql, Probe::default(), is_alone).await?.is_some())
    }

    /// Waits until the database has answered all that the client has sent. False if the current series has failed.
    ///
    /// An empty statement can be parsed in any transaction, even a failed one, and takes no snapshot.
    pub(super) async fn catch_up(&mut self, is_alone: bool) -> io::Result<bool> {
        let mut text = BytesMut::new();
        frontend::parse(OWN, "", [], &mut text)?;
        frontend::close(b'S', OWN, &mut text)?;
        Ok(self.send(&text, 1, is_alone).await?.is_some())
    }

    /// Runs a statement and a probe, and returns the statement's first row.
    async fn run(
        &mut self,
        sql: &str,
        probe: Probe,
        is_alone: bool,
    ) -> io::Result<Option<Vec<Option<String>>>> {
        let mut text = BytesMut::new();
        frontend::parse(OWN, sql, [], &mut text)?;
        bind((OWN, OWN), &mut text)?;
        frontend::execute(OWN, 0, &mut text)?;
        frontend::close(b'P', OWN, &mut text)?;
        frontend::close(b'S', OWN, &mut text)?;
        text.extend_from_slice(&probe.messages);
        self.send(&text, 2 + probe.closes, is_alone).await
    }

    /// Sends messages out of the client's sight, and returns their first row. They begin with a `Parse`, and end with the
    /// last of their `closes`.
    async fn send(
        &mut self,
        messages: &[u8],
        closes: u8,
        is_alone: bool,
    ) -> io::Result<Option<Vec<Option<String>>>> {
        if self.relay.has_failed() {
            return Ok(None);
        }
        let (told, hears) = oneshot::channel();
        // An earlier statement of ours that failed or was cancelled has left its names behind.
        let mut text = BytesMut::new();
        frontend::close(b'P', OWN, &mut text)?;
        frontend::close(b'S', OWN, &mut text)?;
        text.extend_from_slice(messages);
        if is_alone {
            frontend::sync(&mut text);
        } else {
            frontend::flush(&mut text);
        }
        {
            let mut asked = self.relay.asked();
            let hidden = Reply::Done { is_told: false };
            asked.replies.extend([hidden, hidden, Reply::Own]);
            let (begun, row) = (false, Vec::new());
            asked.own = Some(Own { begun, is_alone, closes, row, told: Some(told) });
        }
        self.says.write_all(&text).await?;
        Ok(hears.await.unwrap_or_default())
    }

    /// Marks the new series as a text whose statements are executed one by one: the client gets columns, rows and
    /// completions.
    pub fn begins_text(&self) {
        let mut asked = self.relay.asked();
        let own = asked.sent;
        asked.texts.insert(own);
    }

    /// Executes the pending part of a text.
    ///
    /// # Errors
    /// An I/O error.
    pub async fn does(&mut self, instead: &mut Instead) -> io::Result<()> {
        self.relay.goes_on().await;
        self.relay.heeds(instead);
        self.says.write_all(&std::mem::take(&mut instead.messages)).await
    }

    /// Notes that this server is answering a question: PostgreSQL is idle meanwhile, and takes a new turn to compute
    /// with the answer.
    pub fn waits(&self) {
        if let Some(busy) = &mut self.relay.asked().busy {
            (busy.asks, busy.counted) = (true, None);
            busy.turn.waits();
        }
    }

    /// Whether the client is in a transaction of its own.
    pub fn is_in_transaction(&self) -> bool {
        self.relay.asked().state.transaction == b'T'
    }

    /// Whether anything failed since the last call.
    pub fn went_wrong(&self) -> bool {
        std::mem::take(&mut self.relay.asked().state.went_wrong)
    }
}
