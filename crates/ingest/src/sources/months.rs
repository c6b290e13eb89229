//! The months that a source covers, from its file names: a source that spans several is loaded month by month.
//!
//! If files are cut at midnight of another zone, the file adjacent to a month holds some of its hours, and is read for
//! both.

use std::collections::BTreeSet;

use error::Result;
use jiff::civil::Date;
use jiff::tz::TimeZone;
use jiff::{Span, ToSpan};
use publication::Period;
use vault::instance::Instance;
use vault::keys::life;

use crate::mapping::Mapping;
use crate::sources::discovery::Claimed;
use crate::store::name_dates::dates;

/// The months of a file of days; none if its name has none.
#[derive(Default)]
pub struct Months {
    /// Those in its name.
    pub named: BTreeSet<Period>,
    /// Those of which it holds any hour.
    held: BTreeSet<Period>,
}

impl Months {
    /// The months of a file.
    #[must_use]
    pub fn of(mapping: &Mapping, label: &str) -> Self {
        let mut months = Self::default();
        for date in dates(label).into_iter().filter(|_| mapping.class.is_of_days()) {
            months.named.insert(Period::of(date));
            months.held.extend(local_days(date, mapping).map(Period::of));
        }
        months
    }

    /// Whether a load of `period` may find rows in the file; `late` rows are in files of later days.
    #[must_use]
    pub fn may_hold(&self, period: Period, late: bool) -> bool {
        let is_earlier = || self.named.iter().any(|it| *it < period);
        self.named.is_empty() || self.held.contains(&period) || (late && is_earlier())
    }

    /// Whether it holds some hours of `period` and is named after another month.
    #[must_use]
    pub fn is_beside(&self, period: Period) -> bool {
        self.held.contains(&period) && !self.named.contains(&period)
    }
}

/// The first and the last of the operator's days of which the file of a date holds some hours.
#[must_use]
pub fn local_days(date: Date, mapping: &Mapping) -> [Date; 2] {
    mapping.cut.as_ref().map_or([date; 2], |cut| ends(date, cut, &mapping.spelling.home))
}

/// The dates of the files that hold some hours of one of the operator's days.
#[must_use]
pub fn dates_of_files(day: Date, mapping: &Mapping) -> [Date; 2] {
    mapping.cut.as_ref().map_or([day; 2], |cut| ends(day, &mapping.spelling.home, cut))
}

/// The dates in one zone on which a day of another begins and ends.
fn ends(day: Date, of: &TimeZone, other: &TimeZone) -> [Date; 2] {
    let date = |midnight: Date, before: Span| {
        let midnight = of.to_ambiguous_timestamp(midnight.into()).compatible().ok()?;
        Some(other.to_datetime(midnight.checked_sub(before).ok()?).date())
    };
    let last = day.tomorrow().ok().and_then(|it| date(it, 1.second()));
    [date(day, Span::new()).unwrap_or(day), last.unwrap_or(day)]
}

/// The months to load of `files`, ascending: those in their names, and adjacent ones that are already loaded and of
/// which some file holds hours.
pub fn of_all(files: &[Claimed], is_there: impl Fn(Period) -> bool) -> Vec<Period> {
    let all = files.iter().map(|(file, mapping)| Months::of(mapping, &file.label));
    let (mut named, mut held) = (BTreeSet::new(), BTreeSet::new());
    for mut months in all {
        named.append(&mut months.named);
        held.append(&mut months.held);
    }
    held.retain(|it| is_there(*it));
    named.union(&held).copied().collect()
}

/// Whether the key of a month was destroyed, so that nothing of it can be loaded.
///
/// # Errors
/// A fault when that cannot be read.
pub fn is_destroyed(instance: &Instance, month: Period) -> Result<bool> {
    Ok(life::destroyed_on(&instance.config.keys_dir, month)?.is_some())
}
