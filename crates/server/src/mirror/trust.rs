//! Sets up OpenSSL to check the certificate of a database, as libpq sets it up.
//!
//! OpenSSL judges signatures, dates, purposes, constraints and revocation, for every certificate up to the root.
//! Source: PostgreSQL 16, 34.1.2 and 34.19.1.

use std::error::Error;
use std::path::{Path, PathBuf};

use openssl::ssl::{SslConnectorBuilder, SslFiletype, SslVerifyMode};
use openssl::x509::store::{X509Lookup, X509Store, X509StoreBuilder};
use openssl::x509::verify::X509VerifyFlags;
use openssl::x509::{X509, X509StoreContextRef, X509VerifyResult};
use postgres_openssl::MakeTlsConnector;

use super::host_name::is_for_host;

/// How OpenSSL words the refusal of [`is_for_host`].
const REFUSED_BY_CALLER: &str = "application verification failure";

/// The certificates that are accepted. Without any root, a connection is encrypted, but its other end is unknown.
#[derive(Debug, Default)]
pub(super) struct Trust {
    pub root_file: Option<PathBuf>,
    pub has_system_roots: bool,
    pub revocation_file: Option<PathBuf>,
    /// A folder of revocation lists, named by `openssl rehash`.
    pub revocation_folder: Option<PathBuf>,
    pub checks_name: bool,
}

impl Trust {
    /// Reads the files, and returns what makes connections; `sends_name` is whether they name their host in the clear (SNI).
    pub(super) fn connector(
        &self,
        mut builder: SslConnectorBuilder,
        sends_name: bool,
    ) -> Result<MakeTlsConnector, Box<dyn Error>> {
        if self.root_file.is_some() || self.has_system_roots {
            // This replaces the system's roots, with which a builder begins.
            builder.set_cert_store(self.store()?);
        } else {
            builder.set_verify(SslVerifyMode::NONE);
        }
        let mut connector = MakeTlsConnector::new(builder.build());
        let checks_name = self.checks_name;
        connector.set_callback(move |connection, host| {
            connection.set_use_server_name_indication(sends_name);
            // PostgreSQL has its own rule for names.
            connection.set_verify_hostname(false);
            if checks_name {
                let host = host.to_owned();
                connection.set_verify_callback(SslVerifyMode::PEER, move |is_valid, chain| {
                    is_valid && check_name(chain, &host)
                });
            }
            Ok(())
        });
        Ok(connector)
    }

    /// The roots and the revocation lists.
    fn store(&self) -> Result<X509Store, Box<dyn Error>> {
        let mut store = X509StoreBuilder::new()?;
        if let Some(file) = &self.root_file {
            let (name, lookup) =
                (found("sslrootcert", file)?, store.add_lookup(X509Lookup::file())?);
            lookup
                .load_cert_file(name, SslFiletype::PEM)
                .map_err(|_| format!("sslrootcert {name} has no certificate in PEM"))?;
        }
        if self.has_system_roots {
            let roots = rustls_native_certs::load_native_certs().certs;
            if roots.is_empty() && self.root_file.is_none() {
                return Err("the system trusts no certificate: install ca-certificates, or name a file in sslrootcert".into());
            }
            for root in roots.iter().filter_map(|root| X509::from_der(root).ok()) {
                store.add_cert(root)?;
            }
        }
        if let Some(file) = &self.revocation_file {
            let (name, lookup) = (found("sslcrl", file)?, store.add_lookup(X509Lookup::file())?);
            lookup
                .load_crl_file(name, SslFiletype::PEM)
                .map_err(|_| format!("sslcrl {name} has no revocation list in PEM"))?;
        }
        if let Some(folder) = &self.revocation_folder {
            let name = found("sslcrldir", folder)?;
            store.add_lookup(X509Lookup::hash_dir())?.add_dir(name, SslFiletype::PEM)?;
        }
        if self.revocation_file.is_some() || self.revocation_folder.is_some() {
            store.set_flags(X509VerifyFlags::CRL_CHECK | X509VerifyFlags::CRL_CHECK_ALL)?;
        }
        Ok(store.build())
    }
}

/// The path of a parameter as OpenSSL takes it, if it can be opened.
pub(super) fn found<'path>(parameter: &str, path: &'path Path) -> Result<&'path str, String> {
    let named = format!("{parameter} {}", path.display());
    std::fs::File::open(path).map_err(|cause| format!("{named} cannot be read: {cause}"))?;
    path.to_str().ok_or_else(|| format!("{named} is not named in UTF-8"))
}

/// OpenSSL calls this for each certificate that it has accepted; the server's own has depth 0.
fn check_name(chain: &mut X509StoreContextRef, host: &str) -> bool {
    let is_right =
        chain.error_depth() > 0 || chain.current_cert().is_some_and(|own| is_for_host(own, host));
    if !is_right {
        chain.set_error(X509VerifyResult::APPLICATION_VERIFICATION);
    }
    is_right
}

/// Why a certificate was refused, without OpenSSL's places in its own source; `None` for another failure.
pub(super) fn refusal(cause: &tokio_postgres::Error) -> Option<String> {
    let handshake = cause.source()?.to_string();
    let (_, details) = handshake.split_once("certificate verify failed")?;
    Some(match details.rsplit_once(": ")? {
        (_, REFUSED_BY_CALLER) => {
            "its certificate is not for this host: connect by a name that the certificate has"
                .to_owned()
        }
        (_, reason) => format!(
            "its certificate is not trusted ({reason}): it needs a valid chain to a root in sslrootcert"
        ),
    })
}
