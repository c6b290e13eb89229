//! The location error of each place (how far its count may be from the people who were there), stored with the cells of
//! a period.

use std::collections::BTreeMap;
use std::path::Path;

use publication::{Period, PlaceErrors};
use reference::Geography;
use serde::{Deserialize, Serialize};

use super::facts;
use crate::vault::batch::Batch;
use crate::vault::manifest::Stored;
use error::Result;

/// A district by code.
#[derive(Serialize, Deserialize)]
struct StoredPlaceError {
    district: String,
    /// |counted - there| / counted, in hundredths.
    hundredths: u32,
}

/// Writes the place error of districts, by number, into a batch.
///
/// # Errors
/// A fault when the file cannot be written.
pub fn write(
    batch: &Batch,
    (period, geography): (Period, &Geography),
    errors: &BTreeMap<u16, f64>,
) -> Result<Stored> {
    let kept = errors.iter().filter_map(|(number, share)| {
        let district = geography.districts.get(usize::from(*number))?.code.clone();
        let hundredths = (0..MOST).find(|it| f64::from(*it) >= (100.0 * share).round());
        Some(StoredPlaceError { district, hundredths: hundredths.unwrap_or(MOST) })
    });
    facts::write_as(batch, |digest| format!("{period}/places-{digest}.csv"), kept)
}

/// A hundredfold error: no counted place is that far off.
const MOST: u32 = 10_000;

/// Reads what [`write()`] wrote.
///
/// # Errors
/// `F10` when the file is damaged.
pub fn read(path: &Path) -> Result<PlaceErrors> {
    let kept: Vec<StoredPlaceError> = facts::read(path)?;
    Ok(PlaceErrors(kept.into_iter().map(|it| (it.district, it.hundredths)).collect()))
}
