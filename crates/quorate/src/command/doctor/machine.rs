//! What `quorate doctor` reports about the machine: versions, open files, clock and disk.
//!
//! These findings are warnings, because the data folder is intact and most commands still work.

use engine::run::read_ledger;
use jiff::Timestamp;
use nix::sys::resource::{RLIM_INFINITY, Resource, getrlimit};
use serde::Serialize;
use support::thousands;
use vault::Vault;
use vault::clock::Clock;
use vault::instance::Instance;

use crate::command::PROGRAM;

const MEGABYTE: u64 = 1_000_000;

/// 1 GB is enough for the ledger, reports and releases. A load checks its own, larger need before it starts.
const FREE_BYTES_MIN: u64 = 1_000 * MEGABYTE;

/// The report. `None` means unknown, or for open files unlimited.
#[derive(Serialize)]
pub struct Machine {
    program: &'static str,
    vault_format: Option<u64>,
    open_files: Option<u64>,
    clock: Timestamp,
    last_entry: Option<Timestamp>,
    free_bytes: Option<u64>,
    warnings: Vec<String>,
}

impl Machine {
    /// Never fails: the checks of the folder report a vault or ledger that cannot be read.
    pub fn of(instance: &Instance, clock: &dyn Clock) -> Self {
        // Raises the limit as `quorate serve` does, so that both see the same number.
        let files =
            server::allow_files().err().map(|it| format!("`quorate serve` cannot start: {it}"));
        let limit = getrlimit(Resource::RLIMIT_NOFILE).ok().map(|it| it.0);
        let manifest = Vault::open(instance).ok().map(|it| serde_json::json!(it.manifest()));
        let history = read_ledger(instance).ok();
        let last_entry = history.and_then(|it| it.entries().last()?.at.parse().ok());
        let free_bytes = Some(vault::instance::free(&instance.root)).filter(|it| *it != u64::MAX);
        let clock = clock.now();
        let warnings = [
            files,
            last_entry.and_then(|it| clock_warning(clock, it)),
            free_bytes.and_then(disk_warning),
        ];
        Self {
            program: PROGRAM,
            vault_format: manifest.and_then(|it| it["format"].as_u64()),
            open_files: limit.filter(|it| *it != RLIM_INFINITY),
            clock,
            last_entry,
            free_bytes,
            warnings: warnings.into_iter().flatten().collect(),
        }
    }

    /// One line for each finding, then the warnings.
    pub fn text(&self) -> String {
        let or = |found: Option<String>, absent: &str| found.unwrap_or_else(|| absent.to_owned());
        let megabytes = |bytes: u64| format!("{} MB", thousands(bytes / MEGABYTE));
        let mut text = format!(
            "program: {}\nvault format: {}\nopen files: {}\nclock: {:.0}\nlast ledger entry: {}\nfree disk: {}\n",
            self.program,
            or(self.vault_format.map(|it| it.to_string()), "unknown"),
            or(self.open_files.map(thousands), "no limit"),
            self.clock,
            or(self.last_entry.map(|it| it.to_string()), "none"),
            or(self.free_bytes.map(megabytes), "unknown"),
        );
        for warning in &self.warnings {
            text.push_str(&format!("warning: {warning}\n"));
        }
        text
    }
}

fn clock_warning(now: Timestamp, last_entry: Timestamp) -> Option<String> {
    (now < last_entry).then(|| {
        format!(
            "the clock ({now:.0}) is earlier than the ledger's last entry ({last_entry}), so it is wrong now or was wrong then. \
             Check the machine's time synchronisation"
        )
    })
}

fn disk_warning(free_bytes: u64) -> Option<String> {
    (free_bytes < FREE_BYTES_MIN).then(|| {
        let [free, least] = [free_bytes, FREE_BYTES_MIN].map(|it| thousands(it / MEGABYTE));
        format!(
            "only {free} MB are free on the disk of the data folder. Keep at least {least} MB free"
        )
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_clock_before_the_last_entry_is_a_warning() {
        let check = |now: &str| {
            clock_warning(now.parse().unwrap(), "2026-11-01T12:00:00Z".parse().unwrap())
        };
        assert_eq!(check("2026-11-01T12:00:00Z"), None);
        assert!(check("2026-11-01T11:59:59Z").unwrap().contains("2026-11-01T11:59:59Z"));
    }

    #[test]
    fn less_than_a_gigabyte_is_a_warning() {
        assert_eq!(disk_warning(FREE_BYTES_MIN), None);
        assert!(disk_warning(FREE_BYTES_MIN - 1).unwrap().contains("only 999 MB"));
    }
}
