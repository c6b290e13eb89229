//! The schema `estimates`, which programs rely on: its names, and the table that each shows.

use publication::dimension::Dimension;

use super::{ESTIMATES, TidyTable};
use crate::split::Split;

const VIEWS: [(&str, &str); 17] = [
    ("residents", "residents"),
    ("residents_by_group", "residents_by_group"),
    ("present", "present"),
    ("visits", "visits"),
    ("visits_by_week", "visits_by_week"),
    ("visits_by_day", "visits_by_day"),
    ("visitors", "visitors"),
    ("visitors_by_group", "visitors_by_group"),
    ("visitors_by_hour", "daily_visitors_by_hour"),
    ("trips", "daily_trips_by_pair"),
    ("commuters", "commuters_by_pair"),
    ("audience", "audience"),
    ("audience_by_group", "audience_by_group"),
    ("audience_by_gender_and_age", "audience_by_gender_and_age"),
    ("shared_audience", "shared_audience"),
    ("web_visits", "web_visits"),
    ("web_minutes", "web_minutes"),
];

/// A view lacks the breakdowns of its table from this one on.
const FIRST_LATER_BREAKDOWN: Dimension = Dimension::Lad;

pub(super) fn of(tables: &[TidyTable]) -> Vec<TidyTable> {
    let view = |(name, source): (&str, &str)| {
        let table = tables.iter().find(|table| table.name == source)?;
        let breakdowns =
            table.split.breakdowns.split(|key| *key == FIRST_LATER_BREAKDOWN).next()?;
        Some(TidyTable {
            schema: ESTIMATES,
            name: name.to_owned(),
            measure: table.measure,
            source: Some(source.to_owned()),
            split: Split { breakdowns, ..table.split },
        })
    };
    VIEWS.into_iter().filter_map(view).collect()
}
