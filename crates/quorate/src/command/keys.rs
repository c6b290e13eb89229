//! `quorate keys list | rotate | destroy | backup | restore`: one pseudonym key a period, and its end.

use std::path::Path;

use clap::Subcommand;
use error::{Code, Error, Result};
use pages::terminal::Table;
use publication::Period;
use serde_json::json;
use vault::instance::Instance;
use vault::keys::Today;
use vault::keys::life::{self, Early, KeyState};

use crate::command::{custody, today};
use crate::output::Output;

/// What to do with keys.
#[derive(Subcommand)]
pub enum Keys {
    /// List the keys of all periods, until when late rows are accepted, and until when each is kept.
    List,
    /// Create the key for the current month, and destroy those of months whose people are past their retention.
    Rotate {
        /// Confirm that the clock is right, although it is far ahead of the newest loaded month.
        #[arg(long)]
        clock_is_right: bool,
    },
    /// Destroy the key of a period: its pseudonyms can no longer be linked to anybody, and its stays are lost. This cannot be undone.
    Destroy {
        /// The period, e.g. 2026-10.
        period: String,
        /// Destroy it although late rows may still arrive; they will be lost.
        #[arg(long)]
        early: bool,
        /// Confirm that the key is to be destroyed.
        #[arg(long)]
        yes: bool,
        /// Confirm that the clock is right, although it is far ahead of the newest loaded month.
        #[arg(long)]
        clock_is_right: bool,
    },
    /// Write all keys to one file, under a passphrase that is prompted for or read from standard input.
    Backup(custody::Save),
    /// Make a key folder from such a file.
    Restore(custody::Load),
}

impl Keys {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = match self {
            Self::Backup(save) => return save.run(folder, output),
            Self::Restore(load) => return load.run(output),
            Self::List => {
                let instance = Instance::open(folder)?;
                list(&instance, output)?;
                instance
            }
            Self::Rotate { clock_is_right } => {
                let instance = Instance::open(folder)?;
                rotate(&instance, today(&instance, clock_is_right)?, output)?;
                instance
            }
            Self::Destroy { period, early, yes, clock_is_right } => {
                let instance = Instance::open(folder)?;
                let (period, early) =
                    (period.parse()?, if early { Early::Allowed } else { Early::Refused });
                check_meant(period, yes)?;
                destroy(&instance, period, today(&instance, clock_is_right)?, early, output)?;
                instance
            }
        };
        custody::warn(&instance)
    }
}

fn list(instance: &Instance, output: &Output) -> Result<()> {
    let keys = life::list(instance)?;
    output.result(&keys, || {
        if keys.is_empty() {
            return "no keys yet; the first load of a month creates one".to_owned();
        }
        let mut table =
            Table::new(["period", "state", "late rows until", "kept until", "destroyed"], []);
        for key in &keys {
            let state = match key.state {
                KeyState::Live => "live",
                KeyState::Destroyed => "destroyed",
            };
            let gone = key.destroyed_on.as_deref().unwrap_or("-");
            table.row([&key.period, state, &key.open_until, &key.kept_until, gone]);
        }
        table.to_string()
    })
}

fn rotate(instance: &Instance, today: Today, output: &Output) -> Result<()> {
    let rotation = life::rotate(instance, today)?;
    output.result(&rotation, || {
        let made = rotation.made.as_ref().map(|it| format!("the key of {it} was made"));
        let gone = rotation.destroyed.iter().map(|it| format!("the key of {it} was destroyed"));
        let lines: Vec<String> = made.into_iter().chain(gone).collect();
        if lines.is_empty() { "nothing to do".to_owned() } else { lines.join("\n") }
    })
}

fn check_meant(period: Period, yes: bool) -> Result<()> {
    if yes {
        return Ok(());
    }
    Err(Error::input(Code::I49, format!("destroying the key of {period} cannot be undone"))
        .allowed("--yes to confirm")
        .remedy(
            "its releases stay; rows of that month can no longer be loaded, data subject requests about it can no \
             longer be answered, and earlier backups no longer yield it",
        ))
}

fn destroy(
    instance: &Instance,
    period: Period,
    today: Today,
    early: Early,
    output: &Output,
) -> Result<()> {
    life::destroy(instance, period, today, early)?;
    output.result(&json!({ "period": period.to_string(), "state": "destroyed" }), || {
        format!(
            "the key of {period} is destroyed: its pseudonyms can no longer be linked to anybody, and its stays can no longer be read"
        )
    })
}
