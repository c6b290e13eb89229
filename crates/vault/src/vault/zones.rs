//! The operator's own zones as the vault keeps them: `reference/zones-<digest>.csv`.

use std::fmt::Write;
use std::path::Path;

use reference::{Geography, Ring, Zone};
use serde::{Deserialize, Serialize};

use super::batch::Batch;
use super::facts;
use super::manifest::{Stored, damaged};
use error::Result;

/// A zone as the vault keeps it.
#[derive(Serialize, Deserialize)]
struct Kept {
    id: String,
    level: String,
    name: String,
    parent: Option<String>,
    lad: Option<String>,
    longitude: Option<f64>,
    latitude: Option<f64>,
    /// Rings, `|` between them, of corners `lon lat`, `,` between them.
    outline: String,
}

/// Writes a list into a batch.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write(batch: &Batch, zones: &[Zone]) -> Result<Stored> {
    facts::write(batch, "zones", zones.iter().map(keep))
}

fn keep(zone: &Zone) -> Kept {
    let mut outline = String::new();
    for (at, ring) in zone.outline.iter().enumerate() {
        outline.push_str(if at == 0 { "" } else { "|" });
        for (at, (lon, lat)) in ring.iter().enumerate() {
            let comma = if at == 0 { "" } else { "," };
            // Writing to memory cannot fail.
            let _ = write!(outline, "{comma}{lon} {lat}");
        }
    }
    Kept {
        id: zone.id.clone(),
        level: zone.level.to_string(),
        name: zone.name.clone(),
        parent: zone.parent.clone(),
        lad: zone.lad.clone(),
        longitude: zone.point.map(|it| it.0),
        latitude: zone.point.map(|it| it.1),
        outline,
    }
}

/// The geography of a stored list.
///
/// # Errors
/// `F10` when the file is damaged.
pub fn read(path: &Path) -> Result<Geography> {
    let broken = || damaged(path, "the zones cannot be read");
    let zones = facts::read::<Kept>(path)?.into_iter().map(kept).collect::<Option<Vec<_>>>();
    Geography::of_zones(&zones.ok_or_else(broken)?).map_err(|_| broken())
}

fn kept(kept: Kept) -> Option<Zone> {
    let corner = |it: &str| {
        let (lon, lat) = it.split_once(' ')?;
        Some((lon.parse().ok()?, lat.parse().ok()?))
    };
    let ring = |it: &str| it.split(',').map(corner).collect::<Option<Ring>>();
    let rings = kept.outline.split('|').filter(|it| !it.is_empty()).map(ring);
    Some(Zone {
        id: kept.id,
        name: kept.name,
        level: kept.level.parse().ok()?,
        parent: kept.parent,
        lad: kept.lad,
        point: kept.longitude.zip(kept.latitude),
        outline: rings.collect::<Option<_>>()?,
    })
}
