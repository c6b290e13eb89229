//! The rows of one table of estimates, computed month by month when they are first read.
//!
//! Guarantee: a month is computed from the releases that [`TidyRows::sources`] names, and from no other. So its version
//! and the record of a mirror cover everything that its rows depend on.

use std::collections::BTreeSet;
use std::fmt::Write;
use std::sync::Arc;

use estimator::tidy::{Row, TidyTable};
use estimator::{Estimator, Model};
use publication::Period;

use super::{PublicFacts, Readable};
use crate::error::Result;
use crate::released::cache::Tables;
use crate::released::part::{Part, PartsByProduct};

/// One table of estimates for one reader.
#[derive(Debug)]
pub struct TidyRows {
    pub(in crate::released) table: &'static TidyTable,
    /// The reader's current releases; there may be more products than the table needs.
    pub(in crate::released) parts: Arc<PartsByProduct>,
    pub(in crate::released) facts: Arc<PublicFacts>,
    pub(in crate::released) has_only_some_places: bool,
    pub(in crate::released) cache: Arc<Tables>,
}

impl TidyRows {
    /// The releases that have the table's own measure.
    fn measuring(&self) -> impl Iterator<Item = &Part> {
        let products = self.table.measure.measured_by().into_iter();
        products.filter_map(|product| self.parts.get(product)).flatten()
    }

    /// The months that may have rows.
    pub fn months(&self) -> BTreeSet<&str> {
        self.measuring().map(|part| part.listed.period.as_str()).collect()
    }

    /// Of each product, the releases of a month and of the last one before it, with which changes are taken.
    pub(in crate::released) fn sources(&self, month: &str) -> PartsByProduct {
        let of_product = |product: &'static str| {
            let parts = self.parts.get(product)?;
            let months = parts.iter().map(|part| part.listed.period.as_str());
            let before = months.filter(|other| *other < month).max();
            let is_used = |part: &&Part| {
                part.listed.period == month || Some(part.listed.period.as_str()) == before
            };
            Some((product, parts.iter().filter(is_used).cloned().collect()))
        };
        self.table.measure.products().into_iter().filter_map(of_product).collect()
    }

    /// A text that changes whenever the rows of a month do, for the same limits of the reader.
    pub fn version(&self, month: &str) -> Result<String> {
        let mut version =
            format!("{month} {} {:?}", Model::built_in()?.version, self.facts.calibration);
        for Part { listed, .. } in self.sources(month).values().flatten() {
            let _ = write!(version, " {} {:?}", listed.digest, listed.barred_days);
        }
        let period: Period = month.parse()?;
        for month in [period.before()?, period] {
            let _ = write!(
                version,
                " {:?}",
                self.facts.geography.calendar().month_of(month.first_day())
            );
        }
        Ok(version)
    }

    /// About how many rows a month has at most, from the manifests alone.
    pub fn expected_rows(&self, month: &str) -> u64 {
        let largest_table = |part: &Part| {
            part.files.manifest.marginals.iter().map(|table| table.cells_released).max()
        };
        self.measuring().filter(|part| part.listed.period == month).filter_map(largest_table).sum()
    }

    pub fn computed(&self, month: &str) -> Result<Vec<Row>> {
        let readable =
            Readable::of_parts(&self.sources(month), &self.facts, self.has_only_some_places);
        self.table.rows(&Estimator::new(&readable)?, month.parse()?)
    }
}
