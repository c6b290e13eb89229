//! The file of `quorate serve --oidc`: the provider, this client, and which identity has which account.

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use reqwest::Url;
use serde::Deserialize;

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Settings {
    /// What the button calls the provider.
    pub name: String,
    /// The provider's issuer identifier.
    pub issuer: String,
    /// The portal's address, as browsers know it.
    pub portal: String,
    pub client_id: String,
    /// The file with the client's secret, relative to this file; none for a public client.
    client_secret_file: Option<PathBuf>,
    #[serde(skip)]
    pub client_secret: Option<String>,
    /// The claim that identifies a person.
    #[serde(default)]
    pub claim: Claim,
    /// Local accounts by the value of that claim.
    pub accounts: BTreeMap<String, String>,
}

/// The claims that a person cannot choose freely.
#[derive(Clone, Copy, Default, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Claim {
    #[default]
    Sub,
    /// Entra ID's object id, which an administrator can look up; its `sub` differs for each application.
    Oid,
    /// Counts only if the provider says that it has verified the address.
    Email,
}

impl Claim {
    /// Its name, and the scope that brings it.
    pub const fn name_and_scope(self) -> (&'static str, &'static str) {
        match self {
            Self::Sub => ("sub", "openid"),
            Self::Oid => ("oid", "openid profile"),
            Self::Email => ("email", "openid email"),
        }
    }
}

impl Settings {
    /// Reads and checks the file.
    ///
    /// # Errors
    /// `I10` with the key that is wrong; a fault when a file cannot be read.
    pub fn read(path: &Path) -> Result<Self> {
        let read =
            |it: &Path| std::fs::read_to_string(it).map_err(|cause| io_error("read", it, &cause));
        let wrong = |what: String| Error::input(Code::I10, what).at(path.display());
        let mut own: Self = toml::from_str(&read(path)?).map_err(|cause| {
            wrong(cause.message().to_owned())
                .allowed("name, issuer, portal, client_id, client_secret_file, claim, [accounts]")
                .remedy("see docs/portal.md")
        })?;
        for (key, address) in [("issuer", &own.issuer), ("portal", &own.portal)] {
            if protected(address).is_none() {
                let what = format!("{key} = \"{address}\" is not a protected address");
                return Err(wrong(what).allowed("https://HOST, or http:// on loopback"));
            }
        }
        if let Some(file) = &own.client_secret_file {
            own.client_secret = Some(read(&path.with_file_name("").join(file))?.trim().to_owned());
        }
        Ok(own)
    }
}

/// An address that nobody on the network can read or forge: with TLS, or on loopback.
pub fn protected(address: &str) -> Option<Url> {
    let url = Url::parse(address).ok()?;
    let is_loopback = matches!(url.host_str()?, "localhost" | "127.0.0.1" | "[::1]");
    (url.scheme() == "https" || url.scheme() == "http" && is_loopback).then_some(url)
}
