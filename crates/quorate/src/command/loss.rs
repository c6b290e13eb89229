//! `quorate ledger resume | lost`: the ways on after a loss, each with a reason that the ledger keeps.

use std::fmt::Write;

use clap::Args;
use engine::run::{Program, Run, give_up, go_on};
use error::Result;
use ledger::Restoration;
use planning::policy::Policy;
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
    /// Count the whole budget of every month up to now as spent; needed if the folder of keys is lost, or was restored too.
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
        output.result(&restoration, || {
            format!(
                "the ledger continues from this copy\n{}{REPEAT}\n{exclusions}",
                still_spent(&restoration)
            )
        })
    }
}

/// What a restored copy cannot know.
pub const REPEAT: &str = "accounts, agreements and freezes are those of the copy. Before anybody asks a question, repeat every \
                          later change: disable users, revoke tokens, narrow agreements, and freeze. If the key folder was lost, \
                          repeat the withdrawals too";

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
