//! The times in which cells were out of service, as the operator listed them. Nothing here is about people.

use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::Vault;
use error::Result;

/// A cell that was out of service.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Outage {
    /// The operator's name of the cell.
    pub cell: String,
    /// From when, in milliseconds since 1970.
    pub start: i64,
    /// Until when; none while it goes on.
    pub end: Option<i64>,
    /// Where the cell was, degrees.
    pub latitude: f64,
    /// Where the cell was, degrees.
    pub longitude: f64,
    /// How many cells its mast had.
    pub cells: u32,
}

impl Vault {
    /// The outages of all months, by cell and start.
    ///
    /// # Errors
    /// `F10` when the list is damaged.
    pub fn outages(&self) -> Result<Vec<Outage>> {
        let stored = self.manifest.reference.outages.as_ref();
        stored.map_or_else(|| Ok(Vec::new()), |it| facts::read(&self.whole(it)?))
    }
}
