//! Holds a relayed statement to its limits, and passes on cancel requests.

use std::time::{Duration, Instant};

use bytes::BytesMut;
use error::{Code, Error};
use pgwire::api::ConnectionHandle;
use pgwire::error::PgWireError;
use pgwire::messages::PgWireBackendMessage;
use postgres_protocol::message::frontend;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::UnixStream;

use super::{ENDING, Relay};
use crate::limits::process::comes_last;
use crate::postgres::messages::write;
use crate::postgres::wrong;

impl Relay {
    /// Forwards the client's cancel requests and ends statements that exceed a limit, until the connection has to end.
    pub(super) async fn watch(&self, cancels: &ConnectionHandle) {
        let mut cancelled = cancels.start_query().await;
        loop {
            tokio::select! {
                told = &mut cancelled => {
                    if told.is_ok() {
                        self.cancels.notify_waiters();
                        // A statement that ignores the request ends with its connection; one that begins later is not
                        // affected.
                        if let Some(busy) = self.asked().busy.as_mut().filter(|it| !it.asks) {
                            busy.cancelled.get_or_insert_with(Instant::now);
                        }
                        self.cancel().await;
                    }
                    cancelled = cancels.start_query().await;
                }
                () = tokio::time::sleep(LOOK) => match self.looked() {
                    Looked::Well => {}
                    Looked::TooMuch(notice) => {
                        write(&mut self.asked().notices, &notice);
                        self.cancel().await;
                    }
                    Looked::Over(last) => {
                        // The error only means that the client has left.
                        drop(self.end(last).await);
                        return;
                    }
                },
            }
        }
    }

    fn looked(&self) -> Looked {
        let now = self.computed();
        let mut asked = self.asked();
        let Some(busy) = &mut asked.busy else { return Looked::Well };
        if busy.checked.elapsed() > CHECK {
            // A series that is merely left open sends nothing; its next statement closes its cursors.
            let is_sending = busy.last_row.is_some_and(|sent| sent > busy.checked);
            busy.checked = Instant::now();
            let rows = if is_sending { self.check_cursors() } else { Ok(()) };
            if let Err(cause) = self.reader.check_access().and(rows) {
                return Looked::Over(wrong::last(&cause));
            }
        }
        if busy.asks {
            busy.spoke = Instant::now();
            return Looked::Well;
        }
        let spent = || {
            Error::fault(Code::F15, "the statement needed too much memory or time")
                .allowed("512 MB, one minute of processor time, 90 s without a row")
        };
        if let Some(cancelled) = busy.cancelled {
            let is_over = cancelled.elapsed() > ENDING;
            return if is_over { Looked::Over(wrong::last(&spent())) } else { Looked::Well };
        }
        // A statement that waits for a lock, a timer or its own client blocks nobody.
        let waits = now.saturating_sub(busy.looked) * 10 < LOOK;
        busy.looked = now;
        if busy.since.elapsed() >= WAITING && waits && !busy.is_beside {
            busy.turn.waits();
            busy.is_beside = true;
        }
        // A statement that resumes computing needs a slot again.
        let is_new = std::mem::replace(&mut busy.waited, waits && busy.is_beside) && !waits;
        if is_new {
            busy.is_beside = false;
        }
        let has_place = !is_new && busy.since.elapsed() < PLACE || busy.is_beside;
        if !has_place && busy.turn.goes_on_beside() {
            busy.is_beside = true;
            comes_last(u32::try_from(self.process.0).unwrap_or_default());
        }
        let is_silent = busy.spoke.elapsed() > SILENT && !waits;
        let is_quick = now.saturating_sub(busy.computed) < COMPUTED && !is_silent;
        if is_quick && (has_place || busy.is_beside) {
            return Looked::Well;
        }
        busy.cancelled = Some(Instant::now());
        let notice = wrong::with_severity("WARNING", &spent());
        Looked::TooMuch(PgWireBackendMessage::NoticeResponse(notice.into()))
    }

    /// Asks the database to cancel the running statement.
    async fn cancel(&self) {
        let Some(postmaster) = self.postmaster.get() else { return };
        let mut request = BytesMut::new();
        frontend::cancel_request(self.process.0, self.process.1, &mut request);
        if let Ok(mut stream) = UnixStream::connect(postmaster.socket()).await {
            // If the request cannot be sent, the database has ended.
            drop(stream.write_all(&request).await);
            drop(stream.read(&mut [0]).await);
        }
    }
}

/// 100 ms: how often a statement's resource usage is checked.
const LOOK: Duration = Duration::from_millis(100);

/// 3 s: how long a statement may keep its slot.
const PLACE: Duration = Duration::from_secs(3);

/// 300 ms: how long a statement that computes nothing may keep it.
const WAITING: Duration = Duration::from_millis(300);

/// The limits for a statement: a minute of processor time, and 90 s without output.
const COMPUTED: Duration = Duration::from_mins(1);
const SILENT: Duration = Duration::from_secs(90);

/// A second: how often the reader of a long answer is checked against the accounts.
const CHECK: Duration = Duration::from_secs(1);

/// The result of checking a statement.
enum Looked {
    /// It may go on.
    Well,
    /// It is to be cancelled, and its client to be told why.
    TooMuch(PgWireBackendMessage),
    /// The connection ends.
    Over(PgWireError),
}
