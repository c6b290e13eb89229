//! Builds the workspace with clippy as its compiler, so that one build serves lints and tests.

use std::collections::BTreeSet;
use std::env;
use std::error::Error;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

use serde_json::Value;

use super::summary::Summary;
use super::watch::PROGRESS_EVERY;
use crate::cargo::{TestProgram, cargo, succeeds, target_folder};

/// Cargo, set up for this build.
pub(crate) fn linting(root: &Path) -> Command {
    let mut cargo = cargo(root);
    cargo.args(["--locked", "--quiet"]).env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    if env::var_os("RUSTC_WRAPPER").is_none() {
        cargo.env("RUSTC_WRAPPER", root.join(".ci/rustc"));
    }
    // Calls are inlined only within a unit, so one unit runs the tests soonest. After an edit, only changed units compile,
    // and the fewer of them were merged, the less that is.
    let is_built_once = env::var_os("CARGO_INCREMENTAL").is_some_and(|setting| setting == "0");
    cargo.env("CARGO_PROFILE_DEV_CODEGEN_UNITS", if is_built_once { "1" } else { "256" });
    cargo
}

/// The arguments that build every target.
pub(super) fn everything() -> Vec<Vec<String>> {
    vec![
        ["build", "--workspace", "--all-targets", "--keep-going", "--timings"]
            .map(str::to_owned)
            .into(),
    ]
}

/// The test programs of these cargo commands. A warning is a failure, which does not keep the tests from running.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(super) fn programs(
    root: &Path,
    builds: &[Vec<String>],
    summary: &mut Summary,
) -> Result<Vec<TestProgram>, Box<dyn Error>> {
    let (mut programs, mut messages, mut last_progress) =
        (Vec::new(), BTreeSet::new(), Instant::now());
    for arguments in builds {
        let mut cargo = linting(root)
            .args(arguments)
            .arg("--message-format=json")
            .stdout(Stdio::piped())
            .spawn()?;
        for line in BufReader::new(cargo.stdout.take().ok_or("cargo has no output")?).lines() {
            let line = line?;
            programs.extend(TestProgram::of(&line));
            if let Some(message) = message(&line).filter(|message| messages.insert(message.clone()))
            {
                println!("{message}");
                summary.failures.push(message.lines().take(2).collect());
            } else if last_progress.elapsed() >= PROGRESS_EVERY
                && let Some(name) = serde_json::from_str::<Value>(&line)?["target"]["name"].as_str()
            {
                println!("{:>8}  built up to {name}", "…");
                last_progress = Instant::now();
            }
        }
        if !cargo.wait()?.success() {
            return Err("the workspace does not compile".into());
        }
    }
    programs.sort();
    programs.dedup();
    Ok(programs)
}

/// One of the workspace's programs, from the check's build.
pub(crate) fn program(root: &Path, name: &str) -> Result<PathBuf, Box<dyn Error>> {
    // `targets.rs` says why xtask is named; the example brings the features that the tests ask for.
    let selection = ["--workspace", "--bin=xtask", "--example=features", "--bin", name];
    succeeds(linting(root).arg("build").args(selection))?;
    Ok(target_folder(root).join("debug").join(name))
}

/// The warning or error in a line of cargo's JSON, as the compiler would print it.
fn message(line: &str) -> Option<String> {
    let line: Value = serde_json::from_str(line).ok()?;
    line["message"]["rendered"].as_str().map(str::to_owned)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_warning_is_found_among_the_lines_of_a_build() {
        let warning = r#"{"reason":"compiler-message","message":{"level":"warning","rendered":"warning: unused"}}"#;
        assert_eq!(super::message(warning).as_deref(), Some("warning: unused"));
        assert_eq!(super::message(r#"{"reason":"build-finished","success":true}"#), None);
    }
}
