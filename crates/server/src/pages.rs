//! Serves published pages on loopback: a folder of files, read-only.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::Path;

use axum::Router;
use tower_http::services::{ServeDir, ServeFile};

use crate::headers;

/// A server that has bound its port but is not serving yet.
pub struct Pages {
    listener: tokio::net::TcpListener,
    routes: Router,
}

impl Pages {
    /// Takes `port` on loopback (0 for any free one) for the page at `home` and the folders
    /// `releases` below it.
    ///
    /// # Errors
    /// An I/O error when the port is in use.
    pub async fn bind(home: &Path, releases: &Path, port: u16) -> io::Result<Self> {
        let listener = tokio::net::TcpListener::bind((Ipv4Addr::LOCALHOST, port)).await?;
        Ok(Self { listener, routes: Self::files(("/", home), releases) })
    }

    /// The routes of a page at a path, and of the folders `releases`.
    pub fn files((path, home): (&str, &Path), releases: &Path) -> Router {
        let routes = Router::new()
            .route_service(path, ServeFile::new(home))
            .nest_service("/releases", ServeDir::new(releases));
        headers::with(routes, headers::PAGE, "no-cache")
    }

    /// The address that it listens on.
    ///
    /// # Errors
    /// An I/O error when the socket is gone.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Serves until `stop` completes, then finishes the requests in progress.
    ///
    /// # Errors
    /// An I/O error when the socket fails.
    pub async fn run(self, stop: impl Future<Output = ()> + Send + 'static) -> io::Result<()> {
        axum::serve(self.listener, self.routes).with_graceful_shutdown(stop).await
    }
}
