//! Connects to the database of a copy, with `sslmode`, `sslrootcert`, `sslcrl` and `sslcrldir` as libpq has them.
//!
//! Three things differ. Without `sslmode`, another machine needs `verify-full`. Where libpq refuses for lack of a root
//! file, the system's roots are used, and the name is then always checked. A file that is named must be readable.
//! Source: PostgreSQL 16, 34.1.2 and 34.19.

use std::path::PathBuf;
use std::time::Duration;

use error::{Code, Error, Result};
use percent_encoding::percent_decode_str;
use tokio_postgres::config::{Host, SslMode};
use tokio_postgres::{Client, Config};

use super::chain;
use super::trust::{Trust, refusal};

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

/// An address that was read.
struct Address {
    config: Config,
    mode: Option<Mode>,
    roots: Option<String>,
    revocation_file: Option<PathBuf>,
    revocation_folder: Option<PathBuf>,
}

/// Connects to a URL, or to a list of keywords and values.
///
/// # Errors
/// `I69` when the address is invalid, or the database does not answer or is not trusted.
pub async fn connect(address: &str) -> Result<Client> {
    let address = Address::read(address, |name| std::env::var(name).ok()).map_err(unusable)?;
    let (mode, tls) = (address.mode(), address.trust().connector().map_err(unusable)?);
    let mut config = address.config;
    if config.get_password().is_none()
        && let Some(password) = std::env::var_os("PGPASSWORD")
    {
        config.password(password.to_string_lossy().as_bytes());
    }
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
    Err(unusable(causes.join("; then ")))
}

fn unusable(cause: impl std::fmt::Display) -> Error {
    Error::input(Code::I69, format!("the database cannot be used: {cause}")).allowed(
        "postgres://user@host:port/database?sslmode=MODE&sslrootcert=FILE, with the password in PGPASSWORD; \
         without sslmode, another machine needs verify-full",
    )
}

/// Checks the form of an address, without connecting.
///
/// # Errors
/// What is wrong with it.
pub fn check_address(address: &str) -> Result<(), String> {
    Address::read(address, |_| None).map(drop)
}

impl Address {
    /// The address takes precedence over the variables of the environment.
    fn read(text: &str, variable: impl Fn(&str) -> Option<String>) -> Result<Self, String> {
        let (mut rest, parameters) = parameters(text);
        let (mut mode, mut roots) = (variable("PGSSLMODE"), variable("PGSSLROOTCERT"));
        let (mut list, mut lists) = (variable("PGSSLCRL"), variable("PGSSLCRLDIR"));
        for Parameter { key, value, text } in parameters {
            match key.as_str() {
                "sslmode" => mode = Some(value),
                "sslrootcert" => roots = Some(value),
                "sslcrl" => list = Some(value),
                "sslcrldir" => lists = Some(value),
                _ => rest += text,
            }
        }
        let mut config: Config = rest.parse().map_err(|it: tokio_postgres::Error| chain(&it))?;
        if config.get_hosts().is_empty() {
            // TLS needs a name.
            for host in config.get_hostaddrs().to_vec() {
                config.host(host.to_string());
            }
        }
        let known = |name: String| {
            let all = || MODES.map(|it| it.0).join(", ");
            let mode = MODES.iter().find(|it| it.0 == name).map(|it| it.1);
            mode.ok_or_else(|| format!("sslmode is `{name}`, which is none of {}", all()))
        };
        let mode = mode.filter(|it| !it.is_empty()).map(known).transpose()?;
        let roots = roots.filter(|it| !it.is_empty());
        if roots.as_deref() == Some(SYSTEM) && mode.is_some_and(|it| it < Mode::VerifyFull) {
            return Err("sslrootcert=system needs sslmode=verify-full".to_owned());
        }
        let [revocation_file, revocation_folder] =
            [list, lists].map(|path| path.filter(|it| !it.is_empty()).map(PathBuf::from));
        Ok(Self { config, mode, roots, revocation_file, revocation_folder })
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
        let may_be_plain = is_near && self.roots.as_deref() != Some(SYSTEM);
        self.mode.unwrap_or(if may_be_plain { Mode::Prefer } else { Mode::VerifyFull })
    }

    /// The certificates that are accepted.
    fn trust(&self) -> Trust {
        let in_home = |name: &str| {
            Some(std::env::home_dir()?.join(".postgresql").join(name)).filter(|it| it.exists())
        };
        let mode = self.mode();
        let (root_file, has_system_roots) = match (self.roots.as_deref(), in_home("root.crt")) {
            _ if mode == Mode::Disable => return Trust::default(),
            (Some(SYSTEM), _) => (None, true),
            (Some(file), _) => (Some(file.into()), false),
            // An address that says nothing of TLS is valid with the system's roots, whatever else is trusted.
            (None, Some(file)) => (Some(file), self.mode.is_none() && mode == Mode::VerifyFull),
            (None, None) => (None, mode >= Mode::VerifyCa),
        };
        // The list in the home folder goes with a root file: it says nothing of the system's authorities.
        let usual_list =
            in_home("root.crl").filter(|_| root_file.is_some() && self.revocation_folder.is_none());
        Trust {
            root_file,
            has_system_roots,
            revocation_file: self.revocation_file.clone().or(usual_list),
            revocation_folder: self.revocation_folder.clone(),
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
            let address = Address::read(text, |_| None).unwrap();
            let found = (address.mode(), address.roots.as_deref(), address.config.get_dbname());
            assert_eq!(found, (mode, roots, Some("d")), "{text}");
        }
        let variable = |name: &str| (name == "PGSSLMODE").then(|| "disable".to_owned());
        let mode = |text| Address::read(text, variable).unwrap().mode();
        assert_eq!(
            [mode("host=db"), mode("host=db sslmode=require")],
            [Mode::Disable, Mode::Require]
        );
    }

    #[test]
    fn a_wrong_address_is_refused_with_its_cause() {
        for (text, cause) in [
            ("postgres://db/d?sslmode=verify", "none of disable, allow"),
            ("postgres://db/d?sslmode=require&sslrootcert=system", "needs sslmode=verify-full"),
            ("postgres://db/d?sslmode", "unterminated"),
            ("host=db sslrootcert='open", "unterminated"),
            ("host=db sslnothing=1", "sslnothing"),
        ] {
            let told = check_address(text).unwrap_err();
            assert!(told.contains(cause), "{text}: {told}");
        }
    }
}
