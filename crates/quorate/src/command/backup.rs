//! `quorate backup FOLDER`: an encrypted copy of the data folder.

use std::path::{Path, PathBuf};

use backup::Made;
use backup::custody::Custody;
use clap::Args;
use error::Result;
use serde::Serialize;
use support::thousands;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::{custody, waiting};
use crate::output::Output;

/// Where to write it.
#[derive(Args)]
pub struct Backup {
    /// The backup: a new folder, outside the data folder.
    folder: PathBuf,
}

#[derive(Serialize)]
struct Report {
    #[serde(flatten)]
    backup: Made,
    keys: Custody,
}

impl Backup {
    pub fn run(self, folder: &Path, output: &Output) -> Result<()> {
        let instance = Instance::open_older(folder)?;
        let backup = backup::make(&instance, &self.folder, &SystemClock, &waiting)?;
        let report = Report { backup, keys: backup::custody::of(&instance)? };
        let Made { folder, made, entries, months, parts, bytes } = &report.backup;
        output.result(&report, || {
            format!(
                "made {} ({} kB), the state of {made}\nledger entries: {}\nmonths, each under its own key: {}\nother \
                 parts: {}\nit holds no keys; they are in {}",
                folder.display(),
                thousands(bytes.div_ceil(1_000)),
                thousands(*entries),
                listed(months),
                listed(parts),
                instance.config.keys_dir.display(),
            )
        })?;
        if report.keys.file.is_none() {
            Output::note(
                "warning: the keys have no backup, and without them nobody can open this one. Run `quorate keys \
                 backup FILE`",
            );
        }
        custody::warn(&instance)
    }
}

/// Names with commas between them, or `none`.
pub fn listed(names: &[String]) -> String {
    if names.is_empty() { "none".to_owned() } else { names.join(", ") }
}
