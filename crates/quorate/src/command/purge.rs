//! `quorate purge`: removes what is past its time, and the rows of people who left.

use std::fmt::Write;
use std::path::Path;

use clap::Args;
use error::Result;
use ingest::retention::{self, Mode};
use support::thousands;
use vault::instance::Instance;

use crate::command::{custody, today};
use crate::output::Output;

/// How to purge.
#[derive(Args)]
pub struct Purge {
    /// Show what would be removed, without removing anything.
    #[arg(long)]
    dry_run: bool,
    /// Confirm that the clock is right, although it is far ahead of the newest loaded month.
    #[arg(long)]
    clock_is_right: bool,
}

impl Purge {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open(folder)?;
        let mode = if self.dry_run { Mode::DryRun } else { Mode::Remove };
        let today = today(&instance, self.clock_is_right || self.dry_run)?;
        let purged = retention::purge(&instance, today, mode)?;
        custody::warn(&instance)?;
        output.result(&purged, || {
            let mut text = String::new();
            for period in &purged.periods {
                let _ = writeln!(text, "{period}: all data, and the key");
            }
            for period in purged.secrets.iter().filter(|it| !purged.periods.contains(it)) {
                let _ = writeln!(text, "{period}: a key that an earlier purge had left");
            }
            for (period, tables) in &purged.tables {
                let _ = writeln!(text, "{period}: {}", tables.join(", "));
            }
            for (period, rows) in &purged.rows {
                let rows = thousands(*rows);
                let _ = writeln!(text, "{period}: {rows} rows that may no longer be counted");
            }
            if !purged.files.is_empty() {
                let _ = writeln!(
                    text,
                    "{} reports, quarantine files and months of the trail",
                    purged.files.len()
                );
            }
            match (text.is_empty(), self.dry_run) {
                (true, _) => "nothing has expired".to_owned(),
                (false, true) => format!("would be removed:\n{text}"),
                (false, false) => format!("removed:\n{text}"),
            }
        })
    }
}
