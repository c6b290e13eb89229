//! HTTP/1 and HTTP/2 for all protocols on top of them, with the same limits on connections, streams and buffers.
//!
//! We use our own loop, because those of axum and tonic let a client hold their default limits: windows of a megabyte
//! on two hundred streams of every connection. Source: RFC 9113, 5.2 and 6.5.2.

use std::io;
use std::time::Duration;

use axum::{Extension, Router};
use hyper_util::rt::{TokioExecutor, TokioIo, TokioTimer};
use hyper_util::server::conn::auto::Builder;
use hyper_util::service::TowerToHyperService;
use tokio::net::TcpStream;
use tokio::sync::watch;
use tokio_util::either::Either;
use tower::Layer;

use crate::guarded::Guarded;
use crate::limits::places::Visitor;
use crate::listen::{HANDSHAKE, Port, Tls};

/// 64 kB: the flow-control window, for one request and for the whole connection.
const WINDOW: u32 = 65_535;

/// Requests over one connection at a time.
const STREAMS: u32 = 32;

/// 16 kB: the headers of a request.
const HEADERS: u32 = 16_384;

/// 64 kB: what is written ahead of a client.
const AHEAD: usize = 65_536;

/// A minute: the idle time after which a client is pinged.
const QUIET: Duration = Duration::from_mins(1);

/// Serves these routes on a port until `stop` completes, then finishes the requests in progress.
///
/// Each request has an [`Extension`] that identifies its connection: a [`Visitor`].
///
/// # Errors
/// An I/O error when the socket is gone.
pub async fn run(
    port: Port,
    wire: &'static str,
    routes: Router,
    stop: impl Future<Output = ()> + Send,
) -> io::Result<()> {
    let tls = port.tls.clone();
    port.answer(wire, stop, move |socket, visitor, stopping| {
        serve(socket, tls.clone(), routes.clone(), visitor, stopping)
    })
    .await
}

async fn serve(
    socket: TcpStream,
    tls: Option<Tls>,
    routes: Router,
    visitor: Visitor,
    mut stopping: watch::Receiver<bool>,
) {
    // Answers are small: waiting to fill a packet would only delay them.
    if socket.set_nodelay(true).is_err() {
        return;
    }
    let stream = match tls {
        None => Either::Left(socket),
        Some(tls) => match tokio::time::timeout(HANDSHAKE, tls.acceptor().accept(socket)).await {
            Ok(Ok(shaken)) => Either::Right(shaken),
            _ => return,
        },
    };
    // Around the router: its own `layer` would copy every route for each connection.
    let routes = Extension(visitor.clone()).layer(routes);
    // Requests have their own limits in these protocols.
    let stream = TokioIo::new(Guarded::new(stream, visitor));
    let mut builder = Builder::new(TokioExecutor::new());
    builder.http1().timer(TokioTimer::new()).max_buf_size(AHEAD);
    builder
        .http2()
        .timer(TokioTimer::new())
        .initial_stream_window_size(WINDOW)
        .initial_connection_window_size(WINDOW)
        .max_concurrent_streams(STREAMS)
        .max_header_list_size(HEADERS)
        .max_send_buf_size(AHEAD)
        .keep_alive_interval(QUIET);
    let connection = builder.serve_connection(stream, TowerToHyperService::new(routes));
    let mut connection = std::pin::pin!(connection);
    let stopped = async { drop(stopping.wait_for(|it| *it).await) };
    // Errors that a client causes on its own connection are ignored.
    tokio::select! {
        ended = connection.as_mut() => drop(ended),
        () = stopped => {
            connection.as_mut().graceful_shutdown();
            drop(connection.await);
        }
    }
}
