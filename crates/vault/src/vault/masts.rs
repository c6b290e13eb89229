//! The network of a period as the vault keeps it: `<period>/masts-<digest>.csv`, a mast in each row.
//!
//! A row's number is the mast's. Nothing here is about people.

use std::path::Path;

use publication::Period;
use reference::{Mast, Network, SectorShare};
use serde::{Deserialize, Serialize};

use super::batch::Batch;
use super::facts;
use super::manifest::{Stored, damaged};
use error::Result;

#[derive(Serialize, Deserialize)]
struct Kept {
    latitude: f64,
    longitude: f64,
    /// Numbers of masts, with spaces between them.
    near: String,
    /// `sector:weight`, with spaces between them.
    shares: String,
}

/// Writes a network into a batch.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write(batch: &Batch, period: Period, network: &Network) -> Result<Stored> {
    let kept = network.masts().iter().map(|it| {
        let near: Vec<String> = it.near.iter().map(u32::to_string).collect();
        let shares: Vec<String> =
            it.shares.iter().map(|it| format!("{}:{}", it.sector, it.weight)).collect();
        Kept { latitude: it.lat, longitude: it.lon, near: near.join(" "), shares: shares.join(" ") }
    });
    facts::write_as(batch, |digest| format!("{period}/masts-{digest}.csv"), kept)
}

/// Reads what [`write()`] wrote.
///
/// # Errors
/// `F10` when the file is damaged.
pub fn read(path: &Path) -> Result<Network> {
    let share = |text: &str| {
        let (sector, weight) = text.split_once(':')?;
        Some(SectorShare { sector: sector.parse().ok()?, weight: weight.parse().ok()? })
    };
    let mast = |it: Kept| {
        let near = it.near.split_whitespace().map(|it| it.parse().ok()).collect::<Option<_>>()?;
        let shares = it.shares.split_whitespace().map(share).collect::<Option<_>>()?;
        Some(Mast { lat: it.latitude, lon: it.longitude, near, shares })
    };
    let masts = facts::read(path)?.into_iter().map(mast).collect::<Option<_>>();
    masts.map(Network::new).ok_or_else(|| damaged(path, "the masts cannot be read"))
}
