//! The operator's independent counts in the data folder, with what they showed when they were last compared.

use std::fs;
use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use error::{Code, Error, Result, io_error};
use estimator::counts::{Calibration, Check, Count};
use serde::Serialize;
use serde::de::DeserializeOwned;
use vault::instance::Instance;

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

    /// Stores a comparison in place of the earlier one.
    pub(crate) fn store(&self, check: &Check) -> Result<()> {
        write(&self.folder.join(COUNTS), check)?;
        write(&self.folder.join(CALIBRATION), &check.calibration)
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
