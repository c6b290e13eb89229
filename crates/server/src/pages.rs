//! Serves published pages on loopback: a folder of files, read-only.

use std::io;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Path, PathBuf};

use axum::Router;
use axum::extract::{Request, State};
use axum::middleware::{Next, from_fn_with_state};
use axum::response::{Html, IntoResponse, Response};
use publication::REPORT_SCRIPT;
use tower_http::services::{ServeDir, ServeFile};

use crate::headers;

/// A server that has bound its port but is not serving yet.
pub struct Pages {
    listener: tokio::net::TcpListener,
    routes: Router,
}

/// A served page may load nothing, so one whose script lies beside it gets it inside.
async fn with_script(State(releases): State<PathBuf>, request: Request, next: Next) -> Response {
    let path = request.uri().path().to_owned();
    let response = next.run(request).await;
    let page = (response.status() == axum::http::StatusCode::OK)
        .then(|| page_with_script(&releases, &path))
        .flatten();
    page.map_or(response, |page| Html(page).into_response())
}

fn page_with_script(releases: &Path, path: &str) -> Option<String> {
    let id = path
        .strip_prefix("/releases/")?
        .strip_suffix("/report.html")
        .filter(|id| !id.contains(['/', '.']))?;
    let read = |name: &str| std::fs::read_to_string(releases.join(id).join(name)).ok();
    let script = format!("<script>{}", read(REPORT_SCRIPT)?);
    Some(read("report.html")?.replacen(&format!("<script src=\"{REPORT_SCRIPT}\">"), &script, 1))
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
            .nest_service("/releases", ServeDir::new(releases))
            .layer(from_fn_with_state(releases.to_owned(), with_script));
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
