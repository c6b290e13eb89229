//! The month, the hour and the kind of day that a page shows. The parts of the day are those of each table, such as `16-20`.

use publication::Manifest;
use publication::dimension::dayparts::holds;
use publication::dimension::{DAY_TYPES, Dimension};
use query::Current;

use crate::page_request::PageRequest;

/// The hour that a page shows first.
const EVENING: u8 = 18;

/// The time that a request asks about.
pub struct Time {
    pub hour: u8,
    pub day_type: &'static str,
}

impl Time {
    pub fn of(page_request: &PageRequest) -> Self {
        let hour =
            page_request.field("hour").parse().ok().filter(|it: &u8| *it < 24).unwrap_or(EVENING);
        Self {
            hour,
            day_type: DAY_TYPES[usize::from(page_request.field("day_type") == DAY_TYPES[1])],
        }
    }

    /// Its value of a key of time that is finer than the date; `dayparts` are those of the table.
    pub fn value(&self, key: Dimension, dayparts: &[String]) -> Option<String> {
        match key {
            Dimension::Hour => Some(self.hour.to_string()),
            Dimension::DayType => Some(self.day_type.to_owned()),
            Dimension::Daypart => dayparts.iter().find(|it| holds(it, self.hour)).cloned(),
            _ => None,
        }
    }
}

/// The release of the month that a request names, or the newest if it names none.
pub fn release_of<'product>(
    page_request: &PageRequest,
    product: &'product Current,
) -> Option<&'product Manifest> {
    let month = page_request.field("month");
    product.manifests.iter().rfind(|it| month.is_empty() || it.period == month)
}
