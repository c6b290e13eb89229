//! A connection that is closed when its client sends too much or takes too long.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};
use std::time::Duration;

use futures::{Stream, StreamExt, stream};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::sync::mpsc;
use tokio::sync::mpsc::error::SendTimeoutError;
use tokio::time::{Sleep, sleep};

use crate::limits::places::Visitor;
use crate::limits::{Held, Limits};

/// A minute for a client to send its first byte, and another to log in.
pub const LOGIN_TIME: Duration = Duration::from_mins(1);

/// A minute: a client that reads nothing for this long is disconnected.
pub const STALLED: Duration = Duration::from_mins(1);

/// 256 kB: the most that a client may send before a login.
const BEFORE_LOGIN_MOST: usize = 256_000;

/// 1 MB: the maximum size of a message.
pub const MESSAGE_MOST: usize = 1_000_000;

/// 64 kB: a longer message counts against its user's memory until it is complete and processed.
pub const SHORT: usize = 64_000;

/// A stream with limits: a minute and 256 kB until the login, then a maximum message size; a minute for each write.
pub struct Guarded<S> {
    stream: S,
    visitor: Visitor,
    /// The deadline for the login.
    until: Pin<Box<Sleep>>,
    /// Bytes received since the last complete message, or since the client connected.
    read: usize,
    /// The maximum message size.
    message_most: usize,
    /// The limits that long messages reserve their memory from, if any.
    memory: Option<&'static Limits>,
    /// The memory reserved for the current message.
    held: Option<Held>,
    /// The deadline for a blocked write.
    stalled: Option<Pin<Box<Sleep>>>,
}

impl<S> Guarded<S> {
    /// Guards a stream with any content.
    pub fn new(stream: S, visitor: Visitor) -> Self {
        let until = Box::pin(sleep(LOGIN_TIME));
        let (message_most, memory) = (usize::MAX, None);
        Self { stream, visitor, until, read: 0, message_most, memory, held: None, stalled: None }
    }

    /// Guards a stream of messages with a maximum size; long ones count against their user's memory.
    pub fn of_messages(
        stream: S,
        visitor: Visitor,
        message_most: usize,
        memory: &'static Limits,
    ) -> Self {
        Self { message_most, memory: Some(memory), ..Self::new(stream, visitor) }
    }

    /// The guarded stream.
    pub const fn stream(&self) -> &S {
        &self.stream
    }

    /// The stream without its limits.
    pub fn into_stream(self) -> S {
        self.stream
    }

    /// Marks a message as complete and processed, which resets the size limit for the next.
    pub fn next_message(&mut self) {
        self.read = 0;
        self.held = None;
    }

    /// Reserves memory for a message that turns out to be long.
    fn hold(&mut self) -> io::Result<()> {
        if self.read > SHORT
            && self.held.is_none()
            && let (Some(memory), Some(user)) = (self.memory, self.visitor.user())
        {
            let held = memory.keep(&user, self.message_most);
            let held = held.map_err(|it| io::Error::new(io::ErrorKind::QuotaExceeded, it))?;
            self.held = Some(held);
        }
        Ok(())
    }

    /// How many bytes may arrive before the connection is closed.
    fn most(&self) -> usize {
        if self.visitor.is_in() { self.message_most } else { BEFORE_LOGIN_MOST }
    }

    /// Applies the time limit to a write.
    fn in_time<T>(
        &mut self,
        context: &mut Context<'_>,
        written: Poll<io::Result<T>>,
    ) -> Poll<io::Result<T>> {
        if written.is_ready() {
            self.stalled = None;
            return written;
        }
        let stalled = self.stalled.get_or_insert_with(|| Box::pin(sleep(STALLED)));
        ready!(stalled.as_mut().poll(context));
        Poll::Ready(Err(io::ErrorKind::TimedOut.into()))
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Guarded<S> {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        into: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        if !self.visitor.is_in() && self.until.as_mut().poll(context).is_ready() {
            return Poll::Ready(Err(io::ErrorKind::TimedOut.into()));
        }
        self.hold()?;
        let most = self.most();
        if self.read >= most {
            let what = format!("a message of {most} bytes or more");
            return Poll::Ready(Err(io::Error::new(io::ErrorKind::QuotaExceeded, what)));
        }
        let before = into.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(context, into))?;
        if self.read == 0 && !self.visitor.is_in() && into.filled().len() > before {
            self.visitor.speaks(true);
        }
        self.read = self.read.saturating_add(into.filled().len().saturating_sub(before));
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Guarded<S> {
    fn poll_write(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        from: &[u8],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(context, from);
        self.in_time(context, written)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.stream).poll_flush(context);
        self.in_time(context, flushed)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        let shut = Pin::new(&mut self.stream).poll_shutdown(context);
        self.in_time(context, shut)
    }
}

/// Offers items to a reader, each for a minute; after that they are dropped, and the stream ends with `late`.
///
/// When many streams share a connection, a write does not block on any single one.
pub fn taken<T: Send + 'static, E: Send + 'static>(
    items: impl Stream<Item = Result<T, E>> + Send + 'static,
    late: impl FnOnce() -> E + Send + 'static,
) -> impl Stream<Item = Result<T, E>> + Send {
    let (send, mut come) = mpsc::channel(1);
    let fed = tokio::spawn(async move {
        let mut items = std::pin::pin!(items);
        while let Some(item) = items.next().await {
            match send.send_timeout(item, STALLED).await {
                Ok(()) => {}
                Err(SendTimeoutError::Timeout(_)) => return true,
                // The reader has gone.
                Err(SendTimeoutError::Closed(_)) => return false,
            }
        }
        false
    });
    let items = stream::poll_fn(move |context| come.poll_recv(context));
    let end = stream::once(async move { fed.await.unwrap_or(true).then(late) });
    items.chain(end.filter_map(async |it| it.map(Err)))
}

#[cfg(test)]
mod tests {
    use std::sync::Arc;

