//! `cargo xtask check`: everything that must hold, in timed steps.
//!
//! Clippy compiles the workspace, so that one build serves lints and tests (docs/design/build.md). The last line sums up the
//! runners' results. `--slow` runs the longer checks. Exported files are opened with third-party programs
//! ([`crate::tools`]) where these are available.

mod compiler;
mod slow;

use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::sync::atomic::AtomicU32;
use std::sync::atomic::Ordering::Relaxed;
use std::time::Instant;

use serde_json::Value;

use crate::Outcome;
use crate::cargo::{cargo, plain};
use crate::{advisories, tools};

/// One step: what it shows, and the command that shows it.
struct Step {
    name: &'static str,
    arguments: &'static [&'static str],
}

const FORMAT: Step = Step { name: "format", arguments: &["fmt", "--all", "--check"] };

/// Its output is the compiler's messages, of which there must be none.
const LINTS: Step = Step {
    name: "build and lints",
    arguments: &[
        "build",
        "--locked",
        "--quiet",
        "--workspace",
        "--all-targets",
        "--keep-going",
        "--message-format=json",
    ],
};

const DOC_TESTS: Step = Step {
    name: "documentation tests",
    arguments: &["test", "--locked", "--quiet", "--workspace", "--doc"],
};

const UNIT_TESTS: Step = Step {
    name: "unit tests",
    arguments: &["test", "--locked", "--workspace", "--no-fail-fast", "--lib", "--bins"],
};

const INTEGRATION_TESTS: Step = Step {
    name: "integration tests",
    arguments: &["test", "--locked", "--workspace", "--no-fail-fast", "--test", "*"],
};

/// The tests of the register that skip themselves, each with a command that fails when they do.
const REGISTER_TOOLS: [(&str, &str); 3] = [
    ("the verifier as WebAssembly: it needs Node.js", "command -v node"),
    (
        "the verifier's page: it needs Node.js and Chromium",
        "command -v node && command -v chromium",
    ),
    (
        "the register in Go: it needs Go and golang-golang-x-mod-dev",
        "command -v go && test -d /usr/share/gocode/src/golang.org/x/mod/sumdb",
    ),
];

/// What the steps have found so far.
#[derive(Default)]
struct Tally {
    passed: AtomicU32,
    failed: AtomicU32,
}

impl Step {
    /// Runs the step with `tools` in its environment, and gives each line of its output to `print`.
    fn run(
        &self,
        root: &Path,
        tools: &[(&str, PathBuf)],
        tally: &Tally,
        print: &mut dyn FnMut(String),
    ) -> Result<(), String> {
        let named = |cause: std::io::Error| format!("{}: {cause}", self.name);
        print(format!("== {}", self.name));
        let (mut command, started) = (cargo(root), Instant::now());
        command.args(self.arguments).env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver");
        let (output, input) = std::io::pipe().map_err(named)?;
        command.envs(tools.iter().cloned()).stderr(input.try_clone().map_err(named)?).stdout(input);
        let mut child = command.spawn().map_err(named)?;
        drop(command);
        let mut failures = 0;
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line.map_err(named)?).into_owned();
            if self.name != LINTS.name || !line.starts_with('{') {
                let (passed, failed) = counts(&line).unwrap_or_default();
                tally.passed.fetch_add(passed, Relaxed);
                failures += failed;
                print(line);
            } else if let Some(message) = message(&line) {
                failures += 1;
                print(message);
            }
        }
        let succeeded = child.wait().map_err(named)?.success() && failures == 0;
        print(format!("== {}: {} s", self.name, started.elapsed().as_secs()));
        if succeeded {
            return Ok(());
        }
        tally.failed.fetch_add(failures.max(1), Relaxed);
        Err(format!("{}: `cargo {}` failed", self.name, self.arguments.join(" ")))
    }
}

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

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
fn quick(root: &Path) -> Outcome {
    tests_stay_in_tests(root)?;
    let mut skipped: Vec<String> = advisories::check(root)?.into_iter().collect();
    skipped.extend(compiler::check(root)?);
    let missing = REGISTER_TOOLS
        .iter()
        .filter(|it| !plain("sh").args(["-c", it.1]).output().is_ok_and(|it| it.status.success()));
    skipped.extend(missing.map(|it| it.0.to_owned()));
    let tally = Tally::default();
    let outcome = steps(root, &tally, &mut skipped);
    // Printed at the end, where it is visible: a runner shows nothing for a test that skips itself.
    for cause in skipped {
        println!("SKIPPED {cause}");
    }
    println!("{} passed, {} failed", tally.passed.into_inner(), tally.failed.into_inner());
    Ok(outcome?)
}

/// Tools are installed during the build, and unit tests run in parallel with integration tests, so that no core waits.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
fn steps(root: &Path, tally: &Tally, skipped: &mut Vec<String>) -> Result<(), String> {
    let print = &mut |line| println!("{line}");
    FORMAT.run(root, &[], tally, print)?;
    let (built, tools) = together(
        || LINTS.run(root, &[], tally, print),
        || {
            let found = tools::ALL.iter().filter_map(|tool| match tool.get(root) {
                Ok(found) => Some((tool.name, found)),
                Err(cause) => {
                    skipped.push(format!("{}: {cause}", tool.of));
                    None
                }
            });
            found.collect::<Vec<_>>()
        },
    );
    built?;
    let mut later = Vec::new();
    let (integration, unit) = together(
        || INTEGRATION_TESTS.run(root, &tools, tally, print),
        || [UNIT_TESTS, DOC_TESTS].map(|it| it.run(root, &tools, tally, &mut |it| later.push(it))),
    );
    later.into_iter().for_each(print);
    unit.into_iter().chain([integration]).collect()
}

/// Runs two functions at the same time.
fn together<A, B: Send>(one: impl FnOnce() -> A, other: impl FnOnce() -> B + Send) -> (A, B) {
    std::thread::scope(|scope| {
        let other = scope.spawn(other);
        (one(), other.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
    })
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
    let tree =
        cargo(root).args(["tree", "--locked", "--package", package]).args(arguments).output()?;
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
