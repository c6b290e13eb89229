//! `cargo xtask bench`: a workload and its peer in one run, as ratios.
//!
//! W1 releases people by site, compared with DuckDB on the same rows; `utility` compares released tables with those of other
//! differential privacy tools at the same ε; `honesty` checks the printed intervals against the truth; `budget` measures what a
//! month's budget pays for.

mod budget;
mod honesty;
mod page;
mod table;
mod utility;
mod w1;

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::Outcome;
use crate::cargo::PROFILE;

/// What to run.
#[derive(clap::Args)]
pub(crate) struct Arguments {
    /// What to measure.
    #[arg(long, value_enum, default_value_t = Workload::W1)]
    workload: Workload,
    /// People in the vault; a million when absent, in `utility` a tenth of it.
    #[arg(long)]
    subscribers: Option<u32>,
    /// Visits of each.
    #[arg(long, default_value_t = 10)]
    visits: u32,
    /// Runs of each engine.
    #[arg(long, default_value_t = 5)]
    repeats: u32,
    /// Where to write the data; a temporary folder when absent. Removed afterwards.
    #[arg(long)]
    scratch: Option<PathBuf>,
    /// Print the raw results as JSON.
    #[arg(long)]
    json: bool,
    /// Write docs/performance.md, docs/utility.md, docs/honesty.md and docs/budget.md from the committed results,
    /// and measure nothing.
    #[arg(long)]
    page: bool,
    #[command(flatten)]
    utility: utility::Options,
    #[command(flatten)]
    honesty: honesty::Worlds,
}

impl Arguments {
    fn subscribers(&self) -> u32 {
        self.subscribers.unwrap_or(1_000_000)
    }
}

/// The workloads that have a peer.
#[derive(Clone, Copy, PartialEq, Eq, clap::ValueEnum)]
enum Workload {
    /// A release of people by site, beside DuckDB.
    W1,
    /// What the same ε buys, beside other tools.
    Utility,
    /// Whether printed intervals hold the people who were there.
    Honesty,
    /// A first release of presence: cells dropped, clipped, or weighed by coarse totals.
    FirstMonth,
    /// What a month's reserve buys.
    Budget,
}

pub(crate) fn run(arguments: &Arguments, root: &Path) -> Outcome {
    if arguments.page {
        return page::write(root)
            .and_then(|()| utility::page(root))
            .and_then(|()| honesty::page(root))
            .and_then(|()| budget::page(root));
    }
    match arguments.workload {
        Workload::W1 => w1::run(arguments, root),
        Workload::Utility => utility::run(arguments, root),
        Workload::Budget => budget::run(arguments, root),
        Workload::FirstMonth => honesty::first_month::run(arguments, root),
        Workload::Honesty => honesty::run(arguments, root),
    }
}

/// The peer, as its package registry names it.
const PEER: &str = "duckdb==2.0.0";

fn text(path: &Path) -> Result<&str, Box<dyn std::error::Error>> {
    path.to_str().ok_or_else(|| "the scratch folder is not UTF-8".into())
}

pub(crate) fn said(output: std::process::Output) -> Result<String, Box<dyn std::error::Error>> {
    if output.status.success() {
        Ok(String::from_utf8(output.stdout)?)
    } else {
        Err(String::from_utf8_lossy(&output.stderr).into_owned().into())
    }
}

fn measured(text: &str) -> Result<Value, Box<dyn std::error::Error>> {
    Ok(serde_json::from_str(text.trim())?)
}

/// A Python with packages, in an environment of its own.
fn environment(
    scratch: &Path,
    name: &str,
    packages: &[&str],
) -> Result<PathBuf, Box<dyn std::error::Error>> {
    let environment = scratch.join(name);
    let python = environment.join("bin/python");
    if !python.exists() {
        said(Command::new("python3").args(["-m", "venv"]).arg(&environment).output()?)?;
        let pip = ["-m", "pip", "install", "--quiet"];
        said(Command::new(&python).args(pip).args(packages).output()?)?;
    }
    Ok(python)
}

fn machine() -> Value {
    let cores = std::thread::available_parallelism().map_or(0, std::num::NonZero::get);
    let cpu = fs::read_to_string("/proc/cpuinfo").unwrap_or_default();
    let name = cpu.lines().find_map(|line| line.strip_prefix("model name")?.split_once(": "));
    json!({ "cores": cores, "cpu": name.map(|it| it.1) })
}

/// The minimum, median and maximum of one figure.
fn spread(runs: &[Value], figure: impl Fn(&Value) -> f64) -> [f64; 3] {
    let mut values: Vec<f64> = runs.iter().map(figure).collect();
    values.sort_by(f64::total_cmp);
    let at = |index: usize| values.get(index).copied().unwrap_or(f64::NAN);
    [at(0), at(values.len() / 2), at(values.len().saturating_sub(1))]
}

/// Lets a workload begin that needs `bytes` on the disk of `folder`.
fn check_room(folder: &Path, bytes: u64) -> Outcome {
    let df = Command::new("df").args(["--block-size=1", "--output=avail"]).arg(folder).output()?;
    let free = said(df)?.lines().find_map(|it| it.trim().parse::<u64>().ok());
    let free = free.ok_or("df says no number")?;
    if free > bytes {
        return Ok(());
    }
    let gigabytes = |bytes: u64| bytes.div_ceil(1_000_000_000);
    let (needs, has) = (gigabytes(bytes), gigabytes(free));
    let folder = folder.display();
    Err(format!("the workload needs {needs} GB of disk and {folder} has {has}: see --scratch")
        .into())
}

/// The metadata of a result.
fn facts(root: &Path, workload: &str, again: &str) -> Result<Value, Box<dyn std::error::Error>> {
    let profile = std::env::var(PROFILE).map_or_default(|it| format!("{PROFILE}={it} "));
    Ok(json!({
        "workload": workload,
        "again": profile + again,
        "commit": commit(root)?,
        "machine": machine(),
    }))
}

/// The machine of a result, in words.
fn machine_text(result: &Value) -> String {
    let machine = &result["machine"];
    let cpu = machine["cpu"].as_str().unwrap_or("unknown processor");
    format!("{cpu}, {} cores", machine["cores"])
}

/// The commit that is measured.
fn commit(root: &Path) -> Result<String, Box<dyn std::error::Error>> {
    let mut git = Command::new("git");
    let commit = said(git.args(["rev-parse", "--short", "HEAD"]).current_dir(root).output()?)?;
    Ok(commit.trim().to_owned())
}

/// A number with thousands separators; a dash for none.
fn whole(number: &Value) -> String {
    let Some(digits) = number.as_f64().map(|it| format!("{it:.0}")) else {
        return "–".to_owned();
    };
    let groups = digits.as_bytes().rchunks(3).rev().map(String::from_utf8_lossy);
    groups.collect::<Vec<_>>().join(",")
}
