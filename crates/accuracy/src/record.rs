//! The scores of measures and findings that the manual states.
//!
//! The start of a world's name says what it is for. `fresh-` worlds score measures and ranges, and `phones-` worlds the
//! measures on real phones. Findings are scored on all but the latter, since some need two months or a map of postcodes.

use serde::{Deserialize, Serialize};

use crate::by_measure::{self, MeasureScores};
use crate::score::{Scores, scored_cells};
use crate::statements::{self, Tallies};
use crate::{Result, World};

/// What `bench/accuracy.json` holds.
#[derive(Serialize, Deserialize)]
#[non_exhaustive]
pub struct Record {
    /// The names of the worlds.
    pub worlds: Vec<String>,
    /// The measures in those whose people live real travel diaries.
    pub diaries: MeasureScores,
    /// In those whose events have the times of real phones.
    pub phones: MeasureScores,
    /// In those of the simulator.
    pub simulator: MeasureScores,
    /// The customers' figures of the products of place, as released and as estimated.
    pub ranges: Scores,
    /// The findings.
    pub statements: Tallies,
}

impl Record {
    /// The scores of some worlds.
    ///
    /// # Errors
    /// A release that cannot be read, or no `fresh-` world with a figure of place.
    pub fn of(worlds: &[World]) -> Result<Self> {
        let (phones, others): (Vec<&World>, Vec<&World>) =
            worlds.iter().partition(|world| world.name.starts_with("phones-"));
        let fresh = others.iter().copied().filter(|world| world.name.starts_with("fresh-"));
        let (simulator, diaries): (Vec<&World>, Vec<&World>) =
            fresh.clone().partition(|world| world.is_simulated());
        let mut cells = Vec::new();
        for world in fresh {
            cells.extend(scored_cells(world)?);
        }
        let ranges = Scores::of(cells.iter().filter(|cell| cell.is_of_headline()))
            .ok_or("no world named fresh-… has a figure of place")?;
        let mut tallies = Tallies::new();
        for world in others {
            statements::score(world, &mut tallies)?;
        }
        Ok(Self {
            worlds: worlds.iter().map(|world| world.name.clone()).collect(),
            diaries: by_measure::scores(&diaries)?,
            phones: by_measure::scores(&phones)?,
            simulator: by_measure::scores(&simulator)?,
            ranges,
            statements: tallies,
        })
    }
}
