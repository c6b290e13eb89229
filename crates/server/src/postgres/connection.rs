//! One connection of the PostgreSQL protocol: TLS, a login in time, message after message, and a word at the end.
//!
//! Nothing that follows a login that failed is read, and nothing that came in plain text before TLS
//! (CVE-2021-23214). Source: PostgreSQL 16, 55.2.

use std::io;
use std::panic::AssertUnwindSafe;
use std::sync::Arc;
use std::time::Duration;

use bytes::BytesMut;
use futures::{FutureExt, SinkExt, StreamExt};
use pgwire::api::cancel::DefaultCancelHandler;
use pgwire::api::{
    ClientInfo, ConnectionManager, METADATA_DATABASE, METADATA_USER, NoopHandler,
    PgWireConnectionState,
};
use pgwire::error::{ErrorInfo, PgWireError};
use pgwire::messages::{PgWireBackendMessage as Backend, PgWireFrontendMessage as Message};
use pgwire::tokio::server::{
    MaybeTls, PgWireMessageServerCodec, negotiate_tls, process_error, process_message,
};
use query::Database;
use tokio::io::AsyncReadExt;
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio_rustls::TlsAcceptor;
use tokio_util::codec::{Framed, FramedParts};

use super::extended::Prepared;
use super::handler::Handler;
use super::leaving::{Ends, Watched};
use super::login::Startup;
use super::questions::Questions;
use super::relay::{self, Begun, Relay, Who};
use super::session::{Session, database};
use super::wrong;
use crate::guarded::{Guarded, STALLED};
use crate::limits::places::Visitor;
use crate::listen::HANDSHAKE;
use crate::postmasters::{Kept, Postmasters, role};
use crate::service::{Asker, Login, Service};

/// 1 MB: what one message may be.
pub const MESSAGE_MOST: usize = 1_000_000;

/// 8 kB: what a connection keeps to read and to write into.
const BUFFER: usize = 8_192;

/// 5 s: how long a user waits for a PostgreSQL, while many come at once.
const PATIENCE: Duration = Duration::from_secs(5);

/// 200 ms: for a last word to be read before its connection ends.
const READ: Duration = Duration::from_millis(200);

/// A second: for the end of a series of messages to come when the server stops.
const SERIES: Duration = Duration::from_secs(1);

type Codec = PgWireMessageServerCodec<Prepared>;
type Socket = Framed<Guarded<MaybeTls>, Codec>;

/// What handles one connection: a login has state of its own.
pub struct Handlers {
    /// Who comes in.
    pub startup: Arc<Startup>,
    /// What is asked.
    pub handler: Arc<Handler>,
    /// Who asks no more.
    pub cancel: Arc<DefaultCancelHandler>,
    /// Whom that is told.
    pub connections: Arc<ConnectionManager>,
    /// Who leaves.
    pub ends: Arc<Ends>,
    /// Who reads elsewhere.
    pub postmasters: Option<&'static Postmasters>,
}

