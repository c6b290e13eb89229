//! The hour and the kind of day that a page shows. The parts of the day are those of each table, such as `16-20`.

use publication::dimension::{DAY_TYPES, Dimension};

use crate::visit::Visit;

/// The hour that a page shows first.
const EVENING: u8 = 18;

/// The time that a request asks about.
pub struct Time {
    pub hour: u8,
    pub day_type: &'static str,
}

impl Time {
    pub fn of(visit: &Visit) -> Self {
        let hour = visit.field("hour").parse().ok().filter(|it: &u8| *it < 24).unwrap_or(EVENING);
        Self { hour, day_type: DAY_TYPES[usize::from(visit.field("day_type") == DAY_TYPES[1])] }
    }

    /// Its value of a key of time that is finer than the date; `dayparts` are those of the table.
    pub fn value(&self, key: Dimension, dayparts: &[String]) -> Option<String> {
        let holds = |it: &&String| hours(it).is_some_and(|it| (self.hour + 24 - it.0) % 24 < it.1);
        match key {
            Dimension::Hour => Some(self.hour.to_string()),
            Dimension::DayType => Some(self.day_type.to_owned()),
            Dimension::Daypart => dayparts.iter().find(holds).cloned(),
            _ => None,
        }
    }
}

/// The first hour of a part of the day, and its length.
fn hours(daypart: &str) -> Option<(u8, u8)> {
    let (from, to) = daypart.split_once('-')?;
    let (from, to) = (from.parse::<u8>().ok()? % 24, to.parse::<u8>().ok()? % 24);
    Some((from, (to + 23 - from) % 24 + 1))
}

/// The hour in the middle of a part of the day.
pub fn middle(daypart: &str) -> Option<u8> {
    hours(daypart).map(|(from, length)| (from + length / 2) % 24)
}
