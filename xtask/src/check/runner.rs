//! Runs the test programs, two at a time, so that no core idles while a test waits for a server or a disk.
//!
//! A program runs its tests in one process, where they share the worlds that they load.

use std::cmp::Reverse;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

use super::build::linting;
use super::summary::{Skip, Summary};
use super::watch::{self, Ending};
use crate::Outcome;
use crate::cargo::{TestProgram, plain};
use crate::tools::POSTGRESQL;

/// The tests of the protocols, which run a second time with the private PostgreSQL that the packages use.
const WIRES: &str = "server/protocols";

/// The long ones among them that need not run both ways, unless all cases are asked for. `query/questions` runs the files of
/// statements on the built-in engine, and the others are about what is decided before anything computes a statement.
const ONLY_WITH_POSTGRESQL: [&str; 11] = [
    "protocols::files::",
    "protocols::clients::",
    "protocols::fuzz::",
    "protocols::life::",
    "protocols::login::",
    "protocols::monitoring::",
    "protocols::places::",
    "protocols::roles::",
    "protocols::sequences::",
    "protocols::standing::",
    "protocols::trail::",
];

/// A program that is silent for so long has hung. On a slow machine the longest test takes a few minutes, and with all
/// its cases many times as long.
fn patience(command: &Command) -> Duration {
    let has_all_cases = command.get_envs().any(|(name, _)| name == testkit::ALL_CASES);
    Duration::from_mins(if has_all_cases || testkit::cases(false, true) { 180 } else { 15 })
}

/// A process that runs tests.
pub(super) struct Job {
    pub name: String,
    pub command: Command,
}

/// Runs the tests of `programs` and of the documentation, with `tools` in their environment.
pub(super) fn run(
    root: &Path,
    programs: &[TestProgram],
    tools: &[(&str, PathBuf)],
    summary: &mut Summary,
) -> Outcome {
    let mut programs: Vec<&TestProgram> = programs.iter().collect();
    // The long ones come first: tests of the whole program, then the largest.
    programs.sort_by_key(|it| {
        Reverse((it.package.ends_with("quorate"), it.path.metadata().map_or(0, |it| it.len())))
    });
    let mut jobs: Vec<Job> = programs.iter().map(|it| Job::of(it, tools)).collect();
    let at = programs.iter().position(|it| it.name == WIRES).ok_or("no tests of the protocols")?;
    let mut again = Job::of(programs[at], tools);
    again.name += " (private PostgreSQL)";
    again.command.env("QUORATE_WIRES", "postgresql");
    if tools.iter().any(|it| it.0 == POSTGRESQL.name) {
        if testkit::cases(true, false) {
            jobs[at].command.args(ONLY_WITH_POSTGRESQL.into_iter().flat_map(|it| ["--skip", it]));
        }
        jobs.insert(at, again);
    } else {
        summary.skips.insert(Skip { need: POSTGRESQL.need.into(), what: again.name });
    }
    let mut command = linting(root);
    // Only their names have a file in them. `--doc` selects fewer targets, and Cargo would build dependencies again.
    command.args(["test", "--workspace", "--", ".rs"]);
    jobs.push(Job { name: "documentation".to_owned(), command });
    run_jobs(jobs.into_iter(), summary)
}

/// Runs jobs in their order, two at a time.
pub(super) fn run_jobs(jobs: impl Iterator<Item = Job> + Send, summary: &mut Summary) -> Outcome {
    let jobs = Mutex::new(jobs);
    let next = || jobs.lock().ok()?.next();
    let work = || std::iter::from_fn(next).map(Job::run).collect::<Vec<_>>();
    let (own, other) = std::thread::scope(|scope| {
        let other = scope.spawn(work);
        (work(), other.join())
    });
    for found in own.into_iter().chain(other.map_err(|_| "a runner stopped")?) {
        summary.add(found);
    }
    Ok(())
}

impl Job {
    pub fn of(program: &TestProgram, tools: &[(&str, PathBuf)]) -> Self {
        let mut command = plain(&program.path);
        command.current_dir(&program.package).env("CARGO_MANIFEST_DIR", &program.package);
        // The harness tells the time of each test only as an unstable option.
        command.env("RUSTC_BOOTSTRAP", "1").args(["-Zunstable-options", "--report-time"]);
        command.env_remove("QUORATE_WIRES").envs(tools.iter().cloned());
        Self { name: program.name.clone(), command }
    }

    /// Prints one line, or all output after a failure.
    #[expect(clippy::print_stdout, reason = "a task tells what it does")]
    fn run(mut self) -> Summary {
        let (mut found, started) = (Summary::default(), Instant::now());
        let mut output = String::new();
        let patience = patience(self.command.stdin(Stdio::null()));
        let ending =
            watch::run(&self.name, self.command, patience, &mut output).unwrap_or_else(|cause| {
                output += &cause.to_string();
                Ending::Failed
            });
        found.read(&self.name, &output);
        if ending == Ending::Hung {
            found.failures.push(format!(
                "{} hung, and was stopped: {}",
                self.name,
                watch::progress(&output)
            ));
        }
        if ending != Ending::Passed {
            println!("{output}");
            if found.failures.is_empty() {
                found.failures.push(self.name.clone());
            }
        }
        println!("{:>6} s  {}", started.elapsed().as_secs(), self.name);
        found
    }
}
