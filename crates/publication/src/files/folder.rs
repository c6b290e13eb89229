//! Reads a release folder, and checks its files against its manifest.

use std::path::{Path, PathBuf};

use error::Result;

use crate::accuracy::range::Allowance;
use crate::files::metrics::Metrics;
use crate::files::sheet::Sheet;
use crate::grid::{Grid, LabelFilter};
use crate::records::manifest::{Manifest, Read, changed};

/// The file with the script of a day's `report.html`, which the days of a series share.
#[doc(hidden)]
pub const REPORT_SCRIPT: &str = "report.js";

/// A published release, as anybody can read it.
#[derive(Clone, Debug)]
pub struct Publication {
    /// Its folder.
    pub path: PathBuf,
    /// Its facts.
    pub manifest: Manifest,
    /// Its cells.
    pub sheet: Sheet,
    /// What is computed from them.
    pub metrics: Metrics,
}

impl Publication {
    /// Reads a release folder and checks its data against its manifest.
    ///
    /// # Errors
    /// `F08` when a file is not what was published; a fault when one cannot be read.
    pub fn read(path: &Path) -> Result<Self> {
        Self::read_on(&|it| std::fs::read(it), path, None)
    }

    /// The same on another disk; `recorded` is the digest of the manifest where a ledger has it.
    ///
    /// # Errors
    /// As [`Publication::read`]; also when the manifest is another.
    pub fn read_on(read: Read<'_>, path: &Path, recorded: Option<&str>) -> Result<Self> {
        let manifest = Manifest::read(read, path, recorded)?;
        let mut sheet = None;
        for name in manifest.files.keys() {
            let bytes = manifest.file(read, path, name)?;
            if name == "data.csv" {
                sheet = Some(Sheet::from_csv(&manifest.plain(bytes))?);
            }
        }
        let sheet = sheet.ok_or_else(|| changed(path, "data.csv"))?;
        let mut sheet = Sheet { allowance: Allowance::of_release(&manifest), ..sheet };
        if let Some(grid) = Grid::read(read, path, &manifest)? {
            grid.complete(&mut sheet);
            // A group of an answer may span several cells, and is hidden if one of them is.
            if manifest.question.is_some() {
                sheet = grid.with_hidden(&sheet, &manifest, LabelFilter::default());
            }
        }
        let metrics = Metrics::read(read, path, &manifest)?;
        Ok(Self { path: path.to_owned(), manifest, sheet, metrics })
    }
}
