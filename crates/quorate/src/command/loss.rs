//! `quorate ledger resume | lost`: the ways on after a loss, each with a reason that the ledger keeps.

use std::fmt::Write;

use clap::Args;
use engine::run::{Program, RestoredRights, Run, give_up, go_on, restored_rights};
use error::Result;
use ledger::Restoration;
use planning::policy::Policy;
use serde::Serialize;
use serde_json::json;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::{PROGRAM, code_hash, waiting};
use crate::output::Output;

/// Why a restored ledger is gone on from.
#[derive(Args)]
pub struct Resume {
    /// The reason; it is recorded in the ledger, where auditors read it.
    #[arg(long, value_name = "TEXT")]
    reason: String,
    /// Count the whole budget of every month up to now as spent, and start frozen; needed if the folder of keys is lost, or was restored too.
    #[arg(long)]
    count_all: bool,
}

/// Which release is lost.
#[derive(Args)]
pub struct Lost {
    /// The release or answer, as `quorate ledger list` shows it.
    id: String,
    /// The reason; it is recorded in the ledger, where auditors read it.
    #[arg(long, value_name = "TEXT")]
    reason: String,
}

impl Resume {
    pub fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let restoration = go_on(instance, &self.reason, self.count_all, &SystemClock)?;
        let exclusions = super::exclusions::apply(instance)?;
        let rights = restored_rights(instance);
        output.result(&WithRights { report: &restoration, rights: &rights }, || {
            format!(
                "the ledger continues from this copy\n{}{rights}\n{exclusions}",
                still_spent(&restoration)
            )
        })
    }
}

/// What a restore reports, with what it did about rights.
#[derive(Serialize)]
pub struct WithRights<'report, T> {
    #[serde(flatten)]
    pub report: &'report T,
    pub rights: &'report RestoredRights,
}

/// What a restoration counts as spent, a line each.
pub fn still_spent(restoration: &Restoration) -> String {
    let mut text = String::new();
    for (period, lost) in &restoration.lost {
        let (rho, delta) = (&lost.rho, &lost.delta);
        let why = if lost.confined.is_some() {
            "now count for everybody, in place of the later charges and of all charges to single home areas"
        } else {
            "were charged later, and still count"
        };
        let _ = writeln!(text, "{period}: rho {rho} and delta {delta} {why}");
    }
    if let Some(last) = &restoration.closed {
        let _ = writeln!(text, "every month up to {last}: the whole budget counts as spent");
    }
    text
}

impl Lost {
    pub fn run(self, instance: &Instance, output: &Output) -> Result<()> {
        let (policy, code_hash) = (Policy::read(instance)?, code_hash()?);
        let run = Run {
            waiting: &waiting,
            ..Run::new(instance, &policy, Program { name: PROGRAM, digest: &code_hash })?
        };
        give_up(&run, &self.id, &self.reason)?;
        output.result(&json!({ "lost": self.id }), || {
            format!(
                "{} is marked as lost: its charge still counts, and the release can be repeated for a new charge",
                self.id
            )
        })
    }
}
