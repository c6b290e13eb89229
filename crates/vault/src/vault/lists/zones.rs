//! The operator's own zones as the vault keeps them: `reference/zones-<digest>.csv`, and `levels-<digest>.csv`
//! if their levels have names of their own.

use std::fmt::Write;
use std::path::Path;
use std::sync::{Arc, Mutex, PoisonError};

use reference::{Geography, Level, LevelName, Levels, Locale, Ring, System, Zone};
use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::Vault;
use crate::vault::batch::Batch;
use crate::vault::manifest::{Stored, damaged};
use error::Result;

/// A zone as the vault keeps it.
#[derive(Serialize, Deserialize)]
struct StoredZone {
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

fn keep(zone: &Zone) -> StoredZone {
    let mut outline = String::new();
    for (at, ring) in zone.outline.iter().enumerate() {
        outline.push_str(if at == 0 { "" } else { "|" });
        for (at, (lon, lat)) in ring.iter().enumerate() {
            let comma = if at == 0 { "" } else { "," };
            // Writing to memory cannot fail.
            let _ = write!(outline, "{comma}{lon} {lat}");
        }
    }
    StoredZone {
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
    of_levels(path, Levels::default())
}

fn of_levels(path: &Path, levels: Levels) -> Result<Geography> {
    let broken = || damaged(path, "the zones cannot be read");
    let zones = facts::read::<StoredZone>(path)?.into_iter().map(kept).collect::<Option<Vec<_>>>();
    Geography::of_checked(levels, &zones.ok_or_else(broken)?).map_err(|_| broken())
}

/// A level as the vault keeps it.
#[derive(Serialize, Deserialize)]
struct KeptLevel {
    system: System,
    role: String,
    name: String,
    label: String,
    plural: String,
}

/// Writes the names of levels into a batch.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write_levels(batch: &Batch, levels: &Levels) -> Result<Stored> {
    let kept = Level::ALL.into_iter().map(|it| KeptLevel {
        system: levels.system(),
        role: it.to_string(),
        name: levels.name(it).to_owned(),
        label: levels.label(it).to_owned(),
        plural: levels.plural(it).to_owned(),
    });
    facts::write(batch, "levels", kept)
}

fn read_levels(path: &Path) -> Result<Levels> {
    let kept: Vec<KeptLevel> = facts::read(path)?;
    let system = kept.first().map_or_default(|it| it.system);
    let named = |KeptLevel { role, name, label, plural, .. }| {
        Some((role.parse().ok()?, LevelName { name, label, plural }))
    };
    Ok(Levels::new(system, kept.into_iter().filter_map(named)))
}

/// The geography that was read last, by the digests of its files: a command asks for it many times.
static LAST: Mutex<Option<(Files, Arc<Geography>)>> = Mutex::new(None);
/// The same of the built-in one, for a process with several folders.
static LAST_BUILT_IN: Mutex<Option<(Files, Arc<Geography>)>> = Mutex::new(None);

type Files = [Option<Stored>; 2];

impl Vault {
    /// The names of the geography's levels in SQL and files, without reading its zones.
    ///
    /// # Errors
    /// `F10` when their file is damaged.
    pub fn levels(&self) -> Result<Levels> {
        let stored = self.manifest.reference.levels.as_ref();
        stored.map_or_else(|| Ok(Levels::default()), |it| read_levels(&self.whole(it)?))
    }

    /// The geography that its numbers point into: the operator's own, or the built-in one. It has the vault's calendar.
    ///
    /// # Errors
    /// `F10` when the stored zones are damaged.
    pub fn geography(&self) -> Result<Arc<Geography>> {
        let reference = &self.manifest.reference;
        let path = reference.zones.as_ref().map(|stored| self.whole(stored)).transpose()?;
        let (levels, files) = (self.levels()?, [reference.zones.clone(), reference.levels.clone()]);
        let mut locale = Locale::default();
        locale.calendar = self.calendar();
        locale.clock = Some(self.zone.clone());
        locale.towns = self.settings.towns;
        let last = if path.is_some() { &LAST } else { &LAST_BUILT_IN };
        let mut last = last.lock().unwrap_or_else(PoisonError::into_inner);
        let zones = match (last.as_ref().filter(|(known, _)| *known == files), path) {
            (Some((_, known)), _) if *known.locale() == locale => return Ok(Arc::clone(known)),
            (Some((_, known)), _) => Geography::clone(known),
            (None, Some(path)) => of_levels(&path, levels)?,
            (None, None) => Geography::clone(Geography::built_in()),
        };
        let geography = Arc::new(zones.with_locale(locale));
        *last = Some((files, Arc::clone(&geography)));
        Ok(geography)
    }
}

fn kept(kept: StoredZone) -> Option<Zone> {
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
