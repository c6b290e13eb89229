//! The days that a release measured.

use jiff::civil::Date;
use publication::dimension::Dimension;
use publication::{Manifest, Period};

/// Its dates, ascending; none for a release of people, who are of no day.
#[must_use]
pub fn measured_days(release: &Manifest) -> Vec<Date> {
    let month: Vec<Date> =
        release.period.parse::<Period>().into_iter().flat_map(Period::days).collect();
    release.days().map_or_default(|days| {
        days.positions().filter_map(|position| month.get(position).copied()).collect()
    })
}

/// The hour of the clock at which a label of an hour or a part of the day is counted.
pub(crate) fn hour_of(label: &str) -> Option<u8> {
    label.parse().ok().or_else(|| publication::dimension::dayparts::middle(label))
}

/// Whether a key sorts dates into kinds, each of which has an average day of its own.
pub(crate) fn divides_days(key: Dimension) -> bool {
    key == Dimension::DayType || key.is_day_of_week()
}
