//! Connects to the database of a copy, with the settings of TLS as libpq has them.
//!
//! Three things differ. Without `sslmode`, another machine needs `verify-full`. Where libpq refuses for lack of a root
//! file, the system's roots are used, and the name is then always checked. A file that is named must be readable.
//! Source: PostgreSQL 16, 34.1.2 and 34.19.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use error::{Code, Error, Result};
use openssl::ssl::{SslConnector, SslMethod, SslVersion};
use percent_encoding::percent_decode_str;
use postgres_openssl::{MakeTlsConnector, set_postgresql_alpn};
use tokio_postgres::config::{ChannelBinding, Host, SslMode, SslNegotiation};
use tokio_postgres::{Client, Config};

use super::tls_settings::{TlsSettings, in_home};
use super::trust::{Trust, refusal};
use super::variables::{self, Variables};
use super::{chain, client_certificate, password_file};

/// 30 s: for a connection and its login, unless the address has `connect_timeout`.
const PATIENCE: Duration = Duration::from_secs(30);

/// The value of `sslrootcert` that stands for the system's roots.
const SYSTEM: &str = "system";

/// The values of `sslmode`, from the weakest.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Mode {
    Disable,
    Allow,
    Prefer,
    Require,
    VerifyCa,
    VerifyFull,
}

const MODES: [(&str, Mode); 6] = [
    ("disable", Mode::Disable),
    ("allow", Mode::Allow),
    ("prefer", Mode::Prefer),
    ("require", Mode::Require),
    ("verify-ca", Mode::VerifyCa),
    ("verify-full", Mode::VerifyFull),
];

/// The versions of TLS, from the oldest.
const VERSIONS: [(&str, SslVersion); 4] = [
    ("TLSv1", SslVersion::TLS1),
    ("TLSv1.1", SslVersion::TLS1_1),
    ("TLSv1.2", SslVersion::TLS1_2),
    ("TLSv1.3", SslVersion::TLS1_3),
];

const BINDINGS: [(&str, ChannelBinding); 3] = [
    ("disable", ChannelBinding::Disable),
    ("prefer", ChannelBinding::Prefer),
    ("require", ChannelBinding::Require),
];

const NEGOTIATIONS: [(&str, SslNegotiation); 2] =
    [("postgres", SslNegotiation::Postgres), ("direct", SslNegotiation::Direct)];

/// An address that was read.
struct Address {
    config: Config,
    /// The password file, if one is named.
    password_file: Option<PathBuf>,
    mode: Option<Mode>,
    /// Whether `PGREQUIRESSL` forbids a plain connection where no mode is stated.
    requires_tls: bool,
    sends_name: bool,
    oldest_version: SslVersion,
    newest_version: Option<SslVersion>,
    settings: TlsSettings,
}

/// Connects to a URL, or to a list of keywords and values.
///
/// # Errors
/// `I69` when the address is invalid, or the database does not answer or is not trusted.
pub async fn connect(address: &str) -> Result<Client> {
    let text = |raw: OsString| raw.to_string_lossy().into_owned();
    let variables = std::env::vars_os().map(|(name, value)| (text(name), text(value))).collect();
    let address = Address::read(address, &variables).map_err(unusable)?;
    let (mode, tls) = (address.mode(), address.connector().map_err(unusable)?);
    let mut config = address.config;
    let ignored_file = password_file::fill(&mut config, address.password_file).map_err(unusable)?;
    config.application_name("quorate mirror");
    let attempts: &[SslMode] = match mode {
        Mode::Disable => &[SslMode::Disable],
        Mode::Allow => &[SslMode::Disable, SslMode::Require],
        Mode::Prefer => &[SslMode::Prefer, SslMode::Disable],
        Mode::Require | Mode::VerifyCa | Mode::VerifyFull => &[SslMode::Require],
    };
    let hosts = u32::try_from(config.get_hosts().len().max(1)).unwrap_or(u32::MAX);
    let patience = config.get_connect_timeout().copied().unwrap_or(PATIENCE);
    config.connect_timeout(patience);
    let mut causes = Vec::new();
    for attempt in attempts {
        let connected = config.ssl_mode(*attempt).connect(tls.clone());
        match tokio::time::timeout(patience.saturating_mul(hosts), connected).await {
            Ok(Ok((client, connection))) => {
                tokio::spawn(connection);
                return Ok(client);
            }
            Ok(Err(cause)) => causes.push(refusal(&cause).unwrap_or_else(|| chain(&cause))),
            Err(_) => {
                causes.push(format!("it did not answer in {} seconds", patience.as_secs()));
                break;
            }
        }
    }
    causes.dedup();
    let causes = causes.join("; then ");
    Err(unusable(match ignored_file {
        Some(reason) => format!("{causes}; {reason}"),
        None => causes,
    }))
}

