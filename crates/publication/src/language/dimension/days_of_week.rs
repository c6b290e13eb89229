//! The days of the week, as a code list of a month. It has only those of which a day was loaded, so no cell is missing.
//!
//! Example: 1 to 8 October 2026 are loaded. The list has all seven days, and `4` stands for two Thursdays.

use jiff::civil::Date;

use super::bands::DAYS_OF_WEEK;
use super::{CodeList, Codes, Dimension};
use crate::language::period::Period;

/// The label of a date.
#[must_use]
pub fn label_of(day: Date) -> &'static str {
    DAYS_OF_WEEK[position_of(day)]
}

fn position_of(day: Date) -> usize {
    day.weekday().to_monday_zero_offset().unsigned_abs().into()
}

impl Codes {
    /// The same lists with the days of the week of a month's loaded days.
    #[doc(hidden)]
    #[must_use]
    pub fn with_days_of_week(mut self, period: Period, is_loaded: impl Fn(&Date) -> bool) -> Self {
        if let Some(key) = Dimension::DAY_OF_WEEK {
            let positions = period.days().map(|day| is_loaded(&day).then(|| position_of(day)));
            *self.list_mut(key) = CodeList::grouped(positions, &DAYS_OF_WEEK.map(str::to_owned));
        }
        self
    }

    /// How many loaded days each day of the week on the list stands for.
    #[doc(hidden)]
    #[must_use]
    pub fn days_by_day_of_week(&self) -> Vec<u32> {
        let Some(list) = Dimension::DAY_OF_WEEK.map(|key| self.list(key)) else {
            return Vec::new();
        };
        let days_at = |position: u32| {
            list.positions().iter().map(|other| u32::from(*other == position)).sum()
        };
        (0..).take(list.labels().len()).map(days_at).collect()
    }
}

#[cfg(all(test, feature = "additions"))]
mod tests {
    use reference::{Geography, SiteList};

    use super::*;

    #[test]
    fn a_day_of_the_week_stands_for_its_loaded_days_and_is_not_listed_without_any() {
        // 1 October 2026 is a Thursday.
        let codes = Codes::new(Geography::built_in(), SiteList::built_in(), &[])
            .with_days_of_week("2026-10".parse().unwrap(), |day| [1, 4, 8].contains(&day.day()));
        assert_eq!(codes.list(Dimension::DayOfWeek).labels(), ["4", "7"]);
        assert_eq!(codes.days_by_day_of_week(), [2, 1]);
    }
}
