//! `cargo xtask sim`: simulates the ledger and releases on a disk that dies, fails and fills up.

use std::path::Path;

use crate::{Outcome, check};

/// What to simulate.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// One seed, to repeat a failure.
    #[arg(long, conflicts_with = "seeds")]
    seed: Option<u64>,
    /// How many seeds, from 0.
    #[arg(long, default_value_t = 20_000)]
    seeds: u64,
    /// One part of the program alone.
    #[arg(long, value_parser = PARTS)]
    only: Option<String>,
}

const PARTS: [&str; 2] = ["ledger", "engine"];

#[expect(clippy::print_stdout, reason = "a task tells what it found")]
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let seeds = match arguments.seed {
        Some(seed) => seed.to_string(),
        None => format!("0..{}", arguments.seeds),
    };
    for part in PARTS.iter().filter(|&&it| arguments.only.as_deref().is_none_or(|only| only == it))
    {
        let variables = [("QUORATE_SEEDS", seeds.clone().into())];
        check::test_program(&format!("{part}/{part}"), "crash::", &variables, root)
            .map_err(|_| format!("the simulation of the {part} found a fault"))?;
        println!("{part}: seeds {seeds}, held");
    }
    Ok(())
}
