//! The country, calendar and clock with which a release was counted.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use reference::{Calendar, Geography, Week, WeekNames};

use super::ReleaseFacts;
use crate::language::period::Period;

/// What all of these keys begin with.
pub(super) const PREFIX: &str = "local_";

/// The entries for the manifests of a month; an empty one is left out.
#[must_use]
pub fn locale_entries(
    geography: &Geography,
    period: Period,
    country: Option<&str>,
    home_mcc: &BTreeSet<i64>,
) -> BTreeMap<String, String> {
    let locale = geography.locale();
    let calendar = locale.calendar.month_of(period.first_day());
    let week = WeekNames::from(calendar.week_of(period.first_day()));
    let entries = [
        ("country", joined(country)),
        ("weekend", week.weekend),
        ("week_begins", week.first_day),
        ("holidays", joined(calendar.holidays())),
        ("working_days", joined(calendar.working_days())),
        ("home_mcc", joined(home_mcc)),
        ("towns", if locale.towns.is_empty() { "built_in" } else { "own" }.to_owned()),
        ("clock", joined(locale.clock.as_ref().and_then(|zone| zone.iana_name()))),
        ("other_clocks", joined(geography.other_clocks())),
    ];
    let filled = entries.into_iter().filter(|(_, value)| !value.is_empty());
    filled.map(|(key, value)| (format!("{PREFIX}{key}"), value)).collect()
}

fn joined(values: impl IntoIterator<Item = impl ToString>) -> String {
    values.into_iter().map(|value| value.to_string()).collect::<Vec<_>>().join(" ")
}

/// What readers are told where a geography spans time zones.
#[must_use]
pub fn clock_note(clock: &str) -> String {
    format!(
        "Hours and dates are those of {clock} in all places, also where clocks show another time."
    )
}

impl<'release> ReleaseFacts<'release> {
    fn local(self, key: &str) -> Option<&'release str> {
        self.text(&format!("{PREFIX}{key}"))
    }

    /// The week with which it was counted; none up to format 7.
    #[must_use]
    pub fn week(self) -> Option<Week> {
        let (weekend, first_day) = (self.local("weekend")?, self.local("week_begins")?);
        WeekNames { weekend: weekend.to_owned(), first_day: first_day.to_owned() }.try_into().ok()
    }

    /// The same with the holidays of its month.
    #[must_use]
    pub fn calendar(self) -> Option<Calendar> {
        let days = |key| {
            self.local(key)
                .unwrap_or_default()
                .split(' ')
                .filter_map(|day| day.parse::<Date>().ok())
        };
        Some(
            Calendar::of(self.week()?)
                .with_holidays(days("holidays"))
                .with_working_days(days("working_days")),
        )
    }

    /// Its clock, if some places have another and it counts anything but residents.
    #[must_use]
    pub fn clock_to_name(self) -> Option<&'release str> {
        self.local("other_clocks")
            .and(self.local("clock"))
            .filter(|_| self.manifest.days().is_some())
    }
}
