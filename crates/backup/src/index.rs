//! The names of a backup's archives, and the index that is the first file of its main archive.

use std::collections::BTreeMap;
use std::path::Path;

use error::Result;
use jiff::Timestamp;
use jiff::civil::Date;
use publication::Period;
use serde::{Deserialize, Serialize};
use vault::instance::format;

use crate::archive::{Reader, damaged};

/// The archive of everything but the months.
pub const MAIN: &str = "data.tar.age";

/// The index in that archive.
pub const INDEX: &str = ".backup.json";

/// The vault's manifest in a data folder.
pub const MANIFEST: &str = "vault/manifest.json";

/// The archive of a month's rows and people.
pub fn archive_of(month: Period) -> String {
    format!("{month}.tar.age")
}

/// The month that a file of the vault belongs to: the name of its folder.
pub fn month_of(file: &str) -> Option<Period> {
    file.split_once('/')?.0.parse().ok()
}

/// What a backup is a copy of.
#[derive(Serialize, Deserialize)]
pub struct Index {
    /// The format of the data folder.
    pub format: u32,
    /// When the copy began.
    pub made: Timestamp,
    /// Where the data folder was.
    pub folder: String,
    /// How many entries its ledger and its anchor had.
    pub entries: u64,
    /// The months that have an archive.
    pub months: Vec<String>,
    /// The months whose pseudonym keys had been destroyed, and on which day.
    pub destroyed: BTreeMap<String, Date>,
}

impl Index {
    /// Reads the index of the backup in `folder` from its main archive.
    pub fn read(main: Reader, folder: &Path) -> Result<Self> {
        #[derive(Deserialize)]
        struct Numbered {
            format: u32,
        }
        let bytes = main.first()?;
        if let Ok(Numbered { format }) = serde_json::from_slice(&bytes) {
            format::check_known(format, "backup").map_err(|error| error.at(folder.display()))?;
        }
        serde_json::from_slice(&bytes).map_err(|_| damaged(folder, "it has no index"))
    }
}
