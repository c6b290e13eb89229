//! The hours of a month in which each id was seen. Hour `24 * d + h` is the local hour `h` of the month's day `d`, from 1.

use std::ops::Range;

/// The hours of a day.
pub const DAY: usize = 24;

/// The hours of the longest month.
pub const MONTH: Range<usize> = DAY..32 * DAY;

/// Days of a month: bit 1 is its first.
pub type MonthDays = u32;

/// When one id was seen.
#[derive(Clone, Default)]
pub struct Trace {
    /// A bit for each hour, by day.
    hours: [u32; 32],
    /// How many they are.
    pub hours_seen: u32,
    /// The days that have any.
    pub days: MonthDays,
    /// Its first hour; 0 if it was never seen.
    pub first: usize,
    /// Its last hour.
    pub last: usize,
    /// Where it was in the first, if its table has districts.
    pub first_district: Option<u16>,
}

impl Trace {
    /// Adds an hour of the [`MONTH`].
    pub fn see(&mut self, hour: usize, district: Option<u16>) {
        let (day, bit) = (hour / DAY, 1 << (hour % DAY));
        self.hours_seen += u32::from(self.hours[day] & bit == 0);
        self.hours[day] |= bit;
        self.days |= 1 << day;
        if self.first == 0 || hour < self.first {
            (self.first, self.first_district) = (hour, district);
        }
        self.last = self.last.max(hour);
    }

    /// A bit for each of at most 24 `hours`, set if it was seen then.
    pub fn during(&self, hours: &Range<usize>) -> u64 {
        let of_day = |day: usize| u64::from(self.hours.get(day).copied().unwrap_or_default());
        let day = hours.start / DAY;
        let two_days = of_day(day) | of_day(day + 1) << DAY;
        two_days >> (hours.start % DAY) & ((1 << hours.len()) - 1)
    }
}

/// The ids of one table in one month.
pub struct Feed<'traces> {
    /// Those that were seen, by their first hours.
    pub ids: Vec<&'traces Trace>,
    /// From the first hour of any to the last.
    pub hours: Range<usize>,
    /// The days on which any was seen.
    pub days: MonthDays,
    accepted: MonthDays,
}

impl<'traces> Feed<'traces> {
    /// The feed of some ids, whose turnover the operator has `accepted` on some days.
    pub fn new(traces: &'traces [Trace], accepted: MonthDays) -> Self {
        let mut ids: Vec<&Trace> = traces.iter().filter(|id| id.first > 0).collect();
        ids.sort_by_key(|id| id.first);
        let end = ids.iter().map(|id| id.last + 1).max().unwrap_or_default();
        let hours = ids.first().map_or(0, |id| id.first)..end;
        let days = ids.iter().fold(0, |days, id| days | id.days);
        Self { ids, hours, days, accepted }
    }

    /// Whether anybody was seen on the day of an hour.
    pub fn has_day_of(&self, hour: usize) -> bool {
        MONTH.contains(&hour) && self.days >> (hour / DAY) & 1 == 1
    }

    /// Whether the operator has accepted the day of an hour; for a day without rows, the next one with some.
    pub fn is_accepted(&self, hour: usize) -> bool {
        let loaded = (hour..MONTH.end).step_by(DAY).find(|hour| self.has_day_of(*hour));
        loaded.is_some_and(|hour| self.accepted >> (hour / DAY) & 1 == 1)
    }
}

/// A turnover that people do not explain.
#[derive(Debug)]
pub struct Finding {
    /// The day of the month on which the new ids appear, from 1.
    pub day: usize,
    /// The ids that vanish, as the subject of a sentence.
    pub vanished: String,
}
