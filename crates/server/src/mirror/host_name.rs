//! Whether a certificate that OpenSSL has accepted names the host, by PostgreSQL's rule.
//!
//! libpq does not leave this comparison to OpenSSL either, whose rule differs: it refuses `CN=192.0.2.1` and
//! `*.internal`, and accepts a second common name. Source: PostgreSQL 16, 34.19.1.

use std::net::IpAddr;

use openssl::x509::X509Ref;
use x509_cert::Certificate;
use x509_cert::der::Decode;
use x509_cert::der::oid::db::rfc4519::COMMON_NAME;
use x509_cert::ext::pkix::SubjectAltName;
use x509_cert::ext::pkix::name::GeneralName;

/// Whether one of the names of a certificate is `host`, which is a name or an IP address.
pub(super) fn is_for_host(certificate: &X509Ref, host: &str) -> bool {
    let address = host.parse::<IpAddr>().ok();
    // An IPv6 address has several spellings.
    let host = address.map_or_else(|| host.to_owned(), |address| address.to_string());
    names(certificate, address.is_some()).iter().flatten().any(|name| is_name_of(name, &host))
}

/// The alternative names, and the first common name if none of those is of the host's kind; `None` if they are malformed.
fn names(certificate: &X509Ref, host_is_address: bool) -> Option<Vec<String>> {
    let certificate = Certificate::from_der(&certificate.to_der().ok()?).ok()?;
    let certificate = certificate.tbs_certificate();
    let alternatives = certificate.get_extension::<SubjectAltName>().ok()?;
    let (mut names, mut has_kind) = (Vec::new(), false);
    for alternative in alternatives.into_iter().flat_map(|(_, SubjectAltName(all))| all) {
        match alternative {
            GeneralName::DnsName(name) => {
                has_kind |= !host_is_address;
                names.push(name.to_string());
            }
            GeneralName::IpAddress(address) => {
                has_kind |= host_is_address;
                let short = <[u8; 4]>::try_from(address.as_bytes()).map(IpAddr::from);
                let long = <[u8; 16]>::try_from(address.as_bytes()).map(IpAddr::from);
                names.push(short.or(long).ok()?.to_string());
            }
            _ => {}
        }
    }
    let mut parts = certificate.subject().iter();
    let common = parts.find(|part| part.oid == COMMON_NAME).filter(|_| !has_kind);
    names.extend(common.map(|name| String::from_utf8_lossy(name.value.value()).into_owned()));
    Some(names)
}

/// A leading asterisk stands for one label.
fn is_name_of(name: &str, host: &str) -> bool {
    let below = name.strip_prefix("*.").zip(host.split_once('.'));
    name.eq_ignore_ascii_case(host)
        || below.is_some_and(|(domain, (_, of_host))| domain.eq_ignore_ascii_case(of_host))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_asterisk_stands_for_one_label() {
        let hosts = ["db.example.org", "DB.Example.org", "a.db.example.org", "example.org"];
        assert_eq!(hosts.map(|it| is_name_of("*.example.org", it)), [true, true, false, false]);
    }
}
