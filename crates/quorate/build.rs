//! Gives the program the commit that it is built from, for `--version`.
//!
//! `QUORATE_COMMIT` names it where there is no repository. Only an optimised build asks Git, so that a commit does not
//! make a developer build the program and its tests again.

use std::env;
use std::process::Command;

fn main() {
    println!("cargo::rerun-if-env-changed=QUORATE_COMMIT");
    let is_optimised = env::var("PROFILE").is_ok_and(|profile| profile == "release");
    let commit = env::var("QUORATE_COMMIT").ok().or_else(|| is_optimised.then(checked_out)?);
    let version = env!("CARGO_PKG_VERSION");
    let text = commit.map_or_else(|| version.to_owned(), |commit| format!("{version} ({commit})"));
    println!("cargo::rustc-env=QUORATE_VERSION={text}");
}

/// Such as `fc7147c7`, or `fc7147c7-modified` if a tracked file differs from it.
fn checked_out() -> Option<String> {
    // Sources that were unpacked inside another repository are not of its commit.
    git(&["ls-files", "--error-unmatch", "build.rs"])?;
    println!("cargo::rerun-if-changed={}", git(&["rev-parse", "--git-path", "logs/HEAD"])?);
    println!("cargo::rerun-if-changed=..");
    git(&["describe", "--always", "--abbrev=8", "--exclude=*", "--dirty=-modified"])
}

fn git(arguments: &[&str]) -> Option<String> {
    let output = Command::new("git").args(arguments).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}
