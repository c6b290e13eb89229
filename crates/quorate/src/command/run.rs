//! `quorate run`: everything that is due, for a timer or for cron.

use std::path::Path;
use std::process::ExitCode;

use clap::Args;
use error::Result;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::config::idle;
use crate::command::status::{announce, days, section, waiting};
use crate::nightly::{self, Mode, Report, Step};
use crate::output::Output;
use crate::telemetry::{Logs, Telemetry};

/// How to run.
#[derive(Args)]
#[command(
    after_help = "Exit codes: 0 done, or waiting for officers; 1 a step failed; 3 refused by the policy; 4 the \
                        budget is spent; 5 something waits for an engineer; 75 another run is in progress."
)]
pub struct Run {
    /// Show what is due and what it would cost, and change nothing.
    #[arg(long)]
    plan: bool,
    /// Log the outcome of each step as a JSON line on standard error.
    #[arg(long)]
    log: bool,
}

impl Run {
    pub fn run(self, folder: &Path, output: &Output) -> Result<ExitCode> {
        let _telemetry = Telemetry::start(Logs::when(self.log))?;
        let instance = Instance::open(folder)?;
        let mode = if self.plan { Mode::Plan } else { Mode::Act };
        let report = nightly::run(&instance, &SystemClock, mode)?;
        output.result(&report, || {
            let notes: Vec<String> = idle(&instance.config.run).collect();
            describe(&report) + &notes.join("\n")
        })?;
        Ok(ExitCode::from(report.exit_code))
    }
}

fn describe(report: &Report) -> String {
    let mut text: String = report.steps.iter().map(of_step).collect();
    if report.steps.is_empty() {
        text.push_str("nothing is due\n");
    }
    if report.plan {
        text.push_str("this is a plan: nothing was changed or charged\n");
    } else if let Some(status) = &report.status {
        text += &format!("\n{}\n{}{}", days(status), waiting(status), announce(&report.endings));
    }
    text
}

fn of_step(step: &Step) -> String {
    let error = step.error.iter().map(ToString::to_string);
    let details: Vec<String> = step.notes.iter().cloned().chain(error).collect();
    let details = details.iter().flat_map(|it| it.lines()).map(|it| format!("  {it}"));
    section(step.step, std::iter::once(step.what.clone()).chain(details), "")
}
