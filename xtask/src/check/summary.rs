//! What a check has found: the times of stages and tests, skips and failures.

use std::collections::BTreeSet;
use std::error::Error;
use std::fmt;
use std::path::{Path, PathBuf};
use std::time::{Duration, Instant};

use crate::tools::Tool;

/// How many of the slowest tests are listed.
const SLOWEST: usize = 20;

/// How many lines of a failed test's message are repeated.
const MESSAGE_LINES: usize = 12;

/// Something that was not checked.
#[derive(Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Skip {
    /// What is missing, in one word.
    pub(crate) need: String,
    /// The test or the check.
    pub(crate) what: String,
}

#[derive(Default)]
pub(super) struct Summary {
    stages: Vec<(Duration, String)>,
    times: Vec<(Duration, String)>,
    pub(super) passed: u32,
    ignored: u32,
    pub(super) skips: BTreeSet<Skip>,
    pub(super) failures: Vec<String>,
    /// What the failed tests said. The end of a long log is often all that is kept of it.
    messages: Vec<String>,
}

impl Summary {
    /// Runs and times a stage; its error is a failure.
    #[expect(clippy::print_stdout, reason = "a task tells what it does")]
    pub(super) fn stage<T>(
        &mut self,
        name: &str,
        run: impl FnOnce(&mut Self) -> Result<T, Box<dyn Error>>,
    ) -> Option<T> {
        println!("== {name}");
        let started = Instant::now();
        let outcome = run(self);
        self.stages.push((started.elapsed(), name.to_owned()));
        outcome.map_err(|cause| self.failures.push(format!("{name}: {cause}"))).ok()
    }

    /// The location of a tool; one that cannot be installed is a skip.
    pub(super) fn tool(&mut self, tool: &Tool, root: &Path) -> Option<PathBuf> {
        tool.get(root).map_err(|what| self.skips.insert(Skip { need: tool.need.into(), what })).ok()
    }

    /// Takes in what a test program printed.
    pub(super) fn read(&mut self, program: &str, output: &str) {
        self.messages.extend(messages(output));
        for line in output.lines() {
            if let Some((need, test)) =
                line.strip_prefix(testkit::SKIPPED).and_then(|it| it.split_once(": "))
            {
                self.skips.insert(Skip { need: need.into(), what: format!("{program} {test}") });
            } else if let Some(counts) = line.strip_prefix("test result: ") {
                self.passed += count(counts, " passed");
                self.ignored += count(counts, " ignored");
            } else if let Some((test, result)) =
                line.strip_prefix("test ").and_then(|it| it.split_once(" ... "))
            {
                let name = format!("{program} {test}");
                self.failures.extend(result.starts_with("FAILED").then(|| name.clone()));
                self.times.extend(time(result).map(|it| (it, name)));
            }
        }
    }

    pub(super) fn add(&mut self, other: Self) {
        self.stages.extend(other.stages);
        self.times.extend(other.times);
        self.passed += other.passed;
        self.ignored += other.ignored;
        self.skips.extend(other.skips);
        self.failures.extend(other.failures);
        self.messages.extend(other.messages);
    }

    /// Makes a failure of each skip whose need is not `allowed`.
    pub(super) fn refuse_skips_except(&mut self, allowed: &[String]) {
        let refused = self.skips.iter().filter(|it| !allowed.contains(&it.need));
        self.failures.extend(refused.map(|Skip { need, what }| {
            format!("{what}: provide {need}, or declare it with --allow-skips")
        }));
    }
}

/// The first lines under each heading `---- NAME stdout ----`, with which the harness reports a failure.
fn messages(output: &str) -> impl Iterator<Item = String> {
    output.split("\n---- ").skip(1).map(|section| {
        let lines = section.lines().take_while(|line| *line != "failures:");
        let lines: Vec<_> = lines.filter(|line| !line.is_empty()).take(MESSAGE_LINES).collect();
        format!("---- {}", lines.join("\n"))
    })
}

/// A figure of `ok. 12 passed; 0 failed; 1 ignored; …`.
fn count(counts: &str, word: &str) -> u32 {
    let before = counts.split("; ").find_map(|it| it.strip_suffix(word));
    before.and_then(|it| it.rsplit(' ').next()?.parse().ok()).unwrap_or_default()
}

/// The time of `ok <1.250s>`.
fn time(result: &str) -> Option<Duration> {
    let seconds = result.rsplit_once('<')?.1.strip_suffix("s>")?;
    Duration::try_from_secs_f64(seconds.parse().ok()?).ok()
}

impl fmt::Display for Summary {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut slowest = self.times.clone();
        slowest.sort_by(|one, other| other.cmp(one));
        slowest.truncate(SLOWEST);
        let lists = [("Stages", &self.stages), ("Slowest tests, beside others", &slowest)];
        for (title, times) in lists.into_iter().filter(|it| !it.1.is_empty()) {
            writeln!(out, "\n{title}")?;
            for (time, name) in times {
                writeln!(out, "{:>6} s  {name}", time.as_secs())?;
            }
        }
        for message in &self.messages {
            writeln!(out, "\n{message}")?;
        }
        writeln!(out)?;
        for Skip { need, what } in &self.skips {
            writeln!(out, "{}{need}: {what}", testkit::SKIPPED)?;
        }
        for failure in &self.failures {
            writeln!(out, "FAILED {failure}")?;
        }
        let (failed, skipped) = (self.failures.len(), self.skips.len());
        write!(out, "{} passed, {failed} failed, {skipped} skipped, ", self.passed)?;
        write!(out, "{} left to --slow", self.ignored)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const OUTPUT: &str = "running 4 tests
test quick ... ok <0.250s>
test long ... ignored, takes an hour
test slow ... ok <61.000s>
test wrong ... FAILED <2.000s>

failures:

---- wrong stdout ----

thread 'wrong' panicked at door.rs:7:5:
3 is not 4

failures:
    wrong

test result: FAILED. 2 passed; 1 failed; 1 ignored; 0 measured; 0 filtered out; finished in 61.00s
SKIPPED for lack of age: backups::quick
";

    #[test]
    fn tests_are_counted_and_named_with_the_slowest_first_and_failures_say_why() {
        let mut summary = Summary::default();
        summary.read("door", OUTPUT);
        let expected = "
Slowest tests, beside others
    61 s  door slow
     2 s  door wrong
     0 s  door quick

---- wrong stdout ----
thread 'wrong' panicked at door.rs:7:5:
3 is not 4

SKIPPED for lack of age: door backups::quick
FAILED door wrong
2 passed, 1 failed, 1 skipped, 1 left to --slow";
        assert_eq!(summary.to_string(), expected);
    }

    #[test]
    fn only_an_undeclared_skip_fails() {
        for (allowed, failures) in [("age", 1), ("strace", 2)] {
            let mut summary = Summary::default();
            summary.read("door", OUTPUT);
            summary.refuse_skips_except(&[allowed.to_owned()]);
            assert_eq!(summary.failures.len(), failures, "{allowed}");
        }
    }
}
