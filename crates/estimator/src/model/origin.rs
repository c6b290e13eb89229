//! The release, table and column of a cell, which decide its corrections and name its sources of error.

use publication::dimension::Dimension;
use publication::legacy::is_legacy;
use publication::uncertainty::ReleaseErrors;
use publication::{Density, Manifest};

use crate::counts::Calibration;
use crate::measure::Slice;
use crate::published::Cell;
use crate::quantity::Source;

/// Where a cell was published.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Origin<'release> {
    /// Its release, or the answer to a question.
    pub release: &'release Manifest,
    /// Its table.
    pub table: &'release str,
    /// The keys of its labels.
    pub keys: &'release [Dimension],
    /// `people`, or the name of a sum.
    pub column: &'release str,
    /// How well phones were seen in the release that it is compared with, on whose basis it is then stated.
    pub(crate) compared_with: Option<Density>,
    /// What the operator's independent counts say of the errors.
    pub(crate) calibration: Calibration,
    pub(crate) is_legacy: bool,
    /// A label that all its cells have, in a key that is not among its own.
    pub(crate) slice: Option<Slice>,
    /// Read once for all cells of a table.
    pub(super) errors: Option<ReleaseErrors>,
}

impl<'release> Origin<'release> {
    /// A column of a table.
    #[must_use]
    pub fn new(
        release: &'release Manifest,
        table: &'release str,
        keys: &'release [Dimension],
        column: &'release str,
    ) -> Self {
        Self {
            release,
            table,
            keys,
            column,
            compared_with: None,
            calibration: Calibration::default(),
            is_legacy: is_legacy(release),
            slice: None,
            errors: ReleaseErrors::of(release),
        }
    }

    /// The label of a cell in a key.
    pub(crate) fn label<'cell>(&self, cell: &'cell Cell, key: Dimension) -> Option<&'cell str> {
        let of_slice = self.slice.filter(|(other, _)| *other == key).map(|(_, label)| label);
        of_slice.or_else(|| Some(&cell.labels[self.keys.iter().position(|other| *other == key)?]))
    }

    /// A source for each combination of a cell's labels in the chosen keys.
    pub(crate) fn source(
        &self,
        cause: Source,
        cell: &Cell,
        is_chosen: impl Fn(Dimension) -> bool,
    ) -> Source {
        let labels = self.keys.iter().copied().zip(cell.labels.iter().map(String::as_str));
        let labels = labels.chain(self.slice).filter(|(key, _)| is_chosen(*key));
        labels.fold(cause, |source, (key, label)| source.of(key.name()).of(label))
    }

    pub(crate) fn noise(&self, cell: &Cell) -> Source {
        self.source(
            Source::noise().of(&self.release.id).of(self.table).of(self.column),
            cell,
            |_| true,
        )
    }
}

pub(crate) fn is_place(key: Dimension) -> bool {
    key.level().is_some() || key.is_zone()
}
