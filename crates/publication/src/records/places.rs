//! How far the people who are counted in a place may be from those who were there: a phone is counted at its mast.
//!
//! It follows from masts and public places alone, and is not part of any interval.

use std::collections::BTreeMap;

use crate::dimension::Dimension;
use crate::language::marker::ALL;
use crate::language::word::Word;

/// The column of [`PlaceErrors`].
pub const PLACE_ERROR: &str = "place_error";

/// The place error of districts by code, in hundredths of the people who are counted there; none where it is not known.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PlaceErrors(pub BTreeMap<String, u32>);

impl PlaceErrors {
    /// The place error of a cell with these labels, in hundredths: 0 of all places together, `None` where it is not known.
    #[must_use]
    pub fn hundredths(&self, keys: &[Dimension], labels: &[Word]) -> Option<u32> {
        place(keys, labels).map_or(Some(0), |it| self.0.get(it).copied())
    }

    /// The place error of a cell with these labels, as a share of its people.
    #[must_use]
    pub fn share(&self, keys: &[Dimension], labels: &[Word]) -> Option<f64> {
        self.hundredths(keys, labels).map(|it| f64::from(it) / 100.0)
    }

    /// Notes what a file says of the cell with these labels; `None` for anything that [`text`] does not write.
    pub(crate) fn note(
        &mut self,
        (keys, labels): (&[Dimension], &[Word]),
        text: &str,
    ) -> Option<()> {
        let (whole, part) = text.split_once('.').filter(|it| it.1.len() == 2)?;
        let hundredths = format!("{whole}{part}").parse().ok()?;
        if let Some(place) = place(keys, labels) {
            self.0.insert(place.to_owned(), hundredths);
        }
        Some(())
    }
}

/// Hundredths as `data.csv` has them, e.g. `0.08`.
pub(crate) fn text(hundredths: u32) -> String {
    format!("{}.{:02}", hundredths / 100, hundredths % 100)
}

/// The place that a cell is of.
fn place<'label>(keys: &[Dimension], labels: &'label [Word]) -> Option<&'label str> {
    let mut all = keys.iter().zip(labels).filter(|it| *it.0 == Dimension::PresentIn);
    all.next().map(|it| it.1.as_str()).filter(|it| *it != ALL)
}
