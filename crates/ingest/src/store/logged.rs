//! What a Delta table's log says about its files.

use std::collections::BTreeMap;
use std::path::PathBuf;
use std::sync::{Arc, OnceLock};

use error::Result;
use serde::Deserialize;

use crate::store::Object;
use crate::store::name_dates::dates;

/// The values of partition columns that are not null.
pub type Partition = BTreeMap<String, String>;

/// The commits that a table's log still has; they are read when a loaded day has an unknown file.
pub struct History {
    /// The table's folder.
    pub table: PathBuf,
    pub commits: Vec<Object>,
    pub steps: OnceLock<Result<BTreeMap<Partition, Vec<Step>>>>,
}

/// What a commit did to a partition.
#[derive(Default)]
pub struct Step {
    pub added: Vec<FileAction>,
    pub removed: Vec<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct FileAction {
    pub path: String,
    pub partition_values: Option<BTreeMap<String, Option<String>>>,
    pub data_change: bool,
    #[serde(rename = "stats", default, deserialize_with = "counts_no_row")]
    pub is_empty: bool,
}

/// A file's place in its table.
#[derive(Clone)]
pub struct Logged {
    pub history: Arc<History>,
    /// Its path below the table.
    pub path: String,
    /// Its partition as folders, `day=2026-10-01/`, whatever its folders are called.
    pub partition: String,
    /// Its rows, if the log counts them.
    pub rows: Option<u64>,
}

impl Logged {
    /// The path and label that the file would have directly in its table's folder.
    pub fn without_folders(&self, label: &str) -> (PathBuf, String) {
        let (root, name) = (label.strip_suffix(&self.path).unwrap_or_default(), name_of(label));
        (self.history.table.join(name), format!("{root}{name}"))
    }

    /// A label that has the days of the file's partition: a writer may name folders at random.
    pub fn dated(&self, label: &str) -> String {
        let days = dates(&self.partition);
        if days.is_empty() || days == dates(label) {
            return label.to_owned();
        }
        let root = label.strip_suffix(&self.path).unwrap_or_default();
        let below = if dates(&self.path).is_empty() { &self.path } else { name_of(label) };
        format!("{root}{}{below}", self.partition)
    }
}

pub fn name_of(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

fn counts_no_row<'de, D: serde::Deserializer<'de>>(from: D) -> Result<bool, D::Error> {
    let stats = Option::<String>::deserialize(from)?.unwrap_or_default();
    Ok(serde_json::from_str::<serde_json::Value>(&stats).is_ok_and(|it| it["numRecords"] == 0))
}
