//! The connection from a coordinator or a worker to the scheduler, and what its failures mean.

use std::io;
use std::time::Duration;

use error::{Code, Error, Result};
use http::{HeaderValue, Request};
use hyper_util::rt::TokioIo;
use tokio::net::TcpStream;
use tonic::Status;
use tonic::body::Body;
use tonic::transport::{Channel, Endpoint};
use tower::util::{BoxCloneSyncService, ServiceExt};

use crate::certificate::{Identity, Role};

/// The header with the digest of the sender's program; nodes exchange values in a form that only the same program reads.
pub const PROGRAM: &str = "quorate-program";

/// The header with a worker's name; in the answer to [`WORKERS`], one for each worker.
pub const WORKER: &str = "quorate-worker";

/// The path at which the scheduler lists its workers.
pub const WORKERS: &str = "/quorate.Cluster/Workers";

/// 5 s: a node that does not answer a ping or a handshake for so long is taken to be gone.
pub const SILENCE: Duration = Duration::from_secs(5);

/// The wait before a scheduler that did not answer is tried again.
pub const AGAIN: Duration = Duration::from_millis(250);

/// Requests to the scheduler; a refusal by it is an error too.
pub type Link = BoxCloneSyncService<Request<Body>, http::Response<Body>, Status>;

/// A link that connects when it is used, and again after every break; it sends `headers` with each request.
pub fn open(address: &str, identity: Identity, headers: &[(&'static str, &str)]) -> Result<Link> {
    let wrong = |what: String| Error::input(Code::C01, what);
    let value = |it: &(&'static str, &str)| {
        let value = HeaderValue::from_str(it.1)
            .map_err(|_| wrong(format!("\"{}\" cannot be a name", it.1)));
        Ok((it.0, value?))
    };
    let headers = headers.iter().map(value).collect::<Result<Vec<_>>>()?;
    if address.rsplit_once(':').is_none_or(|it| it.0.contains('/') || it.1.parse::<u16>().is_err())
    {
        return Err(wrong(format!("\"{address}\" is not the address of a scheduler"))
            .allowed("a host and a port, such as scheduler.example.org:50050"));
    }
    let (connector, name, address) =
        (identity.connector()?, Role::Scheduler.name()?, address.to_owned());
    let connect = tower::service_fn(move |_| {
        let (connector, name, address) = (connector.clone(), name.clone(), address.clone());
        async move {
            let socket = TcpStream::connect(address).await?;
            socket.set_nodelay(true)?;
            io::Result::Ok(TokioIo::new(connector.connect(name, socket).await?))
        }
    });
    // The connector above adds TLS, so tonic must not.
    let channel: Channel = Endpoint::from_static("http://scheduler.quorate.invalid")
        .connect_timeout(SILENCE)
        .http2_keep_alive_interval(SILENCE)
        .keep_alive_timeout(SILENCE)
        .connect_with_connector_lazy(connect);
    Ok(Link::new(tower::service_fn(move |mut request: Request<Body>| {
        for (name, value) in &headers {
            request.headers_mut().insert(*name, value.clone());
        }
        let answer = channel.clone().oneshot(request);
        async move {
            let answer = answer.await.map_err(|cause| of_transport(&cause))?;
            let refused =
                Status::from_header_map(answer.headers()).filter(|it| it.code() != tonic::Code::Ok);
            refused.map_or(Ok(answer), Err)
        }
    })))
}

fn of_transport(cause: &(dyn std::error::Error + 'static)) -> Status {
    let first =
        std::iter::successors(Some(cause), |it| it.source()).last().unwrap_or(cause).to_string();
    // HTTP/2 passes on only the text of what TLS reports.
    if first.contains("invalid peer certificate") {
        Status::unauthenticated(format!(
            "this node's certificate is revoked or of another authority than the scheduler's, or that one has expired ({first})"
        ))
    } else if first.contains("fatal alert") {
        Status::unauthenticated(format!(
            "the scheduler does not accept this node's certificate ({first})"
        ))
    } else {
        Status::unavailable(format!("the scheduler does not answer: {first}"))
    }
}

/// Whether trying again cannot help.
pub fn is_final(status: &Status) -> bool {
    use tonic::Code::{FailedPrecondition, PermissionDenied, Unauthenticated};
    matches!(status.code(), Unauthenticated | PermissionDenied | FailedPrecondition)
}

/// What a failed request to the scheduler at `address` tells the user.
pub fn error(address: &str, status: &Status) -> Error {
    let what = status.message();
    match status.code() {
        tonic::Code::FailedPrecondition => Error::input(Code::C01, what)
            .remedy("install the same package on every node, and start scheduler and workers again"),
        _ if is_final(status) => Error::input(Code::C01, what)
            .remedy("check the clocks; issue each node's certificate in this data folder, with `quorate cluster certificate`"),
        _ => Error::fault(Code::C02, what)
            .remedy("start `quorate scheduler` and at least one `quorate worker`"),
    }
    .at(address)
}
