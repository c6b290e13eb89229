//! Compares the operator's independent counts with the estimates of all releases.

use engine::run::{Partner, Run};
use error::Result;
use estimator::counts::{Check, Count};

use super::QuerySession;
use crate::plan::catalog::Database;
use crate::plan::snapshot_cache::SnapshotCache;
use crate::released::StoredCounts;

impl StoredCounts {
    /// Compares counts with the current releases, and stores both in place of the earlier ones.
    ///
    /// # Errors
    /// A fault when a release cannot be read, or a file cannot be written.
    pub fn replace(&self, run: &Run<'_>, counts: &[Count]) -> Result<Check> {
        let cache = SnapshotCache::default();
        let session =
            QuerySession::open(run, &cache, (Database::Released, None), Partner::operator())?;
        let check = Check::of(&session.published()?, counts)?;
        self.store(&check)?;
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
