//! The truth of a world: exact counts of the people whom a correct door admits.
//!
//! Noted person by person while the files are made, from the same draws. Never read by anything that
//! releases.
//!
//! `stays.csv`, `trips.csv`, `commutes.csv`, `present.csv`, `visit_days.csv` (0 days stands for all), `pairs.csv`,
//! `metres.csv`, `mobility.csv` and `dwell.csv` count where people really were. So do `lengths.csv` and `radii.csv`,
//! which round down to 100 m. `place_web.csv` crosses their districts with their sites' categories.
//! `adults_present.csv` and `adults_trips.csv` count customers and all adults. `visits.csv` has each site's visits,
//! minutes and seconds, and `records.csv` what counted people's records really are. `abroad.csv` counts people and days
//! by country, and `visitors.csv` people and nights by country and district. `passers.csv`, the people who cross a
//! district and never stay there, is empty unless the world is varied.

mod adults;
mod basis;
mod browsing;
mod files;
mod habits;
mod moves;
mod roaming;
mod seen;
mod table;
mod tally;

use std::collections::BTreeMap;
use std::path::Path;

use crate::error::SimulateError;

pub(crate) use basis::Basis;
pub(crate) use browsing::Browsing;
pub(crate) use files::write;
pub(crate) use seen::Witness;
pub(crate) use tally::Tally;

/// Exact people by the labels of a cell, e.g. `["BL1 1", "F", "18-24"]`.
pub type Counts = BTreeMap<Vec<String>, u64>;

/// What only a simulation knows.
#[derive(Clone, Debug, Default)]
pub struct Truth {
    /// sector, gender, age band.
    pub residents: Counts,
    /// district, hour, kind of day.
    pub presence: Counts,
    /// level (base, site, category), name, gender, age band, home region.
    pub web: Counts,
}

impl Truth {
    /// Reads the truth that [`crate::simulate`] wrote to `dir`.
    ///
    /// # Errors
    /// [`SimulateError::Write`] naming the file that cannot be read.
    pub fn read(dir: &Path) -> Result<Self, SimulateError> {
        let [residents, presence, web] = files::FILES.map(|name| read(&dir.join(name)));
        Ok(Self { residents: residents?, presence: presence?, web: web? })
    }
}

fn read(path: &Path) -> Result<Counts, SimulateError> {
    let wrong = |cause: &dyn std::fmt::Display| SimulateError::write(path, cause);
    let mut reader = csv::Reader::from_path(path).map_err(|cause| wrong(&cause))?;
    let rows = reader.records().map(|row| {
        let row = row.map_err(|cause| wrong(&cause))?;
        let mut labels: Vec<String> = row.iter().map(str::to_owned).collect();
        let people = labels.pop().and_then(|it| it.parse().ok());
        Ok((labels, people.ok_or_else(|| wrong(&"a row without a count"))?))
    });
    rows.collect()
}
