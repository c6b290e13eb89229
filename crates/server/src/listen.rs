//! Ports and TLS, shared by all protocols.
//!
//! Without TLS only loopback is served; a TLS set-up that fails stops the program, it never falls back. Source:
//! interfaces §8.

use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use prometheus_client::metrics::gauge::Gauge;
use tokio::net::{TcpListener, TcpSocket, TcpStream};
use tokio::sync::watch;
use tokio::task::JoinSet;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::rustls::{self, ServerConfig};

use crate::guarded::LOGIN_TIME;
use crate::limits::places::{Places, Visitor};
use crate::service::Service;

/// 50 ms: how long accepting pauses when the system runs out of file descriptors.
const BUSY: Duration = Duration::from_millis(50);

/// The listen backlog: if a burst fills it, all other clients wait seconds before they retry.
const AT_THE_DOOR: u32 = 1_024;

/// 10 s for a handshake.
pub const HANDSHAKE: Duration = Duration::from_secs(10);

/// A certificate and its key, ready for connections.
#[derive(Clone)]
pub struct Tls {
    acceptor: TlsAcceptor,
    certificate: Vec<u8>,
}

impl Tls {
    /// From PEM.
    ///
    /// # Errors
    /// An invalid certificate or key, or two that do not match.
    pub fn new(certificate: Vec<u8>, key: &[u8]) -> io::Result<Self> {
        let chain = CertificateDer::pem_slice_iter(&certificate).collect::<Result<Vec<_>, _>>();
        let chain = chain.map_err(io::Error::other)?;
        let key = PrivateKeyDer::from_pem_slice(key).map_err(io::Error::other)?;
        #[expect(deprecated, reason = "rustls prefers AWS-LC, but our other libraries use ring")]
        let provider = Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
        let mut config = ServerConfig::builder_with_provider(provider)
            .with_safe_default_protocol_versions()
            .map_err(io::Error::other)?
            .with_no_client_auth()
            .with_single_cert(chain, key)
            .map_err(|cause| match cause {
                rustls::Error::InconsistentKeys(_) => {
                    io::Error::other("the key does not belong to the certificate")
                }
                cause => io::Error::other(cause),
            })?;
        config.alpn_protocols =
            [&b"postgresql"[..], b"h2", b"http/1.1"].map(<[u8]>::to_vec).to_vec();
        Ok(Self { acceptor: TlsAcceptor::from(Arc::new(config)), certificate })
    }

    /// The acceptor for TLS handshakes.
    #[must_use]
    pub fn acceptor(&self) -> TlsAcceptor {
        self.acceptor.clone()
    }

    /// The certificate, PEM: clients bind the login to it.
    #[must_use]
    pub fn certificate(&self) -> &[u8] {
        &self.certificate
    }
}

/// A bound port that is not served yet.
pub struct Port {
    /// The listening socket.
    pub listener: TcpListener,
    /// The service that answers.
    pub service: &'static Service,
    /// The TLS set-up, if there is a certificate.
    pub tls: Option<Tls>,
}

impl Port {
    /// Binds a port, on a runtime.
    ///
    /// # Errors
    /// An I/O error when the port is in use, or for a non-loopback address without TLS.
    pub fn take(
        service: &'static Service,
        address: SocketAddr,
        tls: Option<Tls>,
    ) -> io::Result<Self> {
        if tls.is_none() && !address.ip().is_loopback() {
            let what = format!("{address} is not loopback, so a certificate is required");
            return Err(io::Error::new(io::ErrorKind::PermissionDenied, what));
        }
        let socket = if address.is_ipv4() { TcpSocket::new_v4() } else { TcpSocket::new_v6() }?;
        socket.set_reuseaddr(true)?;
        socket.bind(address)?;
        let listener = socket.listen(AT_THE_DOOR)?;
        Ok(Self { listener, service, tls })
    }

    /// The address that it listens on.
    ///
    /// # Errors
    /// An I/O error when the socket is gone.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Accepts connections until `stop` completes, then asks the open ones to end and waits for them.
    ///
    /// # Errors
    /// An I/O error when the socket is gone.
    pub async fn answer<A: Future<Output = ()> + Send + 'static>(
        self,
        wire: &'static str,
        stop: impl Future<Output = ()> + Send,
        answer: impl Fn(TcpStream, Visitor, watch::Receiver<bool>) -> A + Clone + Send + 'static,
    ) -> io::Result<()> {
        let Self { listener, service, .. } = self;
        let (places, open_now) = (Arc::<Places>::default(), service.metrics.open(wire));
        let (stops, stopping) = watch::channel(false);
        let mut open = JoinSet::new();
        tokio::pin!(stop);
        loop {
            let accepted = tokio::select! {
                () = &mut stop => break,
                Some(_) = open.join_next(), if !open.is_empty() => continue,
                accepted = listener.accept() => accepted,
            };
            let Ok((socket, from)) = accepted else {
                // A dropped connection is harmless; running out of file descriptors affects everybody.
                tokio::time::sleep(BUSY).await;
                continue;
            };
            let visitor = places.enter(from.ip());
            let (answer, mut stopping, own) = (answer.clone(), stopping.clone(), visitor.clone());
            let answered = async move {
                // A silent client costs only a pre-login slot.
                let speaks = tokio::select! {
                    _ = stopping.wait_for(|it| *it) => return,
                    said = tokio::time::timeout(LOGIN_TIME, socket.readable()) => matches!(said, Ok(Ok(()))),
                };
                if speaks {
                    answer(socket, own, stopping).await;
                }
            };
            let counted = Counted::new(open_now.clone());
            open.spawn(async move {
                tokio::select! {
                    () = answered => {}
                    () = visitor.is_asked_to_leave() => { service.metrics.turned_away.inc(); }
                }
                drop(counted);
            });
        }
        drop(listener);
        stops.send_replace(true);
        while open.join_next().await.is_some() {}
        Ok(())
    }
}

/// An open connection, counted as long as it lives.
struct Counted(Gauge);

impl Counted {
    /// Counts one more connection.
    fn new(open: Gauge) -> Self {
        open.inc();
        Self(open)
    }
}

impl Drop for Counted {
    fn drop(&mut self) {
        self.0.dec();
    }
}
