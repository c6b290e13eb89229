//! The certificates by which the nodes of one instance know each other.
//!
//! The instance is its own authority. A certificate names a role, not a host, so nodes may change their addresses.
//! Guarantee: both ends of every connection have shown a certificate of this authority, under TLS 1.3.

use std::fmt::{self, Display};
use std::os::unix::fs::PermissionsExt;
use std::path::Path;
use std::sync::Arc;

use error::{Code, Error, Result};
use jiff::civil::Date;
use jiff::{Timestamp, ToSpan, tz::TimeZone};
use rcgen::{
    BasicConstraints, CertificateParams, CertifiedIssuer, DnType, ExtendedKeyUsagePurpose, IsCa,
    KeyPair, PKCS_ED25519,
};
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer, ServerName};
use tokio_rustls::rustls::server::{ParsedCertificate, WebPkiClientVerifier};
use tokio_rustls::rustls::{self, ClientConfig, RootCertStore, ServerConfig};
use tokio_rustls::{TlsAcceptor, TlsConnector};
use vault::instance::Instance;

/// What precedes the 32 bytes of an Ed25519 key in PKCS #8 (RFC 8410 §7).
const PKCS8: [u8; 16] = [0x30, 0x2e, 2, 1, 0, 0x30, 5, 6, 3, 0x2b, 0x65, 0x70, 4, 0x22, 4, 0x20];

/// What a node may do.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// Submits tasks.
    Coordinator,
    /// Queues them.
    Scheduler,
    /// Fetches and runs them.
    Worker,
}

impl Role {
    /// The name in its certificates; no resolver knows names under `.invalid` (RFC 6761 §6.4).
    pub(crate) fn name(self) -> Result<ServerName<'static>> {
        format!("{self}.quorate.invalid").try_into().map_err(|it| Error::fault_from(Code::F03, it))
    }

    /// The role that a certificate names.
    pub(crate) fn of(certificate: &CertificateDer<'_>) -> Option<Self> {
        let parsed = ParsedCertificate::try_from(certificate).ok()?;
        let is_named = |name| rustls::client::verify_server_name(&parsed, &name).is_ok();
        let all = [Self::Coordinator, Self::Scheduler, Self::Worker];
        all.into_iter().find(|it| it.name().is_ok_and(is_named))
    }
}

impl Display for Role {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(match self {
            Self::Coordinator => "coordinator",
            Self::Scheduler => "scheduler",
            Self::Worker => "worker",
        })
    }
}

/// A new key, its certificate and the authority's certificate, as PEM; valid from yesterday until the day `until` begins.
///
/// # Errors
/// A fault when the authority's key cannot be read or made.
pub fn issue(instance: &Instance, role: Role, until: Date) -> Result<String> {
    let secret = [&PKCS8[..], &vault::keys::cluster_authority(instance)?].concat();
    let name = role.name()?.to_str().into_owned();
    let day = |it: Date| {
        rcgen::date_time_ymd(it.year().into(), it.month().unsigned_abs(), it.day().unsigned_abs())
    };
    let sign = || {
        let mut own = CertificateParams::default();
        own.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
        own.distinguished_name.push(DnType::CommonName, "Quorate cluster");
        let secret = KeyPair::from_pkcs8_der_and_sign_algo(&secret.into(), &PKCS_ED25519)?;
        let authority = CertifiedIssuer::self_signed(own, secret)?;
        let mut node = CertificateParams::new([name])?;
        node.distinguished_name
            .push(DnType::CommonName, format!("{role} of {}", instance.config.name));
        (node.not_before, node.not_after) = (day(today().saturating_sub(1.day())), day(until));
        node.extended_key_usages = vec![match role {
            Role::Scheduler => ExtendedKeyUsagePurpose::ServerAuth,
            Role::Coordinator | Role::Worker => ExtendedKeyUsagePurpose::ClientAuth,
        }];
        let key = KeyPair::generate_for(&PKCS_ED25519)?;
        let signed = node.signed_by(&key, &authority)?;
        Ok([key.serialize_pem(), signed.pem(), authority.pem()].concat())
    };
    sign().map_err(|cause: rcgen::Error| Error::fault_from(Code::F03, cause))
}

