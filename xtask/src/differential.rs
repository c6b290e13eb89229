//! `cargo xtask differential`: generated statements, sent to the optimised server and to a real PostgreSQL with the same rows.

use std::path::Path;

use crate::Outcome;
use crate::cargo::{cargo, optimised};

/// How many statements.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// How many statements are generated.
    #[arg(long, default_value_t = 100_000)]
    statements: u32,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let mut test = cargo(root);
    test.args(["test", "--quiet", "--workspace", "--test", "postgresql"]);
    test.args(["--", "--nocapture", "differential::"]);
    test.env("QUORATE_PROGRAM", optimised(root)?);
    test.env("QUORATE_STATEMENTS", arguments.statements.to_string());
    if test.status()?.success() { Ok(()) } else { Err("a statement has another answer".into()) }
}
