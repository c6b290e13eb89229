//! The operator's independent counts in the data folder, with what they showed when they were last compared.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use engine::run::{Partner, Run};
use error::{Code, Error, Result, io_error};
use estimator::counts::{Calibration, Check, Count};
use serde::Serialize;
use serde::de::DeserializeOwned;
use vault::instance::Instance;

use crate::{Database, QuerySession, SnapshotCache};

const COUNTS: &str = "counts.json";

/// Every estimate reads it, so it is a small file of its own.
const CALIBRATION: &str = "calibration.json";

/// The counts of one data folder.
#[doc(hidden)]
#[derive(Debug)]
pub struct StoredCounts {
    folder: PathBuf,
}

impl StoredCounts {
    /// Nothing is read yet.
    #[must_use]
    pub fn of(instance: &Instance) -> Self {
        Self { folder: instance.root.join("counts") }
    }

    /// The last comparison; an empty one if no count was loaded.
    ///
    /// # Errors
    /// A fault when the file cannot be read.
    pub fn check(&self) -> Result<Check> {
        read(&self.folder.join(COUNTS))
    }

    /// The counts alone.
    ///
    /// # Errors
    /// As [`Self::check`].
    pub fn counts(&self) -> Result<Vec<Count>> {
        Ok(self.check()?.comparisons.into_iter().map(|comparison| comparison.count).collect())
    }

    pub(crate) fn calibration(&self) -> Result<Calibration> {
        read(&self.folder.join(CALIBRATION))
    }

    /// Compares counts with the current releases, and stores both in place of the earlier ones.
    ///
    /// # Errors
    /// A fault when a release cannot be read, or a file cannot be written.
    pub fn replace(&self, run: &Run<'_>, counts: &[Count]) -> Result<Check> {
        let cache = SnapshotCache::default();
        let session =
            QuerySession::open(run, &cache, (Database::Released, None), Partner::operator())?;
        let check = Check::of(&session.published()?, counts)?;
        write(&self.folder.join(COUNTS), &check)?;
        write(&self.folder.join(CALIBRATION), &check.calibration)?;
        Ok(check)
    }

    /// The same for the stored counts, after the releases have changed. Without any, nothing is written.
    ///
    /// # Errors
    /// As [`Self::replace`].
    pub fn compare_again(&self, run: &Run<'_>) -> Result<Check> {
        let counts = self.counts()?;
        if counts.is_empty() { Ok(Check::default()) } else { self.replace(run, &counts) }
    }
}

fn read<Stored: DeserializeOwned + Default>(path: &Path) -> Result<Stored> {
    match fs::read(path) {
        Err(cause) if cause.kind() == ErrorKind::NotFound => Ok(Stored::default()),
        Err(cause) => Err(io_error("read", path, &cause)),
        Ok(bytes) => serde_json::from_slice(&bytes).map_err(|cause| {
            Error::fault(Code::F03, format!("the stored counts are damaged: {cause}"))
                .at(path.display())
                .remedy("delete the folder `counts`, and load the counts again")
        }),
    }
}

fn write(path: &Path, stored: &impl Serialize) -> Result<()> {
    let bytes =
        serde_json::to_vec_pretty(stored).map_err(|cause| Error::fault_from(Code::F20, cause))?;
    register::Files::replace(path, &bytes).map_err(|cause| io_error("write", path, &cause))
}
