//! Has a session plan its prepared statements anew, once a table that it holds has got a new month or a copy.
//!
//! PostgreSQL does not notice that by itself while the transaction lasts, so the relay puts `DISCARD PLANS` before the
//! client's next statement. That must not change what the client sees. It would fail in a failed transaction, and in a
//! new one it would forbid `SET TRANSACTION`. A client may have sent any number of statements ahead, so the relay first
//! waits for the database to catch up, and then decides by the state that the session really has.
//!
//! For example, a client sends `ROLLBACK TO a` and `EXECUTE months` in one go, after November was released. Before the
//! first, the transaction has failed, and the plans stay outdated. Before the second, the relay waits until the rollback
//! is done, finds that the session still holds its tables, and discards the plans.

use bytes::{Bytes, BytesMut};
use pgwire::error::PgWireResult;
use query::split::statements;

use super::database::Database;
use super::protocol::Block;
use crate::postgres::messages::statement_text;
use crate::postgres::statement::{Command, command};

/// What the relay knows of a session's plans.
#[derive(Default)]
pub(super) struct Plans {
    may_be_outdated: bool,
}

impl Plans {
    /// Discards outdated plans before the statement that `message` begins.
    ///
    /// False if that message is over: it is skipped, or has had its error.
    pub async fn renew(
        &mut self,
        database: &mut Database<'_>,
        kind: u8,
        message: &Bytes,
    ) -> PgWireResult<bool> {
        let relay = database.relay;
        let Some(postmaster) = relay.postmaster.get() else { return Ok(true) };
        let (name, (session, _)) = (relay.asker.database, relay.process);
        self.may_be_outdated |= postmaster.take_outdated_plans(name, session).await;
        if !self.may_be_outdated {
            return Ok(true);
        }
        if !database.settle().await? {
            return Ok(false);
        }
        if !postmaster.holds_tables(name, session).await.unwrap_or(true) {
            // Its next read takes a lock, and thereby learns of every change.
            self.may_be_outdated = false;
            return Ok(true);
        }
        if database.block() == Block::Failed {
            // Nothing can be put between the statements of one text. But returning to a savepoint twice does no more than
            // returning once, so it is done ahead.
            let Some(rollback) = leading_rollback(kind, message) else { return Ok(true) };
            if database.execute(BytesMut::new(), &rollback).await?.is_none() {
                return Ok(false);
            }
        }
        let is_done = database.execute(BytesMut::new(), "DISCARD PLANS").await?.is_some();
        self.may_be_outdated = !is_done;
        Ok(is_done)
    }
}

/// The `ROLLBACK TO` at the start of a text of several statements.
fn leading_rollback(kind: u8, message: &Bytes) -> Option<String> {
    let text = std::str::from_utf8(statement_text(kind, message)?).ok()?;
    let statements = statements(text).ok()?;
    let [first, _, ..] = statements.as_slice() else { return None };
    (kind == b'Q' && matches!(command(first), Ok(Command::RollbackTo))).then(|| first.clone())
}
