//! Time, memory and disk, as Linux reports them.

use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use nix::sys::resource::{UsageWho, getrusage};
use nix::sys::time::TimeValLike;
use serde::{Deserialize, Serialize};

use crate::Result;

/// How often a command's memory is read. The kernel keeps the peak, so only growth in its last moments is missed.
const SAMPLE_EVERY: Duration = Duration::from_millis(50);

/// What a step took.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Timing {
    /// From start to end.
    pub seconds: f64,
    /// Of a command of the program; a busy machine changes these least.
    pub processor_seconds: Option<f64>,
    /// The most memory that such a command held.
    pub peak_mb: Option<u64>,
}

impl Timing {
    pub(crate) const fn waited(seconds: f64) -> Self {
        Self { seconds, processor_seconds: None, peak_mb: None }
    }
}

/// A command that has ended.
pub(crate) struct Finished {
    pub succeeded: bool,
    pub stdout: String,
    pub stderr: String,
    pub timing: Timing,
}

impl Finished {
    /// What it said, on one line.
    pub fn complaint(&self) -> String {
        let said = if self.stderr.trim().is_empty() { &self.stdout } else { &self.stderr };
        said.split_whitespace().collect::<Vec<_>>().join(" ")
    }
}

/// Runs a command to its end.
pub(crate) fn run(command: &mut Command) -> Result<Finished> {
    let (started, used_before) = (Instant::now(), processor_time_of_children()?);
    let child =
        command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn()?;
    let (pid, (sender, ended)) = (child.id(), mpsc::channel());
    std::thread::spawn(move || sender.send(child.wait_with_output()));
    let mut peak = None;
    let output = loop {
        peak = peak.max(peak_mb(pid));
        match ended.recv_timeout(SAMPLE_EVERY) {
            Err(RecvTimeoutError::Timeout) => {}
            received => break received??,
        }
    };
    let used = processor_time_of_children()?.saturating_sub(used_before);
    Ok(Finished {
        succeeded: output.status.success(),
        stdout: String::from_utf8_lossy(&output.stdout).into_owned(),
        stderr: String::from_utf8_lossy(&output.stderr).into_owned(),
        timing: Timing {
            seconds: started.elapsed().as_secs_f64(),
            processor_seconds: Some(used.as_secs_f64()),
            peak_mb: peak,
        },
    })
}

fn processor_time_of_children() -> Result<Duration> {
    let usage = getrusage(UsageWho::RUSAGE_CHILDREN)?;
    let used = usage.user_time() + usage.system_time();
    Ok(Duration::from_micros(used.num_microseconds().try_into()?))
}

/// The most memory that a running process has held.
pub(crate) fn peak_mb(pid: u32) -> Option<u64> {
    megabytes_in(&format!("/proc/{pid}/status"), "VmHWM:")
}

/// The memory that a process and all below it hold now; shared pages count once.
pub(crate) fn family_mb(pid: u32) -> u64 {
    let mut sum = megabytes_in(&format!("/proc/{pid}/smaps_rollup"), "Pss:").unwrap_or(0);
    for process in fs::read_dir("/proc").into_iter().flatten().flatten() {
        if let Ok(other) = process.file_name().to_string_lossy().parse::<u32>()
            && number_in(&format!("/proc/{other}/status"), "PPid:") == Some(pid.into())
        {
            sum += family_mb(other);
        }
    }
    sum
}

fn megabytes_in(file: &str, field: &str) -> Option<u64> {
    number_in(file, field).map(|kibibytes| kibibytes * 1_024 / 1_000_000)
}

fn number_in(file: &str, field: &str) -> Option<u64> {
    let text = fs::read_to_string(file).ok()?;
    text.lines().find_map(|line| line.strip_prefix(field))?.split_whitespace().next()?.parse().ok()
}

/// The size of all files below a folder, rounded up.
pub(crate) fn disk_mb(folder: &Path) -> u64 {
    bytes_below(folder).div_ceil(1_000_000)
}

fn bytes_below(path: &Path) -> u64 {
    match fs::read_dir(path) {
        Ok(entries) => entries.flatten().map(|entry| bytes_below(&entry.path())).sum(),
        // The server may remove a file while it is listed.
        Err(_) => path.metadata().map_or(0, |file| file.len()),
    }
}
