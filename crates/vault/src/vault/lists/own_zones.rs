//! Own zones as the vault keeps them: `reference/own-zones-<digest>.csv`, in the order in which they were added.

use std::collections::BTreeSet;

use reference::OwnZone;
use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::Vault;
use crate::vault::batch::Batch;
use crate::vault::manifest::{Stored, damaged};
use error::Result;

/// A zone, and when it was added.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AddedZone {
    /// The zone.
    pub zone: OwnZone,
    /// How many charges the ledger had then: only later ones can have measured it.
    pub charges_before: usize,
}

#[derive(Serialize, Deserialize)]
struct StoredOwnZone {
    name: String,
    partner: Option<String>,
    charges_before: usize,
    /// Numbers of sectors, with spaces between them.
    sectors: String,
    #[serde(default)]
    is_venue: bool,
}

/// Writes all zones into a batch; `None` if there is none.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write(batch: &Batch, zones: &[AddedZone]) -> Result<Option<Stored>> {
    write_with_venues(batch, zones, &BTreeSet::new())
}

/// The same where those with these names are venues.
///
/// # Errors
/// As [`write()`].
pub fn write_with_venues(
    batch: &Batch,
    zones: &[AddedZone],
    venues: &BTreeSet<String>,
) -> Result<Option<Stored>> {
    let kept = zones.iter().map(|AddedZone { zone, charges_before }| StoredOwnZone {
        name: zone.name.clone(),
        partner: zone.partner.clone(),
        charges_before: *charges_before,
        is_venue: venues.contains(&zone.name),
        sectors: zone.sectors.iter().map(u16::to_string).collect::<Vec<_>>().join(" "),
    });
    (!zones.is_empty()).then(|| facts::write(batch, "own-zones", kept)).transpose()
}

impl Vault {
    /// The names of the own zones that are venues ([`reference::Atoms`]).
    ///
    /// # Errors
    /// `F10` when their file is damaged.
    pub fn venues(&self) -> Result<BTreeSet<String>> {
        let Some(stored) = &self.manifest.reference.own_zones else { return Ok(BTreeSet::new()) };
        let all: Vec<StoredOwnZone> = facts::read(&self.whole(stored)?)?;
        Ok(all.into_iter().filter(|it| it.is_venue).map(|it| it.name).collect())
    }

    /// The own zones of all partners, the oldest first.
    ///
    /// # Errors
    /// `F10` when their file is damaged.
    pub fn own_zones(&self) -> Result<Vec<AddedZone>> {
        let Some(stored) = &self.manifest.reference.own_zones else { return Ok(Vec::new()) };
        let path = self.whole(stored)?;
        let added = |StoredOwnZone { name, partner, charges_before, sectors, .. }| {
            let sectors = sectors.split(' ').map(|it| it.parse().ok()).collect::<Option<_>>()?;
            Some(AddedZone { zone: OwnZone { name, partner, sectors }, charges_before })
        };
        let all = facts::read(&path)?.into_iter().map(added).collect::<Option<_>>();
        all.ok_or_else(|| damaged(&path, "the own zones cannot be read"))
    }
}