fn unusable(cause: impl std::fmt::Display) -> Error {
    Error::input(Code::I69, format!("the database cannot be used: {cause}")).allowed(
        "postgres://user@host:port/database?sslmode=MODE&sslrootcert=FILE, with the password in PGPASSWORD \
         or ~/.pgpass; without sslmode, another machine needs verify-full",
    )
}

/// Checks the form of an address, without connecting.
///
/// # Errors
/// What is wrong with it.
pub fn check_address(address: &str) -> Result<(), String> {
    Address::read(address, &BTreeMap::new()).map(drop)
}

impl Address {
    /// The address takes precedence over the variables of the environment.
    fn read(text: &str, variables: &Variables) -> Result<Self, String> {
        let (mut rest, parameters) = parameters(text);
        let mut settings = TlsSettings::of_variables(variables)?;
        if parameters.iter().all(|parameter| parameter.key != "port") {
            variables::add_port_to_url(&mut rest, variables)?;
        }
        let mut password_file = variables.get("PGPASSFILE").cloned();
        for Parameter { key, value, text } in parameters {
            if key == "passfile" {
                password_file = Some(value);
            } else if !settings.take(&key, &value) {
                rest += text;
            }
        }
        settings.check_limits()?;
        let mut config: Config = rest.parse().map_err(|it: tokio_postgres::Error| chain(&it))?;
        variables::fill(&mut config, variables)?;
        if let Some(binding) = settings.choice("channel_binding", &BINDINGS)? {
            config.channel_binding(binding);
        }
        if let Some(negotiation) = settings.choice("sslnegotiation", &NEGOTIATIONS)? {
            config.ssl_negotiation(negotiation);
        }
        let address = Self {
            config,
            password_file: password_file.filter(|path| !path.is_empty()).map(PathBuf::from),
            mode: settings.choice("sslmode", &MODES)?,
            requires_tls: settings.switch("requiressl")?.unwrap_or(false),
            sends_name: settings.switch("sslsni")?.unwrap_or(true),
            oldest_version: settings
                .choice("ssl_min_protocol_version", &VERSIONS)?
                .unwrap_or(SslVersion::TLS1_2),
            newest_version: settings.choice("ssl_max_protocol_version", &VERSIONS)?,
            settings,
        };
        address.contradiction().map_or(Ok(address), |cause| Err(cause.to_owned()))
    }

    /// Settings that exclude each other.
    fn contradiction(&self) -> Option<&'static str> {
        let rank = |version| VERSIONS.iter().position(|(_, known)| *known == version);
        let is_direct = self.config.get_ssl_negotiation() == SslNegotiation::Direct;
        if self.roots() == Some(SYSTEM) && self.mode.is_some_and(|mode| mode < Mode::VerifyFull) {
            Some("sslrootcert=system needs sslmode=verify-full")
        } else if is_direct && self.mode.unwrap_or_else(|| self.mode()) < Mode::Require {
            Some("sslnegotiation=direct needs sslmode=require or stronger")
        } else if self.newest_version.is_some_and(|newest| rank(newest) < rank(self.oldest_version))
        {
            Some(
                "ssl_max_protocol_version is below ssl_min_protocol_version, which is TLSv1.2 by default",
            )
        } else {
            None
        }
    }

    fn roots(&self) -> Option<&str> {
        self.settings.text("sslrootcert")
    }

    /// Reads the files of TLS, and returns what makes connections.
    fn connector(&self) -> Result<MakeTlsConnector, Box<dyn std::error::Error>> {
        let mut builder = SslConnector::builder(SslMethod::tls_client())?;
        builder.set_min_proto_version(Some(self.oldest_version))?;
        if self.newest_version.is_some() {
            builder.set_max_proto_version(self.newest_version)?;
        }
        set_postgresql_alpn(&mut builder)?;
        if self.mode() != Mode::Disable {
            client_certificate::offer(&self.settings, &mut builder)?;
        }
        self.trust().connector(builder, self.sends_name)
    }

    /// The mode that applies.
    fn mode(&self) -> Mode {
        let (hosts, numbers) = (self.config.get_hosts(), self.config.get_hostaddrs());
        if numbers.is_empty() && hosts.iter().all(|it| matches!(it, Host::Unix(_))) {
            return Mode::Disable;
        }
        let is_near = |it: &Host| match it {
            Host::Tcp(name) => ["localhost", "127.0.0.1", "::1"].contains(&name.as_str()),
            Host::Unix(_) => true,
        };
        let is_near =
            hosts.iter().all(is_near) && numbers.iter().all(std::net::IpAddr::is_loopback);
        let may_be_unverified = is_near && self.roots() != Some(SYSTEM);
        let weakest = if self.requires_tls { Mode::Require } else { Mode::Prefer };
        self.mode.unwrap_or(if may_be_unverified { weakest } else { Mode::VerifyFull })
    }

    /// The certificates that are accepted.
    fn trust(&self) -> Trust {
        let revocation_folder = self.settings.path("sslcrldir");
        let mode = self.mode();
        let (root_file, has_system_roots) = match (self.roots(), in_home("root.crt")) {
            _ if mode == Mode::Disable => return Trust::default(),
            (Some(SYSTEM), _) => (None, true),
            (Some(file), _) => (Some(file.into()), false),
            // An address that says nothing of TLS is valid with the system's roots, whatever else is trusted.
            (None, Some(file)) => (Some(file), self.mode.is_none() && mode == Mode::VerifyFull),
            (None, None) => (None, mode >= Mode::VerifyCa),
        };
        // The list in the home folder goes with a root file: it says nothing of the system's authorities.
        let usual_list =
            in_home("root.crl").filter(|_| root_file.is_some() && revocation_folder.is_none());
        Trust {
            root_file,
            has_system_roots,
            revocation_file: self.settings.path("sslcrl").or(usual_list),
            revocation_folder,
            // The system's authorities sign for anybody's own name.
            checks_name: mode == Mode::VerifyFull || has_system_roots,
        }
    }
}