/// Answers a connection until its client leaves, does what ends it, or the server stops.
pub async fn serve(
    (socket, visitor, service): (TcpStream, Visitor, &'static Service),
    tls: Option<TlsAcceptor>,
    handlers: Handlers,
    mut stopping: watch::Receiver<bool>,
) {
    let shaken = tokio::select! {
        _ = stopping.wait_for(|it| *it) => return,
        shaken = tokio::time::timeout(HANDSHAKE, negotiate_tls(socket, tls)) => shaken,
    };
    // What a client does to its own connection is its own affair.
    let Ok(Ok(Some(socket))) = shaken else { return };
    if socket.is_secure() && !socket.read_buffer().is_empty() {
        return;
    }
    let mut socket = guarded(socket, visitor, service);
    let end = match answer(&mut socket, &handlers, &mut stopping).await {
        End::Passed(postmasters) => match enter(&socket, service, postmasters).await {
            Ok(Some(entered)) => return pass(socket, entered, &handlers, stopping).await,
            Ok(None) => {
                let told = wrong::info("NOTICE", "00000", CROWDED);
                let told = Backend::NoticeResponse(told.into());
                match socket.send(told).await {
                    Ok(()) => answer(&mut socket, &handlers, &mut stopping).await,
                    Err(_) => End::Left,
                }
            }
            Err(last) => {
                // Whoever has just heard that he is in reads a last word as the answer to what he says first.
                if socket.read_buffer().is_empty() {
                    let mut first = [0];
                    tokio::select! {
                        _ = stopping.wait_for(|it| *it) => {}
                        _ = tokio::time::timeout(STALLED, socket.get_mut().read(&mut first)) => {}
                    }
                }
                End::Last(last)
            }
        },
        end => end,
    };
    let End::Last(last) = end else { return };
    drop(process_error(&mut socket, last, false).await);
    // An end with anything unread would take the last word away from who is told it.
    socket.get_mut().next_message();
    let rest = async { while let Ok(1..) = socket.get_mut().read(&mut [0; 1024]).await {} };
    drop(tokio::time::timeout(READ, rest).await);
}

/// How the messages of a connection end that are answered here.
enum End {
    /// Its client has left.
    Left,
    /// It ends, and its client is told why.
    Last(PgWireError),
    /// Whatever follows is for the PostgreSQL of its user.
    Passed(&'static Postmasters),
}

/// Somebody who reads in a PostgreSQL, where, and the place of his connection.
type Entered = (Who, (Kept, Begun), Visitor);

/// What whoever comes last is told where many are.
pub const CROWDED: &str = "no private PostgreSQL instance is available: Quorate answers itself and supports a subset of \
                       PostgreSQL; connect again later for all of it";

/// Begins a session in the PostgreSQL of whoever has logged in; nothing when there is none left.
async fn enter(
    socket: &Socket,
    service: &'static Service,
    postmasters: &'static Postmasters,
) -> Result<Option<Entered>, PgWireError> {
    let extensions = socket.session_extensions();
    let login = extensions.get::<Login>().zip(extensions.get::<Visitor>());
    let (login, visitor) = login.ok_or_else(|| wrong::fatal("28000", "not logged in"))?;
    let database = database(socket)?;
    let asker = Login::clone(&login).asker(database, String::new());
    let ours = |cause: engine::Error| wrong::last(&cause);
    let asker = service.still(&asker).map_err(ours)?;
    visitor.log_in(&asker.user).map_err(|it| wrong::fatal("53300", it.to_string()))?;
    let Some(kept) = found(service, postmasters, &asker).await.map_err(ours)? else {
        return Ok(None);
    };
    let postmaster = kept.get().ok_or_else(|| wrong::fatal("57P01", "the database has ended"))?;
    let given = socket.metadata().iter().map(|(name, value)| (name.as_str(), value.as_str()));
    let given = given.filter(|(name, _)| {
        ![METADATA_USER, METADATA_DATABASE].contains(name) && !name.starts_with("_pq_.")
    });
    let role = role(asker.user.name.as_str());
    let own = [(METADATA_USER, role.as_str()), (METADATA_DATABASE, database.name())];
    let begun = relay::begin(&postmaster.socket(), own.into_iter().chain(given)).await?;
    let questions = if database == Database::Protected {
        Some(Questions::new(service, Session::of(service, socket)?))
    } else {
        None
    };
    Ok(Some(((service, asker, questions), (kept, begun), Visitor::clone(&visitor))))
}

/// The PostgreSQL of whoever asks, with what he may read; nothing when there is none left.
///
/// # Errors
/// `A…` when his login has ended or the agreement does not hold; a fault.
pub async fn found(
    service: &'static Service,
    postmasters: &'static Postmasters,
    asker: &Asker,
) -> engine::Result<Option<Kept>> {
    let wanted = asker.clone();
    let found = async {
        let Ok(turn) = postmasters.turn(asker.user.name.as_str()).await else {
            return Ok(Ok(None));
        };
        // What has begun goes on when nobody waits for it any more: whoever comes again finds it.
        let begins = tokio::spawn(async move {
            let _turn = turn;
            let user = wanted.user.name.as_str();
            let Some(kept) = postmasters.of(user).await else { return Ok(None) };
            if let Some(postmaster) = kept.get() {
                // What is there is read by clients before they ask anything.
                let reader = service.reader(&wanted);
                let free = (wanted.database, service.free_to(&wanted));
                postmaster.follow((user, reader.agreed(), 0), free).await?;
            }
            Ok(Some(kept))
        });
        begins.await
    };
    match tokio::time::timeout(PATIENCE, found).await {
        Ok(Ok(found)) => found,
        _ => Ok(None),
    }
}

/// Passes on whatever follows.
async fn pass(
    socket: Socket,
    (who, at, _visitor): Entered,
    handlers: &Handlers,
    stopping: watch::Receiver<bool>,
) {
    let (process, key) = socket.pid_and_secret_key();
    let (cancels, _registered) = handlers.connections.register(process, key);
    let watched = watched(&handlers.ends, socket.get_ref().stream());
    let parts = socket.into_parts();
    let kept = Arc::clone(&at.0);
    Relay::run(
        who,
        at,
        (parts.io.into_stream(), parts.read_buf),
        &cancels,
        (stopping, left(watched.as_ref())),
    )
    .await;
    if let Some(postmaster) = kept.get() {
        postmaster.touch();
    }
}

fn guarded(socket: Framed<MaybeTls, Codec>, visitor: Visitor, service: &'static Service) -> Socket {
    let parts = socket.into_parts();
    let stream = Guarded::of_messages(parts.io, visitor, MESSAGE_MOST, &service.limits);
    let mut guarded = FramedParts::new(stream, parts.codec);
    (guarded.read_buf, guarded.write_buf) = (parts.read_buf, parts.write_buf);
    Framed::from_parts(guarded)
}

/// Answers message after message; the last word, where there is anybody to tell it to.
async fn answer(
    socket: &mut Socket,
    handlers: &Handlers,
    stopping: &mut watch::Receiver<bool>,
) -> End {
    // Whoever is in the middle of a series of messages is answered to its end.
    let mut in_series = false;
    let watched = watched(&handlers.ends, socket.get_ref().stream());
    loop {
        let came = tokio::select! {
            biased;
            () = stopped(stopping, in_series) => {
                return End::Last(wrong::fatal("57P01", "the server is stopping"));
            }
            // A message that is shorter than what it says it holds is read past its end: that stops the reader.
            came = AssertUnwindSafe(socket.next()).catch_unwind() => came,
        };
        let message = match came {
            Ok(None) => return End::Left,
            Ok(Some(Ok(message))) => message,
            Ok(Some(Err(cause))) => return unreadable(cause),
            Err(_) => {
                return End::Last(wrong::fatal("08P01", "invalid message: it is truncated"));
            }
        };
        if matches!(message, Message::Terminate(_)) {
            return End::Left;
        }
        let is_cancel = matches!(message, Message::CancelRequest(_));
        let was_in = is_in(socket.state());
        let of_series = message.is_extended_query();
        in_series = of_series && !matches!(message, Message::Sync(_));
        let done = process_message(
            message,
            socket,
            Arc::clone(&handlers.startup),
            Arc::clone(&handlers.handler),
            Arc::clone(&handlers.handler),
            Arc::new(NoopHandler),
            Arc::clone(&handlers.cancel),
        );
        // Who has left is not answered any more, and what is computed for him ends.
        let done = tokio::select! {
            biased;
            done = AssertUnwindSafe(done).catch_unwind() => done,
            () = left(watched.as_ref().filter(|_| was_in)) => return End::Left,
        };
        let done =
            done.unwrap_or_else(|_| Err(wrong::fatal("XX000", "this message stopped the server")));
        if let Err(cause) = done {
            let told = ErrorInfo::from(cause);
            // What was sent behind a login that failed is nobody's.
            if !was_in || told.is_fatal() {
                return End::Last(PgWireError::UserError(Box::new(told)));
            }
            let told = PgWireError::UserError(Box::new(told));
            if process_error(socket, told, of_series).await.is_err() {
                return End::Left;
            }
        }
        if is_cancel {
            return End::Left;
        }
        if is_in(socket.state()) {
            if let Some(postmasters) = handlers.postmasters.filter(|_| !was_in) {
                return End::Passed(postmasters);
            }
            socket.get_mut().next_message();
            let_go(socket);
        }
    }
}

/// Gives back what a long message, or a long answer, took: a connection that waits for its client needs none of it.
fn let_go(socket: &mut Socket) {
    if socket.read_buffer().is_empty() && socket.read_buffer().capacity() > BUFFER {
        *socket.read_buffer_mut() = BytesMut::with_capacity(BUFFER);
    }
    if socket.write_buffer().is_empty() && socket.write_buffer().capacity() > BUFFER {
        *socket.write_buffer_mut() = BytesMut::with_capacity(BUFFER);
    }
}

/// Until the server stops, and a series of messages has had a second to end.
async fn stopped(stopping: &mut watch::Receiver<bool>, in_series: bool) {
    drop(stopping.wait_for(|it| *it).await);
    if in_series {
        tokio::time::sleep(SERIES).await;
    }
}

/// Watches a connection for its end while something else reads and writes it.
fn watched(ends: &Arc<Ends>, socket: &MaybeTls) -> Option<Watched> {
    match socket {
        MaybeTls::Plain(socket) => Some(ends.watch(socket)),
        MaybeTls::Tls(socket) => Some(ends.watch(socket.get_ref().0)),
        _ => None,
    }
}

/// Until the client has left; for ever when that cannot be seen.
async fn left(watched: Option<&Watched>) {
    match watched {
        Some(watched) => watched.left().await,
        None => std::future::pending().await,
    }
}

/// Whether a login is done.
const fn is_in(state: PgWireConnectionState) -> bool {
    !matches!(
        state,
        PgWireConnectionState::AwaitingSslRequest
            | PgWireConnectionState::AwaitingStartup
            | PgWireConnectionState::AuthenticationInProgress
    )
}

/// What is said of bytes that are no message; nothing to a client that is gone or late.
fn unreadable(cause: PgWireError) -> End {
    match cause {
        PgWireError::IoError(cause) if cause.kind() != io::ErrorKind::QuotaExceeded => End::Left,
        cause => End::Last(wrong::fatal("08P01", format!("invalid message: {cause}"))),
    }
}
