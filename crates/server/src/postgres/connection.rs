//! One connection of the PostgreSQL protocol: TLS, a login with a deadline, the message loop, and a final message.
//!
//! Nothing is read after a failed login, and pgwire refuses plain text that arrived before TLS (CVE-2021-23214). Source:
//! PostgreSQL 16, 55.2.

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
use super::relay::opening::Begun;
use super::relay::requests::Who;
use super::relay::{Relay, opening};
use super::session::{Session, database, declared_purpose};
use super::wrong;
use crate::guarded::{Guarded, MESSAGE_MOST, STALLED};
use crate::limits::places::Visitor;
use crate::listen::HANDSHAKE;
use crate::postmasters::{Postmasters, StartedInstance, role};
use crate::service::{Asker, Login, Service};

/// 8 kB: the size of the read and write buffers that a connection keeps.
const BUFFER: usize = 8_192;

/// 200 ms: the time for a client to read the final message before its connection is closed.
const READ: Duration = Duration::from_millis(200);

/// A second: the time for a series of messages to finish when the server stops.
const SERIES: Duration = Duration::from_secs(1);

type Codec = PgWireMessageServerCodec<Prepared>;
type Socket = Framed<Guarded<MaybeTls>, Codec>;

/// The handlers of one connection; a login has its own state.
pub struct Handlers {
    /// Handles the login.
    pub startup: Arc<Startup>,
    /// Handles queries.
    pub handler: Arc<Handler>,
    /// Handles cancel requests.
    pub cancel: Arc<DefaultCancelHandler>,
    /// The connections that cancel requests are delivered to.
    pub connections: Arc<ConnectionManager>,
    /// Detects disconnects.
    pub ends: Arc<Ends>,
    /// The users' own PostgreSQL instances.
    pub postmasters: Option<&'static Postmasters>,
}

/// Serves a connection until its client leaves or causes a fatal error, or the server stops.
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
    // Errors that a client causes on its own connection are ignored.
    let Ok(Ok(Some(socket))) = shaken else { return };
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
                // A client that has just logged in reads the final message as the response to its first request.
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
    // Closing with unread input could make the client lose the final message.
    socket.get_mut().next_message();
    let rest = async { while let Ok(1..) = socket.get_mut().read(&mut [0; 1024]).await {} };
    drop(tokio::time::timeout(READ, rest).await);
}

/// How the local message loop of a connection ends.
enum End {
    /// Its client has left.
    Left,
    /// It ends, and its client is told why.
    Last(PgWireError),
    /// All further messages go to its user's PostgreSQL.
    Passed(&'static Postmasters),
}

/// A user of a PostgreSQL, the instance and session, and the slot of the connection.
type Entered = (Who, (StartedInstance, Begun), Visitor);

/// The message for a client when all instances are in use.
pub const CROWDED: &str = "no private PostgreSQL instance is available: Quorate runs statements itself and supports \
    a subset of PostgreSQL; connect again later for full support";

/// Opens a session in the logged-in user's PostgreSQL; `None` if no instance is left.
async fn enter(
    socket: &Socket,
    service: &'static Service,
    postmasters: &'static Postmasters,
) -> Result<Option<Entered>, PgWireError> {
    let extensions = socket.session_extensions();
    let login = extensions.get::<Login>().zip(extensions.get::<Visitor>());
    let (login, visitor) = login.ok_or_else(|| wrong::fatal("28000", "not logged in"))?;
    let database = database(socket)?;
    let asker = Login::clone(&login).asker(database, declared_purpose(socket));
    let ours = |cause: error::Error| wrong::last(&cause);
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
    let begun = opening::begin(&postmaster.socket(), own.into_iter().chain(given)).await?;
    let questions = if database == Database::Protected {
        Some(Questions::new(service, Session::of(service, socket)?))
    } else {
        None
    };
    Ok(Some(((service, asker, questions), (kept, begun), Visitor::clone(&visitor))))
}

/// The caller's PostgreSQL, with the tables that the caller may read; `None` if no instance is left.
///
/// # Errors
/// `A…` when the login has ended or the agreement is not valid; a fault.
pub async fn found(
    service: &'static Service,
    postmasters: &'static Postmasters,
    asker: &Asker,
) -> error::Result<Option<StartedInstance>> {
    // The instance serves all of a user's purposes.
    service.check_purpose(asker)?;
    let wanted = asker.clone();
    let found = async {
        let Ok(turn) = postmasters.turn(asker.user.name.as_str()).await else {
            return Ok(Ok(None));
        };
        // The start continues even if nobody waits for it, so that a client that reconnects finds the instance.
        let begins = tokio::spawn(async move {
            let _turn = turn;
            let user = wanted.user.name.as_str();
            let Some(kept) = postmasters.of(user).await else { return Ok(None) };
            if let Some(postmaster) = kept.get() {
                // Clients read the catalog before they ask anything.
                service.follow(postmaster, &wanted, &service.reader(&wanted), 0).await?;
            }
            Ok(Some(kept))
        });
        begins.await
    };
    match tokio::time::timeout(postmasters.patience(), found).await {
        Ok(Ok(found)) => found,
        _ => Ok(None),
    }
}

/// Relays all further messages.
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

/// Answers messages in a loop; returns the final message, if a client is left to receive it.
async fn answer(
    socket: &mut Socket,
    handlers: &Handlers,
    stopping: &mut watch::Receiver<bool>,
) -> End {
    // A series of messages in progress is answered to its end.
    let mut in_series = false;
    let watched = watched(&handlers.ends, socket.get_ref().stream());
    loop {
        let came = tokio::select! {
            biased;
            () = stopped(stopping, in_series) => {
                return End::Last(wrong::fatal("57P01", "the server is stopping"));
            }
            // A message that is shorter than it declares is read past its end, which makes the decoder panic.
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
        // A client that has left gets no answer, and its computation ends.
        let done = tokio::select! {
            biased;
            done = AssertUnwindSafe(done).catch_unwind() => done,
            () = left(watched.as_ref().filter(|_| was_in)) => return End::Left,
        };
        let done = done.unwrap_or_else(|_| {
            Err(wrong::fatal("XX000", "an internal error occurred while handling this message"))
        });
        if let Err(cause) = done {
            let told = ErrorInfo::from(cause);
            // Messages after a failed login are unauthenticated.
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

/// Frees the buffers of a long message or answer: an idle connection does not need them.
fn let_go(socket: &mut Socket) {
    if socket.read_buffer().is_empty() && socket.read_buffer().capacity() > BUFFER {
        *socket.read_buffer_mut() = BytesMut::with_capacity(BUFFER);
    }
    if socket.write_buffer().is_empty() && socket.write_buffer().capacity() > BUFFER {
        *socket.write_buffer_mut() = BytesMut::with_capacity(BUFFER);
    }
}

/// Completes when the server stops, after a series of messages has had a second to end.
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

/// Completes when the client has left; never if that cannot be detected.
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

/// The response to malformed bytes; none for a client that is gone or timed out.
fn unreadable(cause: PgWireError) -> End {
    match cause {
        PgWireError::IoError(cause) if cause.kind() != io::ErrorKind::QuotaExceeded => End::Left,
        cause => End::Last(wrong::fatal("08P01", format!("invalid message: {cause}"))),
    }
}
