//! The breakdowns of a view. A key is one that tables have; the others cut a request into several, by dates or hours.
//!
//! Example: an average day of October by the day of the week is seven requests, the first for 5, 12, 19 and 26 October.

use std::collections::BTreeSet;
use std::ops::Range;

use estimator::{Against, Request, When};
use jiff::ToSpan;
use jiff::civil::{Date, Weekday};
use publication::Period;
use publication::dimension::{DAY_TYPES, Dimension, Field};
use reference::{Calendar, Week};

use super::context::PageContext;
use super::panel::Label;

/// A trend reaches the same month, or week, of the year before.
const MONTHS: usize = 13;
const WEEKS: usize = 53;
/// Trading hours, and the evening economy as town centres report it; hours from 24 are those after midnight.
const SPANS: [(&str, Range<u8>); 2] = [("trading", 9..18), ("evening", 18..30)];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Axis {
    Key(Dimension),
    Weekday,
    /// The working week, and the weekend.
    PartOfWeek,
    Week,
    Month,
    /// Trading hours and evenings, of each kind of day.
    Hours,
}

/// The request for one label of an axis.
pub struct Slice {
    pub code: String,
    pub request: Request,
}

impl Axis {
    /// Those that are no key.
    pub const DERIVED: [Self; 5] =
        [Self::Weekday, Self::PartOfWeek, Self::Week, Self::Month, Self::Hours];

    /// That of a key which only some builds have.
    pub const fn of_added(key: Option<Dimension>) -> Option<Self> {
        if let Some(key) = key { Some(Self::Key(key)) } else { None }
    }

    /// Its name in addresses and texts.
    pub fn name(self) -> &'static str {
        match self {
            Self::Key(key) => Label::name_of(key),
            Self::Weekday => "weekday",
            Self::PartOfWeek => "part_of_week",
            Self::Week => "week",
            Self::Month => "month",
            Self::Hours => "hours",
        }
    }

    pub fn named(name: &str) -> Option<Self> {
        Self::DERIVED
            .into_iter()
            .find(|axis| axis.name() == name)
            .or_else(|| Dimension::named(name).map(|key| Self::Key(key).plain()))
    }

    /// The same as a query names it, before a table is chosen.
    pub fn plain(self) -> Self {
        if self.key().is_some_and(Dimension::is_day_of_week) { Self::Weekday } else { self }
    }

    /// Whether it runs over all labels of a key, to which a query can then not be confined.
    pub fn spans(self, key: Dimension) -> bool {
        let is_alike = |other: &Dimension| {
            *other == key || [*other, key].iter().all(|key| key.field() == Field::Hour)
        };
        self.needs().iter().any(is_alike) || self == Self::Weekday && key.is_day_of_week()
    }

    /// Its column in files.
    pub fn column(self) -> &'static str {
        if self == Self::PartOfWeek { Dimension::DayType.name() } else { self.name() }
    }

    pub const fn key(self) -> Option<Dimension> {
        if let Self::Key(key) = self { Some(key) } else { None }
    }

    /// The keys that a table must have for it.
    pub fn needs(self) -> Vec<Dimension> {
        match self {
            Self::Key(key) => vec![key],
            Self::Weekday | Self::PartOfWeek | Self::Week => vec![Dimension::Day],
            Self::Hours => vec![Dimension::Hour, Dimension::DayType],
            Self::Month => Vec::new(),
        }
    }

    /// Whether its labels follow each other in time.
    pub fn is_of_time(self) -> bool {
        matches!(self.plain(), Self::Weekday | Self::Week | Self::Month)
            || self.key().is_some_and(crate::pages::shown::is_series)
    }

    /// Whether it lists whole periods, and so reaches back before the month of a request.
    pub const fn is_of_periods(self) -> bool {
        matches!(self, Self::Week | Self::Month)
    }

    /// Whether its labels are names without an order: places, sites or countries.
    pub fn is_of_names(self) -> bool {
        self.key().is_some_and(|key| {
            key.level().is_some()
                || key.is_zone()
                || key.is_of_sites()
                || key.is_second_site()
                || matches!(key, Dimension::Mcc | Dimension::List | Dimension::Combination)
        })
    }

    /// The request for each of its labels; none for a key, by which the estimator breaks down itself.
    pub fn slices(self, context: &PageContext<'_>, request: &Request) -> Vec<Slice> {
        let during = |code: String, when| Slice { code, request: request.clone().during(when) };
        let dates = dates_of(&request.when);
        let (Some(&first), Some(&last)) = (dates.first(), dates.last()) else { return Vec::new() };
        let week = context.calendar().week_of(last);
        match self {
            Self::Key(_) => Vec::new(),
            Self::Weekday => {
                let start = if dates.len() == 7 { first.weekday() } else { week.first_day() };
                let slice = |weekday: Weekday| {
                    on_days(context, request, weekday.to_monday_one_offset().to_string(), |day| {
                        day.weekday() == weekday
                    })
                };
                start.cycle_forward().take(7).filter_map(slice).collect()
            }
            Self::PartOfWeek => {
                let codes = if week.rests_as(Week::default()) {
                    ["monday_to_friday", "saturday_and_sunday"]
                } else {
                    DAY_TYPES
                };
                let slice = |(code, is_weekend): (&str, bool)| {
                    on_days(context, request, code.to_owned(), |day| {
                        week.is_weekend(day.weekday()) == is_weekend
                    })
                };
                codes.into_iter().zip([false, true]).filter_map(slice).collect()
            }
            Self::Week => {
                let is_of_month = matches!(request.when, When::Month(_));
                let mut days = context.days_alike(request.measure, Period::of(last));
                days.retain(|day| *day <= last && (is_of_month || *day >= first));
                let starts = whole_weeks(&days, context.calendar()).into_iter().take(WEEKS).rev();
                starts
                    .map(|start| during(start.to_string(), When::Days(week_from(start).collect())))
                    .collect()
            }
            Self::Month => {
                let mut months = context.estimator.months(request.measure);
                months.retain(|month| *month <= Period::of(last));
                months
                    .into_iter()
                    .take(MONTHS)
                    .rev()
                    .map(|month| during(month.to_string(), When::Month(month)))
                    .collect()
            }
            Self::Hours => DAY_TYPES
                .into_iter()
                .flat_map(|day_type| {
                    SPANS.map(|(name, span)| Slice {
                        code: format!("{day_type}_{name}"),
                        request: request
                            .clone()
                            .only(Dimension::DayType, [day_type])
                            .only(Dimension::Hour, span.map(|hour| (hour % 24).to_string())),
                    })
                })
                .collect(),
        }
    }
}

