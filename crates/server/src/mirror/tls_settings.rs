//! Every setting of libpq that secures a connection, from an address or the environment: each is honoured or refused.
//!
//! Source: PostgreSQL 18, 32.1.2 and 32.15.

use std::collections::BTreeMap;
use std::path::PathBuf;

/// A keyword of libpq.
struct Setting {
    keyword: &'static str,
    /// Empty if it has none.
    variable: &'static str,
    limit: Option<Limit>,
}

/// The only values of a setting that the mirror can honour, and what to do about another.
struct Limit {
    values: &'static [&'static str],
    remedy: &'static str,
}

const fn honoured(keyword: &'static str, variable: &'static str) -> Setting {
    Setting { keyword, variable, limit: None }
}

const fn limited(
    keyword: &'static str,
    variable: &'static str,
    values: &'static [&'static str],
    remedy: &'static str,
) -> Setting {
    Setting { keyword, variable, limit: Some(Limit { values, remedy }) }
}

const SETTINGS: &[Setting] = &[
    honoured("sslmode", "PGSSLMODE"),
    honoured("requiressl", "PGREQUIRESSL"),
    honoured("sslrootcert", "PGSSLROOTCERT"),
    honoured("sslcrl", "PGSSLCRL"),
    honoured("sslcrldir", "PGSSLCRLDIR"),
    honoured("sslcert", "PGSSLCERT"),
    honoured("sslkey", "PGSSLKEY"),
    honoured("sslpassword", ""),
    honoured("sslsni", "PGSSLSNI"),
    honoured("sslnegotiation", "PGSSLNEGOTIATION"),
    honoured("ssl_min_protocol_version", "PGSSLMINPROTOCOLVERSION"),
    honoured("ssl_max_protocol_version", "PGSSLMAXPROTOCOLVERSION"),
    honoured("channel_binding", "PGCHANNELBINDING"),
    limited(
        "sslcertmode",
        "PGSSLCERTMODE",
        &["allow", "disable"],
        "use allow or disable; pg_hba.conf can demand a certificate",
    ),
    limited("sslcompression", "PGSSLCOMPRESSION", &["0"], "remove it; compression weakens TLS"),
    limited("sslkeylogfile", "", &[], "remove it; the keys of a connection are never written"),
    limited(
        "gssencmode",
        "PGGSSENCMODE",
        &["prefer", "disable"],
        "use sslmode=verify-full instead",
    ),
    limited(
        "require_auth",
        "PGREQUIREAUTH",
        &[],
        "use channel_binding=require instead, which demands SCRAM",
    ),
    limited(
        "requirepeer",
        "PGREQUIREPEER",
        &[],
        "remove it, and keep the socket in a folder that only the server can write",
    ),
    // A service's file may hold any of the others.
    limited(
        "service",
        "PGSERVICE",
        &[],
        "remove it, and write the service's settings into the address",
    ),
];

/// A value, with the keyword or variable that gave it.
struct Given {
    name: &'static str,
    value: String,
}

/// The settings that were given, by keyword.
pub(super) struct TlsSettings(BTreeMap<&'static str, Given>);

impl TlsSettings {
    /// Those of the environment. An unknown variable of TLS may be a demand of a newer libpq, and is refused.
    pub(super) fn of_variables(variables: &BTreeMap<String, String>) -> Result<Self, String> {
        let mut given = BTreeMap::new();
        for (name, value) in
            variables.iter().filter(|(name, value)| name.starts_with("PG") && !value.is_empty())
        {
            if let Some(setting) = SETTINGS.iter().find(|setting| setting.variable == name) {
                given.insert(
                    setting.keyword,
                    Given { name: setting.variable, value: value.clone() },
                );
            } else if name.starts_with("PGSSL") {
                return Err(format!("the variable {name} is not known to the mirror: unset it"));
            }
        }
        Ok(Self(given))
    }

    /// Takes a parameter of the address, which overrules what came before; says whether it is one of these settings.
    pub(super) fn take(&mut self, keyword: &str, value: &str) -> bool {
        // libpq reads these older spellings as `sslmode`.
        let (keyword, value) = match (keyword, value) {
            ("requiressl", "1") | ("ssl", "true") => ("sslmode", "require"),
            ("requiressl", "0") => ("sslmode", "prefer"),
            other => other,
        };
        let Some(setting) = SETTINGS.iter().find(|setting| setting.keyword == keyword) else {
            return false;
        };
        self.0.insert(setting.keyword, Given { name: setting.keyword, value: value.to_owned() });
        true
    }

    /// Refuses what the mirror cannot honour.
    pub(super) fn check_limits(&self) -> Result<(), String> {
        for Setting { keyword, limit, .. } in SETTINGS {
            if let (Some(Limit { values, remedy }), Some(Given { name, value })) =
                (limit, self.given(keyword))
                && !values.contains(&value.as_str())
            {
                return Err(format!("the mirror cannot honour {name}={value}: {remedy}"));
            }
        }
        Ok(())
    }

    fn given(&self, keyword: &str) -> Option<&Given> {
        self.0.get(keyword).filter(|given| !given.value.is_empty())
    }

    pub(super) fn text(&self, keyword: &str) -> Option<&str> {
        self.given(keyword).map(|given| given.value.as_str())
    }

    pub(super) fn path(&self, keyword: &str) -> Option<PathBuf> {
        self.text(keyword).map(PathBuf::from)
    }

    /// The meaning of a setting that has one of some values.
    pub(super) fn choice<T: Copy>(
        &self,
        keyword: &str,
        choices: &[(&str, T)],
    ) -> Result<Option<T>, String> {
        let Some(Given { name, value }) = self.given(keyword) else { return Ok(None) };
        // libpq ignores the case of versions alone.
        let is_meant = |known: &str| {
            known == value || known.starts_with("TLS") && known.eq_ignore_ascii_case(value)
        };
        let chosen = choices.iter().find(|(known, _)| is_meant(known));
        chosen.map(|(_, meaning)| Some(*meaning)).ok_or_else(|| {
            let known: Vec<&str> = choices.iter().map(|(known, _)| *known).collect();
            format!("{name} is `{value}`, which is none of {}", known.join(", "))
        })
    }

    pub(super) fn switch(&self, keyword: &str) -> Result<Option<bool>, String> {
        self.choice(keyword, &[("0", false), ("1", true)])
    }
}

/// A file that libpq looks for in `~/.postgresql`, if it is there.
pub(super) fn in_home(name: &str) -> Option<PathBuf> {
    Some(std::env::home_dir()?.join(".postgresql").join(name)).filter(|path| path.exists())
}
