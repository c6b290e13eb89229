//! `quorate user`: who may log in over the wires.

use std::io::{BufRead, IsTerminal, Read};
use std::path::Path;

use access::{Accounts, NewUser, Officer, Role, User as Account, generate_password};
use clap::{Args, Subcommand};
use engine::run::{Nominee, Roster, Seat, of_access};
use error::{Code, Error, Result};
use pages::terminal::Table;
use serde_json::{Value, json};
use vault::clock::{Clock, SystemClock};
use vault::instance::Instance;

use crate::command::waiting;
use crate::output::Output;

/// What to do with users.
#[derive(Args)]
pub struct User {
    #[command(subcommand)]
    act: Act,
    /// The officer who confirms a change of an officer's account; the password is prompted for, or read from the first line of standard input.
    #[arg(long, global = true, value_name = "OFFICER")]
    by: Option<String>,
}

/// What to do.
#[derive(Subcommand)]
enum Act {
    /// List all users.
    List,
    /// Add a user; a password is generated and shown once, or read from standard input with --password-stdin.
    Add {
        /// The name to log in with.
        name: String,
        /// engineer, officer, analyst or buyer.
        #[arg(long)]
        role: String,
        /// The partner whose agreement applies; for analysts and buyers.
        #[arg(long)]
        partner: Option<String>,
        /// Read the password from standard input.
        #[arg(long)]
        password_stdin: bool,
    },
    /// Set a new password; it is generated and shown once, or read from standard input with --password-stdin.
    Password {
        /// The user's name.
        name: String,
        /// Read the password from standard input.
        #[arg(long)]
        password_stdin: bool,
    },
    /// Disable a user's logins, by password and by token.
    Disable {
        /// The user's name.
        name: String,
    },
    /// Allow a disabled user to log in again.
    Enable {
        /// The user's name.
        name: String,
    },
}

impl User {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let mut accounts = accounts(&instance)?;
        let by = self.by.as_ref().map(|it| officer(&accounts, it)).transpose()?;
        if let Some(officer) = by.clone() {
            accounts = accounts.with_consent(officer);
        }
        // The ledger is opened first, so that no officer's account changes without it.
        let roster_for = |role| (role == Role::Officer).then(|| roster(&instance)).transpose();
        match self.act {
            Act::List => list(&accounts, output),
            Act::Add { name, role, partner, password_stdin } => {
                let role: Role = role.parse().map_err(of_access)?;
                let (password, generated) = password(password_stdin)?;
                let (new, roster) =
                    (NewUser { name: &name, role, partner: partner.as_deref() }, roster_for(role)?);
                let user = accounts.add(&new, &password, SystemClock.now()).map_err(of_access)?;
                let done = format!("{} was added as {}", user.name, user.role);
                say(&user, generated.as_deref(), &done, output)?;
                let Some(mut roster) = roster else { return Ok(()) };
                let candidate = accounts.confirmed(&name, &password).map_err(of_access)?;
                Output::note(&format!(
                    "{name} is {}",
                    state(&roster.nominate(&candidate, "a new account")?)
                ));
                Ok(())
            }
            Act::Password { name, password_stdin } => {
                let (password, generated) = password(password_stdin)?;
                let user = accounts.user(&name).map_err(of_access)?;
                let roster = roster_for(user.role)?;
                accounts.set_password(&name, &password).map_err(of_access)?;
                say(&user, generated.as_deref(), &format!("{name} has a new password"), output)?;
                let Some(mut roster) = roster else { return Ok(()) };
                let old = by.filter(|it| *it.name() == user.name);
                let new = || accounts.confirmed(&name, &password).map_err(of_access);
                if old.map(|it| roster.renew(&it, &new()?)).transpose()?.flatten().is_none() {
                    Output::note(&format!(
                        "{name} can approve only with the password of the appointment; for this one, {name} runs \
                         `quorate officer nominate {name}`"
                    ));
                }
                Ok(())
            }
            Act::Disable { name } => {
                accounts.disable(&name, SystemClock.now()).map_err(of_access)?;
                let user = accounts.user(&name).map_err(of_access)?;
                say(&user, None, &format!("{name} can no longer log in"), output)?;
                if user.partner.is_some() {
                    server::mirror::recall(&instance)?;
                }
                Ok(())
            }
            Act::Enable { name } => {
                accounts.enable(&name).map_err(of_access)?;
                let user = accounts.user(&name).map_err(of_access)?;
                say(&user, None, &format!("{name} can log in again"), output)
            }
        }
    }
}

