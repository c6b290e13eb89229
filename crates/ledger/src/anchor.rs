//! The ledger's head and its sums, kept outside the data folder: an older copy is noticed, and what was paid since is known.

use std::path::Path;

use serde::{Deserialize, Serialize};
use tlog_tiles::{EMPTY_HASH, Hash};

use crate::books::Sums;
use crate::error::LedgerError;

/// How many entries there are, and the root of the tree over them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Head {
    pub size: u64,
    pub root: [u8; 32],
}

/// What was seen of the ledger last.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Anchor {
    pub head: Head,
    /// What had been paid then; none where an earlier version of the program wrote it.
    pub sums: Option<Sums>,
}

/// The anchor's file: one line.
#[derive(Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
struct Line {
    size: u64,
    root: String,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    sums: Option<Sums>,
}

impl Head {
    /// The head of a ledger that holds nothing.
    pub const fn genesis() -> Self {
        Self { size: 0, root: EMPTY_HASH.0 }
    }
}

impl Anchor {
    /// The anchor of a ledger that holds nothing.
    pub const fn genesis() -> Self {
        Self { head: Head::genesis(), sums: None }
    }

    /// Reads what [`Anchor::line`] wrote to `path`.
    pub fn parse(bytes: &[u8], path: &Path) -> Result<Self, LedgerError> {
        let read = || {
            let line: Line = serde_json::from_slice(bytes).map_err(|cause| cause.to_string())?;
            let root = Hash::parse_hash(&line.root).map_err(|cause| cause.to_string())?;
            let anchor = Self { head: Head { size: line.size, root: root.0 }, sums: line.sums };
            let same = anchor.line().as_bytes() == bytes;
            if same {
                Ok(anchor)
            } else {
                Err("it is not in the ledger's canonical format".to_owned())
            }
        };
        read().map_err(|cause: String| LedgerError::Lie {
            path: path.to_owned(),
            line: 1,
            byte: 0,
            what: format!("the anchor cannot be read: {cause}"),
        })
    }

    /// The one line of the anchor's file.
    pub fn line(&self) -> String {
        let Head { size, root } = &self.head;
        let line = Line { size: *size, root: Hash(*root).to_string(), sums: self.sums.clone() };
        // Numbers and texts can always be written.
        serde_json::to_string(&line).unwrap_or_default() + "\n"
    }
}
