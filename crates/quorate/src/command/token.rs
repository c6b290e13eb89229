//! `quorate token`: what programs log in with instead of a password.

use std::path::Path;

use access::{NewToken, Scope, Token as Known};
use clap::Subcommand;
use engine::run::of_access;
use error::Result;
use jiff::ToSpan;
use pages::terminal::Table;
use serde_json::{Value, json};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::user::{accounts, officer};
use crate::output::Output;

/// What to do with tokens.
#[derive(Subcommand)]
pub enum Token {
    /// List all tokens; their secrets cannot be shown again.
    List,
    /// Create a token; it is shown only once.
    Add {
        /// The user that it belongs to.
        user: String,
        /// What it is for.
        #[arg(long, default_value = "a program")]
        label: String,
        /// Also allow charged questions with this token.
        #[arg(long)]
        questions: bool,
        /// Make it a token for the care desk, which passes on people's objections; the user is an engineer.
        #[arg(long, conflicts_with = "questions")]
        objections: bool,
        /// Number of days for which it is valid; 366 at most.
        #[arg(long, default_value_t = 90)]
        days: i32,
        /// The officer who confirms a token for an officer; the password is prompted for, or read from the first line of standard input.
        #[arg(long, value_name = "OFFICER")]
        by: Option<String>,
    },
    /// Revoke a token, so that nobody can log in with it.
    Revoke {
        /// Its name in the list.
        id: String,
    },
}

impl Token {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let accounts = accounts(&Instance::open(folder)?)?;
        let now = SystemClock.now();
        match self {
            Self::List => {
                let tokens = accounts.tokens().map_err(of_access)?;
                let value: Vec<Value> = tokens.iter().map(described).collect();
                output.result(&value, || listed(&tokens))
            }
            Self::Add { user, label, questions, objections, days, by } => {
                let accounts = match by {
                    Some(name) => {
                        let confirming = officer(&accounts, &name)?;
                        accounts.with_consent(confirming)
                    }
                    None => accounts,
                };
                let scopes: &[Scope] = if objections {
                    &[Scope::Objections]
                } else if questions {
                    &[Scope::Released, Scope::Questions]
                } else {
                    &[Scope::Released]
                };
                let hours = i64::from(days).saturating_mul(24);
                let expires = now.saturating_add(hours.hours()).unwrap_or(now);
                let new = NewToken { user: &user, label: &label, scopes, expires };
                let issued = accounts.issue(&new, now).map_err(of_access)?;
                let mut value = described(&issued.token);
                value["token"] = issued.text.as_str().into();
                output.result(&value, || {
                    format!("{} until {}\n{}", issued.token.id, issued.token.expires, *issued.text)
                })
            }
            Self::Revoke { id } => {
                accounts.revoke(&id, now).map_err(of_access)?;
                output.result(&json!({ "id": id, "revoked": now.to_string() }), || {
                    format!("{id} is revoked")
                })
            }
        }
    }
}

fn listed(tokens: &[Known]) -> String {
    if tokens.is_empty() {
        return "no tokens yet: quorate token add USER".to_owned();
    }
    let mut table = Table::new(["token", "user", "may", "until", "state", "label"], []);
    for it in tokens {
        let state = if it.revoked.is_some() { "revoked" } else { "stands" };
        let scopes: Vec<&str> = it.scopes.iter().map(|it| it.word()).collect();
        let (user, until) = (it.user.as_str(), it.expires.strftime("%Y-%m-%d %H:%M").to_string());
        table.row([&it.id, user, &scopes.join(" "), &until, state, &it.label]);
    }
    table.to_string()
}

fn described(token: &Known) -> Value {
    json!({
        "id": token.id,
        "user": token.user.as_str(),
        "label": token.label,
        "scopes": token.scopes.iter().map(|it| it.word()).collect::<Vec<_>>(),
        "created": token.created.to_string(),
        "expires": token.expires.to_string(),
        "revoked": token.revoked.map(|it| it.to_string()),
    })
}
