//! Dated series: plans whose days can be drawn one after another under one charge.
//!
//! Guarantee: in a series each person has at most the same public number of cells on every day, and L is that number
//! times the days of the month. Nothing but cells is drawn. Proof: ../../../measurement/src/release.md.

use std::collections::BTreeSet;

use privacy::CellLimit;
use publication::Period;
use publication::dimension::dayparts::Dayparts;
use publication::dimension::{Dimension, bands};

use super::{Family, PrivatePlan};

/// The full hours at which present people are counted, for a table with these rows: every one, the middle of each part
/// of the day, or 13:00.
#[must_use]
pub fn snapshot_hours_in(rows: &[Dimension], dayparts: &Dayparts) -> Vec<u8> {
    if rows.contains(&Dimension::Hour) {
        (0..24).collect()
    } else if rows.contains(&Dimension::Daypart) {
        dayparts.middles()
    } else {
        vec![bands::DAYPART_HOURS[2]]
    }
}

/// The same with the default parts of the day.
#[must_use]
pub fn snapshot_hours(rows: &[Dimension]) -> Vec<u8> {
    snapshot_hours_in(rows, &Dayparts::default())
}

impl Family {
    /// [`Self::cells_of_series_in`] the default parts of the day.
    #[must_use]
    pub fn cells_of_series(&self, period: Period) -> Option<CellLimit> {
        self.cells_of_series_in(period, &Dayparts::default())
    }

    /// The most cells that a person can have in a month, if its rows are present people by day.
    #[must_use]
    pub fn cells_of_series_in(&self, period: Period, dayparts: &Dayparts) -> Option<CellLimit> {
        let cells = snapshot_hours_in(&self.rows, dayparts).len() * period.days().count();
        let limit = CellLimit::new(u32::try_from(cells).ok()?).ok();
        limit.filter(|_| self.rows.contains(&Dimension::Day))
    }
}

impl PrivatePlan {
    /// Whether its days can be drawn apart.
    #[must_use]
    pub fn is_series(&self) -> bool {
        let is_dated = |family: &Family| {
            let [table] = family.marginals.as_slice() else { return false };
            family.cells_of_series_in(self.period, &self.codes.dayparts()) == Some(family.limit)
                && family.quality.is_none()
                && family.remainders.is_empty()
                && table.rows
                && table.weights.is_none()
                && !table.has_amounts()
        };
        self.view.is_of_instants() && !self.is_question() && self.families.iter().all(is_dated)
    }

    /// A test of whether a cell of a table by these dimensions lies on one of some days of the month, from 1.
    pub fn on_days<'days>(
        &self,
        dimensions: &[Dimension],
        days: &'days BTreeSet<u8>,
    ) -> impl Fn(u64) -> bool + use<'days> {
        let at = dimensions.iter().position(|it| *it == Dimension::Day);
        let stride = at.map(|at| self.cells_of(&dimensions[at + 1..]));
        let all = self.cells_of(&[Dimension::Day]);
        move |cell| {
            let day = stride.and_then(|it| cell.checked_div(it)?.checked_rem(all));
            day.and_then(|it| u8::try_from(it + 1).ok()).is_some_and(|it| days.contains(&it))
        }
    }
}
