//! `cargo xtask check`: everything that must hold, in timed stages.
//!
//! It ends with a summary of the stages, the slowest tests, the skips and the failures. `--quick` checks what a change
//! touches, and `--slow` runs the longer checks. `cargo xtask test` runs some tests of the same build.

mod build;
mod change;
mod compiler;
mod quick;
mod runner;
mod scripts;
mod slow;
mod summary;
mod targets;
mod watch;

use std::ffi::OsString;
use std::path::{Path, PathBuf};
use std::time::Instant;

use crate::Outcome;
use crate::cargo::{TestProgram, cargo, succeeds};
use crate::{advisories, tools};
pub(crate) use build::{linting, program};
use change::Change;
use runner::Job;
pub(crate) use summary::Skip;
use summary::Summary;
use targets::{Target, Workspace};

/// What to check.
#[derive(clap::Args)]
#[expect(clippy::struct_excessive_bools, reason = "each is a flag")]
pub(crate) struct Arguments {
    /// Only what a change touches, in about five minutes.
    #[arg(long, conflicts_with = "slow", group = "of_change")]
    quick: bool,
    /// The change is all since this commit; by default, what is not committed, or else the last commit.
    #[arg(long, value_name = "COMMIT", requires = "of_change")]
    since: Option<String>,
    /// What takes longer instead: ten million draws, thousands of crashes, every mutant.
    #[arg(long)]
    slow: bool,
    /// Only the slow steps of the changed paths.
    #[arg(long, requires = "slow", group = "of_change")]
    changed: bool,
    /// Print the slow steps' commands, and run none.
    #[arg(long, requires = "slow")]
    list: bool,
    /// Only this slow step.
    #[arg(long, requires = "slow", value_parser = slow::names())]
    step: Option<String>,
    /// Fail if anything is skipped for lack of something other than these, as the summary names them.
    #[arg(long, value_name = "NEED", value_delimiter = ',', num_args = 0.., conflicts_with = "slow")]
    allow_skips: Option<Vec<String>>,
}

/// Which tests to run.
#[derive(clap::Args)]
pub(crate) struct Tests {
    /// A part of their names, such as `backups::`; of several, any.
    filters: Vec<String>,
    /// Build and run only the tests of a crate, such as `ingest`, or one program, such as `ingest/loading`.
    #[arg(long = "in", value_name = "CRATE", value_delimiter = ',')]
    within: Vec<String>,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    let mut summary = Summary::default();
    let read_change = || Change::read(root, arguments.since.as_deref());
    if arguments.slow {
        let change = arguments.changed.then(read_change).transpose()?;
        let steps = slow::choose(root, arguments.step.as_deref(), change.as_ref())?;
        slow::run(root, &steps, arguments.list, &mut summary);
    } else if arguments.quick {
        changed(root, &read_change()?, &mut summary)?;
    } else {
        whole(root, &mut summary);
    }
    if let Some(allowed) = &arguments.allow_skips {
        summary.refuse_skips_except(allowed);
    }
    conclude(&summary)
}

pub(crate) fn test(wanted: &Tests, root: &Path) -> Outcome {
    test_with(wanted, &[], root)
}

/// Runs the tests of one program whose names have `filter`, with more variables in their environment.
pub(crate) fn test_program(
    label: &str,
    filter: &str,
    variables: &[(&str, OsString)],
    root: &Path,
) -> Outcome {
    let wanted = Tests { filters: vec![filter.to_owned()], within: vec![label.to_owned()] };
    // Such a run is one long test, which the runner must not take for a hung one.
    let variables = [variables, &[(testkit::ALL_CASES, "1".into())]].concat();
    test_with(&wanted, &variables, root)
}

