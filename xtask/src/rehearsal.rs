//! `cargo xtask rehearsal`: an operator's life with the optimised program, or with the one in `QUORATE_PROGRAM`.

use std::path::Path;

use crate::Outcome;
use crate::cargo::{cargo, optimised, succeeds};

/// What the crate `rehearsal` is told.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// --geography, --sims, --events, --pages, --seed, --few-nights, --json, --beside and --keep; see docs/rehearsal.md.
    #[arg(allow_hyphen_values = true)]
    flags: Vec<String>,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let program = optimised(root)?;
    let run = ["run", "--locked", "--quiet", "--package", "quorate-rehearsal", "--"];
    succeeds(cargo(root).args(run).arg(program).args(&arguments.flags))
}
