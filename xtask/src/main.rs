//! House-keeping of the project: `cargo xtask COMMAND`.

mod advisories;
mod bench;
mod book;
mod browser;
mod cargo;
mod check;
#[cfg(test)]
mod circles;
#[cfg(test)]
mod citations;
mod clients;
mod compatibility;
mod crash;
mod differential;
mod dist;
mod estimates;
mod fuzz;
mod hostile;
mod mutants;
#[cfg(test)]
mod product_names;
mod proofs;
mod questions;
mod recipes;
mod refdata;
mod rehearsal;
mod sim;
mod tools;
#[cfg(test)]
mod walls;
mod wasm;
#[cfg(test)]
mod weekends;

use std::path::PathBuf;
use std::process::ExitCode;

use clap::{Parser, Subcommand};

#[derive(Parser)]
#[command(name = "cargo xtask", about = "House-keeping of the project")]
struct Arguments {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand)]
enum Command {
    /// Check everything: format, lints, tests, documentation tests.
    Check(check::Arguments),
    /// Run some tests, from the build that the check uses.
    Test(check::Tests),
    /// Run a workload and its peer in one run, and print the ratio.
    Bench(bench::Arguments),
    /// Take the program through an operator's life in each geography, and print its scoreboard.
    Rehearsal(rehearsal::Arguments),
    /// Score the estimator on worlds whose truth is known, or fit its constants.
    Estimates(estimates::Arguments),
    /// Switch each protection off in a copy of the source: a test must catch each.
    Mutants(mutants::Arguments),
    /// Kill a load at each of its system calls: the vault stays whole, and the next load resumes.
    Crash(crash::Arguments),
    /// Simulate crashes, full disks and losses of power under the ledger and the release.
    Sim(sim::Arguments),
    /// Ask a served instance with the programs that people use, and write which of them work.
    Clients(clients::Arguments),
    /// Walk the portal in Chromium by role, and measure its pages at the size of Great Britain.
    Browser,
    /// Compare the answers to 100,000 statements with those of a real PostgreSQL.
    Differential(differential::Arguments),
    /// Answer clients that people use while others attack, for ten minutes.
    Hostile(hostile::Arguments),
    /// Send bytes that nobody would, guided by what of the readers they reach, an hour each.
    Fuzz(fuzz::Arguments),
    /// Decide a million statements, each allowed or forbidden by how it was made.
    Questions(questions::Arguments),
    /// List the proofs whose code has changed, and renew their digests after a review.
    Proofs(proofs::Arguments),
    /// Follow the recipes for a product, a layout and a rule in a copy of the source, and run what they add.
    Recipes,
    /// Compile the record of released Rust items without the feature `additions`.
    Compatibility,
    /// Build what a version ships: programs, Debian packages, a wheel, bills of materials and signed checksums.
    Dist(dist::Arguments),
    /// Render the manual as a site with search, and follow its links.
    Book,
    /// Derive the reference pack again from the public package that carries it.
    Refdata(refdata::Arguments),
    /// Build the verifier for browsers again, after a change to the crate `register`.
    Wasm,
    /// Pack the newest database of advisories, for checks that cannot reach it.
    Advisories(advisories::Arguments),
}

/// What a task ends with.
type Outcome = Result<(), Box<dyn std::error::Error>>;

/// The folder of the workspace.
fn root() -> PathBuf {
    // Ask cargo at run time: a build folder that two clones share keeps the program of only one of them.
    let here = std::env::var_os("CARGO_MANIFEST_DIR");
    let here = here.map_or_else(|| PathBuf::from(env!("CARGO_MANIFEST_DIR")), PathBuf::from);
    here.parent().map_or_else(|| here.clone(), PathBuf::from)
}

#[expect(clippy::print_stderr, reason = "the one place where a task says why it failed")]
fn main() -> ExitCode {
    let outcome = match Arguments::parse().command {
        Command::Check(arguments) => check::run(&arguments, &root()),
        Command::Test(wanted) => check::test(&wanted, &root()),
        Command::Bench(arguments) => bench::run(&arguments, &root()),
        Command::Rehearsal(arguments) => rehearsal::run(&arguments, &root()),
        Command::Mutants(arguments) => mutants::run(&arguments, &root()),
        Command::Crash(arguments) => crash::run(&arguments, &root()),
        Command::Sim(arguments) => sim::run(&arguments, &root()),
        Command::Clients(arguments) => clients::run(&arguments, &root()),
        Command::Estimates(arguments) => estimates::run(&arguments, &root()),
        Command::Book => book::run(&root()),
        Command::Browser => browser::run(&root()),
        Command::Differential(arguments) => differential::run(&arguments, &root()),
        Command::Hostile(arguments) => hostile::run(&arguments, &root()),
        Command::Fuzz(arguments) => fuzz::run(&arguments, &root()),
        Command::Questions(arguments) => questions::run(&arguments, &root()),
        Command::Proofs(arguments) => proofs::run(&arguments, &root()),
        Command::Compatibility => compatibility::compile_record(&root(), None),
        Command::Recipes => recipes::run(&root()),
        Command::Dist(arguments) => dist::run(&arguments, &root()),
        Command::Refdata(arguments) => refdata::run(&arguments, &root()),
        Command::Wasm => wasm::run(&root()),
        Command::Advisories(arguments) => advisories::run(&arguments, &root()),
    };
    match outcome {
        Ok(()) => ExitCode::SUCCESS,
        Err(cause) => {
            eprintln!("error: {cause}");
            ExitCode::FAILURE
        }
    }
}
