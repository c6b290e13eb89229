//! The table `[cluster]` of `quorate.toml`: the scheduler and the storage by which other machines count and load.

use std::path::Path;
use std::time::Duration;

use serde::Deserialize;
use utoipa::ToSchema;

use super::{without_parents, wrong};
use error::Result;

/// 100: with fewer people in a range, the objects would outnumber the rows.
const RANGE_MIN: u32 = 100;

/// The other machines of an instance.
#[derive(Clone, Debug)]
pub struct Cluster {
    /// Host and port of the scheduler.
    pub scheduler: String,
    /// `s3://bucket/prefix`, or an absolute folder that every node has.
    pub storage: String,
    /// The people of one task.
    pub range: u32,
    /// Whether workers also read source files, for which they get the month's pseudonym key.
    pub loads: bool,
    /// How long the coordinator waits for a silent worker before it gives the task to another too.
    pub patience: Duration,
}

/// Other machines that count and load.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
#[schema(as = Cluster)]
pub(super) struct WrittenCluster {
    /// Where `quorate scheduler` listens, as host:port.
    scheduler: String,
    /// What all nodes share: s3://bucket/prefix, or a folder that has the same path on each.
    storage: String,
    /// The people of one task; by default 1,000,000.
    #[schema(minimum = 100)]
    range: Option<u32>,
    /// Whether workers also read source files, for which they get the month's pseudonym key; by default true.
    loads: Option<bool>,
    /// Seconds without any result after which unfinished tasks are given to other workers too; by default 30.
    #[schema(minimum = 1, maximum = 65_535)]
    patience_seconds: Option<u16>,
}

impl WrittenCluster {
    /// The checked settings; a relative folder begins at `root`.
    ///
    /// # Errors
    /// `I10` naming the key and what would be accepted.
    pub(super) fn check(self, root: &Path) -> Result<Cluster> {
        let Self { scheduler, storage, range, loads, patience_seconds } = self;
        let is_address = |(host, port): (&str, &str)| {
            !host.is_empty() && !host.contains('/') && port.parse::<u16>().is_ok()
        };
        if !scheduler.rsplit_once(':').is_some_and(is_address) {
            return Err(wrong(format!("[cluster] scheduler = \"{scheduler}\" is not an address"))
                .allowed("a host and a port, such as scheduler.example.org:50050"));
        }
        let storage = match storage.split_once("://") {
            Some(("s3", rest)) if !rest.trim_matches('/').is_empty() => {
                storage.trim_end_matches('/').to_owned()
            }
            None if !without_parents(&root.join(&storage)).starts_with(root) => {
                without_parents(&root.join(storage)).to_string_lossy().into_owned()
            }
            _ => {
                return Err(wrong(format!(
                    "[cluster] storage = \"{storage}\" cannot be shared with workers"
                ))
                .allowed("s3://bucket/prefix, or a folder outside the data folder"));
            }
        };
        let range = range.unwrap_or(1_000_000);
        if range < RANGE_MIN {
            return Err(wrong(format!("[cluster] range = {range} is too small"))
                .allowed(format!("{RANGE_MIN} people or more")));
        }
        if patience_seconds == Some(0) {
            return Err(wrong("[cluster] patience_seconds is 0").allowed("1 or more"));
        }
        let patience = Duration::from_secs(patience_seconds.unwrap_or(30).into());
        Ok(Cluster { scheduler, storage, range, loads: loads.unwrap_or(true), patience })
    }
}
