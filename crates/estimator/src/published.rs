//! What the estimator reads: the releases that one reader may see. So no estimate exceeds an agreement or outlives a withdrawal.

use std::rc::Rc;

use error::Result;
use publication::dimension::Dimension;
use publication::pools::ReleasePools;
use publication::{Manifest, Ratio, Weighted};
use reference::{Calendar, Geography};
use serde::Serialize;

use crate::counts::Calibration;

/// Whom figures count.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
#[serde(rename_all = "snake_case")]
#[non_exhaustive]
pub enum Basis {
    /// All adults, wherever a release has weights.
    #[default]
    Adults,
    /// The operator's customers.
    Customers,
}

impl Basis {
    /// What a release gives a reader who asks for this basis.
    #[must_use]
    pub fn of(self, release: &Manifest) -> Self {
        if release.files.contains_key(Weighted::PARQUET) { self } else { Self::Customers }
    }
}

/// A release does not say why a cell is hidden. But if it suppressed nothing, and withholds no place or site that was
/// listed as sensitive, only the threshold is left. Stays skip a sensitive mast and withhold no place.
#[must_use]
pub fn hides_only_small_cells(release: &Manifest) -> bool {
    let is_of_stays_alone = release.snapshot.split(' ').next() == Some("stays");
    release.cells_withdrawn == 0
        && (release.facts().markings() == 0 || is_of_stays_alone || release.days().is_none())
}

/// Keys, each with the labels of which a row must have one.
pub type Selection<'text> = [(Dimension, &'text [&'text str])];

/// The current releases, as far as a reader may see them, and the public facts around them.
pub trait Published {
    /// Those of a product, in any order. A month has two if the reader has zones of its own.
    fn releases(&self, product: &str) -> Vec<&Manifest>;

    /// The tables of one of them. Adults are asked for only of a release that has weights.
    ///
    /// # Errors
    /// A fault when a file is not what was published.
    fn tables(&self, release: &Manifest, basis: Basis) -> Result<Vec<Rc<dyn Table>>>;

    /// The pools of a release.
    ///
    /// # Errors
    /// As [`Self::tables`].
    fn pools(&self, release: &Manifest) -> Result<ReleasePools>;

    /// The operator's places.
    fn geography(&self) -> &Geography;

    /// The free and the working days, as each month was counted.
    fn calendar(&self) -> &Calendar {
        self.geography().calendar()
    }

    /// Whether the reader sees all places, so that a sum over them is a total.
    fn sees_all_places(&self) -> bool;

    /// What the operator's independent counts say of the errors.
    fn calibration(&self) -> Calibration {
        Calibration::default()
    }

    /// What people call a place or a site.
    fn name(&self, key: Dimension, code: &str) -> Option<String>;
}

/// One table of a release.
pub trait Table {
    /// Its `level`.
    fn name(&self) -> &str;

    /// The dimensions that it is split by.
    fn keys(&self) -> &[Dimension];

    /// Whether any row has a number in a column.
    ///
    /// # Errors
    /// A fault when the file cannot be decoded.
    fn publishes(&self, column: &str) -> Result<bool>;

    /// The labels of a key, in the order of its code list.
    ///
    /// # Errors
    /// As [`Self::publishes`].
    fn labels(&self, key: Dimension) -> Result<Vec<String>>;

    /// One column of the selected rows, in the order of the code lists. A table of pairs has no rows for hidden cells.
    ///
    /// # Errors
    /// As [`Self::publishes`].
    fn cells(&self, column: &str, selection: &Selection<'_>) -> Result<Vec<Cell>>;
}

/// One column of one row, as it was published.
#[derive(Clone, Debug, Default)]
#[non_exhaustive]
pub struct Cell {
    /// One for each key of its table.
    pub labels: Vec<String>,
    /// The column; none if it is hidden or missing.
    pub measured: Option<Measured>,
    /// The row's people with their interval, on the basis of the table.
    pub people: Option<Ratio>,
    /// Adults for each customer, in a table of adults.
    pub weight: Option<f64>,
    /// The share by which that weight may be off.
    pub weight_error: f64,
    /// The same for the noise of that weight, where it was taken out of the interval.
    pub(crate) weight_noise: f64,
    /// Of people present: the share that came since the night, or less than nothing if people left (`legacy::daytime`).
    pub(crate) share_of_gain: f64,
    /// Whether nothing was loaded of it, or it has no weight.
    pub is_missing: bool,
    /// Whether its people only just passed the threshold.
    pub is_near_threshold: bool,
    /// The share of its time in which masts were out of service.
    pub outage: Option<f64>,
    /// The release's place error, as a share.
    pub place_error: Option<f64>,
}

/// A published number.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Measured {
    /// With its interval, which is for noise and clipping.
    pub interval: Ratio,
    /// The lower end of its released range.
    pub range_low: f64,
    /// The upper end; a lower bound has none.
    pub range_high: Option<f64>,
}

impl Measured {
    /// From an interval and the columns of its range, which are both empty if the release has no ranges.
    #[must_use]
    pub fn new(interval: Ratio, range_low: Option<f64>, range_high: Option<f64>) -> Self {
        match range_low {
            Some(range_low) => Self { interval, range_low, range_high },
            None => Self { interval, range_low: interval.lo, range_high: Some(interval.hi) },
        }
    }
}

/// A reader's releases with another calibration, and perhaps only those that were made up to a time.
pub(crate) struct Restricted<'reader> {
    pub published: &'reader dyn Published,
    pub calibration: Calibration,
    pub created_until: Option<&'reader str>,
}

impl Published for Restricted<'_> {
    fn releases(&self, product: &str) -> Vec<&Manifest> {
        let mut releases = self.published.releases(product);
        releases.retain(|release| {
            self.created_until.is_none_or(|last| release.created.as_str() <= last)
        });
        releases
    }

    fn tables(&self, release: &Manifest, basis: Basis) -> Result<Vec<Rc<dyn Table>>> {
        self.published.tables(release, basis)
    }

    fn pools(&self, release: &Manifest) -> Result<ReleasePools> {
        self.published.pools(release)
    }

    fn geography(&self) -> &Geography {
        self.published.geography()
    }

    fn calendar(&self) -> &Calendar {
        self.published.calendar()
    }

    fn sees_all_places(&self) -> bool {
        self.published.sees_all_places()
    }

    fn calibration(&self) -> Calibration {
        self.calibration
    }

    fn name(&self, key: Dimension, code: &str) -> Option<String> {
        self.published.name(key, code)
    }
}
