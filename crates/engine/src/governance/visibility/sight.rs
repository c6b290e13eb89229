//! The rows, columns, metrics and files of one release that a reader sees.

use std::collections::BTreeSet;
use std::path::Path;
use std::sync::Arc;

use error::Result;
use jiff::civil::Date;
use planning::partner::Places;
use publication::baselines::BaselineDays;
use publication::dimension::{Dimension, Role};
use publication::grid::{LabelFilter, LabelTest};
use publication::{Manifest, Metric};

use super::authority::AuthorityLimit;
use super::sources::{self, SourcePlaces, SourceReleases};

/// A reader's limits in one release; none by default.
#[derive(Clone, Debug, Default)]
pub struct Sight {
    /// Whether an agreement binds the reader, who then sees only what is declared.
    pub is_partner: bool,
    /// The places of that agreement; all if absent.
    pub places: Option<Arc<Places>>,
    /// The limit of a public authority.
    pub limit: Option<Arc<AuthorityLimit>>,
    /// The days of a series that another release speaks for.
    pub other_days: BTreeSet<String>,
    /// The earlier days of its series that the reader may not see.
    pub barred_days: BTreeSet<Date>,
}

impl Sight {
    /// Whether the agreement leaves out none of its cells.
    #[must_use]
    pub const fn has_all_cells(&self) -> bool {
        self.places.is_none() && self.limit.is_none()
    }

    /// Whether no metric needs to be tested.
    #[must_use]
    pub fn has_all_metrics(&self) -> bool {
        !self.is_partner && self.has_all_cells() && self.barred_days.is_empty()
    }

    /// Whether a row may have this label.
    #[must_use]
    pub fn allows(&self, key: Dimension, label: &str) -> bool {
        self.limit.as_ref().is_none_or(|limit| limit.allows(key, label))
            && !(key == Dimension::Day && self.other_days.contains(label))
    }

    /// Whether a label is one of the reader's places.
    #[must_use]
    pub fn is_own(&self, key: Dimension, label: &str) -> bool {
        self.places.as_ref().is_some_and(|places| places.hold(key, label))
    }

    /// Works with the filter of its rows: all labels are allowed, and one is a place of the agreement.
    pub fn filtered<T>(&self, work: impl FnOnce(LabelFilter<'_>) -> T) -> T {
        let allows: LabelTest<'_> = &|key, label| self.allows(key, label);
        let is_own: LabelTest<'_> = &|key, label| self.is_own(key, label);
        work(LabelFilter {
            every: (self.limit.is_some() || !self.other_days.is_empty()).then_some(allows),
            any: self.places.is_some().then_some(is_own),
        })
    }

    /// Whether a column of cells is NULL in every row.
    #[must_use]
    pub fn hides(&self, column: &str) -> bool {
        let Some(sources) = sources::of_column(column) else { return self.is_partner };
        self.places.is_some() && sources.places == SourcePlaces::All
            || sources.releases == SourceReleases::EarlierWeeks && !self.barred_days.is_empty()
    }

    /// The role in which a row must have one of the reader's places, or else this column is NULL in it.
    #[must_use]
    pub fn needs_own_place(&self, column: &str) -> Option<Role> {
        match sources::of_column(column)?.places {
            SourcePlaces::TotalOf(role) if self.places.is_some() => Some(role),
            _ => None,
        }
    }

    /// The test of the metrics of its release, which lies in `folder`.
    ///
    /// # Errors
    /// A fault when the release differs from what was published.
    pub fn metric_test(
        &self,
        folder: &Path,
        manifest: &Manifest,
    ) -> Result<impl Fn(&Metric) -> bool + use<'_>> {
        let closed_days = self.days_with_barred_baseline(folder, manifest)?;
        Ok(move |metric: &Metric| self.shows_metric(metric, &closed_days))
    }

    pub(super) fn shows_metric(&self, metric: &Metric, closed_days: &BTreeSet<String>) -> bool {
        let Some(sources) = sources::of_metric(&metric.name) else { return !self.is_partner };
        let labels =
            || metric.labels.iter().map(|(key, label)| (Dimension::named(key), label.as_str()));
        let opens = |key: Dimension| match sources.places {
            SourcePlaces::OfRow => true,
            SourcePlaces::TotalOf(role) => key.role() == Some(role),
            SourcePlaces::All => false,
        };
        let has_places = self.places.is_none()
            || labels()
                .any(|(key, label)| key.is_some_and(|key| opens(key) && self.is_own(key, label)));
        let is_coarse_enough = self.limit.as_ref().is_none_or(|limit| {
            labels().all(|(key, label)| {
                key.is_some_and(|key| !key.is_fine() && limit.allows(key, label))
            })
        });
        let has_releases = sources.releases != SourceReleases::EarlierWeeks
            || !closed_days.contains(metric.label(Dimension::Day.name()));
        has_places && is_coarse_enough && has_releases
    }

    /// The files of a manifest that the reader may not have. A file has a digest, so it is given whole or not at all.
    ///
    /// # Errors
    /// As [`Self::metric_test`].
    pub fn closed_files(&self, folder: &Path, manifest: &Manifest) -> Result<Vec<String>> {
        let has_all_baselines = self.days_with_barred_baseline(folder, manifest)?.is_empty();
        let is_open = |file: &str| match sources::of_file(file) {
            Some(SourceReleases::Own | SourceReleases::Disclosed) => true,
            Some(SourceReleases::EarlierWeeks) => has_all_baselines,
            None => !self.is_partner,
        };
        let files = manifest.files.keys();
        Ok(files.filter(|file| !(self.has_all_cells() && is_open(file))).cloned().collect())
    }

    fn days_with_barred_baseline(
        &self,
        folder: &Path,
        manifest: &Manifest,
    ) -> Result<BTreeSet<String>> {
        if self.barred_days.is_empty() {
            return Ok(BTreeSet::new());
        }
        Ok(BaselineDays::read(folder, manifest)?.that_use(&self.barred_days))
    }
}
