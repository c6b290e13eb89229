//! Watches a running test program: shows its progress, and stops it when it hangs.
//!
//! The harness prints a line for each test that ends. The others go on beside a hung test, and then the program falls silent.

use std::io::{self, BufRead, BufReader};
use std::process::{Command, Stdio};
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::time::{Duration, Instant};
use std::{fs, thread};

/// How often a long stage says where it is.
pub(super) const PROGRESS_EVERY: Duration = Duration::from_mins(1);

/// How soon the end of a program is noticed if a server that it left behind keeps its output open.
const LOOK_EVERY: Duration = Duration::from_secs(1);

/// How a test program ended.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Ending {
    Passed,
    Failed,
    /// It was stopped.
    Hung,
}

/// Runs a test program until it ends or has been silent for `patience`, and appends what it prints to `output`.
#[expect(clippy::print_stdout, reason = "a task tells what it does")]
pub(super) fn run(
    name: &str,
    mut command: Command,
    patience: Duration,
    output: &mut String,
) -> io::Result<Ending> {
    let mut child = command.stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let (sender, lines) = channel();
    // Each stream is read by itself, so that no line of one lands inside a line of the other.
    let forward = move |stream: Box<dyn io::Read + Send>| {
        let sender = sender.clone();
        thread::spawn(move || {
            BufReader::new(stream)
                .split(b'\n')
                .map_while(Result::ok)
                .try_for_each(|line| sender.send(line))
        });
    };
    if let (Some(stdout), Some(stderr)) = (child.stdout.take(), child.stderr.take()) {
        forward(Box::new(stdout));
        forward(Box::new(stderr));
    }
    drop(forward);
    let (mut last_line, mut last_progress) = (Instant::now(), Instant::now());
    loop {
        match lines.recv_timeout(LOOK_EVERY.min(patience)) {
            Ok(line) => {
                output.extend([&*String::from_utf8_lossy(&line), "\n"]);
                last_line = Instant::now();
            }
            Err(RecvTimeoutError::Timeout) if child.try_wait()?.is_none() => {
                if last_line.elapsed() >= patience {
                    let family = with_descendants(&child.id().to_string());
                    Command::new("sh")
                        .args(["-c", "kill -KILL \"$@\"", "sh"])
                        .args(family)
                        .output()?;
                    return child.wait().map(|_| Ending::Hung);
                }
            }
            Err(_) => break,
        }
        if last_progress.elapsed() >= PROGRESS_EVERY {
            println!("{:>8}  {name}: {}", "…", progress(output));
            last_progress = Instant::now();
        }
    }
    // What it printed just before it ended.
    while let Ok(line) = lines.recv_timeout(LOOK_EVERY) {
        output.extend([&*String::from_utf8_lossy(&line), "\n"]);
    }
    Ok(if child.wait()?.success() { Ending::Passed } else { Ending::Failed })
}

/// How many tests have ended, and which long ones have not.
pub(super) fn progress(output: &str) -> String {
    let of_tests = || output.lines().filter_map(|line| line.strip_prefix("test "));
    let ended: Vec<&str> =
        of_tests().filter_map(|line| line.split_once(" ... ")).map(|(test, _)| test).collect();
    let long =
        of_tests().filter_map(|line| line.split_once(" has been running ")).map(|(test, _)| test);
    let running = long.filter(|test| !ended.contains(test));
    running.fold(format!("{} tests have ended", ended.len()), |text, test| {
        format!("{text}, but not {test}")
    })
}

/// A process and all that it has started, such as a test's servers.
fn with_descendants(process: &str) -> Vec<String> {
    let threads = fs::read_dir(format!("/proc/{process}/task")).into_iter().flatten().flatten();
    let children: String = threads
        .filter_map(|thread| fs::read_to_string(thread.path().join("children")).ok())
        .collect();
    children.split_whitespace().flat_map(with_descendants).chain([process.to_owned()]).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_silent_program_is_stopped_and_one_that_ends_is_heard_out() {
        let (never_written, _open_end) = io::pipe().unwrap();
        let mut waiting = Command::new("cat");
        waiting.stdin(never_written);
        assert_eq!(run("cat", waiting, Duration::ZERO, &mut String::new()).unwrap(), Ending::Hung);

        let (mut failing, mut output) = (Command::new("sh"), String::new());
        failing.args(["-c", "echo why >&2; exit 1"]);
        assert_eq!(run("sh", failing, Duration::MAX, &mut output).unwrap(), Ending::Failed);
        assert_eq!(output, "why\n");
    }

    #[test]
    fn the_test_that_hangs_is_named() {
        let output = "test slow has been running for over 60 seconds
test hung has been running for over 60 seconds
test quick ... ok <0.250s>
test slow ... ok <61.000s>";
        assert_eq!(progress(output), "2 tests have ended, but not hung");
    }
}
