//! Places where nobody is counted: clinics, worship, refuges, prisons, barracks.
//!
//! The operator lists them; a cell within a place's radius is disabled from then on. An area in which most cells are
//! disabled is left out entirely. Kept per period as `vault/<period>/sensitive-<n>.csv`; lists accumulate and are never
//! revoked.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::fs;
use std::path::Path;

use reference::Point;
use serde::{Deserialize, Serialize};

use crate::cells::Deployment;
use crate::fields::sensitive_places;
use crate::location::Locator;
use crate::reason::Reason;
use crate::rows::{Chunk, value_of};
use crate::tally::Tally;
use engine::vault::manifest::{Stored, damaged};
use error::Code;
use error::{Error, Result, io_error};

/// 300 m: how far a place reaches when its list does not say.
const RADIUS_M: f64 = 300.0;

/// 10 m to 100 km: a list that says 0.3 is in kilometres, and would disable nothing.
const RADII: std::ops::Range<f64> = 10.0..1e5;

/// The sensitive places of a period: latitude, longitude, radius in metres.
#[derive(Clone, Debug, Default)]
pub struct SensitivePlaces {
    places: Vec<(f64, f64, f64)>,
}

/// What the sensitive places disable.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub struct Shut {
    /// For each deployment of a cell, whether it is disabled.
    pub deployments: Vec<bool>,
    /// Districts that are left out entirely.
    pub districts: BTreeSet<u16>,
}

impl SensitivePlaces {
    /// Adds a stored list.
    ///
    /// # Errors
    /// `F10` when the file is damaged.
    pub fn read(&mut self, path: &Path) -> Result<()> {
        let broken = |_| damaged(path, "the sensitive places cannot be read");
        let mut reader = csv::Reader::from_path(path).map_err(broken)?;
        for row in reader.deserialize() {
            self.places.push(row.map_err(broken)?);
        }
        Ok(())
    }

    /// Takes the rows of a list.
    pub fn take(&mut self, chunk: &Chunk, locator: &Locator<'_>, tally: &mut Tally) {
        for (row, number) in chunk.numbered() {
            let place = value_of(chunk.real(sensitive_places::LATITUDE), row)
                .zip(value_of(chunk.real(sensitive_places::LONGITUDE), row));
            let radius = value_of(chunk.real(sensitive_places::RADIUS_M), row).unwrap_or(RADIUS_M);
            let place = locator.near(place).and_then(|(lat, lon)| {
                RADII.contains(&radius).then_some((lat, lon, radius)).ok_or(Reason::BadRadius)
            });
            self.places.extend(tally.add(number, place));
        }
    }

    /// Writes the list.
    ///
    /// # Errors
    /// A fault when the file cannot be written.
    pub fn seal(&self, file: String, path: &Path) -> Result<Stored> {
        let mut text = "latitude,longitude,radius_m\n".to_owned();
        for (lat, lon, radius) in &self.places {
            writeln!(text, "{lat},{lon},{radius}")
                .map_err(|it| Error::fault(Code::F11, it.to_string()))?;
        }
        fs::write(path, &text)
            .and_then(|()| fs::File::open(path)?.sync_all())
            .map_err(|cause| io_error("write", path, &cause))?;
        Ok(Stored { file, hash: blake3::hash(text.as_bytes()).to_hex().to_string() })
    }

    /// Each place: latitude and longitude in degrees, and radius in metres.
    #[must_use]
    pub fn all(&self) -> &[(f64, f64, f64)] {
        &self.places
    }

    /// Which of `deployments` are disabled.
    #[must_use]
    pub fn shut(&self, deployments: &[Deployment]) -> Shut {
        let places: Vec<_> =
            self.places.iter().map(|it| (it.0, Point::new(it.0, it.1), it.2)).collect();
        let near = |deployment: &Deployment| {
            let here = deployment.point();
            // A degree of latitude is 111 km anywhere: most places are ruled out without a square root.
            places.iter().any(|(lat, there, radius)| {
                (lat - deployment.lat).abs() * 111_000.0 <= radius + 1_000.0
                    && here.distance_m(*there) <= *radius
            })
        };
        let mut shut =
            Shut { deployments: deployments.iter().map(near).collect(), ..Shut::default() };
        let mut districts = BTreeMap::<u16, (usize, usize)>::new();
        for (deployment, shut) in deployments.iter().zip(&shut.deployments) {
            let counts = districts.entry(deployment.district).or_default();
            counts.0 += usize::from(*shut);
            counts.1 += 1;
        }
        shut.districts =
            districts.into_iter().filter(|it| 2 * it.1.0 > it.1.1).map(|it| it.0).collect();
        for (deployment, is_shut) in deployments.iter().zip(&mut shut.deployments) {
            *is_shut |= shut.districts.contains(&deployment.district);
        }
        shut
    }
}
