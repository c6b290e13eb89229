//! `quorate doctor`: what is wrong with a data folder and its machine, and what to do about it.

mod machine;

use std::path::{Path, PathBuf};

use clap::Args;
use engine::run::{lost, read_ledger, verify_ledger};
use error::{Code, Error, Result};
use serde_json::json;
use vault::Vault;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::output::Output;
use machine::Machine;

/// How to look.
#[derive(Args)]
pub struct Doctor {
    /// Remove other users' permissions from the folder and the keys.
    #[arg(long)]
    mend: bool,
}

impl Doctor {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let mended = if self.mend { instance.close_to_others()? } else { Vec::new() };
        let mut wrong = found(&instance)?;
        let machine = Machine::of(&instance, &SystemClock);
        if !wrong.is_empty() {
            Output::note(machine.text().trim_end());
        }
        match (wrong.len(), wrong.pop()) {
            (1, Some(only)) => Err(only),
            (count, Some(last)) => {
                wrong.iter().chain([&last]).for_each(|it| Output::note(&it.to_string()));
                Err(Error::check(Code::F22, format!("{count} problems with this folder"))
                    .at(instance.root.display()))
            }
            (_, None) => {
                output.result(&json!({ "wrong": [], "mended": mended, "machine": machine }), || {
                    let mended =
                        mended.iter().map(|it| format!("permissions removed: {}\n", it.display()));
                    format!(
                        "{}{}no problems found in the folder",
                        machine.text(),
                        mended.collect::<String>()
                    )
                })
            }
        }
    }
}

/// Everything that is wrong.
fn found(instance: &Instance) -> Result<Vec<Error>> {
    let open = instance.open_to_others()?;
    let rights = (!open.is_empty()).then(|| exposure_error(&open));
    let ledger = verify_ledger(instance).and_then(|_| read_ledger(instance)).err();
    // Without the ledger nobody knows what should be there.
    let releases = if ledger.is_some() { Vec::new() } else { lost(instance)? };
    let vault = Vault::open(instance).and_then(|it| it.check());
    let keys = vault::keys::check(instance).err();
    Ok(rights.into_iter().chain(ledger).chain(releases).chain(vault.err()).chain(keys).collect())
}

/// That others of this machine can read what is the operator's.
fn exposure_error(open: &[PathBuf]) -> Error {
    let names: Vec<String> = open.iter().map(|it| it.display().to_string()).collect();
    Error::fault(Code::F23, "other users of this machine can read the operator's files")
        .at(names.join(", "))
        .remedy("`quorate doctor --mend` removes their permissions")
}

/// Says at every command that others can read the folder, if they can.
pub fn warn(folder: &Path) {
    let open = Instance::open(folder).and_then(|it| it.open_to_others()).unwrap_or_default();
    if !open.is_empty() {
        Output::note(
            "other users of this machine can read this folder: `quorate doctor` lists the files, `quorate doctor \
             --mend` removes the permissions",
        );
    }
}