/// A request on some of its days. It is compared with the same days of the whole other period.
fn on_days(
    context: &PageContext<'_>,
    request: &Request,
    code: String,
    is_wanted: impl Fn(&Date) -> bool,
) -> Option<Slice> {
    let wanted = |when: &When| {
        let mut days: Vec<Date> = dates_of(when).into_iter().filter(&is_wanted).collect();
        // A month is its measured days.
        if let When::Month(month) = when {
            let measured = context.days_alike(request.measure, *month);
            days.retain(|day| measured.contains(day));
        }
        (!days.is_empty()).then_some(When::Days(days))
    };
    let mut slice = request.clone().during(wanted(&request.when)?);
    let other = request.against.as_ref().and_then(|against| other_period(&request.when, against));
    if let Some(other) = other {
        slice.against = wanted(&other).map(Against::When);
    }
    Some(Slice { code, request: slice })
}

/// The period that another is compared with. Days go back by whole weeks, so that each meets the same day of the week.
pub fn other_period(when: &When, against: &Against) -> Option<When> {
    match (against, when) {
        (Against::When(other), _) => Some(other.clone()),
        (Against::Before, When::Month(month)) => month.before().ok().map(When::Month),
        (Against::Before, When::Days(days)) => {
            let weeks = i64::try_from(days.len().div_ceil(7)).ok()?.weeks();
            Some(When::Days(days.iter().map(|day| day.saturating_sub(weeks)).collect()))
        }
        _ => None,
    }
}

/// The dates of a month or of some days.
pub fn dates_of(when: &When) -> Vec<Date> {
    match when {
        When::Month(month) => month.days().collect(),
        When::Days(days) => days.clone(),
        _ => Vec::new(),
    }
}

pub fn week_from(start: Date) -> impl Iterator<Item = Date> {
    start.series(1.day()).take(7)
}

/// The first days of the whole weeks, the newest first. They are those of the calendar, unless only other weeks were measured.
pub fn whole_weeks(days: &BTreeSet<Date>, calendar: &Calendar) -> Vec<Date> {
    let is_whole = |start: &Date| week_from(*start).all(|day| days.contains(&day));
    let starts: BTreeSet<Date> = days.iter().copied().filter(is_whole).collect();
    let begins_week = |day: &Date| calendar.begins_week(*day);
    let is_offered = |start: &Date| {
        let around = start.saturating_sub(6.days())..=start.saturating_add(6.days());
        let is_last = !starts.contains(&start.saturating_add(1.day()));
        begins_week(start) || is_last && !starts.range(around).any(begins_week)
    };
    starts.iter().rev().copied().filter(is_offered).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn weeks_run_across_months_and_begin_on_monday_where_they_can() {
        let offered = |first: &str, days| {
            let days = first.parse::<Date>().unwrap().series(1.day()).take(days).collect();
            whole_weeks(&days, &Calendar::default()).iter().map(Date::to_string).collect::<Vec<_>>()
        };
        assert_eq!(offered("2026-09-20", 25), ["2026-10-05", "2026-09-28", "2026-09-21"]);
        assert_eq!(offered("2026-10-01", 8), ["2026-10-02"]);
        assert!(offered("2026-10-05", 6).is_empty());
    }
}