/// One parameter of an address.
struct Parameter<'address> {
    key: String,
    value: String,
    /// As it was written, with what separates it from the next.
    text: &'address str,
}

/// What comes before the parameters of an address, and those. The driver reports malformed ones.
fn parameters(address: &str) -> (String, Vec<Parameter<'_>>) {
    if !["postgres://", "postgresql://"].iter().any(|it| address.starts_with(it)) {
        let mut rest = address.trim_start();
        let next = || {
            let parameter = (!rest.is_empty()).then(|| keyword(rest))?;
            rest = &rest[parameter.text.len()..];
            Some(parameter)
        };
        return (String::new(), std::iter::from_fn(next).collect());
    }
    // A password may contain a question mark.
    let login = address.splitn(4, '/').take(3).map(str::len).sum::<usize>() + 2;
    let host = address[..login].find('@').unwrap_or(0);
    let query = address[host..].find('?').map_or(address.len(), |at| host + at + 1);
    let decoded = |text: &str| percent_decode_str(text).decode_utf8_lossy().into_owned();
    let all = address[query..].split_inclusive('&').map(|text| {
        let (key, value) = text.trim_end_matches('&').split_once('=').unwrap_or_default();
        Parameter { key: decoded(key), value: decoded(value), text }
    });
    (address[..query].to_owned(), all.collect())
}

