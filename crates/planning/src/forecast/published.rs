//! A published table, as far as the caller of a forecast may read it.

use std::collections::HashMap;

use error::Result;
use publication::dimension::Dimension;
use publication::{Manifest, MarginalRecord, Publication, View};
use support::float;

/// One table of a release.
pub struct PublishedTable {
    pub view: View,
    /// The dimensions that it is split by.
    pub by: Vec<Dimension>,
    pub record: MarginalRecord,
    pub release: Box<dyn ReadableRelease>,
}

/// The part of a release that an agreement opens.
pub trait ReadableRelease {
    fn manifest(&self) -> &Manifest;

    /// Whether the agreement leaves out none of its rows.
    fn is_whole(&self) -> bool;

    /// The published values of a table's column, by the labels of `by`; none if the release is damaged.
    fn figures(&self, table: &str, by: &[Dimension], column: &str) -> HashMap<Vec<String>, f64>;

    /// The release with all rows; `None` unless the reader may see them all.
    ///
    /// # Errors
    /// A fault when it differs from what was published.
    fn publication(&self) -> Result<Option<Publication>>;
}

impl PublishedTable {
    #[must_use]
    pub fn manifest(&self) -> &Manifest {
        self.release.manifest()
    }

    pub(super) fn figures(&self, column: &str) -> HashMap<Vec<String>, f64> {
        self.release.figures(&self.record.name, &self.by, column)
    }
}

/// The people that a hidden cell is taken to have at most. One just under the threshold would often have passed it.
pub(super) fn hidden_at_most(table: &MarginalRecord) -> f64 {
    0.7 * float(table.threshold)
}
