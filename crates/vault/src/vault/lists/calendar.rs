//! The calendar of a vault.
//!
//! Guarantee: a month keeps the week and the built-in holidays with which its first day was loaded, so neither a new
//! program nor a new `country` changes its figures. The operator's own holidays and working days reach it with its next
//! load, since a lunar holiday is often fixed only the day before.

use std::collections::{BTreeMap, BTreeSet};

use jiff::civil::Date;
use publication::Period;
use reference::{Calendar, Geography};

use crate::vault::Vault;
use crate::vault::manifest::{Manifest, MonthLocale};

/// The days among some ISO dates.
pub(crate) fn dates(days: &BTreeSet<String>) -> impl Iterator<Item = Date> {
    days.iter().filter_map(|day| day.parse().ok())
}

/// What each month was counted with. Those of formats up to 7 have only the operator's list of holidays.
fn months(manifest: &Manifest) -> BTreeMap<String, MonthLocale> {
    let mut months = manifest.locales.clone();
    for (month, record) in &manifest.periods {
        months.entry(month.clone()).or_insert_with(|| MonthLocale {
            calendar: Calendar::default().with_holidays(dates(&record.holidays)),
            ..MonthLocale::default()
        });
    }
    months
}

impl Vault {
    /// Each loaded month as it was counted, and all others as they would be.
    #[doc(hidden)]
    #[must_use]
    pub fn calendar(&self) -> Calendar {
        self.calendar_under(&self.manifest)
    }

    /// The same under the manifest that a load is making.
    #[doc(hidden)]
    #[must_use]
    pub fn calendar_under(&self, manifest: &Manifest) -> Calendar {
        let mut calendar = self.with_own_days(self.settings.built_in_calendar(), manifest);
        for (month, locale) in months(manifest) {
            if let Ok(month) = month.parse::<Period>() {
                calendar = calendar.with_month(month.first_day(), &locale.calendar);
            }
        }
        calendar
    }

    fn with_own_days(&self, built_in: Calendar, manifest: &Manifest) -> Calendar {
        built_in
            .with_holidays(
                dates(&manifest.reference.holidays).chain(self.settings.holidays.iter().copied()),
            )
            .with_working_days(self.settings.working_days.iter().copied())
    }

    /// Writes the calendar of a month into the manifest of a load, and the home networks of its events.
    #[doc(hidden)]
    pub fn settle_locale(
        &self,
        manifest: &mut Manifest,
        period: Period,
        home_mcc: impl Iterator<Item = i64>,
    ) {
        let (mut months, first_day) = (months(manifest), period.first_day());
        let record = manifest.periods.get(&period.to_string());
        let has_days = record.is_some_and(|record| {
            record.tables().iter().take(2).any(|table| !table.days.is_empty())
        });
        let locale = months.entry(period.to_string()).or_default();
        if !has_days {
            locale.country = self.settings.country.map(|country| country.code.to_owned());
            locale.built_in = self.settings.built_in_calendar().month_of(first_day);
        }
        locale.calendar = self.with_own_days(locale.built_in.clone(), manifest).month_of(first_day);
        locale.home_mcc.extend(home_mcc);
        manifest.locales = months;
    }

    /// What the manifest of a release says of these; `geography` is that of its snapshot.
    #[doc(hidden)]
    #[must_use]
    pub fn locale_entries(
        &self,
        geography: &Geography,
        period: Period,
    ) -> BTreeMap<String, String> {
        let locale = self.manifest.locales.get(&period.to_string()).cloned().unwrap_or_default();
        publication::locale_entries(geography, period, locale.country.as_deref(), &locale.home_mcc)
    }
}