/// The accounts of an instance.
pub fn accounts(instance: &Instance) -> Result<Accounts> {
    if !instance.config.keys_dir.join("accounts.key").exists() {
        vault::keys::check_folder(instance)?;
    }
    Accounts::open(&instance.root, &instance.config.keys_dir).map_err(of_access)
}

/// The officer of that name, who types the password or sends it as the first line of standard input.
pub fn officer(accounts: &Accounts, name: &str) -> Result<Officer> {
    accounts.officer(name, &unseen(&format!("password of {name}: "))?).map_err(of_access)
}

/// A password that is not shown while it is typed.
pub fn unseen(prompt: &str) -> Result<String> {
    let input = std::io::stdin();
    let read = if input.is_terminal() {
        rpassword::prompt_password(prompt)
    } else {
        let mut line = String::new();
        input.lock().read_line(&mut line).map(|_| line)
    };
    let line = read.map_err(|cause| {
        Error::input(Code::A03, format!("the password cannot be read: {cause}"))
    })?;
    Ok(line.trim_end_matches(['\n', '\r']).to_owned())
}

/// A password, and a copy to show if it was generated here.
fn password(from_input: bool) -> Result<(String, Option<String>)> {
    if !from_input {
        let made = generate_password().map_err(of_access)?;
        return Ok((made.to_string(), Some(made.to_string())));
    }
    let input = std::io::stdin();
    if input.is_terminal() {
        Output::note("the password, then Enter and Ctrl-D:");
    }
    let mut text = String::new();
    let read = input.lock().read_to_string(&mut text);
    read.map_err(|cause| Error::input(Code::A03, format!("the password cannot be read: {cause}")))?;
    Ok((text.trim_end_matches(['\n', '\r']).to_owned(), None))
}

fn say(user: &Account, password: Option<&str>, done: &str, output: &Output) -> Result<()> {
    let mut value = described(user);
    if let Some(password) = password {
        value["password"] = password.into();
    }
    output.result(&value, || match password {
        Some(password) => format!("{done}\npassword (shown only once): {password}"),
        None => done.to_owned(),
    })
}

fn list(accounts: &Accounts, output: &Output) -> Result<()> {
    let users = accounts.users().map_err(of_access)?;
    let value: Vec<Value> = users.iter().map(described).collect();
    output.result(&value, || {
        if users.is_empty() {
            return "no users yet: quorate user add NAME --role analyst --partner PARTNER"
                .to_owned();
        }
        let mut table = Table::new(["user", "role", "partner", "since", "state"], []);
        for it in &users {
            let partner = it.partner.as_ref().map_or("-", |it| it.as_str());
            let state = if it.disabled.is_some() { "disabled" } else { "active" };
            let since = it.created.strftime("%Y-%m-%d %H:%M").to_string();
            table.row([it.name.as_str(), it.role.word(), partner, &since, state]);
        }
        table.to_string()
    })
}

fn described(user: &Account) -> Value {
    json!({
        "user": user.name.as_str(),
        "role": user.role.word(),
        "partner": user.partner.as_ref().map(access::Name::as_str),
        "created": user.created.to_string(),
        "disabled": user.disabled.map(|it| it.to_string()),
    })
}

/// The officers of an instance, open for changes.
pub fn roster(instance: &Instance) -> Result<Roster> {
    Roster::open(instance, &SystemClock, &waiting)
}

/// Where a candidate stands, in words that follow "NAME is".
pub fn state(seat: &Seat) -> String {
    match seat {
        Seat::Appointed => "appointed: their approvals count".to_owned(),
        Seat::Nominated(it) => waits(it),
    }
}

/// What a nomination waits for.
pub fn waits(Nominee { key, missing, due, .. }: &Nominee) -> String {
    format!(
        "nominated with key {key}; approvals missing: {missing} (`quorate officer approve`), and none from {due}"
    )
}
