//! `quorate lab run --against`: attacks on a folder of the demo, or on a running server.

use std::path::Path;
use std::time::Duration;

use clap::Args;
use error::{Code, Error, Result};
use lab::{Endpoint, Report, Response, Target};
use reqwest::header::CONTENT_TYPE;
use reqwest::redirect::Policy;
use reqwest::{Client, Url};
use serde_json::Value;

use super::failed;
use crate::output::Output;

/// The variable that holds a partner's token: an argument would be visible to other users.
const TOKEN: &str = "QUORATE_TOKEN";

/// A question is counted for ten minutes at most, by default.
const PATIENCE: Duration = Duration::from_mins(15);

/// What to attack instead of simulated people.
#[derive(Args)]
pub struct Against {
    /// Attack what was released in a folder of `quorate demo`, or a running server such as `https://host:8080`, with the
    /// token in `QUORATE_TOKEN`.
    #[arg(long = "against", value_name = "DIR|ENDPOINT")]
    target: Option<String>,
    /// The purpose of questions to the server: one of those in the partner's agreement.
    #[arg(
        long,
        value_name = "PURPOSE",
        default_value = "",
        hide_default_value = true,
        requires = "target"
    )]
    purpose: String,
    /// Also measure the server's noise. This charges two questions to the month's budget.
    #[arg(long, requires = "target")]
    pay: bool,
}

impl Against {
    /// Plays the named attacks, or all that the target allows; nothing if there is no target.
    pub fn play(&self, names: &[String], seed: u64) -> Option<Result<Report>> {
        let target = self.target.as_deref()?;
        Some(if target.contains("://") {
            self.server(target, |endpoint| play(Target::Endpoint(endpoint), names, seed))
        } else {
            play(Target::Folder(Path::new(target)), names, seed)
        })
    }

    fn server(
        &self,
        address: &str,
        play: impl Fn(Endpoint<'_>) -> Result<Report>,
    ) -> Result<Report> {
        let is_local =
            |url: &Url| matches!(url.host_str(), Some("localhost" | "127.0.0.1" | "[::1]"));
        let is_safe =
            |url: &Url| url.scheme() == "https" || url.scheme() == "http" && is_local(url);
        let url = Url::parse(address).ok().filter(is_safe).ok_or_else(|| {
            Error::input(
                Code::I70,
                format!("`{address}` is not an address to which a token may be sent"),
            )
            .allowed("https://HOST:PORT, or http:// on 127.0.0.1")
        })?;
        let token = std::env::var(TOKEN).map_err(|_| {
            Error::input(Code::I70, format!("{TOKEN} is not set"))
                .remedy("set it to a partner's token, from `quorate token add USER --questions`")
        })?;
        let builder = Client::builder().timeout(PATIENCE).redirect(Policy::none());
        // A proxy would connect to its own loopback.
        let client = if is_local(&url) { builder.no_proxy() } else { builder }.build();
        let client = client.map_err(|cause| Error::fault_from(Code::F06, cause))?;
        let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
        let runtime = runtime.map_err(|cause| Error::fault_from(Code::F06, cause))?;
        let send = |path: &str, body: Option<&Value>| {
            let url = format!("{}{path}", url.as_str().trim_end_matches('/'));
            let request = match body {
                Some(body) => {
                    client.post(url).header(CONTENT_TYPE, "application/json").body(body.to_string())
                }
                None => client.get(url),
            };
            let exchange = async {
                let response = request.bearer_auth(token.trim()).send().await?;
                Ok(Response { status: response.status().as_u16(), body: response.text().await? })
            };
            runtime.block_on(exchange).map_err(|cause: reqwest::Error| {
                let outer: &dyn std::error::Error = &cause;
                std::iter::successors(Some(outer), |it| it.source())
                    .last()
                    .unwrap_or(outer)
                    .to_string()
            })
        };
        if self.pay {
            Output::note(
                "up to two questions are charged to this month's budget, and to the partner's share",
            );
        }
        play(Endpoint { send: &send, purpose: &self.purpose, may_pay: self.pay })
            .map_err(|it| it.at(address))
    }
}

fn play(target: Target<'_>, names: &[String], seed: u64) -> Result<Report> {
    if let Some(name) = names.iter().find(|it| !target.attacks().contains(&it.as_str())) {
        return Err(Error::input(Code::I70, format!("the attack {name} needs simulated people"))
            .allowed(target.attacks().join(", "))
            .remedy("run it without --against"));
    }
    let is_asked = |name: &str| names.is_empty() || names.iter().any(|it| it == name);
    let report = target.play(seed, is_asked).map_err(|it| failed(&it))?;
    if report.attacks.is_empty() {
        return Err(Error::input(Code::I70, report.left_out.join(" ")));
    }
    Ok(report)
}