fn test_with(wanted: &Tests, variables: &[(&str, OsString)], root: &Path) -> Outcome {
    let (workspace, mut summary) = (Workspace::read(root)?, Summary::default());
    let is_in = |label: &str, scope: &String| Path::new(label).starts_with(scope);
    let labels: Vec<String> = workspace.targets.iter().map(Target::label).collect();
    if let Some(unknown) =
        wanted.within.iter().find(|scope| !labels.iter().any(|label| is_in(label, scope)))
    {
        return Err(format!("`{unknown}` has no tests; these do: {}", labels.join(", ")).into());
    }
    let is_wanted = |label: &str| {
        wanted.within.is_empty() || wanted.within.iter().any(|scope| is_in(label, scope))
    };
    let targets: Vec<&Target> =
        workspace.targets.iter().filter(|target| is_wanted(&target.label())).collect();
    let builds =
        if wanted.within.is_empty() { build::everything() } else { workspace.builds(&targets) };
    if let Some(programs) =
        summary.stage("build and clippy", |summary| build::programs(root, &builds, summary))
    {
        let tools = installed(root, &mut summary);
        let jobs = programs.iter().filter(|program| is_wanted(&program.name)).map(|program| {
            let mut job = Job::of(program, &tools);
            job.command
                .args(&wanted.filters)
                .envs(variables.iter().cloned())
                .envs(std::env::vars_os().filter(|(name, _)| name == "QUORATE_WIRES"));
            job
        });
        summary.stage("tests", |summary| runner::run_jobs(jobs, summary));
    }
    if summary.passed == 0 && summary.failures.is_empty() {
        summary
            .failures
            .push(format!("no test ran whose name has `{}`", wanted.filters.join("` or `")));
    }
    conclude(&summary)
}

#[expect(clippy::print_stdout, reason = "a task tells what it does")]
fn conclude(summary: &Summary) -> Outcome {
    println!("{summary}");
    if summary.failures.is_empty() { Ok(()) } else { Err("the check failed".into()) }
}

fn whole(root: &Path, summary: &mut Summary) {
    if let Some(Ready { programs, tools }) = prepare(root, &build::everything(), None, summary) {
        summary.stage("tests", |summary| runner::run(root, &programs, &tools, summary));
    }
}

fn changed(root: &Path, change: &Change, summary: &mut Summary) -> Outcome {
    let (started, workspace) = (Instant::now(), Workspace::read(root)?);
    let targets: Vec<&Target> =
        workspace.targets.iter().filter(|target| change.needs(target)).collect();
    let mut builds = workspace.builds(&targets);
    // It depends on the record of the released Rust items, which so must compile.
    builds.last_mut().ok_or("nothing to build")?.push("--example=features".to_owned());
    if let Some(Ready { programs, tools }) = prepare(root, &builds, Some(change), summary) {
        summary
            .stage("tests", |summary| change.test(&targets, &programs, &tools, started, summary));
    }
    Ok(())
}

/// What tests run with.
struct Ready {
    programs: Vec<TestProgram>,
    tools: Vec<(&'static str, PathBuf)>,
}

/// Builds. Tools are installed, and the sources checked, meanwhile, so that no core waits.
fn prepare(
    root: &Path,
    builds: &[Vec<String>],
    change: Option<&Change>,
    summary: &mut Summary,
) -> Option<Ready> {
    let mut beside = Summary::default();
    let (programs, tools) = std::thread::scope(|scope| {
        let tools = scope.spawn(|| {
            sources(root, change, &mut beside);
            beside.stage("tools (during the build)", |summary| Ok(installed(root, summary)))
        });
        let programs =
            summary.stage("build and clippy", |summary| build::programs(root, builds, summary));
        (programs, tools.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)))
    });
    summary.add(beside);
    Some(Ready { programs: programs?, tools: tools? })
}

/// The checks that need no build: all, or those that a change concerns.
fn sources(root: &Path, change: Option<&Change>, summary: &mut Summary) {
    let concerns = |endings: &[&str]| change.is_none_or(|change| change.has_any(endings));
    summary.stage("format (during the build)", |_| {
        succeeds(cargo(root).args(["fmt", "--all", "--check"]))
    });
    if concerns(&["toml", "lock"]) {
        summary.stage("dependencies (during the build)", |summary| {
            summary.skips.extend(compiler::check(root)?);
            summary.skips.extend(advisories::check(root)?);
            tests_stay_in_tests(root)
        });
    }
    if concerns(&["py", "js", "mjs", "cjs"]) {
        summary.stage("Python and JavaScript (during the build)", |summary| {
            scripts::lint(root, summary)
        });
    }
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
