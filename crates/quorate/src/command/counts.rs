//! `quorate counts`: independent counts, such as those of door counters, beside the estimates.

mod file;

use std::collections::HashSet;
use std::fmt::Write;
use std::path::{Path, PathBuf};

use clap::Subcommand;
use engine::run::{Program, Run};
use error::{Code, Error, Result};
use estimator::Figure;
use estimator::counts::{COUNTS_MIN, Check, Comparison, Count, KindSummary, What};
use planning::policy::Policy;
use query::StoredCounts;
use vault::instance::Instance;

use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// Each count is estimated three times whenever a release changes.
const COUNTS_MAX: usize = 10_000;

/// The comparisons that the screen shows; --json has all.
const LINES_MAX: usize = 40;

/// What to do with independent counts.
#[derive(Subcommand)]
pub enum Counts {
    /// Add the counts of a table, and compare all with the estimates. Ten or more of a kind widen or narrow its ranges.
    Load {
        /// CSV or XLSX with the columns name, what, place, period and count. `what` is visitors, attendance, trips, present
        /// (with hour), entries (with `entries_per_visitor`) or vehicles (with `people_per_vehicle`).
        file: PathBuf,
        /// How to read a date such as 06/10/2026, if no date of the file tells.
        #[arg(long, value_enum)]
        dates: Option<file::DateOrder>,
    },
    /// Compare the stored counts with the current estimates.
    Show,
    /// Remove all counts of a name.
    Remove {
        /// As in the column `name`.
        name: String,
    },
}

impl Counts {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        let check = with_run(&instance, &policy, |run| {
            let stored = StoredCounts::of(&instance);
            match self {
                Self::Load { file, dates } => {
                    stored.replace(run, &merged(stored.counts()?, file::read(&file, dates, run)?)?)
                }
                Self::Show => stored.compare_again(run),
                Self::Remove { name } => stored.replace(run, &without(stored.counts()?, &name)?),
            }
        })?;
        output.result(&check, || describe(&check))
    }
}

/// Brings the stored comparison up to date with the releases.
pub fn compare_again(instance: &Instance, policy: &Policy) -> Result<()> {
    let stored = StoredCounts::of(instance);
    if stored.counts()?.is_empty() {
        return Ok(());
    }
    with_run(instance, policy, |run| stored.compare_again(run)).map(drop)
}

fn with_run(
    instance: &Instance,
    policy: &Policy,
    act: impl FnOnce(&Run<'_>) -> Result<Check>,
) -> Result<Check> {
    let code_hash = code_hash()?;
    let program = Program { name: PROGRAM, digest: &code_hash };
    act(&Run { waiting: &waiting, ..Run::new(instance, policy, program)? })
}

/// A count replaces a stored one of the same counter, place and time.
fn merged(mut stored: Vec<Count>, loaded: Vec<Count>) -> Result<Vec<Count>> {
    let replaced: HashSet<_> = loaded.iter().map(Count::key).collect();
    stored.retain(|count| !replaced.contains(&count.key()));
    stored.extend(loaded);
    if stored.len() > COUNTS_MAX {
        return Err(too_many(stored.len()));
    }
    Ok(stored)
}

fn too_many(counts: usize) -> Error {
    Error::input(Code::I46, format!("there would be {counts} counts"))
        .allowed(format!("{COUNTS_MAX} at most"))
        .remedy("add up the days of each counter to weeks or months, or remove old counters")
}

fn without(mut counts: Vec<Count>, name: &str) -> Result<Vec<Count>> {
    if counts.iter().all(|count| count.name != name) {
        return Err(Error::input(Code::I52, format!("no count is named `{name}`"))
            .remedy("`quorate counts show` lists them"));
    }
    counts.retain(|count| count.name != name);
    Ok(counts)
}

fn describe(check: &Check) -> String {
    if check.comparisons.is_empty() {
        return "there are no counts; `quorate counts load FILE` adds some".to_owned();
    }
    let mut text: String = check.comparisons.iter().take(LINES_MAX).map(line).collect();
    if let Some(more @ 1..) = check.comparisons.len().checked_sub(LINES_MAX) {
        let _ = writeln!(text, "and {more} more; --json and the portal's page /counts list them");
    }
    text.extend(check.kinds.iter().map(summary));
    text.trim_end().to_owned()
}

fn line(comparison: &Comparison) -> String {
    let Comparison { count: Count { name, what, place, period, .. }, counted, .. } = comparison;
    let estimated = match (comparison.estimate, what) {
        (Some(Figure { value, low, high, .. }), _) => {
            let verdict = match comparison.is_in_range {
                _ if comparison.is_outlier => ": an outlier, which changes no range; check the counter",
                Some(true) => "",
                _ => ", which misses it",
            };
            format!("estimated {value} ({low} to {}){verdict}", high.unwrap_or(value))
        }
        (None, What::Attendance) => {
            "not compared: it needs the visits of this date, and of the same day in another week".to_owned()
        }
        (None, _) => {
            "not compared: a figure of this place or of one of these days is hidden, a lower bound or not released".to_owned()
        }
    };
    [name, ", ", place, ", ", period, ": counted ", &counted.to_string(), "; ", &estimated, "\n"]
        .concat()
}

fn summary(kind: &KindSummary) -> String {
    let KindSummary { kind, counts, places, estimate_over_count, in_default_range, factor, .. } =
        kind;
    let effect = if *counts < COUNTS_MIN {
        format!("ranges change from {COUNTS_MIN} counts on")
    } else {
        format!("ranges now use {factor} times the method's usual error")
    };
    format!(
        "{kind}: {counts} counts of {places} places; estimates are {estimate_over_count} of them, and {in_default_range} lay in the default ranges; {effect}\n"
    )
}
