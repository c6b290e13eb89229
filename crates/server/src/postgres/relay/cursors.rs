//! Closes a session's cursors after a withdrawal: one `WITH HOLD` has its own copy of the rows, and holds no lock or snapshot.

use std::io;
use std::sync::atomic::Ordering::Relaxed;

use error::Result;

use super::Relay;
use super::database::Database;

/// What becomes of a client's message.
pub(super) enum Verdict {
    Pass,
    /// It was a whole series, and has been answered with an error.
    Answered,
    EndSession(error::Error),
}

impl Relay {
    /// Refuses to go on with cursors and portals that may hold withdrawn figures.
    pub(super) fn check_cursors(&self) -> Result<()> {
        self.reader.check_withdrawals_since(self.cursors_since.load(Relaxed))
    }
}

/// Closes such cursors before a new statement, for which the database has followed at least so many `entries` of the ledger.
pub(super) async fn close_withdrawn(
    database: &mut Database<'_>,
    kind: u8,
    entries: usize,
) -> io::Result<Verdict> {
    let (relay, is_alone) = (database.relay, matches!(kind, b'Q' | b'F'));
    if let Err(cause) = relay.check_cursors() {
        let has_caught_up = database.catch_up(is_alone).await?;
        // A failed transaction can close nothing, and one text could both end it and fetch.
        if relay.is_in_failed_transaction() {
            return Ok(Verdict::EndSession(cause));
        }
        if !(has_caught_up && database.execute("CLOSE ALL", is_alone).await?) {
            // PostgreSQL skips the rest of a failed series.
            return Ok(if is_alone { Verdict::Answered } else { Verdict::Pass });
        }
    }
    relay.cursors_since.store(entries, Relaxed);
    Ok(Verdict::Pass)
}
