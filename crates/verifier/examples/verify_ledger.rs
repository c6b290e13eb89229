//! Verifies a copy of a ledger with its public key alone, and adds up what each month cost.
//!
//! `cargo run -p quorate-verifier --example verify_ledger -- LEDGER_FOLDER KEY`; `quorate ledger key` prints the key.

use std::error::Error;
use std::path::Path;

use ledger::{CheckpointVerifier, audit};

#[expect(clippy::print_stdout, reason = "an example shows its result")]
fn main() -> Result<(), Box<dyn Error>> {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let [folder, key] = &arguments[..] else {
        return Err("usage: verify_ledger LEDGER_FOLDER KEY".into());
    };
    println!("{}", verify(Path::new(folder), key)?);
    Ok(())
}

/// Describes the ledger in `folder`, or fails at the first entry that was changed.
pub(crate) fn verify(folder: &Path, key: &str) -> Result<String, Box<dyn Error>> {
    // 1. Check every entry, every cap, and the signed checkpoint. Pass a checkpoint that you kept in place of `None` to
    //    prove that the ledger has only grown since then.
    let (verified, checkpoint) = audit(folder, &CheckpointVerifier::parse(key)?, None)?;
    let mut text = format!("{} entries, root {}", checkpoint.size(), checkpoint.root());

    // 2. Add up the most that any person paid in each month.
    let history = verified.into_history();
    for period in history.periods() {
        let spent = history.spent(&period);
        text.push_str(&format!("\n{period}: rho {}, delta {}", spent.rho, spent.delta));
    }
    Ok(text)
}