/// The day of the machine's clock, by which TLS judges certificates.
fn today() -> Date {
    TimeZone::UTC.to_datetime(Timestamp::now()).date()
}

/// A node's key and certificate, and the authority that it trusts.
pub struct Identity {
    key: PrivateKeyDer<'static>,
    own: CertificateDer<'static>,
    authority: Arc<RootCertStore>,
}

impl Identity {
    /// Reads a file that [`issue`] wrote for a role.
    ///
    /// # Errors
    /// `C01` when it is missing, open to everybody, damaged or of another role.
    pub fn read(path: &Path, role: Role) -> Result<Self> {
        let wrong = |what: &dyn Display| {
            Error::input(Code::C01, format!("the certificate cannot be used: {what}"))
                .at(path.display())
                .remedy(format!(
                    "where the data folder is, run `quorate cluster certificate {role} FILE`, and copy FILE here with mode 0600"
                ))
        };
        let pem = std::fs::read(path).map_err(|cause| wrong(&cause))?;
        let identity =
            Self::parse(&pem).ok_or_else(|| wrong(&"it lacks the key or a certificate"))?;
        if path.metadata().is_ok_and(|it| it.permissions().mode() & 0o007 != 0) {
            return Err(wrong(&"every user of this machine can read its key"));
        }
        match Role::of(&identity.own) {
            Some(own) if own == role => Ok(identity),
            Some(own) => Err(wrong(&format_args!("it is a {own}'s, not a {role}'s"))),
            None => Err(wrong(&"it is not one of a Quorate cluster")),
        }
    }

    /// The coordinator's, which is made for each job and never stored.
    pub(crate) fn of_coordinator(instance: &Instance) -> Result<Self> {
        let pem = issue(instance, Role::Coordinator, today().saturating_add(7.days()))?;
        Self::parse(pem.as_bytes())
            .ok_or_else(|| Error::fault(Code::F03, "a new certificate is invalid"))
    }

    fn parse(pem: &[u8]) -> Option<Self> {
        let mut chain = CertificateDer::pem_slice_iter(pem);
        let (own, mut authority) = (chain.next()?.ok()?, RootCertStore::empty());
        authority.add(chain.next()?.ok()?).ok()?;
        Some(Self {
            key: PrivateKeyDer::from_pem_slice(pem).ok()?,
            own,
            authority: Arc::new(authority),
        })
    }

    /// Accepts only nodes of the same authority.
    pub(crate) fn acceptor(self) -> Result<TlsAcceptor> {
        #[expect(deprecated, reason = "rustls prefers AWS-LC, but our other libraries use ring")]
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let verifier =
            WebPkiClientVerifier::builder_with_provider(self.authority, provider.clone());
        let verifier = verifier.build().map_err(|it| unusable(&it))?;
        let mut config = ServerConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&rustls::version::TLS13])
            .and_then(|it| {
                it.with_client_cert_verifier(verifier).with_single_cert(vec![self.own], self.key)
            })
            .map_err(|it| unusable(&it))?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        Ok(Arc::new(config).into())
    }

    /// Connects only to a scheduler of the same authority.
    pub(crate) fn connector(self) -> Result<TlsConnector> {
        #[expect(deprecated, reason = "rustls prefers AWS-LC, but our other libraries use ring")]
        let provider = Arc::new(rustls::crypto::ring::default_provider());
        let mut config = ClientConfig::builder_with_provider(provider)
            .with_protocol_versions(&[&rustls::version::TLS13])
            .and_then(|it| {
                it.with_root_certificates(self.authority)
                    .with_client_auth_cert(vec![self.own], self.key)
            })
            .map_err(|it| unusable(&it))?;
        config.alpn_protocols = vec![b"h2".to_vec()];
        Ok(Arc::new(config).into())
    }
}

fn unusable(cause: &dyn Display) -> Error {
    Error::input(Code::C01, format!("the certificate cannot be used: {cause}"))
        .remedy("issue a new one with `quorate cluster certificate`")
}
