//! The certificate with which the mirror signs in, found and checked as libpq does it. Source: PostgreSQL 18, 32.19.2.

use std::fs;
use std::os::unix::fs::MetadataExt;
use std::path::Path;

use openssl::pkey::{PKey, Private};
use openssl::ssl::SslContextBuilder;

use super::tls_settings::{TlsSettings, in_home};
use super::trust::found;

/// Offers the certificate of `sslcert`, or else that of the home folder if there is one.
pub(super) fn offer(settings: &TlsSettings, context: &mut SslContextBuilder) -> Result<(), String> {
    if settings.text("sslcertmode") == Some("disable") {
        return Ok(());
    }
    let key_file = settings.path("sslkey");
    let Some(chain) = settings.path("sslcert").or_else(|| in_home("postgresql.crt")) else {
        return key_file.map_or(Ok(()), |_| {
            Err("sslkey has no certificate: name its file in sslcert".to_owned())
        });
    };
    let chain = found("sslcert", &chain)?;
    context
        .set_certificate_chain_file(chain)
        .map_err(|_| format!("sslcert {chain} has no usable certificate in PEM"))?;
    let key_file = key_file
        .or_else(|| in_home("postgresql.key"))
        .ok_or_else(|| format!("sslcert {chain} has no key: name its file in sslkey"))?;
    let key = read_key(&key_file, settings.text("sslpassword").unwrap_or_default())?;
    context
        .set_private_key(&key)
        .and_then(|()| context.check_private_key())
        .map_err(|_| format!("sslkey {} is not the key of sslcert {chain}", key_file.display()))
}

/// A key in PEM or DER. OpenSSL always gets a password, so that it never asks at the terminal.
fn read_key(file: &Path, password: &str) -> Result<PKey<Private>, String> {
    let named = format!("sslkey {}", file.display());
    let unreadable = |cause| format!("{named} cannot be read: {cause}");
    let facts = fs::metadata(file).map_err(unreadable)?;
    // The group may read a key that root owns.
    let forbidden = if facts.uid() == 0 { 0o037 } else { 0o077 };
    if !facts.is_file() || facts.mode() & forbidden != 0 {
        return Err(format!("{named} must be a file that others cannot use: run chmod 600 on it"));
    }
    let bytes = fs::read(file).map_err(unreadable)?;
    let give_password = |buffer: &mut [u8]| {
        let length = password.len().min(buffer.len());
        buffer[..length].copy_from_slice(&password.as_bytes()[..length]);
        Ok(length)
    };
    PKey::private_key_from_pem_callback(&bytes, give_password)
        .or_else(|_| PKey::private_key_from_der(&bytes))
        .map_err(|_| format!("{named} has no key in PEM or DER, or needs the right sslpassword"))
}
