//! The quality figures of a release as a whole: the quality block of its manifest (products 15).

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

/// The quality figures of one family.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct QualityRecord {
    /// What its rows are by: `site`, or `people` where a person has one cell by nature.
    pub rows: String,
    /// How many cells of a person are kept at most.
    pub kept: u32,
    /// How many of them count in full together, as it was measured first; absent where each counts whole.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub limit: Option<u32>,
    /// How many cells people have, as it was measured first; the fewest first. Empty where each counts whole.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub cells_per_person: Vec<CellsBin>,
    /// The release whose numbers weigh the cells of clipped people; absent where each counts whole.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub weighed_by: Option<String>,
    /// The ρ of the coarse totals that were measured first to weigh the cells; absent if there were none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coarse_totals_rho: Option<String>,
    /// The share of people's cells that bounding removes; absent if nothing is bounded or the share may not be published.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bounding_loss: Option<Share>,
    /// By how much printed numbers are above what was drawn, for what bounding takes.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub dilution: Option<RescalingFactor>,
    /// Of the people who have every attribute that the tables are by, the share with any cell.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub coverage: Option<Share>,
    /// The share of the operator's people who lack an attribute that a table is by, and so are in none.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub outside: Option<Share>,
    /// The share of web records whose host was readable; records of sensitive sites are on neither side.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub visible: Option<Share>,
    /// The same by the code of the home region, for the regions in which it may be published.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub visible_by_region: BTreeMap<String, Share>,
}

/// A share with its 95 % interval, 0 to 1.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Share {
    /// The share.
    pub value: f64,
    /// The lower end of its interval.
    pub lo: f64,
    /// The upper end.
    pub hi: f64,
}

/// A bin of the histogram of cells per person; it ends where the next begins.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct CellsBin {
    /// The fewest cells of a person in it; a cell with a lower weight counts as less than one.
    pub from: u32,
    /// Its share of all people who have a cell.
    pub people: Share,
}

/// The rescaling factors of the published cells, by which their noisy numbers are multiplied.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct RescalingFactor {
    /// The mean factor: 1 or more.
    pub factor: f64,
    /// The mean standard error of a cell's factor.
    pub error: f64,
    /// The smallest and the largest factor; absent in releases that had one factor for all cells.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub range: Option<[f64; 2]>,
}

impl QualityRecord {
    /// The `rows` of the record whose `coverage` is the share of customers who consented, in all or in one age band.
    #[doc(hidden)]
    #[must_use]
    pub fn rows_of_consent(age_band: Option<&str>) -> String {
        age_band.map_or_else(|| "consent".to_owned(), |band| format!("consent {band}"))
    }

    /// The histogram of cells per person: each bin in words, e.g. `5 to 8`, with its share of people.
    pub fn histogram(&self) -> impl Iterator<Item = (String, Share)> + '_ {
        let next = self.cells_per_person.iter().skip(1).map(|it| Some(it.from)).chain([None]);
        self.cells_per_person.iter().zip(next).map(|(&CellsBin { from, people }, next)| {
            let cells = match next.map(|it| it.saturating_sub(1)) {
                None => format!("{from} or more"),
                Some(last) if last == from => from.to_string(),
                Some(last) => format!("{from} to {last}"),
            };
            (cells, people)
        })
    }
}
