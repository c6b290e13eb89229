//! `quorate quarantine list | replay`: rows that did not get in and may yet.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::process::ExitCode;

use clap::Subcommand;
use error::Result;
use ingest::{IngestOptions, Purpose, Quarantine as Waiting};
use support::thousands;
use vault::clock::SystemClock;
use vault::instance::Instance;

use super::ingest::{describe, describe_plan, outcome};
use crate::output::Output;
use crate::progress::Bar;

/// What to do with rows that wait.
#[derive(Subcommand)]
pub enum Quarantine {
    /// List the quarantined rows of each batch, with reasons.
    List,
    /// Read the quarantined rows of a batch again, from the same unchanged files.
    Replay {
        /// The batch, as `list` names it.
        batch: String,
        /// Folders of raw files, single files, or s3://bucket/prefix.
        #[arg(required = true)]
        sources: Vec<PathBuf>,
        /// The period to load into: the batch's own (the default), whose days are then sealed again, or the month before or after it.
        #[arg(long, value_name = "MONTH")]
        period: Option<String>,
        /// Show what would happen to the rows, without storing anything.
        #[arg(long)]
        plan: bool,
    },
}

impl Quarantine {
    pub fn run(self, folder: &Path, output: &Output) -> Result<ExitCode> {
        let instance = Instance::open(folder)?;
        match self {
            Self::List => list(&instance, output).map(|()| ExitCode::SUCCESS),
            Self::Replay { batch, sources, period, plan } => {
                let period = period.map(|it| it.parse()).transpose()?;
                let purpose = if plan { Purpose::Plan } else { Purpose::Load };
                let options = IngestOptions { period, purpose, ..IngestOptions::default() };
                let bar = Bar::new("reading again");
                let mut report = ingest::replay(
                    &instance,
                    &batch,
                    &sources,
                    &options,
                    &SystemClock,
                    &mut |it| {
                        bar.at(it.bytes_done, it.bytes_total);
                        bar.rows(it.stage, it.rows);
                    },
                )?;
                if purpose == Purpose::Load {
                    let reread = ingest::reread(&instance, report.period.parse()?, &SystemClock)?;
                    report.warnings.extend(reread.done.into_iter().chain(reread.left));
                }
                output.result(&report, || match purpose {
                    Purpose::Load => describe(&report),
                    Purpose::Plan => describe_plan(&report),
                })?;
                Ok(outcome(&report))
            }
        }
    }
}

fn list(instance: &Instance, output: &Output) -> Result<()> {
    let waiting = Waiting::list(instance)?;
    output.result(&waiting, || {
        if waiting.is_empty() {
            return "no rows in quarantine".to_owned();
        }
        let mut text = String::new();
        for batch in &waiting {
            let _ = writeln!(text, "batch {} of {}", batch.batch, batch.period);
            for file in &batch.files {
                let rows =
                    file.rows.iter().map(|(why, count)| format!("{why} {}", thousands(*count)));
                let rows = rows.collect::<Vec<_>>().join(", ");
                let _ = writeln!(text, "  {} ({}): {rows}", file.file, file.mapping);
            }
        }
        text.push_str("after correcting the cause: quorate quarantine replay BATCH SOURCE");
        if waiting.iter().flat_map(|it| &it.files).any(|it| it.rows.contains_key("outside_period")) {
            text.push_str("\nrows outside the period belong to another month: add --period, e.g. --period 2026-11");
        }
        text
    })
}
