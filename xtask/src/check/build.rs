//! Builds the workspace with clippy as its compiler, so that one build serves lints and tests.

use std::collections::BTreeSet;
use std::error::Error;
use std::path::Path;
use std::process::{Command, Stdio};

use serde_json::Value;

use super::summary::Summary;
use crate::cargo::{TestProgram, cargo};

/// A cargo command on the whole workspace that uses this build.
pub(super) fn linting(root: &Path, command: &str) -> Command {
    let mut cargo = cargo(root);
    cargo.args([command, "--locked", "--quiet", "--workspace"]);
    cargo.env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
    // Calls are inlined only within a unit, and the tests take longer than the build.
    cargo.env("CARGO_PROFILE_DEV_CODEGEN_UNITS", "1").env("CARGO_INCREMENTAL", "0");
    cargo
}

/// The test programs. A warning is a failure, which does not keep the tests from running.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(super) fn programs(
    root: &Path,
    summary: &mut Summary,
) -> Result<Vec<TestProgram>, Box<dyn Error>> {
    let arguments = ["--all-targets", "--keep-going", "--timings", "--message-format=json"];
    let built = linting(root, "build").args(arguments).stderr(Stdio::inherit()).output()?;
    let lines = String::from_utf8(built.stdout)?;
    for message in lines.lines().filter_map(message).collect::<BTreeSet<_>>() {
        println!("{message}");
        summary.failures.push(message.lines().take(2).collect());
    }
    if !built.status.success() {
        return Err("the workspace does not compile".into());
    }
    Ok(lines.lines().filter_map(TestProgram::of).collect())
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
