//! One release as a reader may see it. SQL and pages both take their limits from here.

use std::collections::BTreeSet;
use std::sync::Arc;

use engine::publish::month::days_of;
use engine::run::Places;
use publication::dimension::Dimension;
use publication::grid::{Grid, LabelFilter, LabelTest};
use publication::scan::ReleaseFiles;
use publication::{Period, SHARE_COLUMNS};

use super::Listed;
use super::authority::AuthorityLimit;

#[derive(Clone, Debug)]
pub(super) struct Part {
    pub listed: Listed,
    pub files: Arc<ReleaseFiles>,
    pub sight: Sight,
}

/// The rows and columns of a release that are shown.
#[derive(Clone, Debug, Default)]
pub(super) struct Sight {
    /// The places of the reader's agreement; all if absent.
    pub places: Option<Arc<Places>>,
    /// The limit of a public authority.
    pub limit: Option<Arc<AuthorityLimit>>,
    /// The days of a series that another release speaks for.
    pub other_days: BTreeSet<String>,
}

impl Sight {
    /// Whether a row may have this label.
    pub fn allows(&self, key: Dimension, label: &str) -> bool {
        self.limit.as_ref().is_none_or(|it| it.allows(key, label))
            && !(key == Dimension::Day && self.other_days.contains(label))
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

    /// Whether a column is NULL for a reader of some places: a group's share of a site's people would reveal the
    /// site's total over all places.
    pub fn hides(&self, column: &str) -> bool {
        self.places.is_some() && SHARE_COLUMNS.contains(&column) && !is_of_reach(column)
    }

    /// Whether a column is NULL except in rows that have a home in the reader's places.
    ///
    /// A reach is a share of the row's group wherever it went. For a reader of LS1, the reach of a site among the
    /// residents of LS1 is open. The reach of LS1 among all women would reveal the women of all places.
    pub fn needs_own_home(&self, column: &str) -> bool {
        self.places.is_some() && is_of_reach(column)
    }

    /// Whether a label is one of the reader's places.
    pub fn is_own(&self, key: Dimension, label: &str) -> bool {
        self.places.as_ref().is_some_and(|places| places.hold(key, label))
    }
}

fn is_of_reach(column: &str) -> bool {
    SHARE_COLUMNS.contains(&column) && column.starts_with("reach")
}

impl Part {
    /// Whether its files list only published cells.
    pub fn has_grid(&self) -> bool {
        self.files.manifest.files.contains_key(Grid::FILE)
    }

    /// Leaves out the days that a release of a series does not cover.
    pub fn keep_own_days(&mut self) {
        let Listed { period, snapshot, .. } = &self.listed;
        let own = days_of([snapshot.as_str()], period);
        let month = period.parse::<Period>().into_iter().flat_map(Period::days);
        self.sight.other_days =
            month.filter(|it| !own.contains(it)).map(|it| it.to_string()).collect();
    }
}

/// Gives each day of a month to one of the releases that make it: to the one that has it, or else to the newest.
pub(super) fn share_days(month: &mut [Part]) {
    let Some((newest, earlier)) = month.split_last_mut() else { return };
    let taken =
        days_of(earlier.iter().map(|it| it.listed.snapshot.as_str()), &newest.listed.period);
    newest.sight.other_days = taken.iter().map(ToString::to_string).collect();
    earlier.iter_mut().for_each(Part::keep_own_days);
}
