//! `cargo xtask check`: everything that must hold, in timed stages.
//!
//! It ends with a summary of the stages, the slowest tests, the skips and the failures. `--slow` runs the longer checks.

mod build;
mod compiler;
mod runner;
mod scripts;
mod slow;
mod summary;

use std::path::{Path, PathBuf};

use crate::Outcome;
use crate::cargo::{cargo, succeeds};
use crate::{advisories, tools};
pub(crate) use summary::Skip;
use summary::Summary;

/// What to check.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// What takes longer instead: ten million draws, thousands of crashes, every mutant.
    #[arg(long)]
    slow: bool,
    /// Only this slow step.
    #[arg(long, requires = "slow", value_parser = slow::names())]
    step: Option<String>,
    /// Fail if anything is skipped for lack of something other than these, as the summary names them.
    #[arg(long, value_name = "NEED", value_delimiter = ',', num_args = 0.., conflicts_with = "slow")]
    allow_skips: Option<Vec<String>>,
}

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let mut summary = Summary::default();
    if arguments.slow {
        slow::run(root, arguments.step.as_deref(), &mut summary);
    } else {
        quick(root, &mut summary);
    }
    if let Some(allowed) = &arguments.allow_skips {
        summary.refuse_skips_except(allowed);
    }
    println!("{summary}");
    if summary.failures.is_empty() { Ok(()) } else { Err("the check failed".into()) }
}

/// Tools are installed, and the sources checked, during the build, so that no core waits.
fn quick(root: &Path, summary: &mut Summary) {
    let mut beside = Summary::default();
    let (programs, tools) = std::thread::scope(|scope| {
        let tools = scope.spawn(|| {
            sources(root, &mut beside);
            beside.stage("tools (during the build)", |it| Ok(installed(root, it)))
        });
        let programs = summary.stage("build and clippy", |it| build::programs(root, it));
        (programs, tools.join().unwrap_or_else(|it| std::panic::resume_unwind(it)))
    });
    summary.add(beside);
    if let Some((programs, tools)) = programs.zip(tools) {
        summary.stage("tests", |it| runner::run(root, &programs, &tools, it));
    }
}

/// The checks that need no build.
fn sources(root: &Path, summary: &mut Summary) {
    summary.stage("format (during the build)", |_| {
        succeeds(cargo(root).args(["fmt", "--all", "--check"]))
    });
    summary.stage("dependencies (during the build)", |summary| {
        summary.skips.extend(compiler::check(root)?);
        summary.skips.extend(advisories::check(root)?);
        tests_stay_in_tests(root)
    });
    summary.stage("Python and JavaScript (during the build)", |it| scripts::lint(root, it));
}

/// The variables that tell the tests where their tools are.
fn installed(root: &Path, summary: &mut Summary) -> Vec<(&'static str, PathBuf)> {
    let all = [tools::PYTHON, tools::POSTGRESQL];
    all.iter().filter_map(|it| Some((it.name, summary.tool(it, root)?))).collect()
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
