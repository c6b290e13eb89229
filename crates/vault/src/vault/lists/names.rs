//! Public names of roads and places that the operator brought, each with its district. They serve searches alone.

use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::Vault;
use error::Result;

/// A name, and a district that has a road or place of that name.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct PlaceName {
    /// What people call it.
    pub name: String,
    /// The number of the district.
    pub district: u16,
}

impl Vault {
    /// The names of roads and places, ascending; none until a list is loaded.
    ///
    /// # Errors
    /// `F10` when the list is damaged.
    pub fn names(&self) -> Result<Vec<PlaceName>> {
        let stored = self.manifest.reference.names.as_ref();
        stored.map_or_else(|| Ok(Vec::new()), |it| facts::read(&self.whole(it)?))
    }
}
