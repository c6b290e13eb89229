//! One release with its reader's limits. SQL and pages read releases only as such parts.

use std::collections::BTreeMap;
use std::sync::Arc;

use engine::publish::month::days_of;
use engine::visibility::Sight;
use publication::grid::Grid;
use publication::scan::{Cells, Column, ReleaseFiles, TakeRow};
use publication::{Metric, Period};

use super::Listed;
use crate::error::Result;

#[derive(Clone, Debug)]
pub(super) struct Part {
    pub listed: Listed,
    pub files: Arc<ReleaseFiles>,
    pub sight: Sight,
}

/// The current releases of some products, each by month.
pub(super) type PartsByProduct = BTreeMap<&'static str, Vec<Part>>;

impl Part {
    /// Passes on the cells of one table, or of all, that its reader may see. A figure that is closed to the reader is NULL.
    pub fn scan(
        &self,
        level: Option<&str>,
        cells: Cells,
        mut columns: Vec<Column<'_>>,
        take: TakeRow<'_>,
    ) -> Result<()> {
        let Self { files, sight, .. } = self;
        let mut needed_roles = vec![None; columns.len()];
        for (column, role) in columns.iter_mut().zip(&mut needed_roles) {
            match column {
                Column::Named(name) if sight.hides(name) => *column = Column::Constant(None),
                Column::Named(name) => *role = sight.needs_own_place(name),
                Column::Constant(_) | Column::PlaceName(..) => {}
            }
        }
        if needed_roles.iter().all(Option::is_none) {
            return sight.filtered(|filter| files.scan(level, cells, filter, &columns, take));
        }
        // The keys are read after the wanted columns, and cut off again.
        columns.extend(files.keys().iter().map(|key| Column::Named(key.name().to_owned())));
        let take_shown: TakeRow<'_> = &mut |row| {
            let (wanted, labels) = row.split_at(needed_roles.len());
            let has_own_place = |role| {
                files.keys().iter().zip(labels).any(|(key, label)| {
                    key.role() == Some(role) && label.is_some_and(|label| sight.is_own(*key, label))
                })
            };
            let shown = wanted.iter().zip(&needed_roles);
            let shown = shown.map(|(value, role)| value.filter(|_| role.is_none_or(has_own_place)));
            take(&shown.collect::<Vec<_>>())
        };
        sight.filtered(|filter| files.scan(level, cells, filter, &columns, take_shown))
    }

    /// Passes on the metrics that its reader may see.
    pub fn scan_metrics(&self, columns: &[Column<'_>], take: TakeRow<'_>) -> Result<()> {
        let Self { files, sight, .. } = self;
        let is_open: &dyn Fn(&Metric) -> bool =
            &sight.metric_test(&files.folder, &files.manifest)?;
        files.scan_metrics((!sight.has_all_metrics()).then_some(is_open), columns, take)
    }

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