    use tokio::io::{AsyncReadExt, AsyncWriteExt, duplex};

    use super::*;
    use crate::limits::places::{Places, tests::user};

    /// A connected client, logged in or not.
    fn visitor(is_in: bool) -> Visitor {
        let visitor = Arc::<Places>::default().enter([127, 0, 0, 1].into());
        if is_in {
            visitor.log_in(&user("ada", None)).unwrap();
        }
        visitor
    }

    /// A runtime whose clock advances automatically when all tasks wait.
    fn paused() -> tokio::runtime::Runtime {
        tokio::runtime::Builder::new_current_thread()
            .enable_time()
            .start_paused(true)
            .build()
            .unwrap()
    }

    #[test]
    fn a_client_that_does_not_log_in_is_let_go() {
        paused().block_on(async {
            let (_client, server) = duplex(16);
            let begun = tokio::time::Instant::now();
            let late = Guarded::new(server, visitor(false)).read_u8().await.unwrap_err();
            assert_eq!(late.kind(), io::ErrorKind::TimedOut);
            assert_eq!(begun.elapsed().as_secs(), LOGIN_TIME.as_secs());
        });
    }

    #[test]
    fn one_that_has_logged_in_may_be_idle() {
        paused().block_on(async {
            let (mut client, server) = duplex(16);
            let mut server = Guarded::new(server, visitor(true));
            let said = async {
                sleep(LOGIN_TIME * 100).await;
                client.write_all(b"x").await.unwrap();
            };
            let (read, ()) = tokio::join!(server.read_u8(), said);
            assert_eq!(read.unwrap(), b'x');
        });
    }

    #[test]
    fn what_comes_is_limited_before_a_login_and_in_each_message() {
        paused().block_on(async {
            let (mut client, server) = duplex(2 * BEFORE_LOGIN_MOST);
            client.write_all(&vec![0; 2 * BEFORE_LOGIN_MOST]).await.unwrap();
            let memory: &'static Limits = Box::leak(Box::default());
            let visitor = visitor(false);
            let mut server = Guarded::of_messages(server, visitor.clone(), SHORT + 3, memory);
            let mut came = vec![0; 2 * BEFORE_LOGIN_MOST];
            // The limit depends on the message, not on the login: the client may continue with smaller messages.
            server.read_exact(&mut came[..BEFORE_LOGIN_MOST]).await.unwrap();
            let much = server.read_u8().await.unwrap_err();
            assert_eq!(much.kind(), io::ErrorKind::QuotaExceeded);
            server.next_message();
            visitor.log_in(&user("ada", None)).unwrap();
            server.read_exact(&mut came[..SHORT + 3]).await.unwrap();
            assert!(server.read_u8().await.is_err());
            assert!(server.held.is_some(), "a long one counts");
            server.next_message();
            assert!(server.read_u8().await.is_ok());
            // There is no memory for another.
            let _all = memory.keep("ada", 1_000_000_000).unwrap();
            server.read_exact(&mut came[..SHORT]).await.unwrap();
            let much = server.read_u8().await.unwrap_err();
            assert_eq!(much.kind(), io::ErrorKind::QuotaExceeded);
        });
    }

    #[test]
    fn what_is_not_taken_is_let_go_and_says_so() {
        paused().block_on(async {
            let items = |many: u8| taken(stream::iter((0..many).map(Ok)), || "late");
            assert_eq!(items(5).collect::<Vec<_>>().await, [0, 1, 2, 3, 4].map(Ok));
            let mut slow = std::pin::pin!(items(9));
            assert_eq!(slow.next().await, Some(Ok(0)));
            sleep(STALLED * 2).await;
            let rest: Vec<_> = slow.collect().await;
            assert!(rest.len() < 8 && rest.last() == Some(&Err("late")), "{rest:?}");
        });
    }

    #[test]
    fn a_client_that_stops_reading_is_let_go() {
        paused().block_on(async {
            let (_client, server) = duplex(16);
            let mut server = Guarded::new(server, visitor(false));
            server.write_all(&[0; 16]).await.unwrap();
            let begun = tokio::time::Instant::now();
            let late = server.write_all(&[0; 1]).await.unwrap_err();
            assert_eq!(late.kind(), io::ErrorKind::TimedOut);
            assert_eq!(begun.elapsed().as_secs(), STALLED.as_secs());
            // A slow client stays connected: each byte that it reads gives it another minute.
            let (mut client, server) = duplex(16);
            let mut server = Guarded::new(server, visitor(false));
            server.write_all(&[0; 16]).await.unwrap();
            let slow = async {
                for _ in 0..3 {
                    sleep(STALLED * 9 / 10).await;
                    client.read_u8().await.unwrap();
                }
            };
            let (written, ()) = tokio::join!(server.write_all(&[0; 3]), slow);
            written.unwrap();
        });
    }
}
