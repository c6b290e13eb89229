//! The network of a period as the vault keeps it: `<period>/masts-<digest>.csv`, a mast in each row.
//!
//! A row's number is the mast's, and it has the mast's antennas. Nothing here is about people.

use std::collections::BTreeMap;
use std::path::Path;

use publication::Period;
use reference::{Mast, Network, SectorShare};
use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::batch::Batch;
use crate::vault::closures::MonthMasts;
use crate::vault::manifest::{Stored, damaged};
use error::{Code, Error, Result};

#[derive(Serialize, Deserialize)]
struct StoredMast {
    latitude: f64,
    longitude: f64,
    /// Numbers of masts, with spaces between them.
    near: String,
    /// `sector:weight`, with spaces between them.
    shares: String,
    /// The shares without sensitive places, where they are others.
    #[serde(default)]
    open_shares: Option<String>,
    /// Its closure, as JSON.
    #[serde(default)]
    closure: Option<String>,
    /// Its antennas as JSON, unless it has antenna 0 alone.
    #[serde(default)]
    antennas: Option<String>,
}

/// Writes a network without closures into a batch.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write(batch: &Batch, period: Period, network: &Network) -> Result<Stored> {
    MonthMasts { open: network.clone(), counted: network.clone(), ..MonthMasts::default() }
        .write(batch, period)
}

/// Reads the network that is counted.
///
/// # Errors
/// `F10` when the file is damaged.
pub fn read(path: &Path) -> Result<Network> {
    MonthMasts::read(Some(path)).map(|it| it.counted)
}

impl MonthMasts {
    /// Writes them into a batch.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    pub fn write(&self, batch: &Batch, period: Period) -> Result<Stored> {
        let shares = |mast: &Mast| {
            mast.shares
                .iter()
                .map(|it| format!("{}:{}", it.sector, it.weight))
                .collect::<Vec<_>>()
                .join(" ")
        };
        let mut rows = Vec::new();
        for (number, (mast, open)) in (0..).zip(self.counted.masts().iter().zip(self.open.masts()))
        {
            let closure = self.closures.get(&number).map(serde_json::to_string).transpose();
            let antennas = self.antennas.get(&number).map(serde_json::to_string).transpose();
            rows.push(StoredMast {
                latitude: mast.lat,
                longitude: mast.lon,
                near: mast.near.iter().map(u32::to_string).collect::<Vec<_>>().join(" "),
                shares: shares(mast),
                open_shares: (open.shares != mast.shares).then(|| shares(open)),
                closure: closure.map_err(|cause| Error::fault_from(Code::F11, cause))?,
                antennas: antennas.map_err(|cause| Error::fault_from(Code::F11, cause))?,
            });
        }
        facts::write_as(batch, |digest| format!("{period}/masts-{digest}.csv"), rows.into_iter())
    }

    /// Reads the masts of a month; there are none without a file.
    ///
    /// # Errors
    /// `F10` when the file is damaged.
    pub fn read(path: Option<&Path>) -> Result<Self> {
        let Some(path) = path else { return Ok(Self::default()) };
        Self::of_rows(&facts::read(path)?).ok_or_else(|| damaged(path, "the masts cannot be read"))
    }

    fn of_rows(rows: &[StoredMast]) -> Option<Self> {
        let share = |text: &str| {
            let (sector, weight) = text.split_once(':')?;
            Some(SectorShare { sector: sector.parse().ok()?, weight: weight.parse().ok()? })
        };
        let shares = |text: &str| text.split_whitespace().map(share).collect::<Option<Vec<_>>>();
        let (mut open, mut counted, mut closures) = (Vec::new(), Vec::new(), BTreeMap::new());
        let mut antennas = BTreeMap::new();
        for (number, row) in (0..).zip(rows) {
            let near =
                row.near.split_whitespace().map(|it| it.parse().ok()).collect::<Option<_>>()?;
            let mut mast =
                Mast { lat: row.latitude, lon: row.longitude, near, shares: shares(&row.shares)? };
            counted.push(mast.clone());
            if let Some(text) = &row.open_shares {
                mast.shares = shares(text)?;
            }
            open.push(mast);
            if let Some(text) = &row.closure {
                closures.insert(number, serde_json::from_str(text).ok()?);
            }
            if let Some(text) = &row.antennas {
                antennas.insert(number, serde_json::from_str(text).ok()?);
            }
        }
        Some(Self { open: Network::new(open), counted: Network::new(counted), closures, antennas })
    }
}
