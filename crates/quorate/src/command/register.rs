//! `quorate register key | list | export | prove | cosign | disclose`: the public register and its witnesses.

use std::fmt::Write;
use std::path::{Path, PathBuf};

use clap::Subcommand;
use engine::run::{RegisterReader, keep_witnessed, read_ledger, write_proofs};
use error::{Code, Error, Result, io_error};
use register::{Key, Role};
use serde_json::{Value, json};
use vault::instance::Instance;
use vault::keys::checkpoint_signer;

use crate::output::Output;

/// What to do with the register.
#[derive(Subcommand)]
pub enum Register {
    /// Print the public key that verifies releases, to give to everybody.
    Key,
    /// List every entry as the public sees it.
    List,
    /// Write the register and the verifier page as static files for any web server; run it again to update them.
    Export {
        /// The folder that the web server serves.
        #[arg(value_name = "FOLDER")]
        into: PathBuf,
    },
    /// Write the proofs that release folders lack: one for each folder, and one beside each file.
    Prove,
    /// Ask witnesses to cosign the newest checkpoint, and put their cosignatures into every proof.
    Cosign {
        /// The key of a witness and its address; repeat it to name every witness.
        #[arg(long, num_args = 2, value_names = ["KEY", "URL"], required = true)]
        witness: Vec<String>,
    },
    /// Print the ledger's entries with the salts that open the register's commitments, for an auditor alone.
    Disclose,
}

impl Register {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let register = RegisterReader::new(&instance)?.read()?;
        match self {
            Self::Key => output.result(&json!({ "key": register.key().to_string() }), || {
                register.key().to_string()
            }),
            Self::List => list(&register, output),
            Self::Export { into } => export(&register, &into, output),
            Self::Prove => {
                let written = write_proofs(&instance)?;
                output.result(&json!({ "written": written }), || {
                    format!("proofs written: {}", written.len())
                })
            }
            Self::Cosign { witness } => cosign(&instance, &register, &witness, output),
            Self::Disclose => {
                let (history, signer) = (read_ledger(&instance)?, checkpoint_signer(&instance)?);
                let text = ledger::Register::disclosure(history.entries(), &signer);
                output.result(&json!({ "disclosure": text }), || text.clone())
            }
        }
    }
}

fn list(register: &ledger::Register, output: &Output) -> Result<()> {
    let (checkpoint, witnessed) = (register.checkpoint(), register.witnessed());
    let entries: Vec<Value> =
        register.leaves().iter().filter_map(|it| it.to_json().parse().ok()).collect();
    let value = json!({
        "origin": checkpoint.origin(), "size": checkpoint.size(), "root": checkpoint.root(), "entries": entries,
        "witnessed": witnessed.map(|it| json!({ "size": it.size(), "by": it.cosigners() })),
    });
    output.result(&value, || {
        let cosigned = witnessed.map_or_else(
            || "no witness has cosigned them".to_owned(),
            |it| format!("{} cosigned the first {}", it.cosigners().join(", "), it.size()),
        );
        let mut text =
            format!("{}: {} entries; {cosigned}\n", checkpoint.origin(), checkpoint.size());
        for leaf in register.leaves() {
            let _ = writeln!(text, "{leaf}");
        }
        text
    })
}

fn export(register: &ledger::Register, into: &Path, output: &Output) -> Result<()> {
    // The folder of a ledger has a file `checkpoint` too.
    let present = std::fs::read(into.join(register::CHECKPOINT)).ok();
    if let Some(Err(cause)) = present.map(|it| register::Checkpoint::open(&it, register.key())) {
        return Err(Error::input(
            Code::W01,
            format!("the folder has the checkpoint of something else: {cause}"),
        )
        .at(into.display())
        .remedy("choose an empty folder; nothing was written"));
    }
    let mut files = register.files();
    files.insert("verify.html", register::page(Some(register.key())).html);
    let written = files.write(into).map_err(|(path, cause)| io_error("write", &path, &cause))?;
    let size = register.checkpoint().size();
    output.result(&json!({ "folder": into, "size": size, "written": written }), || {
        format!("{} holds the register of {size} entries; files written: {written}", into.display())
    })
}

/// Asks every witness. The cosignatures of those that answer are stored even if another one fails.
fn cosign(
    instance: &Instance,
    register: &ledger::Register,
    witnesses: &[String],
    output: &Output,
) -> Result<()> {
    let parsed = |[key, url]: &[String; 2]| {
        Ok((witness::key(key, Role::Witness)?, witness::Address::parse(url)?))
    };
    let witnesses: Vec<(Key, _)> =
        witnesses.as_chunks().0.iter().map(parsed).collect::<Result<_>>()?;
    let (mut checkpoint, mut failures) = (register.checkpoint().clone(), Vec::new());
    for (key, address) in &witnesses {
        failures.extend(
            witness::collect(&mut checkpoint, (key, address), &|old| register.growth(old)).err(),
        );
    }
    if failures.len() < witnesses.len() {
        keep_witnessed(instance, &checkpoint)?;
    }
    let written = write_proofs(instance)?;
    let (size, names) = (checkpoint.size(), checkpoint.cosigners());
    let text =
        format!("{} cosigned {size} entries; proofs written: {}", names.join(", "), written.len());
    let Some(last) = failures.pop() else {
        return output
            .result(&json!({ "size": size, "cosigners": names, "written": written }), || text);
    };
    if !names.is_empty() {
        Output::note(&text);
    }
    for failure in failures {
        Output::note(&failure.to_string());
    }
    Err(last)
}
