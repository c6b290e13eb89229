//! Closes a session's cursors after a withdrawal: one `WITH HOLD` has its own copy of the rows, and holds no lock or snapshot.

use std::sync::atomic::Ordering::Relaxed;

use bytes::BytesMut;
use error::Result;
use pgwire::error::PgWireResult;

use super::Relay;
use super::database::Database;
use super::protocol::Block;
use crate::postgres::wrong;

impl Relay {
    /// Refuses to go on with cursors and portals that may hold withdrawn figures.
    pub(super) fn check_cursors(&self) -> Result<()> {
        self.reader.check_withdrawals_since(self.cursors_since.load(Relaxed))
    }
}

/// Closes such cursors before a new statement, for which the database has followed at least so many `entries` of the ledger.
///
/// False if the client's message is over: it is skipped, or has had its error.
pub(super) async fn close_withdrawn(
    database: &mut Database<'_>,
    entries: usize,
) -> PgWireResult<bool> {
    let relay = database.relay;
    if let Err(cause) = relay.check_cursors() {
        if !database.settle().await? {
            return Ok(false);
        }
        // A failed transaction can close nothing, and one text could both end it and fetch.
        if database.block() == Block::Failed {
            return Err(wrong::last(&cause));
        }
        if database.execute(BytesMut::new(), "CLOSE ALL").await?.is_none() {
            return Ok(false);
        }
    }
    relay.cursors_since.store(entries, Relaxed);
    Ok(true)
}
