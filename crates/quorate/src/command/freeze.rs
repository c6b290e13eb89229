//! `quorate freeze` and `quorate thaw`: the emergency stop, and its end.
//!
//! (1) The freeze holds; that needs nothing but the data folder. (2) The copy in PostgreSQL is emptied. (3) The ledger
//! records it. A failure of (2) or (3) is reported, and undoes nothing.

use std::path::Path;
use std::process::ExitCode;

use clap::Args;
use engine::run::{Proposal, freeze, record_freezes, record_rights};
use error::Result;
use planning::policy::Policy;
use serde_json::json;
use server::mirror::recall;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::decide::{Deciding, with_run};
use crate::command::waiting;
use crate::output::Output;

/// The exit code of a freeze that holds, but did not reach the copy or the ledger: that of a failed check.
const INCOMPLETE: u8 = 5;

/// What to stop.
#[derive(Args)]
pub struct Freeze {
    /// Stop only this partner's reads and questions; by default, all answers and releases are stopped.
    #[arg(long, value_name = "PARTNER")]
    partner: Option<String>,
    /// The reason; it is recorded in the ledger, where auditors read it. Do not name people.
    #[arg(long, value_name = "TEXT")]
    reason: String,
}

/// What is to go on.
#[derive(Args)]
pub struct Thaw {
    /// The partner that was frozen; omit it to lift a general freeze.
    #[arg(long, value_name = "PARTNER")]
    partner: Option<String>,
    #[command(flatten)]
    deciding: Deciding,
}

impl Freeze {
    pub fn run(self, folder: &Path, output: &Output) -> Result<ExitCode> {
        if !folder.join("quorate.toml").is_file() {
            // Says that this is no data folder.
            Instance::open(folder)?;
        }
        let of = freeze(folder, self.partner.as_deref(), (None, &self.reason))?.of;
        Output::note(&format!("{of}: the freeze holds"));
        let instance = Instance::open(folder);
        let instance = || instance.as_ref().map_err(Clone::clone);
        // Emptying the copy may take long. If this fails, recording the freeze in the ledger tries again.
        drop(instance().and_then(record_rights));
        let recalled = instance().and_then(recall);
        let recorded = instance().and_then(|it| record_freezes(it, &SystemClock, &waiting));
        let copy = match &recalled {
            Ok(Some(_)) => "The copy in PostgreSQL is emptied.",
            Ok(None) => {
                "quorate.toml names no copy in PostgreSQL; if you keep one, run `quorate mirror ADDRESS` now."
            }
            Err(_) => "A copy in PostgreSQL was NOT reached.",
        };
        let ledger = if recorded.is_ok() {
            ""
        } else {
            " The ledger will record the freeze when it is next written."
        };
        let mut problems: Vec<_> =
            recalled.as_ref().err().into_iter().chain(recorded.as_ref().err()).collect();
        problems.dedup_by_key(|it| it.to_string());
        for it in &problems {
            Output::note(&it.to_string());
        }
        let value = json!({
            "frozen": of, "rows_recalled": recalled.as_ref().ok(), "recorded": recorded.is_ok(),
            "problems": problems.iter().map(|it| it.to_json()).collect::<Vec<_>>(),
        });
        output.result(&value, || {
            format!("{of}: stopped; `quorate thaw` by two officers resumes it.\n{copy}{ledger}")
        })?;
        Ok(if problems.is_empty() { ExitCode::SUCCESS } else { ExitCode::from(INCOMPLETE) })
    }
}

impl Thaw {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let policy = Policy::read(&instance)?;
        let own = with_run(&instance, &policy, |run| run.freeze_of(self.partner.as_deref()))?;
        self.deciding.approve((&instance, &policy), Proposal::Thaw(&own), output)
    }
}
