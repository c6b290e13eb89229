//! The flags of `init` that set up the nightly run.

use std::fs::OpenOptions;
use std::io::Write;

use clap::Args;
use error::{Result, io_error};
use publication::Period;
use serde_json::json;
use vault::instance::Instance;

/// What becomes `[run]` in `quorate.toml`.
#[derive(Args)]
pub struct NightlyRun {
    /// Where `quorate run` finds deliveries: a folder or s3://bucket/prefix. It may be repeated.
    #[arg(long = "source", value_name = "FOLDER", value_parser = absolute)]
    sources: Vec<String>,
    /// The first month that `quorate run` may release, such as 2026-10; without it, the run spends no budget.
    #[arg(long, value_name = "MONTH")]
    release_from: Option<Period>,
}

impl NightlyRun {
    pub fn write(&self, instance: &Instance) -> Result<()> {
        if self.sources.is_empty() && self.release_from.is_none() {
            return Ok(());
        }
        // A list of texts is written alike in JSON and TOML.
        let mut table = format!("\n[run]\nsources = {}\n", json!(self.sources));
        table.extend(self.release_from.map(|month| format!("release_from = \"{month}\"\n")));
        let path = instance.root.join("quorate.toml");
        let written = OpenOptions::new()
            .append(true)
            .open(&path)
            .and_then(|mut it| it.write_all(table.as_bytes()));
        written.map_err(|cause| io_error("write", &path, &cause))
    }

    /// The command that follows `init`.
    pub const fn next(&self) -> &'static str {
        if self.sources.is_empty() { "ingest SOURCE" } else { "run" }
    }
}

/// A flag is relative to the working folder, and a setting to the data folder.
fn absolute(source: &str) -> std::io::Result<String> {
    if source.starts_with("s3://") {
        return Ok(source.to_owned());
    }
    Ok(std::path::absolute(source)?.display().to_string())
}
