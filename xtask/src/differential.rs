//! `cargo xtask differential`: generated statements, sent to the optimised server and to a real PostgreSQL with the same rows.

use std::path::Path;

use crate::cargo::optimised;
use crate::{Outcome, check};

/// How many statements.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// How many statements are generated.
    #[arg(long, default_value_t = 100_000)]
    statements: u32,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let variables = [
        ("QUORATE_PROGRAM", optimised(root)?.into()),
        ("QUORATE_STATEMENTS", arguments.statements.to_string().into()),
    ];
    check::test_program("quorate/postgresql", "differential::", &variables, root)
}
