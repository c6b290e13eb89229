//! `quorate restore BACKUP FOLDER`: a data folder from a backup, with later charges counted as spent.

use std::fmt::Write;
use std::path::PathBuf;

use backup::{Checked, Request, Restored, Spent};
use clap::{ArgGroup, Args};
use engine::run::restored_rights;
use error::Result;
use publication::Period;
use support::thousands;
use vault::clock::SystemClock;
use vault::instance::Instance;

use crate::command::backup::listed;
use crate::command::loss::{WithRights, still_spent};
use crate::output::Output;

/// What to restore, and what is known of the time after the backup.
#[derive(Args)]
#[command(group = ArgGroup::new("way").required(true))]
pub struct Restore {
    /// The folder that `quorate backup` wrote.
    backup: PathBuf,
    /// The data folder to make; new or empty.
    #[arg(required_unless_present = "check", conflicts_with = "check")]
    folder: Option<PathBuf>,
    /// The key folder: the instance's own, or one that `quorate keys restore` made.
    #[arg(long, value_name = "FOLDER")]
    keys: PathBuf,
    /// Confirm that the key folder has the last anchor and record of rights that the instance wrote; the later charges count as spent.
    #[arg(long, group = "way")]
    anchor_is_newest: bool,
    /// Count the whole budget of every month up to now as spent, and start frozen; needed if the anchor is lost or may be an older copy.
    #[arg(long, group = "way")]
    count_all: bool,
    /// Only check that these keys open the backup, and that it is complete; writes nothing.
    #[arg(long, group = "way")]
    check: bool,
    /// The reason; it is recorded in the ledger, where auditors read it.
    #[arg(long, value_name = "TEXT", required_unless_present = "check")]
    reason: Option<String>,
    /// Leave out the rows and people of a month whose key is destroyed or lost; may be repeated.
    #[arg(long, value_name = "MONTH")]
    without: Vec<String>,
}

impl Restore {
    pub fn run(self, output: &Output) -> Result<()> {
        let without: Vec<Period> =
            self.without.iter().map(|it| it.parse()).collect::<Result<_>>()?;
        let request = Request { backup: &self.backup, keys: &self.keys, without: &without };
        let Some((folder, reason)) = self.folder.as_deref().zip(self.reason.as_deref()) else {
            let checked = backup::check(request)?;
            return output.result(&checked, || {
                format!("the backup is complete, and these keys open it\n{}", content(&checked))
            });
        };
        let spent = if self.anchor_is_newest { Spent::ByAnchor } else { Spent::All };
        let restored = backup::restore(request, folder, (spent, reason), &SystemClock)?;
        let last_line = if restored.backup.needs_upgrade {
            "the folder has the format of an earlier version: run `quorate upgrade`".to_owned()
        } else {
            super::exclusions::apply(&Instance::open(&restored.folder)?)?
        };
        let rights = restored_rights(&Instance::open_older(&restored.folder)?);
        let report = WithRights { report: &restored, rights: &rights };
        output.result(&report, || format!("{}{rights}\n{last_line}", text(&restored)))
    }
}

fn content(backup: &Checked) -> String {
    let mut text = format!(
        "state of: {}\nledger entries: {}\nmonths: {}\n",
        backup.made,
        thousands(backup.entries),
        listed(&backup.months)
    );
    if !backup.without.is_empty() {
        let _ = writeln!(text, "left out: {}", listed(&backup.without));
    }
    text
}

fn text(restored: &Restored) -> String {
    let Restored { folder, backup, restoration, missing } = restored;
    let mut text = format!("restored {}\n{}", folder.display(), content(backup));
    text += &restoration
        .as_ref()
        .map_or_else(|| "nothing was charged after the backup\n".to_owned(), still_spent);
    for error in missing {
        let _ = writeln!(text, "{error}");
    }
    text
}
