//! Sealed days that may not be whole: doubtful and partial ones, those for which further files came, and those read under a wrong list.
//!
//! A doubtful day is in no snapshot until the operator decides on it. `is_partial` is a coarser rule that needs no stored
//! check, and holds back only a series: it also covers days of earlier formats, and those of under a quorum. Source: inputs §9.

use std::collections::{BTreeMap, BTreeSet};
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use jiff::civil::Date;
use publication::Period;
use reference::Calendar;

use super::day_checks::{DayCheck, Decision, Delivery, Doubt};
use crate::vault::list_history::dates_in;
use crate::vault::lists::calendar::dates;
use crate::vault::manifest::{Further, Manifest};
use crate::vault::{DayHeld, Vault};
use error::Result;

/// A day is partial if it ends more than 3 hours before the usual last hour.
const HOURS_EARLY_MAX: u8 = 3;

/// The sealed days of all months, by class.
type Held = BTreeMap<&'static str, BTreeMap<Date, DayHeld>>;

/// The classes of files that have days.
pub(crate) const CLASSES: [&str; 2] = ["events", "web"];

/// A sealed day that nothing counts.
#[doc(hidden)]
#[derive(Clone, Copy, Debug)]
pub struct LeftOut<'vault> {
    pub class: &'static str,
    pub day: Date,
    pub why: WhyLeftOut<'vault>,
}

#[doc(hidden)]
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WhyLeftOut<'vault> {
    /// The next day's files will complete it.
    Arriving,
    /// It waits for the operator.
    Doubtful(&'vault Doubt),
    /// The operator does without it.
    Skipped,
}

impl Vault {
    pub(crate) fn check_of(&self, class: &str, day: Date) -> Option<&DayCheck> {
        self.manifest.lists.get(&Period::of(day).to_string())?.of_class(class).checks.get(&day)
    }

    pub(crate) fn is_sealed(&self, class: &str, day: Date) -> bool {
        let record = self.manifest.periods.get(&Period::of(day).to_string());
        record.is_some_and(|record| record.days_of_class(class).contains_key(&day.to_string()))
    }

    /// Whether the operator has said, by a command or in the settings, that a day counts as it is loaded.
    #[doc(hidden)]
    #[must_use]
    pub fn accepts(&self, class: &str, day: Date) -> bool {
        match self.check_of(class, day).and_then(|check| check.decision) {
            Some(decision) => decision != Decision::Skip,
            None => self.accept_days.iter().any(|days| days.contains(day)),
        }
    }

    /// Whether a day needs nothing more of the operator, whatever is wrong with it.
    #[doc(hidden)]
    #[must_use]
    pub fn is_decided(&self, class: &str, day: Date) -> bool {
        self.accepts(class, day) || self.why_left_out(class, day) == Some(WhyLeftOut::Skipped)
    }

    /// The warning about a day that has a doubt and no decision.
    #[doc(hidden)]
    #[must_use]
    pub fn warning_of(&self, class: &str, day: Date) -> Option<String> {
        let check = self.check_of(class, day).filter(|_| !self.is_decided(class, day))?;
        Some(check.doubt.as_ref()?.warning(class, day, check.delivery))
    }

