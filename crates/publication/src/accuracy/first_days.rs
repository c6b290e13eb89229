//! The people whom the first days of a month lack among those present, because their phones have made no event yet.
//!
//! Each month has its own pseudonyms, so on its first night a silent phone cannot be told from a dormant one, and is nowhere.
//! If people's rates of use vary about exponentially around n spells a day, the odds of no spell in d days are 1 / (n·d).
//! On the calls of two studies they were 0.7 to 1.6 times that (docs/place-accuracy.md).
//!
//! Example: with 5 spells a day, the 1st lacks 1 / 5 × (1 − 1/14) = 19 people for each 100 that it has, and the 7th lacks 1.

use jiff::civil::Date;

use crate::facts::{DaysSeen, Fact};
use crate::{Inference, Manifest, Period};

/// Whoever is silent for so long is dormant.
const DAYS_ENOUGH: u8 = 14;

/// The spells of a day until they are measured: between those of call records and of a network's probes.
const SPELLS_UNKNOWN: f64 = 4.0;

/// The share by which the people who are lacking may be more or fewer.
pub const ERROR: f64 = 0.6;

/// The people who are not yet seen after some days, for each one who is.
fn odds_of_not_yet_seen(manifest: &Manifest, days: usize) -> f64 {
    let days = f64::from(u8::try_from(days).unwrap_or(u8::MAX).clamp(1, DAYS_ENOUGH));
    crate::legacy::silence_of_first_days(manifest) / spells(manifest).max(1.0)
        * (days.recip() - f64::from(DAYS_ENOUGH).recip())
}

/// The spells of a day in a release.
#[must_use]
pub fn spells(manifest: &Manifest) -> f64 {
    let density = manifest.inference.as_ref().and_then(Inference::density);
    density.map_or(SPELLS_UNKNOWN, |density| density.spells)
}

/// Notes that some dates are drawn from so many loaded days.
pub fn record(manifest: &mut Manifest, dates: impl Iterator<Item = Date>, days: usize) {
    for date in dates {
        manifest.record(Fact::DaysSeen(date, DaysSeen { people: days, weights: None }));
    }
}

/// Notes that a release which is no series is drawn from all its loaded days. Its month's first date stands for them.
pub fn record_month(manifest: &mut Manifest) {
    if let Some((date, days)) = first_date(manifest).zip(manifest.days()) {
        record(manifest, std::iter::once(date), days.loaded);
    }
}

/// The [`factor`] of such a release; 1 if it noted nothing.
#[must_use]
pub fn factor_of_month(manifest: &Manifest, is_weighted: bool) -> f64 {
    first_date(manifest).map_or(1.0, |date| factor(manifest, date, is_weighted))
}

fn first_date(manifest: &Manifest) -> Option<Date> {
    manifest.period.parse().ok().map(Period::first_day)
}

/// Notes that all its dates are weighted by residents whose dormant SIMs were told from so many days.
pub fn record_weights(manifest: &mut Manifest, days_of_weights: usize) {
    for (date, days) in manifest.facts().all_days_seen() {
        manifest.record(Fact::DaysSeen(date, DaysSeen { weights: Some(days_of_weights), ..days }));
    }
}

/// Takes over what an earlier release of the series has noted of its dates.
pub fn take_over(manifest: &mut Manifest, earlier: &Manifest) {
    for (date, days) in earlier.facts().all_days_seen() {
        if manifest.facts().days_seen(date).is_none() {
            manifest.record(Fact::DaysSeen(date, days));
        }
    }
}

/// What a date's people are multiplied by. Weights from few days have made up for as many phones already.
#[must_use]
pub fn factor(manifest: &Manifest, date: Date, is_weighted: bool) -> f64 {
    let Some(DaysSeen { people, weights }) = manifest.facts().days_seen(date) else { return 1.0 };
    let raised = |days| 1.0 + odds_of_not_yet_seen(manifest, days);
    raised(people) / weights.filter(|_| is_weighted).map_or(1.0, raised)
}
