//! `cargo xtask check`: everything that must hold, in timed steps.
//!
//! Clippy compiles the workspace, so that one build serves lints and tests (decision 3). The last line sums up what the
//! runners said. `--slow` runs what takes longer. What is exported is opened by other people's programs
//! ([`crate::tools`]) where they can be had.

mod slow;

use std::io::{BufRead, BufReader};
use std::path::Path;
use std::process::Stdio;
use std::time::Instant;

use serde_json::Value;

use crate::Outcome;
use crate::cargo::cargo;
use crate::{advisories, tools};

/// One step: what it shows, and the command that shows it.
struct Step {
    name: &'static str,
    arguments: &'static [&'static str],
}

/// The step whose tests use other people's programs.
const TESTS: &str = "tests";

/// The step whose output is the compiler's messages, of which there must be none.
const LINTS: &str = "build and lints";

const STEPS: [Step; 4] = [
    Step { name: "format", arguments: &["fmt", "--all", "--check"] },
    Step {
        name: LINTS,
        arguments: &[
            "build",
            "--quiet",
            "--workspace",
            "--all-targets",
            "--keep-going",
            "--message-format=json",
        ],
    },
    Step {
        name: "promises made in types",
        arguments: &["test", "--quiet", "--workspace", "--doc"],
    },
    Step {
        name: TESTS,
        arguments: &["test", "--workspace", "--no-fail-fast", "--lib", "--bins", "--tests"],
    },
];

/// What to check.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// What takes longer instead: ten million draws, thousands of crashes, every mutant.
    #[arg(long)]
    slow: bool,
    /// Only this slow step; the results of the others stay as they are.
    #[arg(long, requires = "slow", value_parser = slow::NAMES)]
    step: Option<String>,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    if arguments.slow { slow::run(root, arguments.step.as_deref()) } else { quick(root) }
}

#[expect(clippy::print_stderr, clippy::print_stdout, reason = "a task tells what it does")]
fn quick(root: &Path) -> Outcome {
    tests_stay_in_tests(root)?;
    let unasked = advisories::check(root)?;
    let (mut passed, mut failed) = (0, 0);
    let mut skipped = Vec::new();
    for step in STEPS {
        eprintln!("== {}", step.name);
        let (mut command, started) = (cargo(root), Instant::now());
        command.args(step.arguments).env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
        if step.name == TESTS {
            for tool in tools::ALL {
                match tool.get(root) {
                    Ok(found) => {
                        command.env(tool.name, found);
                    }
                    Err(cause) => skipped.push(format!("{}: {cause}", tool.of)),
                }
            }
        }
        let mut child = command.stdout(Stdio::piped()).spawn()?;
        for line in BufReader::new(child.stdout.take().ok_or("no output")?).lines() {
            let line = line?;
            if step.name != LINTS {
                println!("{line}");
                let (own_passed, own_failed) = counts(&line).unwrap_or_default();
                passed += own_passed;
                failed += own_failed;
            } else if let Some(message) = message(&line) {
                println!("{message}");
                failed += 1;
            }
        }
        let succeeded = child.wait()?.success();
        eprintln!("== {}: {} s", step.name, started.elapsed().as_secs());
        if !succeeded || failed > 0 {
            println!("{passed} passed, {} failed", failed.max(1));
            let command = step.arguments.join(" ");
            return Err(format!("{}: `cargo {command}` failed", step.name).into());
        }
    }
    // At the end, where it is seen: a runner shows nothing of a test that skips.
    for cause in skipped {
        println!("SKIPPED {cause}");
    }
    if let Some(cause) = unasked {
        println!("SKIPPED {cause}");
    }
    println!("{passed} passed, {failed} failed");
    Ok(())
}

/// The warning or error in a line of cargo's JSON, as the compiler would print it.
fn message(line: &str) -> Option<String> {
    let line: Value = serde_json::from_str(line).ok()?;
    line["message"]["rendered"].as_str().map(str::to_owned)
}

/// The figures of a runner's line `test result: ok. 12 passed; 0 failed; …`.
fn counts(line: &str) -> Option<(u32, u32)> {
    let mut parts = line.strip_prefix("test result: ")?.split("; ");
    let passed = parts.next()?.split(' ').rev().nth(1)?.parse().ok()?;
    let failed = parts.next()?.split(' ').next()?.parse().ok()?;
    Some((passed, failed))
}

/// The shipped binary has no path to seeded noise, a simulated disk or counts that nobody counted.
fn tests_stay_in_tests(root: &Path) -> Outcome {
    let tree = tree(root, "quorate")?;
    match ["seeded-entropy", "simulated-disk", "made-up-counts"]
        .into_iter()
        .find(|it| tree.contains(it))
    {
        Some(feature) => Err(format!("the binary enables `{feature}`, which is for tests").into()),
        None => Ok(()),
    }
}

/// What a package is made of, one line each.
fn tree(root: &Path, package: &str) -> Result<String, Box<dyn std::error::Error>> {
    let arguments = ["--edges", "normal,features", "--prefix", "none"];
    let tree = cargo(root).args(["tree", "--package", package]).args(arguments).output()?;
    let text = String::from_utf8(tree.stdout)?;
    if !tree.status.success() || text.is_empty() {
        return Err(format!("`cargo tree --package {package}` failed").into());
    }
    Ok(text)
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_warning_is_found_among_the_lines_of_a_build() {
        let warning = r#"{"reason":"compiler-message","message":{"level":"warning","rendered":"warning: unused"}}"#;
        assert_eq!(super::message(warning).as_deref(), Some("warning: unused"));
        assert_eq!(super::message(r#"{"reason":"build-finished","success":true}"#), None);
    }

    #[test]
    fn a_runners_line_is_added_up() {
        let line = "test result: ok. 12 passed; 0 failed; 0 ignored; 0 measured; 3 filtered out";
        assert_eq!(super::counts(line), Some((12, 0)));
        assert_eq!(
            super::counts("test result: FAILED. 1 passed; 2 failed; 0 ignored"),
            Some((1, 2))
        );
        assert_eq!(super::counts("running 12 tests"), None);
    }
}