    /// None for a day that counts, or is not sealed.
    #[doc(hidden)]
    #[must_use]
    pub fn why_left_out(&self, class: &str, day: Date) -> Option<WhyLeftOut<'_>> {
        let check = self
            .check_of(class, day)
            .filter(|_| self.is_sealed(class, day) && !self.accepts(class, day))?;
        let is_in_skip_days = |day: Date| self.skip_days.iter().any(|days| days.contains(day));
        let next = day.tomorrow().ok()?;
        // `skip_days` also names days that nobody waits for, and a whole one of those counts.
        if check.decision == Some(Decision::Skip) {
            Some(WhyLeftOut::Skipped)
        } else if check.delivery == Delivery::Arriving
            && !self.is_sealed(class, next)
            && !is_in_skip_days(next)
        {
            Some(WhyLeftOut::Arriving)
        } else {
            let doubt = check.doubt.as_ref()?;
            Some(if is_in_skip_days(day) {
                WhyLeftOut::Skipped
            } else {
                WhyLeftOut::Doubtful(doubt)
            })
        }
    }

    /// All sealed days that nothing counts, by class and day.
    #[doc(hidden)]
    pub fn days_left_out(&self) -> impl Iterator<Item = LeftOut<'_>> {
        CLASSES.into_iter().flat_map(move |class| {
            let days = self
                .manifest
                .lists
                .values()
                .flat_map(move |lists| lists.of_class(class).checks.keys());
            days.filter_map(move |&day| {
                Some(LeftOut { class, day, why: self.why_left_out(class, day)? })
            })
        })
    }

    /// The districts of a day, each with a bit for each local hour, that the operator declared to be out of service.
    #[doc(hidden)]
    #[must_use]
    pub fn marked_places(&self, day: Date) -> Option<&BTreeMap<String, u32>> {
        let check = self.check_of("events", day)?;
        (check.decision == Some(Decision::Mark)).then_some(&check.outage)
    }

    /// The files that came for sealed days and are not dealt with, each with its class.
    pub fn further(&self) -> impl Iterator<Item = (&'static str, &Further)> {
        let records = self.manifest.periods.values();
        let tables = records.flat_map(|it| [("events", &it.presence), ("web", &it.visit)]);
        tables.flat_map(|(class, table)| table.further.iter().map(move |it| (class, it)))
    }

    /// The sealed days that wait to be read again under a corrected list, each with its class.
    #[doc(hidden)]
    #[must_use]
    pub fn outdated_days(&self) -> Vec<(&'static str, Date)> {
        let mut all = Vec::new();
        for (month, lists) in &self.manifest.lists {
            let (Ok(period), Some(record)) = (month.parse(), self.manifest.periods.get(month))
            else {
                continue;
            };
            for (class, sources, table) in
                [("events", &lists.events, &record.presence), ("web", &lists.web, &record.visit)]
            {
                let sealed = dates_in(period, sources.held_back)
                    .filter(|day| table.days.contains_key(&day.to_string()));
                all.extend(sealed.map(|day| (class, day)));
            }
        }
        all
    }

    /// The days that have further files or are outdated, each with its class.
    #[doc(hidden)]
    pub fn unsettled_days(&self) -> impl Iterator<Item = (&'static str, Date)> {
        self.further().map(|(class, file)| (class, file.day)).chain(self.outdated_days())
    }

    /// The days of events that are partial or unsettled.
    #[doc(hidden)]
    pub fn doubtful_days(&self) -> Result<BTreeSet<Date>> {
        let held = self.days_held()?.remove("events").unwrap_or_default();
        let calendar = self.calendar();
        let partial = held.keys().copied().filter(|it| is_partial_by(*it, &held, &calendar));
        let unsettled = self.unsettled_days().filter(|(class, _)| *class == "events");
        Ok(partial.chain(unsettled.map(|(_, day)| day)).collect())
    }

    /// Files are sampled again only after the vault has changed, since a server asks at every scrape.
    #[doc(hidden)]
    pub fn days_held(&self) -> Result<Held> {
        static KNOWN: Mutex<Option<(PathBuf, Manifest, Held)>> = Mutex::new(None);
        let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(it) = known.as_ref().filter(|it| it.0 == self.folder && it.1 == self.manifest) {
            return Ok(it.2.clone());
        }
        let mut held = Held::from(["events", "web"].map(|it| (it, BTreeMap::new())));
        for of in self.holdings()?.into_iter().flat_map(|it| it.classes) {
            let days = of.days.into_iter().filter_map(|it| Some((it.day.parse().ok()?, it)));
            held.entry(of.class).or_default().extend(days);
        }
        *known = Some((self.folder.clone(), self.manifest.clone(), held.clone()));
        Ok(held)
    }
}

/// Whether a day is a Saturday or Sunday, or among the ISO dates of `holidays`.
#[must_use]
pub fn is_free(day: Date, holidays: &BTreeSet<String>) -> bool {
    Calendar::default().is_free(day) || holidays.contains(&day.to_string())
}

/// Compares a day with the median of the other days of its kind, working or free; with all, if it has none.
#[must_use]
pub fn is_partial(day: Date, held: &BTreeMap<Date, DayHeld>, holidays: &BTreeSet<String>) -> bool {
    is_partial_by(day, held, &Calendar::default().with_holidays(dates(holidays)))
}

/// The same in any calendar.
#[must_use]
pub fn is_partial_by(day: Date, held: &BTreeMap<Date, DayHeld>, calendar: &Calendar) -> bool {
    let Some(own) = held.get(&day) else { return false };
    let Some(rows) = own.rows else { return true };
    let others = held.iter().filter(|it| *it.0 != day);
    let (alike, unlike): (Vec<_>, Vec<_>) =
        others.partition(|it| calendar.is_free(*it.0) == calendar.is_free(day));
    let others = if alike.is_empty() { unlike } else { alike };
    let usual_rows = median(others.iter().filter_map(|it| it.1.rows));
    let usual_end = median(others.iter().filter_map(|it| it.1.last_hour));
    usual_rows.is_some_and(|it| rows.saturating_mul(2) < it)
        || usual_end.zip(own.last_hour).is_some_and(|it| it.1 + HOURS_EARLY_MAX < it.0)
}

fn median<T: Ord + Copy>(values: impl Iterator<Item = T>) -> Option<T> {
    let mut values: Vec<T> = values.collect();
    values.sort_unstable();
    values.get(values.len() / 2).copied()
}
