//! Checks that clients can use a certificate, before anything is served with it.
//!
//! PostgreSQL clients bind their login to its signature (RFC 5929), which is defined for RSA and ECDSA; with a
//! certificate that is no longer accepted, every login would fail.

use std::path::Path;

use error::{Code, Error, Result};
use jiff::Timestamp;
use x509_certificate::{
    CapturedX509Certificate, EcdsaCurve, KeyAlgorithm, SignatureAlgorithm as Signature,
};

/// What is accepted.
const ALLOWED: &str = "PEM, the server's own certificate first: ECDSA P-256 or RSA, valid today";

/// Refuses a certificate that clients cannot use at `now`; returns its end.
///
/// # Errors
/// `I67` saying what is wrong with it.
pub fn check(pem: &[u8], path: &Path, now: Timestamp) -> Result<Timestamp> {
    let wrong = |what: String| {
        Err(Error::input(Code::I67, format!("the certificate cannot be used: {what}"))
            .at(path.display())
            .allowed(ALLOWED)
            .remedy("have a new certificate issued, with such a key"))
    };
    let chain = CapturedX509Certificate::from_pem_multiple(pem).unwrap_or_default();
    let Some(own) = chain.first() else {
        return wrong("the file contains no certificate".to_owned());
    };
    match own.key_algorithm() {
        Some(KeyAlgorithm::Rsa | KeyAlgorithm::Ecdsa(EcdsaCurve::Secp256r1)) => {}
        Some(KeyAlgorithm::Ed25519) => return wrong("its key is Ed25519".to_owned()),
        Some(KeyAlgorithm::Ecdsa(_)) => return wrong("its key is ECDSA, not P-256".to_owned()),
        None => return wrong("its key is of an unknown kind".to_owned()),
    }
    // Of whoever issued it.
    if matches!(
        own.signature_algorithm(),
        None | Some(Signature::Ed25519 | Signature::NoSignature(_))
    ) {
        return wrong("it is signed with an algorithm that logins cannot be bound to".to_owned());
    }
    let day = |second: i64| {
        Timestamp::from_second(second)
            .map_or_else(|_| "?".to_owned(), |it| it.strftime("%Y-%m-%d").to_string())
    };
    let (from, until) =
        (own.validity_not_before().timestamp(), own.validity_not_after().timestamp());
    match now.as_second() {
        now if now < from => wrong(format!("it is only valid from {}", day(from))),
        now if now > until => wrong(format!("it expired on {}", day(until))),
        _ => Ok(Timestamp::from_second(until).unwrap_or(Timestamp::MAX)),
    }
}

#[cfg(test)]
mod tests {
    use rcgen::{CertificateParams, KeyPair, SignatureAlgorithm, date_time_ymd};

    use super::*;

    fn made(algorithm: &'static SignatureAlgorithm) -> String {
        let mut of = CertificateParams::new(["localhost".to_owned()]).unwrap();
        (of.not_before, of.not_after) = (date_time_ymd(2026, 1, 1), date_time_ymd(2027, 1, 1));
        of.self_signed(&KeyPair::generate_for(algorithm).unwrap()).unwrap().pem()
    }

    #[test]
    fn a_certificate_that_clients_cannot_use_is_refused_in_words() {
        let check =
            |pem: &str, at: &str| check(pem.as_bytes(), Path::new("cert.pem"), at.parse().unwrap());
        let now = "2026-12-18T12:00:00Z";
        let good = made(&rcgen::PKCS_ECDSA_P256_SHA256);
        check(&good, now).unwrap();
        for (pem, at, part) in [
            (made(&rcgen::PKCS_ED25519), now, "its key is Ed25519"),
            (made(&rcgen::PKCS_ECDSA_P384_SHA384), now, "not P-256"),
            (good.clone(), "2025-12-31T00:00:00Z", "only valid from 2026-01-01"),
            (good.clone(), "2027-01-02T00:00:00Z", "expired on 2027-01-01"),
            ("nothing".to_owned(), now, "contains no certificate"),
            (good.replace("MII", "AAA"), now, "contains no certificate"),
        ] {
            let refused = check(&pem, at).unwrap_err();
            assert!(refused.code() == "I67" && refused.to_string().contains(part), "{refused}");
        }
    }
}
