//! How much the clients of resellers read, for their bills: `DIR/client-use/CLIENT/DAY.KIND`.
//!
//! Each use appends one byte, so a file's length is its count and writers need no lock. What was read is not kept.

use std::fs::{self, OpenOptions};
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use jiff::civil::Date;

use crate::error::{AccessError, Result};
use crate::name::Name;

/// What is counted; the ledger has the downloads.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum UseKind {
    /// A page of the portal with figures.
    Page,
    /// An answered statement, on any protocol.
    Statement,
}

impl UseKind {
    const fn ending(self) -> &'static str {
        match self {
            Self::Page => "pages",
            Self::Statement => "statements",
        }
    }
}

/// How often a client did one thing on one day.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct DailyUse {
    /// The operator's local day.
    pub day: Date,
    /// What it did.
    pub kind: UseKind,
    /// How often.
    pub times: u64,
}

/// The counts of one client.
#[derive(Clone, Debug)]
pub struct ClientUse {
    folder: PathBuf,
}

impl ClientUse {
    /// Those of `client` in the instance at `dir`.
    #[must_use]
    pub fn of(dir: &Path, client: &Name) -> Self {
        Self { folder: dir.join("client-use").join(client.as_str()) }
    }

    /// Counts one use.
    ///
    /// # Errors
    /// `F01` when it cannot be written.
    pub fn count(&self, kind: UseKind, day: Date) -> Result<()> {
        let path = self.folder.join(format!("{day}.{}", kind.ending()));
        let append = || OpenOptions::new().create(true).append(true).open(&path)?.write_all(b".");
        let counted =
            append().or_else(|_| fs::create_dir_all(&self.folder).and_then(|()| append()));
        counted.map_err(|cause| AccessError::disk("count a client's use", &path, &cause))
    }

    /// All counts, in no order.
    ///
    /// # Errors
    /// `F01` when they cannot be read.
    pub fn days(&self) -> Result<Vec<DailyUse>> {
        let files = match fs::read_dir(&self.folder) {
            Err(cause) if cause.kind() == io::ErrorKind::NotFound => return Ok(Vec::new()),
            listed => listed.and_then(Iterator::collect::<io::Result<Vec<_>>>),
        };
        let files = files
            .map_err(|cause| AccessError::disk("read a client's use", &self.folder, &cause))?;
        let counts = files.iter().filter_map(|file| {
            let name = file.file_name();
            let (day, ending) = name.to_str()?.split_once('.')?;
            let kind =
                [UseKind::Page, UseKind::Statement].into_iter().find(|it| it.ending() == ending)?;
            Some(DailyUse { day: day.parse().ok()?, kind, times: file.metadata().ok()?.len() })
        });
        Ok(counts.collect())
    }
}
