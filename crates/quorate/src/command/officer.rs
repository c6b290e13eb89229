//! `quorate officer list | nominate | approve | reject | remove`: whose approvals count.

use std::path::Path;

use access::{Accounts, Role};
use clap::Subcommand;
use engine::run::{Nominee, Seat, of_access, read_ledger};
use error::Result;
use serde::Serialize;
use serde_json::json;
use vault::instance::Instance;

use crate::command::decide::Deciding;
use crate::command::user::{accounts, officer, roster, state, waits};
use crate::output::Output;

/// What to do about officers.
#[derive(Subcommand)]
pub enum Officer {
    /// List the officers' accounts, and who is appointed or nominated with which key.
    List,
    /// Ask to be appointed with the key of your password, which is prompted for; run it again when the wait is over.
    Nominate {
        /// Your account.
        name: String,
        /// The reason; it is recorded in the ledger, where auditors read it. Do not name people.
        #[arg(long, value_name = "TEXT")]
        reason: String,
    },
    /// Approve a nomination, as an appointed officer; the second approval appoints.
    Approve {
        /// The nominee's account.
        name: String,
        #[command(flatten)]
        deciding: Deciding,
    },
    /// End a nomination; this needs no password.
    Reject {
        /// The nominee's account, or its id in the ledger.
        name: String,
        /// The reason; it is recorded in the ledger, where auditors read it. Do not name people.
        #[arg(long, value_name = "TEXT")]
        reason: String,
    },
    /// End an appointment, as an appointed officer.
    Remove {
        /// The officer's account, or its id in the ledger.
        name: String,
        #[command(flatten)]
        deciding: Deciding,
    },
}

/// An officer, as the accounts and the ledger have them.
#[derive(Serialize)]
pub struct Listed {
    /// The account; none when the account store has lost it.
    user: Option<String>,
    id: String,
    /// Whether the account can log in.
    active: bool,
    /// The key with which the officer is appointed.
    key: Option<String>,
    nomination: Option<Nominee>,
}

impl Listed {
    /// Whether the officer is appointed, and can log in.
    pub const fn can_approve(&self) -> bool {
        self.active && self.key.is_some()
    }

    fn line(&self) -> String {
        let own = self.key.as_ref().map(|it| format!("appointed with key {it}"));
        let waits = self.nomination.as_ref().map(waits);
        let idle = (!self.active).then(|| "cannot log in".to_owned());
        let none = (own.is_none() && waits.is_none()).then(|| "not appointed".to_owned());
        let states: Vec<String> = [own, waits, none, idle].into_iter().flatten().collect();
        format!("{:<20} {}  {}", self.user.as_deref().unwrap_or("-"), self.id, states.join("; "))
    }
}

impl Officer {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let accounts = accounts(&instance)?;
        let all = listed(&instance, &accounts)?;
        // An id comes first, so that no account can shield a nomination by taking its id as a name.
        let id = |name: &str| {
            let is_id = all.iter().any(|it| it.id == name);
            if is_id { name.to_owned() } else { accounts.officer_id(name) }
        };
        let say = |name: &str, seat: Seat| {
            output.result(&json!({ "user": name, "officer": seat }), || {
                format!("{name} is {}", state(&seat))
            })
        };
        match self {
            Self::List => output.result(&all, || match &all[..] {
                [] => "no officers yet: quorate user add NAME --role officer".to_owned(),
                all => all.iter().map(Listed::line).collect::<Vec<_>>().join("\n"),
            }),
            Self::Nominate { name, reason } => {
                let candidate = officer(&accounts, &name)?;
                say(&name, roster(&instance)?.nominate(&candidate, &reason)?)
            }
            Self::Approve { name, deciding } => {
                let id = id(&name);
                let nominee =
                    all.iter().find_map(|it| it.nomination.as_ref().filter(|_| it.id == id));
                let key = nominee.map_or("", |it| it.key.as_str());
                if nominee.is_some() {
                    Output::note(&format!(
                        "you approve the key {key}; compare it with {name} first"
                    ));
                }
                let by = officer(&accounts, &deciding.by)?;
                say(&name, roster(&instance)?.approve((&id, key), (&by, &deciding.reason))?)
            }
            Self::Reject { name, reason } => {
                roster(&instance)?.reject(&id(&name), &reason)?;
                output.result(&json!({ "rejected": name }), || {
                    format!("{name} is no longer nominated")
                })
            }
            Self::Remove { name, deciding } => {
                let by = officer(&accounts, &deciding.by)?;
                roster(&instance)?.remove(&id(&name), (&by, &deciding.reason))?;
                output.result(&json!({ "removed": name }), || {
                    format!(
                        "{name} is no longer appointed; `quorate user disable` also ends the login"
                    )
                })
            }
        }
    }
}

/// Everybody who has an officer's account, an appointment or a nomination.
pub fn listed(instance: &Instance, accounts: &Accounts) -> Result<Vec<Listed>> {
    let history = read_ledger(instance)?;
    let (officers, nominees) = (&history.decisions().officers, Nominee::all(&history));
    let of = |id: String, user: Option<String>, active| Listed {
        key: officers.key(&id).map(str::to_owned),
        nomination: nominees.iter().find(|it| it.officer == id).cloned(),
        user,
        id,
        active,
    };
    let users =
        accounts.users().map_err(of_access)?.into_iter().filter(|it| it.role == Role::Officer);
    let mut all: Vec<Listed> = users
        .map(|it| {
            of(
                accounts.officer_id(it.name.as_str()),
                Some(it.name.to_string()),
                it.disabled.is_none(),
            )
        })
        .collect();
    for id in officers.appointed().chain(nominees.iter().map(|it| it.officer.as_str())) {
        if all.iter().all(|it| it.id != id) {
            all.push(of(id.to_owned(), None, false));
        }
    }
    Ok(all)
}