/// The first `key = value` of a text. A value may be in single quotes, and a backslash protects the next character.
fn keyword(text: &str) -> Parameter<'_> {
    let malformed = Parameter { key: String::new(), value: String::new(), text };
    let Some((key, rest)) = text.split_once('=') else { return malformed };
    let rest = rest.trim_start();
    let is_quoted = rest.starts_with('\'');
    let (mut letters, mut value) = (rest[usize::from(is_quoted)..].chars(), String::new());
    loop {
        match letters.next() {
            None if is_quoted => return malformed,
            None => break,
            Some('\'') if is_quoted => break,
            Some(it) if it.is_whitespace() && !is_quoted => break,
            Some('\\') => value.extend(letters.next()),
            Some(it) => value.push(it),
        }
    }
    let text = &text[..text.len() - letters.as_str().trim_start().len()];
    Parameter { key: key.trim_end().to_owned(), value, text }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_forms_of_an_address_say_how_tls_is_used() {
        for (text, mode, roots) in [
            ("postgres://a@localhost/d", Mode::Prefer, None),
            ("postgres://a@db/d", Mode::VerifyFull, None),
            ("postgres://a@%2Ftmp/d?sslmode=verify-full", Mode::Disable, None),
            ("postgres://a@localhost/d?sslrootcert=system", Mode::VerifyFull, Some(SYSTEM)),
            ("postgres://a:b?c@db/d?sslmode=allow&port=1", Mode::Allow, None),
            (
                "postgresql://db/d?sslrootcert=/a%20b@c&sslmode=require",
                Mode::Require,
                Some("/a b@c"),
            ),
            ("hostaddr=192.0.2.1 dbname=d", Mode::VerifyFull, None),
            ("host=localhost hostaddr=192.0.2.1 dbname=d", Mode::VerifyFull, None),
            (
                r" host=db sslrootcert = '/a \'b' sslmode=verify-ca dbname=d",
                Mode::VerifyCa,
                Some("/a 'b"),
            ),
            ("password='x sslmode=disable' host=db dbname=d", Mode::VerifyFull, None),
        ] {
            let address = Address::read(text, &BTreeMap::new()).unwrap();
            let found = (address.mode(), address.roots(), address.config.get_dbname());
            assert_eq!(found, (mode, roots, Some("d")), "{text}");
        }
        let variables = [("PGSSLMODE".to_owned(), "disable".to_owned())].into();
        let mode = |text| Address::read(text, &variables).unwrap().mode();
        assert_eq!(
            [mode("host=db"), mode("host=db sslmode=require")],
            [Mode::Disable, Mode::Require]
        );
    }

    #[test]
    fn variables_give_what_the_address_leaves_out() {
        let given =
            "PGHOST=far PGPORT=6000 PGUSER=ada PGDATABASE=copy PGPASSWORD=word PGPASSFILE=/file";
        let pairs = given.split(' ').filter_map(|pair| pair.split_once('='));
        let variables: Variables =
            pairs.map(|(name, value)| (name.to_owned(), value.to_owned())).collect();
        for (text, expected) in [
            ("postgres://", "host=far port=6000 user=ada dbname=copy password=word"),
            ("postgres://bo@db/d", "host=db port=6000 user=bo dbname=d password=word"),
            ("postgres://bo:a?b@[::1]", "host=::1 port=6000 user=bo dbname=copy password=a?b"),
            ("postgres://db:5432", "host=db port=5432 user=ada dbname=copy password=word"),
            ("port=1 dbname=d", "host=far port=1 user=ada dbname=d password=word"),
        ] {
            let address = Address::read(text, &variables).unwrap();
            assert_eq!(address.config, expected.parse::<Config>().unwrap(), "{text}");
            assert_eq!(address.password_file, Some(PathBuf::from("/file")));
        }
        let address = Address::read("passfile=/other", &variables).unwrap();
        assert_eq!(address.password_file, Some(PathBuf::from("/other")));
        // A host from the environment is verified like any other.
        assert_eq!(address.mode(), Mode::VerifyFull);
    }

    #[test]
    fn no_variable_of_tls_is_ignored() {
        let names = "PGSSLMODE PGREQUIRESSL PGSSLNEGOTIATION PGSSLCOMPRESSION PGSSLCERT PGSSLKEY PGSSLCERTMODE \
                     PGSSLROOTCERT PGSSLSNI PGSSLMINPROTOCOLVERSION PGSSLMAXPROTOCOLVERSION PGCHANNELBINDING \
                     PGREQUIREAUTH PGREQUIREPEER PGGSSENCMODE PGSERVICE PGSSLOFTOMORROW";
        for name in names.split(' ') {
            let variables = [(name.to_owned(), "/nonsense".to_owned())].into();
            let address = Address::read("host=localhost", &variables);
            let refusal = address
                .and_then(|read| read.connector().map(drop).map_err(|cause| cause.to_string()));
            assert!(refusal.expect_err(name).to_uppercase().contains(&name[2..]), "{name}");
        }
        let variables = [("PGREQUIRESSL".to_owned(), "1".to_owned())].into();
        let mode = |text| Address::read(text, &variables).unwrap().mode();
        assert_eq!(["host=localhost", "host=db"].map(mode), [Mode::Require, Mode::VerifyFull]);
    }

    #[test]
    fn a_wrong_address_is_refused_with_its_cause() {
        for (text, cause) in [
            ("postgres://db/d?sslmode=verify", "none of disable, allow"),
            ("postgres://db/d?sslmode=require&sslrootcert=system", "needs sslmode=verify-full"),
            ("postgres://db/d?sslmode", "unterminated"),
            ("host=db sslrootcert='open", "unterminated"),
            ("host=db sslmode=allow sslnegotiation=direct", "needs sslmode=require"),
            ("host=db sslkeylogfile=keys", "cannot honour sslkeylogfile"),
            ("host=db sslcertmode=require", "cannot honour sslcertmode"),
            ("host=db sslnothing=1", "sslnothing"),
        ] {
            let told = check_address(text).unwrap_err();
            assert!(told.contains(cause), "{text}: {told}");
        }
    }
}
